//! The design as a picture: producers, the topic on its brokers, groups and their sinks. Each part wears its knobs.
//!
//! It is HTML, unlike a stage: nothing moves in it, its knobs are real buttons, and a phone lays it out again by CSS.

mod brokers;
mod knob;

use kafka_lab::design::{Group, Knob, Outcome, Part, Sizing};
use kafka_lab::words::counted;
use leptos::prelude::*;

use self::brokers::Brokers;
use self::knob::Knobs;
pub(super) use self::knob::id_of;
use super::board::Board;
use super::promises::pin;
use super::words;

/// More consumers than this are only counted.
const CONSUMERS_DRAWN: u16 = 48;

/// The picture on a decision record isn't live: it has no buttons.
#[component]
pub(super) fn Picture(board: Board, is_live: bool) -> impl IntoView {
    let sizing = board.sizing;
    let groups = Memo::new(move |_| sizing.get().design.groups.len());
    let others = move || match sizing.get().workload.other_groups {
        0 => (groups.get() == 0).then(|| words::NO_GROUPS.to_owned()),
        others => Some(words::other_groups(others)),
    };
    view! {
        <div class="design" class:is-live=is_live class:is-guessing=move || board.blaming.asked.get().is_some()>
            <div class="design-part design-producer">
                <h3 on:click=opens(board, is_live, Part::Producer, Knob::Key)>
                    {move || sizing.get().workload.source.clone()}
                </h3>
                <p class="design-fact">{move || words::peak(&counted(sizing.get().workload.peak_rate()))}</p>
                <p class="design-fact">{move || words::average(&counted(sizing.get().workload.rate.into()))}</p>
                <Knobs board is_live part=Part::Producer/>
                {pins(board, is_live, Part::Producer)}
            </div>
            <div class="design-kafka">
                <div class="design-part design-topic">
                    <h3 on:click=opens(board, is_live, Part::Topic, Knob::Partitions)>
                        {move || sizing.get().design.name_of(Part::Topic)}
                    </h3>
                    <Knobs board is_live part=Part::Topic/>
                    {pins(board, is_live, Part::Topic)}
                </div>
                <div class="design-part design-machines">
                    <Brokers board is_live/>
                    {pins(board, is_live, Part::Cluster)}
                </div>
                <div class="design-part design-cluster"><Knobs board is_live part=Part::Cluster/></div>
            </div>
            <div class="design-readers">
                <For each=move || 0..groups.get() key=|place| *place
                    children=move |place| reader(board, is_live, place)/>
                <p class="design-fact">{move || others()}</p>
            </div>
        </div>
    }
}

/// The promises that the last attack broke, on the box where the harm shows.
fn pins(board: Board, is_live: bool, part: Part) -> Option<AnyView> {
    is_live.then(|| {
        let broken = move || {
            let Some(target) = board.attacking.target.get() else { return Vec::new() };
            let findings = board.attacking.findings.read();
            let here = findings.iter().enumerate().filter(|(_, (promise, finding))| {
                matches!(finding.verdict.outcome, Outcome::Broken(..)) && promise.check.shows_at(&target.sizing) == part
            });
            here.map(|(place, _)| place).collect()
        };
        let children = move |place| pin(board, place);
        view! { <div class="design-pins"><For each=broken key=|place| *place children/></div> }.into_any()
    })
}

/// A click on a drawing selects the knob that shapes it. The keyboard goes to the knobs themselves.
fn opens(board: Board, is_live: bool, part: Part, knob: Knob) -> impl Fn(web_sys::MouseEvent) {
    move |event| {
        event.stop_propagation();
        if is_live {
            board.select(part, knob);
        }
    }
}

fn reader(board: Board, is_live: bool, place: usize) -> AnyView {
    let of_group = move |draw: fn(&Sizing, &Group) -> AnyView| {
        let sizing = board.sizing.get();
        sizing.design.groups.get(place).map(|group| draw(&sizing, group))
    };
    view! {
        <div class="design-reader">
            <div class="design-part design-group">
                <div class="design-members" on:click=opens(board, is_live, Part::Group(place), Knob::Consumers)>
                    {move || of_group(members)}
                </div>
                <p class="design-fact">{move || of_group(speed)}</p>
                <Knobs board is_live part=Part::Group(place)/>
                {pins(board, is_live, Part::Group(place))}
            </div>
            <div class="design-part design-sink">
                <p on:click=opens(board, is_live, Part::Group(place), Knob::Commit)>{move || of_group(sink)}</p>
                <Knobs board is_live part=Part::Sink(place)/>
                {pins(board, is_live, Part::Sink(place))}
            </div>
        </div>
    }
    .into_any()
}

/// A dot for each consumer, hollow if no partition is left for it.
fn members(sizing: &Sizing, group: &Group) -> AnyView {
    let at_work = sizing.partitions_in_use();
    let dots = (0..group.consumers.min(CONSUMERS_DRAWN)).map(|number| {
        let is_idle = usize::from(number) >= at_work;
        view! { <i class:is-idle=is_idle></i> }
    });
    view! { <h3>{group.name.clone()}</h3><span aria-hidden="true">{dots.collect_view()}</span> }.into_any()
}

fn speed(sizing: &Sizing, group: &Group) -> AnyView {
    words::speed(&counted(sizing.consumer_speed(group))).into_any()
}

fn sink(sizing: &Sizing, group: &Group) -> AnyView {
    let kind = sizing.workload.reader(&group.name).sink.word();
    view! { <b>{kind}</b> ": " <span class="design-fact">{sizing.delivery(group)}</span> }.into_any()
}
