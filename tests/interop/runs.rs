//! Records without a key: how many in a row a producer puts into one partition before it draws another.
//!
//! That depends on when its batches go. One that is not full goes when `linger.ms` is over, or earlier, together with a
//! full one for the same broker: a matter of threads. So the lab's producer waits where a real batch went early.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;
use std::path::Path;

use kafka_lab::bytes::{Record, RecordBatch};
use kafka_lab::ids::ProducerId;

use crate::{Outcome, played, stored};

/// A partition that is drawn twice in a row hides a switch. With these seeds it is seen in another run of the lab.
const SEEDS: RangeInclusive<u32> = 1..=4;

/// `batch.size`, as it is when nobody sets it.
const BATCH_SIZE_BYTES: usize = 16_384;

/// A record that a real producer sent.
#[derive(Clone, Copy, Debug)]
struct Sent {
    producer: ProducerId,
    partition: u16,
    /// It is the last of a batch that had room for more.
    ends_early: bool,
}

/// The records' values are their numbers, in the order in which they were sent.
pub(crate) fn check(data: &Path, topic: &str, linger_ms: u32) -> Outcome<String> {
    let sent = sent(data, topic)?;
    let mut seen = Seen::default();
    for of_one in sent.chunk_by(|one, next| one.producer == next.producer) {
        let mut lab = BTreeSet::new();
        for seed in SEEDS {
            lab.extend(switches(&played::partitions(&script(of_one, linger_ms, seed))?));
        }
        let partitions: Vec<u16> = of_one.iter().map(|sent| sent.partition).collect();
        seen.compare(&lab, &switches(&partitions))?;
    }
    seen.told()
}

fn sent(data: &Path, topic: &str) -> Outcome<Vec<Sent>> {
    let batches = stored::of_topic(data, topic)?;
    let mut sent = BTreeMap::new();
    for (partition, batch) in &batches {
        let had_room = has_room(batch);
        for (left, record) in (0..batch.records.len()).rev().zip(&batch.records) {
            let ends_early = left == 0 && had_room;
            sent.insert(number(record)?, Sent { producer: batch.producer_id, partition: *partition, ends_early });
        }
    }
    if let Some(lost) = (0..sent.len()).find(|number| !sent.contains_key(number)) {
        return Err(format!("{topic}: the broker does not have record {lost}").into());
    }
    Ok(sent.into_values().collect())
}

/// The records are all of one length.
fn has_room(batch: &RecordBatch) -> bool {
    let bytes = batch.encoded_len();
    bytes + bytes / batch.records.len().max(1) <= BATCH_SIZE_BYTES
}

fn number(record: &Record) -> Outcome<usize> {
    let value = record.value.as_ref().ok_or("a record without a value")?;
    Ok(std::str::from_utf8(value)?.parse()?)
}

/// The values have 100 bytes, like those of the real producer.
fn script(sent: &[Sent], linger_ms: u32, seed: u32) -> String {
    let begin = format!("version 1\nseed {seed}\ncluster brokers=1 partitions=12\nnetwork latency.ms=1\n");
    let send = format!("send p1 value={}\n", "x".repeat(100));
    let sends = sent.iter().map(|sent| if sent.ends_early { format!("{send}wait 50\n") } else { send.clone() });
    format!("{begin}producer p1 linger.ms={linger_ms}\n{}", sends.collect::<String>())
}

/// The records that went to another partition than the one before.
fn switches(partitions: &[u16]) -> BTreeSet<usize> {
    let pairs = partitions.iter().zip(partitions.iter().skip(1));
    (1..).zip(pairs).filter(|(_, (before, after))| before != after).map(|(at, _)| at).collect()
}

/// The last run has no end and is left out.
fn lengths(switches: &BTreeSet<usize>) -> Vec<usize> {
    let begins = [0].into_iter().chain(switches.iter().copied());
    begins.zip(switches).map(|(begin, end)| end - begin).collect()
}

/// What was the same so far.
#[derive(Debug, Default)]
struct Seen {
    /// How many runs of each length the lab has.
    lengths: BTreeMap<usize, usize>,
    lab: usize,
    real: usize,
}

impl Seen {
    /// A real producer must switch where the lab's does and nowhere else. It may draw the same partition again.
    fn compare(&mut self, lab: &BTreeSet<usize>, real: &BTreeSet<usize>) -> Outcome<()> {
        if let Some(at) = real.difference(lab).next() {
            let (lab, real) = (lengths(lab), lengths(real));
            let told = format!("in a row are {real:?}, in the lab {lab:?}");
            return Err(format!("only the real producer leaves its partition after {at} records: {told}").into());
        }
        for length in lengths(lab) {
            *self.lengths.entry(length).or_default() += 1;
        }
        self.lab += lab.len();
        self.real += real.len();
        Ok(())
    }

    /// Of 12 partitions the same is seldom drawn again: not at half of the switches.
    fn told(&self) -> Outcome<String> {
        let Seen { lengths, lab, real } = self;
        if *lab == 0 || real * 2 < *lab {
            return Err(format!("the lab's producer changes partitions {lab} times, the real one {real} times").into());
        }
        let mut runs: Vec<(&usize, &usize)> = lengths.iter().collect();
        runs.sort_by_key(|(_, times)| Reverse(**times));
        let mut told: Vec<String> = runs.iter().take(2).map(|(length, times)| format!("{length} ({times}×)")).collect();
        let others: usize = runs.iter().skip(2).map(|(_, times)| **times).sum();
        if others > 0 {
            told.push(format!("others ({others}×)"));
        }
        let again = lab - real;
        Ok(format!("in a row as in the lab: {}; {again} of {lab} draws gave the same partition again", told.join(", ")))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn compared(lab: &[usize], real: &[usize]) -> Result<String, String> {
        let set = |switches: &[usize]| switches.iter().copied().collect();
        let mut seen = Seen::default();
        seen.compare(&set(lab), &set(real)).and_then(|()| seen.told()).map_err(|error| error.to_string())
    }

    #[test]
    fn a_run_ends_where_the_partition_changes() {
        let switches = switches(&[4, 4, 4, 1, 1, 4]);
        assert_eq!((lengths(&switches), switches), (vec![3, 2], [3, 5].into()));
    }

    #[test]
    fn the_same_partition_drawn_again_is_no_difference() {
        let told = "in a row as in the lab: 97 (4×); 1 of 4 draws gave the same partition again";
        assert_eq!(compared(&[97, 194, 291, 388], &[97, 291, 388]), Ok(told.to_owned()));
    }

    #[test]
    fn a_switch_elsewhere_is_one_and_so_is_none_at_all() {
        let early = compared(&[97, 194], &[96, 194]).expect_err("one record less");
        assert!(early.starts_with("only the real producer leaves its partition after 96 records"), "{early}");
        let never = compared(&[97, 194, 291], &[291]).expect_err("it stays");
        assert_eq!(never, "the lab's producer changes partitions 3 times, the real one 1 times");
    }
}
