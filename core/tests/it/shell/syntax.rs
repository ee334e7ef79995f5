//! Commands as people type and paste them.

use super::*;

#[test]
fn the_shell_prints_what_bash_would() {
    let mut console = Console::new("");
    for (text, expected) in [
        (r#"echo 'a  |b' "c;\"d" e\ f x#y # comment"#, "a  |b c;\"d e f x#y\n"),
        ("echo a \\\r\n  b 'c\r\nd' |\r\n cat", "a b c\nd\n"),
        ("export PATH=$PATH:$HOME/bin; echo $PATH", "/usr/bin:/lab/bin\n"),
        (r#"export A="x  'y"; echo $A "$A" '$A' ${B:-z} $"#, "x 'y x  'y $A z $\n"),
        ("false && echo a || echo $?", "1\n"),
        ("cat > f <<EOF\n\"$A\"\nEOF\ncat <<'EOF' >> f\n$A\nEOF\ncat ./f", "\"x  'y\"\n$A\n"),
        (r"printf '%s=%03d\n' a 1 b 2; echo -n $'c\t'; echo -e '\x41'", "a=001\nb=002\nc\tA\n"),
        (r"seq 12 | grep '1\|2' | grep -vE '^(1|11)$' | sort -nr | tail -n +2", "10\n2\n"),
        ("echo a >&2; cat <<< b", "b\n! a\n"),
    ] {
        assert_eq!(console.run(text), expected, "{text}");
    }
}

#[test]
fn a_tool_is_found_however_it_is_written() {
    let mut console = Console::new("\ntopic a");
    for tool in [
        "kafka-topics",
        "\u{feff}$ bin/kafka-topics.sh",
        "> ./kafka-topics.sh \\ \n",
        "$KAFKA_HOME/bin/kafka-topics.sh",
        r"bin\windows\kafka-topics.bat",
    ] {
        assert_eq!(console.run(&format!("{tool} --list\u{a0}--bootstrap-server=broker:29092")), "a\n", "{tool}");
    }
    console.expect(
        "$ @console-producer --topic a\n>it's one\n>two\n$ @console-consumer --topic a --from-beginning",
        "it's one\ntwo\n!",
    );
}

#[test]
fn a_mistake_says_what_to_do() {
    let mut console = Console::new("");
    for (text, advice) in [
        ("kafka-topics.sh --zookeeper localhost:2181 --list", "Use --bootstrap-server"),
        ("@console-consumer --whitelist a", "Use --include"),
        ("@topics –list", "two hyphens"),
        ("@topics --describe --topic <name>", "Replace <name>"),
        ("@topics --describe --topic $TOPIC", "$TOPIC isn't set"),
        ("@acls --list", "doesn't have this tool"),
        ("@configs --describe --entity-type users", "doesn't support the entity type users"),
        ("echo $(date)", "command substitution"),
        ("for i in 1 2; do echo $i; done", "doesn't support `for … done`"),
        ("cat Cargo.toml", "Files are kept in memory"),
        ("stop 9", "broker 9"),
        ("step", "doesn't support"),
        ("frobnicate", "command not found"),
    ] {
        console.expect(text, advice);
        assert_ne!(console.shell.exit_code(console.session), 0, "{text}");
    }
}

#[test]
fn an_interrupt_drops_an_unfinished_command_and_the_rest_of_a_paste() {
    let mut console = Console::new("");
    for (text, status) in [("echo 'a", Status::Continuation), ("sleep 9; echo b\necho c", Status::Running)] {
        console.shell.send(console.session, &typed(text));
        assert_eq!(console.shell.status(console.session), status);
        console.shell.send(console.session, &Input::Interrupt);
        assert_eq!(console.run("echo d"), "d\n");
    }
}

#[test]
fn output_is_bounded_and_has_no_escape_sequences() {
    let mut console = Console::new("");
    assert_eq!(console.run(r"printf '\x1b[2J'"), "\u{fffd}[2J");
    console.expect("printf %3000000s > f; cat f >> f", "cut off");
    let output = console.run("cat f f f");
    assert!(output.len() < 5 << 20 && output.ends_with("bytes of output were dropped.\n"));
}

#[test]
fn tools_flags_and_topics_are_completed() {
    let console = Console::new("\ntopic orders");
    for (line, word) in [
        ("bin/kafka-to", "bin/kafka-topics.sh"),
        ("kafka-topics --desc", "--describe"),
        ("echo | kafka-console-producer --topic ", "orders"),
        ("kafka-leader-election --election-type u", "unclean"),
        ("kafka-transactions fi", "find-hanging"),
        ("cras", "crash"),
    ] {
        assert_eq!(console.shell.complete(line), [word]);
    }
}
