//! A challenge: a situation on the stage, a goal, hints, and what was done counted against a par.

use std::sync::Arc;

use kafka_lab_analysis::goal::{Goal, Sight};
use kafka_lab_picture::ideas::loss_account;
use leptos::prelude::*;

use super::Stage;
use super::attempt::Attempt;
use super::proof::{Goals, goal_of};
use crate::prose::{blocks, inlines, spans};
use web_platform::content::{ChallengeText, GoalText, Inline};
use web_platform::course::SceneId;
use web_platform::exercise::{self, ChallengeResult, ExerciseResult};
use web_platform::progress::Progress;
use web_platform::words::practice as words;
use web_playback::run::lab::Lab;
use web_widgets::acting::ChallengeControls;
use web_widgets::scroll::look_at;
use web_widgets::shortcut::Shortcuts;

const GOALS: &str = ".beat.open .conditions";

/// On a phone there is room for any one of these under the stage.
const PARTS: &[(&str, &str)] = &[
    (words::TO_GOALS, GOALS),
    (words::TO_CONTROLS, ".acts-at-hand .acts-list"),
    (words::TO_RESULT, ".beat.open .verdict"),
];

#[component]
pub(super) fn Challenge(lab: Lab, scene: SceneId, challenge: ChallengeText) -> impl IntoView {
    let stage = Stage::new(lab);
    let goals: Arc<[GoalText]> = challenge.goal.clone().into();
    let goal = goal_of(&goals);
    // A solution that was shown proves nothing about who looks at it.
    let was_shown = RwSignal::new(false);
    let challenge = Arc::new(challenge);
    let opened = Arc::clone(&challenge);
    let begin = Callback::new(move |()| {
        was_shown.set(false);
        stage.hand_over(&opened.script);
    });
    begin.run(());
    // Opened above: what is on the stage is where the learner takes over.
    let sight = untrack(|| stage.sights()).map_or_else(|| Sight::new(&lab.lesson(), 0), |(_, now)| now);
    let (attempt, aim) = (Attempt::resume(lab, scene, &challenge), goal.clone());
    attempt.save_while(move || {
        let (start, now) = stage.sights()?;
        Some(lab.can_undo() && !was_shown.get() && !(lab.is_settled() && aim.is_reached(&start, &now)))
    });
    let ways = Ways::of(scene, &challenge);
    let shown = Arc::clone(&challenge);
    let solution = RwSignal::new(String::new());
    let has_moves = move || stage.is_shown() && lab.can_undo();
    let undo = move |_| {
        if has_moves() {
            attempt.undo();
        } else {
            begin.run(());
            attempt.bring_back();
        }
    };
    let again = move |_| {
        attempt.set_aside();
        begin.run(());
    };
    let show = move |_| {
        attempt.set_aside();
        was_shown.set(true);
        let commands = ways.next_solution(&shown);
        solution.set(commands.to_owned());
        // What it comes to, the goals say.
        stage.play(&shown.with(commands));
        look_at(GOALS, ".solution");
    };
    let result = result(stage, lab, ways, &challenge, goal.clone(), was_shown);
    let hints = challenge.hints.iter().map(|hint| inlines(hint, &sight)).collect();
    view! {
        <div class="beat-body">
            {blocks(&challenge.text, &sight)}
            <p class="goals-heading">{words::GOALS}</p>
            <Goals stage goals/>
            {found(ways, &challenge, &sight)}
            <ChallengeControls lab controls=challenge.controls.clone()/>
            <Shortcuts to=PARTS/>
            // Below what is pressed: nothing moves away under the pointer.
            <div>{move || result()}</div>
            <Hints hints/>
            <div class="beat-controls">
                <button class="button-plain" type="button" disabled=move || !has_moves() && !attempt.has_replaced()
                    on:click=undo>
                    {words::UNDO}
                </button>
                <button class="button-plain" type="button" on:click=again>{words::AGAIN}</button>
                <button class="button-plain" type="button" on:click=show>{words::SOLUTION}</button>
            </div>
            {move || was_shown.get().then(|| commands_of(&solution.get()))}
        </div>
    }
}

/// A solution that is shown, so that it can be done by hand.
fn commands_of(solution: &str) -> AnyView {
    let commands = solution.lines().map(str::trim).filter(|line| !line.is_empty());
    let commands = commands.map(|line| view! { <li><code translate="no">{line.to_owned()}</code></li> }).collect_view();
    view! { <ol class="solution" aria-label=words::COMMANDS>{commands}</ol> }.into_any()
}

