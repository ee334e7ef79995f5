//! Snippets as tutorials have them. A command runs whole, or not at all.

use kafka_lab_model::random::{Purpose, draw};

use super::*;

#[test]
fn pasted_snippets_work_or_say_what_to_use() {
    for (name, fragments, notes) in [
        ("loop-body", &["beats:0:0", "none of it ran"][..], 1),
        ("windows-caret", &["PartitionCount: 4", "ReplicationFactor: 3"], 0),
        ("placeholder-continued", &["Replace <NAME>"], 1),
        ("container-prefix", &["Created topic trips.\ntrips\n"], 0),
        ("no-substitute", &["kafka-console-consumer.sh for -C", "seq 100", "grep -oE"], 3),
        ("round-robin", &["trips:0:2\ntrips:1:2\ntrips:2:2\n"], 0),
    ] {
        let output = Console::new("").run(&fixture(&format!("runbooks/{name}.txt")));
        assert!(fragments.iter().all(|it| output.contains(it)), "{name}:\n{output}");
        assert_eq!(output.matches("! kafka-lab:").count(), notes, "{name}:\n{output}");
    }
}

#[test]
fn a_wrapper_runs_the_command_inside() {
    let mut console = Console::new("\ntopic a");
    for command in [
        "sudo docker exec -it -u root -e A=b $CONTAINER /opt/kafka/bin/@topics --list",
        "docker compose -f kafka.yml exec -T kafka @topics --list",
        "kubectl exec -n data -it pod/kafka-0 -c kafka -- @topics --list",
        "docker run --rm --network kafka-net apache/kafka @topics --list",
        "docker-compose exec kafka bash -c 'true && @topics --list' | cat",
        "K='docker exec kafka'; $K @topics --list",
        "bash bin/@topics --list",
        "sh -e /opt/kafka/bin/@topics --list",
        "@topics `\n  --list",
        "kafka-run-class.sh org.apache.kafka.tools.TopicCommand --bootstrap-server localhost:9092 --list",
    ] {
        assert_eq!(console.run(command), "a\n", "{command}");
    }
    for (command, advice) in [
        ("docker exec -it kafka /bin/bash", "go on here"),
        ("docker compose up -d", "already running"),
        ("$KAFKA_HOME/bin/kafka-acls.sh --list", "no security"),
        (r"bin\windows\zookeeper-server-start.bat config\zookeeper.properties", "no ZooKeeper"),
        ("kafka-run-class.sh kafka.tools.GetOffsetShell", "ClassNotFoundException: kafka.tools.GetOffsetShell"),
        ("A='bash -c \"$A\"'; bash -c \"$A\"", "nested shells"),
    ] {
        console.expect(command, advice);
    }
    assert!(console.run("@topics --create --topic b | awk '{print $3}'; @topics --list").starts_with("a\n! "));
}

/// `#` stands for commands.
const REFUSED: [&str; 18] = [
    "for i in 1 2; do\n#\ndone",
    "for ((i = 0; i < 3; i++))\ndo #\n\n#\ndone > out",
    "seq 3 | while read n; do #\ndone | cat",
    "until false\ndo\n#\ndone &",
    "if true; then\n#\nelif false; then #\nelse\n#\nfi",
    "case $A in\n  a|b) #\n  ;;\n  (c)\n#\n;;\nesac",
    "{\n#\n}",
    "(\n#\n)",
    "(true; #\ntrue)",
    "create() {\n#\n}",
    "function create\n{\n#\n}",
    "NAMES=(\n#\n)",
    "A=$(\n#\n)",
    "cat <(\n#\n)",
    "echo <topic name> \\\n  more &&\n#",
    "echo `date` |\n#",
    "foreach ($i in 1..3) {\n#\n}",
    "if echo done fi; then echo '\nfi\n'\n#\nfi",
];

#[test]
fn nothing_inside_a_refused_construct_runs() {
    let commands = ["@topics --create --topic b", "stop 2", "echo x | @console-producer --topic a"];
    let mut console = Console::new("\ntopic a");
    let before = console.shell.gateway().world().clone();
    for seed in 0..300 {
        let pick = |count, bound: usize| draw(seed, 0, Purpose::Script, count, bound as u64) as usize;
        let layers = (0..=seed % 3).map(|layer| REFUSED[pick(layer, REFUSED.len())]);
        let text = layers.fold(commands[pick(9, commands.len())].to_owned(), |inner, outer| outer.replace('#', &inner));
        let output = console.run(&text);
        assert!(output.starts_with("! kafka-lab:") && output.lines().count() == 1, "{text}\n{output}");
        assert_eq!(console.shell.status(console.session), Status::Prompt, "{text}");
        assert!(console.shell.gateway().world().has_same_state(&before), "{text}");
    }
}

#[test]
fn no_lab_command_is_taken_for_a_missing_program() {
    for help in kafka_lab_sim::command::HELP {
        let mut console = Console::new("");
        console.run(help.word);
        assert_ne!(console.shell.exit_code(console.session), 127, "{}", help.word);
    }
}

#[test]
fn df_lists_every_broker() {
    let mut console = Console::new("\nresize-disk 1 bytes=2097152\ntopic a\nproducer p\nsend p bytes=600000\nwait 1s");
    let output = console.run("df -h");
    let rows: Vec<Vec<_>> = output.lines().map(|line| line.split_whitespace().collect()).collect();
    assert_eq!((rows.len(), rows[1][1], rows[2][1]), (4, "2.0M", "-"), "{output}");
    assert_eq!(output.matches("587K").count(), 1, "{output}");
}
