//! Plants one harmful setting among decoys, and checks that the summary finds it, cites the run truly, and can fix it.
//!
//! The cases are in `planted.txt`. `./lab soak --causes --seeds 0..200` plays more of them.

use std::ops::Range;

use kafka_lab_analysis::summary::{Anomaly, Awaited, Cause, Fault, Finding, GroupCause, Setting, Summary, WorkCause};
use kafka_lab_analysis::words::{describe_summary, story};
use kafka_lab_model::settings::SETTINGS;
use kafka_lab_sim::application::HandlerEvent;
use kafka_lab_sim::command::Command;
use kafka_lab_sim::event::{
    BrokerEvent, ConsumerEvent, ControllerEvent, EventKind, GroupEvent, LogEvent, NetworkEvent, ProcessEvent,
    ProducerEvent, ReplicaEvent,
};
use kafka_lab_sim::timeline::Run;

use super::blame::try_first_remedy;
use super::{choose, play, seeds};

/// Each line of the set-up, and the decoys that it may get. The summary blames most of them in some other case.
const SET_UP: [(&str, &str); 5] = [
    (
        "cluster brokers={3|4} offsets.topic.num.partitions=2 transaction.state.log.num.partitions=1",
        "offsets.retention.minutes=20000 transactional.id.expiration.ms=900000000",
    ),
    (
        "topic orders partitions={1|2|3} replication.factor=3 min.insync.replicas=2",
        "retention.ms=900000000 max.message.bytes=700000 segment.ms=90000000",
    ),
    (
        "producer shop",
        "linger.ms=20 delivery.timeout.ms=150000 max.in.flight.requests.per.connection=3 buffer.memory=9000000 \
         max.request.size=800000 retries=100000",
    ),
    (
        "consumer app group.id=billing topic=orders auto.offset.reset=earliest",
        "max.poll.records=77 max.poll.interval.ms=200000 partition.assignment.strategy=roundrobin",
    ),
    ("process app database=books write=upsert", "retry.backoff.ms=300 retries=3"),
];

struct Case {
    harm: String,
    planted: String,
    decoys: Vec<String>,
    /// With the planted setting, and with its harmless value.
    scripts: [String; 2],
}

fn name(option: &str) -> &str {
    option.split('=').next().unwrap_or(option)
}

fn templates() -> Vec<&'static str> {
    include_str!("planted.txt").split("\n\n").skip(1).collect()
}

fn case(seed: u64) -> Case {
    let text = choose(templates()[seed as usize % templates().len()], seed);
    let [harm, owner, planted, harmless] = Vec::from_iter(text.split_whitespace().take(4))[..] else {
        panic!("{text}")
    };
    let body = Vec::from_iter(text.lines().skip(1).filter(|line| !line.starts_with(['+', '-']))).join(";");
    let (mut decoys, mut set_up) = (Vec::new(), format!("version 4;seed {seed};"));
    for (salt, (line, candidates)) in
        (1..).zip(SET_UP).filter(|(_, (line, _))| owner == "process" || !line.starts_with("process"))
    {
        let (line, verb) = (choose(line, seed * 10 + salt), line.split(' ').next().expect("a verb"));
        let needed = text.lines().find_map(|line| line.strip_prefix('+')?.strip_prefix(verb)).unwrap_or_default();
        let is_free = |option: &&str| !needed.contains(name(option)) && name(option) != name(planted);
        let candidates =
            candidates.split(' ').filter(is_free).filter(|decoy| !text.contains(&format!("-{}", name(decoy))));
        let own =
            choose(&String::from_iter(candidates.map(|decoy| format!("{{ {decoy}| {decoy}|}}"))), seed * 10 + salt);
        set_up += &Vec::from_iter(line.split(' ').filter(|word| !word.contains('=') || is_free(word))).join(" ");
        set_up.extend([needed, &own, if verb == owner { " @" } else { "" }]);
        set_up += match verb {
            "topic" => ";wait 1s;reassign 1,2,3 partition=0;producer out;",
            "consumer" if owner == "process" => " enable.auto.commit=false;",
            _ => ";",
        };
        decoys.extend(own.split_whitespace().map(String::from));
    }
    if name(planted) == "replication.factor" {
        set_up = set_up.replace("reassign 1,2,3 partition=0;", "");
    }
    let scripts =
        [planted, harmless].map(|option| format!("{}wait 6s;{body}", set_up.replace('@', option)).replace(';', "\n"));
    Case { harm: harm.into(), planted: planted.into(), decoys, scripts }
}

