//! A quorum played: voters with logs, messages that take time, processes that die, links that break. What has to hold
//! of elections and commits is looked at after every act.

use std::collections::BTreeMap;

use super::quorum_fetch::{
    QuorumFetch, QuorumFetchCheck, check_quorum_fetch, quorum_fetch_answered, quorum_fetch_noted, quorum_fetch_refused,
};
use super::quorum_high_watermark::QuorumAdvance;
use super::quorum_role::{QuorumRole, StoredVote};
use super::quorum_vote::LogEnd;
use super::quorum_voter::{QuorumClock, QuorumVoter};
use super::quorum_voting::{QuorumAct, QuorumMessage, quorum_message, quorum_started, quorum_time_over};
use crate::ids::{ControllerId, LeaderEpoch, Offset, Tick};
use crate::random::{Purpose, draw};
use crate::rules::epoch_cache::EpochCache;
use crate::rules::offset_for_leader_epoch::LeaderAnswer;
use crate::rules::truncation::truncation_point;

const LATENCY_MS: i64 = 10;
const FETCH_EVERY_MS: i64 = 100;

/// A record: the epoch that wrote it, and a number that no other record has.
type Record = (LeaderEpoch, u64);

#[derive(Clone, Debug)]
enum Wire {
    Quorum(QuorumMessage),
    Fetch(QuorumFetch),
    Records { from: Offset, records: Vec<Record>, mark: Offset, epoch: LeaderEpoch },
    Diverging { epoch: LeaderEpoch, end: Offset, leader_epoch: LeaderEpoch },
    Refused { epoch: LeaderEpoch, leader: Option<ControllerId> },
}

struct Node {
    voter: QuorumVoter,
    log: Vec<Record>,
    committed: Offset,
    up: bool,
    next_fetch: Tick,
}

impl Node {
    fn end(&self) -> LogEnd {
        let last_epoch = self.log.last().map_or(LeaderEpoch(0), |(epoch, _)| *epoch);
        LogEnd { last_epoch, end: Offset(i64::try_from(self.log.len()).expect("short")) }
    }

    fn epochs(&self) -> EpochCache {
        let mut cache = EpochCache::default();
        (0..).zip(&self.log).for_each(|(offset, (epoch, _))| cache.assign(*epoch, Offset(offset)));
        cache
    }

    fn leads(&self) -> bool {
        self.up && self.voter.role == QuorumRole::Leader
    }
}

struct Quorum {
    now: Tick,
    seed: u64,
    nodes: Vec<Node>,
    wire: BTreeMap<(Tick, u64), (ControllerId, ControllerId, Wire)>,
    sent: u64,
    written: u64,
    cut: Vec<(ControllerId, ControllerId)>,
    leaders: BTreeMap<LeaderEpoch, ControllerId>,
    /// What somebody has taken for committed, by offset.
    promised: Vec<Record>,
}

fn at(id: ControllerId) -> usize {
    usize::from(id.0) - 1
}

impl Quorum {
    fn new(size: u8, seed: u64) -> Quorum {
        let voters: Vec<ControllerId> = (1..=size).map(ControllerId).collect();
        let (clock, nobody) = (QuorumClock { now: Tick::ZERO, seed }, None);
        let stored = StoredVote { epoch: LeaderEpoch(0), leader: nobody, voted: nobody };
        let node = |me: &ControllerId| Node {
            voter: QuorumVoter::start(*me, voters.clone(), stored, LeaderEpoch(0), clock),
            log: Vec::new(),
            committed: Offset::ZERO,
            up: true,
            next_fetch: Tick::ZERO,
        };
        let nodes = voters.iter().map(node).collect();
        let (now, wire, cut, leaders) = (Tick::ZERO, BTreeMap::new(), Vec::new(), BTreeMap::new());
        let mut quorum = Quorum { now, seed, nodes, wire, sent: 0, written: 0, cut, leaders, promised: Vec::new() };
        voters.iter().for_each(|me| quorum.started(*me));
        quorum
    }

    fn clock(&self) -> QuorumClock {
        QuorumClock { now: self.now, seed: self.seed }
    }

    fn node(&self, id: ControllerId) -> &Node {
        &self.nodes[at(id)]
    }

    fn started(&mut self, id: ControllerId) {
        let acts = quorum_started(&self.node(id).voter, self.node(id).end(), self.clock());
        self.carry_out(id, acts);
    }

