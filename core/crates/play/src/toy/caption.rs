//! The sentence under a toy's picture: a written one, or else what an experiment would say.

use super::faults::Place;
use super::game::Game;
use super::simulation::Simulation;
use crate::cast::Cast;
use crate::frame::Term;
use crate::goal::sends;
use crate::narration::sentence_case;
use crate::outcome::{Change, Effect, Outage, Outcome, Service};
use crate::queries::{has_left, is_down};
use crate::summary::FindingKind;
use crate::world::World;

/// A caption takes further sentences while it stays this short.
const CAPTION_CHARS: usize = 120;
/// A typed key is told of until so many other orders have followed it.
const TYPED_ORDERS: usize = 8;

/// [`Game::tell_outcome`], whose code a page may load late.
pub type TellOutcome = fn(&Game) -> String;

impl Game {
    /// Without `tell`, the newest fault stands in for the experiments' caption.
    pub(super) fn caption(&self, tell: Option<TellOutcome>) -> String {
        if let Some(written) = self.written_caption() {
            return written;
        }
        match (tell, self.worlds[0].faults.present.last()) {
            (Some(tell), _) => self.outcome_caption.get_or_init(|| tell(self)).clone(),
            (None, Some(fault)) => sentence_case(self.fault_clause(fault)) + ".",
            (None, None) => String::new(),
        }
    }

    /// `None` while the experiments' caption speaks.
    #[must_use]
    pub fn written_caption(&self) -> Option<String> {
        let world = &self.worlds[0];
        if let Some(index) = self.holding() {
            return Some(self.fill_text(&self.toy.holds[index].text));
        }
        if self.redeployed_ms > 0 {
            return Some("That setting needs a restart, so this is a fresh run.".to_owned());
        }
        if world.is_restarting() {
            return Some(sentence_case(format!("{} restarts with its new setting.", self.name(world.writer.into()))));
        }
        let judge = self.judge();
        let written = || self.toy.captions.iter().find(|caption| judge.applies(caption));
        self.typed_key_caption().or_else(|| written().map(|caption| self.fill_text(&caption.text)))
    }

    fn typed_key_caption(&self) -> Option<String> {
        let (world, key) = (&self.worlds[0], self.typed_key.as_deref()?);
        if !self.has_only_faults(&[]) || world.partitions().count() < 2 {
            return None;
        }
        let mut latest = sends::records(world.window.all(), world.writer).take(TYPED_ORDERS);
        let partition = latest.find(|order| order.key == Some(key))?.partition?;
        Some(format!("The key “{key}” goes to partition {}.", partition.index))
    }

    /// Of the first world, which it names if another would be told differently.
    #[must_use]
    pub fn tell_outcome(&self) -> String {
        let captions: Vec<_> = self.worlds.iter().map(|world| self.outcome_in(world)).collect();
        if captions.iter().all(|caption| *caption == captions[0]) {
            return captions[0].clone();
        }
        let name = self.world_name(0);
        format!("{}: {}", if name == self.world_name(1) { "The first cluster" } else { &name }, captions[0])
    }

    fn outcome_in(&self, world: &Simulation) -> String {
        let mut folded = world.stretch.folded(&world.cluster);
        let mut outcome = Outcome::since(&mut folded, 0).with_totals();
        outcome.changes.retain(|change| is_news(change, world.world()));
        // These count from the last move, which may be long after the failure.
        for change in &mut outcome.changes {
            if let Change::Effect(Effect::Elected { after_ms, .. } | Effect::Reassigned { after_ms, .. }) = change {
                *after_ms = 0;
            }
        }
        // A toy's picture says "in sync", and never "ISR".
        let report = outcome.report(folded.run(), self.toy.terms().without(Term::InSyncReplicas), "");
        let caption = with_drawn_partitions(&self.cast, world.world(), self.cast.caption(report.caption));
        // The newest fault comes first, unless the caption opens with its machine anyway.
        let opening = caption.split(". ").next().unwrap_or_default().to_lowercase();
        let newest = world.faults.present.last().filter(|fault| match fault.place {
            Place::Machine(id) => !opening.contains(&self.name(id)),
            Place::Wire(_) => true,
        });
        let fault = newest.map(|fault| sentence_case(self.fault_clause(fault)) + ".").unwrap_or_default();
        format!("{fault} {}", leading_sentences(&caption, CAPTION_CHARS.saturating_sub(fault.len()))).trim().to_owned()
    }
}

/// A toy draws no `orders-0`. It has the topic's name where that is one log, and "partition 0" where it isn't.
fn with_drawn_partitions(cast: &Cast, world: &World, mut caption: String) -> String {
    let partitions = world.partitions_of_users();
    for id in &partitions {
        let is_alone = partitions.iter().filter(|other| other.topic == id.topic).count() == 1;
        let drawn = if is_alone { cast.label(id.topic) } else { format!("partition {}", id.index) };
        caption = caption.replace(&cast.label(id), &drawn);
    }
    caption
}

/// A toy's records never stop being written, read and removed.
fn is_news(change: &Change, world: &World) -> bool {
    match change {
        Change::Effect(Effect::Stored { .. } | Effect::Read { .. } | Effect::Behind { .. }) => false,
        Change::Effect(Effect::Removed { .. } | Effect::Event(_)) | Change::Waiting { wait: None, .. } => false,
        // A dial has removed it from the picture.
        Change::Broke(Outage { service: Service::Reading(id), .. }) => !world.consumers.get(id).is_some_and(has_left),
        // The outage that blocks it is told.
        Change::Harm(finding) => finding.kind != FindingKind::Stuck || finding.records > 0,
        // A program that is down is told of by its consumer, and one that stands by has nothing to write.
        Change::Broke(Outage { service: Service::Writing(id), .. })
        | Change::StillBroken(Outage { service: Service::Writing(id), .. })
            if let Some(reader) = world.handler_with(*id) =>
        {
            let has_records = world.producer_views(*id).any(|queue| queue.incomplete_since().is_some());
            !is_down(world, *id) && (has_records || world.places(reader).next().is_some())
        }
        _ => true,
    }
}

/// The first, and those after it that fit.
fn leading_sentences(caption: &str, room: usize) -> String {
    let mut kept = String::new();
    for sentence in caption.split_inclusive(". ") {
        if !kept.is_empty() && kept.len() + sentence.len() > room {
            break;
        }
        kept.push_str(sentence);
    }
    kept.trim_end().to_owned()
}
