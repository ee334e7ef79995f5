//! `kafka-lab clean` on the folders that a real broker's cleaner has cleaned: it leaves the same files (Kafka:
//! `LogCleaner`).

use std::collections::{BTreeMap, BTreeSet};
use std::ffi::OsString;
use std::path::{Path, PathBuf};

use kafka_lab::bytes::{Attributes, RecordBatch};
use kafka_lab::cli::{Exit, run};
use kafka_lab::ids::Offset;
use kafka_lab::log::{Scan, Segment, SegmentConfig};

use super::fixtures::{folder, sorted};

type Files = BTreeMap<String, Vec<u8>>;

/// A cleaning that a broker did.
struct Pass {
    /// The case, and the partition's folder in each of its moments.
    partition: &'static str,
    /// The moments before and after it.
    before: &'static str,
    after: &'static str,
    /// When it began, by the cleaner's own log.
    now_ms: i64,
    /// Segments that had been written since the moment before; the last was the active one.
    new: &'static [i64],
}

const PASSES: [Pass; 8] = [
    pass("keys/ckeys-0", ["00-before", "01-after-pass-1"], 1_795_359_167_980, &[]),
    pass("keys/ckeys-0", ["01-after-pass-1", "02-after-pass-2"], 1_795_359_174_639, &[30, 32, 34]),
    pass("keys/ckeys-0", ["02-after-pass-2", "03-after-pass-3"], 1_795_359_176_157, &[34, 35, 37]),
    pass("txn/ctxn-0", ["00-before", "01-after-pass-1"], 1_795_359_179_176, &[]),
    pass("txn/ctxn-0", ["01-after-pass-1", "02-after-pass-2"], 1_795_359_185_815, &[16, 20, 22, 25]),
    pass("txn/ctxn-0", ["02-after-pass-2", "03-after-pass-3"], 1_795_359_192_446, &[25, 28, 29, 32]),
    pass("edge/cedge-0", ["00-before", "01-after-pass-1"], 1_795_359_195_170, &[]),
    pass("edge/cedge-0", ["01-after-pass-1", "02-after-pass-2"], 1_795_359_196_680, &[4, 8]),
];

const fn pass(partition: &'static str, [before, after]: [&'static str; 2], now_ms: i64, new: &'static [i64]) -> Pass {
    Pass { partition, before, after, now_ms, new }
}

impl Pass {
    /// The partition's folder at a moment.
    fn moment(&self, moment: &str) -> PathBuf {
        let (case, partition) = self.partition.split_once('/').expect("a case and a partition");
        folder("kafka-4.3.1/05-compaction").join(case).join(moment).join(partition)
    }

    /// The folder as the cleaner found it. Of the moment before it has the closed segments, of the moment after the
    /// active one; between them are the batches that had been appended, all of which the cleaning kept.
    fn found(&self) -> Files {
        let mut found = read(&self.moment(self.before));
        let Some((active, closed)) = self.new.split_last() else { return found };
        let after = read(&self.moment(self.after));
        let mut batches = batches(&found);
        let end = batches.last().map_or(Offset::ZERO, RecordBatch::next_offset);
        batches.extend(self::batches(&after).into_iter().filter(|batch| batch.base_offset >= end).map(as_appended));
        for (base, next) in closed.iter().zip(self.new.iter().skip(1)) {
            let mut segment = Segment::new(Offset(*base), SegmentConfig { index_interval_bytes: 256 });
            let within = |batch: &&RecordBatch| (*base..*next).contains(&batch.base_offset.0);
            batches.iter().filter(within).for_each(|batch| assert!(segment.append(batch).is_ok()));
            segment.close();
            found.insert(format!("{base:020}.log"), segment.file().to_vec());
            found.insert(format!("{base:020}.index"), segment.offset_index().encode());
            found.insert(format!("{base:020}.timeindex"), segment.time_index().encode());
        }
        let kept = |name: &str| name.starts_with(&format!("{active:020}")) || name.ends_with(".snapshot");
        found.extend(after.into_iter().filter(|(name, _)| kept(name)));
        found
    }
}

