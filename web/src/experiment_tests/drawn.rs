//! What lessons once only told, or drew wrongly.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use kafka_lab_model::ids::{BrokerId, ConsumerIndex, Endpoint, ProducerIndex};
use kafka_lab_picture::close_up::{Content, Switch};
use kafka_lab_picture::cluster::KeyHash;
use kafka_lab_picture::fold::FoldedRun;
use kafka_lab_play::actions::Target;
use kafka_lab_sim::command::{Link, Script};
use kafka_lab_sim::timeline::Run;
use web_drawing::paint::shape::{Ink, Role, Shape};

use super::findings::press;
use super::looks::{Drawn, SIZES};
use super::trial::Stop;
use crate::content_tests::file;

fn stops(step: &str) -> Vec<Stop> {
    let scene = file(&format!("{}.bin", step.split('/').next().unwrap()));
    Stop::all(&scene).into_iter().filter(|stop| stop.name == step).collect()
}

fn drawn(stop: &Stop) -> Drawn {
    Drawn::at(stop, &mut FoldedRun::new(Arc::clone(&stop.run)), SIZES[0])
}

fn keyed<'a>(drawn: &'a Drawn, start: &'a str) -> impl Iterator<Item = &'a Shape> {
    drawn.0.iter().filter(move |shape| shape.key.as_str().starts_with(start))
}

fn says(drawn: &Drawn, words: &str) -> bool {
    drawn.0.iter().flat_map(Shape::text_bounds).any(|(text, _)| text.contains(words))
}

/// The same stop at the end of another run.
fn at_end_of(script: &Script, mut stop: Stop) -> Stop {
    stop.run = Arc::new(Run::play(script));
    stop.picture.moments.end = stop.run.len();
    stop
}

#[test]
fn a_cut_client_wire_has_red_dashes_a_cross_and_restore() {
    let (broker, clients) = (Endpoint::from(BrokerId(1)), [ConsumerIndex(1).into(), ProducerIndex(1).into()]);
    for (step, client) in ["01/pull", "01a/offset"].into_iter().zip::<[Endpoint; 2]>(clients) {
        let (stop, link) = (stops(step).pop().unwrap(), Link { from: client, to: broker });
        let (link, mut folded) = (link.min(link.back()), FoldedRun::new(Arc::clone(&stop.run)));
        let cut = super::looks::card(&stop, Target::Link(link)).remove(0);
        let next = stop.take(&cut, &mut folded).next;
        let (drawn, sign) = (drawn(&next), format!("wire/{}-{}", link.from, link.to));
        assert_eq!(Vec::from_iter(drawn.wires(client, Some(broker)).iter().map(|it| it.class)), ["wire cut"], "{step}");
        assert_eq!(Vec::from_iter(keyed(&drawn, &sign).map(|it| it.class)), ["wire cut"], "{step}");
        assert!(drawn.0.iter().any(|it| it.role == Role::Slot(Target::Link(link))), "{step}");
        let buttons = next.cards().into_iter().nth_back(1).unwrap();
        assert!(buttons.iter().any(|it| it.label.starts_with("Restore")), "{step}");
    }
}

#[test]
fn a_vote_travels_from_the_voter_to_the_candidate() {
    let mut stop = stops("04a/controller").into_iter().find(|it| !it.picture.follows.is_empty()).unwrap();
    let (mut folded, mut tallies) = (FoldedRun::new(Arc::clone(&stop.run)), Vec::new());
    for moment in stop.picture.moments.clone() {
        let Content::Quorum(quorum) = stop.picture.close_up(&mut folded, moment, None).unwrap().content else {
            panic!()
        };
        tallies.push(quorum.election.filter(|it| it.candidate.0 == 3).map(|it| (it.votes.len(), it.counted())));
    }
    tallies.dedup();
    assert!(tallies.ends_with(&[Some((1, 1)), Some((2, 1)), Some((2, 2))]), "{tallies:?}");
    assert_eq!(["vote/", "vote-arrow/"].map(|key| keyed(&drawn(&stop), key).count()), [2, 1]);
    // With one controller left, a place for a vote stays empty.
    stop = press("04a/log", 0, "Crash (controller k2), Crash (controller k1), Wait").pop().unwrap().next;
    assert_eq!(["vote/", "vote-place/"].map(|key| keyed(&drawn(&stop), key).count()), [1, 2]);
}

#[test]
fn keys_move_when_a_partition_is_added() {
    let (before, after) = (drawn(&stops("03/more")[0]), drawn(&stops("03/past").pop().unwrap()));
    assert!(keyed(&before, "chip//").count() >= 4);
    assert!(keyed(&after, "chip//cy").map(|it| it.class).eq(["tone-warning loud"]));
    assert!(says(&after, "734 of 1,000 keys move"));
}

#[test]
fn the_chart_shows_what_the_second_round_costs() {
    let stop = press("07/leave", 9, "Start (consumer c2)").pop().unwrap().next;
    let second_round = |stop: &Stop| {
        let close_up = stop.picture.close_up(&mut FoldedRun::new(Arc::clone(&stop.run)), usize::MAX, None).unwrap();
        let Content::Rebalance(group) = close_up.content else { panic!() };
        (Vec::from_iter(group.lanes.iter().map(|lane| lane.second_rounds.len())), says(&drawn(stop), "for round 2"))
    };
    // Neither the partitions of the member that stopped nor those of the one that crashed had to wait for it.
    assert_eq!(second_round(&stop), (vec![0, 0, 0, 1, 1, 1], true));
    let eager = at_end_of(&Switch::Eager.replay(&stop.run, stop.run.len()), stop);
    assert_eq!(second_round(&eager), (vec![0; 6], false));
}

#[test]
fn keys_that_share_a_compacted_log_have_different_colours() {
    const KEYS: [&str; 5] = ["ada", "zed", "tea", "jam", "bo"];
    let sends: String = KEYS.iter().chain(&KEYS).map(|key| format!("send p1 key={key} value=1\nwait 100\n")).collect();
    let script =
        Script::parse(&format!("version 1\ncluster brokers=1 cleanup.policy=compact\nproducer p1\n{sends}")).script;
    let mut stop = stops("05a/clean").remove(0);
    (stop.picture.step_start, stop.picture.moments.start) = (0, 0);
    let (stop, mut fills) = (at_end_of(&script, stop), BTreeMap::<String, BTreeSet<&str>>::new());
    for shape in drawn(&stop).0.iter().filter(|shape| shape.role == Role::Cell) {
        let Some((Ink::Rect { class, .. }, (key, _))) = shape.inks.first().zip(shape.text_bounds().next()) else {
            continue;
        };
        fills.entry(key.to_owned()).or_default().insert(class);
    }
    assert!(fills.len() == 5 && fills.values().all(|own| own.len() == 1), "{fills:?}");
    assert_eq!(BTreeSet::from_iter(fills.values()).len(), 5, "{fills:?}");
    let mut folded = FoldedRun::new(Arc::clone(&stop.run));
    folded.seek(stop.run.len(), |_| None);
    let colours = folded.frame(stop.run.end().tick, None).state.key_colours;
    assert_eq!(BTreeSet::from(KEYS.map(|key| colours.of(KeyHash::new(key.as_bytes())))).len(), 5);
}
