//! A partition as a queue: what a group has done with each record, and what each member is working on.

use std::ops::Range;

use kafka_lab_sim::features::{ArchiveReason, RecordState, ShareLimits, ShareProgress};

use super::{Body, Scene, consumers};
use crate::bytes::Record;
use crate::cluster::{Entity, Target, Tone, readable_replica, records_from};
use crate::format::readable;
use crate::ids::{GroupIndex, Offset, Tick};
use crate::lag::ShareLag;
use crate::narration::count;
use crate::queries::read_source;
use crate::world::{Consumer, PartitionView, Process, World};

/// The most records that are shown. They move on by half of this at a time.
pub const QUEUE_SLOTS: usize = 12;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Queue {
    pub log: Body,
    pub group: Option<Body>,
    /// Only a share group has these.
    pub limits: Option<ShareLimits>,
    pub start_offset: Option<i64>,
    pub is_window_full: bool,
    /// In ascending order. An unfinished record stays while those after it move on.
    pub jobs: Vec<Job>,
    pub workers: Vec<Worker>,
    pub done: i64,
    pub waiting: i64,
    pub archived: i64,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Job {
    pub offset: i64,
    pub key: Option<String>,
    pub value: Option<String>,
    pub state: JobState,
    pub deliveries: u16,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum JobState {
    Available,
    Locked(String, Timer),
    /// In a consumer group.
    InProgress(String),
    /// Behind one that is in progress.
    Blocked,
    Done,
    Rejected,
    AtLimit,
    /// The group won't get it: it is a marker, for example, or the group started after it.
    Passed,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Timer {
    pub left_ms: i64,
    pub total_ms: i64,
}

impl Timer {
    /// The time left in whole seconds, rounded up.
    #[must_use]
    pub fn label(self) -> String {
        format!("{} s", (self.left_ms + 999) / 1_000)
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Worker {
    pub body: Body,
    /// The first of the records that it holds.
    pub job: Option<Job>,
    pub work: Option<Timer>,
    pub has_lost_lock: bool,
}

fn group_of(world: &World, consumer: &Consumer) -> Option<GroupIndex> {
    match world.share_consumer(consumer.id) {
        Some(share) => world.names().group(&share.group),
        None => consumer.settings.member.map(|member| member.group),
    }
}

/// The groups that read a partition's topic, share groups first.
pub(super) fn groups(view: PartitionView<'_>) -> Vec<GroupIndex> {
    let sharing = consumers(view).filter(|it| view.world.share_consumer(it.id).is_some());
    let mut groups = Vec::new();
    for group in sharing.chain(consumers(view)).filter_map(|it| group_of(view.world, it)) {
        groups.extend((!groups.contains(&group)).then_some(group));
    }
    groups
}

/// The offsets to show around `next`, the first that was never delivered. `open` are the unfinished ones before it.
fn shown_offsets(log: Range<i64>, next: i64, open: &[i64]) -> Vec<i64> {
    const PAGE: i64 = QUEUE_SLOTS as i64 / 2;
    let fits = log.end - log.start <= 2 * PAGE;
    let first = if fits { log.start } else { ((next.min(log.end) - 4) / PAGE * PAGE).max(log.start) };
    let mut shown: Vec<_> = open.iter().copied().filter(|at| *at < first).take(QUEUE_SLOTS).collect();
    let mut excess = shown.len();
    for offset in first..log.end.min(first + 2 * PAGE) {
        if excess > 0 && offset < next && !open.contains(&offset) {
            excess -= 1;
        } else {
            shown.push(offset);
        }
    }
    shown.truncate(QUEUE_SLOTS);
    shown
}

impl<'a> Scene<'a> {
    pub(super) fn queue(self, group: Option<GroupIndex>) -> Queue {
        let (world, partition) = (self.world, self.view.id);
        let departed = || world.names().group(world.features()?.share_groups.keys().next()?);
        let group = group.or_else(|| groups(self.view).first().copied()).or_else(departed);
        let name = group.map(|id| world.names().resolve(id)).unwrap_or_default();
        let members: Vec<_> = consumers(self.view).filter(|it| group_of(world, it) == group).collect();
        let progress = world.share_progress(&name, partition);
        let is_shared = progress.is_some() || members.iter().any(|it| world.share_consumer(it.id).is_some());
        let kind = if is_shared { "share group" } else { "consumer group" };
        let mut queue = Queue {
            log: self.log(),
            group: group.map(|id| Body::new(Target::Entity(Entity::Group(id)), format!("{kind} {name}"))),
            limits: is_shared.then(|| world.share_config(&name).limits),
            start_offset: progress.map(|it| it.window.start_offset().0),
            is_window_full: false,
            jobs: Vec::new(),
            workers: members.iter().map(|member| self.worker(member, progress)).collect(),
            done: 0,
            waiting: 0,
            archived: 0,
        };
        match progress {
            Some(progress) => self.add_shared_jobs(&mut queue, &name, progress),
            None => self.add_ordered_jobs(&mut queue, group, &members),
        }
        queue
    }

    fn readable_offsets(self) -> Range<i64> {
        readable_replica(self.view).map_or(0..0, |(_, replica)| replica.log.log_start.0..replica.high_watermark.0)
    }

    fn record(self, offset: Offset) -> Option<&'a Record> {
        let (stored, record) = records_from(&readable_replica(self.view)?.1.log, offset).next()?;
        (record.offset == offset && !stored.batch.attributes.is_control()).then_some(record)
    }

    fn job(self, offset: i64, state: JobState, deliveries: u16) -> Job {
        let Some(Record { key, value, .. }) = self.record(Offset(offset)) else {
            return Job { offset, key: None, value: Some(String::new()), state: JobState::Passed, deliveries };
        };
        Job { offset, key: key.as_deref().map(readable), value: value.as_deref().map(readable), state, deliveries }
    }

    fn timer(self, until: Tick, total_ms: u32) -> Timer {
        let left_ms = (until.0 - self.now.0).max(0);
        Timer { left_ms, total_ms: left_ms.max(total_ms.into()) }
    }

    fn add_shared_jobs(self, queue: &mut Queue, group: &str, progress: &ShareProgress) {
        let (window, limits) = (&progress.window, self.world.share_config(group).limits);
        let open: Vec<_> = window.records().filter(|(_, it)| !it.is_finished()).map(|(offset, _)| offset.0).collect();
        for offset in shown_offsets(self.readable_offsets(), window.end_offset().0, &open) {
            let record = progress.record(Offset(offset));
            let state = match record.map(|it| &it.state) {
                None if offset < window.start_offset().0 => JobState::Passed,
                None | Some(RecordState::Available) => JobState::Available,
                Some(RecordState::Acquired { holder, until }) => {
                    JobState::Locked(self.body(holder.client).name, self.timer(*until, limits.lock_duration_ms))
                }
                Some(RecordState::Acknowledged) => JobState::Done,
                Some(RecordState::Archived(ArchiveReason::Rejected)) => JobState::Rejected,
                Some(RecordState::Archived(ArchiveReason::DeliveryLimit)) => JobState::AtLimit,
                Some(RecordState::Archived(_)) => JobState::Passed,
            };
            queue.jobs.push(self.job(offset, state, record.map_or(0, |it| it.delivery_count)));
        }
        let outcomes = self.fold.summarizer.share_outcomes(group, Some(self.view.id));
        let ShareLag { lag, locked, .. } = ShareLag::new(self.world, self.view.id, progress);
        (queue.done, queue.archived) = (outcomes.accepted as i64, (outcomes.rejected + outcomes.at_limit) as i64);
        (queue.waiting, queue.is_window_full) = ((lag - locked).max(0), window.is_full(limits));
    }

    fn add_ordered_jobs(self, queue: &mut Queue, group: Option<GroupIndex>, members: &[&Consumer]) {
        let (log, partition, account) = (self.readable_offsets(), self.view.id, &self.fold.summarizer);
        let position = group.and_then(|id| self.source().group_position(id, members, partition));
        let next = position.map_or(log.start, |at| at.0.max(log.start));
        let busy = queue.workers.iter().find(|it| it.job.as_ref().is_some_and(|job| job.offset == next));
        for offset in shown_offsets(log.clone(), next, &[]) {
            let is_done = || group.is_some_and(|id| account.has_processed(id, partition, Offset(offset)));
            let state = match busy {
                _ if offset < next && is_done() => JobState::Done,
                _ if offset < next => JobState::Passed,
                Some(worker) if offset == next => JobState::InProgress(worker.body.name.clone()),
                Some(_) => JobState::Blocked,
                None => JobState::Available,
            };
            queue.jobs.push(self.job(offset, state, 0));
        }
        queue.done = group.map_or(0, |id| account.processed_by(id, Some(partition)) as i64);
        queue.waiting = (log.end - next - i64::from(busy.is_some())).max(0);
    }

    fn worker(self, consumer: &Consumer, progress: Option<&ShareProgress>) -> Worker {
        let (id, share, account) = (consumer.id, self.world.share_consumer(consumer.id), &self.fold.summarizer);
        let (held, done_at): (Vec<_>, _) = match (consumer.handler(), share) {
            (Some(handler), _) => {
                (handler.tasks.iter().map(|it| (it.partition, it.offset)).collect(), Some(consumer.busy_until))
            }
            (None, Some(share)) => {
                let open = share.held.iter().filter(|(_, answer)| answer.is_none()).map(|(it, _)| it);
                (open.chain(&share.buffer).map(|it| (it.partition, it.offset)).collect(), None)
            }
            (None, None) => (account.unprocessed(id).collect(), account.next_done_at(id)),
        };
        let offset = held.first().filter(|(partition, _)| *partition == self.view.id).map(|(_, offset)| *offset);
        let holder = offset.and_then(|at| Some(progress?.record(at)?.lock()?.0));
        let has_lost_lock = offset.is_some() && share.is_some_and(|it| holder != Some(&it.member));
        let work = done_at.filter(|_| consumer.process() == Process::Up).and_then(|until| {
            let (record, usual_ms) = (self.record(offset?)?, consumer.settings.work_ms);
            let options = self.world.features().and_then(|it| it.clients.get(&id.into()));
            let ms = options.and_then(|it| it.slow_ms([record.key.as_deref(), record.value.as_deref()]));
            Some(self.timer(until, ms.unwrap_or(usual_ms)))
        });
        let (status, tone) = match held[..] {
            _ if has_lost_lock => ("lock lost".into(), Tone::Danger),
            [] if read_source(self.view, id).is_none() => ("unassigned".into(), Tone::Warning),
            [] => ("idle".into(), Tone::Quiet),
            [(other, _), ..] if offset.is_none() => (format!("on {}", self.world.names().resolve(other)), Tone::Quiet),
            [(_, only)] => (format!("offset {only}"), Tone::Quiet),
            _ => (format!("holds {}", held.len()), Tone::Quiet),
        };
        let job = offset.map(|at| self.job(at.0, JobState::Available, 0));
        Worker { body: self.body(id).saying(status, tone), job, work, has_lost_lock }
    }
}

impl Job {
    fn describe(&self) -> String {
        let state = match &self.state {
            JobState::Available => "available".into(),
            JobState::Locked(holder, timer) => format!("locked by {holder} for another {}", timer.label()),
            JobState::InProgress(worker) => format!("in progress at {worker}"),
            JobState::Blocked => "waiting its turn".into(),
            JobState::Done => "done".into(),
            JobState::Rejected => "rejected".into(),
            JobState::AtLimit => "archived at the delivery limit".into(),
            JobState::Passed => "passed over".into(),
        };
        let content: String = self.key.iter().chain(&self.value).flat_map(|text| [" ", text]).collect();
        let count = if self.deliveries > 0 { format!(", delivery count {}", self.deliveries) } else { String::new() };
        format!("Offset {},{content}: {state}{count}.", self.offset)
    }
}

impl Queue {
    /// The totals with their names. Only a share group archives records.
    pub fn counters(&self) -> impl Iterator<Item = (i64, &'static str)> {
        [(self.done, "done"), (self.waiting, "waiting")]
            .into_iter()
            .chain(self.limits.map(|_| (self.archived, "archived")))
    }

    pub(super) fn caption(&self) -> String {
        let late = self.workers.iter().filter(|it| it.has_lost_lock).find_map(|it| Some((&it.body, it.job.as_ref()?)));
        if let Some((Body { name, .. }, job)) = late {
            let is_archived = self.jobs.iter().any(|it| it.offset == job.offset && it.state == JobState::AtLimit);
            let loss = if is_archived { "the group has given up on it" } else { "its lock is gone" };
            return format!("Consumer {name} still has offset {}, but {loss}.", job.offset);
        }
        if let Some(start) = self.start_offset.filter(|_| self.is_window_full) {
            return format!("The window is full, so no new record is delivered until offset {start} is finished.");
        }
        let oldest = self.jobs.iter().find_map(|Job { offset, state, deliveries, .. }| match (state, deliveries) {
            (JobState::InProgress(_), _) if self.waiting > 0 => {
                Some(format!("Offset {offset} is holding up {}.", count(self.waiting, "record")))
            }
            (JobState::InProgress(name), _) => Some(format!("Consumer {name} is working on offset {offset}.")),
            (JobState::Locked(name, _), 2..) => {
                Some(format!("Offset {offset} is with {name}, on delivery {deliveries}."))
            }
            (JobState::Locked(..), _) => Some("Each record in progress has a lock of its own.".into()),
            (JobState::Available, 1..) => Some(format!("Offset {offset} is available again, to any member.")),
            _ => None,
        });
        oldest.unwrap_or_else(|| match (self.waiting, self.archived) {
            (0, 0) => "No record is waiting.".into(),
            (0, archived) => format!("No record is waiting. The group gave up on {archived}."),
            (waiting, _) => format!("The partition has {} waiting.", count(waiting, "record")),
        })
    }

    pub(super) fn describe(&self) -> Vec<String> {
        let totals = self.counters().map(|(records, name)| format!("{records} {name}"));
        let mut lines = vec![self.log.describe(self.start_offset.map(|at| format!("start offset {at}")))];
        lines.extend(self.jobs.iter().map(Job::describe));
        lines.extend(self.group.as_ref().map(|group| group.describe(totals)));
        lines.extend(self.workers.iter().map(|worker| worker.body.describe(None)));
        lines
    }
}
