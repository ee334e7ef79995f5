//! Scripts with one share consumer, which polls by hand. It always has new records waiting, so no poll is empty.

use super::{BROKER_WAIT_MS, FAILOVER_WAIT_MS, Generator, LEADER_REBALANCE_INTERVAL_MS, NEVER_MS, REQUEST_WAIT_MS};

const ROUNDS_PER_PHASE: usize = 5;
const LOCK_MS: u32 = 30_000;
const JOIN_WAIT_MS: u32 = 6_000;
const REPLY_WAIT_MS: u32 = 200;

impl Generator {
    /// No lock is held during a broker command, because the real cluster waits there for the rest of the batch.
    pub(super) fn share_script(mut self) -> String {
        self.partitions = 1;
        self.set_up_share_group();
        self.share_phase();
        for (command, wait_ms) in [("crash 1", FAILOVER_WAIT_MS), ("start 1", BROKER_WAIT_MS)] {
            self.line(command);
            self.broker_down = self.broker_down.xor(Some(1));
            self.settle(wait_ms);
            self.share_phase();
        }
        self.text
    }

    fn set_up_share_group(&mut self) {
        self.cluster("");
        self.wait(REQUEST_WAIT_MS);
        let limit = self.pick(&[2, 3, 4, 5]);
        self.line(&format!(
            "share-group g1 share.auto.offset.reset=earliest share.record.lock.duration.ms={LOCK_MS} \
             share.delivery.count.limit={limit}"
        ));
        self.line(&format!("producer p1 linger.ms={NEVER_MS}"));
        let (mode, records) = (self.pick(&["batch_optimized", "record_limit"]), self.pick(&[2, 3, 5, 500]));
        self.line(&format!(
            "share-consumer c1 group.id=g1 poll=hand share.acknowledgement.mode=explicit share.acquire.mode={mode} \
             max.poll.records={records}"
        ));
        self.wait(REQUEST_WAIT_MS);
    }

    fn share_phase(&mut self) {
        for _ in 0..ROUNDS_PER_PHASE {
            self.send_and_poll();
            if self.one_in(5) {
                self.acknowledge("renew");
                self.line("poll c1");
                self.settle(REPLY_WAIT_MS);
            }
            for _ in 0..self.below(5) {
                // If the consumer doesn't hold this offset, nothing happens.
                let offset = self.records - 1 - self.below(self.records.min(8));
                let outcome = self.pick(&["accept", "release", "reject"]);
                self.acknowledge(&format!("{outcome} offset={offset}"));
            }
            self.interrupt_share_consumer();
            let outcome = self.pick(&["accept", "reject", "release", "release", "release"]);
            self.acknowledge(outcome);
        }
    }

    fn send_and_poll(&mut self) {
        for _ in 0..self.pick(&[1, 1, 2]) {
            for _ in 0..=self.below(3) {
                self.records += 1;
                self.line(&format!("send p1 value=v{}", self.records));
            }
            self.line("flush p1");
            self.wait(REQUEST_WAIT_MS);
        }
        // The first poll may end before the member has its assignment. Otherwise, the second is refused.
        self.line("poll c1");
        self.wait(JOIN_WAIT_MS);
        self.line("poll c1");
        self.settle(REPLY_WAIT_MS);
    }

    fn acknowledge(&mut self, arguments: &str) {
        self.line(&format!("acknowledge c1 {arguments}"));
        self.settle(REPLY_WAIT_MS);
    }

    fn interrupt_share_consumer(&mut self) {
        match self.below(10) {
            // The script has to end before the lab elects preferred leaders.
            0 if self.elapsed_ms < LEADER_REBALANCE_INTERVAL_MS / 3 => self.await_unlock(LOCK_MS),
            1 => {
                let end = self.pick(&["close c1", "crash c1"]);
                self.line(end);
                self.await_unlock(REQUEST_WAIT_MS);
                self.line("start c1");
            }
            2 => self.move_leader(),
            _ => {}
        }
    }

    /// The mark's name makes the real cluster wait until no record is locked.
    fn await_unlock(&mut self, ms: u32) {
        self.wait(ms);
        self.marks += 1;
        self.line(&format!("mark m{}-unlocked", self.marks));
    }
}
