//! What the drawing shows: the live model, the replays, and the run that opens in the sandbox.

use std::collections::BTreeSet;
use std::sync::Arc;

use expect_test::expect_file;
use kafka_lab_design::design::Check;
use kafka_lab_design::topology::{Finding, Flow, LiveModel, Mark, NodeId, Replay, System};
use kafka_lab_sim::command::Script;
use kafka_lab_sim::event::EventKind;
use kafka_lab_sim::timeline::Run;

use super::{brief, briefs, changed, find};

/// A box's contents, such as `1 2 2(duplicate)`.
pub(super) fn contents(flow: &Flow, node: NodeId) -> String {
    let node = flow.nodes.iter().find(|it| it.node == node).expect("every box is in a replay");
    let chips = node.lanes.iter().flat_map(|lane| &lane.records).map(|chip| match chip.mark {
        Mark::Plain => chip.number.to_string(),
        mark => format!("{}({})", chip.number, mark.word()),
    });
    let unmatched = node.unmatched.iter().flat_map(|lane| &lane.records).map(|it| format!("{}(unmatched)", it.number));
    chips.chain(unmatched).chain(node.note.iter().map(|note| format!("({note})"))).collect::<Vec<_>>().join(" ")
}

pub(super) fn total(flow: &Flow, node: NodeId) -> usize {
    flow.nodes.iter().filter(|it| it.node == node).flat_map(|it| &it.lanes).map(|lane| lane.total).sum()
}

/// A link carries a run as text.
pub(super) fn assert_survives_a_link(script: &Script) {
    let parsed = Script::parse(&script.to_string());
    assert_eq!(parsed.problems, [], "{script}");
    let (direct, linked) = (Run::play(script), Run::play(&parsed.script));
    assert_eq!((direct.len(), direct.end().databases()), (linked.len(), linked.end().databases()), "{script}");
    assert!(linked.events().iter().all(|event| !matches!(event.kind, EventKind::Refused(_))), "{script}");
}

pub(super) fn watch(system: &System, finding: &Finding) -> Option<String> {
    Some(story(system, &Replay::new(&Arc::new(system.clone()), finding)?))
}

/// The captions, and then the box that was harmed or spared.
pub(super) fn story(system: &System, replay: &Replay) -> String {
    assert_survives_a_link(replay.script());
    let mut captions: Vec<_> = replay.stops().into_iter().map(|ms| replay.frame(ms).caption).collect();
    captions.dedup();
    let end = replay.frame(replay.duration_ms());
    let spared = end.survived.map(|node| (node, "no harm".to_owned()));
    let (node, harm) = end.harm.clone().or(spared).expect("it ends on the harm, or on having survived");
    let (captions, clock) = (captions.join("\n  "), end.clock.as_deref().unwrap_or("the end"));
    format!("  {captions}\n  At {clock}, {harm}. {}: {}\n", system.name(node), contents(&end, node))
}

