//! Programs and Java classes that runbooks use, and what stands for them here.

use crate::failure::{Failure, Outcome, terse};
use crate::process::Process;
use crate::tools;

/// Each script with the class that it runs in Kafka 4.3.1. A leading dot stands for `org.apache.kafka.tools.`.
const CLASSES: [(&str, &str); 23] = [
    ("kafka-acls", ".AclCommand"),
    ("kafka-configs", "kafka.admin.ConfigCommand"),
    ("kafka-console-consumer", ".consumer.ConsoleConsumer"),
    ("kafka-console-producer", ".ConsoleProducer"),
    ("kafka-console-share-consumer", ".consumer.ConsoleShareConsumer"),
    ("kafka-consumer-groups", ".consumer.group.ConsumerGroupCommand"),
    ("kafka-consumer-perf-test", ".ConsumerPerformance"),
    ("kafka-delete-records", ".DeleteRecordsCommand"),
    ("kafka-dump-log", ".DumpLogSegments"),
    ("kafka-features", ".FeatureCommand"),
    ("kafka-get-offsets", ".GetOffsetShell"),
    ("kafka-groups", ".GroupsCommand"),
    ("kafka-jmx", ".JmxTool"),
    ("kafka-leader-election", ".LeaderElectionCommand"),
    ("kafka-log-dirs", ".LogDirsCommand"),
    ("kafka-metadata-quorum", ".MetadataQuorumCommand"),
    ("kafka-producer-perf-test", ".ProducerPerformance"),
    ("kafka-reassign-partitions", ".reassign.ReassignPartitionsCommand"),
    ("kafka-replica-verification", ".ReplicaVerificationTool"),
    ("kafka-server-start", "kafka.Kafka"),
    ("kafka-share-groups", ".consumer.group.ShareGroupCommand"),
    ("kafka-topics", ".TopicCommand"),
    ("kafka-transactions", ".TransactionsCommand"),
];

/// [`advice`] for a command. `service kafka restart` means the system's program, and `service cards down` the lab's.
pub(crate) fn advice_for(program: &str, words: &[String]) -> Option<&'static str> {
    let is_of_system = |word: &String| matches!(word.as_str(), "start" | "stop" | "restart" | "reload" | "status");
    if program == "service" && !words.iter().any(is_of_system) { None } else { advice(program) }
}

/// What to use instead of a well-known program that the lab doesn't have.
fn advice(program: &str) -> Option<&'static str> {
    Some(match program {
        _ if program == "kafka-run-class" || tools::find(program).is_some() => return None,
        "kafka-server-start" | "kafka-storage" => "The cluster is already running. To restart a broker, use `start 1`.",
        "kafka-server-stop" => "To stop a broker, use `stop 1`.",
        "systemctl" | "service" => "To stop or start a broker, use `stop 1` and `start 1`.",
        "kafka-preferred-replica-election" => "This tool was removed. Use kafka-leader-election.sh.",
        "kafka-consumer-offset-checker" => "This tool was removed. Use kafka-consumer-groups.sh --describe.",
        "kafka-producer-perf-test" | "kafka-verifiable-producer" => {
            "The lab measures no speed. For records, pipe `seq 100` into kafka-console-producer.sh. For a steady \
             load, use `producer p1` and `traffic p1 topic=NAME rate=50`."
        }
        "kafka-consumer-perf-test" | "kafka-verifiable-consumer" => {
            "The lab measures no speed. Use kafka-console-consumer.sh."
        }
        "kafka-avro-console-producer" | "kafka-avro-console-consumer" => {
            "The lab has no Schema Registry. Use kafka-console-producer.sh and kafka-console-consumer.sh."
        }
        "kafka-broker-api-versions" | "kafka-cluster" | "kafka-metadata-shell" => {
            "The lab doesn't have this tool. For the cluster's nodes, use kafka-metadata-quorum.sh describe --status."
        }
        "kafka-replica-verification" | "kafka-jmx" => {
            "The lab doesn't have this tool. Try kafka-topics.sh --describe --under-replicated-partitions."
        }
        "kafka-acls" => "The lab doesn't have this tool. It has no security, so every client may do everything.",
        "kcat" | "kafkacat" => {
            "Use kafka-console-consumer.sh for -C, kafka-console-producer.sh for -P, and kafka-topics.sh --describe \
             for -L. A real kcat can connect to `kafka-lab serve`."
        }
        "awk" | "sed" | "tr" | "jq" | "uniq" | "xargs" | "column" | "paste" | "bc" | "tee" | "less" => {
            "The lab's filters are cut, grep, head, tail, sort and wc -l. `grep -oE` picks out part of a line."
        }
        "vi" | "vim" | "nano" => "There is no editor. Write a file with `cat > FILE <<EOF`.",
        "set" => "The lab's shell has no options. It goes on after a command fails, unless you join them with `&&`.",
        "tree" | "find" | "stat" | "lsof" => "To see a broker's files, use `ls -lR /var/lib/kafka/data`.",
        "hexdump" | "xxd" | "od" | "strings" => "To read a segment, use kafka-dump-log.sh --print-data-log --files.",
        "ps" | "jps" | "top" | "netstat" | "ss" | "nc" | "telnet" => {
            "To see which brokers are running, use kafka-metadata-quorum.sh describe --replication."
        }
        "free" | "vmstat" | "iostat" => {
            "The lab's brokers have no memory or CPU to measure. For their disks, use `df -h`."
        }
        "pkill" | "killall" => "To kill a broker, use `crash 1`. For a job, use `kill %1`.",
        "docker" | "docker-compose" | "podman" | "kubectl" | "oc" | "ssh" => {
            "The cluster is already running, and only `exec` with a command works here. To stop or start a broker, \
             use `stop 1` and `start 1`."
        }
        _ if program.starts_with("zookeeper-") => "Kafka 4 has no ZooKeeper. Try kafka-metadata-quorum.sh.",
        _ if program.starts_with("kafka-") || program.starts_with("connect-") => {
            "The lab doesn't have this tool. `help` lists those that it has."
        }
        _ => return None,
    })
}

pub(crate) fn not_found(process: &Process, program: &str, advice: &str) -> Failure {
    process.note(&format!("{program}: {advice}"));
    Failure::Exit(127)
}

/// `kafka-run-class.sh`. Most tools have moved to another package since the runbooks that use it were written.
pub(crate) async fn run_class(process: &Process, args: &[String]) -> Outcome {
    let Some((class, args)) = args.split_first() else { return terse("USAGE: kafka-run-class.sh classname [opts]") };
    let known = CLASSES.iter().find(|(_, name)| name.rsplit('.').next() == class.rsplit('.').next());
    let Some(&(script, name)) = known else {
        let advice = "The lab has no Java, and only runs the classes of the tools that `help` lists.";
        return Err(not_found(process, class, advice));
    };
    let package = if name.starts_with('.') { "org.apache.kafka.tools" } else { "" };
    if class.strip_prefix(package) != Some(name) {
        errln!(process, "Error: Could not find or load main class {class}");
        errln!(process, "Caused by: java.lang.ClassNotFoundException: {class}");
        return Err(Failure::Lab(format!(
            "In Kafka 4.3.1, that is {script}.sh. {}",
            advice(script).unwrap_or_default()
        )));
    }
    match tools::find(script) {
        Some(tool) => tool.execute(process, args).await,
        None => Err(not_found(process, script, advice(script).unwrap_or_default())),
    }
}
