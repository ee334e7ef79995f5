//! The menus and the live run, without a browser.

use std::collections::BTreeSet;

use kafka_lab::cluster::{Activity, ClusterFrame};
use kafka_lab::command::Script;
use kafka_lab::event::EventKind;
use kafka_lab::ids::Tick;
use kafka_lab::random::{Purpose, draw};
use kafka_lab::summary::{Summarizer, Summary};
use kafka_lab::timeline::{LiveRun, Run};
use kafka_lab::world::{Watch, World};

use super::menu::{Target, menu};
use super::session::Session;
use super::words::STARTS;
use crate::cluster::Entity;

fn act(session: &mut Session, lines: &str) {
    session.act(&session.parse(lines).unwrap()).unwrap();
}

fn targets(world: &World) -> Vec<Target> {
    let toolbar = [Target::Cluster, Target::NewBroker, Target::NewTopic, Target::NewProducer, Target::NewGroup];
    let mut all: Vec<_> = world.brokers.values().filter_map(|broker| broker.rack).take(1).map(Entity::Zone).collect();
    all.extend(world.brokers.keys().copied().map(Entity::Broker));
    all.extend(world.controllers.keys().copied().map(Entity::Controller));
    all.extend(world.partitions_of_users().into_iter().filter(|id| id.index < 2).map(Entity::Partition));
    all.extend(world.producers.keys().copied().map(Entity::Producer));
    all.extend(world.groups().into_iter().map(Entity::Group));
    all.extend(world.consumers.keys().copied().map(Entity::Member));
    all.into_iter().map(Target::Entity).chain(toolbar).collect()
}

fn assert_equals_its_script(session: &Session) {
    let (live, run) = (session.live(), session.live().to_run());
    let text = run.script().to_string();
    let replayed = Run::play(&Script::parse(&text).script);
    assert!(run.events() == replayed.events(), "{text}");
    assert!(live.world().has_same_state(&replayed.world_at(live.moment())), "{text}");
    let (mut summarizer, mut activity) = (Summarizer::default(), Activity::default());
    for event in &replayed.events()[..live.moment()] {
        summarizer.push(event);
        activity.push(event);
    }
    assert!(session.frame() == ClusterFrame::new(live.world(), &activity, &summarizer, live.now()), "{text}");
    assert_eq!(session.summarizer().counts(), summarizer.counts(), "{text}");
}

fn assert_invariants(run: &Run) {
    let (mut watch, mut world, mut from) = (Watch::default(), run.world_at(0), 0);
    while from < run.len() {
        let step = &run.events()[from..run.next_boundary(from + 1)];
        step.iter().for_each(|event| world.apply_event(event));
        for (violation, given_up) in watch.judge_step(&mut world, step) {
            assert!(!violation.because(given_up).is_empty(), "{violation:?} at {}\n{}", world.tick, run.script());
        }
        from += step.len();
    }
}

#[test]
fn every_starting_point_has_records_flowing() {
    for (name, script) in STARTS {
        assert_eq!(Script::parse(script).problems, [], "{name}");
        let run = Session::start(script).live().to_run();
        assert!(!run.events().iter().any(|event| matches!(event.kind, EventKind::Refused(_))), "{name}");
        let summary = Summary::of(&run, run.len());
        assert!(summary.counts.acknowledged > 0 && summary.counts.read > 0, "{name}");
        assert_eq!(summary.findings, [], "{name}");
    }
}

#[test]
fn two_thousand_random_menu_actions_keep_the_invariants_and_match_their_script() {
    let mut verbs = BTreeSet::new();
    for seed in 0..50 {
        let mut draws = 0..;
        let mut below = |bound: usize| draw(seed, 0, Purpose::Script, draws.next().unwrap(), bound as u64) as usize;
        let (mut session, mut actions) = (Session::start(STARTS[below(STARTS.len())].1), 0);
        while actions < 40 {
            let targets = targets(session.live().world());
            let rows = menu(session.live().world(), targets[below(targets.len())]).rows;
            let items: Vec<_> = rows.into_iter().flat_map(|row| row.items).collect();
            let Some(item) = items.get(below(items.len().max(1))) else { continue };
            let commands = session.parse(&item.script).unwrap_or_else(|| panic!("invalid: {}", item.script));
            if session.act(&commands).is_err() {
                continue;
            }
            actions += 1;
            verbs.extend(commands.iter().map(|command| command.word()));
            let now = session.live().now();
            let next = match below(40) {
                0 | 1 => session.undo().unwrap(),
                2..=4 => now.plus_ms(-(below(1_000) as i64)),
                5 => now.plus_ms(10_000),
                6..=10 => now,
                _ => now.plus_ms(below(300) as i64),
            };
            session.seek(next);
            std::hint::black_box(session.frame());
        }
        assert_equals_its_script(&session);
        assert_invariants(&session.live().to_run());
    }
    let expected = "add-broker close config consumer crash cut delete-topic freeze heal network producer remove-broker \
                    slow-disk spread-replicas start stop thaw topic traffic wipe work";
    expected.split(' ').for_each(|verb| assert!(verbs.contains(verb), "{verb}"));
}

#[test]
fn a_change_in_the_past_keeps_later_actions_and_can_be_undone() {
    let (mut session, end) = (Session::start(STARTS[0].1), Tick(90_000));
    session.seek(Tick(15_000));
    act(&mut session, "crash 1");
    session.seek(end);
    let original = session.live().to_run();

    session.seek(Tick(12_345));
    act(&mut session, "traffic checkout rate=10 topic=orders");
    session.seek(end);
    let events = session.live().history().events();
    let crash = events.iter().find(|event| matches!(event.kind, EventKind::Crashed { .. }));
    assert_eq!(crash.unwrap().tick, Tick(15_000));
    assert!(std::sync::Arc::ptr_eq(&events[100], &original.events()[100]), "earlier events aren't played again");
    session.seek(Tick(88_000));
    assert_equals_its_script(&session);
    assert!(session.without_last_change().unwrap().0.events() == original.events());

    assert_eq!(session.undo(), Some(Tick(12_345)));
    session.seek(end);
    assert!(session.live().to_run().events() == original.events());
    assert_equals_its_script(&session);
}

#[test]
fn a_run_stops_at_its_limit_and_can_still_be_changed_earlier() {
    let mut live = LiveRun::new(&Script::parse(STARTS[1].1).script).with_event_limit(2_000);
    live.seek(Tick(3_600_000));
    assert!(live.history().is_cut() && live.history().len() < 2_100 && live.now() < Tick(3_600_000));
    live.seek(Tick(6_000));
    live.insert(&[Script::parse("crash 1").script.lines.remove(0).command]);
    assert!(!live.history().is_cut() && live.now() == Tick(6_000));
}
