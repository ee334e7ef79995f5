//! Applies fault rules where `drop-next` and `hold` act: just before a message arrives.
//!
//! Matching and firing are the same for all clients. `simulated.rs` and `external/faults.rs` describe their kind of
//! request, and carry out what a rule decides.
//!
//! An injected error goes through the coordinator wherever it implies a change there. A rule's commands, and those that
//! name a role such as `leader(orders-0)`, stay text until they run, because only then is the broker known.

mod effects;
mod simulated;

use super::{Acting, World};
use crate::client::{ApiKey, ConnectionId, ErrorCode};
use crate::command::faults::errors::{Precondition, precondition};
use crate::command::{Acks, Command};
use crate::event::EventKind;
use crate::features::{
    FaultAction, FaultEvent, FaultRefusal, FaultRule, Faults, Interception, InterceptionState, Stage,
};
use crate::groups::Who;
use crate::ids::{MessageId, PartitionId, Tick, TopicName};
use std::sync::Arc;

/// What rules can know about a request.
pub(super) struct RequestFacts {
    pub id: MessageId,
    pub api: ApiKey,
    pub connection: Option<ConnectionId>,
    /// Only for a simulated client.
    pub partitions: Vec<PartitionId>,
    pub client_id: String,
    pub topics: Vec<TopicName>,
    pub groups: Vec<String>,
    pub transactional_ids: Vec<String>,
    pub member: Option<Who>,
    pub acks: Option<Acks>,
    pub is_idempotent: bool,
    pub requires_stable: bool,
}

/// What becomes of a message that is about to arrive.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Disposition {
    Deliver,
    /// It stays in flight, if it still exists, and comes up again.
    Defer,
    Disconnect,
    /// The broker doesn't handle it, or at least not its partitions of the rule's topic.
    Reject(ErrorCode),
}

/// Whether an error of this API is about one partition, so that the request's others can succeed.
pub(super) fn fails_by_partition(api: ApiKey) -> bool {
    matches!(api, ApiKey::Produce | ApiKey::Fetch | ApiKey::ListOffsets | ApiKey::OffsetForLeaderEpoch)
}

impl RequestFacts {
    fn matches(&self, FaultRule { filter, stage, .. }: &FaultRule) -> bool {
        let names = |wanted: &Option<String>, all: &[String]| wanted.as_ref().is_none_or(|it| all.contains(it));
        filter.api.is_none_or(|api| api == self.api)
            && filter.client_id.as_ref().is_none_or(|id| *id == self.client_id)
            && filter.topic.is_none_or(|topic| self.topics.contains(&topic))
            && names(&filter.group, &self.groups)
            && names(&filter.transactional_id, &self.transactional_ids)
            && (*stage == Stage::Request || self.acks != Some(Acks::None))
    }
}

impl World {
    #[must_use]
    pub fn faults(&self) -> &Faults {
        &self.network.faults
    }

    /// When the rules let a request or its response arrive. `None` while one holds it.
    pub(super) fn released_at(&self, request: MessageId, stage: Stage) -> Option<Tick> {
        match self.faults().interceptions.get(&request).filter(|it| it.rule.stage == stage).map(|it| it.state) {
            Some(InterceptionState::Held) => None,
            Some(InterceptionState::DelayedUntil(at)) => Some(at),
            _ => Some(Tick::ZERO),
        }
    }

    /// The error that this request's response is to have, if any.
    pub(super) fn injected_error(&self, request: MessageId) -> Option<(ErrorCode, &Interception)> {
        let interception = self.faults().interceptions.get(&request)?;
        if let FaultAction::Fail(error) = interception.rule.action { Some((error, interception)) } else { None }
    }

    fn can_fail(&self, request: &RequestFacts, error: ErrorCode, stage: Stage) -> bool {
        let is_possible = precondition(request.api, error, stage).is_some_and(|precondition| match precondition {
            Precondition::None => true,
            Precondition::AcksAll => request.acks == Some(Acks::All),
            Precondition::Idempotent => request.is_idempotent,
            Precondition::Transactional => !request.transactional_ids.is_empty(),
            Precondition::Member => self.membership_of(request).is_some(),
            Precondition::StaticMember => request.member.as_ref().is_some_and(|member| member.instance.is_some()),
            Precondition::RequiresStable => request.requires_stable,
            Precondition::ClassicMember => self.membership_of(request).is_some_and(|it| it.is_in_classic_group),
            Precondition::ConsumerMember => self.membership_of(request).is_some_and(|it| !it.uses_classic_protocol),
        });
        is_possible && (request.connection.is_some() || simulated::knows_error(request.api, error))
    }
}

