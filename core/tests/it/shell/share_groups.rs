//! Console share consumers, beyond what the transcripts cover.

use super::*;

#[test]
fn members_get_each_record_once_across_brokers_and_a_failover() {
    for mode in ["batch_optimized", "record_limit"] {
        let mut console = Console::new("\ntopic jobs partitions=3 replication.factor=3");
        let properties = format!("--command-property share.acquire.mode={mode} --command-property max.poll.records=2");
        console.run(&format!("READ='@console-share-consumer --topic jobs --group workers {properties}'"));
        let records = String::from_iter((0..8).map(|key| format!(r"{key}\tjob\n")));
        let write = format!("printf '{records}' | @console-producer --topic jobs --reader-property parse.key=true");
        console.run(&format!("$READ >> done & $READ >> done & sleep 12; {write}; sleep 5"));
        console.run(&format!("crash 1; sleep 12; kill %1; {write}; sleep 10; kill %2; sleep 1"));
        assert_eq!(console.run("wc -l < done"), "16\n", "{mode}");
        assert_eq!(console.run("@share-groups --describe --all-groups | grep ' 0$' | wc -l"), "3\n", "{mode}");
        console.expect("@share-groups --list --state", "Empty");
        assert_eq!(console.shell.complete("kafka-share-groups.sh --group w"), ["workers"]);
        console.assert_replays();
    }
}

#[test]
fn where_to_start_is_a_setting_of_the_group() {
    let mut console = Console::new("\ntopic jobs");
    console.expect(
        "@console-share-consumer --topic jobs --command-property auto.offset.reset=earliest",
        "auto.offset.reset cannot be set when using a share group.",
    );
    let completed = console.shell.complete("kafka-configs.sh --alter --group g --add-config share.au");
    assert_eq!(completed, ["share.auto.offset.reset="]);
    console.expect("@configs --alter --group g --add-config streams.num.standby.replicas=1", "doesn't simulate it");
}
