//! The metadata log: each controller's copy, how much of it each broker has read, and what the brokers make of that.

use std::ops::Range;

use super::{Body, Election, Scene};
use crate::cluster::{Health, Tone, metadata};
use crate::event::{ControllerEvent, EventKind};
use crate::ids::{BrokerId, Offset};
use crate::narration::{count, metadata_label};
use crate::record_card::is_committed;
use crate::rules::quorum_election::majority;
use crate::world::{Controller, Process, Role};

/// More never fit.
const RECORDS_MAX: i64 = 10;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Quorum {
    pub voters: Vec<Voter>,
    pub observers: Vec<Observer>,
    /// The first producer, and the broker that it takes for the leader.
    pub producer: Option<(Body, Option<BrokerId>)>,
    /// The end of the longest copy.
    pub end: i64,
    pub committed: i64,
    /// The first offset that the step has added.
    pub new_from: i64,
    pub running: usize,
    pub election: Option<Election>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Voter {
    pub body: Body,
    pub is_active: bool,
    pub end: i64,
    /// Its newest records: the offset, what it is about and what it says.
    pub records: Vec<(i64, String, String)>,
    /// Its records from here on aren't committed, though another controller's may be.
    pub committed: i64,
}

/// A broker.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Observer {
    pub id: BrokerId,
    pub body: Body,
    /// `None` while it is down.
    pub read_to: Option<i64>,
    pub is_cut_off: bool,
    /// Whole seconds until it is fenced, once its heartbeats have stopped.
    pub fenced_in_s: Option<i64>,
    /// The keys of the partition's newest records, by offset.
    pub orders: Vec<(i64, String)>,
    pub uncommitted: Range<i64>,
}

impl Scene<'_> {
    pub(super) fn quorum(self) -> Quorum {
        let controllers = || self.world.controllers.values();
        let end = controllers().map(|it| it.log_end().0).max().unwrap_or(0);
        let appended = self.step_events().iter().find_map(|event| match event.kind {
            EventKind::Controller(ControllerEvent::MetadataAppended { offset, .. }) => Some(offset.0),
            _ => None,
        });
        let counts = self.fold.summarizer.counts();
        let producer = self.world.producers.keys().next().map(|id| {
            let problems = [(counts.pending, "waiting"), (counts.failed, "failed"), (counts.lost, "lost")];
            let problems =
                problems.iter().filter(|(count, _)| *count > 0).map(|(count, word)| format!(", {count} {word}"));
            let problems: String = problems.collect();
            let tone = if problems.is_empty() { Tone::Quiet } else { Tone::Danger };
            let leader = self.view.leader_known((*id).into()).and_then(|known| known.leader);
            (self.body(*id).saying(format!("{} stored{problems}", counts.acknowledged), tone), leader)
        });
        let election = self.election();
        Quorum {
            voters: controllers().map(|it| self.voter(it, end, election.as_ref())).collect(),
            election,
            observers: self.shown_brokers().filter_map(|id| self.observer(id)).collect(),
            producer,
            end,
            committed: controllers().map(|it| it.committed.0).max().unwrap_or(0),
            new_from: appended.unwrap_or(end),
            running: controllers().filter(|it| it.process == Process::Up && !self.is_alone(it)).count(),
        }
    }

    fn is_alone(self, controller: &Controller) -> bool {
        let mut others = self.world.controllers.keys().filter(|id| **id != controller.id).peekable();
        others.peek().is_some() && others.all(|id| self.is_cut(controller.id.into(), (*id).into()))
    }

    fn voter(self, controller: &Controller, end: i64, election: Option<&Election>) -> Voter {
        let is_active = self.world.active_controller().is_some_and(|it| it.id == controller.id);
        let (status, tone) = match () {
            () if self.is_alone(controller) => ("cut off", Tone::Danger),
            () if is_active => ("active", Tone::Notice),
            () if election.is_some_and(|it| it.candidate == controller.id) => ("candidate", Tone::Quiet),
            () => ("standby", Tone::Quiet),
        };
        let has_one_partition = self.world.partitions().len() == 1;
        let records = controller.log.range(Offset(end - RECORDS_MAX)..).map(|(offset, written)| {
            let (about, says) = metadata_label(&written.record, written.partition);
            let about = if has_one_partition { about.replace("partition 0", "partition") } else { about };
            (offset.0, self.world.names().resolve(about), self.world.names().resolve(says))
        });
        let mut newest = controller.log.range(Offset(end - RECORDS_MAX)..);
        let uncommitted = newest.find(|(offset, it)| !is_committed(self.world, **offset, it.epoch));
        Voter {
            body: self.body(controller.id).saying(status, tone),
            is_active,
            end: controller.log_end().0,
            records: records.collect(),
            committed: uncommitted.map_or(controller.log_end(), |(offset, _)| *offset).0,
        }
    }

    fn observer(self, id: BrokerId) -> Option<Observer> {
        let (node, replica) = (self.world.brokers.get(&id)?, self.view.broker(id)?.replica);
        let (status, tone) = match replica.role {
            Role::Leader(_) if metadata(self.view).is_some_and(|it| it.partition.leader == Some(id)) => {
                ("leads", Tone::Notice)
            }
            Role::Leader(_) => ("thinks it leads", Tone::Danger),
            Role::Follower(_) => ("follows", Tone::Quiet),
            Role::None => ("no role", Tone::Quiet),
        };
        let is_cut_off = self.world.controllers.keys().all(|it| self.is_cut(id.into(), (*it).into()));
        let session = self.world.active_controller().and_then(|it| it.sessions.get(&id));
        let is_silent = is_cut_off || !matches!(node.process, Process::Up | Process::Down { clean: true });
        let left_ms = session.filter(|_| is_silent).map(|it| it.heard.0 + self.world.broker_session_ms() - self.now.0);
        let end = replica.log.log_end();
        let is_leading = matches!(replica.role, Role::Leader(_));
        Some(Observer {
            id,
            body: self.body(id).saying(status, tone),
            read_to: (!matches!(node.process, Process::Down { .. })).then_some(node.image.end.0),
            is_cut_off,
            fenced_in_s: left_ms.filter(|ms| *ms > 0).map(|ms| (ms + 999) / 1_000),
            orders: super::keys(replica, end.0 - RECORDS_MAX).collect(),
            uncommitted: if is_leading { replica.high_watermark.0..end.0 } else { 0..0 },
        })
    }
}

