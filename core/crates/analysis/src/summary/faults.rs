//! When each fault began and ended, and which of them held up a given hop.
//!
//! Nothing here decides that a fault matters. Callers say which hop a record was waiting at, and for how long.

use std::fmt;
use std::ops::Range;

use kafka_lab_sim::event::{BrokerEvent, ClientEvent, EventKind, NetworkEvent, ProcessEvent};
use kafka_lab_sim::features::FaultEvent;
use kafka_lab_sim::host::Address;
use rpds::VectorSync;

use super::Cause;
use super::finding::{Origin, Stamp};
use crate::command::{Command, Link};
use crate::event::{ConsumerEvent, Event};
use crate::ids::{BrokerId, Endpoint, MessageKind, Tick};
use crate::waits::Blocker;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    Crashed(Endpoint),
    Stopped(Endpoint),
    Froze(Endpoint),
    /// By a command, and not for lack of heartbeats.
    Fenced(BrokerId),
    SlowDisk(BrokerId, u32),
    SlowLink(Link, u32),
    LinkCut(Link),
    LinkHeld(Link),
    MessageLost(Link),
    /// A client found nothing at the address that this broker advertises.
    Listener(BrokerId, Address),
    Rule(RuleName),
    RemoteStoreDown,
}

/// A fault rule's name, which has at most 64 ASCII characters. A cause can't own a `String`, because it is `Copy`.
#[derive(Clone, Copy, PartialEq, Eq)]
pub struct RuleName([u8; 64]);

impl From<&str> for RuleName {
    fn from(name: &str) -> Self {
        RuleName(std::array::from_fn(|index| name.as_bytes().get(index).copied().unwrap_or(0)))
    }
}

impl fmt::Display for RuleName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(String::from_utf8_lossy(&self.0).trim_end_matches('\0'))
    }
}

impl fmt::Debug for RuleName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

/// A client or a broker takes up its work again this soon after a pause. It allows for a heartbeat.
pub(super) const RECOVERY_MS: i64 = 4_000;

/// Something that a request has to get through.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Hop {
    Process(Endpoint),
    Link(Link),
    Disk(BrokerId),
    Listener(BrokerId),
}

impl Hop {
    /// Both processes, and the links there and back.
    pub(super) fn between(from: impl Into<Endpoint>, to: impl Into<Endpoint>) -> Vec<Hop> {
        let link = Link { from: from.into(), to: to.into() };
        vec![Hop::Process(link.from), Hop::Process(link.to), Hop::Link(link), Hop::Link(link.back())]
    }
}

impl Fault {
    fn hop(self) -> Option<Hop> {
        match self {
            Fault::Crashed(at) | Fault::Stopped(at) | Fault::Froze(at) => Some(Hop::Process(at)),
            Fault::SlowLink(link, _) | Fault::LinkCut(link) | Fault::LinkHeld(link) => Some(Hop::Link(link)),
            Fault::SlowDisk(broker, _) => Some(Hop::Disk(broker)),
            Fault::Listener(broker, _) => Some(Hop::Listener(broker)),
            Fault::Fenced(_) | Fault::MessageLost(_) | Fault::Rule(_) | Fault::RemoteStoreDown => None,
        }
    }

    pub(super) fn takes_down(self, process: impl Into<Endpoint> + Copy) -> bool {
        matches!(self, Fault::Crashed(at) | Fault::Stopped(at) if at == process.into())
    }

    /// Whether this is the history of what a client is waiting for.
    pub(super) fn is(self, blocker: &Blocker) -> bool {
        match *blocker {
            Blocker::NotRunning(process, _) => self.hop() == Some(Hop::Process(process)),
            Blocker::LinkDown { link, .. } => self == Fault::LinkCut(link) || self == Fault::LinkHeld(link),
            Blocker::Listener { broker, address } => self == Fault::Listener(broker, address),
            Blocker::Rule(ref rule) => self == Fault::Rule((*rule.name).into()),
            Blocker::SlowLink { link, ms } => self == Fault::SlowLink(link, ms),
            Blocker::SlowDisk { broker, ms } => self == Fault::SlowDisk(broker, ms),
        }
    }

