//! What handlers would otherwise scan a whole log for. It is built on first use, and then follows appends.

use super::{ReplicaLog, StoredBatch};
use crate::ids::Offset;
use crate::records::OffsetCommit;
use crate::rules::last_stable_offset::AbortedTxn;
use crate::rules::producer_state::{Content, ProducerState};
use litemap::LiteMap;
use std::hash::{Hash, Hasher};
use std::sync::{Arc, Mutex, PoisonError};

#[derive(Debug, Default)]
struct LogIndex {
    /// `producers` and `aborted` cover the batches before this.
    transactions_end: Offset,
    producers: ProducerState,
    aborted: Vec<AbortedTxn>,
    /// `commits` stands for the batches before this.
    commits_end: Offset,
    commits: Vec<Arc<StoredBatch>>,
}

/// It is derived from the batches, so copies, comparisons and hashes leave it out.
#[derive(Debug, Default)]
pub(super) struct IndexCache(Mutex<Option<Box<LogIndex>>>);

impl IndexCache {
    fn with<T>(&self, read: impl FnOnce(&mut LogIndex) -> T) -> T {
        read(self.0.lock().unwrap_or_else(PoisonError::into_inner).get_or_insert_default())
    }
}

impl Clone for IndexCache {
    fn clone(&self) -> Self {
        IndexCache::default()
    }
}

impl PartialEq for IndexCache {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl Eq for IndexCache {}

impl Hash for IndexCache {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

impl ReplicaLog {
    /// The aborted transactions that overlap these offsets, in the order of their markers.
    #[must_use]
    pub fn aborted(&self, from: Offset, end: Offset) -> Vec<AbortedTxn> {
        self.index.with(|index| {
            for batch in self.batches_from(index.transactions_end).filter_map(|batch| batch.logged()) {
                index.aborted.extend(index.producers.update(&batch));
            }
            index.transactions_end = self.log_end();
            index.producers.open.high_watermark_updated(index.transactions_end);
            let later = &index.aborted[index.aborted.partition_point(|row| row.last_offset < from)..];
            later.iter().filter(|row| row.first_offset < end).copied().collect()
        })
    }

    /// The batches of `__consumer_offsets` that can still decide a committed offset.
    pub(crate) fn live_commits(&self, high_watermark: Offset) -> Vec<Arc<StoredBatch>> {
        self.index.with(|index| {
            if high_watermark < index.commits_end {
                *index = LogIndex::default();
            }
            for batch in self.batches_from(index.commits_end).take_while(|it| it.next_offset() <= high_watermark) {
                index.commits.push(Arc::clone(batch));
                index.commits_end = batch.next_offset();
            }
            index.commits = without_superseded(&index.commits);
            index.commits.iter().chain(self.batches_from(index.commits_end)).cloned().collect()
        })
    }
}

/// Keeps each key's last tombstone and its last commit for each topic id, their markers, and open transactions.
fn without_superseded(batches: &[Arc<StoredBatch>]) -> Vec<Arc<StoredBatch>> {
    let (mut seen, mut markers) = (LiteMap::new_vec(), LiteMap::new_vec());
    let mut is_live = vec![false; batches.len()];
    for (position, stored) in batches.iter().enumerate().rev() {
        let batch = &stored.batch;
        if let Some(Content::Marker { aborts, .. }) = stored.logged().map(|logged| logged.content) {
            markers.insert(batch.producer_id, (position, aborts));
            continue;
        }
        let outcome = batch.attributes.is_transactional().then(|| markers.get(&batch.producer_id).copied());
        match outcome.unwrap_or(Some((position, false))) {
            None => is_live[position] = true,
            Some((_, true)) => {}
            Some((marker, false)) => {
                for record in &batch.records {
                    let Some(key) = record.key.as_deref() else { continue };
                    let topic_id = record.value.as_deref().and_then(|it| Some(OffsetCommit::read(key, it)?.topic_id));
                    let is_offset = topic_id.is_some() || OffsetCommit::read_key(key).is_some();
                    if is_offset && seen.insert((key, topic_id), ()).is_none() {
                        (is_live[position], is_live[marker]) = (true, true);
                    }
                }
            }
        }
    }
    batches.iter().zip(is_live).filter(|(_, is_live)| *is_live).map(|(batch, _)| Arc::clone(batch)).collect()
}
