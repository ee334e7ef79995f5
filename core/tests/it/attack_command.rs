//! `kafka-lab attack`, on files as teachers receive them. The judges have their own tests in the `parts` crate.

use crate::support::cli;
use kafka_lab::parts::attack::promises;
use kafka_lab::parts::{Part, join};
use serde_json::{Value, json};
use std::ffi::OsString;
use std::io;

const RIGHT: &str = "fn apply_record(balance, amount) {\n  if amount != () { (balance ?? 0) + amount }\n}\n";
const WRONG: &str = "fn apply_record(balance, amount) {\n  amount // café\n}\n";
const KEEP_ALL: &str = "fn keep_record(record, latest_offset, now_ms) { yes() }\nfn yes() { true }\n";

fn save(name: &str, content: impl AsRef<[u8]>) -> String {
    let path = format!("{}/attack-{name}", env!("CARGO_TARGET_TMPDIR"));
    std::fs::write(&path, content).expect("the file is written");
    path
}

/// The exit code, standard output and standard error.
fn lab(args: &[&str]) -> (u8, String, String) {
    let (exit, out, err) = cli(args);
    (exit.code(), out, err)
}

fn results(args: &[&str]) -> (u8, Vec<Value>) {
    let (code, out, err) = lab(&[&["attack", "--json"], args].concat());
    assert_eq!(err, "");
    let report: Value = serde_json::from_str(&out).expect("the output is JSON");
    (code, report["results"].as_array().expect("there are results").clone())
}

fn field(results: &[Value], name: &str) -> Value {
    results.iter().map(|result| result[name].clone()).collect()
}

#[test]
fn a_pass_says_what_was_tried_and_how_it_differs() {
    let (code, out, err) = lab(&["attack", &save("abs", "fn partition_for_key(h, n) { h.abs() % n }")]);
    assert_eq!((code, err.as_str()), (0, ""));
    for words in ["partition_for_key: passed", "Tried: The hashes -2147483648", "Differs from Kafka", "hash = -"] {
        assert!(out.contains(words), "{out}");
    }
}

#[test]
fn the_failing_script_replays_with_the_code() {
    let file = save("wrong", WRONG);
    let (code, report, _) = lab(&["attack", &file]);
    assert!(code == 1 && report.contains("add up to 80, but the table says 30"), "{report}");
    let (code, script, _) = lab(&["attack", "--script", &file]);
    assert_eq!((code, &results(&[&file]).1[0]["script"]), (1, &json!(script)));
    let replay = |script: &str| lab(&["run", &save("replay.lab", script), "--frame"]);
    let (code, frame, _) = replay(&script);
    assert_eq!(code, 0);
    assert_eq!(replay(report.split_once("\n\n").expect("a script follows").1).1, frame);
    assert_ne!(replay(script.split_once('#').expect("the code follows").0).1, frame);
}

#[test]
fn every_part_of_every_file_is_judged_and_the_worst_sets_the_exit_code() {
    let (two, one) = (save("two", [RIGHT, KEEP_ALL].concat()), save("one", WRONG));
    let (code, all) = results(&["missing.rhai", &two, &one]);
    assert_eq!((code, field(&all, "verdict")), (2, json!(["error", "passed", "failed", "failed"])));
    assert_eq!(field(&all, "scene"), json!([null, "02", "05a", "02"]));
    assert_eq!(all[3]["call"], json!({ "inputs": { "balance": 50, "amount": 30 }, "result": 30, "kafka_result": 80 }));
    assert_eq!(field(&results(&["--part", "05a", &two, &one]).1, "verdict"), json!(["failed", "error"]));
}

#[test]
fn an_unfinished_part_in_an_export_does_not_hide_the_others() {
    let export = join([(Part::ApplyRecord, RIGHT), (Part::KeepRecord, "fn keep_record(a, b, c) { 1 + }")]);
    let (code, all) = results(&[&save("export", export)]);
    assert_eq!((code, field(&all, "verdict"), &all[1]["line"]), (2, json!(["passed", "error"]), &json!(7)));
}

#[test]
fn encodings_and_line_endings_make_no_difference() {
    let windows = format!("\u{feff}{}", WRONG.replace('\n', "\r\n"));
    let utf16 = windows.encode_utf16().flat_map(u16::to_le_bytes).collect();
    let plain = lab(&["attack", &save("saved.txt", WRONG)]);
    for bytes in [utf16, windows.into_bytes(), WRONG.replace('\n', "\r").into_bytes()] {
        assert_eq!(lab(&["attack", &save("saved.txt", bytes)]), plain);
    }
}

