//! Generates client scripts whose outcome doesn't depend on timing.
//!
//! A script is a series of steps: a few commands that don't race with each other, a `wait` that is long enough for the
//! lab to settle, and a `mark`. The real cluster ignores the `wait` and settles by itself (`Quiescence.java`). Client
//! timers either expire within a step or never do. The generator doesn't consult the engine, so a change to the engine
//! leaves the recordings valid.

mod consumers;
mod producers;
mod share;

use consumers::{Consumer, Group};
use kafka_lab_model::random::{Purpose, draw};
use producers::Producer;

/// Consecutive seeds form a batch, which shares the real cluster and therefore its broker commands.
pub(super) const BATCH_SIZE: u64 = 25;
/// This seed and all later ones give scripts with a share consumer.
pub(super) const FIRST_SHARE_SEED: u64 = 10_000;

const STEPS_PER_PHASE: usize = 12;
const REQUEST_WAIT_MS: u32 = 1_000;
const FAILOVER_WAIT_MS: u32 = 16_000;
const BROKER_WAIT_MS: u32 = 6_000;
const LEADER_REBALANCE_INTERVAL_MS: u32 = 300_000;
/// A client timer that doesn't expire during a script. It is the longest transaction timeout that brokers accept.
const NEVER_MS: u32 = 900_000;

pub(super) fn script(seed: u64) -> String {
    if seed >= FIRST_SHARE_SEED {
        return Generator { seed, ..Generator::default() }.share_script();
    }
    let batch = seed / BATCH_SIZE;
    // Both coordinators start on broker 1, so it fails most often.
    let broker = if batch % 3 == 2 { 2 } else { 1 };
    let transaction_version = if batch % 4 == 2 { 1 } else { 2 };
    let mut generator = Generator { seed, transaction_version, ..Generator::default() };
    generator.set_up();
    generator.phase();
    generator.take_down(broker, batch % 4 == 1);
    generator.phase();
    generator.line(&format!("start {broker}"));
    generator.broker_down = None;
    generator.settle(BROKER_WAIT_MS);
    generator.phase();
    generator.text
}

#[derive(Default)]
struct Generator {
    seed: u64,
    draws: u64,
    text: String,
    elapsed_ms: u32,
    marks: usize,
    records: usize,
    partitions: usize,
    transaction_version: u8,
    broker_down: Option<usize>,
    /// Added to every wait, so that a periodic commit fits in.
    auto_commit_ms: u32,
    producers: Vec<Producer>,
    producers_added: usize,
    consumers: Vec<Consumer>,
    consumers_added: usize,
    groups: Vec<Group>,
}

impl Generator {
    fn below(&mut self, bound: usize) -> usize {
        self.draws += 1;
        let drawn = draw(self.seed, 0, Purpose::Script, self.draws, bound as u64);
        usize::try_from(drawn).expect("less than a usize")
    }

    fn one_in(&mut self, cases: usize) -> bool {
        self.below(cases) == 0
    }

    fn pick<T: Copy>(&mut self, choices: &[T]) -> T {
        choices[self.below(choices.len())]
    }

    fn line(&mut self, line: &str) {
        self.text.push_str(line.trim_end());
        self.text.push('\n');
    }

    fn wait(&mut self, ms: u32) {
        // Electing preferred leaders can move a coordinator, which restarts its timers.
        let until_election_ms = LEADER_REBALANCE_INTERVAL_MS - self.elapsed_ms % LEADER_REBALANCE_INTERVAL_MS;
        let ms = if until_election_ms <= ms { until_election_ms + BROKER_WAIT_MS + ms } else { ms };
        self.elapsed_ms += ms;
        self.line(&format!("wait {ms}"));
    }

    /// Ends a step.
    fn settle(&mut self, ms: u32) {
        self.wait(ms + self.auto_commit_ms);
        self.marks += 1;
        self.line(&format!("mark m{}", self.marks));
    }

    /// Starts the cluster, and creates `orders`. Each coordinator has one partition, so all scripts know its broker.
    fn cluster(&mut self, options: &str) {
        self.line("version 4");
        self.line(&format!(
            "cluster brokers=3 offsets.topic.num.partitions=1 transaction.state.log.num.partitions=1 {options}"
        ));
        self.line(&format!("topic orders partitions={} replication.factor=3 min.insync.replicas=2", self.partitions));
    }

    fn set_up(&mut self) {
        self.partitions = self.pick(&[2, 3, 4]);
        self.cluster(&format!("transaction.version={}", self.transaction_version));
        self.line("topic audit replication.factor=3");
        self.wait(REQUEST_WAIT_MS);
        self.add_producers();
        self.produce();
        self.settle(REQUEST_WAIT_MS);
        self.add_group();
        self.join();
    }

    fn phase(&mut self) {
        let end = self.marks + STEPS_PER_PHASE;
        while self.marks < end {
            match self.below(40) {
                0..=16 => {
                    self.produce();
                    self.settle(REQUEST_WAIT_MS);
                }
                17..=20 => {
                    self.commit();
                    self.settle(REQUEST_WAIT_MS);
                }
                21..=23 => self.seek(),
                24..=27 => self.join(),
                28..=31 => self.interrupt_consumer(),
                32 | 33 => self.add_standalone_consumer(),
                34 | 35 => self.replace_producer(),
                36 | 37 => self.move_leader(),
                38 => self.delete_records(),
                _ if self.one_in(2) => self.time_out_transaction(),
                _ => self.poll_manually(),
            }
        }
    }

    /// A client makes a call before it has learned that the broker is gone.
    fn take_down(&mut self, broker: usize, cleanly: bool) {
        if cleanly {
            self.line(&format!("stop {broker}"));
            self.wait(BROKER_WAIT_MS);
        } else {
            self.line(&format!("crash {broker}"));
        }
        self.broker_down = Some(broker);
        if self.one_in(3) {
            self.commit();
        } else {
            self.produce();
        }
        self.settle(if cleanly { BROKER_WAIT_MS } else { FAILOVER_WAIT_MS });
    }

    fn move_leader(&mut self) {
        let partition = self.below(self.partitions);
        let [leader, second, third] = self.pick(&[[1, 2, 3], [2, 3, 1], [3, 1, 2]]);
        if self.broker_down != Some(leader) {
            self.line(&format!("reassign {leader},{second},{third} partition=orders-{partition}"));
            self.wait(REQUEST_WAIT_MS);
            self.line(&format!("elect preferred partition=orders-{partition}"));
            self.settle(REQUEST_WAIT_MS);
        }
    }

    fn delete_records(&mut self) {
        let partition = self.below(self.partitions);
        self.line(&format!("delete-records partition=orders-{partition}"));
        self.settle(2 * REQUEST_WAIT_MS);
    }
}
