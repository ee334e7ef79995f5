//! Advertised addresses, disk capacities, supervisors and the commands that deploy applications.

use kafka_lab::ids::{BrokerId, Tick};
use kafka_lab_play::live::LiveCluster;
use kafka_lab_shell::Input;
use kafka_lab_shell::player::{Action, Player};
use kafka_lab_sim::command::Script;

const CLUSTER: &str = "version 4
    cluster brokers=1 offsets.topic.replication.factor=1 offsets.topic.num.partitions=1
    topic orders
    wait 1s
    producer shop
    consumer billing-1 group.id=billing auto.offset.reset=earliest work.ms=10 static=true
    process billing-1 fail.on=bad
    traffic shop rate=1 bytes=1000";

struct Lab {
    live: LiveCluster,
    player: Player,
}

impl Lab {
    fn start() -> Self {
        let mut live = LiveCluster::start(&Script::parse(CLUSTER).script, None);
        live.enable_logs(kafka_lab_shell::logging::log);
        live.seek(Tick(10_500));
        Lab { player: Player::attach(&mut live), live }
    }

    /// Returns the screen 20 seconds later.
    fn enter(&mut self, line: &str) -> String {
        let later = self.live.now().plus_ms(20_000);
        self.player.insert(&mut self.live, Action::Input(0, Input::Text(format!("clear\n{line}"))));
        self.player.seek(&mut self.live, later);
        self.player.screen(0).rows(later).0.iter().skip(1).flat_map(|row| [&row.text, "\n"]).collect()
    }

    fn logged(&self, text: &str) -> usize {
        self.live.logs().lines().iter().filter(|line| line.message.contains(text)).count()
    }

    fn pending(&self) -> usize {
        self.live.summarizer().counts().pending
    }
}

#[test]
fn an_advertised_address_takes_effect_at_the_next_start() {
    let mut lab = Lab::start();
    lab.enter("advertise 1 localhost:9092");
    assert_eq!(lab.pending(), 0);
    lab.enter("stop 1; sleep 10; start 1");
    assert!(lab.pending() > 10 && lab.logged("node 1 (localhost:9092) could not be established") > 0);
    lab.enter("advertise 1 kafka-1:9092; stop 1; sleep 10; start 1");
    assert_eq!(lab.pending(), 0);
}

#[test]
fn a_broker_halts_at_its_capacity_and_starts_with_a_larger_disk() {
    let mut lab = Lab::start();
    lab.enter("resize-disk 1 bytes=20000");
    assert_eq!(lab.live.world().disk_usage(BrokerId(1)).unwrap().percent(), 100);
    assert!(lab.pending() > 0 && lab.logged("No space left on device") == 1);
    lab.enter("resize-disk 1 bytes=1000000; start 1");
    assert_eq!(lab.pending(), 0);
}

#[test]
fn a_supervisor_restarts_a_consumer_until_it_is_scaled_down() {
    let mut lab = Lab::start();
    lab.enter("supervise billing-1 delay.ms=6s; send shop value=bad");
    assert_eq!(lab.logged("the process started"), 2 + 3);
    lab.enter("scale billing 0");
    assert_eq!(lab.logged("the process started"), 2 + 3);
}

#[test]
fn redeploying_and_scaling_keep_the_other_settings_and_the_traffic() {
    let mut lab = Lab::start();
    let before = lab.enter("settings billing");
    assert!(lab.enter("redeploy billing max.poll.records=lots").contains("Nothing was changed"));
    lab.enter("redeploy billing max.poll.records=7; scale billing 2; redeploy shop linger.ms=0");
    let expected = before.replace("records=500", "records=7").replace("billing-1", "billing-1, billing-2");
    assert_eq!(lab.enter("settings billing"), expected);
    assert_eq!(lab.live.summarizer().counts().acknowledged, 89);
}

#[test]
fn settings_shows_a_consumers_rack_and_a_share_consumers_defaults() {
    let mut lab = Lab::start();
    lab.enter("redeploy billing client.rack=b; share-consumer worker group.id=workers topic=orders; sleep 1");
    assert!(lab.enter("settings billing").contains("client.rack=b"));
    let defaults = "max.poll.records=500\nshare.acquire.mode=batch_optimized\nshare.acknowledgement.mode=implicit";
    assert!(lab.enter("settings workers").contains(defaults));
}
