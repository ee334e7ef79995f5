//! What differs: at the moment that is shown, and over the whole run where each thing first went another way.

use std::sync::Arc;

use kafka_lab_analysis::cast::Cast;
use kafka_lab_analysis::words::{self as core_words, Sentence};
use kafka_lab_model::ids::{EventId, Names, Tick};
use kafka_lab_picture::frame::{DifferenceRow, FrameDifference, Terms, frame_difference, shows_groups};
use kafka_lab_play::actions::can_tell;
use kafka_lab_sim::event::{ClusterEvent, Event, EventKind, NetworkEvent};
use kafka_lab_sim::timeline::{Difference, Pair, Side};
use leptos::prelude::*;

use web_drawing::sentence::{seconds, sentence};
use web_platform::words::compare as words;
use web_playback::player::Moment;
use web_playback::run::lab::{Lab, event_at};
use web_playback::run::pair::{pair_of, shown};

/// So many differences are listed; what comes after them mostly follows from them.
const LISTED_MOST: usize = 60;

/// The panel of the drawer: a click seeks both runs there, and shows both.
#[component]
pub(crate) fn Differences(lab: Lab) -> impl IntoView {
    let differences = move || {
        let right = lab.run();
        let Some(left) = lab.compared_with() else {
            return view! { <p class="note">{words::SAME}</p> }.into_any();
        };
        let pair = pair_of(&left, &right);
        let whole = Arc::clone(&pair);
        let go = Callback::new(move |steps: usize| {
            if let Some(both) = shown().filter(|_| untrack(|| lab.is_comparing())) {
                return both.seek(Moment(steps));
            }
            let [left, right] = [Side::Left, Side::Right].map(|side| Moment(whole.moment(side, steps)));
            lab.playback.seek(right);
            lab.beside_begins.set_value(Some(left));
            lab.compare(true);
        });
        let (names, terms) = (words::LETTERS.map(str::to_owned), lab.playback.terms.get());
        view! { <div class="compare-list"><List pair names terms cast=lab.playback.cast() go/></div> }.into_any()
    };
    view! { {move || differences()} }
}

/// Each subject's first difference, as a button that goes there.
#[component]
pub(super) fn List(
    pair: Arc<Pair>,
    names: [String; 2],
    terms: Terms,
    cast: Cast,
    go: Callback<usize>,
) -> impl IntoView {
    let worth = pair.differences().iter().filter(|found| is_worth_a_line(&pair, found, terms));
    let all = worth.clone().count();
    let items = worth.take(LISTED_MOST).map(|found| item(&pair, found, terms, &cast, go)).collect_view();
    let more = all.saturating_sub(LISTED_MOST);
    let heads = words::LETTERS.iter().zip(&names).filter(|(letter, name)| **letter != name.as_str());
    let legend = heads.map(|(letter, name)| format!("{letter}: {}. ", name.trim_end_matches('.'))).collect::<String>();
    view! {
        <p class="compare-heading">{words::LIST}</p>
        <p class="note">{legend} {words::IN_STEP}</p>
        {(all == 0).then(|| view! { <p class="note">{words::SAME}</p> })}
        <ol class="compare-differences">{items}</ol>
        {(more > 0).then(|| view! { <p class="note">{format!("{more} {}.", words::MORE)}</p> })}
    }
}

/// Routine on both sides is not, nor is what is told in the same words, or in words that were not explained.
pub(super) fn is_worth_a_line(pair: &Pair, found: &Difference, terms: Terms) -> bool {
    let (left, right) = (event_of(pair, Side::Left, found.left), event_of(pair, Side::Right, found.right));
    // The picture of a group is about who reads what, not about each fetch.
    let is_traffic = |event: &Event| {
        matches!(
            event.kind,
            EventKind::Network(NetworkEvent::MessageSent { .. } | NetworkEvent::MessageDelivered { .. })
        ) && shows_groups(pair.run(Side::Left).end())
    };
    let is_news = |event: Option<&Event>| event.is_some_and(|event| !event.kind.is_bookkeeping() && !is_traffic(event));
    let is_told = |event: Option<&Event>| event.is_none_or(|event| can_tell(event, terms));
    // The runs' names already say which rule each one starts with.
    let is_premise = |event: Option<&Event>| {
        event.is_some_and(|event| {
            event.tick == Tick(0)
                && matches!(
                    event.kind,
                    EventKind::Cluster(ClusterEvent::TruncationRuleSet(_) | ClusterEvent::StorageSet(_))
                )
        })
    };
    (is_news(left) || is_news(right))
        && !(is_premise(left) && is_premise(right))
        && is_told(left)
        && is_told(right)
        && left.map(|event| told(event, terms)) != right.map(|event| told(event, terms))
}