/// A batch without the delete horizon that the cleaning has given it.
fn as_appended(batch: RecordBatch) -> RecordBatch {
    let Some(first) = batch.records.first().filter(|_| batch.delete_horizon_ms().is_some()) else { return batch };
    let delete_horizon = Attributes::PLAIN.with_delete_horizon();
    let attributes = Attributes(batch.attributes.0 & !delete_horizon.0);
    RecordBatch { attributes, base_timestamp_ms: first.timestamp_ms, ..batch }
}

fn read(folder: &Path) -> Files {
    let name = |path: &Path| path.file_name().expect("a name").to_string_lossy().into_owned();
    sorted(folder).iter().map(|path| (name(path), std::fs::read(path).expect("a file"))).collect()
}

fn batches(files: &Files) -> Vec<RecordBatch> {
    files.iter().filter(|(name, _)| name.ends_with(".log")).flat_map(|(_, log)| batches_of(log)).collect()
}

fn batches_of(log: &[u8]) -> Vec<RecordBatch> {
    let scan = Scan::new(log, 0);
    scan.clone().map(|batch| RecordBatch::decode(scan.bytes_of(&batch.expect("a batch"))).expect("a batch")).collect()
}

/// A folder of its own, which goes with the test.
struct Place(PathBuf);

impl Place {
    fn new(name: &str) -> Place {
        let place = std::env::temp_dir().join(format!("kafka-lab-clean-{}-{name}", std::process::id()));
        std::fs::remove_dir_all(&place).ok();
        std::fs::create_dir_all(&place).expect("a temporary folder");
        Place(place)
    }

    fn write(&self, partition: &str, files: &Files) -> PathBuf {
        let folder = self.0.join(partition);
        std::fs::create_dir_all(&folder).expect("a folder");
        files.iter().for_each(|(name, bytes)| std::fs::write(folder.join(name), bytes).expect("a file"));
        folder
    }
}

impl Drop for Place {
    fn drop(&mut self) {
        std::fs::remove_dir_all(&self.0).ok();
    }
}

fn clean(folder: &Path, out: &Path, words: &[&str]) -> (Exit, String, String) {
    let line = ["kafka-lab".as_ref(), "clean".as_ref(), folder.as_os_str(), "--out".as_ref(), out.as_os_str()];
    let line = line.into_iter().map(OsString::from).chain(words.iter().map(OsString::from));
    let (mut told, mut err) = (Vec::new(), Vec::new());
    let exit = run(line, &mut told, &mut err);
    (exit, String::from_utf8_lossy(&told).into_owned(), String::from_utf8_lossy(&err).into_owned())
}

/// The settings that the broker had.
fn settings(pass: &Pass) -> Vec<String> {
    let file = pass.moment(pass.before).join("../../topic.properties");
    let text = std::fs::read_to_string(file).expect("the topic's settings");
    let now = ["--now".to_owned(), pass.now_ms.to_string()];
    text.lines().flat_map(|line| ["--config".to_owned(), line.to_owned()]).chain(now).collect()
}

#[test]
fn a_cleaning_leaves_the_files_that_a_broker_s_cleaner_left() {
    for pass in &PASSES {
        let place = Place::new(&format!("{}-{}", pass.partition.replace('/', "-"), pass.before));
        let found = pass.found();
        let folder = place.write("before/partition-0", &found);
        let name = pass.partition.rsplit('/').next().expect("a partition");
        let named = folder.with_file_name(name);
        std::fs::rename(&folder, &named).expect("a folder");
        let checkpoint = |moment| pass.moment(moment).with_file_name("cleaner-offset-checkpoint");
        std::fs::copy(checkpoint(pass.before), named.with_file_name("cleaner-offset-checkpoint"))
            .expect("a checkpoint");
        let out = place.0.join("after").join(name);
        let settings = settings(pass);
        let (exit, told, err) = clean(&named, &out, &settings.iter().map(String::as_str).collect::<Vec<_>>());
        assert_eq!(exit, Exit::Fine, "{}: {err}", pass.partition);

        let (written, expected) = (read(&out), read(&pass.moment(pass.after)));
        let case = format!("{} {}\n{told}", pass.partition, pass.after);
        assert_eq!(written.keys().collect::<Vec<_>>(), expected.keys().collect::<Vec<_>>(), "{case}");
        for (name, bytes) in &expected {
            if name.ends_with(".log") {
                assert_eq!(batches_of(&written[name]), batches_of(bytes), "{name}: {case}");
            }
            assert!(written[name] == *bytes, "{name} differs: {case}");
        }
        let sorted = |path: &Path| {
            let text = std::fs::read_to_string(path).expect("a checkpoint");
            text.lines().map(str::to_owned).collect::<BTreeSet<_>>()
        };
        let beside = out.with_file_name("cleaner-offset-checkpoint");
        assert_eq!(sorted(&beside), sorted(&checkpoint(pass.after)), "{case}");
        assert!(read(&named) == found, "the folder itself stays as it is");
    }
}

