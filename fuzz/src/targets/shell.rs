//! Whatever is typed into the shell: its syntax, the tools' flags and files, and the requests that come of them.

use kafka_lab_shell::{Input, START_TIME, SessionMode, Shell, Status};
use kafka_lab_sim::command::Script;
use kafka_lab_sim::gateway::Gateway;

const CLUSTER: &str = "version 4
    cluster brokers=3 offsets.topic.num.partitions=1 transaction.state.log.num.partitions=1
    topic a replication.factor=2";

/// The output stays plain text, and two Ctrl-Cs always bring the prompt back.
pub fn shell(input: &[u8]) {
    let text = String::from_utf8_lossy(input);
    let mut shell = Shell::new(Gateway::start(&Script::parse(CLUSTER).script, START_TIME));
    let session = shell.open(SessionMode::Live);
    _ = shell.complete(&text);
    shell.send(session, &Input::Text(format!("B='--bootstrap-server localhost:9092'\n{text}")));
    shell.run_until_idle(session, START_TIME.plus_ms(1_500));
    shell.send(session, &Input::Interrupt);
    shell.send(session, &Input::Interrupt);
    assert!(matches!(shell.status(session), Status::Prompt | Status::Exited));
    for output in shell.take_output(session) {
        assert!(!output.text.contains(|c: char| c.is_control() && c != '\n' && c != '\t'));
    }
}
