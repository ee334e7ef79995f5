//! Random pipelines under random faults, judged by what ends up in the last database.

use std::collections::{BTreeMap, BTreeSet};

use kafka_lab_analysis::summary::lineage::Lineage;
use kafka_lab_analysis::summary::{Cause, FindingKind, Summary};
use kafka_lab_analysis::words::{describe_summary, story};
use kafka_lab_model::ids::{RecordId, TopicName};
use kafka_lab_model::random::{Purpose, draw};
use kafka_lab_sim::application::{DatabaseName, Row};
use kafka_lab_sim::command::Script;
use kafka_lab_sim::world::World;

use super::{choose, play};

const MEMBER: &str = "auto.offset.reset=earliest work.ms={0|150|400} max.poll.records={1|3|500}";

const SET_UP: &str = "version 4
cluster brokers=2 default.replication.factor=2 offsets.topic.num.partitions=1 offsets.topic.replication.factor=2 \
  transaction.state.log.num.partitions=1 transaction.state.log.replication.factor=2 transaction.state.log.min.isr=1
topic orders partitions=2
topic approved partitions=2
topic dead
wait 200
producer shop
producer courier
";

const FAULTS: [&str; 9] = [
    "send shop topic=orders count={1|4} keys=3; wait {2|120|450}; crash shop; producer shop",
    "send shop topic=orders count=3 keys=3; wait {112|118|300}; crash courier; producer courier",
    "send shop topic=orders count=4 keys=3; wait {60|200|500|900}; restart {check-1|check-2}; wait {0|7s}",
    "send shop topic=orders count=4 keys=3; wait {200|500|900|1400}; restart clerk; wait {0|7s}",
    "send shop topic=orders count=4 keys=3; wait {200|500}; freeze check-1; wait {1s|9s}; thaw check-1",
    "send shop topic=orders count=4 keys=3; wait {200|500}; close check-2; wait 3s; start check-2",
    "send shop topic=orders key=k1 value=bad; wait 300",
    "send shop topic=orders count=2 keys=3; wait {30|300}; stop 1; wait 3s; start 1; wait 3s",
    "drop-next produce-response {1|2}-out-1; send shop topic=orders count=3 keys=3; wait 2s",
];

/// One choice for each stage. The first of each keeps every record, and the sink's first hides every duplicate.
struct Design {
    source: usize,
    processor: usize,
    sink: usize,
}

const SOURCES: [&str; 2] = ["mode=outbox; relay courier database=shop", "mode=dual-write"];
/// The options of its producer, its consumer and its handler.
const PROCESSORS: [[&str; 3]; 4] = [
    ["transactional.id=x#", "enable.auto.commit=false", ""],
    ["", "enable.auto.commit=false", ""],
    ["", "enable.auto.commit=false", "commit=before"],
    ["linger.ms=300", "auto.commit.interval.ms=100", "commit=auto"],
];
const SINKS: [&str; 4] = ["write=upsert", "write=with-offset", "write=insert", "write=upsert commit=before"];

impl Design {
    fn script(&self, seed: u64) -> String {
        let group = "{session.timeout.ms=6s|session.timeout.ms=6s|group.protocol=consumer}";
        let protocol = choose(group, seed);
        let [producer, consumer, handler] = PROCESSORS[self.processor];
        let processor = format!(
            "producer out-# request.timeout.ms=1s {producer}
             consumer check-# group.id=check topic=orders {protocol} {consumer} {MEMBER}
             process check-# producer=out-# output.topic=approved keys=3 {handler} fail.on=bad retries=1 \
               dead.letter.topic=dead;"
        );
        let sink = format!(
            "consumer clerk group.id=books topic=approved session.timeout.ms=6s enable.auto.commit=false \
               isolation.level=read_committed {MEMBER}; process clerk database=books {};",
            SINKS[self.sink]
        );
        let faults = (0..6).map(|step| FAULTS[draw(seed, 0, Purpose::Script, step, FAULTS.len() as u64) as usize]);
        let (source, faults) = (SOURCES[self.source], faults.collect::<Vec<_>>().join(";"));
        let processors = ["1", "2"].map(|number| processor.replace('#', number)).concat();
        // A fenced processor exits, and needs a supervisor.
        let end = "wait 12s; start check-1; start check-2; wait 55s";
        let template = format!("{SET_UP}save shop database=shop {source};{processors}{sink}wait 7s;{faults};{end}");
        choose(&template, seed).replace(';', "\n")
    }
}

fn rows<'a>(world: &'a World, database: &str) -> impl Iterator<Item = &'a Row> {
    world.databases()[&DatabaseName::read(database).expect("it exists")].rows.iter()
}

