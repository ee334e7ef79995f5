//! Changing something: each act forks the run at the moment that is shown. The lesson stays as it is.
//!
//! What clients do is always at hand. What can be done to a broker, a controller, a link, a message, the mark or the
//! rules is shown for one of them at a time: the one that is chosen on the stage, or here.

mod challenge;
mod menu;
pub mod targets;

use kafka_lab_content::model::ControlText;
use kafka_lab_sim::command::{Command, Schedule};
use kafka_lab_sim::timeline::first_difference;
use kafka_lab_sim::world::World;
use kafka_lab_view::actions::{self, Action, Target};
use kafka_lab_view::frame::Frame;
use kafka_lab_view::menu::parse_lines;
use leptos::html::Details;
use leptos::prelude::*;
use wasm_bindgen::JsCast;

use menu::Menu;
pub use menu::has_menu;
use targets::{has_knobs, subject_of, target_of};

use crate::acting::challenge::challenge_controls;
use crate::popover::focused_shape;
use crate::scroll::back_to_lesson;
use crate::shortcut::reveal;
use crate::terminal::TerminalView;
use web_drawing::sentence::{seconds, sentence};
use web_platform::dom::find;
use web_platform::late::Late;
use web_platform::lists::unique;
use web_platform::signals::on_change;
use web_platform::words::acting as words;
use web_playback::run::lab::{Lab, event_at};

/// An action's button.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Act {
    action: Action,
    /// The engine would do it now.
    is_possible: bool,
    /// It is only impossible while a reader or a follower waits for records.
    waits_for_reply: bool,
}

/// A challenge's own button. The content compiler has read its script.
fn listed(lab: Lab, ControlText { who, does, script }: ControlText) -> Action {
    let statements = untrack(|| parse_lines(&lab.run().scenario(), &lab.world(), &script)).unwrap_or_default();
    Action { statements, ..Action::on(&who, &does, Vec::new()) }
}

/// A command with what comes of it, where messages arrive by themselves.
pub(crate) fn with_what_comes(lab: Lab, command: Command) -> Vec<Command> {
    [command].into_iter().chain(what_comes(lab)).collect()
}

/// Time for what comes of a command, where messages arrive by themselves.
pub(crate) fn what_comes(lab: Lab) -> Option<Command> {
    let by_itself = untrack(|| lab.world()).schedule == Schedule::Automatic;
    by_itself.then_some(actions::WHAT_COMES)
}

/// What one actor can do, in a row. As long as that stays the same its buttons do, and the focus in them.
#[component]
fn Row(lab: Lab, acts: Memo<Vec<Act>>, who: String) -> impl IntoView {
    let name = who.clone();
    let own = Memo::new(move |_| {
        acts.with(|acts| acts.iter().filter(|act| act.action.owner == who).cloned().collect::<Vec<_>>())
    });
    // A button that was pressed by keyboard may go away. Then the first one of its row gets the focus.
    let (row, has_keyboard) = (NodeRef::<leptos::html::Div>::new(), StoredValue::new(false));
    Effect::new(move |_| {
        own.with(|_| ());
        if let Some(row) = row.get_untracked().filter(|_| has_keyboard.get_value()) {
            request_animation_frame(move || _ = has_keyboard.try_set_value(keep_focus(&row)));
        }
    });
    // A message that waits to be delivered is what comes next.
    let delivers = |act: &Act| matches!(act.action.command(), Some(Command::Deliver { .. }));
    let is_message = own.with_untracked(|own| own.iter().any(delivers));
    if is_message && lab.has_acts_at_hand.get_untracked() {
        row.on_load(|row| request_animation_frame(move || reveal(&row)));
    }
    let pressed = move |event: &web_sys::MouseEvent| has_keyboard.set_value(event.detail() == 0);
    let buttons = move || own.get().into_iter().map(|act| act_button(lab, act, pressed)).collect_view();
    view! {
        <div class="acts-row" class:acts-message=is_message role="group" aria-label=name.clone() node_ref=row>
            <span class="acts-who">{web_drawing::sentence::unbroken(&name)}</span>
            {move || buttons()}
        </div>
    }
}

