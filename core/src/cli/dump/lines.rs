//! The lines of Kafka's dump tool.

use std::io;

use super::entries::{Entries, Entry};
use super::gaps::Gaps;
use super::name::FileKind;
use super::problems::{DumpProblem, Report};
use super::{control, internal};
use crate::bytes::legacy::Message;
use crate::bytes::{
    BatchHeader, Bytes, ControlRecord, Fault, MAGIC, MAGIC_AT, Problem, Record, Records, TimestampType,
};
use crate::cli::java_utf8;
use crate::ids::Offset;
use crate::records::{self, InternalTopic};

/// Prints one file.
pub(super) fn dump(
    kind: FileKind,
    topic: Option<InternalTopic>,
    mut entries: Entries,
    report: &mut Report<'_>,
) -> io::Result<()> {
    writeln!(report.out, "Dumping {}", report.name)?;
    match kind {
        FileKind::Segment { base_offset } => writeln!(report.out, "Log starting offset: {base_offset}")?,
        FileKind::Snapshot { end_offset, epoch } => {
            writeln!(report.out, "Snapshot end offset: {end_offset}, epoch: {epoch}")?;
        }
        FileKind::Bootstrap => writeln!(report.out, "KRaft bootstrap snapshot")?,
    }
    let mut dump = Dump { report, topic, gaps: Gaps::default() };
    loop {
        match entries.next() {
            Ok(Some(entry)) => match dump.entry(&entry) {
                Ok(()) => {}
                Err(Stop::Output(error)) => return Err(error),
                Err(Stop::Bytes(problem)) => return dump.report.tell(DumpProblem::Stops(problem.further(entry.at))),
                Err(Stop::Record(problem)) => return dump.report.tell(problem),
            },
            Ok(None) => return dump.gaps.tell(dump.report),
            Err(tail @ DumpProblem::Tail { bytes, .. }) => {
                writeln!(dump.report.out, "Found {bytes} invalid bytes at the end of {}", dump.report.name)?;
                dump.report.tell(tail)?;
                return dump.gaps.tell(dump.report);
            }
            Err(problem) => return dump.report.tell(problem),
        }
    }
}

struct Dump<'a, 'b> {
    report: &'a mut Report<'b>,
    topic: Option<InternalTopic>,
    gaps: Gaps,
}

/// Why a batch was not printed to its end: a problem where Kafka's tool stops, or a failed write.
enum Stop {
    /// A problem in the entry's bytes, whose place counts from where the entry begins.
    Bytes(Problem),
    Record(DumpProblem),
    Output(io::Error),
}

impl From<Problem> for Stop {
    fn from(problem: Problem) -> Stop {
        Stop::Bytes(problem)
    }
}

impl From<io::Error> for Stop {
    fn from(error: io::Error) -> Stop {
        Stop::Output(error)
    }
}

impl Dump<'_, '_> {
    fn entry(&mut self, entry: &Entry) -> Result<(), Stop> {
        if entry.magic < MAGIC { self.message_set(entry) } else { self.batch(entry) }
    }

    fn batch(&mut self, entry: &Entry) -> Result<(), Stop> {
        let header = BatchHeader::decode(&entry.header)?;
        write!(
            self.report.out,
            "baseOffset: {} lastOffset: {} count: {} baseSequence: {} lastSequence: {} producerId: {} \
             producerEpoch: {} partitionLeaderEpoch: {} isTransactional: {} isControl: {} deleteHorizonMs: {}",
            header.base_offset,
            header.last_offset(),
            header.record_count,
            header.base_sequence,
            header.last_sequence(),
            header.producer_id,
            header.producer_epoch,
            header.partition_leader_epoch,
            header.attributes.is_transactional(),
            header.attributes.is_control(),
            optional_long(header.delete_horizon_ms()),
        )?;
        let compression =
            header.attributes.compression().map_err(|fault| self.stop_in_line(Problem::new(21, fault)))?;
        let is_valid = header.size_bytes().is_ok() && header.check_crc(&entry.bytes).is_ok();
        writeln!(
            self.report.out,
            " position: {} {}: {} size: {} magic: {} compresscodec: {compression} crc: {} isvalid: {}",
            entry.at,
            header.attributes.timestamp_type(),
            header.max_timestamp_ms,
            entry.bytes.len(),
            header.magic,
            header.crc,
            is_valid,
        )?;
        if let Err(problem) = header.check(&entry.bytes) {
            self.report.tell(DumpProblem::Batch(problem.further(entry.at)))?;
        }
        self.records(&header, entry)
    }

    fn records(&mut self, header: &BatchHeader, entry: &Entry) -> Result<(), Stop> {
        header.size_bytes()?;
        let mut records = Records::new(header, &entry.bytes)?;
        // Kafka unpacks a compressed batch to its end before it prints anything of it.
        if records.is_packed()
            && let Some(problem) = records.clone().find_map(Result::err)
        {
            return Err(problem.into());
        }
        records.try_for_each(|record| self.record(header, &record?, entry.at))
    }