/// The service's rows that reached neither the last database nor the dead-letter topic, and the rows that are repeats.
fn missing_and_repeated(world: &World) -> (usize, usize) {
    let mut copies: BTreeMap<RecordId, usize> = BTreeMap::new();
    rows(world, "books").for_each(|row| *copies.entry(row.origin).or_default() += 1);
    let dead = world
        .partition_views()
        .find(|it| it.id.topic == TopicName::read("dead").expect("it exists"))
        .expect("it exists");
    let (leader, _) = dead.leader().expect("it exists");
    let letters = leader.log.batches().flat_map(|batch| batch.names.clone());
    let letters: BTreeSet<_> = letters.map(|record| world.origin_of(record)).collect();
    let missing = rows(world, "shop").filter(|it| !copies.contains_key(&it.origin) && !letters.contains(&it.origin));
    (missing.count(), copies.values().map(|copies| copies - 1).sum())
}

/// `PIPELINE_SEEDS=1000` searches further.
#[test]
fn safe_designs_keep_every_record_and_the_summary_reports_the_harm_in_others() {
    use FindingKind::{Lost, LostSilently, Reprocessed, Skipped, Stuck};
    let (mut losses, mut repeats) = (0, 0);
    for seed in 0..std::env::var("PIPELINE_SEEDS").map_or(32, |seeds| seeds.parse().unwrap()) {
        let design = Design { source: seed % 2, processor: seed / 2 % 4, sink: seed / 8 % 4 };
        let script = design.script(seed as u64);
        let run = play(&script);
        let (summary, (missing, repeated)) = (Summary::of(&run, run.len()), missing_and_repeated(run.end()));
        let context = format!("seed {seed}\n{script}\n{}", describe_summary(&run, &summary));
        let reported_missing = [Lost, LostSilently, Skipped].map(|kind| summary.records(kind)).iter().sum::<usize>();

        let mut lineage = Lineage::default();
        run.events().iter().for_each(|event| lineage.push(event));
        for (_, record) in &lineage.effects {
            assert_eq!(
                lineage.number(*record).ok_or(record),
                Ok(lineage.number(run.end().origin_of(*record)).unwrap())
            );
        }
        assert!(rows(run.end(), "shop").count() >= 6 && summary.records(Stuck) == 0, "{context}");
        assert!(missing <= reported_missing && (repeated == 0 || summary.records(Reprocessed) > 0), "{context}");
        assert!(summary.findings.iter().all(|it| it.cause != Cause::Unexplained), "{context}");
        if design.source == 0 && design.processor < 2 && design.sink < 3 {
            assert_eq!((missing, reported_missing), (0, 0), "{context}");
        }
        if SINKS[design.sink].contains("upsert") || (design.source, design.processor, design.sink) == (1, 0, 1) {
            assert_eq!(repeated, 0, "{context}");
        }
        assert!(run.world_at(run.len() - 1).databases() == run.end().databases(), "{context}");
        (losses, repeats) = (losses + missing.min(1), repeats + repeated.min(1));
    }
    assert!(losses >= 3 && repeats >= 3, "{losses} runs lost a record, and {repeats} repeated one");
}

#[test]
fn pipelines_print_as_they_parse() {
    let long_topic = "t".repeat(100);
    for seed in 0..32 {
        let design = Design { source: seed % 2, processor: seed / 2 % 4, sink: seed / 8 };
        let parsed = Script::parse(&design.script(seed as u64).replace("approved", &long_topic));
        let printed = Script::parse(&parsed.script.to_string());
        assert_eq!((&parsed.problems, &printed.problems), (&vec![], &vec![]));
        assert!(printed.script.commands().eq(parsed.script.commands()), "{}", parsed.script);
    }
}

#[test]
fn an_output_takes_its_key_from_a_field_of_the_value() {
    let sends =
        ["a,x", "b,y", "c,x"].map(|value| format!("send shop topic=orders key={value} value={value}\n")).concat();
    let run = play(&format!(
        "{SET_UP}consumer check topic=orders\nprocess check producer=courier output.topic=approved key.field=2
         consumer clerk topic=approved\nprocess clerk database=books\n{sends}wait 3s"
    ));
    let keys: BTreeSet<_> = rows(run.end(), "books").map(|row| (row.value.as_deref(), row.key.as_deref())).collect();
    assert_eq!(keys, [("a,x", "x"), ("b,y", "y"), ("c,x", "x")].map(|(value, key)| (Some(value), Some(key))).into());
    let stories: Vec<_> = run.events().iter().map(|event| story(event).to_string()).collect();
    assert!(stories.iter().any(|line| line.ends_with("processes offset 0: it sends it to approved.")), "{stories:#?}");
}

#[test]
fn options_that_contradict_each_other_are_problems() {
    for (options, expected) in [
        ("output.topic=approved", "producer"),
        ("dead.letter.topic=dead", "producer"),
        ("write=upsert", "database"),
        ("keys=3", "output.topic"),
        ("database=books write=with-offset commit=before", "commit=after"),
        ("producer=shop on.error=skip dead.letter.topic=dead", "only one of"),
    ] {
        let problems = Script::parse(&format!("{SET_UP}consumer c1 topic=orders\nprocess c1 {options}")).problems;
        assert!(problems.len() == 1 && problems[0].to_string().contains(expected), "{options}: {problems:?}");
    }
}
