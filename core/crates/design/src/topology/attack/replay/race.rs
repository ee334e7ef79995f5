//! The same write in two designs, to see which is acknowledged first.

use std::cmp::Ordering;
use std::sync::Arc;

use super::{Duel, Keyframe, Replay};
use crate::design::attack::capacity::single_write;
use crate::design::units::{scaled, time};
use crate::design::{Check, Hop, Outcome, Verdict};
use crate::event::{EventKind, ProducerEvent};
use crate::timeline::Run;
use crate::topology::attack::finding::HopRun;
use crate::topology::miniature::SHOW;
use crate::topology::{NodeId, System};

/// How long the slower write is watched for, beyond the time to read its captions.
const WAITING_MS: u64 = 4_000;

struct Write {
    topic: usize,
    writer: NodeId,
    hop: Hop,
}

impl Duel {
    /// `None` unless the first design's run takes less, or more, time as `expected`.
    pub(in crate::topology) fn of_write(systems: &[Arc<System>; 2], expected: Ordering) -> Option<Duel> {
        let writes = most_different_write(systems)?;
        let [own, other] = [0, 1].map(|side| writes[side].play(&systems[side]));
        let (own, other) = (own?, other?);
        if own.1.cmp(&other.1) != expected {
            return None;
        }
        let slowest_ms = own.1.max(other.1);
        let figures = [own.1, other.1].map(|ms| format!("acknowledged after {}", time(ms)));
        let replays = [writes[0].paced(own, slowest_ms)?, writes[1].paced(other, slowest_ms)?].map(Arc::new);
        let title = "One record is written".to_owned();
        Some(Duel { title, systems: systems.clone(), replays, figures, shows_load: false })
    }
}

fn most_different_write(systems: &[Arc<System>; 2]) -> Option<[Write; 2]> {
    let writers = |topic| systems[0].topology.inputs(NodeId::Topic(topic)).map(move |writer| (topic, writer));
    let in_both = |(topic, writer)| {
        let [own, other] =
            systems.each_ref().map(|it| Some(Write { topic, writer, hop: it.written_by(topic, writer)? }));
        Some([own?, other?])
    };
    let writes = systems[0].hops().flat_map(|(topic, _)| writers(topic)).filter_map(in_both);
    writes.max_by_key(|[own, other]| own.peak_ms().abs_diff(other.peak_ms()))
}

impl Write {
    fn peak_ms(&self) -> u64 {
        self.hop.latency_ms(self.hop.design.topic.replication_factor)
    }

    /// With the time until its acknowledgement.
    fn play(&self, system: &System) -> Option<(Replay, u64)> {
        let script = Some(single_write(&self.hop));
        let verdict = Verdict { outcome: Outcome::Kept, says: String::new(), script, steps: vec![], down: vec![] };
        let check = Check::Latency { ms: u32::MAX };
        let run = HopRun { topic: self.topic, writer: self.writer, reader: None, check, verdict };
        let replay = Replay::of_hop(system, &run, None)?;
        let played = Run::play(&replay.script);
        let events = &played.events()[played.moment_of_mark(SHOW)?..];
        let acknowledged = events
            .iter()
            .find(|event| matches!(event.kind, EventKind::Producer(_, ProducerEvent::Acknowledged { .. })))?;
        let ms = acknowledged.tick.0.abs_diff(events.first()?.tick.0);
        Some((replay, ms))
    }

    /// Stretches the wait in the batch and the wait for the reply, on the same scale for both designs.
    fn paced(&self, (mut replay, ms): (Replay, u64), slowest_ms: u64) -> Option<Replay> {
        let watched_ms = |ms| scaled(ms, WAITING_MS, slowest_ms) as u32;
        let batch_ms = self.hop.batch_wait_ms();
        let first = replay.keyframes.first_mut()?;
        first.duration_ms += watched_ms(ms.saturating_sub(batch_ms));
        if batch_ms > 0 {
            let mut flow = first.flow.clone();
            first.moves.iter().for_each(|(_, to, chip)| flow.withhold(*to, chip.number));
            flow.brokers.iter_mut().for_each(|broker| broker.records.clear());
            (flow.caption, flow.clock) = (format!("The record waits {} in its batch.", time(batch_ms)), None);
            replay.keyframes.insert(0, Keyframe { flow, moves: Vec::new(), duration_ms: watched_ms(batch_ms) });
        }
        let mut caption = format!("The write is acknowledged after {}.", time(ms));
        if self.peak_ms() > ms {
            caption += &format!(" At the peak it also queues, and is calculated to take {}.", time(self.peak_ms()));
        }
        replay.ending(caption, |_| {})
    }
}
