//! The menus and the live run, without a browser.

use std::collections::BTreeSet;

use kafka_lab_analysis::refusal::try_commands;
use kafka_lab_analysis::summary::Summary;
use kafka_lab_model::ids::Tick;
use kafka_lab_model::random::{Purpose, draw};
use kafka_lab_picture::cluster::Target;
use kafka_lab_play::actions::menu::{menu, parse_lines};
use kafka_lab_play::link;
use kafka_lab_sim::command::{HELP, Script};
use kafka_lab_sim::event::{EventKind, ProcessEvent};
use kafka_lab_sim::timeline::{Run, Timeline};
use kafka_lab_sim::world::{Watch, World};

use super::replay::{Excerpt, Inspection, Replay};
use super::session::Session;
use super::words::{NO_STEPS, STARTS, Start};
use web_drawing::pictures::cluster::Entity;
use web_widgets::terminal::help;

pub(super) fn act(session: &mut Session, lines: &str) {
    session.act(&session.parse(lines).unwrap()).unwrap();
}

pub(super) fn targets(world: &World) -> Vec<Target> {
    let toolbar = [Target::Cluster, Target::NewBroker, Target::NewTopic, Target::NewProducer, Target::NewGroup];
    let mut all: Vec<_> = world.brokers.values().filter_map(|broker| broker.rack).take(1).map(Entity::Zone).collect();
    all.extend(world.brokers.keys().copied().map(Entity::Broker));
    all.extend(world.controllers.keys().copied().map(Entity::Controller));
    all.extend(world.partitions_of_users().into_iter().filter(|id| id.index < 2).map(Entity::Partition));
    all.extend(world.producers.keys().copied().map(Entity::Producer));
    all.extend(world.consumers.values().filter_map(|consumer| Some(Entity::Group(consumer.settings.member?.group))));
    all.extend(
        world
            .consumers
            .keys()
            .filter_map(|id| world.names().group(&world.share_consumer(*id)?.group))
            .map(Entity::Group),
    );
    all.extend(world.consumers.keys().copied().map(Entity::Member));
    all.into_iter().map(Target::Entity).chain(toolbar).collect()
}

/// The whole run so far, with its events.
fn record(session: &Session) -> Run {
    let mut recorder = session.live().recorder(Tick::ZERO);
    recorder.advance(session.live().now());
    recorder.finish().0
}

fn inspect(session: &Session, inspection: Inspection) -> Excerpt {
    let mut replay = Replay::new(session, inspection);
    while !replay.step() {}
    replay.finish()
}

/// Plays the session's link as the command-line program does.
pub(super) fn assert_equals_its_link(session: &Session) -> Run {
    let (live, text) = (session.live(), session.live().script().to_string());
    let address = format!("?live={}&ms={}", link::write_document(&text), live.now().0);
    let run = Run::play(&link::read_live(&address).unwrap().shared.unwrap().script);
    let mut world = live.world().clone();
    world.tick = live.now();
    assert!(world.has_same_state(run.end()), "{text}");
    assert_eq!(live.summarizer().summary(&world), Summary::of(&run, run.len()), "{text}");
    run
}

/// A starting point with small internal topics, which makes it quicker to check.
pub(super) fn small_start(index: usize) -> Session {
    let cluster = "cluster offsets.topic.num.partitions=3 transaction.state.log.num.partitions=1";
    Session::start(&STARTS[index].script.replace("cluster", cluster), None)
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
    for Start { name, script, .. } in STARTS {
        assert_eq!(Script::parse(script).problems, [], "{name}");
        let run = record(&Session::start(script, None));
        assert!(!run.events().iter().any(|event| matches!(event.kind, EventKind::Refused(_))), "{name}");
        let summary = Summary::of(&run, run.len());
        assert!(summary.counts.acknowledged > 0 && summary.counts.read > 0, "{name}");
        assert_eq!(summary.findings, [], "{name}");
    }
}

