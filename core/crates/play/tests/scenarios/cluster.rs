//! Cluster operations: their settings, and random mixes of them with faults and clients.

use super::{play, story_until};
use kafka_lab_model::random::{Purpose, draw};
use kafka_lab_model::settings::Setting;
use kafka_lab_picture::frame;
use kafka_lab_sim::command::Script;
use kafka_lab_sim::command::reference::{CommandDoc, DefaultValue};
use kafka_lab_sim::event::{ClientEvent, EventKind};
use kafka_lab_sim::soak::judge;

#[test]
fn broker_settings_have_kafkas_defaults() {
    let mut compared = 0;
    for option in CommandDoc::find("cluster").expect("a command").options() {
        if let (DefaultValue::Value(value), Some(kafka)) =
            (option.default, Setting::named(&format!("broker/{}", option.name)))
        {
            assert_eq!(value(), kafka.default, "{}", option.name);
            compared += 1;
        }
    }
    assert!(compared >= 10, "{compared}");
}

#[test]
fn every_cluster_script_prints_and_parses_back() {
    for path in super::entries("tests/scenarios/scripts/cluster".as_ref()) {
        let script = Script::parse(&std::fs::read_to_string(path).expect("a script")).script;
        assert!(script.commands().eq(Script::parse(&script.to_string()).script.commands()), "{script}");
    }
}

#[test]
fn an_unavailable_coordinator_is_explained_once() {
    for (setting, reason) in
        [("offsets.topic.replication.factor=4", "can't be created"), ("min.insync.replicas=3", "can't save")]
    {
        let run = play(&format!(
            "version 1\ncluster brokers=3 controllers=1 topic.defaults=true offsets.topic.num.partitions=1 {setting}
             stop 3\nwait 3s\nconsumer c1 group=g1\nconsumer c2 group=g1\nwait 10s"
        ));
        assert_eq!(story_until(&run, run.len()).matches(reason).count(), 1, "{setting}");
    }
}

#[test]
fn clients_stop_asking_about_partitions_that_are_gone() {
    let run = play(
        "version 2\ncluster brokers=1 controllers=1 partitions=3 offsets.topic.num.partitions=1
         consumer c1 group=g1\nconsumer c2\nwait 5s\ndelete-topic t1\ntopic t1 partitions=2\nwait 15s",
    );
    let last =
        run.events().iter().rfind(|event| matches!(event.kind, EventKind::Client(ClientEvent::LeaderDoubted { .. })));
    assert!(last.is_some_and(|event| event.tick.0 < 10_000), "{last:?}");
}

/// `B` stands for a broker, `T` for a topic and `N` for a number from 1 to 3.
const ACTIONS: [&str; 22] = [
    "add-broker B",
    "remove-broker B",
    "add-broker\nwait 1s\nspread-replicas",
    "spread-replicas brokers=2,3,4",
    "delete-topic T",
    "topic T partitions=N",
    "delete-topic T\ntopic T partitions=N",
    "hold k1-B\ndelete-topic T\ntopic T partitions=N",
    "release k1-1\nrelease k1-2\nrelease k1-3\nrelease k1-4",
    "fill-disk B",
    "free-disk B\nstart B",
    "crash B\nfence B",
    "fence B",
    "freeze B\ndelete-topic T\ntopic T partitions=N\nwait 1s\nthaw B",
    "start 1\nstart 2\nstart 3\nstart 4",
    "delete-topic T\ncrash kN\nwait 3s\nstart k1\nstart k2\nstart k3",
    "elect preferred",
    "transaction p2 begin\nsend p2 topic=T value=1\nadd-offsets p2 consumer=c3",
    "transaction p2 commit",
    "commit cN",
    "wait Ns",
    "wait Ns",
];

fn random_script(seed: u64) -> String {
    let mut count = 0;
    let mut pick = |choices: &[&'static str]| {
        count += 1;
        let index = draw(seed, 0, Purpose::Script, count, choices.len() as u64);
        choices[usize::try_from(index).expect("small")]
    };
    let (controllers, protocol) = (pick(&["1", "3"]), pick(&["classic", "consumer"]));
    let mut script = format!(
        "version 3\nseed {seed}\n\
         cluster brokers=3 controllers={controllers} default.replication.factor=2 min.insync.replicas=2 \
         offsets.topic.num.partitions=1 transaction.state.log.num.partitions=1\n\
         network jitter.ms=20\ntopic orders partitions=2\nproducer p1\nproducer p2 transactional.id=x1\n\
         consumer c1 group=g1 group.protocol={protocol} auto.offset.reset=earliest\n\
         consumer c2 group=g1 group.protocol={protocol} work.ms=200\nconsumer c3 topic=orders\nwait 4s\n"
    );
    for _ in 0..20 {
        let step = format!("send p1 topic=T key=N\nwait N{}\n{}\n", pick(&["", "0", "00"]), pick(&ACTIONS));
        let step = step.replace('B', pick(&["1", "2", "3", "4"])).replace('T', pick(&["t1", "orders"]));
        script += &step.replace('N', pick(&["1", "2", "3"]));
    }
    script + "wait 3s\n"
}

/// `SEEDS=1000` tries more.
#[test]
fn random_operations_break_no_invariant() {
    let mut unseen = vec!["is added", "is removed", "has to halt", "is deleted", "UNKNOWN_TOPIC_ID", "being added"];
    for seed in 0..std::env::var("SEEDS").map_or(16, |seeds| seeds.parse().expect("a number")) {
        let script = random_script(seed);
        let run = play(&script);
        let judged = judge(&Script::parse(&script).script);
        assert!(judged.broken().is_none(), "{:?}\n{script}", judged.broken());
        for performed in run.executed().iter().step_by(5) {
            let world = run.world_at(performed.to);
            assert_eq!(world.broken_promise(), None, "line {}\n{script}", performed.line.number);
            assert!(!frame::describe(&frame::on_stage(&world, None)).is_empty(), "{script}");
        }
        assert!(run.world_at(run.len()).has_same_state(run.end()), "{script}");
        let story = story_until(&run, run.len());
        unseen.retain(|text| !story.contains(text));
    }
    assert!(unseen.is_empty(), "never happened: {unseen:?}");
}
