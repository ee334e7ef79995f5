//! Going back through an experiment, and on to its next timer.

use kafka_lab_sim::timeline::Run;
use kafka_lab_view::actions::Action;
use leptos::prelude::*;

use super::Handling;
use web_platform::late::chunk;
use web_platform::words::handling as words;
use web_playback::player::Moment;
use web_playback::run::lab::Lab;

chunk! { panels:
pub(super) fn controls(handling: Handling) -> AnyView {
    let lab = handling.lab;
    let moves = Signal::derive(move || vec![vec![lab.forked_at().unwrap_or(Moment::START)]]);
    (rewind(vec![lab], moves, None), wait(handling)).into_any()
}
}

/// The moments after `from` at which something can be seen, and then `to`.
fn stops_between(run: &Run, from: Moment, to: Moment) -> Vec<Moment> {
    let seen = (from.0..to.0.min(run.len())).filter(|index| !run.events()[*index].kind.is_bookkeeping());
    let mut stops = Vec::from_iter(seen.map(|index| Moment(run.next_boundary(index + 1)).min(to)).chain([to]));
    stops.dedup();
    stops
}

/// Each stop has a moment for every world. A world that has finished a move waits there for the others.
fn stops(labs: &[Lab], moves: &[Vec<Moment>]) -> Vec<Vec<Moment>> {
    // A world that has allowed no move still has its story's run.
    let end_of = |(lab, start): (&Lab, &Moment)| if lab.is_forked() { Moment(lab.run().len()) } else { *start };
    let ends = Vec::from_iter(labs.iter().zip(moves.first().into_iter().flatten()).map(end_of));
    let mut stops = Vec::from_iter(moves.first().cloned());
    for (from, to) in moves.iter().zip(moves.iter().skip(1).chain([&ends])) {
        let own = Vec::from_iter((0..labs.len()).map(|it| stops_between(&labs[it].run(), from[it], to[it])));
        let count = own.iter().map(Vec::len).max().unwrap_or(0);
        stops.extend((0..count).map(|index| Vec::from_iter(own.iter().map(|it| it[index.min(it.len() - 1)]))));
    }
    stops.dedup();
    stops
}

/// One scrubber for all of these worlds. `moves` has the moments at which each move began in them.
pub fn rewind(labs: Vec<Lab>, moves: Signal<Vec<Vec<Moment>>>, is_rewound: Option<RwSignal<bool>>) -> AnyView {
    let labs = StoredValue::new(labs);
    let stops = Memo::new(move |_| stops(&labs.read_value(), &moves.read()));
    let place = move || {
        let shown = Vec::from_iter(labs.read_value().iter().map(|lab| lab.playback.moment.get()));
        stops.read().partition_point(|stop| stop.iter().zip(&shown).any(|(stop, shown)| stop < shown)).to_string()
    };
    let seek = move |event| {
        let (index, stops) = (event_target_value(&event).parse().unwrap_or(0_usize), stops.get_untracked());
        let moments = stops.get(index).into_iter().flatten();
        labs.get_value().into_iter().zip(moments).for_each(|(lab, moment)| lab.playback.seek(*moment));
        is_rewound.inspect(|it| it.set(index + 1 < stops.len()));
    };
    view! {
        <input class="experiment-time" type="range" aria-label=words::REWIND
            max=move || stops.read().len().saturating_sub(1).to_string() prop:value=place on:input=seek/>
    }
    .into_any()
}

fn wait(handling: Handling) -> impl IntoView {
    let lab = handling.lab;
    let wait = Memo::new(move |_| {
        let timer_ms = lab.report().and_then(|it| it.wait_ms).filter(|_| lab.action_moment().0 == lab.run().len());
        let for_timer = timer_ms.map(Action::wait_for_timer);
        for_timer.or_else(|| handling.offer(|offer| offer.general().pop())?)
    });
    let press = move |_| wait.get_untracked().iter().for_each(|action| handling.take(action));
    let label = move || wait.get().map(|action| action.label);
    view! { <button class="button" type="button" hidden=move || label().is_none() on:click=press>{label}</button> }
}