#[test]
fn random_menu_actions_keep_the_invariants_and_match_their_script() {
    let (mut verbs, sessions) = (BTreeSet::new(), if std::env::var_os("LAB_FULL").is_some() { 50 } else { 20 });
    for seed in 0..sessions {
        let mut draws = 0..;
        let mut below = |bound: usize| draw(seed, 0, Purpose::Script, draws.next().unwrap(), bound as u64) as usize;
        let (mut session, mut actions) = (small_start(below(STARTS.len())), 0);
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
            std::hint::black_box(session.live().frame());
        }
        assert_invariants(&assert_equals_its_link(&session));
    }
    let expected = "add-broker close config consumer crash cut delete-topic freeze heal network process producer \
                    remove-broker remove-producer slow-disk spread-replicas start stop thaw topic traffic wipe work";
    expected.split(' ').for_each(|verb| assert!(verbs.contains(verb), "{verb}"));
}

#[test]
fn a_change_in_the_past_keeps_later_actions_and_can_be_compared_and_undone() {
    let (mut session, end) = (small_start(0), Tick(90_000));
    session.seek(Tick(35_000));
    act(&mut session, "crash 1");
    session.seek(end);
    let original = session.live().clone();

    session.seek(Tick(23_345));
    act(&mut session, "traffic checkout rate=10 partition=1");
    session.seek(end);
    let run = assert_equals_its_link(&session);
    assert!(record(&session).events() == run.events());
    let crash =
        run.events().iter().find(|event| matches!(event.kind, EventKind::Process(ProcessEvent::Crashed { .. })));
    assert_eq!(crash.unwrap().tick, Tick(35_000));

    let excerpt = inspect(&session, Inspection::Comparison);
    let comparison = excerpt.comparison.unwrap();
    assert_eq!(comparison.counts, [&original, session.live()].map(|live| live.summarizer().counts()));
    assert!(comparison.baseline.world_at(0) == excerpt.run.world_at(0));
    assert_eq!((excerpt.run.world_at(0).tick, excerpt.run.end().tick), (Tick(20_000), Tick(53_345)));

    assert_eq!(session.undo(), Some(Tick(23_345)));
    session.seek(end);
    assert!(session.live().frame() == original.frame() && session.live().world() == original.world());
}

#[test]
fn an_old_loss_is_explained_by_an_excerpt_that_can_be_forked() {
    let mut session = small_start(4);
    session.seek(Tick(40_000));
    act(&mut session, "cut 1-2 both=true\ncut 1-3 both=true\ncut 1-k1 both=true");
    session.seek(Tick(100_000));
    let loss = session.live().summarizer().summary(session.live().world()).findings.remove(0);
    let Excerpt { inspection, run, .. } = inspect(&session, Inspection::Event(loss.event, loss.tick, None));
    let Inspection::Event(id, ..) = inspection else { unreachable!() };
    let (whole, event) = (Run::play(&run.script()), &run.events()[id.0 as usize]);
    assert!(run.is_excerpt() && run.end().has_same_state(whole.end()));
    assert!(event.kind == whole.events()[loss.event.0 as usize].kind && event.trigger.is_some());

    let mut timeline = Timeline::of_runs(run, None);
    let (fork, _) = timeline.fork(Timeline::TRUNK, 500, &session.parse("send checkout partition=2").unwrap());
    let fork = timeline.run(fork);
    assert!(fork.is_excerpt() && fork.end().has_same_state(Run::play(&fork.script()).end()));
}

