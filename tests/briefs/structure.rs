//! Assembling a design: edits, their refusals, the text, and the export.

use kafka_lab_design::design::{Check, Design, Knob};
use kafka_lab_design::topology::NodeId::{Destination, Relay, Source, Topic, Worker};
use kafka_lab_design::topology::{DecisionRecord, Edit, NodeKind, Setting, System, TOPICS_MAX, Topology};

use super::{attack, brief, briefs, changed};

const OUTBOX: &str = "Two places, one truth";
const HOT_KEY: &str = "One very busy shop";
const BAD_RECORDS: &str = "Orders that nobody can read";

fn solved(title: &str, solution: usize, changes: &str) -> System {
    let brief = brief(title);
    changed(&brief, &brief.solutions()[solution], changes, true)
}

#[test]
fn an_empty_or_disconnected_design_keeps_no_promise() {
    for brief in briefs() {
        let solution = changed(&brief, &brief.solutions()[0], "", false);
        let cuts = solution.edges().into_iter().filter_map(|edge| {
            let mut topology = solution.topology.clone();
            topology.apply(&Edit::Disconnect(edge.from, edge.to), &solution.context).ok()?;
            // A shared dead-letter topic still has its other writer.
            (!edge.carries_failures() || topology.input(edge.to).is_none()).then_some(topology)
        });
        for topology in cuts.chain([Topology::empty(&solution.context)]) {
            let system = solution.with_topology(topology);
            assert!(
                brief.promises(false).iter().all(|it| !attack(&system, &it.check).is_kept()),
                "{}",
                system.topology
            );
        }
    }
}

#[test]
fn no_setting_solves_a_structural_brief() {
    for brief in [BAD_RECORDS, OUTBOX, HOT_KEY].map(brief) {
        let plain = changed(&brief, &brief.topology_of(&brief.tempting[0]), "", false);
        let (context, check) = (&plain.context, brief.promises(false).remove(0).check);
        for node in plain.nodes() {
            for setting in plain.topology.settings(node.id, context) {
                for value in setting.choices(&plain.topology, context) {
                    let mut topology = plain.topology.clone();
                    topology.apply(&Edit::Set(node.id, setting, value), context).unwrap();
                    assert!(!attack(&plain.with_topology(topology), &check).is_kept(), "{setting:?}");
                }
            }
        }
    }
}

#[test]
fn an_edit_that_makes_no_sense_says_why_and_changes_nothing() {
    for (title, edit, why) in [
        (HOT_KEY, Edit::Connect(Source(0), Worker(1)), "Put a topic in between"),
        (HOT_KEY, Edit::Connect(Topic(0), Topic(1)), "Put a processor in between"),
        (HOT_KEY, Edit::Connect(Topic(0), Destination(0)), "Put a consumer group in between"),
        (HOT_KEY, Edit::Connect(Topic(1), Worker(0)), "loop"),
        (HOT_KEY, Edit::Connect(Worker(0), Destination(0)), "A processor writes to a topic"),
        (HOT_KEY, Edit::Set(Source(0), Setting::Knob(Knob::Key), "parcel".into()), "always uses"),
        (HOT_KEY, Edit::Add(NodeKind::Relay), "this source has none"),
        (HOT_KEY, Edit::Remove(Destination(0)), "belongs to the brief"),
        (HOT_KEY, Edit::Remove(Topic(5)), "no longer exists"),
        (HOT_KEY, Edit::Rename(Topic(1), "updates".into()), "taken"),
        (HOT_KEY, Edit::Rename(Topic(1), "a; rm".into()), "letters"),
        (HOT_KEY, Edit::Connect(Source(0), Topic(1)), "already sends its records to updates"),
        (OUTBOX, Edit::Connect(Source(0), Relay), "Connect that database"),
        (OUTBOX, Edit::Connect(Destination(0), Topic(0)), "Connect it to a relay"),
    ] {
        let system = solved(title, 0, "");
        let mut topology = system.topology.clone();
        let said = topology.apply(&edit, &system.context).unwrap_err();
        assert!(said.contains(why) && topology == system.topology, "{edit:?}: {said}");
    }
    let System { mut topology, context, .. } = solved(OUTBOX, 0, "");
    assert_eq!(
        (0..2 * TOPICS_MAX).filter(|_| topology.apply(&Edit::Add(NodeKind::Topic), &context).is_ok()).count(),
        TOPICS_MAX - 1
    );
}

