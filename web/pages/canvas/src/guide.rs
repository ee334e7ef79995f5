//! The steps of the guided brief. Each is judged by the model's facts and verdicts, so any design that works counts.

#[path = "../../../content/guide.rs"]
mod words;

use kafka_lab_design::topology::{NodeId, System};
use leptos::prelude::*;

use super::board::{Board, falls_behind};
use super::placement::reveal_soon;
use super::trade_off::Statement;
use web_platform::focus::catch_focus;
use web_platform::signals::{on_change, set_if_changed};
use web_playback::cursor::Cursor;

/// The storage key of the current step's index in [`STORED`].
const CURRENT_STEP: &str = "guide";

const TOPIC: &str = "[id^=box-topic]";
const CONSUMERS: &str = "[id^=box-worker]";
const DESTINATION: &str = "[id^=box-destination]";

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Step {
    Topic,
    Consumer,
    Estimate,
    Size,
    Crash,
    Attack,
    Watch,
    Repair,
    Defend,
    Adapt,
}

const STEPS: [Step; 10] = {
    use Step::*;
    [Topic, Consumer, Estimate, Size, Crash, Attack, Watch, Repair, Defend, Adapt]
};

/// By the number that a saved design stores. Both 6 and 7 mean the repair.
const STORED: [Step; 11] = {
    use Step::*;
    [Topic, Consumer, Estimate, Size, Attack, Watch, Repair, Repair, Defend, Adapt, Crash]
};

impl Step {
    /// What its instructions point at, first and last.
    fn targets(self) -> Option<(&'static str, &'static str)> {
        match self {
            Step::Topic | Step::Consumer => Some((".canvas-palette", ".design")),
            Step::Size => Some((TOPIC, CONSUMERS)),
            Step::Crash => Some((CONSUMERS, DESTINATION)),
            // What the crash does. The button that attacks is always on screen.
            Step::Attack => Some((DESTINATION, DESTINATION)),
            Step::Repair => Some((".design", ".design")),
            Step::Watch => Some((".design .canvas-pin", ".design .canvas-pin")),
            // On a phone, this step is too tall to stay on screen.
            Step::Defend => Some((".canvas-guide", ".canvas-guide")),
            // These use the guide itself, or the surprise, which takes the focus.
            Step::Estimate | Step::Adapt => None,
        }
    }

    /// A learner who runs ahead isn't called back.
    fn is_done(self, board: Board) -> bool {
        let (system, score) = (board.system.get(), board.score());
        let is_connected = system.gap().is_none();
        let keeps_up = is_connected && !falls_behind(&system);
        let is_solved = score.as_ref().is_some_and(|score| score.solved);
        let has_cause = !board.attacking.causes.read().is_empty();
        let has_no_run = score.is_some() && board.attacking.findings.read().iter().all(|(_, it)| !it.has_run());
        match self {
            Step::Topic => system.edges().iter().any(|edge| edge.from == NodeId::SOURCE),
            Step::Consumer => is_connected,
            Step::Estimate => keeps_up && score.is_some(),
            Step::Size => keeps_up,
            Step::Crash => board.player.has_crashed.get() || score.is_some(),
            Step::Attack => is_connected && score.is_some(),
            Step::Watch => is_solved || has_cause || is_connected && has_no_run || board.blaming.asked.get().is_some(),
            Step::Repair => is_solved || board.is_surprised.get(),
            Step::Defend => board.is_surprised.get(),
            Step::Adapt => false,
        }
    }
}

/// The peak rate, and the rate of one consumer.
fn rates(system: &System) -> (u64, u64) {
    let workload = &system.context.workload;
    (workload.peak_rate(), workload.groups.first().map_or(1, |group| group.rate.into()))
}

fn use_step(board: Board) -> RwSignal<Step> {
    let stored = board.stored(CURRENT_STEP).and_then(|index| STORED.get(index.parse::<usize>().ok()?).copied());
    let step = RwSignal::new(stored.unwrap_or(Step::Topic));
    let start = board.opened.read_value().brief.start_topology();
    let has_watched = Memo::new(move |_| board.player.offers_replay() && board.show.read().is_none());
    Effect::new(move |before: Option<()>| {
        // The last steps need a solved design, and an empty canvas starts again.
        let from = step.get().min(if board.system.get().topology == start { Step::Topic } else { Step::Repair });
        if before.is_none() && from > Step::Attack && board.attacking.target.read_untracked().is_none() {
            board.attack();
        }
        let is_done = |it: Step| it < from || it.is_done(board) || it == Step::Watch && has_watched.get();
        set_if_changed(step, STEPS.into_iter().find(|it| !is_done(*it)).unwrap_or(from));
    });
    let index = move || STORED.iter().rposition(|it| *it == step.get()).unwrap_or(0);
    on_change(index, move |index| board.write(CURRENT_STEP, &index.to_string()));
    step
}

