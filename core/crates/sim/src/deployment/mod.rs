//! A group of consumers without its records: who has which partition when, as members start, stop and die.
//!
//! Members and their coordinator are those of [`crate::groups`], the same as in a world. Here they have nothing else to
//! do, so a hundred of them with a thousand partitions are played in a moment.

mod lanes;
mod rollout;
mod script;

pub use lanes::Lanes;
pub use rollout::{Restarts, RolledOut, Rollout};

use crate::command::Membership;
use crate::groups::member::{Act, Member, Step};
use crate::groups::{Coordinated, GroupAnswer, GroupPhase, GroupRequest, GroupTopics};
use crate::ids::{BrokerId, ConsumerIndex, Endpoint, MessageId, MessageKind, PartitionId, Tick, TopicName};
use std::collections::BTreeMap;

/// How long a message travels.
const LATENCY_MS: i64 = 2;

/// A member that was refused asks again after this (`retry.backoff.ms`).
const RETRY_MS: i64 = 100;

/// How often a member commits by itself (`auto.commit.interval.ms`).
const AUTO_COMMIT_MS: i64 = 5_000;

#[derive(Clone, Debug)]
pub struct Deployment {
    pub now: Tick,
    members: Vec<Process>,
    coordinator: Option<Coordinated>,
    topics: GroupTopics,
    /// What arrives when; of what arrives together, what was sent first.
    under_way: BTreeMap<(Tick, u32), Travel>,
    sent: u32,
    /// Who waits for an answer, by the number of its request.
    asked: BTreeMap<u32, Asker>,
    lanes: Lanes,
    repeated_ms: i64,
    /// For so long each program works on what a poll has returned; 0 if it polls all the time.
    works_ms: i64,
}

#[derive(Clone, Debug)]
struct Process {
    member: Member,
    state: Running,
    /// Its program works on records until then.
    free_at: Tick,
    started: Tick,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Running {
    Up,
    Frozen,
    Down,
}

/// A message.
#[derive(Clone, Debug)]
enum Travel {
    Request(MessageId, GroupRequest),
    Answer(Asker, GroupAnswer),
}

/// Who hears an answer: a member, if it is still the same process.
#[derive(Clone, Copy, Debug)]
struct Asker {
    member: usize,
    start: u32,
}

impl Deployment {
    /// A topic with so many partitions, and nobody who reads it.
    #[must_use]
    pub fn new(partitions: u16) -> Self {
        Deployment {
            now: Tick::ZERO,
            members: Vec::new(),
            coordinator: None,
            topics: [(TopicName::FIRST, partitions)].into(),
            under_way: BTreeMap::new(),
            sent: 0,
            asked: BTreeMap::new(),
            lanes: Lanes::new(partitions),
            repeated_ms: 0,
            works_ms: 0,
        }
    }

    /// The same, with programs that work so long before they poll again.
    #[must_use]
    pub fn working(self, works_ms: i64) -> Self {
        Deployment { works_ms, ..self }
    }

    /// When a member's program polls, at the earliest now. Each has its own rhythm from its start on.
    fn free_at(&self, at: usize) -> Tick {
        let process = &self.members[at];
        let ran_ms = self.now.0 - process.started.0;
        // Without a partition there is nothing to work on.
        if self.works_ms == 0 || ran_ms == 0 || process.member.owned.is_empty() {
            return process.free_at;
        }
        let polls = (ran_ms + self.early_ms(at) + self.works_ms - 1) / self.works_ms;
        process.free_at.max(process.started.plus_ms(polls * self.works_ms - self.early_ms(at)))
    }

    /// Members that start together don't poll together.
    fn early_ms(&self, at: usize) -> i64 {
        let [at, all] = [at, self.members.len()].map(|count| i64::try_from(count).unwrap_or(i64::MAX));
        self.works_ms * at / all.max(1)
    }

    /// Their last polls were no longer ago than that.
    fn keep_polling(&mut self) {
        let earliest = self.now.plus_ms(-self.works_ms);
        for process in self.members.iter_mut().filter(|process| self.works_ms > 0 && process.free_at <= self.now) {
            process.member.polled = process.member.polled.max(earliest);
        }
    }

    /// Another member starts. Says which one it is.
    pub fn add(&mut self, settings: Membership) -> usize {
        let at = self.members.len();
        let member = Member::new(settings, TopicName::FIRST, format!("c{}", at + 1), self.now);
        self.members.push(Process { member, state: Running::Up, free_at: self.now, started: self.now });
        at
    }

