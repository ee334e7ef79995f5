//! Kafka's tools and the shell (`docs/shell.md`), driven as a terminal drives them.

mod admin;
mod consoles;
mod data_folder;
mod lab_commands;
mod operations;
mod program;
mod rehearsal;
mod runbooks;
mod share_groups;
mod syntax;
mod transcripts;

use kafka_lab_shell::{Input, START_TIME, SessionId, SessionMode, Shell, Status, Stream};
use kafka_lab_sim::command::Script;
use kafka_lab_sim::gateway::Gateway;
use kafka_lab_sim::timeline::Run;

fn fixture(path: &str) -> String {
    std::fs::read_to_string(format!("{}/../tests/fixtures/{path}", env!("CARGO_MANIFEST_DIR"))).expect("a fixture")
}

/// In these tests, `@topics` is short for `kafka-topics.sh` with all three brokers as its bootstrap servers.
fn typed(text: &str) -> Input {
    let tool = regex_lite::Regex::new(r"@([a-z-]+)").expect("a pattern");
    Input::Text(
        tool.replace_all(text, "kafka-$1.sh --bootstrap-server localhost:9092,localhost:9093,localhost:9094")
            .into_owned(),
    )
}

struct Console {
    shell: Shell,
    session: SessionId,
}

impl Console {
    /// `rest` continues the `cluster` line.
    fn new(rest: &str) -> Self {
        let small = "offsets.topic.num.partitions=3 transaction.state.log.num.partitions=1";
        Console::of(&format!("version 4\ncluster brokers=3 {small} {rest}"))
    }

    fn of(script: &str) -> Self {
        let parsed = Script::parse(script);
        assert_eq!(parsed.problems, []);
        let mut shell = Shell::new(Gateway::start(&parsed.script, START_TIME));
        shell.advance_to(START_TIME.plus_ms(parsed.script.duration_ms()));
        Console { session: shell.open(SessionMode::Batch), shell }
    }

    /// Standard output, then standard error with the prefix `! `.
    fn output(&mut self, session: SessionId) -> String {
        let output = self.shell.take_output(session);
        let text = |stream| String::from_iter(output.iter().filter(|it| it.stream == stream).map(|it| &*it.text));
        text(Stream::Stderr)
            .lines()
            .filter(|line| !line.is_empty())
            .fold(text(Stream::Stdout), |all, line| all + "! " + line + "\n")
    }

    #[track_caller]
    fn run(&mut self, text: &str) -> String {
        self.shell.send(self.session, &typed(text));
        assert_ne!(
            self.shell.run_until_idle(self.session, self.shell.now().plus_ms(900_000)),
            Status::Running,
            "{text}"
        );
        self.output(self.session)
    }

    #[track_caller]
    fn expect(&mut self, text: &str, fragment: &str) {
        let output = self.run(text);
        assert!(output.contains(fragment), "`{text}` should print `{fragment}`:\n{output}");
    }

    /// Plays the recorded commands in a new world, which must end in the same state.
    fn assert_replays(&mut self) {
        let run = Run::play(&Script::of(0, self.shell.take_commands()));
        assert!(run.end().has_same_state(self.shell.gateway().world()));
        assert_eq!(run.end().broken_promise(), None);
    }
}
