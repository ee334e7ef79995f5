//! `kafka-lab run`, as a person types it.

use crate::support::cli;
use expect_test::{Expect, expect};
use kafka_lab::cli::Exit;
use kafka_lab::command::Script;
use kafka_lab::link;
use kafka_lab::parts::{Code, script_with_code};
use kafka_lab::timeline::{Run, Timeline};

fn check(arguments: &[&str], exit: Exit, out: &Expect, err: &Expect) {
    let (exited, to_out, to_err) = play(arguments);
    assert_eq!(exited, exit);
    out.assert_eq(&to_out);
    err.assert_eq(&to_err);
}

const SCRIPT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/stories/one-record.lab");

#[test]
fn a_moment_by_its_mark() {
    check(
        &[SCRIPT, "--frame", "--at", "promised"],
        Exit::Fine,
        &expect![[r#"
            At 0 ms.
            Broker 1, leader: offset 0, high watermark 0.
              0: ada +50, not known to be committed
              consumer c1's position: 0
            Broker 2, follower: offset 0, high watermark 0.
              0: ada +50, not known to be committed
            ISR {1, 2}.
            producer p1: acks=all, 1 record unacknowledged.
            consumer c1: position 0, no commit yet.
            The high watermark is min(1, 0) = 0. Broker 2 has the record at offset 0 but hasn't confirmed it yet.
        "#]],
        &expect![""],
    );
}

#[test]
fn the_hash_and_the_causes() {
    // A derived hash may change with the compiler, so the expected value comes from the library.
    let script = Script::parse(include_str!("../stories/one-record.lab")).script;
    let hash = Run::play(&script).end().hash();
    assert_eq!(play(&[SCRIPT, "--hash"]), (Exit::Fine, format!("{hash:016x}\n"), String::new()));
    check(
        &[SCRIPT, "--events", "--at", "12"],
        Exit::Fine,
        &expect![[r#"
            0          0 ms  Command: cluster brokers=2 storage=keep.
            1          0 ms  2 brokers start. Each has a replica of the partition, and broker 1 leads it. [by 0]
            2          0 ms  Command: schedule hand.
            3          0 ms  Messages now only arrive when you deliver them. [by 2]
            4          0 ms  Command: producer p1 acks=all linger.ms=0 batch.size=16384.
            5          0 ms  Producer p1 starts with acks=all. [by 4]
            6          0 ms  Command: consumer c1 poll=hand auto.offset.reset=earliest max.poll.records=500 work.ms=0.
            7          0 ms  Consumer c1 starts at offset 0. [by 6]
            8          0 ms  Command: mark sent.
            9          0 ms  Command: send p1 key=ada value=+50.
            10         0 ms  Producer p1 puts ada +50 into its open batch. [by 9]
            11         0 ms  Producer p1 sends 1 record to broker 1. [by 10]
        "#]],
        &expect![""],
    );
}

/// A link to the moment of a mark.
fn link_to(mark: &str) -> String {
    let run = Run::play(&Script::parse(&std::fs::read_to_string(SCRIPT).expect("a script")).script);
    link::write(&run, run.moment_of_mark(mark).expect("a mark"))
}

fn play(arguments: &[&str]) -> (Exit, String, String) {
    cli(&[&["run"], arguments].concat())
}

#[test]
fn a_link_shows_its_moment() {
    let link = link_to("promised");
    let shown = play(&[SCRIPT, "--frame", "--at", "promised"]);
    let file = std::env::temp_dir().join(format!("kafka-lab-{}-link.txt", std::process::id()));
    std::fs::write(&file, format!("{link}\n")).expect("a file");
    for given in [
        link.clone(),
        format!("https://lab.example/kafka/#/02/repair?run={link}"),
        format!("https://lab.example/?again=7#/embed/v1/tracer?theme=dark&run={link}&controls=0"),
        file.to_string_lossy().into_owned(),
    ] {
        assert_eq!(play(&[&given, "--frame"]), shown, "{given}");
        assert_eq!(play(&[&given, "--hash", "--at", "sent"]), play(&[SCRIPT, "--hash", "--at", "sent"]));
    }
    std::fs::remove_file(&file).ok();
}

#[test]
fn of_a_damaged_link_the_rest_plays_and_it_is_said_what_is_wrong() {
    let link = link_to("promised");
    let (exit, out, err) = play(&[&link[..link.len() - 20], "--story"]);
    assert_eq!((exit, out.is_empty()), (Exit::Problems, false), "{err}");
    assert!(err.starts_with("link: the link is cut off"), "{err}");
    for (given, says) in [
        ("3.5c1f0a77.tYXQ", "link: the link was made by a later version of the lab"),
        ("2.5c1f0a77.x", "link: `x` is not a link from the lab"),
        ("nowhere.lab", "kafka-lab: nowhere.lab: "),
    ] {
        let (exit, out, err) = play(&[given]);
        assert_eq!((exit, out.as_str()), (Exit::Usage, ""), "{given}");
        assert!(err.starts_with(says), "{err}");
    }
}

#[test]
fn a_moment_that_is_not_there() {
    check(
        &[SCRIPT, "--at", "nowhere"],
        Exit::Usage,
        &expect![""],
        &expect![[r#"
        kafka-lab: no moment `nowhere`: expected a mark, or 0 to 63
    "#]],
    );
}

#[test]
fn a_script_plays_the_same_however_it_was_saved() {
    let script = "seed 7\nbroker 1\nproducer p1\nsend p1 ada +50\nflush p1\nwait 20\n";
    let path = std::env::temp_dir().join(format!("kafka-lab-{}-saved.lab", std::process::id()));
    let play = |bytes: &[u8]| {
        std::fs::write(&path, bytes).expect("a file");
        play(&["--story", "--hash", path.to_str().expect("UTF-8")])
    };
    let clean = play(script.as_bytes());
    assert!(!clean.1.is_empty());
    let utf16 = |order: fn(u16) -> [u8; 2]| script.encode_utf16().flat_map(order).collect::<Vec<u8>>();
    for saved in [
        [b"\xef\xbb\xbf", script.as_bytes()].concat(),
        [b"\xff\xfe", utf16(u16::to_le_bytes).as_slice()].concat(),
        [b"\xfe\xff", utf16(u16::to_be_bytes).as_slice()].concat(),
        script.replace('\n', "\r\n").into_bytes(),
        script.replace('\n', "\r").into_bytes(),
    ] {
        assert_eq!(play(&saved), clean);
    }
    for (saved, line) in [(b"broker 1\n# f\xfcr ada\n".to_vec(), 2), (utf16(u16::to_le_bytes), 1)] {
        let (exit, _, err) = play(&saved);
        assert_eq!(exit, kafka_lab::cli::Exit::Usage);
        let message = format!("saved.lab: line {line}: found bytes that aren't text in UTF-8; save the file as UTF-8");
        assert!(err.contains(&message), "{err}");
    }
    std::fs::remove_file(&path).ok();
}

fn play_text(name: &str, script: &str, flags: &[&str]) -> (Exit, String, String) {
    let path = std::env::temp_dir().join(format!("kafka-lab-{}-{name}.lab", std::process::id()));
    std::fs::write(&path, script).expect("a file");
    let path = path.to_str().expect("UTF-8");
    let (exit, out, err) = play(&[&[path], flags].concat());
    std::fs::remove_file(path).ok();
    (exit, out, err.replace(path, name))
}

#[test]
fn the_summary_follows_the_story_and_does_not_fail_the_run() {
    let output = |flags: &[&str]| {
        play_text("loss", "version 1\ncluster brokers=1\nproducer p1\nsend p1 value=a\ncrash p1", flags)
    };
    let (story, summary) = (output(&["--story"]).1, output(&["--summary"]).1);
    let start = "Summary: 1 record sent, 0 acknowledged, 0 read, 1 lost.\n  Producer p1: 1 lost.\n\nLost: ";
    assert!(summary.starts_with(start), "{summary}");
    assert_eq!(output(&[]), (Exit::Fine, format!("{story}\n{summary}"), String::new()));
    assert!(output(&["--summary", "--at", "4"]).1.contains("No record was lost"));
}

#[test]
fn a_full_store_is_a_limit_and_fails_the_run() {
    let script = include_str!("../../crates/play/tests/scenarios/scripts/streams/store-is-full.lab");
    let (exit, _, err) = play_text("full-store", script, &["--hash"]);
    assert_eq!(exit, Exit::Problems);
    assert!(err.contains("its store is at the lab's limit"), "{err}");
}

#[test]
fn a_record_that_custom_code_acknowledges_without_storing_is_lost() {
    let (_, summary, _) = play_text("unstored", include_str!("../stories/batch-old-is-duplicate.lab"), &["--summary"]);
    assert!(summary.contains("1 stored, 1 lost.") && summary.contains("custom code for check_batch"), "{summary}");
}

#[test]
fn a_timeline_is_printed_for_each_consumer_until_the_moment() {
    let script = "version 4\ncluster brokers=1 offsets.topic.replication.factor=1\ntopic orders partitions=1\n\
                  wait 200\nmark empty\nproducer checkout\nconsumer billing group.id=billing topic=orders work.ms=20\n\
                  consumer audit group.id=audit topic=orders\nwait 5s\ntraffic checkout rate=20 topic=orders\n\
                  wait 10s\nmark running\ncrash billing\nwait 2s";
    let print = |at: &[&str]| play_text("timeline", script, &[&["--timeline"], at].concat()).1;
    let (all, earlier) = (print(&[]), print(&["--at", "running"]));
    assert!(all.starts_with("What billing has been doing") && all.contains("\n\nWhat audit has been doing"), "{all}");
    assert!(all.contains("crashed for 2 s") && all.lines().count() < 40, "{all}");
    assert!(earlier.contains("working on orders-0") && !earlier.contains("crashed"), "{earlier}");
    assert_eq!(print(&["--at", "empty"]), "There are no consumers.\n");
}

#[test]
fn unfold_prints_every_line() {
    let script = format!(
        "version 1\ncluster brokers=1 partitions=2\nproducer p1\n{}",
        "send p1 partition=1\nwait 50\n".repeat(30)
    );
    let sends = |flags: &[&str]| play_text("fold", &script, flags).1.matches("Partition 1: Producer p1 sends").count();
    assert_eq!((sends(&[]), sends(&["--unfold"])), (2, 30));
}

#[test]
fn a_failed_line_is_reported_once() {
    for (script, expected_exit, begins) in [
        (
            "cluster brokers=1\n\nstart 1\nstart 1",
            Exit::Problems,
            "bad: line 3 (and 1 later line): broker 1 is still running",
        ),
        ("cluster brokers=0\nproducer p1\nsend p1\nwait 5", Exit::Problems, "bad: line 1, column"),
        ("cluster brokers=1\nproducer shop acks=7\nsend shop\nflush shop", Exit::Problems, "bad: line 2, column"),
        (
            "version 1\ncluster brokers=1\nconsumer mail group=g1\npoll mail\ncommit mail",
            Exit::Problems,
            "bad: line 3: a group",
        ),
        ("cluster brokers=1\nproducer p1 send.buffer.bytes=1", Exit::Fine, "bad: line 2, column"),
    ] {
        let (exit, out, err) = play_text("bad", script, &[]);
        assert_eq!((exit, err.lines().count()), (expected_exit, 1), "{err}");
        assert!(err.starts_with(begins), "{err}");
        assert!(!out.contains("there is no"), "{out}");
    }
}

#[test]
fn a_link_to_a_running_cluster_plays_until_its_time() {
    let script = "version 3\ncluster brokers=1\nproducer shop\ntraffic shop rate=1\nwait 10s\ncrash 1\nwait 10s\n";
    let play = |packed: &str| play(&[&format!("#/sandbox?live={packed}&ms=3500")]);
    let (exit, out, _) = play(&link::write_document(script));
    assert_eq!(exit, Exit::Fine);
    assert!(out.contains("3 records sent, 3 acknowledged") && out.contains("#3") && !out.contains("crash"), "{out}");
    assert_eq!(play("2.0.zAAAA").0, Exit::Usage);
}

#[test]
fn a_refused_line_fails_a_script_but_not_a_link() {
    let mut timeline =
        Timeline::new(&Script::parse("version 1\ncluster brokers=2\nmark here\nwait 10\ncrash 2").script);
    let here = timeline.run(Timeline::TRUNK).moment_of_mark("here").unwrap();
    let (fork, _) = timeline.fork(Timeline::TRUNK, here, &[Script::parse("crash 2").script.lines.remove(0).command]);
    let (fork, file) = (timeline.run(fork), concat!(env!("CARGO_TARGET_TMPDIR"), "/refused.lab"));
    std::fs::write(file, fork.script().to_string()).unwrap();
    let live = format!("?live={}&ms=20", link::write_document(&fork.script().to_string()));
    for (argument, exit) in [(file, Exit::Problems), (&link::write(fork, fork.len()), Exit::Fine), (&live, Exit::Fine)]
    {
        let (exited, out, err) = play(&[argument]);
        assert_eq!(exited, exit);
        assert!(out.contains("That can't be done"));
        assert_eq!(err.is_empty(), exit == Exit::Fine);
    }
}

#[test]
fn version_4_plays_from_a_file_and_from_both_kinds_of_link() {
    let text = "version 4\ncluster brokers=1\ntopic orders partitions=3\nproducer shop\nsend shop partition=2\nwait 1s";
    let (played, file) = (Run::play(&Script::parse(text).script), concat!(env!("CARGO_TARGET_TMPDIR"), "/four.lab"));
    std::fs::write(file, text).unwrap();
    let (shared, live) = (link::write(&played, played.len()), format!("?live={}&ms=1000", link::write_document(text)));
    for argument in [file, &shared, &live] {
        let (exit, out, err) = play(&[argument]);
        assert_eq!(exit, Exit::Fine);
        assert!(out.contains("orders-2: Producer shop learns") && !out.contains("t1") && err.is_empty(), "{out}");
    }
    assert_eq!(link::read(&shared).problems, []);
}

#[test]
fn scripts_and_links_are_played_with_the_code_that_they_carry() {
    let code = Code::compile("fn partition_for_key(hash, partitions) { -1 }").unwrap();
    let script =
        Script::parse("version 1\ncluster brokers=1 partitions=2\nproducer p1\nsend p1 key=ada value=1").script;
    let file = concat!(env!("CARGO_TARGET_TMPDIR"), "/with-code.lab");
    std::fs::write(file, script_with_code(&script, &code)).unwrap();
    let played = link::write(&Run::play_with(&script, Some(code.rules())), 0);
    let address = format!("#/03?run={played}&parts={}", link::write_document(code.source()));
    for (argument, exit, message) in [
        (file, Exit::Problems, "returned `-1`"),
        (&address, Exit::Problems, "returned `-1`"),
        (&address[..address.len() - 8], Exit::Usage, "its code can't be run"),
    ] {
        let (exited, _, err) = play(&[argument]);
        assert_eq!(exited, exit);
        assert!(err.contains(message), "{argument}");
    }
}

#[test]
fn fixes_are_only_replayed_on_request() {
    let script =
        concat!(env!("CARGO_MANIFEST_DIR"), "/crates/play/tests/scenarios/scripts/reports/commit-one-short.lab");
    let [plain, tried] = ["--summary", "--try-fixes"].map(|flag| play(&[script, flag]).1);
    let fixes = tried.strip_prefix(&plain).expect("the summary comes first");
    assert!(fixes.starts_with("\nFix 1 of 1: Commit the consumer's position"), "{fixes}");
    assert!(fixes.ends_with("The harm is gone.\n  Nothing else got worse in this run.\n"), "{fixes}");
}
