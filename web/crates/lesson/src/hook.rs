//! What opens a scene: the same run in worlds that differ by one command, and one button.

use kafka_lab_content::picture::Pacing;
use kafka_lab_model::ids::ProducerIndex;
use kafka_lab_model::rules::partition_for_key::{murmur2, partition_for_key, to_positive};
use kafka_lab_sim::command::Command;
use kafka_lab_view::words::counted;
use leptos::prelude::*;

use super::explanation::Explanation;
use super::prose::spans;
use super::storyboard::of_opener;
use super::wires::Wires;
use web_platform::content::{HookText, PictureText, WorldText};
use web_platform::dom::bounds_of;
use web_platform::events::use_window_event;
use web_platform::words::{compare as compare_words, hook as words};
use web_playback::player::clock::HOOK_SPEED;
use web_playback::player::{KeyAction, Moment, Playback};
use web_playback::run::lab::Lab;
use web_widgets::compare::Compared;
use web_widgets::lesson_close_up::stage_or_close_up;
use web_widgets::scroll::look_at;
use web_widgets::stage::Stage;
use web_widgets::transport::asked_by;

/// The worlds share their proportions, so that their logs line up.
fn share_storyboard(hook: &HookText, worlds: &[World]) {
    let panels: Vec<_> = worlds.iter().flat_map(|world| of_opener(hook, &world.lab.lesson())).collect();
    worlds.iter().for_each(|world| world.lab.playback.storyboard.set_value(panels.clone()));
}

/// The button, and the worlds together, so that their tapes can be compared offset by offset. They stand still until it
/// is pressed, and say what came of it when all has happened.
pub fn hook_stage(hook: &HookText) -> AnyView {
    if hook.wires {
        return view! { <Wires button=hook.button.clone()/> }.into_any();
    }
    let worlds: Vec<World> = hook.worlds.iter().map(|world| World::new(hook, world)).collect();
    if let (Some(key), Some(world)) = (&hook.key, worlds.first()) {
        return typed_key(key, &hook.button, world);
    }
    share_storyboard(hook, &worlds);
    let all: Vec<_> = worlds.iter().map(|world| (world.lab, world.press)).collect();
    let at_first = worlds.iter().take_while(|world| world.text.button.is_none()).count();
    let (count, pressed) = (RwSignal::new(at_first), StoredValue::new(all));
    // The label of the world that follows, once those before it have played.
    let labels: Vec<_> = worlds.iter().map(|world| world.text.button.clone()).collect();
    let next = Memo::new(move |_| {
        let is_over = pressed.read_value().iter().take(count.get()).all(|(lab, _)| lab.playback.is_at_end());
        labels.get(count.get()).cloned().flatten().filter(|_| is_over)
    });
    let press = move |_| {
        let first = if next.get_untracked().is_some() { std::mem::replace(&mut *count.write(), usize::MAX) } else { 0 };
        for (lab, press) in pressed.get_value().into_iter().take(count.get_untracked()).skip(first) {
            lab.playback.seek(press);
            lab.playback.play();
        }
        // On a narrow screen the worlds are below the button.
        if bounds_of(".hook").is_some_and(|column| column.left() <= 1.0) {
            look_at(".hook-controls", ".hook-worlds");
        }
    };
    // Off the screen nothing turns: what has no room there is over when the others are.
    Effect::new(move |_| {
        pressed.with_value(|worlds| {
            let playbacks = || worlds.iter().take(at_first).map(|(lab, _)| lab.playback);
            if playbacks().any(Playback::is_at_end) {
                let waiting = playbacks().filter(|playback| !playback.in_sight.get() && !playback.is_at_end());
                waiting.for_each(|playback| playback.seek(playback.end().get_untracked()));
            }
        });
    });
    let comparing = RwSignal::new(false);
    let pair: Vec<(String, Lab)> = worlds.iter().map(|world| (world.text.name.clone(), world.lab)).collect();
    // A comparison only draws logs.
    let compare = (pair.len() == 2 && hook.picture.view.close_up().is_none()).then(|| {
        use_window_event(leptos::ev::keydown, move |event| {
            if asked_by(&event) == Some(KeyAction::Compare) && count.get_untracked() > 1 {
                comparing.update(|comparing| *comparing = !*comparing);
            }
        });
        view! {
            <button class="button-plain" type="button" aria-keyshortcuts="C" on:click=move |_| comparing.set(true)
                hidden=move || { count.get() < 2 }>
                {compare_words::COMPARE}
            </button>
        }
    });
    let (pair, is_flat, button) = (<[_; 2]>::try_from(pair).ok(), hook.is_flat, hook.button.clone());
    let shown = move || match pair.clone().filter(|_| comparing.get()) {
        Some(labs) => view! { <Compared labs comparing/> }.into_any(),
        None => {
            let shown = worlds.iter().take(count.get()).map(World::view).collect_view();
            view! { <div class="hook-worlds" class:is-flat=is_flat>{shown}</div> }.into_any()
        }
    };
    view! {
        <section class="stage-column hook" aria-label=words::LABEL>
            // Above the worlds: it is in view wherever they begin to be.
            <p class="hook-controls" hidden=move || comparing.get()>
                <button class="button primary" class:is-next=move || next.read().is_some() type="button" on:click=press>
                    {move || next.get().unwrap_or_else(|| button.clone())}
                </button>
                {compare}
            </p>
            {move || shown()}
        </section>
    }
    .into_any()
}