/// `replays.txt` is for proofreading. It has one replay for each kind of failure.
#[test]
fn every_replay_ends_on_its_harm() {
    let (mut told, mut seen, mut wrong) = (String::new(), BTreeSet::new(), Vec::new());
    for brief in briefs() {
        for example in &brief.tempting {
            let system = changed(&brief, &brief.topology_of(example), "", true);
            let promise =
                brief.promises(true).into_iter().find(|it| Some(&it.id) == example.neglects.as_ref()).unwrap();
            let finding = find(&system, &promise.check, None);
            let story = watch(&system, &finding).unwrap_or_default();
            let end = story.lines().last().unwrap_or_default();
            let shows_harm = match promise.check {
                Check::Fits | Check::Recovers { .. } | Check::Budget { .. } => !finding.has_run(),
                // A queue on the connection is only calculated.
                Check::Latency { .. } if finding.verdict.says.contains("behind earlier requests") => !finding.has_run(),
                Check::Latency { .. } => {
                    end.starts_with(&format!("  At {}", finding.harm.replace("a write takes ", "")))
                }
                Check::KeepsUp => end.rsplit(':').next().unwrap().split_whitespace().count() >= 4,
                Check::Ordered { .. } => end.contains("(late)"),
                Check::Deploys { .. } => end.contains("unread)"),
                _ if finding.harm.contains("partner") => end.contains("(unmatched)") || story.contains("but "),
                _ => end.contains("(missing)") || end.contains("(duplicate)"),
            };
            wrong.extend((!shows_harm).then(|| format!("{}: {}\n{story}", brief.title, example.name)));
            if finding.has_run() && seen.insert((finding.verdict.says[..10].to_owned(), story.lines().count())) {
                told += &format!("{}: {}\n{story}", brief.title, example.name);
            }
        }
    }
    expect_file!["replays.txt"].assert_eq(&told);
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn a_solution_survives_the_failures_of_its_tempting_designs() {
    let mut unplayed = Vec::new();
    for brief in briefs() {
        let solution = Arc::new(changed(&brief, &brief.solutions()[0], "", true));
        for example in &brief.tempting {
            let promise = brief.promises(true).into_iter().find(|it| Some(&it.id) == example.neglects.as_ref());
            let (tempting, check) = (changed(&brief, &brief.topology_of(example), "", true), promise.unwrap().check);
            let earlier = find(&tempting, &check, None);
            match Replay::survived(&solution, &find(&solution, &check, None), Some(&earlier)) {
                Some(replay) => {
                    let story = story(&solution, &replay);
                    let is_harmed = ["(missing)", "(late)"].iter().any(|it| story.contains(it));
                    assert!(!is_harmed, "{}: {}\n{story}", brief.title, example.name);
                }
                None if earlier.has_run() => unplayed.push(format!("{}: {}", brief.title, example.name)),
                None => {}
            }
        }
    }
    // A quick deployment is only calculated, and a stall is only tried where it can break the order.
    assert_eq!(unplayed, ["Push notifications: Add senders", "Push notifications: A share group"]);
}

#[test]
fn a_slow_write_is_replayed_against_the_clock() {
    let brief = brief("An exchange");
    let system = changed(&brief, &brief.start_topology(), "", false);
    let story = watch(&system, &find(&system, &Check::Latency { ms: 10 }, None)).unwrap();
    assert!(
        story.contains("Broker 2 copies #1") && story.contains("as delivered") && story.contains("At 13 ms"),
        "{story}"
    );
}

pub(super) fn live(system: &System, ms: u32) -> Flow {
    let mut model = LiveModel::new(Arc::new(system.clone()));
    model.advance(ms);
    model.frame()
}

#[test]
fn a_solution_delivers_its_records_in_the_live_model_and_in_the_sandbox() {
    for brief in briefs() {
        let system = changed(&brief, &brief.solutions()[0], "", true);
        // Final results wait for their windows.
        let wait_s = if system.topology.to_string().contains("emit=final") { 18 } else { 0 };
        let flow = live(&system, 10_000 + 1_000 * wait_s);
        for node in system.nodes() {
            match node.id {
                NodeId::Destination(_) => assert!(total(&flow, node.id) >= 7, "{}: {flow:?}", brief.title),
                NodeId::Worker(_) => assert!(total(&flow, node.id) <= 1, "{}: {flow:?}", brief.title),
                _ => {}
            }
        }
        let script = system.sandbox().unwrap();
        assert_survives_a_link(&script);
        let run = Run::play(&Script::parse(&format!("{script}wait {}s", 8 + wait_s)).script);
        assert!(run.end().consumers.values().any(|it| it.read > 0), "{script}");
        assert!(run.end().databases().values().all(|it| it.rows.len() > 3), "{script}");
    }
}

#[test]
fn lag_piles_up_at_the_slow_box_only() {
    let brief = brief("One very busy shop");
    for (slow, changes) in ["[processor re-key];consumers=1", "[group tracking];consumers=6"].into_iter().enumerate() {
        let flow = live(&changed(&brief, &brief.solutions()[0], changes, false), 30_000);
        let [behind, other] = [slow, 1 - slow].map(|index| total(&flow, NodeId::Worker(index)));
        assert!(behind >= 6 && other <= 1 && flow.caption.contains("behind"), "{flow:?}");
    }
}

#[test]
fn a_hot_key_fills_one_partition_until_it_is_rekeyed() {
    let brief = brief("One very busy shop");
    let flow = live(&changed(&brief, &brief.solutions()[0], "", false), 20_000);
    for (topic, is_hot) in [(0, true), (1, false)] {
        let lanes = &flow.nodes.iter().find(|it| it.node == NodeId::Topic(topic)).unwrap().lanes;
        assert_eq!(lanes.iter().any(|lane| 2 * lane.total > total(&flow, NodeId::Topic(topic))), is_hot, "{lanes:?}");
        let colours = lanes.iter().flat_map(|lane| lane.records.iter().map(|it| it.colour).collect::<BTreeSet<_>>());
        assert_eq!(colours.count(), if is_hot { 3 } else { 5 }, "no colour is in two partitions");
    }
}

#[test]
fn a_bad_record_stops_the_live_model_unless_it_has_somewhere_to_go() {
    let brief = brief("Orders that nobody can read");
    let crashing = changed(
        &brief,
        &brief.topology_of(&brief.tempting[0]),
        "[group billing];on-error=crash;[topic orders];partitions=1",
        false,
    );
    let flow = live(&crashing, 30_000);
    assert!(total(&flow, NodeId::Destination(0)) == 3 && total(&flow, NodeId::Destination(1)) > 6, "{flow:?}");
    let flow = live(&changed(&brief, &brief.solutions()[0], "", false), 30_000);
    assert_eq!(contents(&flow, NodeId::Topic(1)), "4(bad) 20(bad)");
}
