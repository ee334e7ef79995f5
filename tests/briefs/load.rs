//! Every design has to work at all, and what is shown of its load is its real cause.

use std::sync::Arc;

use kafka_lab_design::brief::Brief;
use kafka_lab_design::design::Check;
use kafka_lab_design::topology::NodeId::{Destination, Topic, Worker};
use kafka_lab_design::topology::{Edit, Mark, NodeId, Replay, System};

use super::own::{Canvas, backlogs, end};
use super::runs::{contents, story};
use super::{brief, changed};

const BAD_RECORDS: &str = "Orders that nobody can read";
const HOT_KEY: &str = "One very busy shop";

fn solved(title: &str, changes: &str) -> Canvas {
    let brief = brief(title);
    Canvas::of(changed(&brief, &brief.solutions()[0], changes, true))
}

fn lag(canvas: &Canvas, node: NodeId) -> Option<String> {
    canvas.system.nodes().into_iter().find(|it| it.id == node)?.load?.lag
}

#[test]
fn an_overloaded_design_gets_no_all_clear_and_no_latency() {
    let brief = Brief::parse(Brief::OWN).unwrap();
    let sound = Canvas::of(System::new(brief.start_topology(), brief.context(false)));
    let flooded = sound.with(NodeId::SOURCE, "peak=300,000;rate=100k");
    let latency = Check::Latency { ms: 1_000 };
    for (canvas, works) in [(&sound, true), (&flooded, false)] {
        let basics = canvas.system.promises(&brief.promises(false)).into_iter().filter(|it| it.weight == 0);
        assert_eq!(Vec::from_iter(basics.map(|it| canvas.find(&it.check).verdict.is_kept())), [works; 2]);
        assert_eq!([canvas.system.gauge(&latency).is_some(), canvas.find(&latency).verdict.is_kept()], [works; 2]);
        let figure = canvas.system.figures().into_iter().find(|it| it.name.contains("latency")).unwrap();
        assert_eq!(figure.normal.says.contains(" ms"), works, "{figure:?}");
    }
}

#[test]
fn disks_and_the_poll_interval_are_checked_whatever_the_brief_promises() {
    for (changes, check, why) in [
        ("[topic orders];retention.ms=365 days", Check::Fits, "of disk"),
        ("[group ledger];max.poll.interval.ms=100", Check::KeepsUp, "A full poll"),
    ] {
        let verdict = solved("Your first system", changes).find(&check).verdict;
        assert!(!verdict.is_kept() && verdict.says.contains(why), "{verdict:?}");
    }
}

#[test]
fn a_groups_lag_is_that_of_all_its_consumers() {
    let brief = brief("A payments ledger");
    let start = Canvas::of(System::new(brief.start_topology(), brief.context(false)));
    // 25,000 records a second, less 3,000 for each of six consumers.
    let shown = lag(&start, Worker(0)).unwrap().replace(|it: char| !it.is_ascii_digit(), "");
    assert!(shown.parse::<u32>().unwrap().abs_diff(7_000) < 10, "{shown}");
}

#[test]
fn a_box_passes_on_no_more_than_it_can_handle() {
    let canvas = solved(HOT_KEY, "[processor re-key];consumers=1;[group tracking];consumers=1");
    let peaks = Vec::from_iter(canvas.system.hops().map(|(_, hop)| hop.workload.peak.unwrap()));
    assert!(peaks[0] == 18_000 && (11_000..=12_000).contains(&peaks[1]), "{peaks:?}");
}

#[test]
fn retries_are_replayed_as_a_bad_record_at_the_head_of_its_queue() {
    let canvas = solved(BAD_RECORDS, "[group billing];retries=2");
    let finding = canvas.find(&Check::KeepsUp);
    let replay = canvas.replay(&finding);
    let mut queues = replay.stops().into_iter().map(|ms| contents(&replay.frame(ms), Worker(0)));
    assert!(queues.any(|it| it.split(' ').next().is_some_and(|it| it.ends_with("(bad)")) && it.contains(' ')));
    assert!(story(&canvas.system, &replay).contains("tries again") && backlogs(&end(&replay), Worker(0))[0] >= 4);
    solved(BAD_RECORDS, "").survived(&Check::KeepsUp, &finding);
}

#[test]
fn a_hot_key_is_replayed_as_one_swamped_consumer_beside_idle_ones() {
    let brief = brief(HOT_KEY);
    let changes = "[topic updates];partitions=24;[group tracking];consumers=24";
    let canvas = Canvas::of(changed(&brief, &brief.topology_of(&brief.tempting[0]), changes, false));
    let finding = canvas.find(&Check::KeepsUp);
    let mut lanes = backlogs(&end(&canvas.replay(&finding)), Worker(0));
    lanes.sort_unstable();
    assert!(matches!(lanes[..], [0..=1, 0..=1, (6..)]), "{lanes:?}");
    solved(HOT_KEY, "").survived(&Check::KeepsUp, &finding);
}

#[test]
fn two_groups_can_share_a_dead_letter_topic() {
    let mut canvas = solved(BAD_RECORDS, "");
    canvas.edit(Edit::Remove(Topic(2)));
    canvas.edit(Edit::Connect(Worker(1), Topic(1)));
    assert_eq!(Vec::from_iter(canvas.system.topology.inputs(Topic(1))), [Worker(0), Worker(1)]);
    for promise in canvas.system.promises(&brief(BAD_RECORDS).promises(true)) {
        assert!(canvas.find(&promise.check).verdict.is_kept(), "{promise:?}");
    }
}

#[test]
fn a_standby_lacks_the_last_records_when_the_source_is_lost() {
    let system = Arc::new(solved("A standby region", "").system);
    assert!(Replay::disaster(&system, Topic(0)).is_none());
    let flow = end(&Replay::disaster(&system, Destination(0)).unwrap());
    let rows = &flow.nodes.iter().find(|it| it.node == Destination(0)).unwrap().lanes[0].records;
    let copied = rows.iter().take_while(|it| it.mark == Mark::Plain).count();
    assert!((1..5).contains(&copied) && rows[copied..].iter().all(|it| it.mark == Mark::Missing), "{rows:?}");
    assert!(flow.harm.unwrap().1.starts_with(&format!("{} record", rows.len() - copied)));
}