impl Acting<'_> {
    fn emit_fault(&mut self, event: FaultEvent) {
        self.emit_then(EventKind::Fault(event));
    }

    pub(super) fn add_fault_rule(&mut self, rule: &Arc<FaultRule>) -> Result<(), FaultRefusal> {
        let faults = self.world.faults();
        if faults.rule(&rule.name).is_some() {
            return Err(FaultRefusal::NameInUse);
        }
        if faults.rules.len() >= Faults::RULES_MAX {
            return Err(FaultRefusal::TooManyRules);
        }
        self.world.check_reach(rule)?;
        self.emit_fault(FaultEvent::Added(Arc::clone(rule)));
        Ok(())
    }

    pub(super) fn release_fault_rule(&mut self, name: &str) -> Result<(), FaultRefusal> {
        self.world.faults().rule(name).ok_or(FaultRefusal::NoSuchRule)?;
        self.emit_fault(FaultEvent::Released(name.to_owned()));
        Ok(())
    }

    /// Without a name, it clears all rules.
    pub(super) fn clear_fault_rules(&mut self, name: Option<&str>) -> Result<(), FaultRefusal> {
        if let Some(name) = name {
            self.world.faults().rule(name).ok_or(FaultRefusal::NoSuchRule)?;
        }
        self.emit_fault(FaultEvent::Cleared(name.map(str::to_owned)));
        Ok(())
    }

    /// Shows a request to the rules, unless one has taken it already.
    pub(super) fn intercept_request(
        &mut self,
        id: MessageId,
        describe: impl FnOnce(&World) -> Option<RequestFacts>,
    ) -> Disposition {
        let faults = self.world.faults();
        if faults.is_idle() || faults.interceptions.contains_key(&id) {
            return Disposition::Deliver;
        }
        let Some(request) = describe(self.world) else { return Disposition::Deliver };
        self.match_request(&request);
        let disposition = self.fire(id, Stage::Request);
        if let Disposition::Reject(error) = disposition {
            self.cause_error(&request, error);
        }
        disposition
    }

    /// An error has been put in, or left out, when the response was sent.
    pub(super) fn intercept_response(&mut self, request: MessageId) -> Disposition {
        if self.world.injected_error(request).is_some() {
            Disposition::Deliver
        } else {
            self.fire(request, Stage::Response)
        }
    }

    /// Whether a response that is being sent gets its rule's error. One that has failed by itself keeps its own.
    pub(super) fn fails_response(&mut self, request: MessageId, has_succeeded: impl FnOnce() -> bool) -> bool {
        match self.world.injected_error(request).map(|(_, interception)| interception.state) {
            Some(InterceptionState::Pending) => {
                has_succeeded() && self.fire(request, Stage::Response) != Disposition::Deliver
            }
            state => state.is_some(),
        }
    }

    fn match_request(&mut self, request: &RequestFacts) {
        let (faults, mut counted, mut skipped, mut taken) = (self.world.faults(), Vec::new(), Vec::new(), None);
        let mut passed = Vec::new();
        for armed in faults.rules.iter().filter(|it| !it.is_exhausted() && request.matches(&it.rule)) {
            if let FaultAction::Fail(error) = armed.rule.action
                && !self.world.can_fail(request, error, armed.rule.stage)
            {
                skipped.push(armed.rule.name.clone());
                continue;
            }
            counted.push(armed.rule.name.clone());
            if armed.rule.nth.is_none_or(|nth| nth == armed.matched + 1) {
                let topic = armed.rule.filter.topic.filter(|_| fails_by_partition(request.api));
                let failing = request.partitions.iter().filter(|it| topic.is_none_or(|topic| it.topic == topic));
                let observer = taken.replace(Interception {
                    rule: Arc::clone(&armed.rule),
                    api: request.api,
                    state: InterceptionState::Pending,
                    connection: request.connection,
                    expects_response: request.acks != Some(Acks::None),
                    partitions: failing.copied().collect(),
                });
                // A `pass` rule gives way. One that waits for the response takes the next request instead.
                match observer {
                    Some(Interception { rule, .. }) if rule.stage == Stage::Request => passed.push(rule),
                    Some(Interception { rule, .. }) => counted.retain(|name| *name != rule.name),
                    None => {}
                }
                if armed.rule.action != FaultAction::Pass {
                    break;
                }
            }
        }
        if taken.is_some() && faults.interceptions.len() >= Faults::INTERCEPTIONS_MAX {
            self.emit_fault(FaultEvent::Overflowed { request: request.id });
        } else if !counted.is_empty() || !skipped.is_empty() {
            for rule in passed {
                self.emit_fault(FaultEvent::Fired { request: request.id, api: request.api, rule });
            }
            self.emit_fault(FaultEvent::Matched { request: request.id, counted, skipped, taken });
        }
    }

    fn fire(&mut self, request: MessageId, stage: Stage) -> Disposition {
        let is_due = |it: &&Interception| it.state == InterceptionState::Pending && it.rule.stage == stage;
        let Some(Interception { rule, api, .. }) = self.world.faults().interceptions.get(&request).filter(is_due)
        else {
            return Disposition::Deliver;
        };
        let rule = Arc::clone(rule);
        self.emit_fault(FaultEvent::Fired { request, api: *api, rule: Arc::clone(&rule) });
        match &rule.action {
            FaultAction::Pass => Disposition::Deliver,
            FaultAction::Hold | FaultAction::Delay { .. } => Disposition::Defer,
            FaultAction::Disconnect => Disposition::Disconnect,
            FaultAction::Fail(error) => Disposition::Reject(*error),
            FaultAction::Run(commands) => {
                // They are all one step, so that a fork can't start between two of them.
                let (steps, events) = (self.recording.steps.len(), self.recording.events.len());
                for command in commands {
                    self.world.execute(&Command::Deferred(command.clone()), self.recording);
                }
                self.recording.steps.truncate(steps);
                if self.recording.events[events..].iter().any(|event| matches!(event.kind, EventKind::Refused(_))) {
                    self.emit_fault(FaultEvent::CommandRefused(rule.name.clone()));
                }
                Disposition::Defer
            }
        }
    }
}