/// What is said once the goal is reached. Kept as solved if the learner did it.
fn result(
    stage: Stage,
    lab: Lab,
    ways: Ways,
    challenge: &ChallengeText,
    goal: Goal,
    was_shown: RwSignal<bool>,
) -> impl Fn() -> Option<AnyView> + Send + use<> {
    let (id, par) = (challenge.id.clone(), challenge.par);
    let goals: Vec<Goal> = challenge.ways.iter().map(|way| Goal::parse(&way.goal).unwrap_or_default()).collect();
    let aim = goal.clone();
    // Which way was gone, by its place; 0 where there is one. What comes true for a moment only, while an act is shown,
    // is no result.
    let gone = Memo::new(move |before: Option<&Option<usize>>| {
        let (start, now) = stage.sights().filter(|(start, now)| goal.is_reached(start, now))?;
        if !lab.is_settled() {
            return before.copied().flatten();
        }
        if goals.is_empty() { Some(0) } else { goals.iter().position(|way| way.is_reached(&start, &now)) }
    });
    let nearly = goal_is_near(stage, lab, aim);
    record_results(lab, ways, challenge, gone, was_shown);
    let reached = Memo::new(move |_| gone.get().is_some());
    let all = challenge.ways.iter().map(|way| way.id.clone()).collect::<Vec<_>>();
    let (asked, count) = (StoredValue::new((id.clone(), all)), challenge.ways.len());
    let solved_in = move || {
        let acts = untrack(|| lab.acts_done());
        let moves = if acts == 1 { words::MOVE } else { words::MOVES };
        let missed_par = par.filter(|par| acts > *par as usize);
        let fewer = missed_par.map(|par| format!("{}{par}.", words::FEWER)).unwrap_or_default();
        let found = asked.with_value(|(id, all)| all.iter().filter(|way| ways.is_found(id, way)).count());
        let others = if count > 0 { ways_found(found, count) } else { String::new() };
        format!("{}{acts} {moves}{}.{fewer} {others}", words::REACHED, words::WAITS).trim_end().to_owned()
    };
    let told = closing(lab, challenge, gone);
    // Above the picture, from where it is announced. A screen reader that walks the page finds it under the goals.
    let said = Callback::new(move |()| {
        let first = if was_shown.get() { words::WAS_SHOWN.to_owned() } else { solved_in() };
        let said = match told.get() {
            Some(told) => {
                view! { <p class="outcome-first">{first}</p><p class="outcome-more">{spans(&told)}</p> }.into_any()
            }
            None => view! { <p class="note">{words::LET_IT_END}</p> }.into_any(),
        };
        Some(view! { <div aria-hidden="true">{said}</div> }.into_any())
    });
    Effect::new(move |was: Option<bool>| {
        let has_news = reached.get() || count > 0 && nearly.get() && !was_shown.get();
        match was {
            Some(was) if was == has_news => {}
            _ if has_news => lab.outcome.set(Some(said)),
            Some(_) => lab.outcome.set(None),
            None => {}
        }
        has_news
    });
    move || {
        let verdict = |said: String| {
            let told = told.get().filter(|told| !told.is_empty()).map(|told| view! { <p>{spans(&told)}</p> });
            Some(view! { <div class="verdict right"><p>{said}</p>{told}</div> }.into_any())
        };
        match (reached.get(), was_shown.get()) {
            (true, false) => verdict(solved_in()),
            (true, true) => verdict(words::WAS_SHOWN.to_owned()),
            (false, _) if nearly.get() => Some(view! { <p class="note">{words::LET_IT_END}</p> }.into_any()),
            (false, _) if ways.progress.is_solved(ways.scene, &id) => {
                Some(view! { <p class="note">{words::SOLVED_BEFORE}</p> }.into_any())
            }
            (false, _) => None,
        }
    }
}

/// What the solution proves. An author can only say what holds for every solution, so a loss is explained from the run.
fn closing(lab: Lab, challenge: &ChallengeText, way: Memo<Option<usize>>) -> Memo<Option<Vec<Inline>>> {
    let ChallengeText { told, ways, goal, .. } = challenge.clone();
    let is_about_loss = goal.iter().any(|goal| goal.condition.starts_with("lost"));
    Memo::new(move |_| {
        let told = ways.get(way.get()?).map_or(&told, |way| &way.name);
        let loss = is_about_loss.then(|| loss_account(&lab.run(), lab.resting_moment().0)).flatten();
        Some(loss.map(|loss| Inline::Text(loss + " ")).into_iter().chain(told.iter().cloned()).collect())
    })
}

