//! Level 1 of the checker: what settings lose, and that the world loses it too.

mod matrix;
mod refinement;

use crate::support;
use kafka_lab::command::{Acks, Script};
use kafka_lab::ids::BrokerId;
use kafka_lab::rules::truncation_rule::TruncationRule;
use kafka_lab::timeline::Run;
use kafka_lab_checker::checker::durability::matrix::rows;
use kafka_lab_checker::checker::durability::{
    Action, Bounds, Fault, Guard, Harm, Inquiry, Knobs, Otherwise, Question, Removed, State, Turn, cost_otherwise,
    in_causal_order, parting, play, stop,
};
use kafka_lab_checker::checker::{Cost, Model, Search};

fn ask(knobs: Knobs) -> Inquiry {
    ask_for(knobs, Harm::Lost)
}

fn ask_for(knobs: Knobs, harm: Harm) -> Inquiry {
    let question = Question::new(knobs).expect("knobs within range");
    let mut inquiry = Inquiry::new(question, harm).expect("knobs within range");
    while inquiry.advance(usize::MAX) {}
    inquiry
}

fn with_faults(knobs: Knobs, faults: u8) -> Knobs {
    Knobs { bounds: Bounds { faults, ..knobs.bounds }, ..knobs }
}

/// The cost of the cheapest loss. Its run is played by a world, with the same end at every step, and read again from
/// its text the script loses the record once more. With one fault fewer there is no loss.
fn loss(knobs: Knobs) -> Option<Cost> {
    let inquiry = ask(knobs);
    let found = inquiry.found(Harm::Lost)?;
    let run = in_causal_order(inquiry.question(), &inquiry.run_to(found));
    assert_eq!(run.len(), usize::from(found.cost.steps));
    plays_to_a_loss(inquiry.question(), &run);
    if let Some(fewer) = found.cost.faults.checked_sub(1) {
        assert_eq!(ask(with_faults(knobs, fewer)).found(Harm::Lost), None, "{knobs:?}");
    }
    Some(found.cost)
}

fn plays_to_a_loss(question: &Question, run: &[(Action, State)]) {
    let knobs = question.knobs();
    let played = play(question, run).unwrap_or_else(|stuck| panic!("{stuck:?} of {knobs:?}: {run:#?}"));
    assert!(played.world.default_partition().lost_records() > Some(0), "{knobs:?}");
    let script = played.script.to_string();
    assert!(support::play(&script).end().default_partition().lost_records() > Some(0), "{script}");
}

/// The run of these actions, by their short names, each of which can happen and does something.
fn follow(question: &Question, actions: &[impl AsRef<str>]) -> Vec<(Action, State)> {
    let mut state = question.initial();
    let step = |name: &str| {
        let mut named = None;
        question.enabled(&state, &mut |action| named = named.or((action.to_string() == name).then_some(action)));
        let action = named.unwrap_or_else(|| panic!("{name} can't happen"));
        let after = question.apply(&state, action);
        assert_ne!(after, state, "{name}");
        state = after;
        (action, state)
    };
    actions.iter().map(AsRef::as_ref).map(step).collect()
}

fn cost(faults: u8, steps: u8) -> Option<Cost> {
    Some(Cost { faults, steps })
}

#[test]
fn unpacking_undoes_packing() {
    let bounds = Bounds { records: 3, epochs: 5, faults: 3 };
    for truncation in [TruncationRule::Kip279, TruncationRule::Kip320] {
        let knobs = Knobs { truncation, power_loss: true, bounds, ..Knobs::default() };
        let mut search = Search::new(Question::new(knobs).expect("knobs within range"), 3);
        for _ in 0..20_000 {
            let visited = search.visit_next().expect("there are many more");
            let (question, state) = (search.model(), visited.state);
            let key = question.pack(&state);
            assert_eq!(question.unpack(key), state);
            question.enabled(&state, &mut |action| {
                let next = question.apply(&state, action);
                assert_eq!(question.pack_next((&state, key), &next), question.pack(&next), "{action}");
            });
        }
    }
}

#[test]
fn the_leaders_word_alone_is_lost_with_it() {
    for truncation in TruncationRule::ALL {
        assert_eq!(loss(Knobs { acks: Acks::Leader, truncation, ..Knobs::default() }), cost(1, 3));
    }
}

