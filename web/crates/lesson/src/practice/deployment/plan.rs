//! What is deployed, as the form has it.

use kafka_lab_model::assignors::Assignor;
use kafka_lab_model::ids::GroupIndex;
use kafka_lab_sim::command::{GroupProtocol, Membership, Strategies};
use kafka_lab_sim::deployment::{Restarts, RolledOut, Rollout};

use super::words;

/// A number of the form, with its limits. Within them a deployment takes a moment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Amount {
    pub label: &'static str,
    pub least: u32,
    pub most: u32,
}

pub const CONSUMERS: Amount = Amount { label: words::CONSUMERS, least: 1, most: 40 };
pub const PARTITIONS: Amount = Amount { label: words::PARTITIONS, least: 1, most: 240 };
pub(super) const AWAY: Amount = Amount { label: words::AWAY, least: 0, most: 600 };
pub(super) const PAUSE: Amount = Amount { label: words::PAUSE, least: 0, most: 600 };
pub(super) const WORK: Amount = Amount { label: words::WORK, least: 0, most: 120 };
pub(super) const RATE: Amount = Amount { label: words::RATE, least: 0, most: 1_000_000 };

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Plan {
    pub consumers: u32,
    pub partitions: u32,
    pub away_s: u32,
    pub pause_s: u32,
    pub work_s: u32,
    pub records_a_second: u32,
    pub together: bool,
    pub kills: bool,
    pub has_names: bool,
}

impl Default for Plan {
    fn default() -> Self {
        Plan {
            consumers: 4,
            partitions: 8,
            away_s: 30,
            pause_s: 30,
            work_s: 15,
            records_a_second: 100,
            together: false,
            kills: false,
            has_names: false,
        }
    }
}

/// What came of the plan with one way to share the partitions.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outcome {
    pub name: &'static str,
    pub rolled: RolledOut,
    pub repeated: i64,
    /// To be watched in a world, if it isn't too large.
    pub script: Option<String>,
}

impl Plan {
    /// The same deployment with each way.
    pub fn deploy(&self) -> Vec<Outcome> {
        let classic = |first| (GroupProtocol::Classic, Strategies { first, second: None });
        let ways = [
            (words::EAGER, classic(Assignor::Range)),
            (words::COOPERATIVE, classic(Assignor::CooperativeSticky)),
            (words::CONSUMER, (GroupProtocol::Consumer, Strategies::default())),
        ];
        let outcome = |(name, (protocol, strategies))| {
            let membership = Membership::of(GroupIndex(1));
            let settings = Membership { protocol, strategies, is_static: self.has_names, ..membership };
            let rollout = self.rollout(settings);
            let rolled = rollout.play();
            let repeated = rolled.repeated_ms * i64::from(self.records_a_second) / 1_000;
            Outcome { name, rolled, repeated, script: rollout.script() }
        };
        ways.into_iter().map(outcome).collect()
    }

    fn rollout(&self, settings: Membership) -> Rollout {
        let ms = |seconds: u32| i64::from(seconds) * 1_000;
        let restarts =
            if self.together { Restarts::Together } else { Restarts::OneByOne { pause_ms: ms(self.pause_s) } };
        Rollout {
            members: u8::try_from(self.consumers).unwrap_or(u8::MAX),
            partitions: u16::try_from(self.partitions).unwrap_or(u16::MAX),
            settings,
            restarts,
            down_ms: ms(self.away_s),
            kills: self.kills,
            works_ms: ms(self.work_s),
        }
    }
}