/// The first folder of `keys`, with this checkpoint beside it.
fn keys(place: &Place, checkpoint: &[u8]) -> PathBuf {
    let folder = place.write("before/ckeys-0", &PASSES[0].found());
    std::fs::write(folder.with_file_name("cleaner-offset-checkpoint"), checkpoint).expect("a checkpoint");
    folder
}

#[test]
fn a_checkpoint_counts_however_it_was_saved() {
    let place = Place::new("saved");
    let utf16: Vec<u8> = "\u{feff}0\n1\nckeys 0 18\n".encode_utf16().flat_map(u16::to_le_bytes).collect();
    let forms: [&[u8]; 3] = [b"0\n1\nckeys 0 18\n", b"\xef\xbb\xbf0\r\n1\r\nckeys 0 18\r\n", &utf16];
    let told = forms.map(|checkpoint| {
        let out = place.0.join("after/ckeys-0");
        let (exit, told, err) = clean(&keys(&place, checkpoint), &out, &["--now", "2026-11-22T14:52:47.980"]);
        assert_eq!((exit, err.as_str()), (Exit::Fine, ""));
        assert_eq!(
            std::fs::read(out.with_file_name("cleaner-offset-checkpoint")).expect("a checkpoint"),
            b"0\n1\nckeys 0 30\n"
        );
        let files = read(&out);
        std::fs::remove_dir_all(out.parent().expect("a folder")).expect("deleted");
        (told, files)
    });
    assert!(told[0].0.contains("14 records, replaced by later ones with the same key"), "{}", told[0].0);
    assert!(told.iter().all(|one| *one == told[0]));
}

#[test]
fn what_can_t_be_done_is_refused_with_what_can() {
    let place = Place::new("refused");
    let folder = keys(&place, b"");
    let out = place.0.join("after/ckeys-0");
    let config = |setting| vec!["--config", setting];
    for (words, expected) in [
        (config("delete.retention.ms=4s"), "expected a whole number from 0 to"),
        (config("delete.retention=4"), "expected one of cleanup.policy, delete.retention.ms,"),
        (config("delete.retention.ms"), "expected NAME=VALUE"),
        (config("cleanup.policy=delete"), "expected it to include compact"),
        (config("log.cleaner.dedupe.buffer.size=1048576"), "above 1048576"),
        (vec!["--config", "min.compaction.lag.ms=2", "--config", "max.compaction.lag.ms=1"], "to be at least as large"),
        (vec!["--now", "1795359167"], "expected milliseconds: 1795359167000"),
        (vec!["--now", "yesterday"], "expected milliseconds since 1970 or a time"),
    ] {
        let (exit, _, err) = clean(&folder, &out, &words);
        assert_eq!(exit, Exit::Usage, "{words:?}");
        assert!(err.contains(expected), "{words:?}: {err}");
    }
    let beside = folder.with_file_name("other-0");
    let above = folder.with_file_name("");
    for (folder, out, expected) in [
        (&folder, &folder, "expected a new or empty folder"),
        (&folder, &beside, "expected a different path"),
        (&folder, &folder.join("cleaned"), "expected a different path"),
        (&above, &out, "found a broker's data folder"),
        (&beside, &out, "cannot read"),
    ] {
        let (exit, _, err) = clean(folder, out, &[]);
        assert_eq!(exit, Exit::Usage, "{err}");
        assert!(err.contains(expected), "{err}");
    }
    let metadata = place.write("quorum/__cluster_metadata-0", &PASSES[0].found());
    let (exit, _, err) = clean(&metadata, &out, &[]);
    assert_eq!(exit, Exit::Usage);
    assert!(err.contains("found the metadata log"), "{err}");
    assert!(!out.exists() && !beside.exists() && read(&folder) == PASSES[0].found());
}