    fn send(&mut self, from: ControllerId, to: ControllerId, wire: Wire) {
        self.sent += 1;
        self.wire.insert((self.now.plus_ms(LATENCY_MS), self.sent), (from, to, wire));
    }

    fn carry_out(&mut self, id: ControllerId, acts: Vec<QuorumAct>) {
        for act in acts {
            match act {
                QuorumAct::Turn { voter, .. } => {
                    if voter.role == QuorumRole::Leader {
                        let first = *self.leaders.entry(voter.epoch).or_insert(id);
                        assert_eq!(first, id, "two leaders of epoch {}", voter.epoch);
                    }
                    self.nodes[at(id)].voter = voter;
                }
                QuorumAct::Send { to, message } => self.send(id, to, Wire::Quorum(message)),
                QuorumAct::WriteLeaderChange => self.write(id),
            }
        }
    }

    /// A leader writes a record, and counts itself.
    fn write(&mut self, id: ControllerId) {
        self.written += 1;
        let epoch = self.node(id).voter.epoch;
        self.nodes[at(id)].log.push((epoch, self.written));
        let end = self.node(id).end().end;
        self.nodes[at(id)].voter.wrote(end);
        self.advance(id);
    }

    fn advance(&mut self, id: ControllerId) {
        if let QuorumAdvance::To(to) = self.node(id).voter.advance() {
            self.nodes[at(id)].voter.committed(to);
            self.commit(id, to);
        }
    }

    /// Somebody takes everything below `to` for committed. It must be what everybody else takes for it.
    fn commit(&mut self, id: ControllerId, to: Offset) {
        let node = &mut self.nodes[at(id)];
        node.committed = node.committed.max(to);
        let length = usize::try_from(to.0).expect("not negative");
        assert!(node.log.len() >= length, "{id} commits what it has not");
        for (place, record) in node.log.iter().take(length).enumerate() {
            match self.promised.get(place) {
                Some(promised) => assert_eq!(promised, record, "{id} at {place}"),
                None => self.promised.push(*record),
            }
        }
    }

    fn deliver(&mut self, from: ControllerId, to: ControllerId, wire: Wire) {
        if !self.node(to).up || self.cut.contains(&(from, to)) {
            return;
        }
        let (voter, end, clock) = (self.node(to).voter.clone(), self.node(to).end(), self.clock());
        match wire {
            Wire::Quorum(message) => self.carry_out(to, quorum_message(&voter, from, &message, end, clock)),
            Wire::Fetch(fetch) => self.fetched(from, to, fetch),
            Wire::Refused { epoch, leader } => self.carry_out(to, quorum_fetch_refused(&voter, epoch, leader, clock)),
            Wire::Diverging { epoch, end, leader_epoch } => {
                if let Some(acts) = quorum_fetch_answered(&voter, from, leader_epoch, clock) {
                    self.carry_out(to, acts);
                    self.truncate(to, LeaderAnswer::Ends { epoch, end });
                }
            }
            Wire::Records { from: first, records, mark, epoch } => {
                if let Some(acts) = quorum_fetch_answered(&voter, from, epoch, clock) {
                    self.carry_out(to, acts);
                    if end.end == first {
                        self.nodes[at(to)].log.extend(records);
                    }
                    let known = mark.min(self.node(to).end().end);
                    self.commit(to, known);
                }
            }
        }
    }

    fn truncate(&mut self, id: ControllerId, answer: LeaderAnswer) {
        let epochs = self.node(id).epochs();
        let node = &mut self.nodes[at(id)];
        let to = truncation_point(epochs.entries(), node.end().end, node.committed, Some(answer)).offset();
        assert!(to >= node.committed, "{id} drops what is committed");
        node.log.truncate(usize::try_from(to.0).expect("not negative"));
    }

    fn fetched(&mut self, from: ControllerId, to: ControllerId, fetch: QuorumFetch) {
        let node = self.node(to);
        let answer = match check_quorum_fetch(&node.voter, fetch, node.epochs().entries(), node.end().end) {
            QuorumFetchCheck::Counts => {
                let acts = quorum_fetch_noted(&node.voter, from, fetch.offset, self.clock());
                self.carry_out(to, acts);
                self.advance(to);
                let node = self.node(to);
                let records = node.log[usize::try_from(fetch.offset.0).expect("not negative")..].to_vec();
                Wire::Records { from: fetch.offset, records, mark: node.committed, epoch: node.voter.epoch }
            }
            QuorumFetchCheck::Diverging { epoch, end } => {
                Wire::Diverging { epoch, end, leader_epoch: node.voter.epoch }
            }
            QuorumFetchCheck::FencedLeaderEpoch
            | QuorumFetchCheck::UnknownLeaderEpoch
            | QuorumFetchCheck::NotLeader => Wire::Refused { epoch: node.voter.epoch, leader: node.voter.leader() },
        };
        self.send(to, from, answer);
    }

