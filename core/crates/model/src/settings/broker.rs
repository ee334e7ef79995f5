//! What goes together in a broker (Kafka: `KafkaConfig.validateValues`, `GroupCoordinatorConfig`).

use super::chosen::{CONFIG_EXCEPTION, Chosen, ILLEGAL_ARGUMENT, Refused};
use super::kraft::{KraftConflict, listener_conflict, role_conflict};
use super::value::{Value, is_class};

const DEDUPE_BUFFER: &str = "log.cleaner.dedupe.buffer.size";
const CLEANER_THREADS: &str = "log.cleaner.threads";
const FETCH_WAIT: &str = "replica.fetch.wait.max.ms";
const LAG_TIME: &str = "replica.lag.time.max.ms";
const SOCKET_TIMEOUT: &str = "replica.socket.timeout.ms";
const ASSIGNORS: &str = "group.consumer.assignors";
const HEARTBEAT: [&str; 3] = [
    "group.consumer.min.heartbeat.interval.ms",
    "group.consumer.heartbeat.interval.ms",
    "group.consumer.max.heartbeat.interval.ms",
];
const INTERVAL: [&str; 3] = [
    "group.consumer.min.assignment.interval.ms",
    "group.consumer.assignment.interval.ms",
    "group.consumer.max.assignment.interval.ms",
];
const OFFSETS_CODEC: &str = "offsets.topic.compression.codec";
/// None, gzip, snappy, lz4, zstd.
const CODECS: std::ops::RangeInclusive<i64> = 0..=4;
const RETENTION: &str = "log.retention.ms";
const ROLL: &str = "log.roll.ms";
const ROLL_JITTER: &str = "log.roll.jitter.ms";
const SESSION: [&str; 3] = [
    "group.consumer.min.session.timeout.ms",
    "group.consumer.session.timeout.ms",
    "group.consumer.max.session.timeout.ms",
];

const SHARE_ASSIGNORS: &str = "group.share.assignors";
const SHARE_CODEC: &str = "share.coordinator.state.topic.compression.codec";
const NODE_ID: &str = "node.id";
const BROKER_ID: &str = "broker.id";
const CONNECTIONS: &str = "max.connections.per.ip";
const CONNECTIONS_OF: &str = "max.connections.per.ip.overrides";
const IDLE: &str = "connections.max.idle.ms";
const AUTHENTICATION_DELAY: &str = "connection.failed.authentication.delay.ms";
const QUEUED_BYTES: &str = "queued.max.request.bytes";
const REQUEST_BYTES: &str = "socket.request.max.bytes";
const PRINCIPAL_BUILDER: &str = "principal.builder.class";
/// The only class of Kafka's own that can be one.
const PRINCIPALS: &str = "class org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder";

const MIB: i64 = 1024 * 1024;

/// The assignors of the broker: those with a short name, and their classes.
const KNOWN_ASSIGNORS: [&str; 4] = [
    "uniform",
    "range",
    "org.apache.kafka.coordinator.group.assignor.UniformAssignor",
    "org.apache.kafka.coordinator.group.assignor.RangeAssignor",
];
const KNOWN_SHARE_ASSIGNORS: [&str; 2] = ["simple", "org.apache.kafka.coordinator.group.assignor.SimpleAssignor"];

/// What does not go together, or what only this check refuses.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BrokerConflict {
    /// An assignor that is neither known nor a class.
    UnknownAssignor,
    /// A class that assigns nothing.
    NoAssignor,
    /// `broker.id` is the old name of `node.id`.
    TwoIds,
    /// Under the old name too it can't be below 0.
    NegativeId,
    /// The map of compaction can't be shared among no threads: Kafka divides by zero.
    NoCleanerThreads,
    /// No connections at all, and no address that may have some.
    NoConnections,
    /// The class makes no principals that can be sent on.
    NoPrincipals,
    /// Roles, listeners and voters.
    Kraft(KraftConflict),
    /// `offsets.topic.compression.codec` is a number, and this one means nothing.
    UnknownCodec,
    /// The first has to be at least, or more than, the second.
    Order { larger: &'static str, smaller: &'static str },
    /// No time at all to keep records, to fill a segment, or less than none to vary that by.
    NoTime(&'static str),
    /// The map of compaction needs 1 MiB a thread, and more.
    DedupeBufferTooSmall,
}

