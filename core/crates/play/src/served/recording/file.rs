//! The last few minutes of a served cluster, as samples of its picture.
//!
//! A file has a line that names its version, and the cluster's start time. Then each sample has its time, a flag for
//! faults, its length, and its JSON compressed with zlib. Numbers are big-endian. An attached page polls for the same
//! format. Samples hold no inputs, so their size doesn't depend on the traffic, nor their meaning on the engine.

use std::collections::VecDeque;
use std::fmt;
use std::sync::Arc;

use miniz_oxide::deflate::compress_to_vec_zlib;
use miniz_oxide::inflate::decompress_to_vec_zlib_with_limit;

use super::Sample;
use crate::ids::Tick;

const MAGIC: &[u8] = b"kafka-lab recording ";
const VERSION: &[u8] = b"1\n";
const SAMPLE_HEADER_BYTES: usize = 13;
const JSON_BYTES_MAX: usize = 16 << 20;
/// Keeps arithmetic on a damaged file's times from overflowing.
const TIME_MAX: i64 = 1 << 53;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RecordingError {
    NotARecording,
    NewerVersion,
    TooLarge,
    Damaged { at_byte: usize },
}

impl fmt::Display for RecordingError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NotARecording => f.write_str("it isn't a recording from kafka-lab serve"),
            Self::NewerVersion => f.write_str("it needs a newer version of the lab"),
            Self::TooLarge => write!(f, "it is over {} MiB, which no recording is", Recording::BYTES_MAX >> 20),
            Self::Damaged { at_byte } => write!(f, "it is damaged or cut short at byte {at_byte}"),
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PackedSample {
    pub at: Tick,
    /// A process or a link has failed since the previous sample.
    pub has_fault: bool,
    bytes: Arc<[u8]>,
}

impl PackedSample {
    #[must_use]
    pub fn new(sample: &Sample) -> Self {
        let json = serde_json::to_vec(sample).expect("a sample is plain data");
        PackedSample { at: sample.frame.now, has_fault: sample.has_fault, bytes: compress_to_vec_zlib(&json, 3).into() }
    }

    /// `None` if it is damaged.
    #[must_use]
    pub fn unpack(&self) -> Option<Sample> {
        serde_json::from_slice(&decompress_to_vec_zlib_with_limit(&self.bytes, JSON_BYTES_MAX).ok()?).ok()
    }

    fn encode(&self, out: &mut Vec<u8>) {
        out.extend(self.at.0.to_be_bytes());
        out.push(self.has_fault.into());
        out.extend((self.bytes.len() as u32).to_be_bytes());
        out.extend_from_slice(&self.bytes);
    }

    fn decode(input: &mut &[u8]) -> Option<Self> {
        let at = take_time(input)?;
        let has_fault = take(input)? != [0];
        let length = u32::from_be_bytes(take(input)?) as usize;
        Some(PackedSample { at, has_fault, bytes: input.split_off(..length)?.into() })
    }
}

fn take<const N: usize>(input: &mut &[u8]) -> Option<[u8; N]> {
    input.split_off(..N)?.try_into().ok()
}

