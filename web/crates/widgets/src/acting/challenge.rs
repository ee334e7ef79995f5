//! The sandbox's menus as a challenge's controls, so that learners can do whatever their teacher did.

use kafka_lab_sim::command::Command;
use kafka_lab_sim::world::World;
use kafka_lab_view::frame::TapeId;
use kafka_lab_view::menu::{Item, Row, Target, menu, parse_lines, possible_menu, words};
use leptos::prelude::*;

use crate::menu::menu_row;
use web_drawing::cluster::Entity;
use web_drawing::stage::Subject;
use web_platform::focus::catch_focus;
use web_platform::late::chunk;
use web_playback::run::lab::Lab;

const WAITS_S: [u32; 3] = [1, 10, 30];

chunk! { sandbox:
pub(crate) fn challenge_controls(lab: Lab) -> AnyView {
    view! { <Controls lab/> }.into_any()
}
}

#[component]
fn Controls(lab: Lab) -> impl IntoView {
    let target = RwSignal::new(None::<Target>);
    Effect::new(move |_| {
        if let Some(entity) = lab.playback.selected.get().and_then(entity_of) {
            target.set(Some(Target::Entity(entity)));
        }
    });
    // The menus don't change while the run plays.
    let resting_at = Memo::new(move |last: Option<&_>| match last {
        Some(last) if lab.playback.playing.get() => *last,
        _ => (lab.branch(), lab.playback.moment.get()),
    });
    let world = move || resting_at.with(|(branch, moment)| lab.run_of(*branch).world_at(moment.0));
    let targets = Memo::new(move |_| targets(&world()));
    let option = move |(own, title): (Target, String)| {
        view! { <option value=title.clone() prop:selected=move || target.get() == Some(own)>{title.clone()}</option> }
    };
    let choose = move |event| {
        let title = event_target_value(&event);
        target.set(targets.get_untracked().into_iter().find(|(_, other)| *other == title).map(|(target, _)| target));
    };
    let rows = move || {
        let rows = possible_menu(&untrack(|| lab.run()).scenario(), &world(), target.get()?).rows;
        let choose = move |item: &Item| act(lab, item);
        Some(rows.into_iter().map(|row| menu_row(Row { note: None, ..row }, choose)).collect_view())
    };
    let waits = WAITS_S.map(|seconds| {
        let wait = move |_| lab.act(&[Command::Wait { ms: seconds * 1_000 }]);
        view! { <button class="button" type="button" on:click=wait>{words::wait(seconds)}</button> }
    });
    view! {
        <fieldset class="acts-everyday"><legend>{words::CLOCK_IS_STOPPED}</legend>{waits.collect_view()}</fieldset>
        <div class="acts-more">
            <select class="button" aria-label=words::TARGET on:change=choose>
                <option value="">{words::CHOOSE_TARGET}</option>
                {move || targets.get().into_iter().map(option).collect_view()}
            </select>
            {move || rows()}
        </div>
    }
}

fn act(lab: Lab, item: &Item) {
    lab.finish_act();
    let commands = untrack(|| parse_lines(&lab.run().scenario(), &lab.world(), &item.script));
    if let Some(commands) = commands.filter(|commands| item.is_current != Some(true) && lab.can(commands).is_ok()) {
        lab.act(&commands);
        lab.finish_act();
        catch_focus(".menus-late select");
    }
}

fn targets(world: &World) -> Vec<(Target, String)> {
    let entities = (world.brokers.keys().copied().map(Entity::Broker))
        .chain(world.controllers.keys().copied().map(Entity::Controller))
        .chain(world.producers.keys().copied().map(Entity::Producer))
        .chain(world.groups().into_iter().map(Entity::Group))
        .chain(world.consumers.keys().copied().map(Entity::Member))
        .chain(world.partitions_of_users().into_iter().map(Entity::Partition));
    let others = [Target::Cluster, Target::NewBroker, Target::NewTopic, Target::NewProducer, Target::NewGroup];
    entities.map(Target::Entity).chain(others).map(|target| (target, menu(world, target).title)).collect()
}

fn entity_of(subject: Subject) -> Option<Entity> {
    match subject {
        Subject::Actor(node) => Some(node.into()),
        Subject::Tape(TapeId::Partition(id)) => Some(Entity::Partition(id)),
        _ => None,
    }
}