/// The first conflict that Kafka finds.
#[must_use]
pub fn broker_conflict(chosen: &Chosen) -> Option<BrokerConflict> {
    let is_out_of_order = |pair: &Ordered| {
        chosen.exceeds(pair.smaller, pair.larger) || !pair.equal_too && !chosen.exceeds(pair.larger, pair.smaller)
    };
    let order = |pair: Ordered| BrokerConflict::Order { larger: pair.larger, smaller: pair.smaller };
    let small = dedupe_bytes_a_thread(chosen).filter(|bytes| *bytes <= MIB);
    let codec = |name: &str| chosen.number(name).filter(|codec| !CODECS.contains(codec));
    let has_no_threads = chosen.number(CLEANER_THREADS) == Some(0);
    let is_negative = chosen.given(NODE_ID).is_none() && matches!(chosen.given(BROKER_ID), Some(Value::Number(..0)));
    let negative = is_negative.then_some(BrokerConflict::NegativeId);
    negative
        .or_else(|| no_assignor(chosen))
        .or_else(|| group_order().find(is_out_of_order).map(order))
        .or_else(|| codec(OFFSETS_CODEC).or(codec(SHARE_CODEC)).map(|_| BrokerConflict::UnknownCodec))
        .or_else(|| listener_conflict(chosen).map(BrokerConflict::Kraft))
        .or_else(|| has_two_ids(chosen).then_some(BrokerConflict::TwoIds))
        .or_else(|| no_time(chosen).map(BrokerConflict::NoTime))
        .or_else(|| has_no_threads.then_some(BrokerConflict::NoCleanerThreads))
        .or_else(|| small.map(|_| BrokerConflict::DedupeBufferTooSmall))
        .or_else(|| replica_order().into_iter().find(is_out_of_order).map(order))
        .or_else(|| role_conflict(chosen).map(BrokerConflict::Kraft))
        .or_else(|| connection_conflict(chosen))
}

fn has_two_ids(chosen: &Chosen) -> bool {
    let ids = [NODE_ID, BROKER_ID].map(|name| chosen.given(name));
    matches!(ids, [Some(node), Some(broker)] if node != broker)
}

fn connection_conflict(chosen: &Chosen) -> Option<BrokerConflict> {
    let is_queue_small =
        chosen.number(QUEUED_BYTES).is_some_and(|bytes| bytes > 0) && chosen.exceeds(REQUEST_BYTES, QUEUED_BYTES);
    let has_no_overrides = chosen.given(CONNECTIONS_OF).is_none_or(Value::is_empty);
    let is_idle_short = chosen.number(IDLE).is_some_and(|ms| ms >= 0) && !chosen.exceeds(IDLE, AUTHENTICATION_DELAY);
    let has_no_principals = chosen.text(PRINCIPAL_BUILDER).is_some_and(|class| class != PRINCIPALS);
    if is_queue_small {
        Some(BrokerConflict::Order { larger: QUEUED_BYTES, smaller: REQUEST_BYTES })
    } else if chosen.number(CONNECTIONS) == Some(0) && has_no_overrides {
        Some(BrokerConflict::NoConnections)
    } else if is_idle_short {
        Some(BrokerConflict::Order { larger: IDLE, smaller: AUTHENTICATION_DELAY })
    } else {
        has_no_principals.then_some(BrokerConflict::NoPrincipals)
    }
}

/// The first may not be smaller than the second, nor equal where it says so.
struct Ordered {
    larger: &'static str,
    smaller: &'static str,
    equal_too: bool,
}

