//! A topic's own knobs. What a cluster printed counts before the command that created it, and that before defaults.

use crate::design::{Knob, PARTITIONS_MOST, Part};
use crate::facts::{CONTROLLER_REPLICAS, Fact, Settings, TopicFacts, same_values};
use crate::note::{Notes, listed};
use crate::platform::Platform;
use crate::subject::{JUDGED, Kind, Origin, Subject};
use crate::words::count;
use crate::{Basis, Topic};

/// Kafka's default of 1 would hide every other finding behind one that is probably false.
const USUAL_REPLICAS: u8 = 3;

/// `highest_read` is the highest partition that a group reads.
pub(super) fn add(
    subject: &mut Subject,
    of: &TopicFacts,
    defaults: &Settings,
    highest_read: Option<u32>,
    notes: &mut Notes,
) {
    let is_left_out =
        |knob: &Knob| of.described.as_ref().is_some_and(|shown| !of.is_old && !shown.contains_key(knob.name()));
    let heading = of.described.iter().flat_map(|it| it.values()).next().map(|fact| fact.place);
    let mut open = Vec::new();
    subject.topic.design.topic.replication_factor = USUAL_REPLICAS;
    for &knob in Part::Topic.knobs() {
        let own = own(of, knob.name(), notes);
        let inherited =
            inherited(subject.kind, knob, defaults).filter(|fact| fact.basis == Basis::Stated || !is_left_out(&knob));
        let origin = match own.or(inherited) {
            Some(fact) => {
                Origin::of(knob, fact, super::set(&mut subject.topic.design, (Part::Topic, knob), fact, notes))
            }
            None if is_left_out(&knob) => {
                Origin { remark: Some(Platform::Apache.remark()), ..Origin::new(knob, Basis::Default, heading) }
            }
            None => Origin::new(knob, Basis::Assumed, None),
        };
        let is_shape = knob == Knob::Partitions || (knob == Knob::ReplicationFactor && !of.partitions.is_empty());
        if origin.basis >= Basis::Assumed || (own.is_none() && (inherited.is_none() || is_shape)) {
            open.push(knob);
        }
        if JUDGED.contains(&knob) {
            subject.set_origin(origin);
        }
    }
    let stated = heading.is_some().then_some(subject.topic.design.topic.replication_factor);
    add_replicas(&mut subject.topic, of, highest_read, &mut open, notes);
    if let Some(thinnest) = of.partitions.values().min_by_key(|partition| partition.replicas.len())
        && stated != Some(subject.topic.design.topic.replication_factor)
    {
        subject.set_origin(Origin::new(Knob::ReplicationFactor, Basis::Stated, Some(thinnest.place)));
    }
    add_sites(subject, of);
    let topic = &mut subject.topic;
    if heading.is_some() && (1..topic.design.topic.partitions.into()).contains(&of.partitions.len()) {
        notes.unread(heading, "Some of this topic's partitions are missing. Provide the whole output.");
    }
    let inherited = defaults.get(Knob::MinInSync.name()).filter(|it| it.basis == Basis::Stated && it.value != "1");
    if let Some(fact) = inherited.filter(|_| is_left_out(&Knob::MinInSync)) {
        notes.unread(fact.place, "The audit uses this value, but a topic's description omits it. Is it in effect?");
    }
    let cleanup = topic.design.topic.cleanup;
    open.retain(|knob| match knob {
        Knob::Partitions | Knob::ReplicationFactor => true,
        // Not every version lists what a topic inherits from `log.retention.hours`.
        Knob::Retention => cleanup.deletes(),
        // Otherwise a description with a topic id lists all that isn't Kafka's default, wherever it is set.
        _ if is_left_out(knob) => false,
        Knob::DeleteRetention => cleanup.compacts(),
        _ => true,
    });
    if !open.is_empty() {
        let settings = open.iter().map(|knob| format!("{}={}", knob.name(), topic.design.get(Part::Topic, *knob)));
        topic.assumed.push(format!("Not in the input, so assumed: {}.", listed(settings)));
    }
    if of.is_old && open.contains(&Knob::UncleanElections) {
        topic.assumed.push("Kafka 0.11 or later is assumed. Before that, unclean elections were the default.".into());
    }
    if of.described.is_none() && of.configured.is_none() && !of.partitions.is_empty() && !defaults.is_empty() {
        topic.assumed.push("The topic is assumed not to override the brokers' settings.".to_owned());
    }
    let mut sources = [&of.described, &of.configured, &of.created].into_iter().flatten();
    if sources.any(|it| it.unjudged.contains_key("remote.storage.enable")) {
        topic.assumed.push("The topic has tiered storage, but is sized as if brokers kept all of it.".to_owned());
    }
    topic.guessed.extend(open);
}

