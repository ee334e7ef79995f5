//! The timing of groups and of the brokers' own sessions (Kafka: `GroupCoordinatorConfig`, `KRaftConfigs`).

use crate::command::Expected;
use crate::command::parse::{Arguments, Read};
use crate::command::reference::DefaultValue::Value;
use crate::command::reference::OptionSet;
use crate::command::reference::options::option;
use crate::rules::broker_session::{HEARTBEAT_INTERVAL_MS, SESSION_TIMEOUT_MS};

macro_rules! timings {
    ($($field:ident = $name:literal from $min:literal, $default:expr, $meaning:literal;)+) => {
        #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
        pub(crate) struct Timings {
            $(pub $field: u32,)+
        }

        impl Default for Timings {
            fn default() -> Self {
                Timings { $($field: $default,)+ }
            }
        }

        impl Timings {
            pub(crate) const NAMES: &[&str] = &[$($name),+];

            fn read(rest: &mut Arguments) -> Read<Self> {
                Ok(Timings { $($field: rest.number($name, $min, i32::MAX.into())?.unwrap_or($default),)+ })
            }

            pub(super) fn numbers(self) -> impl Iterator<Item = (&'static str, u32)> {
                [$(($name, self.$field)),+].into_iter()
            }
        }

        pub(crate) const TIMINGS: OptionSet = OptionSet {
            title: Some("Broker options for sessions and rebalances"),
            note: "They take effect from version 4.",
            requires: "",
            options: &[$(option($name, Value(|| Timings::default().$field.to_string()), $meaning)),+],
        };
    };
}

timings! {
    broker_session_ms = "broker.session.timeout.ms" from 1, SESSION_TIMEOUT_MS as u32,
        "Silence after which the controller fences a broker.";
    broker_heartbeat_ms = "broker.heartbeat.interval.ms" from 1, HEARTBEAT_INTERVAL_MS as u32,
        "How often a broker sends the controller a heartbeat.";
    initial_rebalance_delay_ms = "group.initial.rebalance.delay.ms" from 0, 3_000,
        "How long an empty classic group waits for more members.";
    classic_min_session_ms = "group.min.session.timeout.ms" from 0, 6_000,
        "The shortest `session.timeout.ms` of a classic member.";
    classic_max_session_ms = "group.max.session.timeout.ms" from 0, 1_800_000, "The longest.";
    consumer_session_ms = "group.consumer.session.timeout.ms" from 1, 45_000,
        "The session timeout under the consumer protocol.";
    consumer_min_session_ms = "group.consumer.min.session.timeout.ms" from 1, 45_000, "Its lower bound.";
    consumer_max_session_ms = "group.consumer.max.session.timeout.ms" from 1, 60_000, "Its upper bound.";
    consumer_heartbeat_ms = "group.consumer.heartbeat.interval.ms" from 1, 5_000,
        "The heartbeat interval under the consumer protocol.";
    consumer_min_heartbeat_ms = "group.consumer.min.heartbeat.interval.ms" from 1, 5_000, "Its lower bound.";
    consumer_max_heartbeat_ms = "group.consumer.max.heartbeat.interval.ms" from 1, 15_000, "Its upper bound.";
    assignment_interval_ms = "group.consumer.assignment.interval.ms" from 0, 1_000,
        "The least time between two assignments under the consumer protocol.";
}

impl Timings {
    pub(super) fn parse(rest: &mut Arguments) -> Read<Self> {
        let it = Timings::read(rest)?;
        let rules = [
            (
                it.broker_heartbeat_ms < it.broker_session_ms,
                "a broker.heartbeat.interval.ms below broker.session.timeout.ms; Kafka advises half of it or less",
            ),
            (
                (it.consumer_min_session_ms..=it.consumer_max_session_ms).contains(&it.consumer_session_ms),
                "a group.consumer.session.timeout.ms from group.consumer.min.session.timeout.ms to \
                 group.consumer.max.session.timeout.ms",
            ),
            (
                (it.consumer_min_heartbeat_ms..=it.consumer_max_heartbeat_ms).contains(&it.consumer_heartbeat_ms),
                "a group.consumer.heartbeat.interval.ms from group.consumer.min.heartbeat.interval.ms to \
                 group.consumer.max.heartbeat.interval.ms",
            ),
            (
                it.consumer_heartbeat_ms < it.consumer_session_ms,
                "a group.consumer.heartbeat.interval.ms below group.consumer.session.timeout.ms",
            ),
        ];
        let broken = rules.into_iter().find(|(holds, _)| !holds);
        broken.map_or(Ok(it), |(_, rule)| Err(rest.problem_at_verb(Expected::Rule(rule))))
    }

    /// Whether a classic member may ask for this `session.timeout.ms`.
    pub(crate) fn allows_session(self, ms: i64) -> bool {
        (self.classic_min_session_ms.into()..=self.classic_max_session_ms.into()).contains(&ms)
    }
}
