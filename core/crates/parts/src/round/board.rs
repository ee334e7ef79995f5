//! The call at which a run stops: what the rule knows there, and what it can answer.

use std::collections::BTreeSet;
use std::ops::RangeInclusive;
use std::sync::Arc;

use kafka_lab_analysis::words::endpoint_name;
use kafka_lab_model::bytes::Record;
use kafka_lab_model::format::readable;
use kafka_lab_model::ids::{Endpoint, Offset};
use kafka_lab_model::seam::{MemberInput, Part, Question, Value};
use kafka_lab_sim::event::{EventKind, NetworkEvent};
use kafka_lab_sim::timeline::{Moment, Run};
use kafka_lab_sim::world::{Body, Decision, World};

use super::{Hand, with_names};

/// The most calls that are shown before the one that decides.
const LEAD_IN_MAX: usize = 2;

/// One number for each of a board's [`Board::fields`].
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Answer(pub Vec<i64>);

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LogEntry {
    pub offset: i64,
    pub key: Option<String>,
    pub value: Option<String>,
}

/// Only what the deciding machine knows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Board {
    /// One, or one for each record of a cleaning.
    pub questions: Vec<Question>,
    /// The name of the machine that decides.
    pub machine: String,
    /// Its own log.
    pub log: Vec<LogEntry>,
    /// The producer of a write, a follower's leader, or a group's members in the order of the question.
    pub peers: Vec<String>,
    /// The record of the latest write.
    pub written: Option<LogEntry>,
}

#[derive(Clone, Debug)]
pub struct Stop {
    pub moment: Moment,
    pub board: Board,
    /// The same machine's last routine calls, oldest first.
    pub lead_in: Vec<Board>,
    /// What the run's own rule answered to each of the board's questions.
    pub calls: Vec<Arc<Decision>>,
    routine: BTreeSet<Question>,
}

impl Stop {
    /// The first new question after this mark is the one that decides.
    pub const MARK: &'static str = "decide";

    #[must_use]
    pub fn find(run: &Run, part: Part) -> Option<Stop> {
        let mut earlier = run.end().decisions();
        earlier.retain(|call| call.question.part() == part);
        let from = run.moment_of_mark(Stop::MARK)?;
        let later = earlier.split_off(earlier.partition_point(|call| call.moment < from));
        let routine: BTreeSet<_> = earlier.iter().map(|call| call.question.clone()).collect();
        let first = later.iter().position(|call| !routine.contains(&call.question))?;
        let calls = batches(&later[first..]).next()?.to_vec();
        earlier.retain(|call| call.by == calls[0].by);
        earlier.dedup_by(|call, before| call.question == before.question);
        let shown: Vec<_> = batches(&earlier).collect();
        let lead_in = shown[shown.len().saturating_sub(LEAD_IN_MAX)..].iter().map(|it| Board::new(run, it)).collect();
        Some(Stop { moment: calls[0].moment, board: Board::new(run, &calls), lead_in, calls, routine })
    }

    #[must_use]
    pub fn hand(&self, answer: &Answer) -> Hand {
        let answers = self.board.questions.iter().cloned().zip(self.board.values(answer)).collect();
        Hand { part: self.board.part(), routine: self.routine.clone(), answers }
    }
}

/// The calls that are decided together. Only a cleaning has several.
fn batches(calls: &[Arc<Decision>]) -> impl Iterator<Item = &[Arc<Decision>]> {
    calls.chunk_by(|a, b| a.question.part() == Part::KeepRecord && (a.tick, a.by) == (b.tick, b.by))
}

