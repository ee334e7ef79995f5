//! A challenge's actions, in a popover at the thing that they are done to.

use kafka_lab_sim::world::World;
use kafka_lab_view::actions::{self, Action, Target};
use kafka_lab_view::frame::Frame;
use leptos::prelude::*;

use super::targets::target_of;
use super::{Acting, act_button};
use crate::popover::{Anchor, Kind, close, focused_shape, popover};
use web_drawing::stage::Subject;
use web_platform::lists::unique;
use web_platform::words::acting as words;
use web_playback::run::lab::Lab;

/// Whether a click on it opens its actions. Records and marks explain themselves instead.
pub fn has_menu(lab: Lab, subject: &Subject) -> bool {
    let is_actor = matches!(subject, Subject::Tape(_) | Subject::Actor(_) | Subject::Link(_) | Subject::Message(_));
    (is_actor || matches!(subject, Subject::Isr | Subject::Knob(_)))
        && untrack(|| lab.has_acts_at_hand.get() && lab.playback.picture().is_none_or(|picture| !picture.is_recorded))
}

#[component]
pub(super) fn Menu(acting: Acting) -> impl IntoView {
    let (lab, anchor): (Lab, Anchor) = (acting.lab, RwSignal::new_local(None));
    Effect::new(move |_| {
        anchor.set(lab.playback.selected.get().filter(|subject| has_menu(lab, subject)).and_then(|_| focused_shape()));
    });
    view! { {move || anchor.get().and_then(|_| untrack(|| opened(acting, anchor)))} }
}

fn opened(acting: Acting, anchor: Anchor) -> Option<AnyView> {
    let (lab, subject) = (acting.lab, acting.lab.playback.selected.get()?);
    // What is possible depends on how the previous action ends.
    lab.finish_act();
    let frame = lab.playback.plain_frame();
    let who = target_of(&subject, &frame)?;
    let name = who.name(&frame);
    let acts = acting.possible(None, |frame, world| acts_of(acting, &name, who, frame, world));
    let nothing = acts.is_empty().then(|| view! { <p class="note">{words::NOTHING}</p> });
    let buttons = acts.into_iter().map(|act| act_button(lab, act, move |_| close(anchor))).collect_view();
    let body = view! { <div class="choices">{buttons} {nothing}</div> }.into_any();
    let kind = if matches!(subject, Subject::Tape(_)) { Kind::Beside } else { Kind::Dialog };
    Some(popover(anchor, kind, frame.names.resolve(name), body, None))
}

fn acts_of(acting: Acting, name: &str, who: Target, frame: &Frame, world: &World) -> Vec<Action> {
    let has_faults = !acting.is_listed() && !matches!(who, Target::Consumer(_));
    let faults = if has_faults { actions::faults(who, frame, world) } else { Vec::new() };
    let own = acting.everyday(frame, world).into_iter().filter(|action| action.owner == name);
    unique(own.chain(faults), |a: &Action, b: &Action| a.label == b.label)
}
