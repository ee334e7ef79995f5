//! Reads a chart from a world's timelines. They hold plans too, so everything is cut off at the present.

use std::collections::BTreeMap;
use std::ops::Range;

use kafka_lab_sim::consumer_timeline::{ConsumerActivity, ConsumerTimeline, PollState, SpanList};

use super::{ChartLane, ChartRecord, ChartSpan, ConsumerChart, Holding, MemberChart, PollGap, SpanKind};
use crate::cluster::{Entity, partition_list};
use crate::ids::{ConsumerIndex, GroupId, Offset, PartitionId, RecordId, Tick};
use crate::queries::{readable_replica, records_from, share_members};
use crate::world::World;

impl ConsumerChart {
    /// `None` unless the subject is a simulated consumer, or a group that has had one.
    #[must_use]
    pub fn read(world: &World, subject: Entity, window: Range<Tick>, now: Tick) -> Option<Self> {
        let (name, is_group) = match subject {
            Entity::Member(id) => (world.names().resolve(id), false),
            Entity::Group(id) => (format!("group {}", world.names().resolve(id)), true),
            _ => return None,
        };
        let past = window.start..window.end.min(now).max(window.start);
        let read = |(id, timeline)| Reader { world, id, timeline, past: past.clone() }.member();
        let mut members: Vec<_> = timelines(world, subject).into_iter().map(read).collect();
        if members.is_empty() {
            return None;
        }
        let has_left = |member: &MemberChart| member.lanes[0].spans.iter().all(|span| span.kind == SpanKind::Stopped);
        if !members.iter().all(has_left) {
            members.retain(|member| !has_left(member));
        }
        Some(ConsumerChart { subject: name, window, now, is_group, members })
    }

    /// Ends now, unless the run is shorter.
    #[must_use]
    pub fn latest(world: &World, subject: Entity, length_ms: i64, now: Tick) -> Option<Self> {
        let start = now.plus_ms(-length_ms).max(Tick::ZERO);
        ConsumerChart::read(world, subject, start..start.plus_ms(length_ms), now)
    }
}

/// The first of these lengths in which the subject did several things, or that covers the whole run.
#[must_use]
pub fn telling_length_ms(world: &World, subject: Entity, lengths_ms: &[i64], now: Tick) -> Option<i64> {
    const SPANS_MIN: usize = 5;
    let timelines = timelines(world, subject);
    let is_telling = |length_ms: &i64| {
        let window = now.plus_ms(-length_ms)..now;
        let mut lanes = timelines.iter().flat_map(|(_, timeline)| timeline.work_lanes(now));
        *length_ms >= now.0 || lanes.any(|lane| lane.spans(window.clone()).nth(SPANS_MIN - 1).is_some())
    };
    lengths_ms.iter().copied().find(is_telling)
}

fn timelines(world: &World, subject: Entity) -> Vec<(ConsumerIndex, &ConsumerTimeline)> {
    let ids: Vec<_> = match subject {
        Entity::Member(id) => vec![id],
        Entity::Group(group) => {
            let name = world.names().resolve(group);
            let members = world.consumers.values().filter(|consumer| consumer.group() == GroupId::Named(group));
            members.chain(share_members(world, &name).map(|(consumer, _)| consumer)).map(|it| it.id).collect()
        }
        _ => Vec::new(),
    };
    ids.into_iter().filter_map(|id| Some((id, world.timeline(id)?))).collect()
}

struct Reader<'a> {
    world: &'a World,
    id: ConsumerIndex,
    timeline: &'a ConsumerTimeline,
    past: Range<Tick>,
}