    fn record(&mut self, header: &BatchHeader, record: &Record, at: u64) -> Result<(), Stop> {
        self.follows(record.offset, at)?;
        let time = (header.attributes.timestamp_type().name(), header.read_timestamp_ms(record.timestamp_ms));
        let (key_size, value_size) = (size(record.key.as_deref()), size(record.value.as_deref()));
        self.record_start(record.offset, time, key_size, value_size)?;
        let sequence = header.sequence_of(record);
        let keys: Vec<String> = record.headers.iter().map(|header| java_utf8(&header.key)).collect();
        write!(self.report.out, " sequence: {sequence} headerKeys: [{}]", keys.join(","))?;
        if !header.attributes.is_control() {
            return self.contents(record.offset, at, record.key.as_ref(), record.value.as_ref());
        }
        let control = ControlRecord::decode(record).map_err(|problem| self.stop_in_line(problem))?;
        Ok(writeln!(self.report.out, "{}", control::words(&control))?)
    }

    /// Messages of magic 0 and 1: one, or a packed set.
    fn message_set(&mut self, entry: &Entry) -> Result<(), Stop> {
        let message = Message::decode(&entry.bytes)?;
        write!(self.report.out, "offset: {}", message.offset)?;
        if message.magic < 0 {
            let fault = Fault::Magic { found: message.magic, expected: MAGIC };
            return Err(self.stop_in_line(Problem::new(MAGIC_AT, fault)));
        }
        let compression = message.compression().map_err(|fault| self.stop_in_line(Problem::new(17, fault)))?;
        let kind = message.timestamp_type.map_or("NoTimestampType", TimestampType::name);
        writeln!(
            self.report.out,
            " position: {} {kind}: {} size: {} magic: {} compresscodec: {compression} crc: {} isvalid: {}",
            entry.at,
            message.timestamp_ms,
            entry.bytes.len(),
            message.magic,
            message.crc,
            message.is_valid(),
        )?;
        if let Some(problem) = message.crc_problem() {
            self.report.tell(DumpProblem::Batch(problem.further(entry.at)))?;
        }
        message.messages()?.iter().try_for_each(|inner| self.message(inner, kind, entry.at))
    }

    fn message(&mut self, message: &Message, kind: &'static str, at: u64) -> Result<(), Stop> {
        self.follows(message.offset, at)?;
        let time = (kind, message.timestamp_ms);
        self.record_start(message.offset, time, message.key_size_bytes()?, message.value_size_bytes()?)?;
        write!(self.report.out, " isValid: {} crc: {}", message.is_valid(), message.crc)?;
        match message.key().and_then(|key| message.value().map(|value| (key, value))) {
            Ok((key, value)) => self.contents(message.offset, at, key.as_ref(), value.as_ref()),
            Err(problem) => Err(self.stop_in_line(problem)),
        }
    }

    fn record_start(&mut self, offset: Offset, time: (&str, i64), key_size: i32, value_size: i32) -> io::Result<()> {
        let (kind, timestamp_ms) = time;
        write!(self.report.out, "| offset: {offset} {kind}: {timestamp_ms} keySize: {key_size} valueSize: {value_size}")
    }

    /// Ends a record's line with its key and value: through the topic's decoder if it has one.
    fn contents(&mut self, offset: Offset, at: u64, key: Option<&Bytes>, value: Option<&Bytes>) -> Result<(), Stop> {
        if let Some(topic) = self.topic {
            let decoded = records::decode(topic, key, value);
            let problem = decoded.problem().map(|problem| DumpProblem::Record { at, offset, problem });
            let Some(contents) = internal::contents(topic, offset, &decoded) else {
                self.report.break_line()?;
                return problem.map(Stop::Record).map_or(Ok(()), Err);
            };
            write!(self.report.out, "{contents}")?;
            problem.map_or(Ok(()), |problem| self.report.tell(problem))?;
        } else {
            for (name, bytes) in [("key", key), ("payload", value)] {
                bytes.map_or(Ok(()), |bytes| write!(self.report.out, " {name}: {}", java_utf8(bytes)))?;
            }
        }
        Ok(writeln!(self.report.out)?)
    }

    /// Notes a record whose offset does not follow the last one.
    fn follows(&mut self, offset: Offset, at: u64) -> io::Result<()> {
        match self.gaps.follow(offset) {
            Some(after) => self.report.tell(DumpProblem::OffsetBack { at, found: offset, after }),
            None => Ok(()),
        }
    }

    fn stop_in_line(&mut self, problem: Problem) -> Stop {
        self.report.break_line().map_or_else(Stop::Output, |()| Stop::Bytes(problem))
    }
}

/// As Java prints an `OptionalLong`.
pub(super) fn optional_long(value: Option<i64>) -> String {
    value.map_or_else(|| "OptionalLong.empty".to_owned(), |value| format!("OptionalLong[{value}]"))
}

/// A key's or value's size in bytes; −1 for none.
fn size(bytes: Option<&[u8]>) -> i32 {
    bytes.map_or(-1, |bytes| i32::try_from(bytes.len()).unwrap_or(i32::MAX))
}