impl Board {
    /// The answers to a write and to a batch, by number. The first is what doing nothing amounts to.
    pub const REPLIES: [&'static str; 3] = ["wait", "ack", "reject"];
    pub const VERDICTS: [&'static str; 3] = ["append", "duplicate", "fence"];
    /// No leader, or no reader.
    pub const NOBODY: i64 = -1;

    fn new(run: &Run, calls: &[Arc<Decision>]) -> Board {
        let call = &calls[0];
        let (world, name) = (run.world_at(call.moment), |id| with_names(&endpoint_name(id)));
        let partition = world.partition(call.partition);
        let replica = if let Endpoint::Broker(id) = call.by { partition.broker(id) } else { None };
        let batches = replica.iter().flat_map(|replica| replica.log.batches_from(Offset::ZERO));
        let records = batches.filter(|it| !it.batch.attributes.is_control()).flat_map(|it| &it.batch.records);
        let write = latest_write(run, call);
        let peers: Vec<Endpoint> = match &call.question {
            Question::HandleWrite { .. } | Question::CheckBatch { .. } => write.iter().map(|it| it.0).collect(),
            Question::AssignPartitions { members, .. } => {
                members.iter().filter_map(|member| consumer_of(&world, member)).collect()
            }
            _ => replica.iter().filter_map(|replica| replica.known.partition.leader).map(Endpoint::from).collect(),
        };
        Board {
            questions: calls.iter().map(|call| call.question.clone()).collect(),
            machine: name(call.by),
            log: records.map(LogEntry::of).collect(),
            peers: peers.into_iter().map(name).collect(),
            written: write.map(|(_, record)| record),
        }
    }

    #[must_use]
    pub fn question(&self) -> &Question {
        &self.questions[0]
    }

    #[must_use]
    pub fn part(&self) -> Part {
        self.question().part()
    }

    /// The range of each number in an answer: an offset; a replica's place; a reply's or a verdict's number; 1 for each
    /// record that is removed; or each partition's member.
    #[must_use]
    #[expect(clippy::single_range_in_vec_init, reason = "an answer with one number has one range")]
    pub fn fields(&self) -> Vec<RangeInclusive<i64>> {
        let one_of = |count: usize| Board::NOBODY..=count as i64 - 1;
        match self.question() {
            Question::HighWatermark { leader_end: end, .. } | Question::TruncateTo { log_end: end, .. } => {
                vec![0..=end.0]
            }
            Question::ChooseLeader { replicas, .. } => vec![one_of(replicas.len())],
            Question::HandleWrite { .. } | Question::CheckBatch { .. } => vec![0..=2],
            Question::KeepRecord { .. } => vec![0..=1; self.questions.len()],
            Question::AssignPartitions { members, partitions } => vec![one_of(members.len()); *partitions as usize],
            _ => Vec::new(),
        }
    }

    /// Doing nothing, which is where the learner starts.
    #[must_use]
    pub fn untouched(&self) -> Answer {
        match self.question() {
            Question::HighWatermark { current: offset, .. } | Question::TruncateTo { log_end: offset, .. } => {
                Answer(vec![offset.0])
            }
            Question::AssignPartitions { members, .. } => {
                let owned = |member: &MemberInput| Value::list(member.owned.iter().map(|index| i64::from(*index)));
                self.answer_of(&[Value::list(members.iter().map(owned))])
            }
            _ => Answer(self.fields().iter().map(|range| *range.start()).collect()),
        }
    }

    #[must_use]
    pub fn kafka_answer(&self) -> Answer {
        self.answer_of(&self.questions.iter().map(Question::kafka_answer).collect::<Vec<_>>())
    }

    #[must_use]
    pub fn allows(&self, Answer(numbers): &Answer) -> bool {
        let fields = self.fields();
        fields.len() == numbers.len() && fields.iter().zip(numbers).all(|(range, number)| range.contains(number))
    }

    /// What a rule would return for each question. The board must allow the answer.
    #[must_use]
    pub fn values(&self, Answer(numbers): &Answer) -> Vec<Value> {
        let place = usize::try_from(numbers[0]).ok();
        match self.question() {
            Question::ChooseLeader { replicas, .. } => vec![place.map(|place| replicas[place]).into()],
            Question::HandleWrite { .. } => vec![Board::REPLIES[place.unwrap_or(0)].into()],
            Question::CheckBatch { .. } => vec![Board::VERDICTS[place.unwrap_or(0)].into()],
            Question::KeepRecord { .. } => numbers.iter().map(|is_removed| (*is_removed == 0).into()).collect(),
            Question::AssignPartitions { members, .. } => {
                let share = |member| (0..).zip(numbers).filter(move |(_, reader)| **reader == member);
                let lists = (0..members.len() as i64).map(|it| Value::list(share(it).map(|it| Value::Int(it.0))));
                vec![Value::list(lists)]
            }
            _ => vec![Value::Int(numbers[0])],
        }
    }

    /// The nearest that the board can show of a rule's valid results. Both ways to refuse a batch look the same, and a
    /// partition only has its first reader.
    #[must_use]
    pub fn answer_of(&self, values: &[Value]) -> Answer {
        let number = |place: Option<usize>| place.map_or(Board::NOBODY, |place| place as i64);
        let word = |words: [&str; 3]| words.iter().position(|word| values[0].as_str() == Some(word)).or(Some(2));
        Answer(match self.question() {
            Question::ChooseLeader { replicas, .. } => {
                vec![number(replicas.iter().position(|id| Value::from(*id) == values[0]))]
            }
            Question::HandleWrite { .. } => vec![number(word(Board::REPLIES))],
            Question::CheckBatch { .. } => vec![number(word(Board::VERDICTS))],
            Question::KeepRecord { .. } => values.iter().map(|keeps| i64::from(*keeps == false.into())).collect(),
            Question::AssignPartitions { partitions, .. } => {
                let reader = |index| values[0].as_list().iter().position(|share| share.as_list().contains(&index));
                (0..i64::from(*partitions)).map(|index| number(reader(Value::Int(index)))).collect()
            }
            _ => Vec::from_iter(values[0].as_int()),
        })
    }
}

impl LogEntry {
    fn of(record: &Record) -> LogEntry {
        let [key, value] = [&record.key, &record.value].map(|bytes| bytes.as_deref().map(readable));
        LogEntry { offset: record.offset.0, key, value }
    }
}

/// The producer and the last record of the latest write that reached the caller.
fn latest_write(run: &Run, call: &Decision) -> Option<(Endpoint, LogEntry)> {
    run.events()[..call.moment].iter().rev().find_map(|event| {
        let EventKind::Network(NetworkEvent::MessageDelivered { message }) = &event.kind else { return None };
        message.parts().find_map(|(partition, body)| match body {
            Body::Produce { batch, .. } if (partition, message.id.to) == (call.partition, call.by) => {
                Some((message.id.from, LogEntry::of(batch.batch.records.last()?)))
            }
            _ => None,
        })
    })
}

fn consumer_of(world: &World, member: &MemberInput) -> Option<Endpoint> {
    let mut consumers = world.consumers.iter();
    let (id, _) = consumers.find(|(_, it)| it.membership.as_ref().is_some_and(|it| it.member.id == member.id))?;
    Some((*id).into())
}