/// The controller fills in a factor that a request leaves out (Kafka: `ControllerServer`).
fn inherited(kind: Kind, knob: Knob, defaults: &Settings) -> Option<&Fact> {
    let is_requested = knob == Knob::ReplicationFactor && kind != Kind::Defaults;
    defaults.get(CONTROLLER_REPLICAS).filter(|_| is_requested).or(defaults.get(knob.name()))
}

/// Declarations that differ from the first are subjects of their own.
fn add_sites(subject: &mut Subject, of: &TopicFacts) {
    subject.is_running = of.described.is_some() || of.configured.is_some() || !of.partitions.is_empty();
    let Some(first) = &of.created else { return };
    for origin in subject.origins.iter_mut().filter(|origin| origin.broker_setting.is_none()) {
        let declarations = of.declared.iter().filter(|it| same_values(first, it)).chain([first]);
        origin.sites = declarations.filter_map(|it| it.site(origin.knob.name())).cloned().collect();
    }
}

fn own<'a>(of: &'a TopicFacts, name: &str, notes: &mut Notes) -> Option<&'a Fact> {
    let [described, configured, created] =
        [&of.described, &of.configured, &of.created].map(|of| of.as_ref()?.get(name));
    let last = described.into_iter().chain(configured).max_by_key(|fact| fact.place);
    if let (Some(one), Some(other), Some(last)) = (described, configured, last)
        && !one.value.eq_ignore_ascii_case(&other.value)
    {
        notes.at(last.place, format!("An earlier output has a different value for {name}. The later value is used."));
    }
    last.or(created.filter(|_| of.described.is_none()))
}

/// Takes what the partitions show, and removes the knobs that this settles from `open`.
fn add_replicas(
    topic: &mut Topic,
    of: &TopicFacts,
    highest_read: Option<u32>,
    open: &mut Vec<Knob>,
    notes: &mut Notes,
) {
    let Topic { design, assumed, .. } = topic;
    let is_shown = of.described.is_some() || !of.partitions.is_empty();
    let shown = of.partitions.values().map(|partition| partition.replicas.clone());
    let replicas: Vec<Vec<u32>> = if is_shown { shown.collect() } else { of.assignment.clone() };
    let highest = of.partitions.keys().next_back().copied().or(highest_read);
    let least = highest.map_or(0, |number| (number as usize).saturating_add(1)).max(replicas.len());
    let mut partitions = usize::from(design.topic.partitions);
    if open.contains(&Knob::Partitions) && least > 0 {
        partitions = least;
        open.retain(|knob| is_shown || replicas.is_empty() || *knob != Knob::Partitions);
    } else if let Some(last) = of.partitions.values().next_back().filter(|_| least > partitions) {
        notes.at(last.place, "This partition is beyond the topic's partition count, so the count was raised.");
        partitions = least;
    }
    design.topic.partitions = u16::try_from(partitions).unwrap_or(u16::MAX).min(PARTITIONS_MOST);
    if let Some(fewest) = replicas.iter().filter_map(|ids| u8::try_from(ids.len()).ok()).min() {
        let is_stated = !open.contains(&Knob::ReplicationFactor);
        let thinnest = of.partitions.values().min_by_key(|partition| partition.replicas.len());
        if let Some(thinnest) = thinnest.filter(|_| is_stated && fewest != design.topic.replication_factor) {
            let has = count(fewest, "full replica");
            notes.at(thinnest.place, format!("This partition has {has}, so that is taken as the replication factor."));
        }
        design.topic.replication_factor = fewest;
        open.retain(|knob| *knob != Knob::ReplicationFactor);
    }
    if partitions > PARTITIONS_MOST.into() {
        assumed.push(format!("The canvas shows only {} and places them itself.", count(PARTITIONS_MOST, "partition")));
    } else if replicas.len() == partitions {
        design.topic.assignment = replicas;
    } else if is_shown {
        let (shown, all) = (replicas.len(), count(partitions, "partition"));
        assumed.push(format!("The input shows {shown} of {all}, so the placement of the replicas is assumed."));
    }
}