fn act_button(lab: Lab, act: Act, pressed: impl Fn(&web_sys::MouseEvent) + 'static) -> AnyView {
    let Act { action: Action { label, name, statements: commands, .. }, is_possible, waits_for_reply } = act;
    let run = untrack(|| lab.run());
    // So that it can be typed, too.
    let typed = match is_possible || !waits_for_reply {
        true => commands.iter().map(|command| run.end().names().resolve(command)).collect::<Vec<_>>().join(", then "),
        false => words::WAITS.to_owned(),
    };
    // Pressed twice, it may have been done already.
    let act = move |event: web_sys::MouseEvent| {
        pressed(&event);
        lab.finish_act();
        if lab.can(&commands).is_ok() {
            lab.act(&commands);
        }
    };
    view! {
        <button class="button" type="button" aria-label=name title=typed disabled=!is_possible on:click=act>
            {label}
        </button>
    }
    .into_any()
}

/// Catches a focus that has fallen to the page. Returns false once the reader has moved on.
fn keep_focus(row: &web_sys::Element) -> bool {
    if let Some(focused) = document().active_element().filter(|element| element.tag_name() != "BODY") {
        return row.contains(Some(&focused));
    }
    let first = row.query_selector("button:enabled").ok().flatten();
    first.is_none_or(|button| button.unchecked_into::<web_sys::HtmlElement>().focus().is_ok())
}

/// What can be done here, and, once something was, how the run now differs from what it was forked from. `children`
/// stand under it.
#[component]
pub(crate) fn ActingPanel(lab: Lab, back_label: &'static str, children: Children) -> impl IntoView {
    view! {
        <div class="acting">
            <Show when=move || has_left(lab)><Forked lab back_label/></Show>
            <Show when=move || !lab.has_acts_at_hand.get()><Folded lab/></Show>
            {children()}
        </div>
    }
}

/// What can be done, once it is unfolded.
#[component]
fn Folded(lab: Lab) -> impl IntoView {
    let is_open = RwSignal::new(false);
    let acting = Acting::new(lab, is_open, Vec::new());
    let list: NodeRef<Details> = NodeRef::new();
    // Who begins a run of their own wants to change something.
    on_change(move || lab.forked_at().is_some(), move |has_left| _ = has_left.then(|| is_open.set(true)));
    view! {
        <details class="acts" node_ref=list open=move || is_open.get()
            on:toggle=move |_| is_open.set(list.get_untracked().is_some_and(|list| list.open()))>
            <summary>{words::LABEL}</summary>
            <div class="acts-list">
                <Acts acting/>
                <Show when=move || lab.can_undo()>
                    <button class="button-plain" type="button" on:click=move |_| lab.undo()>{words::UNDO}</button>
                </Show>
            </div>
            <TerminalView lab what_comes/>
        </details>
    }
}

/// What can be done, beside what is to be reached by it.
#[component]
pub fn ActsAtHand(lab: Lab, controls: Vec<ControlText>) -> impl IntoView {
    let listed = controls.into_iter().map(|control| listed(lab, control)).collect();
    let acting = Acting::new(lab, RwSignal::new(true), listed);
    // A challenge that was recorded in the sandbox is solved with the sandbox's menus.
    let has_menus = Memo::new(move |_| lab.playback.picture().is_some_and(|picture| picture.is_recorded));
    let controls = move || match has_menus.get() {
        true => view! { <Late class="acts-list menus-late" part=move || challenge_controls(lab)/> }.into_any(),
        false => view! { <div class="acts-list"><Acts acting/><Menu acting/></div> }.into_any(),
    };
    view! {
        <div class="acts acts-at-hand" role="group" aria-label=words::LABEL>
            {move || controls()}
            <TerminalView lab what_comes/>
        </div>
    }
}

/// The buttons for what was chosen may be below the window.
fn reveal_chosen() {
    find(".acts-at-hand .acts-more > :last-child").inspect(reveal);
}

