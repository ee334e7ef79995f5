//! A solved design's neighbours: designs that differ in a knob or two, and also keep every promise.
//!
//! `changes` lists the knobs to turn, a `standing` is where a design lies, and the `search` picks and attacks a few.

mod changes;
mod search;
mod standing;

pub use search::{NeighbourSearch, SearchEvent};
use standing::Difference;
pub use standing::Standing;

use std::sync::Arc;

use super::System;
use crate::design::Knob;

#[derive(Clone, Debug, PartialEq)]
pub struct Neighbour {
    pub system: Arc<System>,
    pub standing: Standing,
    /// What it has, such as "one zone".
    pub name: String,
    /// What the design that it is a neighbour of has instead, such as "3 zones".
    pub instead_of: String,
    pub(super) knobs: Vec<Knob>,
    /// From its own point of view.
    pub differences: Vec<Difference>,
}

impl Neighbour {
    /// `None` if the two lie at the same place.
    #[must_use]
    pub fn new(own: &System, system: Arc<System>) -> Option<Neighbour> {
        let (standing, knobs) = (Standing::of(&system)?, changes::turned(own, &system));
        let differences = Some(standing.against(&Standing::of(own)?)).filter(|all| !all.is_empty())?;
        let (name, instead_of) = (changes::name(&system, own, &knobs), changes::name(own, &system, &knobs));
        Some(Neighbour { system, standing, name, instead_of, knobs, differences })
    }

    /// It is better in one way, and worse in another.
    #[must_use]
    pub fn is_trade_off(&self) -> bool {
        [true, false].iter().all(|is_gain| self.differences.iter().any(|it| it.is_gain == *is_gain))
    }

    /// The choice between the two, as a heading.
    #[must_use]
    pub fn choice(&self, is_taken: bool) -> String {
        let [taken, other] = self.names(is_taken);
        format!("\u{201c}{taken}\u{201d} instead of \u{201c}{other}\u{201d}")
    }

    /// The same for either of the two designs.
    #[must_use]
    pub fn pair(&self) -> String {
        self.choice(self.name < self.instead_of)
    }

    /// Of the design that is taken, and of the other.
    #[must_use]
    pub fn names(&self, is_taken: bool) -> [&str; 2] {
        if is_taken { [&self.name, &self.instead_of] } else { [&self.instead_of, &self.name] }
    }

    /// A defence of taking it, or of keeping the design that stands at `own`. It must be a trade-off.
    #[must_use]
    pub fn model_answer(&self, own: &Standing, is_taken: bool) -> String {
        let [taken, other] = self.names(is_taken);
        let differences = if is_taken { self.standing.against(own) } else { own.against(&self.standing) };
        let (gains, prices): (Vec<_>, Vec<_>) = differences.iter().partition(|it| it.is_gain);
        let list = |all: &[&Difference]| Vec::from_iter(all.iter().map(|it| it.says.as_str())).join(" and ");
        format!(
            "With \u{201c}{taken}\u{201d}, the design {}. In exchange, it {}. Both designs keep every promise, so the \
             brief allows that price. I would switch to \u{201c}{other}\u{201d} if {}.",
            list(&gains),
            list(&prices),
            prices.first().map_or("", |price| price.matters_if())
        )
    }
}