    /// `None` if nothing gets past it.
    fn delay_ms(self) -> Option<i64> {
        if let Fault::SlowDisk(_, ms) | Fault::SlowLink(_, ms) = self { Some(ms.into()) } else { None }
    }
}

/// A fault's place in the order in which they began.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct FaultId(usize);

/// The time for which a fault kept something waiting.
#[derive(Clone, Debug)]
pub(super) struct Holdup {
    pub fault: FaultId,
    pub span: Range<Tick>,
}

pub(super) fn overlap(one: &Range<Tick>, other: &Range<Tick>) -> Range<Tick> {
    one.start.max(other.start)..one.end.min(other.end)
}

/// Negative if it is reversed.
pub(super) fn length_ms(span: &Range<Tick>) -> i64 {
    span.end.0.saturating_sub(span.start.0)
}

/// Whether this much of a wait is enough to explain it: a third.
pub(super) fn explains(ms: i64, wait: &Range<Tick>) -> bool {
    ms > 0 && ms.saturating_mul(3) >= length_ms(wait)
}

/// The fault that accounts for the most of a wait, if that [`explains`] it. Of equals, the first to begin.
pub(super) fn main_holdup(holdups: impl IntoIterator<Item = Holdup>, wait: &Range<Tick>) -> Option<FaultId> {
    let mut holdups: Vec<_> = holdups.into_iter().collect();
    holdups.sort_by_key(|holdup| (holdup.fault, holdup.span.start));
    let total = |spans: &[Holdup]| {
        let (mut rest, mut ms) = (wait.clone(), 0);
        for holdup in spans {
            ms += length_ms(&overlap(&holdup.span, &rest)).max(0);
            rest.start = rest.start.max(holdup.span.end);
        }
        (ms, spans[0].fault)
    };
    let totals = holdups.chunk_by(|one, other| one.fault == other.fault).map(total);
    let (ms, fault) = totals.rev().max_by_key(|(ms, _)| *ms)?;
    explains(ms, wait).then_some(fault)
}