    /// It closes its consumer, and ends (`SIGTERM`).
    pub fn stop(&mut self, at: usize) {
        let Some(process) = self.members.get_mut(at).filter(|process| process.state == Running::Up) else { return };
        process.state = Running::Down;
        let acts = process.member.close();
        self.carry_out(at, acts);
        self.lanes.end(named(at), self.now);
    }

    /// It is gone at once (`SIGKILL`), and with it what it has read since it last committed.
    pub fn crash(&mut self, at: usize) {
        if let Some(process) = self.members.get_mut(at).filter(|process| process.state == Running::Up) {
            process.state = Running::Down;
            let lanes = i64::try_from(process.member.owned.len()).unwrap_or(i64::MAX);
            // The average, since where a crash falls between two commits is luck and says nothing about the protocol.
            self.repeated_ms += lanes * (self.now.0 - process.started.0).min(AUTO_COMMIT_MS / 2);
            self.lanes.end(named(at), self.now);
        }
    }

    /// A new process with the same name.
    pub fn start(&mut self, at: usize) {
        let now = self.now;
        if let Some(process) = self.members.get_mut(at).filter(|process| process.state == Running::Down) {
            process.member.start(now);
            (process.state, process.free_at, process.started) = (Running::Up, now, now);
        }
    }

    /// It stands still.
    pub fn freeze(&mut self, at: usize) {
        if let Some(process) = self.members.get_mut(at).filter(|process| process.state == Running::Up) {
            process.state = Running::Frozen;
            self.lanes.end(named(at), self.now);
        }
    }

    /// It goes on, as if nothing had happened: until it hears otherwise it reads what it had.
    pub fn thaw(&mut self, at: usize) {
        if let Some(process) = self.members.get_mut(at).filter(|process| process.state == Running::Frozen) {
            process.state = Running::Up;
            process.member.owned.iter().for_each(|partition| self.lanes.give(named(at), *partition, self.now));
        }
    }

    /// Its program has taken records, and works on them for so long.
    pub fn work(&mut self, at: usize, ms: i64) {
        let now = self.now;
        if let Some(process) = self.members.get_mut(at) {
            (process.member.polled, process.free_at) = (now, now.plus_ms(ms));
        }
    }

    /// Partitions are added to the topic, and everybody has heard of it.
    pub fn add_partitions(&mut self, partitions: u16) {
        self.topics.insert(TopicName::FIRST, partitions);
        self.lanes.add(partitions);
    }

    /// What is due up to then happens; then it is then.
    pub fn run_until(&mut self, until: Tick) {
        while self.next_due().is_some_and(|next| next <= until) {
            self.step();
        }
        self.now = self.now.max(until);
    }

    /// The next due thing happens, if there is one.
    pub fn step(&mut self) -> bool {
        let Some(next) = self.next_due() else { return false };
        self.now = self.now.max(next);
        self.keep_polling();
        self.happen();
        true
    }

    /// Whether all members that run have what they are to have.
    #[must_use]
    pub fn is_settled(&self) -> bool {
        let is_stable = self.coordinator.as_ref().is_some_and(|group| group.state() == GroupPhase::Stable);
        let live = || self.members.iter().filter(|process| process.state == Running::Up);
        is_stable && live().all(|process| process.member.step == Step::Member) && self.lanes.all_are_read()
    }

    fn next_due(&self) -> Option<Tick> {
        let arrival = self.under_way.first_key_value().map(|((at, _), _)| *at);
        let timer = self.coordinator.as_ref().and_then(Coordinated::due);
        let members = self.members.iter().enumerate().filter(|(_, process)| process.state == Running::Up);
        let acts = members.filter_map(|(at, process)| process.member.due(self.free_at(at)));
        acts.chain(arrival).chain(timer).min()
    }

    /// First what has arrived, then the coordinator's own time, then members in turn.
    fn happen(&mut self) {
        let now = self.now;
        if let Some(entry) = self.under_way.first_entry().filter(|entry| entry.key().0 <= now) {
            let travel = entry.remove();
            return self.arrive(travel);
        }
        if let Some(group) = self.coordinator.as_mut().filter(|group| group.due().is_some_and(|due| due <= now)) {
            let answers = group.advance(&self.topics, now);
            return self.answer(answers);
        }
        let is_due = |(at, process): (usize, &Process)| {
            process.state == Running::Up && process.member.due(self.free_at(at)).is_some_and(|due| due <= now)
        };
        if let Some(at) = self.members.iter().enumerate().position(is_due) {
            let free_at = self.free_at(at);
            let acts = self.members[at].member.act(now, free_at);
            self.carry_out(at, acts);
        }
    }

