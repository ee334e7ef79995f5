//! Records with a key: their partition before and after a topic grows.

use std::collections::BTreeMap;
use std::path::Path;

use kafka_lab::bytes::Bytes;

use crate::{Outcome, played, stored};

/// A real producer sent each key twice: with the value 3 to as many partitions, with the value 6 when there were more.
pub(crate) fn check(data: &Path, topic: &str) -> Outcome<String> {
    let mut found: BTreeMap<String, BTreeMap<String, u16>> = BTreeMap::new();
    for (partition, batch) in stored::of_topic(data, topic)? {
        for record in batch.records {
            let twice = found.entry(text(&record.key)?).or_default();
            if twice.insert(text(&record.value)?, partition).is_some() {
                return Err(format!("the broker has a record twice, one of them in {topic}-{partition}").into());
            }
        }
    }
    let sends: String = found.keys().map(|key| format!("send p1 key={key} value=1\n")).collect();
    let begin = "version 1\ncluster brokers=1 partitions=3 controllers=1\nproducer p1\n";
    // Clients look for new partitions every five minutes.
    let script = format!("{begin}{sends}wait 1000\ntopic t1 partitions=6\nwait 301000\n{sends}");
    let placed = played::partitions(&script)?;
    let (before, after) = placed.split_at(placed.len() / 2);
    let mut moved = 0;
    for ((key, real), (before, after)) in found.iter().zip(before.iter().zip(after)) {
        let lab = [("3", *before), ("6", *after)].map(|(of, partition)| (of.to_owned(), partition)).into();
        if *real != lab {
            return Err(format!("{key}, by the number of partitions: the broker has {real:?}, the lab {lab:?}").into());
        }
        moved += usize::from(before != after);
    }
    Ok(format!("{} keys are where the lab puts them, of 3 partitions and of 6; {moved} moved", found.len()))
}

fn text(bytes: &Option<Bytes>) -> Outcome<String> {
    let bytes = bytes.as_ref().ok_or("a record lacks its key or its value")?;
    Ok(String::from_utf8(bytes.to_vec())?)
}