    fn fetch(&mut self, id: ControllerId) {
        self.nodes[at(id)].next_fetch = self.now.plus_ms(FETCH_EVERY_MS + 7 * i64::from(id.0));
        let node = self.node(id);
        let QuorumRole::Follower { leader, .. } = node.voter.role else { return };
        let LogEnd { last_epoch, end } = node.end();
        let fetch = QuorumFetch { epoch: node.voter.epoch, offset: end, last_epoch, high_watermark: node.committed };
        self.send(id, leader, Wire::Fetch(fetch));
    }

    /// Time passes, a millisecond at a time.
    fn run(&mut self, ms: i64) {
        for _ in 0..ms {
            self.now = self.now.plus_ms(1);
            while let Some(entry) = self.wire.first_entry()
                && entry.key().0 <= self.now
            {
                let (from, to, wire) = entry.remove();
                self.deliver(from, to, wire);
            }
            for id in (1..).map(ControllerId).take(self.nodes.len()) {
                let node = self.node(id);
                if node.up && node.voter.due().is_some_and(|due| due <= self.now) {
                    let acts = quorum_time_over(&node.voter, node.end(), self.clock());
                    self.carry_out(id, acts);
                }
                if self.node(id).up && self.node(id).next_fetch <= self.now {
                    self.fetch(id);
                }
            }
        }
    }

    fn crash(&mut self, id: ControllerId) {
        self.nodes[at(id)].up = false;
        self.wire.retain(|_, (from, to, _)| *from != id && *to != id);
    }

    fn start(&mut self, id: ControllerId) {
        let (clock, node) = (self.clock(), &mut self.nodes[at(id)]);
        node.voter = node.voter.restarted(node.end().last_epoch, clock);
        (node.up, node.committed) = (true, Offset::ZERO);
        self.started(id);
    }

    fn isolate(&mut self, id: ControllerId) {
        let others = self.node(id).voter.others();
        self.cut = others.flat_map(|other| [(id, other), (other, id)]).collect();
    }

    /// Of those that think they lead, the one with the latest epoch.
    fn leader(&self) -> Option<ControllerId> {
        let leading = self.nodes.iter().filter(|node| node.leads());
        leading.max_by_key(|node| node.voter.epoch).map(|node| node.voter.me)
    }

    /// How long it takes until there is a leader that can commit.
    fn time_to_lead(&mut self) -> i64 {
        let begun = self.now;
        while self.now.0 - begun.0 < 60_000 {
            self.run(1);
            let leader = self.leader().and_then(|id| self.node(id).voter.leading.as_ref());
            if leader.is_some_and(|leading| leading.high_watermark.is_some()) {
                break;
            }
        }
        self.now.0 - begun.0
    }
}

#[test]
fn a_quorum_of_one_leads_at_once() {
    let mut quorum = Quorum::new(1, 1);
    assert_eq!(quorum.leader(), Some(ControllerId(1)));
    quorum.write(ControllerId(1));
    assert_eq!(quorum.promised.len(), 2);
    quorum.run(20_000);
    assert_eq!(quorum.node(ControllerId(1)).voter.epoch, LeaderEpoch(1));
}

/// Followers miss it for 2 s, and most often one is elected at once. Where two stand together neither wins, and the
/// rest of their time has to run out: 3.5 s in all, as a quorum of 4.3.1 took with one such split vote.
#[test]
fn a_dead_leader_is_replaced_within_seconds() {
    let mut times = Vec::new();
    for seed in 0..40 {
        let mut quorum = Quorum::new(3, seed);
        quorum.time_to_lead();
        quorum.run(5_000);
        let leader = quorum.leader().expect("elected");
        quorum.write(leader);
        quorum.run(200);
        quorum.crash(leader);
        times.push(quorum.time_to_lead());
        assert_ne!(quorum.leader(), Some(leader));
    }
    times.sort_unstable();
    assert!(times.iter().all(|time| (1_800..=6_000).contains(time)), "{times:?}");
    let split = times.iter().filter(|time| **time >= 3_000).count();
    assert!((1..20).contains(&split), "{times:?}");
}