/// Saves and reports each time that the goal is reached. `way` is the index of the way that reached it.
fn record_results(
    lab: Lab,
    ways: Ways,
    challenge: &ChallengeText,
    way: Memo<Option<usize>>,
    was_shown: RwSignal<bool>,
) {
    let (id, par) = (challenge.id.clone(), challenge.par);
    let names: Vec<String> = challenge.ways.iter().map(|way| way.id.clone()).collect();
    Effect::new(move |_| {
        let (Some(way), shown) = (way.get(), was_shown.get()) else { return };
        untrack(|| {
            if !shown {
                ways.solve(&id, &names, way);
            }
            let solved = !shown && ways.progress.is_solved(ways.scene, &id);
            let moves = if shown { 0 } else { lab.acts_done() };
            exercise::report(ExerciseResult::Challenge(ChallengeResult { solved, shown, moves, par }));
        });
    });
}

/// Whether all is as it should be while an act is still shown: it counts once that has been.
fn goal_is_near(stage: Stage, lab: Lab, goal: Goal) -> Memo<bool> {
    Memo::new(move |_| !lab.is_settled() && stage.sights().is_some_and(|(start, now)| goal.is_reached(&start, &now)))
}

/// Which of a challenge's ways the learner has found; kept as what is solved is kept.
#[derive(Clone, Copy)]
struct Ways {
    scene: SceneId,
    progress: Progress,
    /// How often a way was shown.
    shown: RwSignal<usize>,
}

impl Ways {
    fn of(scene: SceneId, challenge: &ChallengeText) -> Self {
        let ways = Ways { scene, progress: Progress::use_context(), shown: RwSignal::new(0) };
        let first = untrack(|| challenge.ways.iter().position(|way| !ways.is_found(&challenge.id, &way.id)));
        ways.shown.set(first.unwrap_or(0));
        ways
    }

    fn name(challenge: &str, way: &str) -> String {
        format!("{challenge}.{way}")
    }

    fn is_found(self, challenge: &str, way: &str) -> bool {
        self.progress.is_solved(self.scene, &Ways::name(challenge, way))
    }

    /// The commands of the next way that is shown: each in turn.
    fn next_solution(self, challenge: &ChallengeText) -> &str {
        let place = untrack(|| self.shown.get());
        self.shown.set(place + 1);
        let way = challenge.ways.get(place % challenge.ways.len().max(1));
        way.map_or(&challenge.solution, |way| &way.solution)
    }

    /// A way was gone; the challenge is solved when all were.
    fn solve(self, challenge: &str, ways: &[String], way: usize) {
        if let Some(way) = ways.get(way) {
            self.progress.solve(self.scene, &Ways::name(challenge, way));
        }
        if ways.iter().all(|way| self.is_found(challenge, way)) {
            self.progress.solve(self.scene, challenge);
        }
    }
}

fn ways_found(found: usize, all: usize) -> String {
    format!("{}{found} {} {all}.", words::WAYS, words::OF)
}

/// The ways that were found, of how many; nothing where one is enough.
fn found(ways: Ways, challenge: &ChallengeText, sight: &Sight) -> Option<AnyView> {
    let all = challenge.ways.len();
    let items = challenge.ways.iter().map(|way| {
        let (id, way_id) = (challenge.id.clone(), way.id.clone());
        view! {
            <li class="holds" hidden=move || !ways.is_found(&id, &way_id)>
                <span class="condition-sign" aria-hidden="true">"\u{2713}"</span>
                <span>{inlines(&way.name, sight)}</span>
            </li>
        }
    });
    let items = items.collect_view();
    let (id, names) = (challenge.id.clone(), challenge.ways.iter().map(|way| way.id.clone()).collect::<Vec<_>>());
    let count = move || {
        let found = names.iter().filter(|way| ways.is_found(&id, way)).count();
        ways_found(found, all)
    };
    (all > 0).then(|| {
        view! {
            <div class="ways" role="status">
                <p class="note">{move || count()}</p>
                <ul class="ways-found">{items}</ul>
            </div>
        }
        .into_any()
    })
}

/// The hints that were asked for, and a button for the next.
#[component]
fn Hints(hints: Vec<AnyView>) -> impl IntoView {
    let given = RwSignal::new(0usize);
    let all = hints.len();
    let items = hints.into_iter().enumerate();
    // Comparisons stand outside of `view!`, which may take their `>` for the end of a tag.
    let items = items.map(|(place, hint)| {
        let is_to_come = move || place >= given.get();
        view! { <li hidden=is_to_come>{hint}</li> }
    });
    let label = move || format!("{} {} {} {all}", words::HINT, (given.get() + 1).min(all), words::OF);
    let all_given = move || given.get() >= all;
    let give = move |_| {
        given.update(|given| *given += 1);
        // The button goes with the last hint.
        if untrack(all_given) {
            web_platform::focus::focus(".hints [role=status]");
        }
    };
    view! {
        <div class="hints">
            <div role="status" tabindex="-1"><ol>{items.collect_view()}</ol></div>
            <button class="button" type="button" hidden=all_given on:click=give>
                {move || label()}
            </button>
        </div>
    }
}