/// A handle that is copied freely.
#[derive(Clone, Copy)]
struct Acting {
    lab: Lab,
    /// What is folded away asks nothing of the engine, frame for frame.
    is_open: RwSignal<bool>,
    /// Who is acted upon, besides clients.
    who: RwSignal<Option<Target>>,
    /// A challenge's own buttons, which replace all others.
    listed: StoredValue<Vec<Action>>,
}

impl Acting {
    fn new(lab: Lab, is_open: RwSignal<bool>, listed: Vec<Action>) -> Self {
        let who = RwSignal::new(None);
        Effect::new(move |_| {
            if let Some(subject) = lab.playback.selected.get() {
                let is_in_menu = has_menu(lab, &subject) && focused_shape().is_some();
                let chosen = target_of(&subject, &lab.playback.frame.get_untracked())
                    .filter(|target| !is_in_menu && !matches!(target, Target::Consumer(_)));
                let is_told = |who: &Target| who.term().is_none_or(|term| lab.playback.knows(term));
                if chosen.filter(is_told).is_some_and(has_knobs) {
                    is_open.set(true);
                }
                who.set(chosen);
            }
        });
        Acting { lab, is_open, who, listed: StoredValue::new(listed) }
    }

    fn is_listed(self) -> bool {
        !self.listed.read_value().is_empty()
    }

    fn everyday(self, frame: &Frame, world: &World) -> Vec<Action> {
        if self.is_listed() { self.listed.get_value() } else { actions::everyday(frame, world) }
    }

    /// Of these acts those that the engine would do. While an act is shown the list stays as it was: buttons that move
    /// can't be hit.
    fn possible(self, before: Option<&Vec<Act>>, acts: impl Fn(&Frame, &World) -> Vec<Action>) -> Vec<Act> {
        if !self.is_open.get() {
            return Vec::new();
        }
        if let Some(before) = before.filter(|_| self.lab.is_showing_act()) {
            return before.clone();
        }
        let world = self.lab.world();
        let (terms, is_listed) = (self.lab.playback.terms.get(), self.is_listed());
        let button = |action: Action| Act {
            is_possible: action.is_possible(&world),
            waits_for_reply: !is_listed && matches!(action.command(), None | Some(Command::Poll { .. })),
            action: action.with_names(&world),
        };
        let buttons = acts(&self.lab.playback.plain_frame(), &world).into_iter().map(button);
        // A reader or a follower that waits for records will ask again: its button keeps its place.
        let stays = |act: &Act| (act.is_possible || act.waits_for_reply) && act.action.is_explained(terms);
        buttons.filter(|act| is_listed || stays(act)).collect()
    }

    /// The stage shows who is chosen; who is chosen already no longer is.
    fn choose(self, who: Target) {
        let chosen = (self.who.get_untracked() != Some(who)).then_some(who);
        self.lab.playback.is_selected_to_act.set_value(true);
        self.lab.playback.selected.set(chosen.and_then(subject_of));
        self.who.set(chosen);
        request_animation_frame(reveal_chosen);
    }
}

#[component]
fn Acts(acting: Acting) -> impl IntoView {
    let everyday = Memo::new(move |before| acting.possible(before, |frame, world| acting.everyday(frame, world)));
    view! {
        <div class="acts-everyday"><Rows lab=acting.lab acts=everyday/></div>
        {(!acting.is_listed()).then(|| view! { <Faults acting/> })}
    }
}

#[component]
fn Faults(acting: Acting) -> impl IntoView {
    let faults = Memo::new(move |_| {
        // Another one may be chosen at any time.
        acting.possible(None, |frame, world| {
            acting.who.get().map(|who| actions::faults(who, frame, world)).unwrap_or_default()
        })
    });
    view! {
        <div class="acts-more">
            <Show when=move || acting.is_open.get()><Choice acting/></Show>
            <Rows lab=acting.lab acts=faults/>
            <Show when=move || is_of_nobody(acting.who.get()) && faults.with(Vec::is_empty)>
                <p class="note">{words::NOTHING}</p>
            </Show>
        </div>
    }
}

/// Whether something was chosen that has no buttons above, either.
fn is_of_nobody(who: Option<Target>) -> bool {
    who.is_some_and(|who| !matches!(who, Target::Producer(_)))
}

