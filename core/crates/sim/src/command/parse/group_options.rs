//! Rejects the group settings that stop Kafka's consumer from starting (`ConsumerConfig`, `Heartbeat`).

use super::{Arguments, Expected, Problem, Read};
use crate::command::{GroupProtocol, Membership};

const CLASSIC_ONLY: &str = "session.timeout.ms, heartbeat.interval.ms and partition.assignment.strategy to be removed, \
                            because Kafka rejects them with group.protocol=consumer";
const CONSUMER_ONLY: &str = "this option to be removed, because Kafka only accepts it with group.protocol=consumer";
const BELOW_SESSION: &str = "a time shorter than session.timeout.ms";

type IsRejected = fn(&Membership) -> bool;

const RULES: [(&str, IsRejected, &str); 5] = [
    ("session.timeout.ms", |member| member.protocol == GroupProtocol::Consumer, CLASSIC_ONLY),
    ("heartbeat.interval.ms", |member| member.protocol == GroupProtocol::Consumer, CLASSIC_ONLY),
    ("partition.assignment.strategy", |member| member.protocol == GroupProtocol::Consumer, CLASSIC_ONLY),
    ("group.remote.assignor", |member| member.protocol == GroupProtocol::Classic, CONSUMER_ONLY),
    ("heartbeat.interval.ms", |member| member.heartbeat_ms >= member.session_ms, BELOW_SESSION),
];

/// The options of a line that may turn out to be rejected. Kafka rejects them even if they have their default value.
pub(super) struct GroupOptions(Vec<(IsRejected, Box<Problem>)>);

impl GroupOptions {
    /// Call this before the options are read, which removes them from the line.
    pub(super) fn of(rest: &Arguments) -> Self {
        let present = RULES.into_iter().filter_map(|(name, is_rejected, expected)| {
            let token = rest.tokens.iter().find(|token| token.is_option(name))?;
            Some((is_rejected, rest.wrong(token, Expected::Rule(expected))))
        });
        GroupOptions(present.collect())
    }

    pub(super) fn check(self, member: &Membership) -> Read<()> {
        self.0.into_iter().find(|(is_rejected, _)| is_rejected(member)).map_or(Ok(()), |(_, problem)| Err(problem))
    }
}
