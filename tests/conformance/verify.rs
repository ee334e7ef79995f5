//! `kafka-lab verify` on the committed vectors, and on vectors that have been made wrong.

use std::ffi::OsString;
use std::path::{Path, PathBuf};

use kafka_lab::cli::{Exit, run};

use super::fixtures::folder;

pub(crate) fn verify(flags: &[&str], path: &Path) -> (Exit, String, String) {
    let words = ["kafka-lab", "verify"].iter().chain(flags).map(OsString::from);
    let (mut out, mut err) = (Vec::new(), Vec::new());
    let exit = run(words.chain([path.as_os_str().to_owned()]), &mut out, &mut err);
    (exit, String::from_utf8_lossy(&out).into_owned(), String::from_utf8_lossy(&err).into_owned())
}

/// The first 8 lines of a vector file, with one thing changed on lines 2 to 6.
fn wrong(name: &str, from: &str, to: &str) -> PathBuf {
    let text = std::fs::read_to_string(folder("oracle").join(name)).expect("vectors");
    let lines: Vec<String> = text
        .lines()
        .take(8)
        .enumerate()
        .map(|(index, line)| if (1..6).contains(&index) { line.replacen(from, to, 1) } else { line.to_owned() })
        .collect();
    let path = std::env::temp_dir().join(format!("kafka-lab-{}-{from}-{name}", std::process::id()));
    std::fs::write(&path, lines.join("\n")).expect("a temporary file");
    path
}

#[test]
fn a_wrong_answer_is_told() {
    for (name, from, to) in [
        ("assignors-1.jsonl", "\"out\":{", "\"out\":{\"C99\":[],"),
        ("groups_classic-1.jsonl", "\"generation\":1,\"protocol\"", "\"generation\":2,\"protocol\""),
        ("groups_consumer-1.jsonl", "\"target_epoch\":2", "\"target_epoch\":9"),
        ("batches-1.jsonl", "\"leader_epoch\":", "\"leader_epoch\":1"),
        ("batches-1.jsonl", "\"last_sequence\":", "\"last_sequence\":1"),
        ("batches-1.jsonl", "\"crc\":\"", "\"crc\":\"0"),
        ("batches-1.jsonl", "\"what\":\"data", "\"what\":\"empty"),
        ("batches-1.jsonl", "\"offset\":", "\"offset\":1"),
        ("batches-1.jsonl", "\"id\"", "\"unheard_of\":1,\"id\""),
        ("cleaner-1.jsonl", "\"messages_written\":", "\"messages_written\":1"),
        ("cleaner-1.jsonl", "\"log\":[", "\"log\":[1,"),
        ("cleaner-1.jsonl", "\"upper_bound\":", "\"upper_bound\":1"),
        ("epoch_cache-1.jsonl", "[[-1,-1,-1],", "[[-1,-1,1],"),
        ("config.jsonl", "\"accepted\":", "\"was\":1,\"accepted\":"),
        ("election-1.csv", ",0,~,", ",1,~,"),
        ("fetch.jsonl", "\"bytes\":", "\"bytes\":1"),
        ("fetch.jsonl", "\"aborted\":[", "\"aborted\":[1,"),
        ("fetch.jsonl", "\"epoch_ends\":[", "\"epoch_ends\":[[0,0,0],"),
        ("fetch.jsonl", "\"lso\":", "\"lso\":1"),
        ("index.jsonl", "\"offset_index\":[", "\"offset_index\":[[1,1],"),
        ("log_ops-1.jsonl", "\"leo\":", "\"leo\":1"),
        ("partition-1.jsonl", "\"hw\":", "\"hw\":1"),
        ("election-1.csv", "1 2 3", "1 2 64"),
        ("partition-1.jsonl", "\"isr\":[", "\"isr\":[64,"),
        ("partition-1.jsonl", "\"replica\":", "\"replica\":9"),
        ("producer-1.jsonl", "\"leo\":", "\"leo\":1"),
        ("retention-1.jsonl", "\"deleted\":", "\"deleted\":1"),
        ("transactions-1.jsonl", "\"lso\":", "\"lso\":1"),
        ("transactions-1.jsonl", "\"aborted\":[", "\"aborted\":[1,"),
        ("epoch_cache-1.jsonl", "\"op\"", "\"unheard_of\":1,\"op\""),
    ] {
        let path = wrong(name, from, to);
        let (exit, out, _) = verify(&[], &path);
        let (_, all, _) = verify(&["--all"], &path);
        std::fs::remove_file(&path).ok();
        assert_eq!(exit, Exit::Problems, "{from}: {out}");
        assert_eq!(out.matches("differs").count(), 3, "{from}: {out}");
        assert_eq!(all.matches("differs").count(), 5, "{from}: {all}");
    }
}

#[test]
fn an_unknown_file_is_said() {
    let (exit, _, err) = verify(&[], &folder("README.md"));
    assert_eq!(exit, Exit::Usage);
    assert!(err.contains("unknown columns"), "{err}");
    let (exit, _, err) = verify(&[], &folder("not-there.csv"));
    assert_eq!(exit, Exit::Usage);
    assert!(err.contains("cannot read"), "{err}");
}

#[test]
fn unusual_recordings_are_accepted_but_wrong_ones_are_not() {
    for (name, right, wrong) in [
        // M1 hasn't rejoined, so it can't be picked.
        ("groups_classic.jsonl", r#""leader":"M2""#, r#""leader":"M1""#),
        // A second regular expression within 10 s, and a tied vote for the assignor.
        ("groups_consumer.jsonl", r#""assignor":"range","topics":["a","b"]"#, r#""topics":["a","b"]"#),
        ("config.jsonl", r#"RoundRobinPartitioner","effective"#, r#"OtherPartitioner","effective"#),
    ] {
        let recorded = folder("variants").join(name);
        let (exit, out, _) = verify(&[], &recorded);
        assert_eq!(exit, Exit::Fine, "{out}");
        let changed = std::env::temp_dir().join(format!("kafka-lab-{}-variant-{name}", std::process::id()));
        std::fs::write(&changed, std::fs::read_to_string(recorded).unwrap().replace(right, wrong)).unwrap();
        let (exit, out, _) = verify(&[], &changed);
        std::fs::remove_file(changed).unwrap();
        assert_eq!(exit, Exit::Problems, "{out}");
    }
}
