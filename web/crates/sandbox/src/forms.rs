//! The actions that need more than a button: sending a record, and naming a topic.

use kafka_lab_model::ids::{ProducerIndex, TopicName};
use kafka_lab_play::actions::menu::unused_topic_name;
use kafka_lab_sim::world::World;
use leptos::prelude::*;
use web_sys::SubmitEvent;

use super::state::Sandbox;
use super::words::forms as words;
use web_widgets::terminal::said_of;

const ROUND_TRIP_MS: i64 = 200;

/// Turns a form's fields into a script's line, or says what to correct.
type WriteLine = dyn Fn([String; 3]) -> Result<String, String>;

pub(super) fn send_record(sandbox: Sandbox, world: &World, id: ProducerIndex) -> Option<AnyView> {
    let producer = world.producers.get(&id).filter(|it| !it.ended && world.handler_with(id).is_none())?;
    let topic = producer.traffic().map(|traffic| traffic.to.topic).or_else(|| world.user_topics().first().copied())?;
    let fields = [(words::TOPIC, topic.to_string()), (words::KEY, String::new()), (words::VALUE, String::new())];
    let name = world.names().resolve(id);
    let line = move |[topic, key, value]: [String; 3]| {
        topic_name(topic.trim())?;
        Ok(format!("send {name} key={} value={} topic={}", quoted(&key), quoted(&value), topic.trim()))
    };
    Some(form(sandbox, fields, words::SEND, Box::new(line)))
}

pub(super) fn new_topic(sandbox: Sandbox, world: &World) -> AnyView {
    let fields = [
        (words::NAME, unused_topic_name(world).unwrap_or_default().to_owned()),
        (words::PARTITIONS, "3".to_owned()),
        (words::REPLICAS, world.brokers.len().min(3).to_string()),
    ];
    let line = move |values| topic_line(sandbox.session.read_untracked().live().world(), &values);
    form(sandbox, fields, words::CREATE, Box::new(line))
}

/// For a topic that exists, the same line would add partitions.
fn topic_line(world: &World, values: &[String; 3]) -> Result<String, String> {
    let [name, partitions, replicas] = values.each_ref().map(|value| value.trim());
    if world.user_topics().contains(&topic_name(name)?) {
        return Err(words::topic_exists(name));
    }
    let count = |field, text: &str| text.parse::<u32>().ok().filter(|it| *it > 0).ok_or_else(|| words::no_count(field));
    let (partitions, replicas) = (count(words::PARTITIONS, partitions)?, count(words::REPLICAS, replicas)?);
    Ok(format!("topic {name} partitions={partitions} replication.factor={replicas}"))
}

fn topic_name(text: &str) -> Result<TopicName, String> {
    TopicName::handle(text).ok_or_else(|| words::BAD_TOPIC_NAME.to_owned())
}

/// An empty field is a null.
fn quoted(text: &str) -> String {
    if text.is_empty() { "null".to_owned() } else { format!("\"{}\"", text.replace('\\', "\\\\").replace('"', "\\\"")) }
}

/// It stays open, with what was typed, if its line is invalid or refused.
fn form(sandbox: Sandbox, fields: [(&'static str, String); 3], action: &'static str, line: Box<WriteLine>) -> AnyView {
    let (fields, error) = (fields.map(|(label, value)| (label, RwSignal::new(value))), RwSignal::new(String::new()));
    let submit = move |event: SubmitEvent| {
        event.prevent_default();
        let line = match line(fields.map(|(_, value)| value.get())) {
            Ok(line) => line,
            Err(problem) => return error.set(problem),
        };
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

#[cfg(test)]
mod tests {
    use super::*;
    use crate::session::Session;
    use crate::words::STARTS;

    #[test]
    fn a_new_topic_is_created_as_typed_or_the_wrong_field_is_named() {
        let session = Session::start(STARTS[0].script, None);
        let line = |values: [&str; 3]| topic_line(session.live().world(), &values.map(str::to_owned));
        assert_eq!(line([" invoices ", "2", "3"]), Ok("topic invoices partitions=2 replication.factor=3".into()));
        assert_eq!(line(["orders", "8", "1"]), Err(words::topic_exists("orders")));
        for name in ["", "bad name", "a; crash 1", ".."] {
            assert_eq!(line([name, "1", "1"]), Err(words::BAD_TOPIC_NAME.into()));
        }
        assert_eq!(line(["invoices", "0", "1"]), Err(words::no_count(words::PARTITIONS)));
        assert_eq!(line(["invoices", "1", "two"]), Err(words::no_count(words::REPLICAS)));
    }
}