#[component]
pub(super) fn Guide(board: Board) -> impl IntoView {
    let (step, rates) = (use_step(board), rates(&board.system.get_untracked()));
    let text = Memo::new(move |_| words::step(step.get(), rates));
    // The press that finishes a step may scroll too, in the next frame.
    let show = |(first, last): (&str, _)| {
        let first = first.to_owned();
        request_animation_frame(move || reveal_soon(first, last));
    };
    // Replays and a box's settings scroll for themselves, so a new step waits until they are closed.
    let settled = Memo::new(move |shown: Option<&Option<Step>>| match (board.show.get(), board.is_busy()) {
        (Some(_), _) => None,
        (None, true) => shown.copied().flatten(),
        (None, false) => Some(step.get()),
    });
    on_change(move || settled.get(), move |step| step.and_then(Step::targets).into_iter().for_each(show));
    let is_over = move || step.get() == Step::Adapt && board.score().is_some_and(|score| score.solved);
    let task = move || match step.get() {
        Step::Estimate => Some(estimate(step, rates)),
        Step::Size => uneven_split(&board.system.get(), rates).map(|says| view! { <p>{says}</p> }.into_any()),
        Step::Defend => board.score().map(|_| untrack(|| trade_off(board))),
        _ => None,
    };
    view! {
        <div class="canvas-guide" role="group" aria-label=words::GUIDE tabindex="-1">
            <div aria-live="polite">
                <h3>
                    <span>{move || words::progress(step.get() as usize + 1, STEPS.len())}</span> " "
                    {move || text.get().0}
                </h3>
                <p>{move || if is_over() { words::ADAPTED.to_owned() } else { text.get().1 }}</p>
            </div>
            {move || task()}
        </div>
    }
}

/// Why enough consumers and partitions still fall behind.
fn uneven_split(system: &System, (peak, speed): (u64, u64)) -> Option<String> {
    let design = &system.first_hop()?.design;
    let [partitions, consumers] = [design.topic.partitions, design.groups.first()?.consumers].map(u64::from);
    (partitions.min(consumers) >= peak.div_ceil(speed)).then(|| words::uneven_split(partitions, consumers))
}

fn estimate(step: RwSignal<Step>, (peak, speed): (u64, u64)) -> AnyView {
    let (typed, feedback) = (RwSignal::new(String::new()), RwSignal::new(String::new()));
    let pass = move || {
        step.set(Step::Size);
        catch_focus(".canvas-guide");
    };
    let check = move || match typed.get_untracked().trim().parse::<u16>().map(u64::from) {
        Ok(answer) if answer == peak.div_ceil(speed) => pass(),
        Ok(answer) => feedback.set(words::wrong_estimate(answer, peak, speed)),
        Err(_) => feedback.set(words::WHOLE_NUMBER.to_owned()),
    };
    view! {
        <div class="canvas-row">
            <input type="text" inputmode="numeric" size="4" aria-label=words::CONSUMERS
                on:input=move |event| typed.set(event_target_value(&event))
                on:keydown=move |event| _ = (event.key() == "Enter").then(check)/>
            <button class="button" type="button" on:click=move |_| check()>{words::CHECK}</button>
            <button class="canvas-link" type="button" on:click=move |_| pass()>{words::SHOW_ME}</button>
            <p class="canvas-bad" role="status">{move || feedback.get()}</p>
        </div>
    }
    .into_any()
}

/// The answer also goes into the decision record.
fn trade_off(board: Board) -> AnyView {
    let statement = Statement::new(board);
    let ending = move || (!statement.reasons().trim().is_empty()).then_some(words::FINISHED);
    view! { {statement.view()} <p class="canvas-ending" role="status">{move || ending()}</p> }.into_any()
}
