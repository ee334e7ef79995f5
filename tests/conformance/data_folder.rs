//! What `kafka-lab inspect` says of a broker's whole data folder. A broker of 4.3.1 was started on folders with each of
//! these faults.

use std::path::PathBuf;

use kafka_lab::cli::Exit;

use super::fixtures::folder;
use super::real_files::{Copy, inspect};

const META: &[u8] = b"version=1\ncluster.id=AAAAAAAAAAAAAAAAAAAAAg\nnode.id=1\n";

fn data_folder(test: &str) -> Copy {
    let of = |case: &str| -> PathBuf { folder("kafka-4.3.1").join(case) };
    let copy = Copy::of(
        &[
            (of("03-idempotent/idem-0"), "idem-0"),
            (of("01-plain/create-time/plain-0"), "plain-0"),
            (of("01-plain/create-time/plain-0"), "plain-10"),
            (of("01-plain/create-time/plain-0"), "plain-9"),
        ],
        test,
    );
    copy.write("meta.properties", META);
    copy.write(".kafka_cleanshutdown", b"{\"version\":0,\"brokerEpoch\":7}");
    copy
}

#[test]
fn a_healthy_one_has_a_line_for_each_partition() {
    let copy = data_folder("healthy");
    let ran = inspect(&[], &copy.0);
    assert_eq!((ran.exit, ran.err.as_str()), (Exit::Fine, ""), "{}", ran.out);
    let name = copy.0.file_name().expect("a name").to_string_lossy().into_owned();
    assert!(ran.out.starts_with(&format!("{name}: node 1 of cluster AAAAAAAAAAAAAAAAAAAAAg (KRaft); 4 partitions, ")));
    assert!(ran.out.contains("stopped cleanly") && ran.out.contains("\nnothing is wrong\n"), "{}", ran.out);
    let partitions: Vec<&str> = ran.out.lines().skip(3).map(|line| line.trim().split(':').next().unwrap()).collect();
    assert_eq!(partitions, ["idem-0", "plain-0", "plain-9", "plain-10"]);
}

#[test]
fn a_file_that_an_editor_saved_is_read_and_told() {
    let copy = data_folder("resaved");
    let clean = inspect(&[], &copy.0);
    let with_mark = |text: &[u8]| [b"\xef\xbb\xbf", text].concat();
    let first = |out: &str| out.split("; ").next().unwrap_or_default().to_owned();
    // A comment takes the mark.
    copy.write("meta.properties", &with_mark(&[b"# by hand\n", META].concat()));
    let saved = inspect(&[], &copy.0);
    assert_eq!((saved.exit, first(&saved.out)), (Exit::Fine, first(&clean.out)));
    copy.write("meta.properties", &with_mark(META));
    let saved = inspect(&[], &copy.0);
    assert_eq!((saved.exit, first(&saved.out)), (Exit::Problems, first(&clean.out)));
    assert!(saved.out.contains("meta.properties: unreadable file") && saved.out.contains("found a byte-order mark"));
    let utf16_without_mark: Vec<u8> = META.iter().flat_map(|byte| [*byte, 0]).collect();
    copy.write("meta.properties", &utf16_without_mark);
    let saved = inspect(&[], &copy.0);
    assert!(saved.out.contains("expected a file that is saved as UTF-8"), "{}", saved.out);
}

#[test]
fn what_is_wrong_comes_first() {
    let copy = data_folder("wrong");
    let log = copy.0.join("plain-9/00000000000000000000.log");
    let mut bytes = std::fs::read(&log).expect("a log");
    bytes[80] ^= 1;
    std::fs::write(&log, bytes).expect("a log");
    std::fs::remove_file(copy.0.join("plain-10/partition.metadata")).expect("the file goes");
    let ran = inspect(&[], &copy.0);
    assert_eq!(ran.exit, Exit::Problems, "{}", ran.out);
    let from = ran.out.find("problems in 2 of 4 partitions").expect("a verdict");
    let lines: Vec<&str> = ran.out[from..].lines().collect();
    assert!(lines[1].starts_with("  plain-9: ") && lines[1].contains("wrong CRC"), "{}", lines[1]);
    assert!(lines[2].starts_with("  plain-10: ") && lines[2].contains("no topic id"), "{}", lines[2]);
    let json = inspect(&["--json"], &copy.0);
    let json: serde_json::Value = serde_json::from_str(&json.out).expect("JSON");
    assert_eq!((&json["partitions"][0]["name"], &json["partitions"][0]["wrong"]), (&"plain-9".into(), &1.into()));
}

#[test]
fn each_fault_beside_the_partitions_is_told() {
    let says = |change: &dyn Fn(&Copy), words: &str| {
        let copy = data_folder("beside");
        change(&copy);
        let ran = inspect(&[], &copy.0);
        assert_eq!(ran.exit, Exit::Problems, "{words}: {}", ran.out);
        assert!(ran.out.contains(words), "{words}: {}", ran.out);
    };
    let folder = |name: &'static str| move |copy: &Copy| std::fs::create_dir(copy.0.join(name)).expect("a folder");
    says(&folder("lost+found"), "lost+found: not a partition");
    says(
        &|copy| copy.write("meta.properties", b"version=1\nnode.id=1\n"),
        "The broker can't start because of this file",
    );
    says(&|copy| copy.write("recovery-point-offset-checkpoint", b"0\n3\n"), "continues without this data folder");
    says(&|copy| copy.write("log-start-offset-checkpoint", b"0\n1\nplain x 5\n"), "offset in this file as 0");
    says(&|copy| copy.write("cleaner-offset-checkpoint", b"0\n1\nplain x 5\n"), "its log cleaner stops");
    says(&|copy| copy.write("bootstrap.checkpoint", &[0; 400]), "A node reads this snapshot at every start");
    says(&|copy| copy.write("plain-0/old.log", b""), "its name isn't an offset");
    says(&|copy| copy.write("meta.properties", b"# nothing\n"), "node.id: found nothing");
    let marked = b"\xef\xbb\xbf0\n1\nplain 0 1\n";
    says(&|copy| copy.write("replication-offset-checkpoint", marked), "found a byte-order mark");
    says(&|copy| copy.write("recovery-point-offset-checkpoint", b"0\n1\norders 3 7\n"), "lost folders: ");
    let no_log = |copy: &Copy| {
        let all = super::fixtures::files(&copy.0.join("plain-0"), "0000");
        all.iter()
            .filter(|path| path.extension().is_some_and(|e| e == "log"))
            .for_each(|path| std::fs::remove_file(path).unwrap());
    };
    says(&no_log, "no log and ");
}

/// A topic that is being deleted leaves the recovery points first.
#[test]
fn what_is_being_deleted_is_not_lost() {
    let copy = data_folder("deleted");
    copy.write("replication-offset-checkpoint", b"0\n2\norders 3 7\nempty 0 0\n");
    let ran = inspect(&[], &copy.0);
    assert_eq!(ran.exit, Exit::Fine, "{}", ran.out);
    assert!(ran.out.contains("missing folders: ") && !ran.out.contains("empty-0"), "{}", ran.out);
}

#[test]
fn a_folder_of_something_else_is_refused() {
    let ran = inspect(&[], &folder("oracle"));
    assert_eq!((ran.exit, ran.out.as_str()), (Exit::Usage, ""));
    assert!(ran.err.contains("found no segment, expected a partition's folder"), "{}", ran.err);
}