#[test]
fn the_text_is_read_however_it_was_saved_and_names_a_wrong_line() {
    let System { topology, context, .. } =
        solved(HOT_KEY, 1, "[cluster];broker-ids=7@a,8@b,9@c;[topic updates];replica-assignment=7:8:9,8:9:7,9:7:8");
    let text = topology.to_string();
    let saved = format!(
        "\u{feff}{}",
        text.replace('\n', "  \r\n").replace("from=topic", "From = Topic").replace("version", "VERSION")
    );
    assert_eq!(Topology::parse(&saved, &context), Ok(topology));
    assert!(Design::parse(&text, &context.workload).is_err(), "version 1's parser never reads half of it");
    for (text, line, says) in [
        ("version 6", 1, "expected version 2, 3, 4 or 5"),
        ("version 2;[topic a];from=topic b", 3, "a section's heading"),
        ("version 2;[topic a];from=producer;[topic b];from=producer", 5, "conflicts"),
        ("version 2;[group a];new-key=parcel", 3, "expected one of consumers"),
        ("version 2;[cluster];brokers=2;zones=3", 4, "each zone needs a broker"),
    ] {
        let problems = Topology::parse(&text.replace(';', "\n"), &context).unwrap_err();
        assert!(problems[0].line == Some(line) && problems[0].says.contains(says), "{problems:?}");
    }
}

#[test]
fn topics_add_up_on_the_brokers_and_along_a_route() {
    let (one, two) = (
        solved(OUTBOX, 1, ""),
        solved(
            OUTBOX,
            1,
            "[processor copy];from=topic orders;consumers=3;\
             [topic copy];from=processor copy;partitions=3;replication.factor=3",
        ),
    );
    let disk = |system: &System| system.brokers()[0].disk_millionths;
    assert!(disk(&two).abs_diff(2 * disk(&one)) <= 1);
    let latency = |system: &System| system.gauge(&Check::Latency { ms: 1 }).unwrap().total();
    assert_eq!([&one, &two, &solved(OUTBOX, 0, "")].map(latency), [9, 18, 109]);
    assert_eq!([&one, &two].map(|it| attack(it, &Check::Latency { ms: 10 }).is_kept()), [true, false]);
}

#[test]
fn a_compacted_topic_behind_a_processor_keeps_what_the_first_topic_forgets() {
    let check = Check::Rebuild { by: "parcel".into(), hours: 720 };
    let is_kept = |changes| attack(&solved(HOT_KEY, 0, changes), &check).is_kept();
    assert!(is_kept("[topic by-parcel];cleanup.policy=compact"));
    assert!(
        !is_kept("") && !is_kept("[topic by-parcel];cleanup.policy=compact;[topic updates];cleanup.policy=compact")
    );
}

#[test]
fn the_export_covers_every_box() {
    let mut system = solved(
        BAD_RECORDS,
        1,
        "[processor validator];commit=transaction;[group billing];isolation.level=read_committed;\
         [destination billing];write=with-offset",
    );
    let files = system.configuration();
    for (name, line) in [
        ("create-topic-invalid.sh", "--topic invalid"),
        ("streams-validator.properties", "\nerrors.dead.letter.queue.topic.name=invalid"),
        ("transactional-producer-validator.properties", "send records to valid"),
        ("consumer-billing.properties", "\nisolation.level=read_committed"),
        ("consumer-billing.properties", "seek() to the offsets in the database"),
        ("consumer-shipping.properties", "subscribe to valid"),
    ] {
        assert!(files.iter().any(|file| file.name == name && file.text.contains(line)), "{name}: {line}");
    }
    system.context.workload.source = "a\"]\n```<b>".to_owned();
    let page = DecisionRecord {
        title: "T",
        lead: "L",
        system: &system,
        verdicts: &[],
        decision: None,
        neighbours: &[],
        answers: &[],
        link: "x",
    }
    .markdown();
    assert!(
        page.contains("worker-0 -.->|after 1 attempt| topic-2") && page.contains(&system.topology.to_string()),
        "{page}"
    );
    assert!(page.matches("```").count() == 4 && !page.contains("<b>"), "{page}");
}
