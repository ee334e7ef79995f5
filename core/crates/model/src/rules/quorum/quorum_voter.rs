//! A controller's part in the quorum as a value, and what changes it (Kafka: `QuorumState`, `EpochState`; KIP-595,
//! KIP-996). Who makes it change, and what is sent then, stands in `quorum_voting` and `quorum_fetch`.

use super::quorum_election::{ElectionOutcome, Votes, count_votes};
use super::quorum_role::{QuorumRole, StoredVote, role_after_start};
use super::quorum_timer::{
    ELECTION_TIMEOUT_MS, ElectionTimer, FETCH_TIMEOUT_MS, begin_quorum_epoch_ms, check_quorum_timeout_ms,
    election_timeout_ms, timer_when_unattached,
};
use crate::ids::{ControllerId, LeaderEpoch, Offset, Tick};
use crate::random::{Purpose, draw};

/// When it is, and what times are drawn from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct QuorumClock {
    pub now: Tick,
    pub seed: u64,
}

/// One voter of the quorum. Of this, epoch, leader and vote outlive the process ([`QuorumVoter::stored`]).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct QuorumVoter {
    pub me: ControllerId,
    /// All voters, this one among them, ascending.
    pub voters: Vec<ControllerId>,
    pub epoch: LeaderEpoch,
    pub role: QuorumRole,
    /// When its patience ends: with an election, with the leader, or as leader with its voters.
    pub until: Tick,
    /// Times that it has drawn so far.
    pub draws: u32,
    /// Pre-votes and elections that it has begun so far: the answers to each are told apart by it.
    pub nominations: u32,
    /// What the voters have answered to the last of them.
    pub votes: Vec<(ControllerId, bool)>,
    /// While it leads.
    pub leading: Option<QuorumLeading>,
    /// While it is resigned.
    pub resigning: Option<QuorumResigning>,
}

/// Whom a leader that has resigned still has to tell, and when it tells them again.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct QuorumResigning {
    pub unheard: Vec<ControllerId>,
    /// Who is to stand, the best first.
    pub successors: Vec<ControllerId>,
    pub next_end: Tick,
}

/// What only the leader of the quorum keeps.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct QuorumLeading {
    /// Where the log ended when the epoch began.
    pub epoch_start: Offset,
    /// The log end of each voter, in their order; `None` until it has fetched in this epoch.
    pub ends: Vec<Option<Offset>>,
    /// When each voter last fetched, in their order.
    pub last_fetches: Vec<Option<Tick>>,
    /// The mark that this epoch has come to.
    pub high_watermark: Option<Offset>,
    /// Who has fetched since the leader last heard from a majority, and when that was.
    pub fetched: Vec<ControllerId>,
    pub heard: Tick,
    /// When it next tells those that do not fetch that it leads.
    pub next_begin: Tick,
}

impl QuorumVoter {
    /// The voter as its process starts.
    #[must_use]
    pub fn start(
        me: ControllerId,
        voters: Vec<ControllerId>,
        stored: StoredVote,
        log_epoch: LeaderEpoch,
        clock: QuorumClock,
    ) -> QuorumVoter {
        let (epoch, role) = (stored.epoch, QuorumRole::Unattached { leader: None, voted: None });
        let (until, votes) = (clock.now, Vec::new());
        let (leading, resigning) = (None, None);
        let mut voter =
            QuorumVoter { me, voters, epoch, role, until, draws: 0, nominations: 0, votes, leading, resigning };
        voter.wake(stored, log_epoch, clock);
        voter
    }

    fn wake(&mut self, stored: StoredVote, log_epoch: LeaderEpoch, clock: QuorumClock) {
        let (epoch, role) = role_after_start(stored, log_epoch, self.me);
        self.epoch = epoch;
        self.take(role);
        match role {
            QuorumRole::Follower { .. } => self.until = clock.now.plus_ms(FETCH_TIMEOUT_MS),
            _ => self.draw_time(clock),
        }
    }

    /// The voter of a quorum that runs well: `leader` leads in `epoch`, and everybody has its log, which ends at `end`.
    #[must_use]
    pub fn begin(
        me: ControllerId,
        voters: &[ControllerId],
        leader: ControllerId,
        epoch: LeaderEpoch,
        end: Offset,
        clock: QuorumClock,
    ) -> QuorumVoter {
        let stored = StoredVote { epoch, leader: (leader != me).then_some(leader), voted: None };
        let mut voter = QuorumVoter::start(me, voters.to_vec(), stored, epoch, clock);
        voter.hear_leader(clock);
        if leader == me {
            voter.become_leader(end, clock);
            voter.committed(end);
            voter.voters.clone().into_iter().for_each(|other| voter.fetched_by(other, end, clock));
        }
        voter
    }