impl Quorum {
    #[must_use]
    pub fn has_majority(&self) -> bool {
        self.running >= majority(self.voters.len())
    }

    /// Such as "2 of 3: a majority".
    #[must_use]
    pub fn headline(&self) -> String {
        format!("{} of {}: {} majority", self.running, self.voters.len(), if self.has_majority() { "a" } else { "no" })
    }

    pub(super) fn caption(&self) -> String {
        let broker = |is_it: fn(&Observer) -> bool| self.observers.iter().find(|it| is_it(it)).map(|it| it.id);
        if !self.has_majority() {
            "Without a majority, no record can be committed to the metadata log.".into()
        } else if self.voters.iter().all(|it| !it.is_active) {
            "The controllers have yet to elect an active one.".into()
        } else if let Some(id) = broker(|it| it.fenced_in_s.is_some()) {
            format!("The active controller gets no heartbeats from broker {id}.")
        } else if self.observers.iter().all(|it| it.is_cut_off) {
            "No broker hears from the controllers, so each goes by the last record that it has read.".into()
        } else if let Some(id) = broker(|it| it.body.health == Health::Up && it.body.tone == Tone::Danger) {
            format!("Broker {id} hasn't read the record that replaced it.")
        } else {
            "Each broker learns its role from the metadata log.".into()
        }
    }

    pub(super) fn describe(&self) -> Vec<String> {
        let voter = |it: &Voter| {
            let new = it.records.iter().filter(|(offset, ..)| *offset >= self.new_from);
            let held = count(it.end as usize, "record");
            it.body.describe(
                [held].into_iter().chain(new.map(|(offset, about, says)| format!("{offset}: {about} {says}"))),
            )
        };
        let observer = |it: &Observer| {
            let orders = Vec::from_iter(it.orders.iter().map(|(_, key)| key.as_str())).join(" ");
            let details = [
                it.is_cut_off.then(|| "cut off from the controllers".to_owned()),
                it.read_to.map(|end| format!("has read {end} metadata records")),
                it.fenced_in_s.map(|left| format!("fenced in {left} s")),
                Some(format!("orders: {orders}")),
            ];
            it.body.describe(details.into_iter().flatten())
        };
        let producer =
            self.producer.iter().map(|(body, to)| body.describe(to.map(|id| format!("sends to broker {id}"))));
        let first = format!("Controllers, {}. Committed metadata records: {}.", self.headline(), self.committed);
        [first]
            .into_iter()
            .chain(self.election.iter().map(Election::describe))
            .chain(self.voters.iter().map(voter))
            .chain(self.observers.iter().map(observer))
            .chain(producer)
            .collect()
    }
}
