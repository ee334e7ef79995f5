//! Steps for producers and transactions.

use super::{Generator, NEVER_MS, REQUEST_WAIT_MS};

const KEYS: [&str; 8] = ["ada", "bo", "cy", "dee", "eve", "fay", "gus", "hal"];
const SHORT_TRANSACTION_TIMEOUT_MS: u32 = 8_000;
/// How often the lab's coordinator looks for transactions that have timed out.
const CLEANUP_INTERVAL_MS: u32 = 10_000;

#[derive(Clone, Copy)]
pub(super) struct Producer {
    id: usize,
    transactional_id: Option<usize>,
    in_transaction: bool,
    /// Its records stay in the accumulator until a flush or a commit.
    lingers: bool,
}

impl Generator {
    pub(super) fn add_producers(&mut self) {
        let count = self.pick(&[2, 2, 3]);
        for transactional_id in [None, Some(1), Some(2)].into_iter().take(count) {
            let producer = self.add_producer(transactional_id);
            self.producers.push(producer);
        }
        self.settle(REQUEST_WAIT_MS);
    }

    fn add_producer(&mut self, transactional_id: Option<usize>) -> Producer {
        let options = match transactional_id {
            Some(id) => format!("transactional.id=x{id} transaction.timeout.ms={NEVER_MS}"),
            None if self.one_in(2) => String::new(),
            // With more requests in flight, the order after a retry would depend on timing.
            None => format!(
                "{} max.in.flight.requests.per.connection=1",
                self.pick(&["acks=1", "enable.idempotence=false"])
            ),
        };
        // Before version 2, an abort would race with the request that adds a lingering record's partition.
        let lingers = self.one_in(5) && (transactional_id.is_none() || self.transaction_version == 2);
        let linger =
            if lingers { &format!("linger.ms={NEVER_MS}") } else { self.pick(&["linger.ms=0", "", "linger.ms=50"]) };
        let id = self.producer_line(format!("{options} {linger}").trim());
        Producer { id, transactional_id, in_transaction: false, lingers }
    }

    fn producer_line(&mut self, options: &str) -> usize {
        self.producers_added += 1;
        self.line(&format!("producer p{} {options}", self.producers_added));
        self.producers_added
    }

    /// One producer's next calls. Two producers in one step would race for offsets.
    pub(super) fn produce(&mut self) {
        let index = self.below(self.producers.len());
        let Producer { id, transactional_id, in_transaction, lingers } = self.producers[index];
        if transactional_id.is_none() {
            self.send_several(id);
            if lingers && !self.one_in(3) {
                self.line(&format!("flush p{id}"));
            }
            return;
        }
        if !in_transaction {
            self.line(&format!("transaction p{id} begin"));
        } else if self.one_in(2) {
            let end = self.pick(&["commit", "abort"]);
            self.line(&format!("transaction p{id} {end}"));
            self.producers[index].in_transaction = false;
            return;
        }
        // Offsets come first, because the sends may move the consumer.
        if self.one_in(2) {
            self.add_offsets(id);
        }
        if !self.one_in(8) {
            self.send_several(id);
        }
        let commits = self.one_in(4);
        if commits {
            self.line(&format!("transaction p{id} commit"));
        }
        self.producers[index].in_transaction = !commits;
    }

    fn add_offsets(&mut self, producer: usize) {
        if let Some(consumer) = self.running_consumer() {
            self.line(&format!("add-offsets p{producer} consumer=c{}", consumer.id));
        }
    }

    fn send_several(&mut self, producer: usize) {
        for _ in 0..=self.below(4) {
            self.send(producer);
        }
    }

    /// Kafka picks a random partition for a record without a key, so those name one or go to a topic with only one.
    fn send(&mut self, producer: usize) {
        let target = match self.below(8) {
            0 => String::from("topic=audit"),
            1 | 2 => format!("partition=orders-{}", self.below(self.partitions)),
            _ => format!("topic=orders key={}", self.pick(&KEYS)),
        };
        self.records += 1;
        self.line(&format!("send p{producer} {target} value=v{}", self.records));
    }

    /// A new instance starts after a crash, or fences one that is still running.
    pub(super) fn replace_producer(&mut self) {
        let index = self.below(self.producers.len());
        let old = self.producers[index];
        let fences = old.transactional_id.is_some() && !old.lingers && !self.one_in(4);
        if !fences {
            self.line(&format!("crash p{}", old.id));
        }
        self.producers[index] = self.add_producer(old.transactional_id);
        self.settle(2 * REQUEST_WAIT_MS);
        if fences {
            if !old.in_transaction {
                self.line(&format!("transaction p{} begin", old.id));
            }
            self.use_stale_epoch(old.id);
        }
    }

    pub(super) fn time_out_transaction(&mut self) {
        let id =
            self.producer_line(&format!("transactional.id=x3 transaction.timeout.ms={SHORT_TRANSACTION_TIMEOUT_MS}"));
        self.wait(REQUEST_WAIT_MS);
        self.line(&format!("transaction p{id} begin"));
        self.send(id);
        self.settle(SHORT_TRANSACTION_TIMEOUT_MS + CLEANUP_INTERVAL_MS + REQUEST_WAIT_MS);
        self.use_stale_epoch(id);
    }

    /// A producer whose epoch has been bumped makes one more call, tries to abort, and exits.
    fn use_stale_epoch(&mut self, id: usize) {
        let call = self.below(6);
        match call {
            0 => {}
            1 => self.line(&format!("transaction p{id} commit")),
            2 | 3 => self.add_offsets(id),
            _ => self.send(id),
        }
        if call != 0 {
            self.settle(REQUEST_WAIT_MS);
        }
        self.line(&format!("transaction p{id} abort"));
        self.settle(REQUEST_WAIT_MS);
        self.line(&format!("crash p{id}"));
    }
}