#[test]
fn under_acks_all_what_is_lost_goes_by_the_settings() {
    let base = Knobs::default();
    let to_mark = Knobs { truncation: TruncationRule::ToHighWatermark, elr: false, ..base };
    assert_eq!(loss(to_mark), cost(2, 9));
    assert_eq!(loss(Knobs { unclean: true, ..base }), cost(3, 8));
    // Last replica standing: it is the ISR, whatever is left on its disk.
    assert_eq!(loss(Knobs { power_loss: true, elr: false, ..base }), cost(2, 13));
    // One replica in sync is enough, and it is the last known leader when it comes back with nothing.
    assert_eq!(loss(Knobs { power_loss: true, min_isr: 1, ..base }), cost(2, 9));
    assert_eq!(loss(with_faults(base, 2)), None);
}

#[test]
fn writing_stops_when_too_few_are_left() {
    let faults = |knobs: Knobs| {
        let stop = stop(&Question::new(knobs).expect("knobs within range"))?;
        Some((stop.cost.faults, stop.is_leaderless))
    };
    let base = Knobs::default();
    assert_eq!(faults(base).map(|(faults, _)| faults), Some(2));
    assert_eq!(faults(Knobs { min_isr: 3, ..base }).map(|(faults, _)| faults), Some(1));
    // The ISR shrinks to the leader, which dies: the two others live, and may not lead.
    assert_eq!(faults(Knobs { min_isr: 1, ..base }), Some((2, true)));
    assert_eq!(faults(Knobs { replicas: 1, initial_isr: 1, ..base }), Some((1, true)));
    assert_eq!(faults(with_faults(base, 1)), None);
}

/// The page gives this as the reason.
#[test]
fn a_leader_that_acknowledges_nothing_has_too_few_replicas_running() {
    let mut met = 0;
    for (replicas, min_isr) in [(2, 1), (2, 2), (3, 1), (3, 2), (3, 3)] {
        for (acks, unclean) in [(Acks::Leader, false), (Acks::All, false), (Acks::All, true)] {
            let knobs = Knobs { replicas, initial_isr: replicas, min_isr, acks, unclean, ..Knobs::default() };
            let stop = stop(&Question::new(knobs).expect("knobs within range")).filter(|stop| !stop.is_leaderless);
            let Some((_, last)) = stop.as_ref().and_then(|stop| stop.run.last()) else { continue };
            let running = (1..=replicas).filter(|id| last.replica(BrokerId(*id)).up).count();
            assert!(running < usize::from(min_isr), "{knobs:?}");
            met += 1;
        }
    }
    assert!(met > 0);
}

/// A run of so many steps, each drawn from what can happen and does something.
fn random_run(question: &Question, seed: u64, steps: usize) -> Vec<(Action, State)> {
    let (mut state, mut run, mut drawn) = (question.initial(), Vec::<((Action, State), bool)>::new(), seed);
    while run.len() < steps {
        let mut next = Vec::new();
        question.enabled(&state, &mut |action| {
            let after = question.apply(&state, action);
            // One fault in four steps: else little else happens.
            let faults = usize::from(action.faults(&state));
            if after != state && run.len() >= 4 * faults * run.iter().filter(|(_, fault)| *fault).count() {
                next.push((action, after, faults > 0));
            }
        });
        drawn = drawn.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        let Some((action, after, is_fault)) = next.get((drawn >> 33) as usize % next.len().max(1)).copied() else {
            break;
        };
        state = after;
        run.push(((action, after), is_fault));
    }
    run.into_iter().map(|(step, _)| step).collect()
}

#[test]
fn random_runs_are_played_by_the_world() {
    let (mut told, mut steps) = (Vec::new(), 0);
    for seed in 0..400 {
        let truncation = TruncationRule::ALL[seed as usize % 4];
        let knobs = Knobs {
            truncation,
            elr: seed / 4 % 2 == 0,
            power_loss: seed / 8 % 2 == 0,
            unclean: seed / 16 % 2 == 0,
            acks: [Acks::All, Acks::Leader][seed as usize / 32 % 2],
            min_isr: 1 + (seed / 64 % 3) as u8,
            bounds: Bounds { records: 1, epochs: 5, faults: 3 },
            ..Knobs::default()
        };
        let question = Question::new(knobs).expect("knobs within range");
        let run = random_run(&question, seed, 16);
        steps += run.len();
        if let Err(stuck) = play(&question, &run) {
            let actions: Vec<String> = run.iter().map(|(action, _)| action.to_string()).collect();
            told.push(format!("{seed} {stuck:?} {truncation:?} of {actions:?}"));
        }
    }
    // A fetch that is slow or waits is answered with what there was; the model's, with what there is. Such a run leaves
    // the model's way; every other one keeps to it, field by field. In ten of these eleven the follower's fetch before
    // was slow, in the other it waits while the ISR shrinks: the answer has the mark and the end of then.
    assert!(told.len() <= 11, "{} of {steps} steps\n{}", told.len(), told.join("\n"));
}