/// A row for each actor.
#[component]
fn Rows(lab: Lab, acts: Memo<Vec<Act>>) -> impl IntoView {
    // Two messages that say the same share a row.
    let actors = move || unique(acts.read().iter().map(|act| act.action.owner.clone()), String::eq);
    view! { <For each=actors key=String::clone let:who><Row lab acts who/></For> }
}

/// Whom one could act upon: one at a time.
#[component]
fn Choice(acting: Acting) -> impl IntoView {
    let frame = acting.lab.playback.frame;
    let knows = move |who: &Target| who.term().is_none_or(|term| acting.lab.playback.knows(term));
    let all = Memo::new(move |_| Target::all(&acting.lab.world()).into_iter().filter(knows).collect::<Vec<_>>());
    view! {
        <div class="acts-row acts-choice" role="group" aria-label=words::UPON>
            <span class="acts-who">{words::UPON}</span>
            <For each=move || all.get() key=|who| format!("{who:?}") let:who>
                <button class="button-plain" type="button" on:click=move |_| acting.choose(who)
                    aria-pressed=move || (acting.who.get() == Some(who)).to_string()>
                    {move || acting.lab.run().end().names().resolve(who.name(&frame.get_untracked()))}
                </button>
            </For>
        </div>
    }
}

/// A challenge is no run of the learner's own until something was done in it.
fn has_left(lab: Lab) -> bool {
    lab.is_forked() && (lab.can_undo() || !lab.has_acts_at_hand.get())
}

/// Where this run parted from the one it was forked from, what differs first, and the way back.
#[component]
fn Forked(lab: Lab, back_label: &'static str) -> impl IntoView {
    let from = move || match lab.forked_at() {
        Some(moment) => format!("{}{}.", words::FORKED, moment.0),
        None => words::OWN_SCRIPT.to_owned(),
    };
    let differs = move || {
        let (before, at) = (lab.compared_with()?, lab.forked_at()?);
        // A run that ended there says nothing of what would have come. In a challenge, the goals say what matters.
        if before.len() <= at.0 || lab.has_acts_at_hand.get() {
            return None;
        }
        let Some(difference) = first_difference(&before, &lab.run()) else { return Some(words::SAME.into_any()) };
        let differing = [(before, difference.left), (lab.run(), difference.right)];
        let differing = differing.map(|(run, id)| event_at(&run, id?).cloned());
        if differing.iter().flatten().any(|event| !lab.can_tell(event)) {
            return None;
        }
        let [left, right] = differing.map(|event| event.map(|event| (lab.story(&event), event.tick)));
        if let (Some((before, was)), Some((yours, is))) = (&left, &right)
            && before.to_string() == yours.to_string()
            && was != is
        {
            let times = format!("{} {}, {} {}.", words::YOURS_AT, seconds(*is), words::BEFORE_AT, seconds(*was));
            return Some(view! { {words::DIFFERS} {yours.to_string()} " " {times} }.into_any());
        }
        let said = match (left.map(|(story, _)| sentence(story)), right.map(|(story, _)| sentence(story))) {
            (None, Some(yours)) => view! { {words::DIFFERS} {yours} " " {words::NOT_BEFORE} }.into_any(),
            (Some(before), None) => view! { {words::NOT_YOURS} {before} }.into_any(),
            (before, yours) => view! { {words::DIFFERS} {yours} " " {words::BEFORE} {before} }.into_any(),
        };
        Some(said)
    };
    let compare = move |_| lab.compare(!untrack(|| lab.is_comparing()));
    view! {
        <div class="forked" role="status">
            <p><strong>{move || from()}</strong> " " {move || differs()}</p>
            <p class="forked-ways">
                <Show when=move || lab.compared_with().is_some()>
                    <button class="button" type="button" aria-keyshortcuts="C" on:click=compare
                        aria-pressed=move || lab.is_comparing().to_string()>
                        {words::COMPARE}
                    </button>
                </Show>
                <button class="button-plain" type="button" aria-keyshortcuts="F"
                    on:click=move |_| back_to_lesson(lab)>
                    {back_label}
                </button>
            </p>
        </div>
    }
}