#[derive(Clone, Copy, Debug)]
struct Interval {
    fault: Fault,
    start: Stamp,
    end: Option<Stamp>,
    /// A broker that was asked to stop carries on until it has, and a cut link does nothing until it drops a message.
    in_effect_from: Option<Tick>,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Faults {
    intervals: VectorSync<Interval>,
    /// Those that haven't ended.
    active: Vec<FaultId>,
    /// The links whose next message of a kind a command has chosen to lose.
    to_lose: Vec<(MessageKind, Link)>,
    /// A link is only slow if it takes longer than this.
    latency_ms: Option<u32>,
}

impl Faults {
    pub(super) fn push(&mut self, event: &Event) {
        use Fault::*;
        match event.kind {
            EventKind::Process(ProcessEvent::Crashed { at, .. }) => {
                self.end(event, |fault| fault == Froze(at));
                self.begin(Crashed(at), event);
            }
            EventKind::Process(ProcessEvent::Stopped { broker }) => {
                self.take_effect(Stopped(broker.into()), event.tick)
            }
            EventKind::Network(NetworkEvent::NextWillBeLost { kind, link }) => self.to_lose.push((kind, link)),
            EventKind::Commanded(Command::Drop { message }) => {
                self.to_lose.push((message.kind, Link { from: message.from, to: message.to }));
            }
            EventKind::Network(NetworkEvent::MessageDropped { ref message }) => {
                let link = Link { from: message.id.from, to: message.id.to };
                if self.to_lose.extract_if(.., |chosen| *chosen == (message.id.kind, link)).count() > 0 {
                    self.instant(MessageLost(link), event);
                } else {
                    self.take_effect(LinkCut(link), Tick::ZERO);
                }
            }
            EventKind::Process(ProcessEvent::StopAsked { broker }) => self.begin(Stopped(broker.into()), event),
            EventKind::Process(ProcessEvent::Froze { at }) => self.begin(Froze(at), event),
            EventKind::Commanded(Command::Fence { broker }) => self.instant(Fenced(broker), event),
            EventKind::Broker(BrokerEvent::DiskSlowed { broker, ms }) => {
                self.end(event, |fault| fault.hop() == Some(Hop::Disk(broker)));
                if ms > 0 {
                    self.begin(SlowDisk(broker, ms), event);
                }
            }
            EventKind::Network(NetworkEvent::NetworkSet { latency_ms, .. }) => self.latency_ms = Some(latency_ms),
            EventKind::Network(NetworkEvent::LinkSet { link, latency_ms }) => {
                self.end(event, |fault| matches!(fault, SlowLink(slow, _) if slow == link));
                if latency_ms > self.latency_ms.unwrap_or(crate::world::LATENCY_MS) {
                    self.begin(SlowLink(link, latency_ms), event);
                }
            }
            EventKind::Network(NetworkEvent::LinkCut { link }) => self.begin(LinkCut(link), event),
            EventKind::Network(NetworkEvent::LinkHeld { link }) => self.begin(LinkHeld(link), event),
            EventKind::Network(NetworkEvent::LinkHealed { link }) => self.end(event, |fault| fault == LinkCut(link)),
            EventKind::Network(NetworkEvent::LinkReleased { link }) => self.end(event, |fault| fault == LinkHeld(link)),
            EventKind::Process(ProcessEvent::Started { at } | ProcessEvent::Thawed { at }) => self.recover(at, event),
            EventKind::Consumer(consumer, ConsumerEvent::ConsumerAdded { .. } | ConsumerEvent::Created(_)) => {
                self.recover(consumer.into(), event);
            }
            EventKind::Client(ClientEvent::AddressUnreachable { broker, address, .. }) => {
                self.begin(Listener(broker, address), event);
            }
            EventKind::Broker(BrokerEvent::AddressConfigured { broker, .. }) => {
                self.end(event, |fault| fault.hop() == Some(Hop::Listener(broker)));
            }
            EventKind::Fault(FaultEvent::Added(ref rule)) => self.begin(Rule((*rule.name).into()), event),
            EventKind::Fault(FaultEvent::Cleared(ref name)) => self.end(
                event,
                |fault| matches!(fault, Rule(rule) if name.as_deref().is_none_or(|name| rule == name.into())),
            ),
            _ => {}
        }
    }

    fn begin(&mut self, fault: Fault, event: &Event) {
        if self.find_active(|active| active == fault).is_none() {
            self.active.push(FaultId(self.intervals.len()));
            let in_effect_from = (!matches!(fault, Fault::Stopped(_) | Fault::LinkCut(_))).then_some(event.tick);
            self.intervals.push_back_mut(Interval { fault, start: event.into(), end: None, in_effect_from });
        }
    }

    fn take_effect(&mut self, fault: Fault, from: Tick) {
        if let Some(FaultId(index)) = self.find_active(|active| active == fault)
            && self.intervals[index].in_effect_from.is_none()
        {
            self.intervals[index].in_effect_from = Some(from.max(self.intervals[index].start.tick));
        }
    }

    fn instant(&mut self, fault: Fault, event: &Event) {
        let (start, in_effect_from) = (event.into(), Some(event.tick));
        self.intervals.push_back_mut(Interval { fault, start, end: Some(start), in_effect_from });
    }

    fn recover(&mut self, process: Endpoint, event: &Event) {
        self.end(event, |fault| fault.hop() == Some(Hop::Process(process)));
    }

    fn end(&mut self, event: &Event, has_ended: impl Fn(Fault) -> bool) {
        for FaultId(index) in self.active.extract_if(.., |id| has_ended(self.intervals[id.0].fault)).collect::<Vec<_>>()
        {
            self.intervals[index].end = Some(event.into());
        }
    }

    pub(super) fn is_empty(&self) -> bool {
        self.intervals.is_empty()
    }

    pub(super) fn find_active(&self, is_wanted: impl Fn(Fault) -> bool) -> Option<FaultId> {
        self.active.iter().copied().find(|id| is_wanted(self.intervals[id.0].fault))
    }