#[test]
fn each_guard_is_for_something() {
    let small = Knobs { bounds: Bounds { records: 1, epochs: 3, faults: 3 }, ..Knobs::default() };
    let two_in_sync = Knobs { initial_isr: 2, ..small };
    let two_records = Knobs { bounds: Bounds { records: 2, ..small.bounds }, ..small };
    // One is enough, and two epochs are.
    let one_is_enough = Knobs { initial_isr: 2, min_isr: 1, bounds: Bounds { epochs: 2, ..small.bounds }, ..small };
    let without_power = Knobs { power_loss: true, bounds: Bounds { epochs: 2, ..small.bounds }, ..small };
    let guards = [
        (Guard::LogEndKnown, small, Harm::Lost, cost(1, 3)),
        (Guard::MetadataEpoch, small, Harm::Lost, cost(1, 9)),
        (Guard::JoinsAtMark, small, Harm::Lost, cost(1, 12)),
        (Guard::JoinsAtEpochStart, two_in_sync, Harm::Lost, cost(2, 10)),
        (Guard::FetchLastEpoch, two_records, Harm::Diverged, cost(1, 8)),
        (Guard::IsrPartitionEpoch, one_is_enough, Harm::Lost, cost(2, 8)),
        (Guard::IsrBrokerEpoch, without_power, Harm::Lost, cost(3, 15)),
        (Guard::HeartbeatStart, without_power, Harm::Lost, cost(1, 8)),
    ];
    for (guard, knobs, harm, expected) in guards {
        let unguarded = Knobs { removed: Removed::default().with(guard), ..knobs };
        let cost_of = |knobs| ask_for(knobs, harm).found(harm).map(|found| found.cost);
        assert_eq!(cost_of(unguarded), expected, "{guard}");
        let faults = expected.map_or(0, |cost| cost.faults);
        assert_eq!(cost_of(with_faults(unguarded, faults - 1)), None, "{guard}: with one fault fewer");
        assert_eq!(cost_of(with_faults(knobs, faults)), None, "{guard}: in its place");
    }
}

/// What a run becomes when it is put into causal order: as long, with the same end, each step one that can happen.
#[test]
fn in_causal_order_the_controller_acts_as_late_as_it_can() {
    let base = Knobs::default();
    let question = Question::new(base).expect("knobs within range");
    let actions = ["fence 3", "produce 1", "unfence 3", "fetch 2", "learn 1 epoch=0"];
    let ordered = check_order(&question, &follow(&question, &actions));
    // That 3 is out of the ISR is what 1 hears of, and whom the controller believes in does not matter to anybody here.
    assert_eq!(ordered, ["produce 1", "fetch 2", "fence 3", "learn 1 epoch=0", "unfence 3"]);
    for knobs in [
        Knobs { acks: Acks::Leader, ..base },
        Knobs { power_loss: true, min_isr: 1, ..base },
        Knobs { power_loss: true, elr: false, ..base },
        Knobs { unclean: true, min_isr: 1, ..base },
    ] {
        let inquiry = ask(knobs);
        let found = inquiry.found(Harm::Lost).expect("a loss");
        check_order(inquiry.question(), &inquiry.run_to(found));
    }
}

/// Puts a run into causal order.
fn check_order(question: &Question, run: &[(Action, State)]) -> Vec<String> {
    let ordered = in_causal_order(question, run);
    let actions: Vec<String> = ordered.iter().map(|(action, _)| action.to_string()).collect();
    assert_eq!(follow(question, &actions), ordered, "each step follows from the one before it");
    assert_eq!((ordered.len(), ordered.last().map(|(_, end)| *end)), (run.len(), run.last().map(|(_, end)| *end)));
    for second in 1..ordered.len() {
        assert!(!could_swap(question, &ordered, second), "{second} of {actions:?}");
    }
    actions
}