#[test]
fn code_that_cannot_run_exits_with_2() {
    for (source, words) in [
        (&b""[..], "defines no part"),
        (b"fn apply(a, b) { b }", "`apply_record`"),
        (b"fn apply_record(a) { a }", "fn apply_record(balance, amount)"),
        (b"fn apply_record(a, b) {\n  b +\n}", "line 3"),
        (b"fn apply_record(a, b) { loop {} }", "amount = 50"),
        (b"fn apply_record(a, b) { true }", "returned `true`"),
        (b"fn apply_record(a, b) { throw \"\\x1b[2J\" }", "[2J"),
        (b"\n// caf\xe9", "line 2: found bytes that aren't text in UTF-8; save the file as UTF-8"),
        (b"f\0n\0", "save the file as UTF-8"),
        (&vec![b' '; 2_000_000], "larger than 1 MB"),
    ] {
        let (code, out, err) = lab(&["attack", &save("broken", source)]);
        assert!(code == 2 && out.is_empty() && err.contains(words) && !err.contains('\x1b'), "{words}: {out}{err}");
    }
    assert_eq!([lab(&["attack"]).0, lab(&["attack", "--start", "01"]).0], [2, 2]);
}

#[test]
fn a_closed_pipe_keeps_the_exit_code() {
    let (_, mut closed) = io::pipe().expect("a pipe");
    let args = ["kafka-lab", "attack", &save("piped", WRONG)].map(OsString::from);
    assert_eq!(kafka_lab::cli::run(args, &mut closed, &mut io::sink()).code(), 1);
}

#[test]
fn every_starting_file_runs_and_is_wrong() {
    for part in Part::ALL {
        let (code, all) = results(&[&save("start", lab(&["attack", "--start", part.scene()]).1)]);
        assert_eq!((code, field(&all, "part")), (1, json!([part.name()])));
    }
}

#[test]
fn the_help_and_the_manual_cover_every_part() {
    let help = lab(&["attack", "--help"]).1;
    let manual = include_str!("../../../docs/parts.md").split_whitespace().collect::<Vec<_>>().join(" ");
    assert!(help.contains("Exit codes"));
    for part in Part::ALL {
        let signature = format!("{}({})", part.name(), part.parameters().join(", "));
        assert!(help.contains(&signature) && manual.contains(&signature), "{signature}");
        promises(part).iter().for_each(|promise| assert!(manual.contains(promise), "docs/parts.md lacks: {promise}"));
    }
}

#[test]
fn the_report_shows_output_and_warnings() {
    let file = save("prints", r#"fn apply_record(amount, balance) { print("\x1b" + balance); balance }"#);
    let out = lab(&["attack", &file]).1;
    assert!(out.contains("80\n    Printed: \u{fffd}30\n  Warning: line 1, column 1: Arguments"), "{out}");
    let (code, all) = results(&[&save("prints", RIGHT.replace("  if", "print(amount); if"))]);
    assert_eq!((code, &all[0]["printed"]["lines"]), (0, &json!(["50"])));
}

#[test]
fn a_report_stays_short() {
    let many_keys = "fn partition_for_key(hash, n) { hash.abs() % 10 % n }";
    for source in [many_keys, &format!("{}{WRONG}", "// padding\n".repeat(500))] {
        let (code, out, _) = lab(&["attack", &save("long", source)]);
        assert!(code == 1 && out.lines().count() < 50, "{out}");
    }
}

#[test]
#[cfg(unix)]
fn a_folder_gets_one_row_per_file() {
    let folder = format!("{}/attack-class", env!("CARGO_TARGET_TMPDIR"));
    _ = std::fs::remove_dir_all(&folder);
    ["bo", "empty"].iter().for_each(|name| std::fs::create_dir_all(format!("{folder}/{name}")).unwrap());
    std::os::unix::fs::symlink(&folder, format!("{folder}/loop")).unwrap();
    let two = [RIGHT, KEEP_ALL].concat();
    for (name, source) in [("ada.rhai", RIGHT), ("bo/a, \"b\".txt", &two), ("cy\n\x1b[2J", "fn"), (".DS_Store", "")] {
        save(&format!("class/{name}"), source);
    }
    let (code, table, err) = lab(&["attack", &folder]);
    assert!(code == 2 && err.is_empty() && table.lines().count() == 8 && !table.contains('\x1b'), "{table}{err}");

    let out = lab(&["attack", "--csv", &folder, "=1+1;@A1", "007"]).1.replace(&folder, "");
    let rows = csv::Reader::from_reader(out.as_bytes()).into_records();
    let rows: Vec<_> = rows.map(|row| row.unwrap().iter().take(5).collect::<Vec<_>>().join(" ")).collect();
    let expected = [
        "/ada.rhai passed 1 0 0",
        "/bo/a, \"b\".txt failed 1 1 0",
        "/cy\u{fffd}\u{fffd}[2J error 0 0 1",
        "/empty error 0 0 1",
        "/loop error 0 0 1",
        "'=1+1;'@A1 error 0 0 1",
        "'007 error 0 0 1",
    ];
    assert_eq!(rows, expected);
}
