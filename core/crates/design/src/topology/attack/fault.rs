//! The faults that a trial can have, and the commands that cause each at its worst moment.

use super::count::CountFault;
use super::join::JoinFault;
use super::order::Scatter;
use super::overtake::Overtake;
use super::redrive::Redrive;
use super::trial::{QUIET_MS, Trial};
use crate::application::Phase;
use crate::command::{Command, Link};
use crate::ids::{BrokerId, MessageKind};
use crate::topology::NodeId;
use crate::topology::miniature::{Miniature, Record};

/// Workers and keys go by their index. With `by`, all records have the same value of that key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Fault {
    /// Between saving a row and sending it.
    SourceCrash,
    /// Between sending a row and deleting it.
    RelayCrash,
    CrashBeforeWork(usize),
    CrashBeforeCommit(usize),
    LostReply,
    /// The first of two requests fails.
    FailedRequest {
        by: usize,
    },
    /// A worker stalls until another has taken over.
    Stall {
        worker: usize,
        by: usize,
    },
    BadRecord,
    /// This worker's service fails for one record, for as long as the design says.
    ServiceFailure {
        worker: usize,
        by: Option<usize>,
    },
    /// This worker replaces one that had already read the topic.
    NewGroup(usize),
    /// Nothing fails, but the records also take this route.
    SecondRoute(Vec<NodeId>),
    Scatter(Scatter),
    Overtake(Overtake),
    Redrive(Redrive),
    Join(NodeId, JoinFault),
    Count(NodeId, CountFault),
}

impl Fault {
    pub(super) fn ordered_by(&self) -> Option<usize> {
        match *self {
            Fault::FailedRequest { by } | Fault::Stall { by, .. } => Some(by),
            Fault::ServiceFailure { by, .. } => by,
            Fault::Overtake(Overtake { by, .. }) | Fault::Redrive(Redrive { by, .. }) => Some(by),
            _ => None,
        }
    }
}

impl Trial {
    pub(super) fn inject(&self, run: &mut Miniature) -> Option<()> {
        let entry = run.topology.entry(self.route[0])?;
        let writer = run.producer(entry.from)?;
        let link = Link { from: writer.into(), to: BrokerId(1).into() };
        let stored = |run: &Miniature| run.lanes(entry.to).iter().map(|lane| lane.total).sum::<usize>();
        let before = stored(run);
        match self.fault {
            Fault::SourceCrash | Fault::RelayCrash => {
                self.send(run);
                let producer = if self.fault == Fault::SourceCrash { run.producer(NodeId::SOURCE)? } else { writer };
                run.step_until(|run| self.fault == Fault::SourceCrash || stored(run) > before);
                run.execute(Command::Crash { at: producer.into(), keep: None });
                run.wait(300);
                run.restart_producer(producer);
                run.mark("After its restart, it only knows what is in the database.");
            }
            Fault::CrashBeforeWork(worker) | Fault::CrashBeforeCommit(worker) => {
                self.send(run);
                let phase =
                    if self.fault == Fault::CrashBeforeWork(worker) { Phase::Processing } else { Phase::Flushing };
                crash_worker(self, run, NodeId::Worker(worker), phase)?;
            }
            Fault::LostReply => {
                self.send(run);
                run.step_until(|run| stored(run) > before);
                run.execute(Command::Disconnect { link });
            }
            Fault::FailedRequest { .. } => {
                run.execute(Command::DropNext { kind: MessageKind::Produce, link });
                self.send(run);
                run.wait(200);
                run.mark("That request fails on its way, but the producer doesn't know yet.");
                self.send(run);
                run.wait(200);
                run.execute(Command::Disconnect { link });
            }
            Fault::Stall { worker, .. } => stall(self, run, worker)?,
            Fault::BadRecord => {
                let record = Record { is_bad: true, from_gateway: false, ..run.next_record() };
                run.send_from(self.route[0], &record);
                run.wait(300);
                self.send(run);
                for _ in 0..2 {
                    run.restart_consumers();
                    run.settle(2 * QUIET_MS);
                }
            }
            Fault::ServiceFailure { worker, .. } => fail_service(self, run, worker)?,
            Fault::Redrive(ref redrive) => redrive.inject(self, run)?,
            Fault::NewGroup(worker) => {
                run.mark("#1 was delivered before the change. Now a group without offsets takes over.");
                run.start_group(worker);
                run.wait(Miniature::JOIN_MS);
            }
            Fault::SecondRoute(_) => self.send(run),
            Fault::Scatter(_) | Fault::Overtake(_) | Fault::Join(..) | Fault::Count(..) => {}
        }
        Some(())
    }
}