#[test]
fn everything_that_a_menu_adds_can_be_removed_even_after_a_crash() {
    let mut session = small_start(0);
    let mut choose = |name: Result<&str, Target>, label: &str| {
        let is_named = |target: &Target| Ok(menu(session.live().world(), *target).title.as_str()) == name;
        let target = name.err().or_else(|| targets(session.live().world()).into_iter().find(is_named)).unwrap();
        let item = session.menu(target).rows.into_iter().flat_map(|row| row.items).find(|item| item.label == label);
        act(&mut session, &item.expect(label).script);
        session.seek(session.live().now().plus_ms(1_000));
        session.live().frame().describe()
    };
    for (adder, choice, name, crashed, removal) in [
        (Err(Target::NewTopic), "1", "Partition payments-0", None, "Delete the topic"),
        (Err(Target::NewBroker), "a", "Broker 4", Some("Broker 4"), "Remove this broker"),
        (Err(Target::NewProducer), "orders", "Producer gateway", None, "Remove this producer"),
        (Err(Target::NewProducer), "orders", "Producer gateway", Some("Producer gateway"), "Remove this producer"),
        (Err(Target::NewGroup), "orders", "Group shipping", Some("Consumer shipping-1"), "Remove this group"),
        (Ok("Group billing"), "Add a member", "Consumer billing-3", None, "Remove this consumer"),
    ] {
        assert!(choose(adder, choice).contains(name), "{name}");
        if let Some(crashed) = crashed {
            choose(Ok(crashed), "Crash");
        }
        assert!(!choose(Ok(name), removal).contains(name), "{name}");
    }
}

#[test]
fn every_example_in_help_works_in_the_default_sandbox() {
    let (mut shop, mut failures) = (Session::start(STARTS[0].script, None), Vec::new());
    // With the clock paused, and with the clock running while each line is typed.
    for typing_ms in [0, 730] {
        let mut without_example = Vec::new();
        shop.seek(shop.live().now().plus_ms(typing_ms));
        for word in HELP.iter().map(|it| it.word) {
            let mut live = shop.live().clone();
            let text = help(Some(word), live.world(), Some(NO_STEPS));
            let Some((_, lines)) = text.split_once("For example").and_then(|(_, rest)| rest.split_once(':')) else {
                without_example.push(word);
                continue;
            };
            assert!(lines.lines().any(|line| line.split_whitespace().next() == Some(word)), "{text}");
            for (index, line) in lines.trim().lines().enumerate() {
                live.seek(live.now().plus_ms(if index > 0 { typing_ms } else { 0 }));
                let commands = parse_lines(live.script(), live.world(), line).expect(line);
                if let Some(ms) = commands[0].wait_ms() {
                    live.seek(live.now().plus_ms(ms.into()));
                } else {
                    failures
                        .extend(try_commands(live.world().clone(), &commands).err().map(|it| (line.to_owned(), it)));
                    live.execute(&commands);
                }
            }
            assert!(!live.frame().describe().contains("blocked"), "{text}");
        }
        assert_eq!(without_example, ["cluster", "step"]);
    }
    assert_eq!(failures, []);
}

#[test]
fn commands_without_a_topic_act_on_the_shops_orders() {
    let mut session = small_start(0);
    let mut run = |lines: &str, ms| {
        act(&mut session, lines);
        session.seek(session.live().now().plus_ms(ms));
        let world = session.live().world();
        let leaders = world.partitions_of_users().into_iter().map(|id| world.partition(id).leader().unwrap().0);
        let leaders: Vec<_> = leaders.map(|leader| (leader.id, leader.known.topic.min_in_sync)).collect();
        (session.live().summarizer().counts().acknowledged, leaders)
    };
    let (acknowledged, leaders) = run("traffic checkout rate=0\nconfig min.insync.replicas=2", 1_000);
    assert!(leaders.iter().all(|(_, min_in_sync)| *min_in_sync == 2));
    assert_eq!(run("send checkout key=order-42 value=hello", 200).0, acknowledged + 1);
    run(&format!("stop {}", leaders[0].0), 5_000);
    assert_ne!(run(&format!("start {}", leaders[0].0), 15_000).1, leaders);
    assert_eq!(run("elect preferred", 500).1, leaders);
}
