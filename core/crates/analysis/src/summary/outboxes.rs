//! Records that a service has left in an outbox: they wait there, and a relay may send them more than once.

use std::ops::Range;

use super::journeys::Journeys;
use kafka_lab_sim::application::{DatabaseEvent, DatabaseName};
use litemap::LiteMap;
use rpds::RedBlackTreeSetSync;

use super::finding::{Findings, Stamp};
use super::overdue::is_overdue;
use super::producers::Producers;
use super::{Cause, Client, FindingKind, partition_of};
use crate::event::{Event, EventKind, ProducerEvent};
use crate::ids::RecordId;
use crate::world::World;

#[derive(Clone, Debug, Default)]
pub(super) struct Outboxes {
    /// How many rows wait in each, and since when none has left.
    backlogs: LiteMap<DatabaseName, (usize, Stamp)>,
    attempts: LiteMap<DatabaseName, Attempts>,
    /// The origins of the rows in `duplicates`.
    resent: RedBlackTreeSetSync<RecordId>,
    duplicates: Findings,
}

/// A relay's batch always starts with the oldest row, so row numbers are enough to tell how a row's last one ended.
#[derive(Clone, Debug, Default)]
struct Attempts {
    /// One past the row that was sent last.
    next_row: u64,
    /// The rows that haven't been sent since their batch failed.
    failed_rows: Range<u64>,
}

impl Outboxes {
    pub(super) fn push(&mut self, event: &Event, producers: &Producers) {
        let EventKind::Producer(producer, ProducerEvent::Database(database, detail)) = &event.kind else { return };
        let (rows, since) = self.backlogs.entry(*database).or_insert((0, event.into()));
        let attempts = self.attempts.entry(*database).or_default();
        match *detail {
            DatabaseEvent::RowSaved { outbox: Some(_), .. } => {
                (*rows, *since) = (*rows + 1, if *rows == 0 { event.into() } else { *since });
            }
            DatabaseEvent::RelayBatchEnded { deleted: deleted @ 1.. } => {
                (*rows, *since) = (rows.saturating_sub(deleted), event.into());
            }
            DatabaseEvent::RelayBatchEnded { .. } => attempts.failed_rows = 0..attempts.next_row,
            DatabaseEvent::RowRelayed { number, origin, earlier, .. } => {
                let has_failed = attempts.failed_rows.contains(&number);
                attempts.next_row = number + 1;
                attempts.failed_rows.start = attempts.failed_rows.start.max(number + 1);
                if earlier.is_none_or(|it| producers.is_discarded(it)) || self.resent.contains(&origin) {
                    return;
                }
                self.resent.insert_mut(origin);
                let topic = partition_of(event).topic;
                let cause = if has_failed { Cause::RelayBatchFailed { topic } } else { Cause::RelayResent { topic } };
                let reason = cause.at(event);
                self.duplicates.entry(FindingKind::Duplicated, Some(Client::Producer(*producer)), reason).records += 1;
            }
            _ => {}
        }
    }

    pub(super) fn duplicated(&self) -> usize {
        self.resent.size()
    }

    pub(super) fn report(&self, world: &World, journeys: &Journeys, findings: &mut Findings) {
        findings.merge(&self.duplicates);
        for (database, (rows, since)) in self.backlogs.iter().filter(|(_, (_, since))| is_overdue(world, *since)) {
            let Some((_, oldest)) = world.databases().get(database).and_then(|it| it.outbox.first()) else { continue };
            let has_relay = world.relay_of(*database).is_some_and(|relay| !relay.ended);
            let (client, reason) = (Client::Producer(oldest.row.origin.producer), Cause::InOutbox { has_relay });
            match journeys.outbox_blocker(*database).filter(|_| has_relay) {
                Some(blocker) => {
                    if let Some(relay) = world.relay_of(*database) {
                        findings.blame(FindingKind::Duplicated, Client::Producer(relay.id), &blocker.0);
                    }
                    findings.add_blocked(client, blocker, *rows);
                }
                None => findings.entry(FindingKind::Stuck, Some(client), reason.at(*since)).records += rows,
            }
        }
    }
}