/// Whether an event is the kind that shows a cause, and is about the same things.
#[expect(clippy::too_many_lines, reason = "a table with one row per cause")]
fn shows(cause: Cause, kind: &EventKind, text: &str) -> bool {
    use Cause::*;
    match (cause, kind) {
        (Cause::Fault(self::Fault::Crashed(node)), EventKind::Process(ProcessEvent::Crashed { at, .. }))
        | (Cause::Fault(self::Fault::Froze(node)), EventKind::Process(ProcessEvent::Froze { at })) => node == *at,
        (Cause::Fault(self::Fault::Stopped(node)), EventKind::Process(ProcessEvent::StopAsked { broker })) => {
            node == (*broker).into()
        }
        (
            Cause::Fault(self::Fault::LinkCut(own) | self::Fault::LinkHeld(own)),
            EventKind::Network(NetworkEvent::LinkCut { link } | NetworkEvent::LinkHeld { link }),
        ) => own == *link,
        (
            Cause::Fault(self::Fault::MessageLost(link)),
            EventKind::Network(NetworkEvent::MessageDropped { message }),
        ) => link.from == message.id.from,
        (
            StoppedBeforeCommit { consumer, .. } | StoppedMidPoll { consumer } | AwaitedSession { consumer, .. },
            EventKind::Process(ProcessEvent::Crashed { at, .. }),
        ) => *at == consumer.into(),
        (AwaitedSession { consumer, .. }, EventKind::Process(ProcessEvent::Froze { at })) => *at == consumer.into(),
        (Group(GroupCause::NeverCommitted { consumer, .. }), EventKind::Consumer(own, ConsumerEvent::Closed)) => {
            consumer == *own
        }
        (Cause::Fault(self::Fault::Fenced(broker)), EventKind::Commanded(command)) => {
            *command == Command::Fence { broker }
        }
        (Cause::Fault(self::Fault::Rule(name)), _) => text.contains(&format!("fault rule {name} starts")),
        (Signal(Anomaly::Offline { .. }), EventKind::Process(ProcessEvent::Crashed { .. })) => true,
        (Signal(Anomaly::Offline { .. }) | Awaited(self::Awaited::Eligible(_)), _) => text.contains("no leader"),
        (Signal(Anomaly::UnderReplicated { .. }), _) => text.contains("ISR"),
        (Signal(Anomaly::AutoCreated { .. }), EventKind::Controller(ControllerEvent::MetadataAppended { .. }))
        | (Signal(Anomaly::Unordered { .. }), EventKind::Consumer(_, ConsumerEvent::RecordsRead { .. }))
        | (Signal(Anomaly::Rebalances { .. }), EventKind::Group(GroupEvent::GroupTurned { .. })) => true,
        (Signal(Anomaly::Unread { .. } | Anomaly::LagGrew { .. }), kind) => {
            matches!(kind, EventKind::Log(LogEvent::BatchAppended { .. }))
        }
        (NotRunning(node), EventKind::Process(ProcessEvent::Crashed { at, .. } | ProcessEvent::Froze { at })) => {
            node == *at
        }
        (ReplicaErased { broker, .. }, EventKind::Broker(BrokerEvent::DiskWiped { broker: own }))
        | (DiskFull { broker }, EventKind::Broker(BrokerEvent::LogDirFailed { broker: own })) => broker == *own,
        (RetentionExceedsDisk { .. } | DiskFilledBy { .. }, _) => text.contains("disk is full"),
        (UncleanElection { leader, .. }, EventKind::Controller(ControllerEvent::MetadataAppended { .. })) => {
            text.contains(&format!("broker {leader}"))
        }
        (NoLeader { .. } | WasOffline { .. } | AllReplicasDown | NoCoordinator { .. }, _) => text.contains("no leader"),
        (BelowMinInSync { .. } | WasBelowMinInSync { .. }, _) => text.contains("ISR"),
        (NotEnoughReplicas { .. }, _) => text.contains("NOT_ENOUGH_REPLICAS"),
        (BatchTooLarge { .. }, _) => text.contains("MESSAGE_TOO_LARGE"),
        (DeliveryTimeout { .. }, _) => text.contains("delivery.timeout.ms"),
        (
            PollIntervalExceeded { interval_ms, .. }
            | PollIntervalTooShort { interval_ms }
            | RetriesOutlastPoll { interval_ms, .. }
            | DelayOutlastsPoll { interval_ms, .. },
            _,
        ) => text.contains(&format!("max.poll.interval.ms={interval_ms}")),
        (CommitsFirst { .. }, EventKind::Consumer(_, ConsumerEvent::Handler(event))) => {
            matches!(**event, HandlerEvent::Configured(_))
        }
        (DeadLettered { .. }, _) => text.contains("dead-letter"),
        (AwaitedRetries { .. } | WorkRetried { .. }, _) => text.contains("will try again"),
        (Work(WorkCause::SlowRecord { consumer, .. }), EventKind::Consumer(own, event)) => {
            consumer == *own && matches!(event, ConsumerEvent::RecordsRead { .. } | ConsumerEvent::Handler(_))
        }
        (Group(GroupCause::StartedAtEnd { .. }), EventKind::Consumer(_, ConsumerEvent::PartitionAssigned { .. })) => {
            true
        }
        (
            InsertedAgain { .. } | OutputRepeated { .. },
            EventKind::Process(ProcessEvent::Crashed { .. })
            | EventKind::Consumer(_, ConsumerEvent::MemberTurned { .. }),
        )
        | (NotReplicated { .. }, EventKind::Replica(ReplicaEvent::BecameLeader { .. }))
        | (RequestDropped, EventKind::Network(NetworkEvent::MessageDropped { .. }))
        | (ProducerCrashed { .. }, EventKind::Producer(_, ProducerEvent::ProducerEnded { .. }))
        | (Retried { .. } | Overtaken { .. }, EventKind::Producer(_, ProducerEvent::SendWillBeRetried { .. }))
        | (RetentionTime { .. }, EventKind::Log(LogEvent::SegmentsDeleted { .. }))
        | (CommittedBeforeProcessing { .. }, EventKind::Group(GroupEvent::OffsetCommitted { .. }))
        | (NoCommittedOffset { .. }, EventKind::Consumer(_, ConsumerEvent::PartitionAssigned { .. }))
        | (OffsetsExpired { .. }, EventKind::Group(GroupEvent::OffsetExpired { .. }))
        | (MemberExpelled { .. }, EventKind::Consumer(_, ConsumerEvent::PartitionRevoked { lost: true, .. }))
        | (
            ReadsPaused { .. },
            EventKind::Consumer(
                _,
                ConsumerEvent::RecordsRead { .. }
                | ConsumerEvent::Created(_)
                | ConsumerEvent::AwaitsReset(_)
                | ConsumerEvent::Handler(_)
                | ConsumerEvent::Closed,
            ),
        )
        | (WritesPaused { .. }, EventKind::Producer(_, ProducerEvent::Acknowledged { .. }))
        | (
            OpenTransaction { .. } | TransactionAbandoned { .. } | StaleValue { .. } | ActiveSegmentNotCompacted { .. },
            EventKind::Log(LogEvent::BatchAppended { .. }),
        ) => true,
        _ => false,
    }
}

