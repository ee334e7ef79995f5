//! On which brokers the replicas of new partitions are put (Kafka: `StripedReplicaPlacer`).
//!
//! Replicas go round the racks, and round the brokers of each rack. The next partition begins one rack and one broker
//! further on, so every broker leads about as many as the others. Without racks all brokers are in one.
//!
//! Kafka draws where a topic begins, and shuffles the brokers after as many partitions as there are brokers. So does
//! script version 4. In earlier versions a topic begins with the first broker, and nothing is shuffled.

use crate::ids::{BrokerId, Rack};
use crate::random::{Purpose, draw};

/// A registered broker.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct UsableBroker {
    pub id: BrokerId,
    pub rack: Option<Rack>,
    /// It gets replicas only where the others don't suffice, and never leads at first.
    pub fenced: bool,
}

/// Where new partitions go, or why they can't be created (`INVALID_REPLICATION_FACTOR`).
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Placement {
    /// The replicas of each, the preferred leader first.
    On(Vec<Vec<BrokerId>>),
    /// A broker has one replica of a partition at most.
    TooFewBrokers,
    AllFenced,
}

/// The replicas of so many partitions. `existing`: those that the topic has, in order.
#[must_use]
pub fn place_replicas(
    brokers: &[UsableBroker],
    existing: &[Vec<BrokerId>],
    replication_factor: u8,
    count: u16,
) -> Placement {
    place_replicas_with(brokers, existing, replication_factor, count, None)
}

/// The random part of a placement.
#[derive(Clone, Copy, Debug)]
pub struct Shuffle {
    pub seed: u64,
    /// Whether the first partition's brokers are drawn too.
    pub draws_start: bool,
}

#[must_use]
pub fn place_replicas_with(
    brokers: &[UsableBroker],
    existing: &[Vec<BrokerId>],
    replication_factor: u8,
    count: u16,
    shuffle: Option<Shuffle>,
) -> Placement {
    if usize::from(replication_factor) > brokers.len() {
        return Placement::TooFewBrokers;
    }
    let unfenced = brokers.iter().filter(|broker| !broker.fenced).count();
    if unfenced == 0 {
        return Placement::AllFenced;
    }
    let mut racks = Racks::after(brokers, existing);
    let place = |round: usize| {
        if let Some(Shuffle { seed, draws_start }) = shuffle
            && round.is_multiple_of(unfenced)
        {
            let mut draws = 0;
            let mut below = |bound: usize| {
                draws += 1;
                usize::try_from(draw(seed, round as u64, Purpose::Partition, draws, bound.max(1) as u64)).unwrap_or(0)
            };
            if round > 0 {
                racks.shuffle(&mut below);
            } else if draws_start {
                racks.draw_start(&mut below);
            }
        }
        racks.place(replication_factor, round)
    };
    Placement::On((0..count.into()).map(place).collect())
}

/// Brokers that take turns.
#[derive(Clone, Debug, Default)]
struct Turns {
    brokers: Vec<BrokerId>,
    /// Who begins in the round.
    start: usize,
    round: usize,
    /// How many have had their turn in this round.
    taken: usize,
}

impl Turns {
    fn next(&mut self, round: usize) -> Option<BrokerId> {
        if round != self.round {
            (self.round, self.taken, self.start) = (round, 0, self.start + 1);
        }
        let next = self.brokers.iter().cycle().nth(self.start % self.brokers.len().max(1) + self.taken);
        let next = next.copied().filter(|_| self.taken < self.brokers.len())?;
        self.taken += 1;
        Some(next)
    }
}

#[derive(Clone, Debug)]
struct RackTurns {
    name: Option<Rack>,
    active: Turns,
    fenced: Turns,
}

struct Racks {
    racks: Vec<RackTurns>,
    /// Which rack the next partition begins with.
    start: usize,
}

impl Racks {
    /// The racks, ready to go on where the topic's partitions end.
    fn after(brokers: &[UsableBroker], existing: &[Vec<BrokerId>]) -> Self {
        let mut names: Vec<Option<Rack>> = Vec::new();
        for broker in brokers {
            if let Err(place) = names.binary_search(&broker.rack) {
                names.insert(place, broker.rack);
            }
        }
        let in_rack = |name: Option<Rack>, fenced: bool| -> Vec<BrokerId> {
            let there = brokers.iter().filter(|broker| broker.rack == name && broker.fenced == fenced);
            there.map(|broker| broker.id).collect()
        };
        let rack_of = |id: BrokerId| brokers.iter().find(|broker| broker.id == id).map(|broker| broker.rack);
        let turns = |name: &Option<Rack>| {
            let active = in_rack(*name, false);
            // Whom the newest partition named first of this rack.
            let last = existing.iter().rev().flatten().find(|id| rack_of(**id) == Some(*name));
            let start = last.and_then(|last| active.iter().position(|id| id == last)).map_or(0, |place| place + 1);
            let fenced = Turns { brokers: in_rack(*name, true), ..Turns::default() };
            RackTurns { name: *name, active: Turns { brokers: active, start, ..Turns::default() }, fenced }
        };
        let racks: Vec<RackTurns> = names.iter().map(turns).collect();
        let last_leader = existing.last().and_then(|replicas| replicas.first());
        let last_rack = last_leader.and_then(|id| racks.iter().position(|rack| rack_of(*id) == Some(rack.name)));
        Racks { racks, start: last_rack.map_or(0, |place| place + 1) }
    }