    /// The voter after its process has started again, with what was on its disk.
    #[must_use]
    pub fn restarted(&self, log_epoch: LeaderEpoch, clock: QuorumClock) -> QuorumVoter {
        let mut voter = self.clone();
        voter.wake(self.stored(), log_epoch, clock);
        voter
    }

    /// What is on its disk.
    #[must_use]
    pub fn stored(&self) -> StoredVote {
        StoredVote { epoch: self.epoch, leader: self.leader(), voted: self.role.voted(self.me) }
    }

    /// Whom it takes for the leader of the epoch.
    #[must_use]
    pub fn leader(&self) -> Option<ControllerId> {
        self.role.leader(self.me)
    }

    /// All voters but this one.
    pub fn others(&self) -> impl Iterator<Item = ControllerId> + '_ {
        self.voters.iter().copied().filter(|voter| *voter != self.me)
    }

    /// The other voters, and from when on each is silent: it has not fetched from this leader for a while.
    fn silent_from(&self) -> impl Iterator<Item = (ControllerId, Tick)> + '_ {
        let last_fetches = self.leading.iter().flat_map(|leading| &leading.last_fetches);
        let silent_after = |at: Tick| at.plus_ms(begin_quorum_epoch_ms(FETCH_TIMEOUT_MS));
        let voters = self.voters.iter().copied().zip(last_fetches);
        voters
            .filter(|(voter, _)| *voter != self.me)
            .map(move |(voter, at)| (voter, at.map_or(Tick::ZERO, silent_after)))
    }

    /// Voters that this leader tells that it leads.
    #[must_use]
    pub fn silent(&self, now: Tick) -> Vec<ControllerId> {
        self.silent_from().filter(|(_, from)| *from <= now).map(|(voter, _)| voter).collect()
    }

    /// When this leader next finds somebody silent, if nobody fetches until then. It looks once in a while.
    fn next_reminder(&self, next_begin: Tick) -> Option<Tick> {
        let every_ms = begin_quorum_epoch_ms(FETCH_TIMEOUT_MS);
        let first = self.silent_from().map(|(_, from)| from).min()?;
        let looks = (first.0 - next_begin.0).max(0).unsigned_abs().div_ceil(every_ms.unsigned_abs());
        Some(next_begin.plus_ms(i64::try_from(looks).unwrap_or(0).saturating_mul(every_ms)))
    }

    /// When it next does something by itself, if ever.
    #[must_use]
    pub fn due(&self) -> Option<Tick> {
        match (&self.leading, &self.resigning) {
            (Some(_), _) if self.voters.len() == 1 => None,
            (Some(leading), _) => self.next_reminder(leading.next_begin).map(|at| at.min(self.until)),
            (None, Some(resigning)) if !resigning.unheard.is_empty() => Some(self.until.min(resigning.next_end)),
            (None, _) => Some(self.until),
        }
    }

    /// What the answers to its nomination come to.
    #[must_use]
    pub fn outcome(&self) -> ElectionOutcome {
        let granted = self.votes.iter().filter(|(_, granted)| *granted).count();
        count_votes(Votes { voters: self.voters.len(), granted, rejected: self.votes.len() - granted })
    }

    fn draw_time(&mut self, clock: QuorumClock) {
        let most = ELECTION_TIMEOUT_MS.unsigned_abs();
        let drawn = draw(clock.seed, self.me.0.into(), Purpose::ElectionTimeout, self.draws.into(), most);
        let drawn = i64::try_from(drawn).unwrap_or(0);
        self.until = clock.now.plus_ms(election_timeout_ms(ELECTION_TIMEOUT_MS, drawn));
        self.draws += 1;
    }

    fn take(&mut self, role: QuorumRole) {
        self.role = role;
        self.votes.clear();
        self.leading = None;
        self.resigning = (role == QuorumRole::Resigned).then(|| QuorumResigning {
            unheard: self.others().collect(),
            successors: Vec::new(),
            next_end: Tick::ZERO,
        });
    }

    pub(in crate::rules) fn become_unattached(&mut self, epoch: LeaderEpoch, clock: QuorumClock) {
        let pre_vote_lost = self.outcome() == ElectionOutcome::Lost;
        let timer = timer_when_unattached(self.role, pre_vote_lost);
        let is_new = epoch > self.epoch;
        let (leader, voted) = (self.leader().filter(|_| !is_new), self.role.voted(self.me).filter(|_| !is_new));
        self.epoch = epoch;
        self.take(QuorumRole::Unattached { leader, voted });
        if timer == ElectionTimer::Anew {
            self.draw_time(clock);
        }
    }

    /// Writes down to whom its vote went.
    pub(in crate::rules) fn give_vote(&mut self, candidate: ControllerId, clock: QuorumClock) {
        match &mut self.role {
            QuorumRole::Unattached { voted, .. } | QuorumRole::Prospective { voted, .. } => *voted = Some(candidate),
            QuorumRole::Follower { .. } | QuorumRole::Candidate | QuorumRole::Leader | QuorumRole::Resigned => return,
        }
        self.draw_time(clock);
    }

    pub(in crate::rules) fn become_follower(&mut self, epoch: LeaderEpoch, leader: ControllerId, clock: QuorumClock) {
        let voted = self.role.voted(self.me).filter(|_| epoch == self.epoch);
        self.epoch = epoch;
        self.take(QuorumRole::Follower { leader, voted, has_fetched: false });
        self.until = clock.now.plus_ms(FETCH_TIMEOUT_MS);
    }

    /// Its leader has given a good answer.
    pub(in crate::rules) fn hear_leader(&mut self, clock: QuorumClock) {
        if let QuorumRole::Follower { has_fetched, .. } = &mut self.role {
            *has_fetched = true;
            self.until = clock.now.plus_ms(FETCH_TIMEOUT_MS);
        }
    }

    pub(in crate::rules) fn become_prospective(&mut self, clock: QuorumClock) {
        let (leader, voted) = (self.leader(), self.role.voted(self.me));
        self.take(QuorumRole::Prospective { leader, voted });
        self.nominate(clock);
    }

    pub(in crate::rules) fn become_candidate(&mut self, clock: QuorumClock) {
        self.epoch = LeaderEpoch(self.epoch.0.saturating_add(1));
        self.take(QuorumRole::Candidate);
        self.nominate(clock);
    }

    /// Begins to count, with its own vote.
    fn nominate(&mut self, clock: QuorumClock) {
        self.draw_time(clock);
        self.count_anew();
    }

    pub(in crate::rules) fn count_anew(&mut self) {
        self.nominations += 1;
        self.votes = vec![(self.me, true)];
    }

    /// Counts an answer; a voter counts once.
    pub(in crate::rules) fn count(&mut self, voter: ControllerId, granted: bool) {
        if self.voters.contains(&voter) && self.votes.iter().all(|(counted, _)| *counted != voter) {
            self.votes.push((voter, granted));
        }
    }

    pub(in crate::rules) fn become_leader(&mut self, log_end: Offset, clock: QuorumClock) {
        self.take(QuorumRole::Leader);
        let ends = self.voters.iter().map(|voter| (*voter == self.me).then_some(log_end)).collect();
        let last_fetches = vec![None; self.voters.len()];
        let next_begin = clock.now.plus_ms(begin_quorum_epoch_ms(FETCH_TIMEOUT_MS));
        let (high_watermark, fetched, heard) = (None, Vec::new(), clock.now);
        let epoch_start = log_end;
        self.leading =
            Some(QuorumLeading { epoch_start, ends, last_fetches, high_watermark, fetched, heard, next_begin });
        self.until = clock.now.plus_ms(check_quorum_timeout_ms(FETCH_TIMEOUT_MS));
    }

    /// The end of a voter's log is known.
    fn reach(&mut self, voter: ControllerId, end: Offset) {
        let place = self.voters.iter().position(|other| *other == voter);
        let known = self.leading.as_mut().zip(place).and_then(|(leading, place)| leading.ends.get_mut(place));
        if let Some(known) = known {
            *known = Some(end);
        }
    }

    /// A voter has fetched from this leader.
    pub(in crate::rules) fn fetched_by(&mut self, voter: ControllerId, end: Offset, clock: QuorumClock) {
        self.reach(voter, end);
        let place = self.voters.iter().position(|other| *other == voter);
        let last = self.leading.as_mut().zip(place).and_then(|(leading, place)| leading.last_fetches.get_mut(place));
        if let Some(last) = last {
            *last = Some(clock.now);
        }
    }

    /// This leader has written up to there.
    pub fn wrote(&mut self, end: Offset) {
        self.reach(self.me, end);
    }

    /// This leader has moved its mark.
    pub fn committed(&mut self, to: Offset) {
        if let Some(leading) = &mut self.leading {
            leading.high_watermark = Some(to);
        }
    }

    pub(in crate::rules) fn resign(&mut self, successors: Vec<ControllerId>, clock: QuorumClock) {
        self.take(QuorumRole::Resigned);
        self.resigning.iter_mut().for_each(|resigning| resigning.successors.clone_from(&successors));
        self.draw_time(clock);
    }
}
