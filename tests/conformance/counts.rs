//! How much of what was compared with Kafka agrees, counted: `tests/results/counts.json`, which the site shows.

use std::path::PathBuf;

use kafka_lab::cli::Exit;
use serde::Serialize;

use super::checker;
use super::dump;
use super::fixtures::{Case, cases, files, folder};
use super::verify::verify;

#[derive(Serialize)]
struct Counts {
    kind: &'static str,
    command: &'static str,
    rows: Vec<Count>,
}

#[derive(Serialize)]
struct Count {
    name: String,
    agreed: usize,
    of: usize,
}

#[test]
fn everything_agrees_and_is_counted() {
    let counts = [
        Counts { kind: "answers", command: "kafka-lab verify FILES", rows: answers() },
        Counts { kind: "dumps", command: "kafka-lab dump FILES", rows: dumps() },
        Counts {
            kind: "states",
            command: "kafka-lab check l0 --oracle tests/fixtures/oracle/states.csv tests/fixtures/oracle/levels.csv",
            rows: states(),
        },
    ];
    for row in counts.iter().flat_map(|counts| &counts.rows) {
        assert_eq!(row.agreed, row.of, "{}", row.name);
    }
    let text = serde_json::to_string_pretty(&counts).expect("JSON") + "\n";
    let path = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("results/counts.json");
    expect_test::expect_file![path].assert_eq(&text);
}

/// `N of M` at the end of what was printed.
fn n_of_m(told: &str) -> (usize, usize) {
    let mut words = told.split_whitespace().rev().filter_map(|word| word.parse().ok());
    let of = words.next().expect("how many there are");
    (words.next().expect("how many agree"), of)
}

/// Of each kind of file, in one part or more.
fn answers() -> Vec<Count> {
    let mut rows: Vec<Count> = Vec::new();
    for path in files(&folder("oracle"), "") {
        let name = path.file_stem().expect("a name").to_string_lossy().into_owned();
        let name = part_of(&name).to_owned();
        // TLC's counts are the checker's, and the table of settings has no questions in it.
        if ["states", "levels", "configs-4.3.1"].contains(&name.as_str()) {
            continue;
        }
        let (exit, told, _) = verify(&[], &path);
        assert_eq!(exit, Exit::Fine, "{told}");
        let (agreed, of) = n_of_m(&told);
        match rows.last_mut().filter(|last| last.name == name) {
            Some(last) => (last.agreed, last.of) = (last.agreed + agreed, last.of + of),
            None => rows.push(Count { name, agreed, of }),
        }
    }
    rows
}

/// `batches` for `batches-2`.
fn part_of(name: &str) -> &str {
    match name.rsplit_once('-') {
        Some((whole, number)) if number.parse::<u32>().is_ok() => whole,
        _ => name,
    }
}

/// Of each folder of fixtures.
fn dumps() -> Vec<Count> {
    let mut rows: Vec<Count> = Vec::new();
    for case in cases() {
        let name = case.name.split('/').next().unwrap_or_default().to_owned();
        let agreed = usize::from(is_dumped_alike(&case));
        match rows.last_mut().filter(|last| last.name == name) {
            Some(last) => (last.agreed, last.of) = (last.agreed + agreed, last.of + 1),
            None => rows.push(Count { name, agreed, of: 1 }),
        }
    }
    rows
}

fn is_dumped_alike(case: &Case) -> bool {
    dump::dump(&[], &case.logs).out == dump::expected(case)
}

fn states() -> Vec<Count> {
    let (agreed, of) = n_of_m(&checker::told_of_oracle());
    vec![Count { name: String::from("states"), agreed, of }]
}
