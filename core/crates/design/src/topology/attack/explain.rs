//! Says why a trial's fault did harm, and names the first suspect.

use std::collections::BTreeSet;

use super::Finding;
use super::fault::Fault;
use super::join::JoinFault;
use super::trial::Trial;
use crate::design::attack::Failure;
use crate::design::quantity::thousandths;
use crate::design::units::time;
use crate::design::{Commit, Knob};
use crate::topology::{Feature, NodeId, NodeKind, Parameter, Setting, System};

impl Trial {
    pub(super) fn explain(&self, system: &System) -> Finding {
        let end = system.name(self.end());
        let knob = |node, knob| (node, Some(Setting::Knob(knob)));
        let write = (system.kind(self.end()) == NodeKind::Database).then_some((self.end(), Some(Setting::Write)));
        let name = |worker| system.name(NodeId::Worker(worker));
        let (failure, suspect, says) = match self.fault {
            Fault::SourceCrash => (
                Failure::Unsent,
                (self.route[0], None),
                "Saving a row and sending its record are two separate writes. After a crash between them, \
                     nobody sends it."
                    .to_owned(),
            ),
            Fault::RelayCrash => (
                Failure::Duplicated,
                write.unwrap_or((NodeId::Relay, None)),
                format!(
                    "A relay that crashes before it deletes a row sends it again. The copy has a new offset, so \
                     {end} gets both."
                ),
            ),
            Fault::CrashBeforeWork(worker) => (
                Failure::Skipped(0),
                knob(NodeId::Worker(worker), Knob::Commit),
                format!(
                    "A consumer in {} that commits first and then crashes skips the records it just polled.",
                    name(worker)
                ),
            ),
            Fault::CrashBeforeCommit(worker) => return self.explain_repeat(system, worker),
            Fault::LostReply => (
                Failure::Duplicated,
                knob(self.route[0], Knob::Idempotence),
                format!(
                    "When a reply is lost, the producer sends the record again. The topic stores it twice, and \
                     {end} gets both."
                ),
            ),
            Fault::FailedRequest { .. } | Fault::Scatter(_) => (
                Failure::Reordered,
                knob(self.route[0], Knob::Idempotence),
                "With several requests in flight and no sequence numbers, a retry can land after a newer \
                     record."
                    .to_owned(),
            ),
            Fault::Stall { worker, .. } => return explain_stall(system, worker),
            Fault::BadRecord => return self.explain_bad_record(system),
            Fault::ServiceFailure { worker, by } => {
                return self.explain_service(system, NodeId::Worker(worker), by.is_some());
            }
            Fault::SecondRoute(_) | Fault::Overtake(_) | Fault::Redrive(_) | Fault::Join(..) | Fault::Count(..) => {
                return self.explain_structure(system);
            }
            Fault::NewGroup(worker) => (
                Failure::Reread,
                write.unwrap_or((NodeId::Worker(worker), None)),
                format!(
                    "The {} group has no offsets in a topic that was already in use. It starts at the oldest \
                     record, so {end} gets them all again.",
                    name(worker)
                ),
            ),
        };
        system.broken(failure, suspect, says)
    }

    fn explain_structure(&self, system: &System) -> Finding {
        let (source, end) = (system.name(self.route[0]), self.end());
        let (failure, suspect, says) = match self.fault {
            Fault::Join(join, JoinFault::LatePartner { .. }) => {
                let says = format!(
                    "A result leaves {} when its second record arrives, in whichever order that is.",
                    system.name(join)
                );
                (Failure::Reordered, (join, None), says)
            }
            Fault::Join(join, _) => {
                (Failure::Skipped(0), (join, None), format!("Two partners don't meet in {}.", system.name(join)))
            }
            _ => {
                let says = format!("The records from {source} have two ways to {}, and take both.", system.name(end));
                (Failure::Duplicated, (end, (system.kind(end) == NodeKind::Database).then_some(Setting::Write)), says)
            }
        };
        system.broken(failure, suspect, says)
    }

    fn explain_bad_record(&self, system: &System) -> Finding {
        let worker = self.route.iter().copied().find_map(NodeId::worker).unwrap_or(0);
        let fate = match &system.topology.workers[worker] {
            it if it.skips => "drops it, and nothing keeps a copy to repair",
            it if it.group.commit == Commit::BeforeWork => "crashes, and has already committed past it",
            it if it.sharing.is_enabled => "crashes on it until its delivery limit, and then Kafka gives up on it",
            _ => "crashes on it after every restart, and the records behind it never get through",
        };
        let node = NodeId::Worker(worker);
        let noun = if system.topology.is_join(node) { "join" } else { "group" };
        let says = format!("A bad record has nowhere to go, so the {} {noun} {fate}.", system.name(node));
        system.broken(Failure::BadRecord, (node, None), says)
    }

