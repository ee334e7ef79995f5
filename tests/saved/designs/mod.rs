//! Saved designs keep every box and setting, in files and in links.

use kafka_lab::design::Brief;
use kafka_lab_design::topology::Topology;

use super::{linked, sample};

#[test]
fn designs_keep_every_setting() {
    // A link to one of the course's briefs opens with today's version of it.
    let clicks = include_str!("../../../core/crates/design/briefs/06-clicks.toml");
    for (name, brief) in [("clicks", clicks), ("parcels", &linked("parcels", "brief"))] {
        let file = sample(&format!("designs/{name}.design.txt"));
        assert_eq!(linked(name, "design"), file);
        let context = Brief::parse(brief).unwrap().context(false);
        let migrated = Topology::parse(&file, &context).unwrap().to_string();
        assert!(migrated.starts_with("version 5\n"), "{migrated}");
        let design = Topology::parse(&migrated, &context).unwrap().as_design().expect("one topic");
        assert_has_lines(&design.to_string(), &file);
    }
}

/// New settings may appear between the saved ones, and the version is always the latest.
fn assert_has_lines(printed: &str, file: &str) {
    let mut lines = printed.lines();
    let mut settings = file.lines().filter(|line| !line.starts_with("version "));
    assert_eq!(settings.find(|saved| !lines.any(|line| line == *saved)), None, "{printed}");
}

#[test]
fn systems_keep_every_box_connection_and_setting() {
    assert_eq!(linked("returns", "design"), sample("designs/returns.design.txt"));
    let outbox = include_str!("../../../core/crates/design/briefs/12-outbox.toml");
    for (name, brief) in [("outbox", outbox), ("returns", &linked("returns", "brief"))] {
        let file = sample(&format!("designs/{name}.design.txt"));
        let system = Topology::parse(&file, &Brief::parse(brief).unwrap().context(false)).unwrap();
        assert_has_lines(&system.to_string(), &file);
    }
}

#[test]
fn a_design_of_version_5_keeps_its_sources_fan_out_grace_period_and_promises() {
    let file = sample("designs/feeds.design.txt");
    assert_has_lines(&linked("feeds", "design"), &file);
    let system = Topology::parse(&file, &Brief::parse(Brief::OWN).unwrap().context(false)).unwrap();
    assert_has_lines(&system.to_string(), &file);
}

#[test]
fn designs_of_versions_3_and_4_keep_their_retry_topics_and_operators() {
    for name in ["fulfilment", "click-counts"] {
        let file = sample(&format!("designs/{name}.design.txt"));
        let system = Topology::parse(&file, &Brief::parse(Brief::OWN).unwrap().context(false)).unwrap();
        assert_has_lines(&system.to_string(), &file);
    }
}
