//! Two runs side by side.

use crate::command::Script;
use crate::ids::Tick;
use crate::sample;
use crate::timeline::Timeline;
use crate::timeline::{Pair, Run, Side, Sides};
use std::sync::Arc;

fn pair_of(left: &Script, right: &Script) -> Pair {
    Pair::new(Arc::new(Run::play(left)), Arc::new(Run::play(right)))
}

fn check(pair: &Pair) {
    let mut at = (0, 0);
    let mut tick = Tick::ZERO;
    for (place, step) in pair.steps().iter().enumerate() {
        let by = (usize::from(step.sides.has(Side::Left)), usize::from(step.sides.has(Side::Right)));
        assert_eq!((step.left, step.right), (at.0 + by.0, at.1 + by.1), "step {place}");
        at = (step.left, step.right);
        let events = [Side::Left, Side::Right].map(|side| pair.event(side, place));
        for event in events.into_iter().flatten() {
            assert_eq!(pair.tick(place + 1), event.tick.max(tick), "step {place}");
            assert!(event.tick >= tick, "step {place} goes back in time");
        }
        if let [Some(left), Some(right)] = events {
            assert_eq!((&left.kind, left.tick), (&right.kind, right.tick), "step {place}");
        }
        tick = pair.tick(place + 1);
    }
    let ends = [Side::Left, Side::Right].map(|side| pair.run(side).len());
    assert_eq!(at, (ends[0], ends[1]), "every event has its step");
}

#[test]
fn each_run_keeps_its_order_and_no_step_goes_back_in_time() {
    for seed in 0..40 {
        check(&pair_of(&sample::script(seed, 40), &sample::script(seed + 1, 40)));
        let mut timeline = Timeline::new(&sample::script(seed, 40));
        let moment = timeline.run(Timeline::TRUNK).len() / 2;
        let added = sample::script(seed + 7, 6);
        let (fork, _) = timeline.fork(Timeline::TRUNK, moment, &added.commands().cloned().collect::<Vec<_>>());
        check(&Pair::new(Arc::clone(timeline.run(Timeline::TRUNK)), Arc::clone(timeline.run(fork))));
    }
}

#[test]
fn a_run_beside_itself_has_shared_steps_only() {
    let run = Arc::new(Run::play(&sample::script(3, 40)));
    let pair = Pair::new(Arc::clone(&run), Arc::clone(&run));
    assert_eq!(pair.steps().len(), run.len());
    assert!(pair.steps().iter().all(|step| step.sides == Sides::Both));
    assert!(pair.differences().is_empty());
}

#[test]
fn up_to_a_fork_the_steps_are_shared_and_what_does_not_change_is_shared_after_it() {
    let script = Script::parse(
        "version 1\ncluster brokers=2\nproducer p1 acks=all\nsend p1 key=a value=1\nflush p1\nwait 60\n\
         send p1 key=b value=2\nflush p1\nwait 200\n",
    );
    assert_eq!(script.problems, []);
    let mut timeline = Timeline::new(&script.script);
    let moment = timeline.run(Timeline::TRUNK).executed()[4].to;
    let act = Script::parse("send p1 key=z value=9\nflush p1\n").script;
    let (fork, parted) = timeline.fork(Timeline::TRUNK, moment, &act.commands().cloned().collect::<Vec<_>>());
    let pair = Pair::new(Arc::clone(timeline.run(Timeline::TRUNK)), Arc::clone(timeline.run(fork)));
    check(&pair);
    let first_alone = pair.steps().iter().position(|step| step.sides != Sides::Both).expect("they differ");
    assert!(first_alone >= parted, "parted at {parted}, alone at {first_alone}");
    let both = pair.steps().iter().skip(first_alone).filter(|step| step.sides == Sides::Both).count();
    assert!(both > 3, "{both} steps are shared after the fork");
    let difference = pair.differences().first().expect("they differ");
    let shows = pair.steps_to_difference(difference);
    assert!(shows > first_alone.min(parted) && pair.tick(shows) == pair.tick(first_alone + 1), "{difference:?}");
}

#[test]
fn places_and_moments_lead_to_each_other() {
    let pair = pair_of(&sample::script(3, 40), &sample::script(4, 40));
    for steps in 0..=pair.steps().len() {
        let [left, right] = [Side::Left, Side::Right].map(|side| pair.moment(side, steps));
        assert_eq!(pair.steps_to_both(left, right), steps);
        assert!(pair.steps_to(Side::Right, right) <= steps);
        assert_eq!(pair.moment(Side::Right, pair.steps_to(Side::Right, right)), right);
    }
    assert_eq!(pair.steps_to(Side::Left, usize::MAX), pair.steps().len(), "beyond the end is the end");
}
