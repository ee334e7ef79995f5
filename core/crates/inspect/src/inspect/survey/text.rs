//! A data folder as text: what is wrong first, then a line for each partition.

use std::fmt::Write;

use super::told::{DataFolder, Owner, PartitionTold};
use crate::inspect::answer::Told;
use crate::inspect::folder::partition_name::{Aside, aside_in};
use crate::inspect::report::listed;
use kafka_lab_analysis::words::{count, counted};

impl DataFolder {
    /// As text.
    #[must_use]
    pub fn text(&self) -> String {
        let mut out = String::new();
        let _ = writeln!(out, "{}: {}\n  {}", self.name, self.about(), self.stop());
        for told in &self.findings {
            let _ = writeln!(out, "  {}", finding(told));
        }
        let _ = writeln!(out, "{}", self.verdict());
        let wrong = self.partitions.partition_point(|partition| partition.wrong > 0);
        let (wrong, fine) = self.partitions.split_at_checked(wrong).unwrap_or_default();
        wrong.iter().for_each(|partition| line(partition, &mut out));
        if let Some(first) = wrong.first() {
            let _ =
                writeln!(out, "`kafka-lab inspect {}/{}` shows everything about a partition", self.name, first.name);
        }
        if !wrong.is_empty() && !fine.is_empty() {
            let _ = writeln!(out, "the others:");
        }
        fine.iter().for_each(|partition| line(partition, &mut out));
        out
    }

    /// "node 1 of cluster AAAAAAAAAAAAAAAAAAAAAg (KRaft); 4 partitions, 11,680 bytes".
    #[must_use]
    pub fn about(&self) -> String {
        let owner = self.owner.as_ref().map_or_else(String::new, |owner| format!("{}; ", words(owner)));
        let partitions = self.partitions.len() as u64 + self.unread;
        format!("{owner}{}, {}", count(partitions, "partition"), count(self.size_bytes, "byte"))
    }

    /// Whether the broker stopped cleanly, and what follows from it.
    #[must_use]
    pub fn stop(&self) -> &'static str {
        match self.has_stopped {
            true => "it stopped cleanly, so on startup the broker trusts every log as it is",
            false => "it is running or did not stop cleanly, so on startup the broker checks the last segments",
        }
    }

    /// Whether anything is wrong. That nothing is wrong is only said if everything was read.
    #[must_use]
    pub fn verdict(&self) -> String {
        let those = |is: fn(&PartitionTold) -> bool| self.partitions.iter().filter(|told| is(told)).count() as u64;
        let (wrong, in_part) = (those(|told| told.wrong > 0), those(|told| !told.passed_over.is_empty()));
        let mut said = match (wrong, self.is_wrong()) {
            (0, false) if in_part + self.unread == 0 => "nothing is wrong".to_owned(),
            (0, false) => "nothing is wrong in what was read".to_owned(),
            (0, true) => "nothing is wrong with the partitions themselves".to_owned(),
            (wrong, _) => {
                format!("problems in {} of {}", counted(wrong), count(self.partitions.len() as u64, "partition"))
            }
        };
        if wrong == 0 && in_part > 0 {
            let _ = write!(said, "; some files in {} were not read", count(in_part, "partition"));
        }
        if self.unread > 0 {
            let _ = write!(said, "; not read: {}", count(self.unread, "partition"));
        }
        said
    }
}

impl PartitionTold {
    /// What the broker has put the folder aside for, the worst finding, and the files that were not read.
    #[must_use]
    pub fn words(&self) -> String {
        let PartitionTold { name, wrong, notes, worst, passed_over, .. } = self;
        let aside = aside_in(name).map(|aside| match aside {
            Aside::Delete => "it is being deleted".to_owned(),
            Aside::Future => "it is being copied from another of the broker's data folders".to_owned(),
            Aside::Stray => {
                "a stray: the cluster's metadata does not list it, so the broker does not serve it".to_owned()
            }
        });
        let worst = worst.as_ref().map(|told| {
            let more = match wrong + notes {
                0 | 1 => String::new(),
                all => format!(" and {} more", counted(all - 1)),
            };
            // Of what is only worth knowing the kind is enough here.
            let file = if told.file.is_empty() { String::new() } else { format!("{}: ", told.file) };
            let what = if told.is_wrong { format!(": {file}{}", told.what) } else { String::new() };
            format!("{}{more}{what}", told.kind)
        });
        let unread = (!passed_over.is_empty()).then(|| format!("not read: {}", listed(passed_over)));
        [aside, worst, unread].into_iter().flatten().collect::<Vec<_>>().join("; ")
    }
}

fn words(owner: &Owner) -> String {
    let Owner { node_id, cluster_id, is_kraft } = owner;
    let node = node_id.map_or_else(|| "a broker".to_owned(), |node_id| format!("node {node_id}"));
    let cluster = cluster_id
        .as_ref()
        .filter(|id| !id.is_empty())
        .map_or_else(String::new, |cluster_id| format!(" of cluster {cluster_id}"));
    format!("{node}{cluster} ({})", if *is_kraft { "KRaft" } else { "ZooKeeper" })
}

fn finding(told: &Told) -> String {
    let Told { file, kind, what, then, .. } = told;
    format!("{file}: {kind}: {what} {then}").trim_end().to_owned()
}

/// "orders-0: 1 segment, 11,680 bytes, offsets 0 to 11; wrong CRC and 2 more: …".
fn line(partition: &PartitionTold, out: &mut String) {
    let PartitionTold { name, segments, size_bytes, offsets, .. } = partition;
    let offsets = offsets.map_or_else(|| ", empty".to_owned(), |(first, last)| format!(", offsets {first} to {last}"));
    let _ = write!(out, "  {name}: {}, {}{offsets}", count(*segments, "segment"), count(*size_bytes, "byte"));
    let words = partition.words();
    let _ = if words.is_empty() { writeln!(out) } else { writeln!(out, "; {words}") };
}