/// The events and values in a finding that the run doesn't bear out.
fn false_citations(run: &Run, script: &str, finding: &Finding) -> Vec<String> {
    let origins = finding.origins.iter().map(|origin| (origin.cause, origin.event, origin.tick));
    let events = origins.chain([(finding.cause, finding.event, finding.tick)]).filter_map(|(cause, id, tick)| {
        let event = &run.events()[id.0 as usize];
        let text = story(event).to_string();
        (event.tick != tick || !shows(cause, &event.kind, &text)).then(|| format!("{cause:?} cites: {text}"))
    });
    let is_true = |setting: &Setting| match script.contains(&format!(" {}=", setting.name)) {
        true => script.split_whitespace().any(|word| word == setting.to_string()),
        // Weaker acks turn idempotence off.
        false if setting.name == "enable.idempotence" => script.contains("acks=") == (setting.value == "false"),
        false => SETTINGS.iter().any(|known| known.name == setting.name && known.default == setting.value),
    };
    events
        .chain(finding.settings().iter().filter(|setting| !is_true(setting)).map(|setting| format!("cites {setting}")))
        .collect()
}

#[test]
fn a_planted_cause_is_found_and_fixed() {
    let Range { start: first, end } = seeds("PLANTED_SEEDS", 0..templates().len() as u64);
    let (mut named, mut remedied, mut helped, mut errors) = (0, 0, 0, Vec::new());
    for seed in first..end {
        let Case { harm, planted, decoys, scripts } = case(seed);
        let [run, control] = scripts.each_ref().map(|script| play(script));
        let [summary, harmless] = [&run, &control].map(|run| Summary::of(run, run.len()));
        let is_harm = |finding: &&Finding| format!("{:?}", finding.kind) == harm;
        let names =
            |finding: &Finding, option: &str| finding.settings().iter().any(|setting| setting.to_string() == option);
        let mut problems =
            Vec::from_iter(summary.findings.iter().flat_map(|finding| false_citations(&run, &scripts[0], finding)));
        problems.extend(
            harmless.findings.iter().find(is_harm).map(|finding| format!("harm without the setting: {finding:?}")),
        );
        let blamed = decoys.iter().filter(|decoy| summary.findings.iter().any(|finding| names(finding, decoy)));
        problems.extend(blamed.map(|decoy| format!("blames the decoy {decoy}")));
        errors.extend(problems.iter().map(|problem| format!("seed {seed}, {planted}: {problem}")));
        match summary.findings.iter().filter(is_harm).any(|finding| names(finding, &planted)) {
            true => named += 1,
            false => println!("seed {seed} misses {planted}\n{}", describe_summary(&run, &summary)),
        }
        if let Some((remedy, outcome)) =
            summary.findings.iter().filter(is_harm).find_map(|finding| try_first_remedy(&run, &summary, finding))
        {
            remedied += 1;
            if outcome.helps() { helped += 1 } else { println!("seed {seed}: {}. {outcome}", remedy.text) }
        }
    }
    println!("{named} of {} causes named. {helped} of {remedied} first remedies helped.", end - first);
    assert!(errors.is_empty(), "{}", errors.join("\n"));
    assert!(10 * named >= 9 * (end - first) && 10 * helped >= 9 * remedied && remedied > 0);
}
