//! Seeded designs that are small enough for the engine. Even seeds choose with care, and odd ones don't.

use kafka_lab_model::random::{Purpose, draw};

pub(super) const DURABLE: &str = "durable=1";
pub(super) const BROKER: &str = "available=broker";
pub(super) const ZONE: &str = "available=zone";
pub(super) const STORED_ONCE: &str = "stored-once=true";
pub(super) const ORDERED: &str = "ordered=entity";
pub(super) const AT_LEAST_ONCE: &str = "at-least-once=destination d";
pub(super) const EXACTLY_ONCE: &str = "exactly-once=destination d";

/// Worker `wN` reads topic `tN`.
pub(super) struct Drawn {
    pub text: String,
    pub promises: Vec<&'static str>,
    /// Between two records at the peak.
    pub interval_ms: u32,
    /// For each worker.
    pub work_ms: Vec<u32>,
}

pub(super) struct Choices {
    pub seed: u64,
    pub made: u64,
}

impl Choices {
    pub(super) fn pick<T: Copy>(&mut self, sound: &[T], risky: &[T]) -> T {
        let all = [sound, if self.seed.is_multiple_of(2) { &[] } else { risky }].concat();
        self.made += 1;
        all[draw(self.seed, 0, Purpose::Script, self.made, all.len() as u64) as usize]
    }
}

impl Drawn {
    pub(super) fn new(seed: u64) -> Drawn {
        let mut choices = Choices { seed, made: 0 };
        let (brokers, zones) = choices.pick(&[(3, 3), (4, 3), (6, 3), (4, 2)], &[(2, 2), (3, 2), (3, 1), (5, 2)]);
        let (racks, sites) = (choices.pick(&[true, true], &[false]), choices.pick(&["third-site"], &["in-zones"]));
        let acks = choices.pick(&["all", "all"], &["0", "1"]);
        let idempotence = acks == "all" && choices.pick(&[true], &[false]);
        let (interval_ms, workers) = (choices.pick(&[50, 80, 125], &[]), choices.pick(&[1, 1, 2], &[]));
        let rate = 1_000.0 / f64::from(interval_ms);
        let mut text = format!(
            "version 4;[cluster];brokers={brokers};zones={zones};rack-aware={racks};controllers={sites};\
             [source s];key=entity;acks={acks};enable.idempotence={idempotence};peak={rate};rate={rate};"
        );
        let (mut from, mut work_ms) = ("source s".to_owned(), Vec::new());
        for number in 1..=workers {
            let copies = choices.pick(&[if zones == 2 { 4 } else { 3 }], &[1, 2, 3]).min(brokers);
            let in_sync = choices.pick(&[2], &[1, 3]).min(copies);
            let (partitions, consumers) = (choices.pick(&[1_u32, 2, 3, 4, 6], &[]), choices.pick(&[1, 2, 3, 4], &[]));
            let percent = choices.pick(&[30, 55, 70], &[88, 112, 150]);
            // A multiple of 4 stays whole with an upsert's overhead.
            let work = interval_ms * partitions / partitions.div_ceil(consumers) * percent / 400 * 4;
            let rebalance = choices.pick(&["eager", "cooperative", "consumer"], &[]);
            text += &format!(
                "[topic t{number}];from={from};partitions={partitions};replication.factor={copies};\
                 min.insync.replicas={in_sync};"
            );
            from = format!("{} w{number}", if number == workers { "group" } else { "processor" });
            text += &format!(
                "[{from}];from=topic t{number};consumers={consumers};work.ms={work};max.poll.records=20;\
                 rebalance={rebalance};"
            );
            work_ms.push(work);
        }
        let write = choices.pick(&["upsert", "insert"], &[]);
        let mut promises = vec![DURABLE, BROKER, ZONE, STORED_ONCE, ORDERED, AT_LEAST_ONCE];
        promises.extend((write == "upsert" || choices.pick(&[false], &[true])).then_some(EXACTLY_ONCE));
        text += &format!("[destination d];from={from};write={write};[promises];{}", promises.join(";"));
        Drawn { text, promises, interval_ms, work_ms }
    }
}
