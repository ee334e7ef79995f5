//! Both stages, what they differ in first, and the way from difference to difference.

use std::hint::black_box;
use std::sync::Arc;

use kafka_lab_picture::frame::{FrameDifference, Terms};
use kafka_lab_sim::timeline::{Difference, Pair, Run, Side};
use leptos::html::Div;
use leptos::prelude::*;
use web_sys::{Event, HtmlDivElement};

use super::list::{Now, in_words, is_worth_a_line};
use crate::controls::{choice_button, guarded_button};
use crate::stage::Stage;
use crate::transport::{Forking, Transport};
use web_drawing::pictures::stage::layers::{More, beside};
use web_drawing::sentence::seconds;
use web_platform::dom::{find_all, window_height};
use web_platform::events::closest;
use web_platform::history::close_on_back;
use web_platform::words::compare as words;
use web_playback::player::{Moment, Playback};
use web_playback::run::lab::Lab;
use web_playback::run::pair::{Frames, SHOWN, pair_of};

/// On a phone one of these is shown at a time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Shown {
    Side(Side),
    Difference,
}

/// The lab's run beside the one that it is compared with. What is played here is sought in the lab, and the other way.
#[component]
pub(super) fn OfLab(lab: Lab, forking: Option<Forking>, controls: bool) -> impl IntoView {
    close_on_back(move || lab.compare(false));
    // Another act makes another run, and so another pair.
    let both = move || {
        let right = lab.run();
        let left = lab.compared_with()?;
        Some(view! { <OfRuns lab left right forking controls/> })
    };
    view! { {move || both()} }
}

#[component]
fn OfRuns(lab: Lab, left: Arc<Run>, right: Arc<Run>, forking: Option<Forking>, controls: bool) -> impl IntoView {
    let begins = lab.beside_begins.get_value();
    lab.beside_begins.set_value(None);
    let pair = pair_of(&left, &right);
    let right_at = lab.playback.moment.get_untracked().0;
    let steps =
        begins.map_or_else(|| pair.steps_to(Side::Right, right_at), |left_at| pair.steps_to_both(left_at.0, right_at));
    let both = play(&pair, Moment(steps), lab.playback);
    both.set_speed(lab.playback.speed.get_untracked());
    follow(lab, both, &pair);
    let is_sandbox = forking.is_some_and(|forking| forking.is_sandbox);
    let is_lesson = !is_sandbox && Arc::ptr_eq(&left, &lab.lesson());
    let name = if is_lesson { words::LESSON } else { words::BEFORE };
    let names = [name.to_owned(), words::YOURS.to_owned()];
    let leave = Callback::new(move |()| lab.compare(false));
    view! {
        <Both pair both names leave>
            {controls.then(|| view! { <Transport playback=both forking/> })}
        </Both>
    }
}

/// On a page where the stage stands above the prose, who asked from further down is taken there.
fn come_into_view(both: HtmlDivElement) {
    request_animation_frame(move || {
        let top = both.get_bounding_client_rect().top();
        if top < 0.0 || top > window_height() / 2.0 {
            both.scroll_into_view();
        }
    });
}

/// A player of both runs, at a place on the pair's line. It shows what `one` of them would.
fn play(pair: &Arc<Pair>, at: Moment, one: Playback) -> Playback {
    let both = Playback::new(Frames::new(pair).reel(Side::Right));
    both.keep_to(one.terms.get_untracked());
    both.plain_cast.set_value(one.cast());
    both.seek(at);
    both
}

/// Keeps the lab's own place, which the drawer and links speak of, and the place of both together.
fn follow(lab: Lab, both: Playback, pair: &Arc<Pair>) {
    SHOWN.set(Some(both));
    Effect::new(move |_| lab.both_play.set_value(both.playing.get()));
    let (of_both, of_lab, of_play) = (Arc::clone(pair), Arc::clone(pair), Arc::clone(pair));
    Effect::new(move |_| {
        let here = Moment(of_both.moment(Side::Right, both.moment.get().0));
        if lab.playback.moment.get_untracked() != here {
            lab.playback.seek(here);
        }
    });
    Effect::new(move |_| {
        let here = lab.playback.moment.get();
        if of_lab.moment(Side::Right, both.moment.get_untracked().0) != here.0 {
            both.seek(Moment(of_lab.steps_to(Side::Right, here.0)));
        }
    });
    // What the lab begins to play is played for both.
    Effect::new(move |_| {
        if lab.playback.playing.get() {
            let goal = lab.playback.with_player(|player| player.goal);
            lab.playback.pause();
            let goal = goal.map_or(usize::MAX, |goal| of_play.steps_to(Side::Right, goal.0));
            both.play_until(Moment(goal));
        }
    });
}

/// Of what differs, that which the reader has been told the meaning of.
fn told(differences: &[FrameDifference], both: Playback) -> Arc<[FrameDifference]> {
    let knows = |found: &&FrameDifference| found.term().is_none_or(|term| both.terms.get_untracked().contains(term));
    differences.iter().filter(knows).cloned().collect()
}

