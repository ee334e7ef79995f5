//! Producers, with the defaults of their libraries (Kafka: `ProducerConfig.postProcessAndValidateIdempotenceConfigs`).

use super::Model;
use crate::command::{Acks, MAX_IN_FLIGHT};
use crate::design::{Design, Knob, Part, Producer};
use crate::facts::{Facts, ProducerFacts};
use crate::note::Notes;
use crate::subject::{Kind, Origin, Subject};
use crate::{Basis, Client, MAX_TOPICS, Message, Options, Topic, Version};

/// The key in the workload of `Brief::OWN`.
const KEY: &str = "entity";
const LIBRDKAFKA_IN_FLIGHT: u32 = 1_000_000;
/// Since this version, the Java client defaults to `acks=all` and idempotence (KIP-679).
const SAFE_DEFAULTS: Version = Version(3, 0);
pub(super) const ASSUMED: &str =
    "Producers are assumed to use keys and the Java client's defaults: acks=all, with idempotence.";

/// A subject for each producer, in the order of the facts.
pub(super) fn subjects(blank: &Topic, facts: &Facts, options: &Options, model: &mut Model) -> Vec<Subject> {
    if let Some(extra) = facts.producers.get(MAX_TOPICS) {
        model.notes.unread(extra.place, "There are too many producers, so the rest weren't read.");
    }
    let subject = |of: &ProducerFacts| {
        let client = options.client.unwrap_or(if of.is_librdkafka { Client::Librdkafka } else { Client::Java });
        let version = options.client_version.or(facts.client_versions.get(&of.place.source).copied());
        let text = match (client, version) {
            (Client::Librdkafka, _) => "librdkafka".to_owned(),
            (Client::Java, Some(version)) => format!("the Java client {version}"),
            (Client::Java, None) => format!("the Java client, {SAFE_DEFAULTS} or later (assumed)"),
        };
        let (mut topic, origins) = (blank.clone(), Vec::new());
        topic
            .assumed
            .push(format!("The riskiest producer is assumed to write to this topic, with keys, using {text}."));
        if model.environment.context.iter().all(|known| known.text != text) {
            model.environment.context.push(Message { location: of.place.locate(&model.files), text });
        }
        let mut subject = Subject::new(Kind::Producer, "a producer", topic, origins);
        read(&mut subject, of, client, version, &mut model.notes);
        subject
    };
    facts.producers.iter().take(MAX_TOPICS).map(subject).collect()
}

/// A design has one producer, so it gets the least safe.
pub(super) fn with_weakest(blank: &Topic, producers: &[Subject], facts: &Facts) -> Topic {
    let weakest = producers.iter().zip(&facts.producers).min_by_key(|(subject, of)| {
        let Producer { acks, idempotence, .. } = subject.topic.design.producer;
        let is_transactional = of.settings.contains_key("transactional.id");
        (acks != Acks::None, acks == Acks::All, idempotence, is_transactional, !of.is_librdkafka)
    });
    let mut topic = weakest.map_or(blank, |(subject, _)| &subject.topic).clone();
    topic.assumed.extend(weakest.is_none().then(|| ASSUMED.to_owned()));
    topic
}

/// Kafka writes its internal topics itself, whatever the clients' settings are.
pub(super) fn of_internal_topics() -> Producer {
    Producer { key: Some(KEY.to_owned()), ..Producer::default() }
}

fn read(subject: &mut Subject, of: &ProducerFacts, client: Client, version: Option<Version>, notes: &mut Notes) {
    let Subject { topic: Topic { design, .. }, origins, idempotence_fixes, .. } = subject;
    let fact = |knob: Knob| of.settings.get(knob.name());
    let is_transactional = of.settings.contains_key("transactional.id");
    let is_old_java = client == Client::Java && version.is_some_and(|version| version < SAFE_DEFAULTS);
    if client == Client::Java && matches!(version, Some(Version(3, 0 | 1))) && !is_transactional {
        notes.at(of.place, "Clients 3.0.0 and 3.1.0 are idempotent only with enable.idempotence=true (KAFKA-13598).");
    }
    let (is_known, remark) = match client {
        Client::Librdkafka => (of.is_certain, "librdkafka's default"),
        Client::Java => (of.is_certain && version.is_some(), "this Java client's default"),
    };
    let basis = if is_known { Basis::Default } else { Basis::Assumed };
    design.producer.idempotence = is_transactional || (client == Client::Java && !is_old_java);
    for &knob in Part::Producer.knobs() {
        let stated = fact(knob).map(|it| Origin::of(knob, it, super::set(design, (Part::Producer, knob), it, notes)));
        if matches!(knob, Knob::Acks | Knob::Idempotence) {
            // Transactions need both, in every version.
            let basis = if is_transactional { Basis::Default } else { basis };
            let origin = stated.unwrap_or(Origin { remark: Some(remark), ..Origin::new(knob, basis, Some(of.place)) });
            origins.push(Origin { sites: of.settings.site(knob.name()).cloned().into_iter().collect(), ..origin });
        }
    }
    let Design { producer, .. } = design;
    if is_old_java {
        // An old client logs its default of acks=1 even when idempotence overrides it.
        let is_default = fact(Knob::Acks).is_none();
        producer.acks = match producer.idempotence {
            true if producer.acks == Acks::Leader && version < Some(Version(2, 5)) => Acks::All,
            false if is_default => Acks::Leader,
            _ => producer.acks,
        };
    }
    if client == Client::Librdkafka && !producer.idempotence && fact(Knob::MaxInFlight).is_none() {
        producer.max_in_flight = LIBRDKAFKA_IN_FLIGHT;
    }
    let no_retries = of.settings.get("retries").filter(|retries| retries.value == "0");
    let too_many = fact(Knob::MaxInFlight).filter(|_| producer.max_in_flight > MAX_IN_FLIGHT);
    let switch = origins.iter().find(|origin| origin.knob == Knob::Idempotence && !producer.idempotence);
    idempotence_fixes.extend(switch.map(|origin| (origin.clone(), "true")));
    idempotence_fixes.extend(too_many.map(|fact| (Origin::of(Knob::MaxInFlight, fact, true), "5")));
    let retries = no_retries.map(|fact| Origin::of(Knob::Idempotence, &fact.clone().named("retries"), true));
    idempotence_fixes.extend(retries.map(|origin| (origin, "2147483647")));
    let obstacle = too_many.or(fact(Knob::Acks).filter(|_| producer.acks != Acks::All)).or(no_retries);
    if let Some(obstacle) = obstacle.filter(|_| producer.idempotence) {
        producer.idempotence = false;
        let is_refused = too_many.is_some() || is_transactional || fact(Knob::Idempotence).is_some();
        let refused = "Kafka 4 refuses this setting together with idempotence, so idempotence is shown as off.";
        notes.at(obstacle.place, if is_refused { refused } else { "This setting also turns idempotence off." });
        origins.retain(|origin| origin.knob != Knob::Idempotence);
        // The fix for weak acks restores idempotence, so that needs no second finding.
        if producer.acks == Acks::All {
            let remark = Some("this line rules out idempotence");
            origins.push(Origin { remark, ..Origin::new(Knob::Idempotence, Basis::Stated, Some(obstacle.place)) });
        }
    }
    if let Some(origin) = origins.iter_mut().find(|origin| origin.knob == Knob::Idempotence && no_retries.is_some()) {
        origin.remark = Some("with retries=0, the application has to resend failed records itself");
    }
}