pub(super) fn fail_service(trial: &Trial, run: &mut Miniature, worker: usize) -> Option<()> {
    /// More than a share group's delivery limit.
    const RESTARTS: usize = 6;
    let node = NodeId::Worker(worker);
    let (consumer, producer) = (run.consumer(node)?, run.producer(node));
    for fail_one_in in [Some(1), None] {
        run.options.fail_one_in = fail_one_in;
        run.set_handler(worker, consumer, producer);
        trial.send(run);
        run.step_until(|run| run.trace.failed_calls > 0);
        run.wait(300);
    }
    // Its dead letters' readers call the same service.
    let mut callers: Vec<_> = run.memberships.keys().map(|index| NodeId::Worker(*index)).collect();
    callers.retain(|caller| run.topology.flaky_service(*caller, &run.context).is_some());
    callers.sort_by_key(|caller| run.topology.ancestors(*caller).len());
    for caller in callers {
        let mode = run.topology.failure_modes(caller, &run.context).pop()?;
        for _ in 0..if run.topology.is_share_group(caller) { RESTARTS } else { 0 } {
            run.wait(2 * QUIET_MS);
            run.restart_consumers();
        }
        run.wait(u32::try_from(mode.retrying_ms + mode.deferred_ms + mode.blocked_ms()).ok()? + Miniature::JOIN_MS);
    }
    run.restart_consumers();
    run.wait(Miniature::JOIN_MS);
    Some(())
}

/// Crashes it in this phase, once its output is stored, and starts it again.
fn crash_worker(trial: &Trial, run: &mut Miniature, node: NodeId, phase: Phase) -> Option<()> {
    let (consumer, producer) = (run.consumer(node)?, run.producer(node));
    run.step_until(|run| {
        let mut queues = producer.into_iter().flat_map(|id| run.world.producer_views(id));
        let handler = run.world.consumers.get(&consumer).and_then(|it| it.handler());
        handler.is_some_and(|it| it.phase == phase) && queues.all(|it| it.records().next().is_none())
    });
    run.execute(Command::Crash { at: consumer.into(), keep: None });
    run.wait(300);
    run.execute(Command::Start { at: consumer.into() });
    if phase == Phase::Processing {
        run.wait(QUIET_MS);
        trial.send(run);
    }
    Some(())
}

fn stall(trial: &Trial, run: &mut Miniature, worker: usize) -> Option<()> {
    let consumer = run.consumer(NodeId::Worker(worker))?;
    let member = *run.memberships.get(&worker)?;
    let is_shared = run.topology.is_share_group(NodeId::Worker(worker));
    trial.send(run);
    run.step_until(|run| {
        run.world.consumers.get(&consumer).and_then(|it| it.handler()).is_some_and(|it| it.phase == Phase::Processing)
    });
    run.execute(Command::Freeze { at: consumer.into() });
    if !is_shared {
        run.wait(member.session_ms);
    }
    run.start_consumer(worker, Some(member), None);
    run.wait(2 * Miniature::JOIN_MS);
    run.mark(match is_shared {
        true => "Another consumer has the same partition. Only #2 is locked, so it doesn't have to wait.",
        false => "Its session expires, and another consumer takes over.",
    });
    trial.send(run);
    run.wait(QUIET_MS);
    run.execute(Command::Thaw { at: consumer.into() });
    Some(())
}
