//! Compares the lab's compressed batches and page cache with what `java/src/Speed.java` measures on a real broker.

use crate::{Outcome, recorded};
use kafka_lab::ids::{BrokerId, Endpoint};
use kafka_lab::timeline::Run;
use kafka_lab_sim::command::Script;
use kafka_lab_sim::event::EventKind;
use kafka_lab_sim::features::CacheEvent;
use serde::Deserialize;
use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

const RECORDING: &str = "interop/recorded/speed.jsonl";
const CLUSTER: &str =
    "version 4\ncluster brokers=1 offsets.topic.num.partitions=1 offsets.topic.replication.factor=1\n";
/// Each topic has one batch of each size. The last is longer than an LZ4 block.
const BATCH_RECORDS: [u32; 6] = [1, 2, 5, 20, 100, 500];
const TOLERANCE_PERCENT: u64 = 10;

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Recording {
    batch_bytes: BTreeMap<String, Vec<u64>>,
    disk: DiskReads,
}

/// The bytes that came from the disk while a consumer read a whole log, in three situations.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct DiskReads {
    log_bytes: u64,
    at_tail: u64,
    rewound_cached: u64,
    rewound_evicted: u64,
}

fn play(script: &str) -> Outcome<Run> {
    let parsed = Script::parse(script);
    parsed
        .problems
        .first()
        .map_or_else(|| Ok(Run::play(&parsed.script)), |it| Err(format!("{it:?} in\n{script}").into()))
}

fn compression_script() -> String {
    let cases = ["gzip", "lz4"].into_iter().flat_map(|codec| ["json", "random"].map(|values| (codec, values)));
    let (mut topics, mut sends) = (String::new(), String::new());
    for (index, (codec, values)) in (1..).zip(cases) {
        topics += &format!("topic {codec}-{values}\n");
        sends += &format!("producer p{index} compression.type={codec} linger.ms=1000 batch.size=1000000\nwait 100\n");
        for count in BATCH_RECORDS {
            sends += &format!("send p{index} count={count} values={values} topic={codec}-{values}\n");
            sends += &format!("flush p{index}\nwait 50\n");
        }
    }
    format!("{CLUSTER}{topics}wait 200\n{sends}")
}

/// Each topic's batches, as the broker stores them.
fn compressed_logs() -> Outcome<BTreeMap<String, Vec<Vec<u8>>>> {
    let run = play(&compression_script())?;
    let logs = run.end().partitions_of_users().into_iter().filter_map(|id| {
        let view = run.end().partition(id);
        let batches = view.broker(BrokerId(1))?.replica.log.batches().map(|batch| view.encode_batch(batch));
        Some((id.topic.to_string(), batches.collect()))
    });
    Ok(logs.collect())
}

/// Writes the script and each topic's segment. Returns the topics' names.
pub(crate) fn write_logs(folder: &Path) -> Outcome<String> {
    let logs = compressed_logs()?;
    for (topic, batches) in &logs {
        let partition = folder.join(format!("{topic}-0"));
        fs::create_dir_all(&partition)?;
        fs::write(partition.join("00000000000000000000.log"), batches.concat())?;
    }
    fs::write(folder.join("script.lab"), compression_script())?;
    Ok(logs.into_keys().collect::<Vec<_>>().join("\n"))
}

impl DiskReads {
    /// The same experiment in the lab. Shrinking the cache for a moment empties it.
    fn of_lab() -> Outcome<Self> {
        let (large, replay) = ("page-cache 1 bytes=1000000\n", "seek c1 offset=0\nwait 2s\n");
        let run = play(&format!(
            "{CLUSTER}topic bulk\nwait 200\n{large}producer p1\nconsumer c1\nwait 200\n\
             traffic p1 rate=20 values=random\nwait 2s\ntraffic p1 rate=0\nwait 1s\nmark tail\n\
             {replay}mark cached\npage-cache 1 bytes=1\n{large}{replay}mark evicted\n"
        ))?;
        let read_by = |mark, is_hit| {
            let events = &run.events()[..run.moment_of_mark(mark).unwrap_or(0)];
            let reads = events.iter().flat_map(|event| match &event.kind {
                EventKind::Cache(_, CacheEvent::Read { client: Endpoint::Consumer(_), batches }) => &batches[..],
                _ => &[],
            });
            reads.filter(|it| it.is_hit == is_hit).map(|it| it.size_bytes).sum::<u64>()
        };
        let [tail, cached, evicted] = ["tail", "cached", "evicted"].map(|mark| read_by(mark, false));
        let log_bytes = read_by("tail", true) + tail;
        Ok(DiskReads { log_bytes, at_tail: tail, rewound_cached: cached - tail, rewound_evicted: evicted - cached })
    }

    fn percentages(&self) -> [u64; 3] {
        let bytes = [self.at_tail, self.rewound_cached, self.rewound_evicted];
        bytes.map(|bytes| (bytes * 100 + self.log_bytes / 2) / self.log_bytes.max(1))
    }
}

/// Compares the lab with the recording in a file.
pub(crate) fn check(seen: &Path) -> Outcome<String> {
    let Recording { batch_bytes, disk } = recorded::read(seen)?.pop().ok_or("the recording is empty")?;
    let mut lines = Vec::new();
    for (topic, batches) in compressed_logs()? {
        let lab: Vec<u64> = batches.iter().map(|batch| batch.len() as u64).collect();
        let java = batch_bytes.get(&topic).filter(|java| java.len() == lab.len()).ok_or("the batches differ")?;
        lines.push(format!("{topic}: Java {java:?}, lab {lab:?}"));
        if lab.iter().zip(java).any(|(lab, java)| lab.abs_diff(*java) * 100 > java * TOLERANCE_PERCENT) {
            return Err(format!("a size differs by more than {TOLERANCE_PERCENT}%\n{}", lines.join("\n")).into());
        }
    }
    let (kafka, lab) = (disk.percentages(), DiskReads::of_lab()?.percentages());
    lines.push(format!("% from disk at the tail, rewound, and rewound after eviction: Kafka {kafka:?}, lab {lab:?}"));
    if lab.into_iter().zip(kafka).any(|(lab, kafka)| lab.abs_diff(kafka) > TOLERANCE_PERCENT) {
        return Err(format!("the disk reads differ; TMPDIR must be on a disk\n{}", lines.join("\n")).into());
    }
    Ok(lines.join("\n"))
}

/// Replaces the repository's recording, and compares the lab with it.
pub(crate) fn write(seen: &Path) -> Outcome<String> {
    fs::copy(seen, recorded::path(RECORDING))?;
    check(seen)
}

#[cfg(test)]
mod tests {
    use super::*;
    use expect_test::expect;

    #[test]
    fn batches_compress_and_reads_reach_the_disk_as_they_did_on_kafka() {
        let agreed = check(&recorded::path(RECORDING)).unwrap_or_else(|error| panic!("{error}"));
        expect![[r#"
            gzip-json: Java [204, 248, 359, 684, 2304, 9925], lab [205, 248, 359, 674, 2221, 9368]
            gzip-random: Java [243, 402, 879, 3153, 15162, 75449], lab [243, 402, 879, 3153, 15161, 75391]
            lz4-json: Java [228, 290, 429, 1051, 4185, 19485], lab [228, 291, 430, 1050, 4192, 19624]
            lz4-random: Java [235, 394, 871, 3240, 15881, 79181], lab [235, 394, 871, 3256, 15976, 79223]
            % from disk at the tail, rewound, and rewound after eviction: Kafka [0, 0, 100], lab [0, 0, 100]"#]]
        .assert_eq(&agreed);
    }
}