    fn arrive(&mut self, travel: Travel) {
        let now = self.now;
        match travel {
            Travel::Request(id, said) => {
                let group =
                    self.coordinator.get_or_insert_with(|| Coordinated::for_request(&said, Default::default(), now));
                let answers = group.take(id, &said, &self.topics, now);
                self.answer(answers);
            }
            Travel::Answer(asker, answer) => {
                let process = &mut self.members[asker.member];
                match process.state {
                    // It finds it when it goes on.
                    Running::Frozen => self.send(RETRY_MS, Travel::Answer(asker, answer)),
                    Running::Up if process.member.starts() == asker.start => {
                        let acts = process.member.hear_answer(&answer, &self.topics, now);
                        self.carry_out(asker.member, acts);
                    }
                    Running::Up | Running::Down => {}
                }
            }
        }
    }

    fn answer(&mut self, answers: Vec<(MessageId, GroupAnswer)>) {
        for (request, answer) in answers {
            if let Some(asker) = self.asked.remove(&request.count) {
                self.send(LATENCY_MS, Travel::Answer(asker, answer));
            }
        }
    }

    fn ask(&mut self, member: usize, request: GroupRequest) {
        let start = self.members[member].member.starts();
        let from = Endpoint::Consumer(named(member));
        let (to, count) = (Endpoint::Broker(BrokerId(1)), self.sent + 1);
        self.asked.insert(count, Asker { member, start });
        self.send(LATENCY_MS, Travel::Request(MessageId { kind: MessageKind::JoinGroup, from, to, count }, request));
    }

    fn send(&mut self, after_ms: i64, travel: Travel) {
        self.sent += 1;
        self.under_way.insert((self.now.plus_ms(after_ms), self.sent), travel);
    }

    fn carry_out(&mut self, at: usize, acts: Vec<Act>) {
        for act in acts {
            match act {
                Act::Ask(request) => self.ask(at, request),
                Act::Revoke(partitions) | Act::Lose(partitions) => {
                    partitions.into_iter().for_each(|partition| self.lanes.take(named(at), partition, self.now));
                }
                Act::Assign(partitions) => {
                    partitions.into_iter().for_each(|partition| self.lanes.give(named(at), partition, self.now));
                }
            }
        }
    }
}

impl Deployment {
    /// Who has read which partition when, until now.
    #[must_use]
    pub fn lanes(&self) -> &Lanes {
        &self.lanes
    }

    #[must_use]
    pub fn member(&self, at: usize) -> &Member {
        &self.members[at].member
    }

    /// How much of their work members have lost that was not committed, in milliseconds of reading, added up over
    /// partitions. Whoever reads a partition next does it again.
    #[must_use]
    pub fn repeated_ms(&self) -> i64 {
        self.repeated_ms
    }

    /// Members that run and were refused for good: their processes have nothing to do any more.
    #[must_use]
    pub fn refused(&self) -> usize {
        let is_refused = |process: &&Process| process.state == Running::Up && process.member.step == Step::Ended;
        self.members.iter().filter(is_refused).count()
    }

    /// How often the group has agreed on who gets what: its generation, or its epoch.
    #[must_use]
    pub fn epoch(&self) -> i32 {
        self.coordinator.as_ref().map_or(0, Coordinated::epoch)
    }

    /// Members that may commit for a partition now, by what they believe of themselves.
    #[must_use]
    pub fn who_may_commit(&self, partition: PartitionId) -> Vec<usize> {
        let may = |(at, process): (usize, &Process)| {
            let member = &process.member;
            let claims = member.owned.contains(&partition) && process.state != Running::Down;
            let mut group = self.coordinator.clone()?;
            (claims && group.check_commit(&member.who(), partition).is_ok()).then_some(at)
        };
        self.members.iter().enumerate().filter_map(may).collect()
    }
}

/// The members are c1, c2 and so on.
fn named(at: usize) -> ConsumerIndex {
    ConsumerIndex(u8::try_from(at + 1).unwrap_or(u8::MAX))
}