/// The story's sentence, without what the reader has not been told yet.
fn told(event: &Event, terms: Terms) -> Sentence {
    core_words::story(event).keep_to(terms)
}

fn event_of(pair: &Pair, side: Side, id: Option<EventId>) -> Option<&Event> {
    event_at(pair.run(side), id?).map(AsRef::as_ref)
}

/// What happens in each of the two runs, or in the only one where it does. In one of them it may happen later.
pub(super) fn in_words(pair: &Pair, found: &Difference, terms: Terms, cast: &Cast) -> impl Iterator<Item = AnyView> {
    let shows = pair.tick(pair.steps_to_difference(found));
    let only = (found.left.is_none() || found.right.is_none()).then_some(words::ONLY);
    let sides = [(Side::Left, found.left), (Side::Right, found.right)].into_iter().zip(words::LETTERS);
    sides.filter_map(move |((side, id), letter)| {
        let event = event_of(pair, side, id)?;
        let later = (event.tick > shows).then(|| format!(", at {}", seconds(event.tick)));
        let story = sentence(cast.sentence(told(event, terms)));
        Some(view! { " " {only} <strong>{letter}</strong> {later} ": " {story} }.into_any())
    })
}

fn item(pair: &Pair, found: &Difference, terms: Terms, cast: &Cast, go: Callback<usize>) -> impl IntoView + use<> {
    let steps = pair.steps_to_difference(found);
    let said = in_words(pair, found, terms, cast).map(|said| view! { <span class="compare-of">{said}</span> });
    view! {
        <li>
            <button class="compare-difference" type="button" on:click=move |_| go.run(steps)>
                <span class="story-time">{seconds(pair.tick(steps))}</span>
                <span>{said.collect_view()}</span>
            </button>
        </li>
    }
}

/// What both frames show otherwise at this moment, a row a thing; said when the run stands still.
#[component]
pub(super) fn Now(
    cast: Cast,
    differences: Memo<Arc<[FrameDifference]>>,
    names: [String; 2],
    client_names: [Names; 2],
) -> impl IntoView {
    let table = move || {
        let rows: Vec<_> = differences.get().iter().map(|difference| row(difference, &client_names, &cast)).collect();
        if rows.is_empty() {
            return view! { <p class="note">{words::NOW_SAME}</p> }.into_any();
        }
        let heads = words::LETTERS.into_iter().zip(names.clone());
        let heads = heads.map(|(letter, name)| view! { <th scope="col" title=name>{letter}</th> }).collect_view();
        view! {
            <table class="compare-rows">
                <caption>{words::NOW} {words::GHOSTS}</caption>
                <thead><tr><th scope="col">{words::ABOUT}</th>{heads}</tr></thead>
                <tbody>{rows}</tbody>
            </table>
        }
        .into_any()
    };
    view! { {move || table()} }
}

fn row(difference: &FrameDifference, [left_names, right_names]: &[Names; 2], cast: &Cast) -> impl IntoView + use<> {
    let DifferenceRow { about, left, right } = frame_difference(difference);
    let about = about.with_names(right_names).with_names(left_names);
    let (left, right) = (left.with_names(left_names), right.with_names(right_names));
    let [about, left, right] = [about, left, right].map(|it| cast.sentence(it));
    view! { <tr><th scope="row">{sentence(about)}</th><td>{sentence(left)}</td><td>{sentence(right)}</td></tr> }
}
