//! What goes wrong, and what can be switched off, by its kind.

use std::fmt;

/// What can be left out of a search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    /// A process dies, and its disk stays whole.
    Crash,
    /// A process dies, and an end of its log with it.
    PowerLoss,
    /// The controller declares a working broker dead.
    Fence,
    /// A leader drops a follower that works, because it lags.
    DropFollower,
    /// The preferred leader is elected. That is no fault: `auto.leader.rebalance.enable` is on by default.
    ElectPreferred,
}

impl Fault {
    pub const ALL: [Fault; 5] =
        [Fault::Crash, Fault::PowerLoss, Fault::Fence, Fault::DropFollower, Fault::ElectPreferred];

    /// Whether it counts as something that went wrong.
    #[must_use]
    pub fn counts(self) -> bool {
        self != Fault::ElectPreferred
    }

    /// The word for it in a link and on a command line.
    #[must_use]
    pub fn word(self) -> &'static str {
        match self {
            Fault::Crash => "crash",
            Fault::PowerLoss => "power-loss",
            Fault::Fence => "fence",
            Fault::DropFollower => "drop-follower",
            Fault::ElectPreferred => "elect-preferred",
        }
    }
}

impl fmt::Display for Fault {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Fault::Crash => "a process crash",
            Fault::PowerLoss => "a power cut",
            Fault::Fence => "declaring a working broker dead",
            Fault::DropFollower => "dropping a working follower from the ISR",
            Fault::ElectPreferred => "a preferred election",
        })
    }
}

/// Some kinds of faults.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Faults(u8);

impl Faults {
    #[must_use]
    pub fn with(self, fault: Fault) -> Faults {
        Faults(self.0 | 1 << fault as u8)
    }

    #[must_use]
    pub fn contains(self, fault: Fault) -> bool {
        self.0 >> fault as u8 & 1 == 1
    }

    #[must_use]
    pub fn is_empty(self) -> bool {
        self.0 == 0
    }

    /// In the order of [`Fault::ALL`].
    pub fn iter(self) -> impl Iterator<Item = Fault> {
        Fault::ALL.into_iter().filter(move |fault| self.contains(*fault))
    }
}

impl FromIterator<Fault> for Faults {
    fn from_iter<I: IntoIterator<Item = Fault>>(faults: I) -> Faults {
        faults.into_iter().fold(Faults::default(), Faults::with)
    }
}
