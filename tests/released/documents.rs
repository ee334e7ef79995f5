//! Saved lessons, parts, briefs and designs open with all their content, from files and from links.

use kafka_lab::design::{Brief, Design};
use kafka_lab::parts::{Code, Part, split};
use kafka_lab::timeline::EVENTS_MOST;
use kafka_lab_content::lesson::{Document, Runs};
use kafka_lab_design::topology::{NodeKind, Topology};

use super::{address, linked, outline, sample};

#[test]
fn lessons_have_their_steps_questions_and_challenges() {
    for name in ["failover", "recorded", "quoted-event"] {
        let document = Document::from_file(sample(&format!("43066f8/{name}.lesson.txt")).as_bytes()).unwrap();
        let scene = document.compile(&mut Runs::at_most(EVENTS_MOST)).unwrap();
        assert_eq!(outline::of_lesson(&scene), sample(&format!("43066f8/{name}.outline.txt")));
    }
    let document = Document::from_slug(address("lesson").trim_start_matches("#/")).unwrap();
    assert_eq!(document.0, sample("43066f8/failover.lesson.txt"));
}

#[test]
fn parts_keep_their_code_and_compile() {
    let file = sample("43066f8/my-kafka.rhai");
    assert_eq!(linked("parts", "parts"), file);
    assert_eq!(Code::compile(&file).unwrap().parts(), [Part::ApplyRecord, Part::PartitionForKey]);
    let parts = split(&file).unwrap();
    let code = file.lines().filter(|line| !line.is_empty() && !line.starts_with("// kafka-lab"));
    assert!(parts.iter().flat_map(|(_, source)| source.trim().lines()).eq(code), "{parts:?}");
}

#[test]
fn a_brief_has_its_workload_promises_and_surprise() {
    let file = sample("43066f8/parcels.brief.toml");
    assert_eq!(linked("brief", "brief"), file);
    let brief = Brief::parse(&file).unwrap();
    let (workload, topic, promises) = (brief.workload(false), brief.start().topic, brief.promises(false));
    assert_eq!((&*brief.title, &*topic.name, topic.partitions), ("Parcel tracking", "scans", 6));
    assert_eq!((workload.rate, workload.peak, workload.record_bytes), (2_000, Some(8_000), 300));
    assert_eq!((&*workload.keys[0].name, &*workload.groups[0].name), ("parcel", "tracking"));
    assert_eq!((promises.len(), &*promises[0].id, promises[0].weight), (1, "ordered", 3));
    assert_eq!((workload.librdkafka, brief.workload(true).librdkafka), (false, true));
}

#[test]
fn designs_keep_every_setting() {
    // A link to one of the course's briefs opens with today's version of it.
    let clicks = include_str!("../../core/crates/design/briefs/06-clicks.toml");
    for (name, brief) in [("clicks", clicks), ("parcels", &linked("parcels", "brief"))] {
        let file = sample(&format!("43066f8/{name}.design.txt"));
        assert_eq!(linked(name, "design"), file);
        let printed = Design::parse(&file, &Brief::parse(brief).unwrap().workload(false)).unwrap().to_string();
        assert_has_lines(&printed, &file);
    }
}

/// New settings may appear between the saved ones.
fn assert_has_lines(printed: &str, file: &str) {
    let mut lines = printed.lines();
    assert_eq!(file.lines().find(|saved| !lines.any(|line| line == *saved)), None, "{printed}");
}

#[test]
fn a_brief_of_version_2_has_its_structure_and_its_start() {
    let file = sample("62dffd37/returns.brief.toml");
    assert_eq!(linked("returns brief", "brief"), file);
    let brief = Brief::parse(&file).unwrap();
    assert_eq!((&*brief.title, brief.difficulty(), brief.workload(false).groups.len()), ("Returned parcels", 3, 3));
    assert!(brief.context(false).palette().contains(&NodeKind::Relay));
    assert_ne!(brief.context(true), brief.context(false), "the surprise changes how many records are bad");
    let start = brief.start_topology().to_string();
    for section in ["[relay]\nfrom=destination depot\n", "[topic returns]\nfrom=relay\n"] {
        assert!(start.contains(section), "{start}");
    }
}

#[test]
fn systems_keep_every_box_connection_and_setting() {
    assert_eq!(linked("returns", "design"), sample("62dffd37/returns.design.txt"));
    let outbox = include_str!("../../core/crates/design/briefs/12-outbox.toml");
    for (name, brief) in [("outbox", outbox), ("returns", &linked("returns", "brief"))] {
        let file = sample(&format!("62dffd37/{name}.design.txt"));
        let system = Topology::parse(&file, &Brief::parse(brief).unwrap().context(false)).unwrap();
        assert_has_lines(&system.to_string(), &file);
    }
}

#[test]
fn a_design_of_version_5_keeps_its_sources_fan_out_grace_period_and_promises() {
    let file = sample("b0d71e13/feeds.design.txt");
    assert_has_lines(&linked("feeds", "design"), &file);
    let system = Topology::parse(&file, &Brief::parse(Brief::OWN).unwrap().context(false)).unwrap();
    assert_has_lines(&system.to_string(), &file);
}

#[test]
fn a_link_to_opening_day_has_the_parts_that_survived_it() {
    let file = linked("survived day", "parts");
    let parts = [Part::ApplyRecord, Part::ChooseLeader, Part::KeepRecord];
    assert_eq!(Code::compile(&file).unwrap().parts(), parts);
    for (part, source) in split(&file).unwrap() {
        assert!(source.contains("edited on opening day"), "{part:?}: {source}");
    }
}
