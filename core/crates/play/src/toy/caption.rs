//! The sentence under a toy's picture: a written one, or else what an experiment would say.

use super::faults::Place;
use super::game::Game;
use super::simulation::Simulation;
use crate::goal::sends;
use crate::narration::sentence_case;
use crate::outcome::{Change, Effect, Outage, Outcome, Service};
use crate::queries::is_down;
use crate::world::World;

/// A caption takes further sentences while it stays this short.
const CAPTION_CHARS: usize = 120;
/// A typed key is told of until so many other orders have followed it.
const TYPED_ORDERS: usize = 8;

impl Game {
    pub(super) fn caption(&self) -> String {
        self.written_caption().unwrap_or_else(|| self.outcome_caption.get_or_init(|| self.tell_outcome()).clone())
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
    fn tell_outcome(&self) -> String {
        let captions: Vec<_> = self.worlds.iter().map(|world| self.outcome_in(world)).collect();
        if captions.iter().all(|caption| *caption == captions[0]) {
            return captions[0].clone();
        }
        format!("{}: {}", self.world_name(0), captions[0])
    }

    fn outcome_in(&self, world: &Simulation) -> String {
        let mut folded = world.stretch.folded(&world.cluster);
        let mut outcome = Outcome::since(&mut folded, 0);
        outcome.changes.retain(|change| is_news(change, world.world()));
        let report = outcome.report(folded.run(), self.toy.terms(), "");
        let caption = self.programs(world).caption(report.caption);
        // The newest fault comes first, unless the caption opens with its machine anyway.
        let opening = caption.split(". ").next().unwrap_or_default().to_lowercase();
        let newest = world.faults.present.last().filter(|fault| match fault.place {
            Place::Machine(id) => !opening.contains(&self.program_name(id)),
            Place::Wire(_) => true,
        });
        let fault = newest.map(|fault| sentence_case(self.fault_clause(fault)) + ".").unwrap_or_default();
        format!("{fault} {}", leading_sentences(&caption, CAPTION_CHARS.saturating_sub(fault.len()))).trim().to_owned()
    }
}

/// A toy's records never stop being written, read and removed.
fn is_news(change: &Change, world: &World) -> bool {
    match change {
        Change::Effect(Effect::Stored { .. } | Effect::Read { .. } | Effect::Behind { .. }) => false,
        Change::Effect(Effect::Removed { .. } | Effect::Event(_)) | Change::Waiting { wait: None, .. } => false,
        // Its consumer is down too, and both are one program.
        Change::Broke(Outage { service: Service::Writing(id), .. }) if world.handler_with(*id).is_some() => {
            !is_down(world, *id)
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
