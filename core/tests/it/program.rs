//! The program itself, once: its exit codes, and where it writes.

use std::process::{Command, Output};

/// A folder of segments that a real Kafka wrote.
const WRITTEN: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../tests/fixtures/kafka-4.3.1");

fn kafka_lab(words: &[&str]) -> Output {
    let mut program = Command::new(env!("CARGO_BIN_EXE_kafka-lab"));
    program.args(words).current_dir(env!("CARGO_MANIFEST_DIR")).output().expect("the program runs")
}

#[test]
fn exit_codes_and_streams() {
    let log = |folder: &str| format!("{WRITTEN}/{folder}/00000000000000000000.log");
    let (plain, broken) = (log("01-plain/create-time/plain-0"), log("09-corrupted/zero-tail"));
    let dumping = format!("Dumping {plain}\n");
    for (words, code, on_out, on_err) in [
        (vec!["dump", &plain], 0, dumping.as_str(), ""),
        (vec!["dump", &broken, &plain], 1, &dumping, "byte 1330"),
        (vec!["dump"], 2, "", "required"),
        (vec!["dump", "--nonsense", &plain], 2, "", "--nonsense"),
        (vec!["dump", "not-there.log"], 2, "", "not-there.log: cannot read"),
        (vec!["dump", "Cargo.toml"], 2, "", "file name"),
        (vec!["nonsense"], 2, "", "nonsense"),
        (vec!["verify", "Cargo.toml"], 2, "", "unknown columns"),
        (vec!["--help"], 0, "dump", ""),
    ] {
        let ran = kafka_lab(&words);
        let (out, err) = (String::from_utf8_lossy(&ran.stdout), String::from_utf8_lossy(&ran.stderr));
        assert_eq!(ran.status.code(), Some(code), "{words:?}: {err}");
        assert!(out.contains(on_out), "{words:?}: {out}");
        assert!(err.contains(on_err) && (!on_err.is_empty() || err.is_empty()), "{words:?}: {err}");
    }
}