fn group_order() -> impl Iterator<Item = Ordered> {
    let pair = |larger, smaller| Ordered { larger, smaller, equal_too: true };
    let within = move |[min, value, max]: [&'static str; 3]| [pair(max, min), pair(value, min), pair(max, value)];
    let [_, heartbeat, _] = HEARTBEAT;
    let [_, session, _] = SESSION;
    let timeouts = within(HEARTBEAT).into_iter().chain(within(SESSION));
    timeouts.chain([Ordered { larger: session, smaller: heartbeat, equal_too: false }]).chain(within(INTERVAL))
}

fn replica_order() -> [Ordered; 2] {
    [SOCKET_TIMEOUT, LAG_TIME].map(|larger| Ordered { larger, smaller: FETCH_WAIT, equal_too: true })
}

/// The setting that leaves no time, by the name of the one that wins over the others of its kind.
fn no_time(chosen: &Chosen) -> Option<&'static str> {
    if chosen.number(ROLL).is_some_and(|ms| ms < 1) {
        Some(ROLL)
    } else if chosen.number(ROLL_JITTER).is_some_and(|ms| ms < 0) {
        Some(ROLL_JITTER)
    } else if retention_ms(chosen) == Some(0) {
        Some(RETENTION)
    } else {
        None
    }
}

/// Milliseconds win over minutes, minutes over hours; anything negative is for ever.
fn retention_ms(chosen: &Chosen) -> Option<i64> {
    let scaled = |name, ms: i64| chosen.number(name).map(|number| number.saturating_mul(ms));
    let minutes = || scaled("log.retention.minutes", 60_000);
    let hours = || scaled("log.retention.hours", 3_600_000);
    scaled(RETENTION, 1).or_else(minutes).or_else(hours)
}

fn dedupe_bytes_a_thread(chosen: &Chosen) -> Option<i64> {
    chosen.number(DEDUPE_BUFFER)?.checked_div(chosen.number(CLEANER_THREADS)?)
}

fn no_assignor(chosen: &Chosen) -> Option<BrokerConflict> {
    let unknown = |setting, known: &[&str]| match chosen.given(setting) {
        Some(Value::List(names)) => names.iter().find(|name| !known.contains(&name.as_str())).cloned(),
        _ => None,
    };
    let unknown = unknown(ASSIGNORS, &KNOWN_ASSIGNORS).or_else(|| unknown(SHARE_ASSIGNORS, &KNOWN_SHARE_ASSIGNORS))?;
    Some(if is_class(&unknown) { BrokerConflict::NoAssignor } else { BrokerConflict::UnknownAssignor })
}

impl BrokerConflict {
    pub(super) fn refused(self) -> Refused {
        match self {
            BrokerConflict::UnknownCodec => Refused::new(ILLEGAL_ARGUMENT, &[]),
            BrokerConflict::UnknownAssignor => Refused::new("ClassNotFoundException", &[]),
            BrokerConflict::NoAssignor => Refused::new("KafkaException", &[]),
            BrokerConflict::TwoIds => Refused::new(CONFIG_EXCEPTION, &[BROKER_ID, NODE_ID]),
            BrokerConflict::NegativeId => Refused::new(CONFIG_EXCEPTION, &[NODE_ID]),
            BrokerConflict::NoCleanerThreads => Refused::new("ArithmeticException", &[]),
            BrokerConflict::NoConnections => Refused::new(ILLEGAL_ARGUMENT, &[CONNECTIONS, CONNECTIONS_OF]),
            BrokerConflict::NoPrincipals => Refused::new(ILLEGAL_ARGUMENT, &[PRINCIPAL_BUILDER]),
            BrokerConflict::Kraft(conflict) => conflict.refused(),
            BrokerConflict::Order { larger, smaller } => Refused::new(ILLEGAL_ARGUMENT, &[larger, smaller]),
            BrokerConflict::NoTime(name) => Refused::new(ILLEGAL_ARGUMENT, &[name]),
            BrokerConflict::DedupeBufferTooSmall => Refused::new(ILLEGAL_ARGUMENT, &[DEDUPE_BUFFER]),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::super::{Scope, check};
    use super::*;

    #[test]
    fn a_follower_that_waits_longer_than_it_may_lag_is_refused() {
        let lag = |lag| check(Scope::Broker, [(LAG_TIME, lag), (FETCH_WAIT, "500")]).is_ok();
        assert!(lag("500") && !lag("499"));
    }

    #[test]
    fn retention_for_no_time_is_refused_and_for_ever_is_not() {
        let keep = |name, time| check(Scope::Broker, [(name, time)]).is_ok();
        assert!(!keep("log.retention.ms", "0") && !keep("log.retention.minutes", "0"));
        assert!(keep("log.retention.ms", "-1"));
    }
}