    fn explain_repeat(&self, system: &System, index: usize) -> Finding {
        let (node, worker) = (NodeId::Worker(index), &system.topology.workers[index]);
        if system.topology.is_aggregate(node) && !worker.is_transactional() {
            let says = format!(
                "A consumer in {} that crashes before its commit restores a total that already has the record, and \
                 then counts it again.",
                system.name(node)
            );
            return system.broken(Failure::Repeated(0), (node, Some(Setting::Knob(Knob::Commit))), says);
        }
        let next = self.route.iter().copied().skip_while(|it| *it != node).nth(2);
        let (suspect, more) = match next {
            Some(next) if worker.is_transactional() => (
                (next, Setting::Isolation),
                format!(" The first copy was aborted, but the {} group reads aborted records too.", system.name(next)),
            ),
            None if system.kind(self.end()) != NodeKind::OutputTopic && worker.is_transactional() => {
                ((self.end(), Setting::Write), " A Kafka transaction can't undo a write outside Kafka.".to_owned())
            }
            None if system.kind(self.end()) == NodeKind::Database => ((self.end(), Setting::Write), String::new()),
            _ => ((node, Setting::Knob(Knob::Commit)), String::new()),
        };
        let [name, end] = [node, self.end()].map(|it| system.name(it));
        let commit = if worker.sharing.is_enabled { "acknowledgement" } else { "commit" };
        let says = format!(
            "A consumer in {name} that crashes before its {commit} does the work again, so {end} gets it twice.{more}"
        );
        system.broken(Failure::Repeated(0), (suspect.0, Some(suspect.1)), says)
    }
}

fn explain_stall(system: &System, worker: usize) -> Finding {
    let (node, name) = (NodeId::Worker(worker), system.name(NodeId::Worker(worker)));
    if !system.topology.is_share_group(node) {
        let says = format!(
            "If a consumer in {name} commits first and then stalls, its replacement starts after the records that it \
             still holds."
        );
        return system.broken(Failure::Reordered, (node, Some(Setting::Knob(Knob::Commit))), says);
    }
    let is_shared_now = system.reading(worker).is_some_and(|(hop, group)| hop.spread(group).assigned > 1);
    let other = if is_shared_now { "another" } else { "one that has just joined the group" };
    let says = format!(
        "A share group locks records, not partitions or keys. While a consumer in {name} is slow with one record, \
         {other} can finish the next."
    );
    system.broken(Failure::Reordered, (node, Some(Setting::Feature(Feature::GroupType))), says)
}

impl Trial {
    fn explain_service(&self, system: &System, first: NodeId, is_about_order: bool) -> Finding {
        let topology = &system.topology;
        // If its dead letters are redriven, it is their reader that gives up for good.
        let redrive = topology.redrives(&self.route, first).into_iter().next().filter(|_| !is_about_order);
        let node = redrive.and_then(|route| route.into_iter().nth_back(1)).unwrap_or(first);
        let name = system.name(node);
        let retry_topic = topology.retry_topic(node);
        if let Some(topic) = retry_topic.filter(|_| is_about_order) {
            let says = format!("While a record waits in {}, later ones with its key go ahead.", system.name(topic));
            return system.broken(Failure::Reordered, (topic, None), says);
        }
        let mode = |node| topology.failure_modes(node, &system.context).pop();
        let lasts_ms = mode(node).and_then(|it| it.duration_ms).unwrap_or(0);
        let waits_ms =
            BTreeSet::from([first, node]).into_iter().filter_map(mode).map(|it| it.retrying_ms + it.deferred_ms).sum();
        // In minutes, two times that differ could look the same.
        let [lasts, waits] = [lasts_ms, waits_ms].map(|ms| format!("{} s", thousandths(ms)));
        let when = if waits_ms == 0 { "at once".to_owned() } else { format!("after {waits}") };
        let fate = if topology.dead_letters(node).is_some() {
            "It is set aside, although nothing is wrong with it"
        } else {
            "It is dropped"
        };
        let says = format!("The service fails for {lasts}, but the {name} group gives up on a record {when}. {fate}.");
        let suspect =
            retry_topic.map_or((node, None), |topic| (topic, Some(Setting::Parameter(Parameter::RetryDelay))));
        let mut finding = system.broken(Failure::GivenUp, suspect, says);
        let short_ms = lasts_ms.saturating_sub(waits_ms);
        finding.detail = finding.detail.measured("the time that the retries fall short by", short_ms, time);
        finding
    }
}
