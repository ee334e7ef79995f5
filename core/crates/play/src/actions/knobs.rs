//! The settings that can be turned while a run plays, on the things that they turn.
//!
//! The topic's are changed as `kafka-configs --alter` does it, one at a time, through the controller: brokers go by
//! them once they have replayed that. `acks` is given to a producer when it starts, and stays: another value is
//! another producer.

use crate::frame::picture::Knob;
use kafka_lab_model::ids::ProducerIndex;
use kafka_lab_model::ids::names::NAMED;
use kafka_lab_sim::command::{Acks, Command, ProducerSettings, TopicChange};
use kafka_lab_sim::world::World;

/// The other values of a setting's tile.
pub(super) fn turns(knob: Knob, world: &World) -> Vec<(String, Command)> {
    match knob {
        Knob::Acks => acks(ProducerIndex(1), world).collect(),
        Knob::MinInSync => min_in_sync(world).collect(),
        Knob::Replicas => replication_factors(world),
        Knob::Unclean => unclean_elections(world).into_iter().collect(),
    }
}

/// Reassignments that keep as many of the current replicas as they can.
fn replication_factors(world: &World) -> Vec<(String, Command)> {
    let Some(active) = world.default_partition().active_controller() else { return Vec::new() };
    let now = &active.known.partition.replicas;
    let all: Vec<_> = now.iter().chain(world.brokers.keys().filter(|id| !now.contains(id))).copied().collect();
    let reassign =
        |count: usize| (format!("replication.factor={count}"), Command::Reassign { replicas: all[..count].to_vec() });
    (1..=all.len()).filter(|count| *count != now.len()).map(reassign).collect()
}

/// `min.insync.replicas`, for each number of replicas that there are, but for what it is.
pub(super) fn min_in_sync(world: &World) -> impl Iterator<Item = (String, Command)> {
    let active = world.default_partition().active_controller();
    let now = active.map(|active| active.known.topic);
    let replicas = active.and_then(|active| u8::try_from(active.known.partition.replicas.len()).ok()).unwrap_or(0);
    (1..=replicas).filter_map(move |min_in_sync| {
        now.filter(|now| now.min_in_sync != min_in_sync)?;
        Some((format!("min.insync.replicas={min_in_sync}"), Command::Config(TopicChange::min_in_sync(min_in_sync))))
    })
}

/// `unclean.leader.election.enable`, the other way round.
pub(super) fn unclean_elections(world: &World) -> Option<(String, Command)> {
    let to = !world.default_partition().active_controller()?.known.topic.unclean_elections;
    Some((format!("unclean.leader.election.enable={to}"), Command::Config(TopicChange::unclean_elections(to))))
}

/// Another producer like this one, with another `acks`.
pub(super) fn acks(like: ProducerIndex, world: &World) -> impl Iterator<Item = (String, Command)> {
    let settings = world.producers.get(&like).map(|producer| producer.settings);
    let id = ProducerIndex(last_numbered(world.producers.keys().map(|id| id.0)).saturating_add(1));
    [Acks::None, Acks::Leader, Acks::All].into_iter().filter_map(move |acks| {
        // Idempotence and transactions need acks=all.
        let settings = settings.filter(|settings| settings.acks != acks && settings.transactional_id.is_none())?;
        let settings = ProducerSettings { acks, idempotence: false, ..settings };
        Some((format!("start {id} with acks={acks}"), Command::producer(id, settings)))
    })
}

/// The highest id of a client that has no name of its own.
pub(super) fn last_numbered(ids: impl Iterator<Item = u8>) -> u8 {
    ids.filter(|id| !NAMED.contains(id)).max().unwrap_or(0)
}

/// Ends its program and starts it again, with other batches.
pub(super) fn batches(of: ProducerIndex, world: &World) -> Vec<(String, Vec<Command>)> {
    const LINGERS_MS: [u32; 4] = [0, 5, 25, 100];
    const SIZES_BYTES: [u32; 2] = [100, 16_384];
    let Some(now) = world.producers.get(&of).map(|producer| producer.settings) else { return Vec::new() };
    let again = |settings| vec![Command::Crash { at: of.into(), keep: None }, Command::producer(of, settings)];
    let lingers = LINGERS_MS
        .into_iter()
        .filter(|linger_ms| *linger_ms != now.linger_ms)
        .map(|linger_ms| (format!("restart with linger.ms={linger_ms}"), again(ProducerSettings { linger_ms, ..now })));
    let sizes = SIZES_BYTES.into_iter().filter(|bytes| *bytes != now.batch_size_bytes).map(|batch_size_bytes| {
        (format!("restart with batch.size={batch_size_bytes}"), again(ProducerSettings { batch_size_bytes, ..now }))
    });
    lingers.chain(sizes).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use kafka_lab_sim::command::Script;
    use kafka_lab_sim::timeline::Run;

    fn world(text: &str) -> World {
        let parsed = Script::parse(&format!("version 1\n{text}"));
        assert_eq!(parsed.problems, []);
        Run::play(&parsed.script).end().clone()
    }

    fn said(acts: impl IntoIterator<Item = (String, Command)>) -> Vec<String> {
        acts.into_iter().map(|(does, command)| format!("{does}: {command}")).collect()
    }

    #[test]
    fn each_knob_offers_what_it_is_not() {
        let world = world("cluster brokers=3 controllers=1 min.insync.replicas=2\nproducer p1 acks=1 linger.ms=0\n");
        let floor = said(min_in_sync(&world));
        let of = |to: u8| format!("min.insync.replicas={to}: config min.insync.replicas={to}");
        assert_eq!(floor, [of(1), of(3)]);
        let unclean = "unclean.leader.election.enable=true";
        assert_eq!(said(unclean_elections(&world)), [format!("{unclean}: config {unclean}")]);
        let started = said(acks(ProducerIndex(1), &world));
        assert_eq!(started.len(), 2);
        assert!(started[0].starts_with("start p2 with acks=0: producer p2 acks=0 linger.ms=0"), "{started:?}");
        assert!(started[1].starts_with("start p2 with acks=all: producer p2 acks=all linger.ms=0"), "{started:?}");
    }

    #[test]
    fn where_nobody_can_change_the_topic_nothing_is_offered() {
        let world = world("cluster brokers=2\n");
        assert_eq!(said(min_in_sync(&world)), Vec::<String>::new());
        assert_eq!(said(unclean_elections(&world)), Vec::<String>::new());
    }
}