impl Reader<'_> {
    fn member(&self) -> MemberChart {
        let is_shared = self.world.share_consumer(self.id).is_some();
        let mut member = MemberChart {
            name: self.world.names().resolve(self.id),
            lanes: self.lanes(),
            polls: Vec::new(),
            polling: Vec::new(),
            overdue: Vec::new(),
            longest_gap: None,
            holdings: if is_shared { None } else { Some(self.holdings()) },
        };
        for span in self.timeline.polls.entries(self.past.clone()) {
            let setup = self.timeline.setups.at(span.time.start).filter(|_| !is_shared);
            let limit_ms =
                setup.and_then(|it| it.value.settings.subscription()).map(|it| it.max_poll_interval_ms.into());
            let mut gap = PollGap { ms: 0, limit_ms };
            match span.value {
                PollState::Ended => continue,
                PollState::Inside => member.polling.push(span.time),
                PollState::Returned => {
                    gap.ms = span.time.end.0 - span.since.0;
                    // A frozen process is between polls, although none returned.
                    let activity = self.timeline.poll_loop.at(span.since).map(|it| it.value);
                    if span.since >= self.past.start && activity != Some(ConsumerActivity::Frozen) {
                        member.polls.push(span.since);
                    }
                    if let Some(limit_ms) = limit_ms.filter(|_| gap.is_overdue()) {
                        member.overdue.push(span.since.plus_ms(limit_ms).max(span.time.start)..span.time.end);
                    }
                }
            }
            if member.longest_gap.is_none_or(|longest| longest.ms <= gap.ms) {
                member.longest_gap = Some(gap);
            }
        }
        member.polling.retain(|time| !time.is_empty());
        member
    }

    fn lanes(&self) -> Vec<ChartLane> {
        let workers = self.timeline.workers.iter().zip(1..).map(|(list, number)| self.lane(list, Some(number)));
        let mut lanes: Vec<_> = [self.lane(&self.timeline.poll_loop, None)].into_iter().chain(workers).collect();
        // These attempts took no time, so the timeline has no span for them.
        let mut instants = Vec::new();
        for failure in self.timeline.failures.entries(self.past.clone()).filter(|it| it.since > self.past.start) {
            let (at, record) = (failure.since, self.record(failure.value.partition, failure.value.offset, None));
            let holder = lanes.iter().enumerate().find_map(|(index, lane)| Some((index, holding(lane, &record, at)?)));
            match holder {
                Some((lane, span)) if lanes[lane].spans[span].kind == SpanKind::Working => {
                    lanes[lane].spans[span].kind = SpanKind::Failed;
                }
                _ => {
                    let has_workers = self.timeline.setups.at(at).and_then(|it| it.value.handler?.pool).is_some();
                    let span = ChartSpan { time: at..at, since: at, kind: SpanKind::Failed, record: Some(record) };
                    instants.push((holder.map_or(usize::from(has_workers), |(lane, _)| lane), span));
                }
            }
        }
        for (lane, span) in instants {
            lanes[lane].spans.push(span);
        }
        for lane in &mut lanes {
            lane.spans.sort_by_key(|span| (span.time.start, span.time.end));
        }
        lanes
    }

    fn lane(&self, list: &SpanList<ConsumerActivity>, worker: Option<usize>) -> ChartLane {
        let spans = list.spans(self.past.clone()).map(|span| ChartSpan {
            kind: kind_of(span.value),
            record: span.value.record().map(|held| self.record(held.partition, held.offset, Some(held.id))),
            since: span.since,
            time: span.time,
        });
        ChartLane { worker, spans: spans.collect() }
    }

    /// After an unclean election, another record may have its offset.
    fn record(&self, partition: PartitionId, offset: Offset, id: Option<RecordId>) -> ChartRecord {
        let key = readable_replica(self.world.partition(partition)).and_then(|(_, replica)| {
            let (batch, record) = records_from(&replica.log, offset).next()?;
            let is_same = record.offset == offset && id.is_none_or(|id| batch.names.contains(&id));
            Some(String::from_utf8_lossy(record.key.as_deref().filter(|_| is_same)?).into_owned())
        });
        ChartRecord { partition: self.world.names().resolve(partition), offset, key }
    }

    fn holdings(&self) -> Vec<Holding> {
        let mut changes = BTreeMap::<Tick, Vec<_>>::new();
        for (partition, claims) in &self.timeline.claims {
            for claim in claims.spans(self.past.clone()) {
                changes.entry(claim.time.start).or_default().push((*partition, claim.value));
            }
        }
        let list = |partitions: Vec<PartitionId>| {
            if partitions.is_empty() { None } else { Some(self.world.names().resolve(partition_list(&partitions))) }
        };
        let ends = changes.keys().copied().skip(1).chain([self.past.end]);
        let (mut claims, mut holdings) = (BTreeMap::new(), Vec::new());
        for ((start, changed), end) in changes.iter().zip(ends) {
            claims.extend(changed.iter().copied());
            let owned = claims.iter().filter_map(|(partition, claim)| Some((*partition, (*claim)?)));
            let paused = list(owned.clone().filter(|(_, claim)| claim.paused.is_some()).map(|(id, _)| id).collect());
            if let Some(owned) = list(owned.map(|(id, _)| id).collect()) {
                holdings.push(Holding { time: *start..end, owned, paused });
            }
        }
        join_holdings(&mut holdings);
        holdings
    }
}

pub(super) fn join_holdings(holdings: &mut Vec<Holding>) {
    holdings.dedup_by(|later, earlier| {
        let is_same =
            later.time.start == earlier.time.end && later.owned == earlier.owned && later.paused == earlier.paused;
        if is_same {
            earlier.time.end = later.time.end;
        }
        is_same
    });
}

/// The span that has this record just before that time, or the wait for its retry that begins then.
fn holding(lane: &ChartLane, record: &ChartRecord, at: Tick) -> Option<usize> {
    let before = lane.spans.partition_point(|span| span.time.end < at);
    (before..lane.spans.len().min(before + 2)).find(|index| {
        let span = &lane.spans[*index];
        let has_it =
            span.record.as_ref().is_some_and(|it| it.offset == record.offset && it.partition == record.partition);
        has_it && (span.time.start < at || span.kind != SpanKind::Working)
    })
}

fn kind_of(activity: ConsumerActivity) -> SpanKind {
    match activity {
        ConsumerActivity::Waiting => SpanKind::Waiting,
        ConsumerActivity::Working(_) => SpanKind::Working,
        ConsumerActivity::Backoff { is_polling: false, .. } => SpanKind::Backoff,
        ConsumerActivity::Backoff { is_polling: true, .. } => SpanKind::PausedBackoff,
        ConsumerActivity::Delayed(_) => SpanKind::Delayed,
        ConsumerActivity::Writing => SpanKind::Writing,
        ConsumerActivity::Committing => SpanKind::Committing,
        ConsumerActivity::Rejoining => SpanKind::Rejoining,
        ConsumerActivity::NotPolling => SpanKind::NotPolling,
        ConsumerActivity::Frozen => SpanKind::Frozen,
        ConsumerActivity::Down { is_clean: true } => SpanKind::Stopped,
        ConsumerActivity::Down { is_clean: false } => SpanKind::Crashed,
    }
}
