//! Looking around a broker's disk, and the small programs that tutorials put around Kafka's tools.

use super::Console;

fn with_records() -> Console {
    let mut console = Console::new("");
    console.run("@topics --create --topic visits --replica-assignment 2:3:1 --config internal.segment.bytes=100");
    console.run("seq 3 | @console-producer --topic visits; stop 2; seq 2 | @console-producer --topic visits");
    console
}

#[test]
fn a_data_folder_has_each_replicas_segments_and_epochs() {
    let mut console = with_records();
    for (command, expected) in [
        ("ls -l /tmp/kafka-logs/visits-0", " 85 00000000000000000000.log\n"),
        ("ls -l /tmp/kafka-logs/visits-0", " 12 00000000000000000000.timeindex\n"),
        ("ls -l /var/lib/kafka/data/visits-0/", " 10485756 00000000000000000003.timeindex\n"),
        ("cat /tmp/kafka-logs/visits-0/leader-epoch-checkpoint", "0\n2\n0 0\n1 3\n! kafka-lab: This is on broker 3."),
        ("cat /broker-2/visits-0/leader-epoch-checkpoint", "0\n1\n0 0\n"),
        ("du -sh /tmp/kraft-combined-logs/vis* | sort -h", "24K\t/tmp/kraft-combined-logs/visits-0\n"),
        ("cd /broker-1; cd visits-0; kafka-dump-log.sh --files 00000000000000000003.log", "baseOffset: 3"),
        ("cat *3.log", "kafka-dump-log.sh --print-data-log --files /broker-1/visits-0/00000000000000000003.log"),
        ("rm *.log", "wipe 1"),
        ("sleep 6; cat ../replication-offset-checkpoint", "visits 0 5\n"),
        ("ls /tmp/kafka-logs/other-0", "`ls /var/lib/kafka/data` lists"),
    ] {
        console.expect(command, expected);
    }
}

#[test]
fn a_brokers_files_are_read_only_and_listed_as_on_a_real_disk() {
    let mut console = with_records();
    let epochs = "/var/lib/kafka/data/visits-0/leader-epoch-checkpoint";
    for operator in [">", ">>", "2>"] {
        console.expect(&format!("echo hello {operator} {epochs}"), "changing a broker's files");
    }
    console.expect(&format!("cat {epochs}"), "0\n2\n0 0\n1 3\n");
    assert_eq!(console.run("echo own > data; cat data"), "own\n");
    assert_eq!(console.run("ls -d /broker-1/*/"), "/broker-1/visits-0\n");
    console.expect("ls -l /broker-2/visits-0", " 12 00000000000000000000.timeindex\n");
    assert!(!console.run("ls -l /broker-2/visits-0").contains("10485"));
    console.run("crash 1");
    console.expect("ls -l /broker-1/visits-0", " 10485760 ");
}

#[test]
fn a_file_or_a_program_that_the_lab_lacks_names_its_substitute() {
    let mut console = with_records();
    for (command, expected) in [
        ("cat /etc/kafka/server.properties", "kafka-configs.sh --describe --all"),
        ("cat config/server.properties", "kafka-configs.sh --describe --all"),
        ("grep ERROR /var/log/kafka/server.log", "kafka-topics.sh --describe"),
        ("ls /var/lib/kafka/data/__cluster_metadata-0", "kafka-metadata-quorum.sh"),
        ("free -h", "df -h"),
    ] {
        console.expect(command, expected);
    }
}

#[test]
fn wrappers_filters_and_shortened_flags_work() {
    let mut console = with_records();
    assert_eq!(console.run("@get-offsets --topic visits | cut -d: -f1,3-"), "visits:5\n");
    for (command, expected) in [
        ("timeout 9 @console-consumer --topic visits --from-beginning --timeout-ms 90000; echo $?", "2\n124\n"),
        ("watch -n 2 '@topics --list | grep vis'", "visits\n"),
        ("KAFKA_HEAP_OPTS=-Xmx1g nohup env A=1 @topics --list", "visits\n"),
        ("@transactions find-hanging --broker 3", "ProducerEpoch"),
        ("@console-consumer --topic visits --formatter kafka.tools.DefaultMessageFormatter", "has no class"),
    ] {
        console.expect(command, expected);
    }
}
