//! Applies the events of fault rules, and ends each interception along with its request.

use crate::event::{ConnectionEventKind, EventKind, NetworkEvent, ProcessEvent, ProducerEvent};
use crate::features::{ArmedRule, FaultAction, FaultEvent, Faults, Interception, InterceptionState};
use crate::ids::{Endpoint, MessageId};
use crate::world::World;
use std::sync::Arc;

impl Faults {
    fn update_rule(&mut self, name: &str, update: impl FnOnce(&mut ArmedRule)) {
        self.rules.iter_mut().find(|armed| armed.rule.name == name).map(update);
    }

    fn set_state(&mut self, request: MessageId, state: InterceptionState) {
        self.interceptions.get_mut(&request).into_iter().for_each(|it| it.state = state);
    }

    /// A request that ends before its rule has fired doesn't use the rule up.
    fn forget(&mut self, is_over: impl Fn(MessageId, &Interception) -> bool) {
        let over = Vec::from_iter(self.interceptions.iter().filter(|(id, it)| is_over(**id, it)).map(|(id, _)| *id));
        for request in over {
            if let Some(Interception { rule, state: InterceptionState::Pending, .. }) =
                self.interceptions.remove(&request)
            {
                self.update_rule(&rule.name, |armed| armed.matched = armed.matched.saturating_sub(1));
            }
        }
    }
}

impl World {
    pub(in crate::world) fn apply_fault(&mut self, event: &FaultEvent) {
        let faults = &mut self.network.faults;
        match event {
            FaultEvent::Added(rule) => {
                let rule = Arc::clone(rule);
                faults.rules.push(ArmedRule { rule, matched: 0, fired: 0, skipped: 0, has_failed: false });
            }
            FaultEvent::Released(name) => {
                let own = faults.interceptions.iter_mut().map(|(_, it)| it).filter(|it| it.rule.name == *name);
                let stopped = own.filter(|it| it.state != InterceptionState::Pending);
                stopped.for_each(|it| it.state = InterceptionState::Passed);
            }
            FaultEvent::Cleared(name) => {
                let is_cleared = |other: &str| name.as_ref().is_none_or(|name| name == other);
                faults.rules.retain(|armed| !is_cleared(&armed.rule.name));
                // A request that is already failing in part still has to get its error.
                let is_failing = |it: &Interception| {
                    it.state == InterceptionState::Passed && matches!(it.rule.action, FaultAction::Fail(_))
                };
                faults.interceptions.retain(|_, it| !is_cleared(&it.rule.name) || is_failing(it));
            }
            FaultEvent::Matched { request, counted, skipped, taken } => {
                for name in skipped {
                    faults.update_rule(name, |armed| armed.skipped = armed.skipped.saturating_add(1));
                }
                for name in counted {
                    faults.update_rule(name, |armed| armed.matched = armed.matched.saturating_add(1));
                }
                taken.iter().for_each(|taken| _ = faults.interceptions.insert(*request, taken.clone()));
            }
            FaultEvent::Fired { request, rule, .. } => {
                faults.update_rule(&rule.name, |armed| armed.fired = armed.fired.saturating_add(1));
                let state = match rule.action {
                    FaultAction::Hold => InterceptionState::Held,
                    FaultAction::Delay { ms } => InterceptionState::DelayedUntil(self.tick.plus_ms(ms.into())),
                    _ => InterceptionState::Passed,
                };
                faults.set_state(*request, state);
            }
            FaultEvent::CommandRefused(name) => faults.update_rule(name, |armed| armed.has_failed = true),
            FaultEvent::Overflowed { .. } => {}
        }
    }

    /// Runs before the event changes anything else.
    pub(super) fn end_interceptions(&mut self, kind: &EventKind) {
        let (network, faults) = (&self.network.on_the_way, &mut self.network.faults);
        if faults.interceptions.is_empty() {
            return;
        }
        match kind {
            EventKind::Network(NetworkEvent::MessageDelivered { message }) if message.body.request().is_none() => {
                faults.forget(|id, it| id == message.id && !it.expects_response);
                if faults.interceptions.get(&message.id).is_some_and(|it| it.state != InterceptionState::Pending) {
                    faults.set_state(message.id, InterceptionState::Passed);
                }
            }
            EventKind::Network(
                NetworkEvent::MessageDelivered { message } | NetworkEvent::MessageDropped { message },
            ) => {
                faults.forget(|id, _| id == message.body.request().unwrap_or(message.id));
            }
            EventKind::Network(NetworkEvent::RequestGivenUp { request, .. }) if !network.contains_key(request) => {
                faults.forget(|id, it| {
                    id == *request && matches!(it.state, InterceptionState::Pending | InterceptionState::Passed)
                })
            }
            &EventKind::Process(
                ProcessEvent::Crashed { at: Endpoint::Broker(broker), .. } | ProcessEvent::Stopped { broker },
            ) => {
                faults.forget(|id, _| id.to == broker.into());
            }
            EventKind::Producer(_, ProducerEvent::External(event)) => match event.kind {
                ConnectionEventKind::RequestCompleted { id, response: None } => faults.forget(|other, _| other == id),
                ConnectionEventKind::ResponseReceived(_) => {
                    let answered =
                        self.network.external.open.get(&event.connection).and_then(|it| it.responses.front());
                    faults.forget(|id, _| answered.is_some_and(|(_, request, _)| *request == id));
                }
                ConnectionEventKind::Closed(_) => faults.forget(|_, it| it.connection == Some(event.connection)),
                _ => {}
            },
            _ => {}
        }
    }
}
