//! Folders that were misjudged once, and what a broker of 4.3.1 did when it started on them.

use std::ffi::OsString;
use std::fmt::Write;
use std::path::{Path, PathBuf};

use expect_test::expect_file;
use kafka_lab::cli::{Exit, run};

use super::fixtures::{folder, sorted};

pub(crate) struct Ran {
    pub(crate) exit: Exit,
    pub(crate) out: String,
    pub(crate) err: String,
}

/// The program on a path, which is cut out of what it says.
pub(crate) fn inspect(flags: &[&str], path: &Path) -> Ran {
    let words = ["kafka-lab", "inspect"].iter().chain(flags).map(OsString::from);
    let (mut out, mut err) = (Vec::new(), Vec::new());
    let exit = run(words.chain([path.as_os_str().to_owned()]), &mut out, &mut err);
    let above = format!("{}/", path.parent().expect("a folder above").display());
    let text = |bytes: Vec<u8>| String::from_utf8(bytes).expect("UTF-8").replace(&above, "");
    Ran { exit, out: text(out), err: text(err) }
}

/// The folder, whether it is damaged, and what the broker did, in the words that say so.
const REAL: &[(&str, Exit, &[&str])] = &[
    ("meta-snapshot/__cluster_metadata-0", Exit::Problems, &["can't start because of this one"]),
    ("no-topic-id/orders-0", Exit::Problems, &["adds -stray to the name"]),
    ("old-format/orders-0", Exit::Fine, &["log end: 2"]),
    ("index-position/orders-0", Exit::Problems, &["log end: 3", "No batch begins there", "rebuilds the index"]),
    ("index-flushed/orders-0", Exit::Problems, &["keeps the index as it is, even after an unclean shutdown"]),
    ("offset-back/orders-0", Exit::Problems, &["tries to build one and fails to start"]),
    ("epoch-checkpoint-cut/orders-0", Exit::Problems, &["without this data folder, or shuts down if it has no other"]),
    ("magic-255/orders-0", Exit::Problems, &["truncates the log here", "1 record can still be read, at offset 2"]),
    ("idle/orders-0", Exit::Fine, &["findings: 0"]),
    ("future-time/orders-0", Exit::Fine, &["the year 57971", "microseconds, that would be 2026-01-01"]),
    ("same-names/a-0", Exit::Fine, &["nothing is wrong"]),
];

#[test]
fn each_folder_is_judged_as_a_broker_does() {
    let mut said = String::new();
    for (case, exit, words) in REAL {
        let ran = inspect(&[], &folder("real-files").join(case));
        assert_eq!((ran.exit, ran.err.as_str()), (*exit, ""), "{case}: {}", ran.out);
        for words in *words {
            assert!(ran.out.contains(words), "{case}: {words}: {}", ran.out);
        }
        writeln!(said, "{case}").expect("a text");
        ran.out.lines().for_each(|line| writeln!(said, "  {line}").expect("a text"));
    }
    expect_file!["real_files.txt"].assert_eq(&said);
}

#[test]
fn an_index_is_no_log() {
    let ran = inspect(&[], &folder("real-files/index-position/orders-0/00000000000000000000.index"));
    assert_eq!((ran.exit, ran.out.as_str()), (Exit::Usage, ""));
    assert!(ran.err.contains("found an offset index, expected a partition's folder or a .log file"), "{}", ran.err);
}

/// A scratch copy of a folder, which goes with the test.
pub(crate) struct Copy(pub(crate) PathBuf);

impl Copy {
    pub(crate) fn of(folders: &[(PathBuf, &str)], test: &str) -> Copy {
        let root = std::env::temp_dir().join(format!("kafka-lab-{}-{test}", std::process::id()));
        for (from, to) in folders {
            let target = root.join(to);
            std::fs::create_dir_all(&target).expect("a folder");
            for file in sorted(from).into_iter().filter(|path| path.is_file()) {
                std::fs::copy(&file, target.join(file.file_name().expect("a name"))).expect("a copy");
            }
        }
        Copy(root)
    }