    fn broker_lists(&mut self) -> impl Iterator<Item = &mut Turns> {
        self.racks.iter_mut().flat_map(|rack| [&mut rack.fenced, &mut rack.active])
    }

    fn draw_start(&mut self, below: &mut dyn FnMut(usize) -> usize) {
        self.broker_lists().for_each(|list| list.start = below(list.brokers.len()));
        self.start = below(self.racks.len());
    }

    fn shuffle(&mut self, below: &mut dyn FnMut(usize) -> usize) {
        (1..self.racks.len()).rev().for_each(|last| self.racks.swap(last, below(last + 1)));
        for Turns { brokers, .. } in self.broker_lists() {
            (1..brokers.len()).rev().for_each(|last| brokers.swap(last, below(last + 1)));
        }
    }

    fn place(&mut self, replication_factor: u8, round: usize) -> Vec<BrokerId> {
        let count = self.racks.len();
        let start = self.start;
        self.start += 1;
        let mut in_turn = (start..start + count).map(|place| place % count);
        let leads = in_turn.find_map(|place| Some((place, self.racks[place].active.next(round)?)));
        let mut replicas: Vec<BrokerId> = leads.iter().map(|(_, leader)| *leader).collect();
        // The leader's rack has had its turn in the first round.
        let mut has_had = leads.map(|(place, _)| place);
        let mut place = start;
        while replicas.len() < usize::from(replication_factor) {
            let rack = place % count;
            place += 1;
            if has_had.take_if(|had| *had == rack).is_none() {
                let RackTurns { active, fenced, .. } = &mut self.racks[rack];
                replicas.extend(active.next(round).or_else(|| fenced.next(round)));
            }
        }
        replicas
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Brokers 1 and up, each with its rack's letter; `-` has no rack, nor has `!`, which is fenced.
    fn brokers(racks: &str) -> Vec<UsableBroker> {
        let broker = |(id, letter): (u8, char)| UsableBroker {
            id: BrokerId(id),
            rack: Rack::read(&letter.to_string()).filter(|_| letter != '-'),
            fenced: letter == '!',
        };
        (1..).zip(racks.chars()).map(broker).collect()
    }

    fn placed(racks: &str, existing: &[&[u8]], factor: u8, count: u16) -> Vec<Vec<u8>> {
        let ids = |replicas: &&[u8]| replicas.iter().copied().map(BrokerId).collect();
        let existing: Vec<Vec<BrokerId>> = existing.iter().map(ids).collect();
        match place_replicas(&brokers(racks), &existing, factor, count) {
            Placement::On(all) => all.iter().map(|replicas| replicas.iter().map(|id| id.0).collect()).collect(),
            refused => panic!("{refused:?}"),
        }
    }

    #[test]
    fn each_partition_begins_one_broker_further_on() {
        assert_eq!(placed("---", &[], 2, 4), [[1, 2], [2, 3], [3, 1], [1, 2]]);
    }

    #[test]
    fn new_partitions_go_on_where_the_others_end() {
        assert_eq!(placed("---", &[&[1, 2], &[2, 3]], 2, 2), [[3, 1], [1, 2]]);
        // By racks a and b: broker 2 led last, so it is a's turn, and in a broker 3's.
        assert_eq!(placed("abab", &[&[1, 2], &[2, 1]], 2, 1), [[3, 4]]);
    }

    /// The example in Kafka's own description: three racks with three brokers each.
    #[test]
    fn replicas_go_round_the_racks() {
        assert_eq!(placed("aaabbbccc", &[], 3, 3), [[1, 4, 7], [5, 8, 2], [9, 3, 6]]);
        // More replicas than racks: the second round begins with the first rack again.
        assert_eq!(placed("aabb", &[], 3, 2), [[1, 3, 2], [4, 2, 3]]);
    }

    #[test]
    fn a_fenced_broker_comes_last_and_never_first() {
        assert_eq!(placed("-!-", &[], 3, 2), [[1, 3, 2], [3, 1, 2]]);
        let fenced = brokers("--").into_iter().map(|broker| UsableBroker { fenced: true, ..broker });
        assert_eq!(place_replicas(&fenced.collect::<Vec<_>>(), &[], 1, 1), Placement::AllFenced);
        assert_eq!(place_replicas(&brokers("--"), &[], 3, 1), Placement::TooFewBrokers);
        assert_eq!(place_replicas(&[], &[], 1, 1), Placement::TooFewBrokers);
    }
}
