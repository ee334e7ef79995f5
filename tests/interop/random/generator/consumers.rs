//! Steps for consumers and groups.

use super::{Generator, NEVER_MS, REQUEST_WAIT_MS};

const MAX_RUNNING: usize = 4;
const AUTO_COMMIT_INTERVAL_MS: u32 = 1_000;
const CLASSIC_SESSION_MS: u32 = 15_000;
const CONSUMER_SESSION_MS: u32 = 45_000;

#[derive(Clone, Copy)]
pub(super) struct Consumer {
    pub(super) id: usize,
    group: Option<Group>,
    is_running: bool,
}

#[derive(Clone, Copy, PartialEq)]
pub(super) struct Group {
    id: usize,
    is_classic: bool,
    assignor: &'static str,
    is_static: bool,
    max_members: usize,
}

impl Group {
    fn options(self) -> String {
        let Group { id, assignor, is_static, .. } = self;
        let protocol = if self.is_classic {
            format!("heartbeat.interval.ms=1000 session.timeout.ms={CLASSIC_SESSION_MS} partition.assignment.strategy")
        } else {
            String::from("group.protocol=consumer group.remote.assignor")
        };
        format!("group.id=g{id} {protocol}={assignor} static={is_static}")
    }

    fn rebalance_ms(self) -> u32 {
        if self.is_classic { 5_000 } else { 12_000 }
    }

    fn session_ms(self) -> u32 {
        if self.is_classic { CLASSIC_SESSION_MS } else { CONSUMER_SESSION_MS }
    }
}

impl Generator {
    /// Kafka's member ids are partly random, so a group is limited to sizes at which they don't affect the assignment.
    pub(super) fn add_group(&mut self) {
        let is_classic = self.one_in(2);
        let assignor = if is_classic {
            self.pick(&["range", "roundrobin", "sticky", "cooperative-sticky", "cooperative-sticky"])
        } else if self.partitions.is_multiple_of(2) {
            "uniform"
        } else {
            "range"
        };
        let is_static = self.one_in(5) || (!is_classic && assignor == "range");
        let max_members = if matches!(assignor, "range" | "roundrobin") { self.partitions.min(3) } else { 2 };
        self.groups.push(Group { id: self.groups.len() + 1, is_classic, assignor, is_static, max_members });
    }

    fn running(&self) -> Vec<Consumer> {
        self.consumers.iter().copied().filter(|consumer| consumer.is_running).collect()
    }

    pub(super) fn running_consumer(&mut self) -> Option<Consumer> {
        let running = self.running();
        (!running.is_empty()).then(|| self.pick(&running))
    }

    fn consumer_line(&mut self, options: &str) -> usize {
        let isolation = self.pick(&["read_committed", "read_uncommitted"]);
        self.consumers_added += 1;
        self.line(&format!("consumer c{} isolation.level={isolation} {options}", self.consumers_added));
        self.consumers_added
    }

    fn add_consumer(&mut self, group: Option<Group>) {
        let mut options = vec![format!("auto.offset.reset={}", self.pick(&["earliest", "earliest", "latest"]))];
        options.push(String::from("topic=orders"));
        options.extend(group.map(Group::options));
        if self.one_in(3) {
            options.push(format!("max.poll.records={}", self.pick(&[1, 2])));
        }
        if self.one_in(3) {
            // With the long interval, it only commits in a rebalance or as it closes.
            let interval_ms = self.pick(&[AUTO_COMMIT_INTERVAL_MS, NEVER_MS, NEVER_MS]);
            options.push(format!("auto.commit.interval.ms={interval_ms}"));
            if group.is_none() {
                options.push(String::from("enable.auto.commit=true"));
            }
            if interval_ms != NEVER_MS {
                self.auto_commit_ms = 2 * interval_ms;
            }
        } else if group.is_some() {
            options.push(String::from("enable.auto.commit=false"));
        }
        let id = self.consumer_line(&options.join(" "));
        self.consumers.push(Consumer { id, group, is_running: true });
    }

    pub(super) fn add_standalone_consumer(&mut self) {
        if self.running().len() < MAX_RUNNING - 1 {
            self.add_consumer(None);
            self.settle(REQUEST_WAIT_MS);
        }
    }

    /// A new member joins, or a former one comes back.
    pub(super) fn join(&mut self) {
        if self.groups.len() == 1 && self.one_in(6) {
            self.add_group();
        }
        let index = self.below(self.groups.len());
        let (group, running) = (self.groups[index], self.running());
        let members = running.iter().filter(|consumer| consumer.group == Some(group)).count();
        if members == group.max_members || running.len() == MAX_RUNNING {
            return;
        }
        match self.consumers.iter_mut().find(|consumer| consumer.group == Some(group) && !consumer.is_running) {
            Some(former) => {
                former.is_running = true;
                let id = former.id;
                self.line(&format!("start c{id}"));
            }
            None => self.add_consumer(Some(group)),
        }
        self.settle(group.rebalance_ms());
    }

    /// A consumer closes, crashes or restarts.
    pub(super) fn interrupt_consumer(&mut self) {
        let Some(Consumer { id, group, .. }) = self.running_consumer() else { return };
        let Some(group) = group else {
            self.line(&format!("restart c{id}"));
            return self.settle(2 * REQUEST_WAIT_MS);
        };
        if group.is_static && self.one_in(2) {
            self.line(&format!("close c{id}"));
            self.wait(REQUEST_WAIT_MS);
            self.line(&format!("start c{id}"));
            return self.settle(group.rebalance_ms());
        }
        // Under the consumer protocol, a restarted member would share the group with its predecessor for a while.
        let restart = if group.is_classic { "restart" } else { "close" };
        let command = self.pick(&["close", "close", "crash", restart]);
        self.line(&format!("{command} c{id}"));
        for consumer in self.consumers.iter_mut().filter(|consumer| consumer.id == id) {
            consumer.is_running = command == "restart";
        }
        let leaves_at_once = command == "close" && !group.is_static;
        self.settle(group.rebalance_ms() + if leaves_at_once { 0 } else { group.session_ms() });
    }

    pub(super) fn commit(&mut self) {
        let Some(Consumer { id, group, .. }) = self.running_consumer() else { return };
        if group.is_none() && self.one_in(3) {
            let (partition, offset) = (self.below(self.partitions), self.below(4));
            self.line(&format!("commit c{id} offset={offset} partition={partition}"));
        } else {
            self.line(&format!("commit c{id}"));
        }
    }

    /// The offset may be out of range, inside a batch or inside a transaction.
    pub(super) fn seek(&mut self) {
        let Some(Consumer { id, group, .. }) = self.running_consumer() else { return };
        let offset = self.below(2 + self.records / self.partitions);
        let names_partition = group.is_none() && self.one_in(2);
        let partition =
            if names_partition { format!("partition={}", self.below(self.partitions)) } else { String::new() };
        self.line(&format!("seek c{id} offset={offset} {partition}"));
        self.settle(2 * REQUEST_WAIT_MS);
    }

    /// A consumer stops part of the way through a partition. Nothing is written meanwhile, because Kafka prefetches.
    pub(super) fn poll_manually(&mut self) {
        let (partition, records) = (self.below(self.partitions), self.pick(&[1, 2, 3]));
        let id = self.consumer_line(&format!(
            "auto.offset.reset=earliest poll=hand partition=orders-{partition} max.poll.records={records}"
        ));
        self.settle(REQUEST_WAIT_MS);
        for command in ["poll", "commit", "poll", "restart", "poll"] {
            self.line(&format!("{command} c{id}"));
            self.settle(REQUEST_WAIT_MS);
        }
    }
}