    pub(crate) fn write(&self, name: &str, bytes: &[u8]) {
        std::fs::write(self.0.join(name), bytes).expect("a file");
    }
}

impl Drop for Copy {
    fn drop(&mut self) {
        std::fs::remove_dir_all(&self.0).ok();
    }
}

#[test]
fn a_checkpoint_says_the_same_however_it_was_saved() {
    let copy = Copy::of(&[(folder("real-files/index-flushed/orders-0"), "orders-0")], "saved");
    let (epochs, points) = ("0\n1\n0 0\n", "0\n1\norders 0 5\n");
    let save = |as_saved: &dyn Fn(&str) -> Vec<u8>| {
        copy.write("orders-0/leader-epoch-checkpoint", &as_saved(epochs));
        copy.write("recovery-point-offset-checkpoint", &as_saved(points));
        inspect(&[], &copy.0.join("orders-0"))
    };
    let clean = save(&|text| text.as_bytes().to_vec());
    assert!(clean.out.contains("recovery point: 5") && clean.err.is_empty(), "{}", clean.out);
    let utf16 = |text: &str| text.encode_utf16().flat_map(u16::to_le_bytes).collect::<Vec<u8>>();
    for (as_saved, is_told) in [
        (&(|text: &str| [b"\xef\xbb\xbf", text.as_bytes()].concat()) as &dyn Fn(&str) -> Vec<u8>, true),
        (&|text| [b"\xff\xfe", utf16(text).as_slice()].concat(), true),
        (&|text| text.replace('\n', "\r\n").into_bytes(), false),
        (&|text| text.replace('\n', " \n").replacen("0 \n1 \n", "0\n1\n", 1).into_bytes(), false),
        (&|text| text.trim_end().as_bytes().to_vec(), false),
    ] {
        let ran = save(as_saved);
        // It is read all the same; that a broker can't read it is one more finding for each file.
        let told = |line: &&str| line.contains("unreadable file") && line.contains("expected text in UTF-8");
        let rest = |out: &str| {
            let is_sum = |line: &&str| line.starts_with("findings:") || line.trim_start().starts_with("problems:");
            let lines = out.lines().filter(|line| !told(line) && !is_sum(line));
            lines.map(str::to_owned).collect::<Vec<_>>()
        };
        assert_eq!((ran.exit, rest(&ran.out)), (clean.exit, rest(&clean.out)));
        assert_eq!(ran.out.lines().filter(told).count(), if is_told { 2 } else { 0 }, "{}", ran.out);
    }
    let broken = save(&|text| text.replace('0', "\u{f6}").chars().map(|letter| letter as u8).collect());
    for ran in [broken, save(&utf16)] {
        assert!(ran.out.contains("expected a file that is saved as UTF-8"), "{}", ran.out);
    }
}

#[test]
fn records_after_a_damage_are_saved() {
    let case = folder("kafka-4.3.1/09-corrupted/length-negative");
    let copy = Copy::of(&[(case, "orders-0")], "export");
    let target = copy.0.join("saved.jsonl");
    let flags = ["--export", target.to_str().expect("UTF-8")];
    let ran = inspect(&flags, &copy.0.join("orders-0"));
    assert_eq!((ran.exit, ran.err.as_str()), (Exit::Fine, ""), "{}", ran.out);
    let saved = std::fs::read_to_string(&target).expect("a file");
    let offsets: Vec<i64> = saved
        .lines()
        .map(|line| {
            serde_json::from_str::<serde_json::Value>(line).expect("JSON")["offset"].as_i64().expect("a number")
        })
        .collect();
    assert!(!offsets.is_empty() && offsets.is_sorted(), "{offsets:?}");
    let told = inspect(&[], &copy.0.join("orders-0"));
    let words = format!("offsets {} to {}", offsets[0], offsets[offsets.len() - 1]);
    assert!(told.out.contains(&words), "{words}: {}", told.out);
    let again = inspect(&flags, &copy.0.join("orders-0"));
    assert_eq!(again.exit, Exit::Usage, "what was saved is not written over: {}", again.err);
}
