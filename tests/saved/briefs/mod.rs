//! Saved briefs open with all their content, from files and from links.

use kafka_lab::design::Brief;
use kafka_lab_design::topology::NodeKind;

use super::{linked, sample};

#[test]
fn a_brief_has_its_workload_promises_and_surprise() {
    let file = sample("briefs/parcels.brief.toml");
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
fn a_brief_of_version_2_has_its_structure_and_its_start() {
    let file = sample("briefs/returns.brief.toml");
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
