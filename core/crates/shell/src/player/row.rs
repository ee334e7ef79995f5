//! A line on a screen, and what it is about. That is read from its text, so it survives `grep` and `sort`.

use kafka_lab_model::ids::{PartitionId, TopicName};
use kafka_lab_picture::cluster::Entity;
use kafka_lab_sim::world::World;
use std::sync::Arc;

const FIRST_COLUMNS: [&str; 7] =
    ["GROUP", "TOPIC", "Topic", "NodeId", "ProducerId", "TransactionalId", "CoordinatorId"];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RowKind {
    Input,
    Stdout,
    Stderr,
}

#[derive(Debug, PartialEq, Eq)]
pub struct Row {
    /// Never reused on its screen.
    pub id: u64,
    /// Counts from the last input, which is 0.
    pub index: usize,
    pub kind: RowKind,
    pub text: String,
    /// The header of its table, which may be the row itself.
    pub header: Option<Arc<str>>,
}

pub(super) fn is_header(line: &str) -> bool {
    let mut words = line.split_whitespace().peekable();
    words.next().is_some_and(|first| FIRST_COLUMNS.contains(&first))
        && words.peek().is_some()
        && words.all(|word| word.starts_with(|first: char| first.is_ascii_uppercase() || "#(".contains(first)))
}

impl Row {
    /// The text in pieces, each with its column: a table's heading, or the label in `Leader: 1`.
    #[must_use]
    pub fn cells(&self) -> Vec<(Option<&str>, &str)> {
        let Some(header) = &self.header else {
            // Labels that are set apart by tabs can have spaces.
            let pieces = self.text.split_inclusive(if self.text.contains('\t') { '\t' } else { ' ' });
            return pieces.map(|piece| (piece.split_once(':').map(|(label, _)| label.trim()), piece)).collect();
        };
        let (mut columns, mut cells, mut rest) = (header.split_whitespace(), Vec::new(), self.text.as_str());
        // With an empty cell, there is no telling which value belongs where.
        let known = if rest.split_whitespace().count() == columns.clone().count() { usize::MAX } else { 1 };
        while !rest.is_empty() {
            let next = rest.trim_start().trim_start_matches(|letter: char| !letter.is_whitespace()).trim_start();
            cells.push((columns.next().filter(|_| cells.len() < known), &rest[..rest.len() - next.len()]));
            rest = next;
        }
        cells
    }

    /// The partition, consumer or group that it describes.
    #[must_use]
    pub fn subject(&self, world: &World) -> Option<Entity> {
        let (cells, names, partitions) = (self.cells(), world.names(), world.partitions_of_users());
        let value = |name: &str| {
            let (_, cell) = cells.iter().find(|(column, _)| column.is_some_and(|it| it.eq_ignore_ascii_case(name)))?;
            cell.split_whitespace().next_back()
        };
        let partition = |(topic, index): (&str, &str)| {
            let id = PartitionId { topic: TopicName::handle(topic)?, index: index.parse().ok()? };
            partitions.contains(&id).then_some(Entity::Partition(id))
        };
        let mut words = self.text.split([' ', '\t', '(', ')', ',', '"', '/']);
        (value("topic").zip(value("partition")).and_then(partition))
            .or_else(|| names.consumer(value("client-id")?).map(Entity::Member))
            .or_else(|| names.group(value("group").unwrap_or(&self.text)).map(Entity::Group))
            .or_else(|| partition(self.text.rsplit_once(':')?.0.split_once(':')?))
            .or_else(|| words.find_map(|word| partition(word.rsplit_once('-')?)))
    }
}
