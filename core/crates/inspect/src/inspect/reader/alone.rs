//! What a batch says by itself, whatever stands before it in its log.

use super::batch::{Batch, FileRecord, ran_out};
use super::finding::Wrong;
use super::latest::Latest;
use crate::bytes::Fault;
use crate::ids::Offset;

/// A batch that has been gone over.
#[derive(Clone, Debug)]
pub(super) struct Alone {
    /// What is wrong with its CRC.
    pub(super) crc: Option<Fault>,
    pub(super) records: u32,
    /// What is wrong with them.
    pub(super) wrong: Vec<Wrong>,
    pub(super) latest: Option<Latest>,
}

impl Alone {
    pub(super) fn of(batch: &Batch) -> Alone {
        let mut latest = Latest::of(batch);
        let (records, wrong) = pass(batch, &mut latest);
        Alone { crc: crc_fault(batch), records, wrong, latest }
    }
}

pub(super) fn crc_fault(batch: &Batch) -> Option<Fault> {
    batch.crc_problem().map(|problem| problem.fault)
}

/// Goes over records that nobody wants to see: how many there are, and what is wrong with them.
pub(super) fn pass(batch: &Batch, latest: &mut Option<Latest>) -> (u32, Vec<Wrong>) {
    let mut passed = latest.clone();
    if let Some(records) = batch.skim(|record| passed.iter_mut().for_each(|latest| latest.pass(&record))) {
        *latest = passed;
        return (records, Vec::new());
    }
    records(batch, |record| {
        if let Some(latest) = latest {
            latest.see(record);
        }
    })
}

/// Reads a batch's records: how many there are, and what is wrong with them.
pub(super) fn records(batch: &Batch, mut see: impl FnMut(FileRecord)) -> (u32, Vec<Wrong>) {
    let mut last: Option<Offset> = None;
    let mut back = None;
    let (read, problem) = batch.records(|record| {
        if let Some(after) = last.filter(|last| record.offset <= *last) {
            back.get_or_insert(Wrong::OffsetBack { found: record.offset, after });
        }
        last = Some(record.offset);
        see(record);
        true
    });
    let wrong = problem.map(|problem| match problem.fault {
        Fault::UnknownCompression { code } => Wrong::UnknownCodec { code },
        Fault::Packed { .. } | Fault::UnpacksTooFar { .. } => Wrong::Compressed(problem),
        _ if ran_out(&problem) => Wrong::RecordCount { stated: batch.stated_records(), read },
        _ => Wrong::Records(problem),
    });
    (read, [back, wrong].into_iter().flatten().collect())
}