#[test]
fn a_damaged_log_is_told_with_its_place_and_nothing_is_written() {
    let place = Place::new("damaged");
    let folder = keys(&place, b"");
    let log = folder.join(format!("{:020}.log", 18));
    let whole = std::fs::read(&log).expect("a log");
    let mut flipped = whole.clone();
    flipped[200] ^= 1;
    let torn = whole[..whole.len() - 5].to_vec();
    let again = [whole.as_slice(), &whole].concat();
    for (bytes, expected) in
        [(flipped, "byte 190: CRC"), (torn, "bytes left"), (again, "expected ascending offsets after 26")]
    {
        std::fs::write(&log, bytes).expect("a log");
        let out = place.0.join("after/ckeys-0");
        let (exit, told, err) = clean(&folder, &out, &[]);
        assert_eq!((exit, told.as_str()), (Exit::Problems, ""), "{err}");
        assert!(err.contains("00000000000000000018.log: byte ") && err.contains(expected), "{err}");
        assert!(err.contains("kafka-lab inspect"), "{err}");
        assert!(!out.exists());
    }
}

/// What is not replicated, or part of an open transaction, has to wait, and so has its segment.
#[test]
fn the_mark_and_the_lag_hold_a_cleaning_back() {
    let place = Place::new("waits");
    let folder = keys(&place, b"");
    let told = |words: &[&str]| {
        let out = place.0.join("after/ckeys-0");
        let (exit, told, err) = clean(&folder, &out, &[&["--dry-run", "--now", "2026-01-01T00:00:40"], words].concat());
        assert_eq!(exit, Exit::Fine, "{err}");
        assert!(told.ends_with("Nothing was written (--dry-run).\n") && !out.exists(), "{told}");
        told
    };
    assert!(told(&[]).contains("The next pass starts at offset 30."));
    let young = told(&["--config", "min.compaction.lag.ms=30000"]);
    assert!(young.contains("The segment at offset 18 has records that are younger than"), "{young}");
    std::fs::write(folder.with_file_name("replication-offset-checkpoint"), "0\n1\nckeys 0 28\n").expect("a checkpoint");
    let behind = told(&[]);
    assert!(behind.contains("The next pass starts at offset 27."), "{behind}");
    assert!(
        behind.contains("At offset 28, a transaction is still open or records haven't been replicated"),
        "{behind}"
    );
}

/// Whatever is wrong with a file, there is an answer. Zeros behind the entries of an index are passed over.
#[test]
fn any_byte_may_be_wrong() {
    let place = Place::new("any");
    let out = place.0.join("after/ctxn-0");
    let found = PASSES[3].found();
    let folder = place.write("before/ctxn-0", &found);
    let stride = if std::env::var_os("LAB_FULL").is_some() { 1 } else { 5 };
    for (name, bytes) in &found {
        let path = folder.join(name);
        for at in (0..bytes.len()).filter(|at| bytes[*at] != 0 || *at < 100).step_by(stride) {
            for bit in [0x01, 0x80] {
                let mut changed = bytes.clone();
                changed[at] ^= bit;
                std::fs::write(&path, &changed).expect("a file");
                let (exit, told, err) = clean(&folder, &out, &["--dry-run"]);
                assert!(!told.is_empty() || exit == Exit::Problems && err.contains(name), "{name}, byte {at}: {err}");
            }
        }
        std::fs::write(&path, bytes).expect("a file");
    }
}