#[test]
fn a_leader_that_is_cut_off_resigns_and_what_it_wrote_there_is_gone() {
    let mut quorum = Quorum::new(3, 7);
    quorum.time_to_lead();
    quorum.run(3_000);
    let old = quorum.leader().expect("elected");
    let committed = quorum.promised.len();
    quorum.isolate(old);
    quorum.write(old);
    quorum.write(old);
    assert_eq!(quorum.promised.len(), committed);
    quorum.run(3_200);
    assert!(!quorum.node(old).leads());
    quorum.run(6_000);
    let new = quorum.leader().expect("elected by the others");
    assert_ne!(new, old);
    quorum.write(new);
    quorum.run(500);
    quorum.cut.clear();
    quorum.run(6_000);
    assert_eq!(quorum.node(old).log, quorum.node(quorum.leader().expect("one leads")).log);
    assert!(quorum.promised.len() > committed);
}

/// Without pre-votes it would come back with a later epoch and depose the leader.
#[test]
fn a_follower_that_was_cut_off_disturbs_nobody_when_it_is_back() {
    let mut quorum = Quorum::new(3, 11);
    quorum.time_to_lead();
    quorum.run(3_000);
    let leader = quorum.leader().expect("elected");
    let epoch = quorum.node(leader).voter.epoch;
    let other = quorum.node(leader).voter.others().next().expect("three voters");
    quorum.isolate(other);
    quorum.run(20_000);
    quorum.cut.clear();
    quorum.run(5_000);
    assert_eq!((quorum.leader(), quorum.node(leader).voter.epoch), (Some(leader), epoch));
    assert_eq!(quorum.node(other).voter.leader(), Some(leader));
}

#[test]
fn without_a_majority_nothing_is_committed_and_with_it_all_goes_on() {
    let mut quorum = Quorum::new(3, 5);
    quorum.time_to_lead();
    quorum.run(1_000);
    let leader = quorum.leader().expect("elected");
    let others: Vec<ControllerId> = quorum.node(leader).voter.others().collect();
    others.iter().for_each(|other| quorum.crash(*other));
    let committed = quorum.promised.len();
    quorum.write(leader);
    quorum.run(30_000);
    assert_eq!((quorum.promised.len(), quorum.leader()), (committed, None));
    quorum.start(others[0]);
    assert!(quorum.time_to_lead() <= 8_000);
    assert!(quorum.promised.len() > committed);
}

/// Whatever dies, comes back or is cut off: one leader an epoch, and nothing that was committed changes. When all is
/// well again, somebody leads.
#[test]
fn committed_metadata_is_never_lost() {
    let (mut committed, mut elections) = (0, 0);
    for seed in 0..60 {
        let size = if seed % 3 == 0 { 5 } else { 3 };
        let mut quorum = Quorum::new(size, seed);
        for step in 0..80 {
            let pick = |count: u64, bound: u64| draw(seed, 99, Purpose::Script, step * 4 + count, bound);
            let id = ControllerId(u8::try_from(pick(0, size.into())).expect("small") + 1);
            match pick(1, 8) {
                0 if quorum.node(id).up => quorum.crash(id),
                0 | 1 if !quorum.node(id).up => quorum.start(id),
                2 => quorum.isolate(id),
                3 => quorum.cut.clear(),
                4 => {
                    let other = quorum.node(id).voter.others().next().expect("more than one");
                    quorum.cut.push((id, other));
                }
                _ => (1..=size).map(ControllerId).for_each(|id| {
                    if quorum.node(id).leads() {
                        quorum.write(id);
                    }
                }),
            }
            quorum.run(i64::try_from(pick(2, 1_500)).expect("small"));
        }
        quorum.cut.clear();
        (1..=size).map(ControllerId).for_each(|id| {
            if !quorum.node(id).up {
                quorum.start(id);
            }
        });
        quorum.run(15_000);
        let leader = quorum.leader().expect("somebody leads");
        assert_eq!(quorum.promised.len(), quorum.node(leader).log.len(), "seed {seed}");
        committed += quorum.promised.len();
        elections += quorum.leaders.len();
    }
    assert!(committed > 1_000 && elections > 200, "{committed} records, {elections} elections");
}
