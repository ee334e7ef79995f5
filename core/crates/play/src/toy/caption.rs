//! The sentence under a toy's picture.

use super::expression::fill;
use super::faults;
use super::game::Game;
use super::simulation::Simulation;
use crate::narration::sentence_case;
use crate::narration::waits::{Wording, wait_clause};
use crate::waits::waiting_for;

impl Game {
    /// A written caption only stands while it accounts for every fault.
    pub(super) fn caption(&self) -> String {
        let (world, scope) = (&self.worlds[0], |name: &str| self.value(name));
        if let Some(index) = self.holding() {
            return fill(&self.toy.holds[index].text, &scope);
        }
        if self.redeployed_ms > 0 {
            return "That setting needs a restart, so this is a fresh run.".to_owned();
        }
        if world.is_restarting() {
            return self.cast.caption(format!("{} restarts with its new setting.", world.writer));
        }
        let faults = faults::present(world.world());
        let last_order = world.tally.orders.iter().rev().take(8).filter_map(|it| it.key.as_ref());
        let typed = world.tally.typed.as_ref().filter(|(key, _)| last_order.clone().any(|it| it == key));
        if let Some((key, Some(partition))) = typed.filter(|_| faults.is_empty() && world.partitions().count() > 1) {
            return format!("The key “{key}” goes to partition {}.", partition.index);
        }
        let written = self.toy.captions.iter().find(|it| it.faults >= faults.len() && self.all_hold(&it.when));
        written.map_or_else(|| self.fault_caption(world, &faults), |it| fill(&it.text, &scope))
    }

    fn fault_caption(&self, world: &Simulation, faults: &[String]) -> String {
        let mut text = sentence_case(faults.iter().take(2).cloned().collect::<Vec<_>>().join(", and "));
        if faults.len() > 2 {
            text += &format!(", with {} more", crate::narration::count(faults.len() - 2, "fault"));
        }
        let usual_ms = 4 * world.latency_ms();
        let is_stuck = world.tally.pending().next().is_some_and(|it| it.wait_ms(world.now()) > usual_ms + 1_000);
        let wait = world.partitions().find_map(|view| waiting_for(view, world.writer.into()).into_iter().next());
        let why = wait.filter(|_| is_stuck).map(|it| format!(" Orders wait: {}.", wait_clause(&it, Wording::Plain)));
        if text.is_empty() { String::new() } else { self.cast.caption(format!("{text}.{}", why.unwrap_or_default())) }
    }
}
