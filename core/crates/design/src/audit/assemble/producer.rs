//! The one producer of a design (Kafka: `ProducerConfig.postProcessAndValidateIdempotenceConfigs`).

use crate::audit::Topic;
use crate::audit::facts::{Facts, ProducerFacts};
use crate::audit::note::Notes;
use crate::command::{Acks, MAX_IN_FLIGHT};
use crate::design::{Design, Knob, Part, Producer};

/// The key in the workload of `Brief::OWN`.
const KEY: &str = "entity";
const LIBRDKAFKA_IN_FLIGHT: u32 = 1_000_000;

/// Of several producers, the least safe is used.
pub(super) fn add(topic: &mut Topic, facts: &Facts, notes: &mut Notes) {
    let all: Vec<_> = facts.producers.iter().map(|of| (of, read(of, notes))).collect();
    let is_transactional = |of: &ProducerFacts| of.settings.contains_key("transactional.id");
    let weakest = all.iter().min_by_key(|(of, Producer { acks, idempotence, .. })| {
        (*acks != Acks::None, *acks == Acks::All, *idempotence, is_transactional(of), !of.is_librdkafka)
    });
    let assumed = match weakest {
        Some((of, producer)) => {
            let differs =
                |other: &Producer| Producer { partitioner: producer.partitioner, ..other.clone() } != *producer;
            if all.iter().any(|(of, other)| !is_transactional(of) && differs(other)) {
                notes.at(of.place, "The producers differ. This one is used, because it is the riskiest.");
            }
            topic.design.producer = producer.clone();
            let client = if of.is_librdkafka { "librdkafka" } else { "the Java client, 4.0 or later" };
            format!("The producer in the input is assumed to write to this topic, with keys, using {client}.")
        }
        None => "Producers are assumed to use keys and the Java client's defaults: acks=all, with idempotence.".into(),
    };
    topic.assumed.push(assumed);
    topic.design.producer.key = Some(KEY.to_owned());
}

/// Kafka writes its internal topics itself, whatever the clients' settings are.
pub(super) fn of_internal_topics() -> Producer {
    Producer { key: Some(KEY.to_owned()), ..Producer::default() }
}

fn read(of: &ProducerFacts, notes: &mut Notes) -> Producer {
    let mut design = Design::default();
    let is_transactional = of.settings.contains_key("transactional.id");
    design.producer.idempotence = !of.is_librdkafka || is_transactional;
    for &knob in Part::Producer.knobs() {
        if let Some(said) = of.settings.get(knob.name()) {
            super::set(&mut design, (Part::Producer, knob), said, notes);
        }
    }
    let (mut producer, said) = (design.producer, |knob: Knob| of.settings.get(knob.name()));
    if of.is_librdkafka && !producer.idempotence && said(Knob::MaxInFlight).is_none() {
        producer.max_in_flight = LIBRDKAFKA_IN_FLIGHT;
    }
    let no_retries = of.settings.get("retries").filter(|retries| retries.value == "0");
    if let Some(retries) = no_retries {
        notes.at(retries.place, "The canvas doesn't model retries=0, so findings about retries don't apply.");
    }
    let too_many = said(Knob::MaxInFlight).filter(|_| producer.max_in_flight > MAX_IN_FLIGHT);
    let obstacle = too_many.or(said(Knob::Acks).filter(|_| producer.acks != Acks::All)).or(no_retries);
    if let Some(obstacle) = obstacle.filter(|_| producer.idempotence) {
        producer.idempotence = false;
        let is_refused = too_many.is_some() || is_transactional || said(Knob::Idempotence).is_some();
        let refused = "Kafka 4 refuses this setting together with idempotence, so idempotence is shown as off.";
        notes.at(obstacle.place, if is_refused { refused } else { "This setting also turns idempotence off." });
    }
    producer
}
