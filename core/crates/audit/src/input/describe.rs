//! `kafka-topics.sh --describe` since 0.10 (Kafka: `TopicCommand`), and `kafka-features.sh describe`.

use super::{Reader, around, broker_ids, names, squeezed};
use crate::Version;
use crate::facts::{ELR_FEATURE, Partition, same_values};

impl Reader<'_> {
    pub(super) fn description(&mut self, line: &str) -> Option<()> {
        let line = squeezed(line.split(['<', '#']).next()?.trim_end_matches('"'));
        let (_, line) = line.split_once(':')?;
        match around(line, "partitioncount:") {
            Some((name, rest)) => self.topic_line(name, rest),
            None => around(line, "partition:").and_then(|(name, rest)| self.partition_line(name, rest)),
        }
    }

    fn topic_line(&mut self, name: &str, rest: &str) -> Option<()> {
        let (name, is_old) = around(name, "topicid:").map_or((name, true), |(name, _)| (name, false));
        let rest = around(rest, "markedfordeletion:").map_or(rest, |(before, _)| before);
        let (partitions, rest) = around(rest, "replicationfactor:")?;
        let (factor, list) = around(rest, "configs:").unwrap_or_else(|| {
            self.unread("This line ends before `Configs:`, so the topic's settings are missing.");
            (rest, "")
        });
        let mut settings = self.list(names::TOPIC, list);
        // With the feature on, the cluster has its own default for this, and so every topic lists it.
        self.facts.hints_at_no_elr |= !settings.contains_key("min.insync.replicas");
        self.keep(&mut settings, names::TOPIC, ("partitions", partitions));
        self.keep(&mut settings, names::TOPIC, ("replication.factor", factor));
        if is_old {
            self.facts.add_version_bound(Version(2, 8), self.place);
        } else if list.contains("message.format.version=") {
            self.facts.add_version_bound(Version(4, 0), self.place);
        }
        let topic = self.facts.topic(name)?;
        if topic.described.as_ref().is_some_and(|before| !same_values(before, &settings)) {
            topic.partitions.clear();
            let says = format!("This description of {name} replaces a different one. Audit each separately.");
            self.notes.unread(self.place, says);
        }
        (topic.described, topic.is_old) = (Some(settings), is_old);
        Some(())
    }

    pub(super) fn partition_line(&mut self, name: &str, rest: &str) -> Option<()> {
        let rest = rest.to_ascii_lowercase();
        let (number, rest) = value(&rest);
        let (number, (columns, _)) = (number.parse().ok()?, columns(rest));
        let column = |name: &str| columns.iter().find(|(label, _)| *label == name).map(|(_, value)| *value);
        let ids = |name: &str| broker_ids(column(name)?, ',');
        let (all, in_sync) = (ids("replicas")?, ids("isr")?);
        let leader = if ["none", "-1"].contains(&column("leader")?) { Vec::new() } else { ids("leader")? };
        let [adding, removing, observers, elr, last_known_elr] =
            ["addingreplicas", "removingreplicas", "observers", "elr", "lastknownelr"]
                .map(|name| ids(name).unwrap_or_default());
        let replicas: Vec<_> =
            all.iter().copied().filter(|id| !adding.contains(id) && !observers.contains(id)).collect();
        if replicas.is_empty() || in_sync.iter().chain(&leader).any(|id| !all.contains(id)) {
            self.unread("Skipped this partition, because its leader or ISR doesn't match its replicas.");
            return Some(());
        }
        let has_elr = !elr.is_empty();
        let (leader, is_moving) = (leader.first().copied(), !adding.is_empty() || !removing.is_empty());
        let partition = Partition { leader, replicas, isr: in_sync, elr, last_known_elr, is_moving, place: self.place };
        let state = |it: &Partition| (it.leader.is_some(), it.replicas.len(), it.isr.len());
        let now = state(&partition);
        if let Some(before) = self.facts.topic(name)?.partitions.insert(number, partition).filter(|it| state(it) != now)
        {
            self.notes.unread(before.place, "A later line shows this partition differently. Audit each separately.");
        }
        self.facts.broker_ids.extend(all);
        self.facts.hints_at_no_elr |= ids("elr").is_none();
        self.facts.elr = self.facts.elr.or(has_elr.then_some((true, self.place)));
        Some(())
    }

    pub(super) fn feature(&mut self, line: &str) -> Option<()> {
        let line = squeezed(line).to_ascii_lowercase();
        let (name, level) = line.split_once("finalizedversionlevel:")?;
        if name.contains(ELR_FEATURE) {
            self.facts.elr = Some((value(level).0.parse::<u8>().ok()? > 0, self.place));
        }
        if name.contains("metadata.version") {
            self.facts.hints_at_no_elr |= level.starts_with("3.");
            let supported = name.split_once("supportedmaxversion:").and_then(|(_, version)| version.parse().ok());
            self.facts.add_version(supported, self.place);
        }
        Some(())
    }
}

/// Whether a line has more columns of a description that hasn't reached `Configs:`.
pub(super) fn continues(line: &str, more: &str) -> bool {
    let (line, more) = (squeezed(line).to_ascii_lowercase(), squeezed(more).to_ascii_lowercase());
    let both = format!("{line}{more}");
    if names::is_known(more.split([':', '=']).next().unwrap_or_default()) {
        return false;
    }
    if let Some(tail) = line.find("isr:").and_then(|at| both.get(at..)) {
        let (_, rest) = columns(tail);
        return ["elr", "lastknownelr", "addingreplicas", "removingreplicas"].iter().any(|next| next.starts_with(rest));
    }
    match both.split_once("replicationfactor:") {
        Some((_, rest)) => value(rest).1.starts_with("configs:") || "configs:".starts_with(value(rest).1),
        None => !more.contains(['=', '|']),
    }
}

/// Splits `leader:1replicas:1,2` into labels and values, and returns what is left over.
fn columns(mut text: &str) -> (Vec<(&str, &str)>, &str) {
    let mut columns = Vec::new();
    let is_label = |label: &str| label.bytes().all(|byte| byte.is_ascii_alphabetic());
    while let Some((label, rest)) = text.split_once(':').filter(|(label, _)| is_label(label)) {
        let (value, rest) = value(rest);
        columns.push((label, value));
        text = rest;
    }
    (columns, text)
}

/// The value that the text begins with, and the rest.
fn value(text: &str) -> (&str, &str) {
    let word = ["none", "n/a", "true", "false", "-1"].iter().find_map(|word| text.strip_prefix(word));
    let rest = word.unwrap_or_else(|| text.trim_start_matches(|letter: char| letter.is_ascii_digit() || letter == ','));
    (text.strip_suffix(rest).unwrap_or_default(), rest)
}
