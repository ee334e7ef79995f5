//! Plays the same actions again, with another rebalance protocol or grace period, or without a fence.

use std::sync::Arc;

use kafka_lab_sim::application::Operator;

use super::{Fence, Kind};
use crate::command::{Command, GroupProtocol, Line, Membership, Scope, Script, Strategies};
use crate::timeline::{Moment, Run};
use crate::world::World;
use kafka_lab_model::assignors::Assignor;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Switch {
    Eager,
    Cooperative,
    ConsumerProtocol,
    Fence(Fence),
    Grace { ms: u32 },
}

impl Switch {
    /// A close-up's switches, and what they have in common.
    #[must_use]
    pub fn of(kind: Kind) -> Option<(&'static str, [Switch; 3])> {
        match kind {
            Kind::Rebalance => Some(("Replay as", [Switch::Eager, Switch::Cooperative, Switch::ConsumerProtocol])),
            Kind::Fences => Some(("Check the", Fence::ALL.map(Switch::Fence))),
            Kind::Counts => Some(("Grace period", [0, 30_000, 120_000].map(|ms| Switch::Grace { ms }))),
            _ => None,
        }
    }

    #[must_use]
    pub fn label(self) -> String {
        match self {
            Switch::Eager => "eager",
            Switch::Cooperative => "cooperative",
            Switch::ConsumerProtocol => "new protocol",
            Switch::Fence(fence) => fence.name(),
            Switch::Grace { ms } => return format!("{} s", ms / 1_000),
        }
        .to_owned()
    }

    #[must_use]
    pub fn is_on(self, world: &World) -> bool {
        match (self, world.consumers.values().find_map(|it| it.settings.member)) {
            (Switch::Fence(fence), _) => *fence.switch(&mut { world.topic.fences }),
            (Switch::Grace { ms }, _) => {
                let handlers = world.consumers.values().filter_map(|consumer| consumer.handler());
                handlers.filter_map(|it| it.settings.operator.aggregate()?.windows).any(|it| it.grace_ms == ms)
            }
            (_, None) => false,
            (_, Some(member)) if member.protocol == GroupProtocol::Consumer => self == Switch::ConsumerProtocol,
            (_, Some(member)) if member.strategies.first == Assignor::CooperativeSticky => self == Switch::Cooperative,
            (_, Some(_)) => self == Switch::Eager,
        }
    }

    /// The run up to a moment, with this protocol or grace period throughout, or with this fence toggled from its first
    /// mark on.
    #[must_use]
    pub fn replay(self, run: &Run, moment: Moment) -> Script {
        let (mut script, moment) = run.script_to(moment);
        let tick_at = |moment: Moment| run.event(moment.saturating_sub(1)).map_or(0, |event| event.tick.0);
        for (line, executed) in script.lines.iter_mut().zip(run.executed()) {
            if let (Switch::Grace { ms }, Command::Process { settings, .. }) = (self, &mut line.command)
                && let Operator::Aggregate(aggregate) = &mut Arc::make_mut(settings).operator
            {
                aggregate.windows.iter_mut().for_each(|windows| windows.grace_ms = ms);
            }
            let command = &mut line.command;
            match command {
                // Another run takes other steps in the same time.
                Command::Step { .. } | Command::WaitSteps { .. } => {
                    let ms = tick_at(executed.to.min(moment)) - tick_at(executed.from + 1);
                    *command = Command::Wait { ms: u32::try_from(ms).unwrap_or(0) };
                }
                _ => self.configure(command, run.end()),
            }
        }
        if let Switch::Fence(fence) = self {
            let mut fences = run.world_at(moment).topic.fences;
            *fence.switch(&mut fences) ^= true;
            script.lines.retain(|line| !matches!(line.command, Command::Fencing(_)));
            let first = script.commands().position(|it| matches!(it, Command::Mark { .. }));
            script.lines.insert(first.unwrap_or(script.lines.len()), Line::unnumbered(Command::Fencing(fences)));
        }
        script
    }

    fn configure(self, command: &mut Command, world: &World) {
        let member = match command {
            Command::On { scope: Scope::Topic(_), command } => return self.configure(command, world),
            Command::Consumer { settings, .. } => &mut settings.member,
            _ => return,
        };
        let Some(own) = member else { return };
        let (is_classic, defaults) = (own.protocol == GroupProtocol::Classic, Membership::of(own.group));
        // Under the consumer protocol, the session timeout is the broker's setting.
        let session_ms = if is_classic { own.session_ms } else { world.consumer_session_ms() };
        let classic =
            |first| (GroupProtocol::Classic, Strategies { first, second: None }, session_ms, own.heartbeat_ms);
        (own.protocol, own.strategies, own.session_ms, own.heartbeat_ms) = match self {
            Switch::Eager => classic(Assignor::Range),
            Switch::Cooperative => classic(Assignor::CooperativeSticky),
            Switch::ConsumerProtocol => {
                (GroupProtocol::Consumer, defaults.strategies, defaults.session_ms, defaults.heartbeat_ms)
            }
            Switch::Fence(_) | Switch::Grace { .. } => return,
        };
    }
}