/// Whether an act of the controller could come after the step behind it, with the same faults and to the same end.
fn could_swap(question: &Question, run: &[(Action, State)], second: usize) -> bool {
    let is_act = |action| matches!(action, Action::Fence(_) | Action::ElectPreferred | Action::Unfence(_));
    let before = second.checked_sub(2).map_or_else(|| question.initial(), |place| run[place].1);
    let ((act, between), (other, end)) = (run[second - 1], run[second]);
    let can = |state: &State, wanted| {
        let mut is_enabled = false;
        question.enabled(state, &mut |action| is_enabled |= action == wanted);
        is_enabled
    };
    let middle = question.apply(&before, other);
    let costs_same = other.faults(&before) == other.faults(&between) && act.faults(&middle) == act.faults(&before);
    is_act(act)
        && !is_act(other)
        && can(&before, other)
        && can(&middle, act)
        && costs_same
        && middle != before
        && middle != end
        && question.apply(&middle, act) == end
}

#[test]
fn without_one_kind_of_fault_another_does_or_none() {
    let power = Knobs {
        power_loss: true,
        elr: false,
        bounds: Bounds { epochs: 3, ..Knobs::default().bounds },
        ..Knobs::default()
    };
    let without = |knobs: &Knobs, fault| {
        let question = Question::new(*knobs).expect("knobs within range");
        cost_otherwise(&question, Otherwise::Without(fault), Harm::Lost, 2).expect("knobs within range")
    };
    let with_all = ask(with_faults(power, 2)).found(Harm::Lost).map(|found| found.cost);
    assert!(with_all.is_some());
    assert_eq!(without(&power, Fault::PowerLoss), None, "the last replica standing keeps its log");
    assert_eq!(without(&power, Fault::ElectPreferred), with_all, "no leadership has to move");
    // acks=1: the cheapest way is a fence, but a crash does as well.
    let leader_only = Knobs { acks: Acks::Leader, ..Knobs::default() };
    let [fence, crash] = [Fault::Fence, Fault::Crash].map(|fault| without(&leader_only, fault));
    assert_eq!(crash, cost(1, 3));
    assert!(fence > cost(1, 3) && fence.is_some_and(|cost| cost.faults == 1), "{fence:?}");
}

/// The cheapest loss of these settings.
fn run_of(knobs: Knobs) -> (Question, Vec<(Action, State)>) {
    let inquiry = ask(knobs);
    let found = inquiry.found(Harm::Lost).expect("a loss");
    let run = in_causal_order(inquiry.question(), &inquiry.run_to(found));
    (inquiry.question().clone(), run)
}

/// Where the run parts from what it would be with a knob turned.
fn parts(question: &Question, run: &[(Action, State)], turn: Turn) -> Option<String> {
    let turned = Otherwise::Turned(turn).question(question, 3).expect("knobs within range");
    parting(question, &turned, run).map(|parting| format!("{}: {parting}", parting.step + 1))
}