/// Both stages, and what differs; `children` stand under them.
#[component]
fn Both(pair: Arc<Pair>, both: Playback, names: [String; 2], leave: Callback<()>, children: Children) -> impl IntoView {
    both.use_clock();
    let root: NodeRef<Div> = NodeRef::new();
    root.on_load(|both| {
        come_into_view(both);
        web_platform::focus::catch_focus(".compare-first");
    });
    // The way out leads back to the way in.
    on_cleanup(|| web_platform::focus::catch_focus("[aria-keyshortcuts=C]"));
    let sides: NodeRef<Div> = NodeRef::new();
    let shown = RwSignal::new(Shown::Side(Side::Right));
    let frames = Frames::new(&pair);
    let client_names = [Side::Left, Side::Right].map(|side| pair.run(side).end().names().clone());
    let of_now = frames.clone();
    let differences = Memo::new(move |_| told(&of_now.differences(both.moment.get()), both));
    let stages = [Side::Left, Side::Right].into_iter().zip(words::LETTERS).zip(names.clone());
    let stages = stages.map(|((side, letter), name)| {
        let differing = frames.clone();
        let more: More = Arc::new(move |layout| {
            beside::layer(&told(&differing.differences(both.moment.get_untracked()), both), side, layout)
        });
        view! {
            <section class="compare-side" class:shown=move || shown.get() == Shown::Side(side)
                aria-label=format!("{letter}, {name}")>
                <p class="compare-name"><strong>{letter}</strong> {format!(" {name}")}</p>
                <Stage playback=both.led(side, frames.reel(side)) more=black_box(more)/>
            </section>
        }
    });
    view! {
        <div class="compare-both" role="group" aria-label=words::LABEL node_ref=root>
            <Head pair both leave/>
            <Choice shown/>
            // A scroll does not rise to what is around it, but it is heard on its way down.
            <div class="compare-sides" node_ref=sides
                on:scroll:capture=move |event| scroll_together(sides, &event)>
                {stages.collect_view()}
                <section class="compare-now" class:shown=move || shown.get() == Shown::Difference
                    aria-label=words::NOW>
                    <Now cast=both.cast() differences names client_names/>
                </section>
            </div>
            {children()}
        </div>
    }
}

/// The last difference that there was, or the first that there will be, and the way to the next and back. At the end,
/// the first one tells how all the others came about.
#[component]
fn Head(pair: Arc<Pair>, both: Playback, leave: Callback<()>) -> impl IntoView {
    let terms = both.terms.get_untracked();
    let places = places(&pair, terms);
    let (first, all) = (places.first().copied(), places.clone());
    let end = pair.steps().len();
    let last = Memo::new(move |_| {
        let now = both.moment.get().0;
        if now >= end {
            return all.first().copied();
        }
        all.iter().rfind(|place| **place <= now).or(all.first()).copied()
    });
    let is_over = Memo::new(move |_| both.moment.get().0 >= end);
    let said = move || match last.get() {
        None => words::SAME.into_any(),
        Some(place) => {
            let is_here =
                |found: &&Difference| pair.steps_to_difference(found) == place && is_worth_a_line(&pair, found, terms);
            let found = pair.differences().iter().find(is_here);
            let when = if first == Some(place) { words::FIRST } else { words::LATER };
            let over = if is_over.get() && place < end { words::OVER } else { "" };
            let when = format!("{over}{when}{}.", seconds(pair.tick(place)));
            view! { {when} {found.map(|found| in_words(&pair, found, terms, &both.cast()).collect_view())} }.into_any()
        }
    };
    let after = places.clone();
    let before = Memo::new(move |_| places.iter().copied().rfind(|place| *place < both.moment.get().0));
    let next = Memo::new(move |_| after.iter().copied().find(|place| *place > both.moment.get().0));
    let way = |label, to: Memo<Option<usize>>| {
        let go = move || to.get_untracked().into_iter().for_each(|place| both.seek(Moment(place)));
        guarded_button("button", label, move || to.get().is_some(), go)
    };
    view! {
        <div class="compare-head">
            <p class="compare-first" role="status" tabindex="-1">{move || said()}</p>
            <p class="compare-ways">
                {way(words::PREVIOUS, before)} {way(words::NEXT, next)}
                <button class="button-plain" type="button" aria-keyshortcuts="C" on:click=move |_| leave.run(())>
                    {words::LEAVE}
                </button>
            </p>
        </div>
    }
}

/// Where something worth telling differs, ascending.
fn places(pair: &Pair, terms: Terms) -> Vec<usize> {
    let worth = |found: &&Difference| is_worth_a_line(pair, found, terms);
    let mut places: Vec<usize> =
        pair.differences().iter().filter(worth).map(|found| pair.steps_to_difference(found)).collect();
    places.sort_unstable();
    places.dedup();
    places
}

/// For a phone: A, B or what differs.
#[component]
fn Choice(shown: RwSignal<Shown>) -> impl IntoView {
    let [a, b] = words::LETTERS;
    let choices = [(Shown::Side(Side::Left), a), (Shown::Side(Side::Right), b), (Shown::Difference, words::DIFFERENCE)];
    let buttons = choices.map(|(this, label)| choice_button("button", label, shown, this));
    view! { <div class="compare-choice" role="group" aria-label=words::CHOICE>{buttons}</div> }
}

/// Scrolling one stage sideways scrolls the other: they have one ruler.
fn scroll_together(sides: NodeRef<Div>, event: &Event) {
    let (Some(scrolled), Some(sides)) = (closest(event, ".stage-scroll"), sides.get_untracked()) else { return };
    find_all(&sides, ".stage-scroll").iter().for_each(|plane| plane.set_scroll_left(scrolled.scroll_left()));
}