/// A key that the learner types, and where a record with it goes.
fn typed_key(key: &str, button: &str, world: &World) -> AnyView {
    let lab = world.lab;
    let key = RwSignal::new(key.to_owned());
    let sent: RwSignal<Option<String>> = RwSignal::new(None);
    let send = move |event: leptos::ev::SubmitEvent| {
        event.prevent_default();
        let key = key.get_untracked();
        let producer = ProducerIndex(1);
        let record = Command::Send { producer, key: Some(key.clone()), value: Some(words::VALUE.to_owned()) };
        lab.act(&[record, Command::Wait { ms: 60 }]);
        sent.set(Some(key));
    };
    let partitions = lab.world().partitions().len();
    let way = move || sent.get().map(|key| hash_words(&key, u32::try_from(partitions).unwrap_or(1)));
    view! {
        <section class="stage-column hook" aria-label=words::TRY_KEY>
            <form class="hook-controls" on:submit=send>
                <label class="hook-key">
                    {words::KEY}
                    <input type="text" required maxlength="40" autocomplete="off" prop:value=key
                        on:input=move |event| key.set(event_target_value(&event))/>
                </label>
                <button class="button primary" type="submit">{button.to_owned()}</button>
            </form>
            <p class="hook-outcome" role="status">{way}</p>
            <Stage playback=lab.playback/>
            <Explanation lab inside=None/>
        </section>
    }
    .into_any()
}

/// From the key to its partition.
fn hash_words(key: &str, partitions: u32) -> String {
    let hash = to_positive(murmur2(key.as_bytes()));
    let partition = partition_for_key(key.as_bytes(), partitions).unwrap_or(0);
    let hashed = format!("\u{201c}{key}\u{201d} has the hash {}.", counted(hash.into()));
    let remainder = format!("Divided by {partitions}, that leaves a remainder of {partition}");
    format!("{hashed} {remainder}, so partition {partition} gets the order.")
}

/// One of the worlds, with a run of its own.
struct World {
    text: WorldText,
    lab: Lab,
    press: Moment,
}

impl World {
    fn new(hook: &HookText, text: &WorldText) -> Self {
        let lab = Lab::new(&text.script);
        let press = Moment(lab.lesson().moment_of_mark(&hook.press).unwrap_or(0));
        lab.set_pacing(Pacing::of_opener(&hook.picture));
        lab.playback.keep_to(hook.terms);
        lab.playback.set_picture(Some(PictureText { step_start: press.0, ..hook.picture.clone() }));
        lab.playback.seek(press);
        lab.playback.set_speed(HOOK_SPEED);
        World { text: text.clone(), lab, press }
    }

    fn view(&self) -> AnyView {
        let (world, lab) = (self.text.clone(), self.lab);
        let is_over = Memo::new(move |_| lab.playback.is_at_end());
        let name = format!("{}: ", world.name.trim_end_matches('.'));
        let room = spans(&world.told);
        let outcome = move || {
            let named = view! { <span class="unseen">{name.clone()}</span> };
            is_over.get().then(|| view! { {named} {spans(&world.told)} })
        };
        view! {
            <div class="hook-world">
                <p class="hook-name">{world.name}</p>
                <div class="hook-told">
                    <p class="hook-outcome" role="status">{move || outcome()}</p>
                    // Keeps the place, however many lines it takes.
                    <p class="hook-room" aria-hidden="true">{room}</p>
                </div>
                {stage_or_close_up(lab)}
                <Explanation lab inside=None/>
            </div>
        }
        .into_any()
    }
}