#[test]
fn the_guard_that_says_no_is_named_with_its_step() {
    let base = Knobs::default();
    let to_mark = Knobs { truncation: TruncationRule::ToHighWatermark, elr: false, ..base };
    let names_last = "it doesn\u{2019}t truncate at its high watermark, 0. It sends epoch 0 with its fetch";
    let asks_first = "it doesn\u{2019}t truncate at its high watermark, 0. It first asks where epoch 0 ended";
    for (knobs, turn, expected) in [
        (
            Knobs { acks: Acks::Leader, ..base },
            Turn::AcksAll,
            "1: m0 is not acknowledged because acks=all waits for broker 2, which hasn\u{2019}t fetched yet."
                .to_owned(),
        ),
        (
            Knobs { min_isr: 1, unclean: true, ..base },
            Turn::MinIsr(2),
            "3: m0 is not acknowledged because 2 replicas must be in sync and the ISR is only {1}, which blocks the \
                high watermark."
                .to_owned(),
        ),
        (
            Knobs { min_isr: 1, unclean: true, initial_isr: 2, ..base },
            Turn::MinIsr(3),
            "1: broker 1 refuses m0 because 3 replicas must be in sync and the ISR is only {1, 2}.".to_owned(),
        ),
        (
            Knobs { min_isr: 1, unclean: true, ..base },
            Turn::UncleanOff,
            "4: no broker becomes the leader, because broker 2 is neither in the ISR {} nor in the ELR {1}, and \
                unclean elections are off."
                .to_owned(),
        ),
        (
            Knobs { power_loss: true, elr: false, ..base },
            Turn::ElrOn,
            "9: broker 2 becomes the leader, because it is in the ELR {2, 3}.".to_owned(),
        ),
        (to_mark, Turn::Truncation(TruncationRule::Kip101), format!("7: broker 3 keeps m0, because {asks_first}.")),
        (to_mark, Turn::Truncation(TruncationRule::Kip320), format!("7: broker 3 keeps m0, because {names_last}.")),
    ] {
        let (question, run) = run_of(knobs);
        assert_eq!(parts(&question, &run, turn).as_deref(), Some(expected.as_str()), "{turn} in {knobs:?}");
        assert_eq!(parting(&question, &question, &run), None, "nothing is otherwise where nothing is turned");
    }
}

/// Two replicas whose logs differ, as KIP-279 still let it come: a fetch from one epoch is taken in another.
#[test]
fn a_leader_that_refuses_a_fetch_is_named() {
    let bounds = Bounds { records: 2, epochs: 4, faults: 3 };
    let knobs = Knobs { truncation: TruncationRule::Kip279, bounds, ..Knobs::default() };
    let question = Question::new(knobs).expect("knobs within range");
    let actions = "produce 1, fetch 3, fence 1, learn 1 epoch=1, learn 2 epoch=1, fetch 1, produce 2, unfence 1, \
                   fetch 1, alter-isr 2, fence 2, learn 1 epoch=2, fetch 3, fetch 3";
    let run = follow(&question, &actions.split(", ").collect::<Vec<_>>());
    assert!(run.last().is_some_and(|(_, end)| end.harms().has(Harm::Diverged)));
    let refused = "13: broker 1\u{2019}s high watermark stays at 0. Broker 3\u{2019}s step goes differently, \
                   because broker 1 leads in epoch 2 and refuses a fetch for epoch 0.";
    assert_eq!(parts(&question, &run, Turn::Truncation(TruncationRule::Kip320)).as_deref(), Some(refused));
}

/// Wherever a knob saves the record, the run says where it parts; in small worlds all of them are asked.
#[test]
fn every_knob_that_saves_the_record_has_a_step_that_says_no() {
    let mut saved = 0;
    for knobs in rows().into_iter().filter(|knobs| knobs.replicas < 3) {
        let Some(cost) = ask(knobs).found(Harm::Lost).map(|found| found.cost) else { continue };
        let (question, run) = run_of(knobs);
        for otherwise in Otherwise::of(&question, &run) {
            let is_lost = cost_otherwise(&question, otherwise, Harm::Lost, cost.faults).expect("knobs within range");
            if let (None, Otherwise::Turned(turn)) = (is_lost, otherwise) {
                assert!(parts(&question, &run, turn).is_some(), "{turn} in {knobs:?}");
                saved += 1;
            }
        }
    }
    assert!(saved > 10, "{saved}");
}

