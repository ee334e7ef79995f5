//! A client's settings as a form, which types `redeploy` into the terminal.

use kafka_lab_analysis::queries::is_removed;
use kafka_lab_model::ids::GroupId;
use kafka_lab_picture::cluster::Entity;
use kafka_lab_play::actions::menu::settings;
use leptos::prelude::*;
use web_sys::SubmitEvent;

use super::words;
use crate::state::Sandbox;

/// A group's form shows the settings of its first running member.
pub(super) fn client_form(sandbox: Sandbox, entity: Entity) -> Option<AnyView> {
    let session = sandbox.session.read();
    let world = session.live().world();
    let (target, client) = match entity {
        Entity::Producer(id) if world.handler_with(id).is_none() => (id.to_string(), id.into()),
        Entity::Member(id) => (id.to_string(), id.into()),
        Entity::Group(id) => {
            let members = world.consumers.values().filter(|it| it.group() == GroupId::Named(id));
            (id.to_string(), members.min_by_key(|it| is_removed(it))?.id.into())
        }
        _ => return None,
    };
    let target = world.names().resolve(target);
    let fields: Vec<_> =
        settings::current(world, client).into_iter().map(|it| (StoredValue::new(it.value.clone()), it)).collect();
    let inputs = fields.iter().cloned().map(|(typed, setting)| {
        view! {
            <label>
                <span>
                    {setting.is_application.then_some(words::APPLICATION)}<span translate="no">{setting.name}</span>
                </span>
                <input value=setting.value maxlength="249" pattern="[\\w.:\\-]*" autocapitalize="off" spellcheck="false"
                    on:input=move |event| typed.set_value(event_target_value(&event))/>
            </label>
        }
    });
    let inputs = inputs.collect_view();
    let submit = move |event: SubmitEvent| {
        event.prevent_default();
        let changed = fields.iter().filter(|(typed, setting)| typed.get_value() != setting.value);
        let pairs = changed.map(|(typed, setting)| format!(" {}={}", setting.name, typed.get_value()));
        sandbox.run_in_free_tab(&format!("redeploy {target}{}", pairs.collect::<Vec<_>>().concat()));
        sandbox.popup.set(None);
    };
    let form = view! {
        <form class="live-form drill-settings" on:submit=submit>
            {inputs}
            <button class="button primary" type="submit">{words::REDEPLOY}</button>
        </form>
    };
    Some(form.into_any())
}
