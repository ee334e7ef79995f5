//! `kafka-topics.sh --describe` since 0.10 (Kafka: `TopicCommand`), and `kafka-features.sh describe`.

use super::{Reader, around, broker_ids, names, squeezed};
use crate::audit::facts::{Partition, Settings};

pub(super) const ELR_FEATURE: &str = "eligible.leader.replicas.version";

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
            self.note("This line ends before `Configs:`, so the topic's settings are missing.");
            (rest, "")
        });
        let mut settings = self.list(names::TOPIC, list);
        // With the feature on, the cluster has its own default for this, and so every topic lists it.
        self.facts.hints_at_no_elr |= !settings.contains_key("min.insync.replicas");
        self.keep(&mut settings, names::TOPIC, ("partitions", partitions));
        self.keep(&mut settings, names::TOPIC, ("replication.factor", factor));
        let values = |of: &Settings| of.iter().map(|(name, said)| (*name, said.value.clone())).collect::<Vec<_>>();
        let topic = self.facts.topic(name)?;
        if topic.described.as_ref().is_some_and(|before| values(before) != values(&settings)) {
            topic.partitions.clear();
            self.notes.at(self.place, format!("This description of {name} replaces a different, earlier one."));
        }
        (topic.described, topic.is_old) = (Some(settings), is_old);
        Some(())
    }

    fn partition_line(&mut self, name: &str, rest: &str) -> Option<()> {
        let rest = rest.to_ascii_lowercase();
        let (number, rest) = value(&rest);
        let (number, (columns, _)) = (number.parse().ok()?, columns(rest));
        let column = |name: &str| columns.iter().find(|(label, _)| *label == name).map(|(_, value)| *value);
        let ids = |name: &str| broker_ids(column(name)?, ',');
        let (all, in_sync) = (ids("replicas")?, ids("isr")?);
        let leader = if ["none", "-1"].contains(&column("leader")?) { Vec::new() } else { ids("leader")? };
        let [adding, removing, observers, eligible] =
            ["addingreplicas", "removingreplicas", "observers", "elr"].map(|name| ids(name).unwrap_or_default());
        let replicas: Vec<_> =
            all.iter().copied().filter(|id| !adding.contains(id) && !observers.contains(id)).collect();
        if replicas.is_empty() || in_sync.iter().chain(&leader).any(|id| !all.contains(id)) {
            self.note("Skipped this partition, because its leader or ISR doesn't match its replicas.");
            return Some(());
        }
        let (has_leader, is_moving) = (!leader.is_empty(), !adding.is_empty() || !removing.is_empty());
        let partition = Partition { has_leader, replicas, in_sync: in_sync.len(), is_moving, place: self.place };
        self.facts.topic(name)?.partitions.insert(number, partition);
        self.facts.broker_ids.extend(all);
        self.facts.hints_at_no_elr |= ids("elr").is_none();
        self.facts.elr = self.facts.elr.or((!eligible.is_empty()).then_some(true));
        Some(())
    }

    pub(super) fn feature(&mut self, line: &str) -> Option<()> {
        let line = squeezed(line).to_ascii_lowercase();
        let (name, level) = line.split_once("finalizedversionlevel:")?;
        if name.contains(ELR_FEATURE) {
            self.facts.elr = Some(value(level).0.parse::<u8>().ok()? > 0);
        }
        self.facts.hints_at_no_elr |= name.contains("metadata.version") && level.starts_with("3.");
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