/// Two guards whose counterexamples take three faults and four epochs. Native searches have found these runs, and
/// nothing cheaper among millions of states, nor anything with the guards in place; here they stand.
#[test]
fn guards_that_three_faults_get_past() {
    let knobs = Knobs { elr: false, ..Knobs::default() };
    let two_in_sync = Knobs { initial_isr: 2, bounds: Bounds { records: 2, ..knobs.bounds }, ..knobs };
    // 3 copies what will never be committed, and 1 knows. 2 leads, and 1 cuts it. When 1 leads again it takes 3 for
    // that far, which has another record there.
    let knows_from_before = "produce 1, fetch 3, alter-isr 1, fetch 3, fence 1, learn 1 epoch=1, learn 2 epoch=1, \
                             fetch 1, unfence 1, fetch 1, alter-isr 2, fence 2, learn 1 epoch=2, produce 1, fence 1, \
                             learn 3 epoch=3";
    // 3 is still in epoch 0 and copies from the leader of epoch 2; then it hears of epoch 1, and cuts to that log.
    let copies_across_epochs = "fence 1, learn 1 epoch=1, learn 2 epoch=1, unfence 1, fetch 1, alter-isr 2, fence 2, \
                                learn 1 epoch=2, produce 1, fetch 3, fetch 3, learn 3 epoch=1, fetch 3, fence 1, \
                                learn 3 epoch=3";
    for (guard, knobs, run) in
        [(Guard::FollowerState, two_in_sync, knows_from_before), (Guard::FetchLeaderEpoch, knobs, copies_across_epochs)]
    {
        let actions: Vec<&str> = run.split(", ").collect();
        let removed = Removed::default().with(guard);
        let question = |knobs| Question::new(knobs).expect("knobs within range");
        let unguarded = question(Knobs { removed, ..knobs });
        let run = follow(&unguarded, &actions);
        assert!(run.last().is_some_and(|(_, end)| end.harms().has(Harm::Lost)), "{guard}");
        let faults = run.iter().scan(unguarded.initial(), |before, (action, after)| {
            Some(action.faults(&std::mem::replace(before, *after)))
        });
        assert_eq!(faults.sum::<u8>(), 3, "{guard}");
        let end = guarded_end(&question(knobs), &actions);
        assert!(!end.harms().has(Harm::Lost), "{guard}: in its place");
    }
}

/// Where these actions lead if those are left out that can't happen.
fn guarded_end(question: &Question, actions: &[&str]) -> State {
    actions.iter().fold(question.initial(), |state, name| {
        let mut end = state;
        question.enabled(&state, &mut |action| {
            if action.to_string() == *name {
                end = question.apply(&state, action);
            }
        });
        end
    })
}

/// A follower in an old epoch copies from the newest leader, hears late of an epoch between, and cuts to that log.
#[test]
fn without_leader_epochs_a_follower_cuts_what_is_committed() {
    assert_eq!(loss(Knobs { truncation: TruncationRule::Kip101, elr: false, ..Knobs::default() }), cost(3, 16));
}

fn check(words: &[&str]) -> (kafka_lab::cli::Exit, String) {
    let (exit, out, err) = support::cli(&[&["check"], words].concat());
    (exit, out + &err)
}

#[test]
fn the_program_says_what_is_lost_and_how() {
    let (exit, told) = check(&["--acks", "1", "--what-if"]);
    assert_eq!(exit, kafka_lab::cli::Exit::Fine);
    for line in [
        "an acknowledged record is lost: 1 fault, 3 steps; nothing simpler among 97 states\n",
        "writes stop after 3 faults: no leader can be elected\n",
        "  1.       broker 1 writes m0; m0 is acknowledged with 1 copy\n",
        "  2. FAULT the controller declares broker 1 dead, but it is still running; broker 2 becomes the leader in ",
        "with acks=all: none within 1 fault\n  at step 1 m0 is not acknowledged because acks=all waits for",
        "\nwithout declaring a working broker dead: 1 fault, ",
    ] {
        assert!(told.contains(line), "{line} in {told}");
    }
    let (_, json) = check(&["--acks", "1", "--json"]);
    for part in [r#""harm":"lost","faults":1,"steps":3"#, r#""action":"fence 1","fault":true"#] {
        assert!(json.contains(part), "{part} in {json}");
    }
    let (_, json) = check(&["--acks", "1", "--json", "--what-if"]);
    for part in [
        r#""no":{"step":1,"says":"m0 is not acknowledged because "#,
        r#""otherwise":"without declaring a working broker dead""#,
    ] {
        assert!(json.contains(part), "{part} in {json}");
    }
    let (_, told) = check(&["--acks", "1", "--without-fault", "fence"]);
    assert!(told.contains("power off, no fence\n") && told.contains("FAULT broker 1 crashes"), "{told}");
    let (_, script) = check(&["--acks", "1", "--script"]);
    assert!(Run::play(&Script::parse(&script).script).end().default_partition().lost_records() > Some(0), "{script}");
    let (exit, told) = check(&["--max-faults", "1", "--script"]);
    assert_eq!(exit, kafka_lab::cli::Exit::Problems);
    assert!(told.contains("not found within these bounds"), "{told}");
    assert!(check(&["--rf", "4"]).1.contains("--rf 4: expected 1 to 3"));
}