fn take_time(input: &mut &[u8]) -> Option<Tick> {
    take(input).map(i64::from_be_bytes).filter(|ms| (0..TIME_MAX).contains(ms)).map(Tick)
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Recording {
    pub started: Tick,
    /// In the order of their times.
    samples: VecDeque<PackedSample>,
    size_bytes: usize,
}

impl Recording {
    pub const INTERVAL_MS: u32 = 250;
    pub const WINDOW_MS: i64 = 5 * 60_000;
    pub const BYTES_MAX: usize = 32 << 20;

    #[must_use]
    pub fn new(started: Tick) -> Self {
        Recording { started, samples: VecDeque::new(), size_bytes: MAGIC.len() + VERSION.len() + size_of::<i64>() }
    }

    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.samples.is_empty()
    }

    pub fn samples(&self) -> impl Iterator<Item = &PackedSample> {
        self.samples.iter()
    }

    #[must_use]
    pub fn start(&self) -> Tick {
        self.samples.front().map_or(self.started, |it| it.at)
    }

    #[must_use]
    pub fn end(&self) -> Tick {
        self.samples.back().map_or(self.started, |it| it.at)
    }

    /// The last sample up to this time, or else the first.
    #[must_use]
    pub fn at(&self, time: Tick) -> Option<&PackedSample> {
        self.samples.get(self.samples.partition_point(|it| it.at <= time).saturating_sub(1))
    }

    /// Drops the oldest samples to stay within the limits.
    pub fn push(&mut self, sample: PackedSample) {
        let earliest = sample.at.plus_ms(-Self::WINDOW_MS);
        self.size_bytes += SAMPLE_HEADER_BYTES + sample.bytes.len();
        self.samples.push_back(sample);
        while let Some(old) = self.samples.pop_front_if(|it| it.at < earliest || self.size_bytes > Self::BYTES_MAX) {
            self.size_bytes -= SAMPLE_HEADER_BYTES + old.bytes.len();
        }
    }

    /// Appends later samples. Those of another run replace everything.
    pub fn extend(&mut self, later: Recording) {
        if later.started == self.started {
            later.samples.into_iter().for_each(|sample| self.push(sample));
        } else {
            *self = later;
        }
    }

    /// A file with the samples after this time.
    #[must_use]
    pub fn encode(&self, after: Tick) -> Vec<u8> {
        let mut out = [MAGIC, VERSION, &self.started.0.to_be_bytes()].concat();
        self.samples().filter(|it| it.at > after).for_each(|sample| sample.encode(&mut out));
        out
    }

    /// # Errors
    /// If the bytes aren't a whole recording. A sample's content is only checked when it is unpacked.
    pub fn decode(bytes: &[u8]) -> Result<Self, RecordingError> {
        let versioned = bytes.strip_prefix(MAGIC).ok_or(RecordingError::NotARecording)?;
        let damaged = |rest: &[u8]| RecordingError::Damaged { at_byte: bytes.len() - rest.len() };
        let mut input = match versioned {
            _ if let Some(rest) = versioned.strip_prefix(VERSION) => rest,
            [b'2'..=b'9', ..] | [b'1', b'0'..=b'9', ..] => return Err(RecordingError::NewerVersion),
            _ => return Err(damaged(versioned)),
        };
        let mut recording = Recording::new(take_time(&mut input).ok_or(damaged(input))?);
        while !input.is_empty() {
            let error = damaged(input);
            recording.push(PackedSample::decode(&mut input).filter(|it| it.at >= recording.end()).ok_or(error)?);
        }
        Ok(recording)
    }
}

#[cfg(test)]
mod tests {
    use super::{PackedSample, Recording, RecordingError, Sample, Tick};

    fn recording(seconds: i64, sample_bytes: usize) -> Recording {
        let (mut recording, bytes) = (Recording::new(Tick::ZERO), vec![0; sample_bytes].into());
        let sample = PackedSample { at: Tick::ZERO, has_fault: true, bytes };
        (1..=seconds).for_each(|second| recording.push(PackedSample { at: Tick(second * 1_000), ..sample.clone() }));
        recording
    }

    #[test]
    fn it_is_bounded_in_time_and_in_size() {
        assert_eq!(recording(1_000, 1).start(), Tick(700_000));
        let large = recording(100, 1 << 20);
        assert_eq!((large.start(), large.encode(Tick::ZERO).len()), (Tick(70_000), large.size_bytes));
    }

    #[test]
    fn polling_gives_the_same_recording_until_the_cluster_is_restarted() {
        let (mut page, server) = (recording(2, 3), recording(5, 3));
        page.extend(Recording::decode(&server.encode(page.end())).expect("a recording"));
        assert_eq!(page, server);
        page.extend(Recording::new(Tick(9_000)));
        assert_eq!(page.samples().count(), 0);
    }

    #[test]
    fn a_bad_file_says_what_is_wrong_with_it() {
        let file = recording(2, 3).encode(Tick::ZERO);
        assert_eq!(Recording::decode(b"{}"), Err(RecordingError::NotARecording));
        assert_eq!(Recording::decode(b"kafka-lab recording 2\n"), Err(RecordingError::NewerVersion));
        assert_eq!(Recording::decode(b"kafka-lab recording 1\r\n"), Err(RecordingError::Damaged { at_byte: 20 }));
        assert_eq!(Recording::decode(&file[..file.len() - 1]), Err(RecordingError::Damaged { at_byte: 46 }));
    }

    #[test]
    fn a_damaged_sample_is_never_shown_as_another() {
        let packed = PackedSample::new(&Sample::default());
        assert_eq!(packed.unpack(), Some(Sample::default()));
        for index in 0..packed.bytes.len() {
            let mut bytes = packed.bytes.to_vec();
            bytes[index] ^= 0x10;
            assert!(PackedSample { bytes: bytes.into(), ..packed }.unpack().is_none_or(|it| it == Sample::default()));
        }
    }
}
