//! The actions that need more than a button: sending a record, and naming a topic.

use kafka_lab_model::ids::ProducerIndex;
use kafka_lab_play::actions::menu::unused_topic_name;
use kafka_lab_sim::world::World;
use leptos::prelude::*;
use web_sys::SubmitEvent;

use super::state::Sandbox;
use super::words::forms as words;
use web_widgets::terminal::said_of;

const ROUND_TRIP_MS: i64 = 200;

pub(super) fn send_record(sandbox: Sandbox, world: &World, id: ProducerIndex) -> Option<AnyView> {
    let producer = world.producers.get(&id).filter(|it| !it.ended && world.handler_with(id).is_none())?;
    let topic = producer.traffic().map(|traffic| traffic.to.topic).or_else(|| world.user_topics().first().copied())?;
    let fields = [(words::TOPIC, topic.to_string()), (words::KEY, String::new()), (words::VALUE, String::new())];
    let name = world.names().resolve(id);
    let line = move |[topic, key, value]: [String; 3]| {
        format!("send {name} key={} value={} topic={}", quoted(&key), quoted(&value), topic.trim())
    };
    Some(form(sandbox, fields, words::SEND, Box::new(line)))
}

pub(super) fn new_topic(sandbox: Sandbox, world: &World) -> AnyView {
    let fields = [
        (words::NAME, unused_topic_name(world).unwrap_or_default().to_owned()),
        (words::PARTITIONS, "3".to_owned()),
        (words::REPLICAS, world.brokers.len().min(3).to_string()),
    ];
    let line = |values: [String; 3]| {
        let [name, partitions, replicas] = values.each_ref().map(|value| value.trim());
        format!("topic {name} partitions={partitions} replication.factor={replicas}")
    };
    form(sandbox, fields, words::CREATE, Box::new(line))
}

/// An empty field is a null.
fn quoted(text: &str) -> String {
    if text.is_empty() { "null".to_owned() } else { format!("\"{}\"", text.replace('\\', "\\\\").replace('"', "\\\"")) }
}

/// It stays open, with what was typed, if its line is invalid or refused.
fn form(
    sandbox: Sandbox,
    fields: [(&'static str, String); 3],
    action: &'static str,
    line: Box<dyn Fn([String; 3]) -> String>,
) -> AnyView {
    let (fields, error) = (fields.map(|(label, value)| (label, RwSignal::new(value))), RwSignal::new(String::new()));
    let submit = move |event: SubmitEvent| {
        event.prevent_default();
        let line = line(fields.map(|(_, value)| value.get()));
        let parsed = sandbox.session.with(|it| it.live().script().parse_insertion(it.live().world().names(), &line));
        let commands: Vec<_> = parsed.script.commands().cloned().collect();
        match parsed.problems.first().map_or_else(|| sandbox.act(&commands), |problem| Err(said_of(problem))) {
            Ok(()) => {
                sandbox.status.set(super::words::echo(&line));
                sandbox.popup.set(None);
                // Otherwise a paused cluster would show no sign of it.
                if !sandbox.playing.get() {
                    sandbox.skip(ROUND_TRIP_MS);
                }
            }
            Err(reason) => error.set(reason),
        }
    };
    let inputs = fields.map(|(label, value)| {
        view! {
            <label>
                {label}
                <input value=value.get_untracked() maxlength="2000" autocapitalize="off" spellcheck="false"
                    on:input=move |event| value.set(event_target_value(&event))/>
            </label>
        }
    });
    view! {
        <form class="live-form" on:submit=submit>
            {inputs.collect_view()}
            <button class="button" type="submit">{action}</button>
            <p role="alert">{move || error.get()}</p>
        </form>
    }
    .into_any()
}
