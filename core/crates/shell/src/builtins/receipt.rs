//! Says where the records of a `send` were stored.

use crate::failure::{Failure, Outcome};
use crate::process::Process;
use kafka_lab_analysis::words::count;
use kafka_lab_model::ids::{ProducerIndex, RecordId};
use kafka_lab_sim::command::{Acks, Command, Schedule, Script};
use kafka_lab_sim::world::World;
use std::ops::RangeInclusive;

const WAIT_MS_MAX: i64 = 2_000;
const POLL_MS: i64 = 10;

pub(super) struct Receipt {
    producer: ProducerIndex,
    /// `None` if the call waits behind others, so that its records have no ids yet.
    records: Option<RangeInclusive<RecordId>>,
}

impl Receipt {
    /// For a line that is about to be executed, if it is a `send`.
    pub(super) fn new(world: &World, line: &Script) -> Option<Self> {
        let (producer, count) = match *line.commands().last()?.unscoped() {
            Command::Send { producer, .. } => (producer, 1),
            Command::SendMany { producer, count, .. } => (producer, count),
            _ => return None,
        };
        // With a database, a record may go to an outbox instead.
        let state = world.producers.get(&producer).filter(|it| it.database_role().is_none())?;
        let record = |number| RecordId { producer, count: state.given.saturating_add(number) };
        Some(Receipt { producer, records: (state.is_free() || state.ended).then(|| record(1)..=record(count)) })
    }

    pub(super) async fn report(&self, process: &Process) -> Outcome {
        let (host, deadline) = (&process.host, process.host.after(WAIT_MS_MAX));
        let Some(records) = &self.records else {
            outln!(process, "Queued, because the producer is blocked in an earlier call.");
            return Ok(());
        };
        let should_wait = |world: &World| world.schedule == Schedule::Automatic && self.is_pending(world, records);
        while host.now() < deadline && should_wait(host.gateway.borrow().world()) {
            host.sleep(POLL_MS).await;
        }
        let gateway = host.gateway.borrow();
        let (world, mut missing) = (gateway.world(), (records.start().count..=records.end().count).count());
        for view in world.partition_views() {
            let offsets: Vec<_> = view.state.ledger.acknowledged.range(records.clone()).map(|(_, at)| at).collect();
            let partition = || world.names().resolve(view.id);
            match offsets[..] {
                [] => {}
                [offset] => outln!(process, "Stored in {} at offset {offset}.", partition()),
                [first, .., last] => {
                    outln!(
                        process,
                        "Stored {} records in {}, from offset {first} to {last}.",
                        offsets.len(),
                        partition()
                    );
                }
            }
            missing = missing.saturating_sub(offsets.len());
        }
        let Some(producer) = world.producers.get(&self.producer).filter(|_| missing > 0) else { return Ok(()) };
        let missing = count(missing, "record");
        match producer.failed {
            _ if self.is_pending(world, records) => outln!(process, "No acknowledgement yet for {missing}."),
            None if producer.settings.acks == Acks::None => outln!(process, "Sent. With acks=0, no offset comes back."),
            error => {
                let reason = error.map(|error| format!(" The producer's last error is {error:?}."));
                return Err(Failure::Terse(format!("{missing} failed.{}", reason.unwrap_or_default())));
            }
        }
        Ok(())
    }

    fn is_pending(&self, world: &World, records: &RangeInclusive<RecordId>) -> bool {
        let Some(producer) = world.producers.get(&self.producer).filter(|it| !it.ended) else { return false };
        let buffered = world.producer_views(self.producer).flat_map(|view| view.records());
        producer.given < records.end().count
            || buffered.chain(producer.blocked_send().map(|it| it.record)).any(|record| records.contains(&record))
    }
}