    /// The last such fault in this time, including its two ends.
    pub(super) fn find_during(&self, span: &Range<Tick>, is_wanted: impl Fn(Fault) -> bool) -> Option<FaultId> {
        let is_recent = |it: &Interval| it.start.tick <= span.end && it.end.is_none_or(|end| end.tick >= span.start);
        self.intervals.iter().rposition(|interval| is_wanted(interval.fault) && is_recent(interval)).map(FaultId)
    }

    /// Each crash or finished shutdown of a broker, oldest first, with the time for which it was down.
    pub(super) fn downtimes(&self, broker: BrokerId) -> Vec<Holdup> {
        let mut downtimes = Vec::new();
        for (index, &Interval { fault, end, in_effect_from, .. }) in self.intervals.iter().enumerate() {
            if let Some(start) = in_effect_from.filter(|_| fault.takes_down(broker)) {
                let span = start..end.map_or(Tick(i64::MAX), |end| end.tick);
                downtimes.push(Holdup { fault: FaultId(index), span });
            }
        }
        downtimes
    }

    /// The crash or the finished shutdown that keeps a process down.
    pub(super) fn downtime(&self, process: Endpoint) -> Option<FaultId> {
        self.active.iter().copied().find(|id| {
            let Interval { fault, in_effect_from, .. } = self.intervals[id.0];
            fault.takes_down(process) && in_effect_from.is_some()
        })
    }

    /// What has dropped a message on this link, at this event.
    pub(super) fn behind_drop(&self, link: Link, event: &Event) -> Option<FaultId> {
        let chosen = self.intervals.last().filter(|last| last.start.event == event.id);
        (chosen.map(|_| FaultId(self.intervals.len() - 1)))
            .or_else(|| self.downtime(link.to).or(self.downtime(link.from)))
            .or_else(|| self.find_active(|fault| fault == Fault::LinkCut(link)))
            .or_else(|| self.find_active(|fault| matches!(fault, Fault::Listener(id, _) if link.to == id.into())))
    }

    /// The first fault that has blocked one of these hops from this time until now.
    pub(super) fn blocking_since(&self, hops: &[Hop], since: Tick) -> Option<FaultId> {
        self.active.iter().copied().find(|id| {
            let Interval { fault, start, in_effect_from, .. } = self.intervals[id.0];
            let blocks = fault.delay_ms().is_none() && in_effect_from.is_some();
            blocks && start.tick <= since && fault.hop().is_some_and(|hop| hops.contains(&hop))
        })
    }

    /// What was at these hops while something waited there. A delay only counts for the `passes` that it slowed.
    pub(super) fn holdups(&self, hops: &[Hop], wait: &Range<Tick>, passes: i64) -> Vec<Holdup> {
        let mut holdups = Vec::new();
        for (index, &Interval { fault, end, in_effect_from, .. }) in self.intervals.iter().enumerate() {
            let Some(start) = in_effect_from.filter(|_| fault.hop().is_some_and(|hop| hops.contains(&hop))) else {
                continue;
            };
            let mut span = overlap(&(start..end.map_or(wait.end, |end| end.tick)), wait);
            // These lose nothing, so a wait that outlasts them is for something else.
            let is_pause = matches!(fault, Fault::Froze(_) | Fault::LinkHeld(_));
            if span.start > span.end || is_pause && span.end.plus_ms(RECOVERY_MS) < wait.end {
                continue;
            }
            // A message that is on its way stays as slow as it started, even if the fault ends.
            if let Some(ms) = fault.delay_ms().filter(|_| end.is_none_or(|end| end.tick > span.start)) {
                span.end = wait.end.min(span.start.plus_ms(ms * passes));
            }
            holdups.push(Holdup { fault: FaultId(index), span });
        }
        holdups
    }

    pub(super) fn lasts_until(&self, id: FaultId, time: Tick) -> bool {
        self.intervals[id.0].end.is_none_or(|end| end.tick > time)
    }

    pub(super) fn start(&self, id: FaultId) -> Stamp {
        self.intervals[id.0].start
    }

    pub(super) fn origin(&self, id: FaultId) -> Origin {
        let Interval { fault, start, end, .. } = self.intervals[id.0];
        Origin { is_ongoing: end.is_none(), ..Cause::Fault(fault).at(start).into() }
    }
}
