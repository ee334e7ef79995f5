//! `kafka-lab shell` as a process.

use std::io::Write;
use std::process::{Command, Stdio};

fn shell(args: &[&str], input: &[u8]) -> (String, Option<i32>) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_kafka-lab"));
    command.arg("shell").args(args).stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = command.spawn().expect("the program starts");
    child.stdin.take().expect("a pipe").write_all(input).expect("it reads its input");
    let output = child.wait_with_output().expect("it ends");
    (String::from_utf8_lossy(&output.stdout).into_owned(), output.status.code())
}

#[test]
fn input_means_the_same_in_every_encoding() {
    let text = "\u{feff}A='--bootstrap-server localhost:9092 --topic a'\r\nkafka-console-producer.sh $A\r\ncafé\r\n\
                ^C\r\nkafka-console-consumer.sh $A \\\r\n --from-beginning";
    let utf16 = |unit: fn(u16) -> [u8; 2]| text.encode_utf16().flat_map(unit).collect();
    for bytes in [text.as_bytes().to_vec(), utf16(u16::to_le_bytes), utf16(u16::to_be_bytes)] {
        assert_eq!(shell(&[], &bytes), ("café\n".into(), Some(0)));
    }
}

#[test]
fn input_in_another_encoding_is_not_run() {
    assert_eq!(shell(&[], b"echo one\necho caf\xe9\n"), ("one\n".into(), Some(2)));
    assert_eq!(shell(&[], b"l\0s\0\n\0"), (String::new(), Some(2)));
}

#[test]
fn a_script_sets_up_the_cluster_and_the_last_command_sets_the_exit_code() {
    let path = concat!(env!("CARGO_TARGET_TMPDIR"), "/shell.lab");
    std::fs::write(path, "version 4\ncluster brokers=1\nwait 1s\ntopic orders").unwrap();
    assert_eq!(
        shell(&[path], b"kafka-topics --bootstrap-server localhost:9092 --list\nstop 2"),
        ("orders\n".into(), Some(1))
    );
    assert_eq!(shell(&["missing.lab"], b"").1, Some(2));
    assert_eq!(shell(&[], b"echo 'open").1, Some(1));
}

#[test]
fn run_plays_the_terminal_input_in_a_link_up_to_its_time() {
    let document = "version 4\nnode-ids 101\ncluster brokers=3\nterminal 1\n\
        0 type 0 \"seq 2 | kafka-console-producer.sh --bootstrap-server localhost:9092 --topic typed\"\n\
        3000 type 1 \"crash 102\"\n5000 type 1 \"crash 103\"\n";
    let link = format!("#/sandbox?live={}&ms=4000", kafka_lab::link::write_document(document));
    let output = Command::new(env!("CARGO_BIN_EXE_kafka-lab")).args(["run", &link]).output().expect("it runs");
    let story = String::from_utf8_lossy(&output.stdout);
    let found = ["typed-0", "2 acknowledged", "Broker 102 crashes", "Broker 103 crashes"].map(|it| story.contains(it));
    assert_eq!((found, output.status.code()), ([true, true, true, false], Some(0)), "{story}");
}
