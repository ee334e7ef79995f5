//! The brokers' settings for share groups, tiered storage and fetching from followers.

/// The brokers' static settings.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct BrokerFeatures {
    pub has_remote_storage: bool,
    pub is_rack_aware: bool,
    pub task_interval_ms: u32,
    pub remote_fetch_wait_ms: u32,
    pub lock_duration_ms: u32,
    pub min_lock_duration_ms: u32,
    pub max_lock_duration_ms: u32,
    pub delivery_count_limit: u32,
    pub max_record_locks: u32,
}

impl Default for BrokerFeatures {
    fn default() -> Self {
        BrokerFeatures {
            has_remote_storage: false,
            is_rack_aware: false,
            task_interval_ms: 30_000,
            remote_fetch_wait_ms: 500,
            lock_duration_ms: 30_000,
            min_lock_duration_ms: 15_000,
            max_lock_duration_ms: 60_000,
            delivery_count_limit: 5,
            max_record_locks: 2_000,
        }
    }
}

impl BrokerFeatures {
    pub(crate) const REMOTE_STORAGE: &str = "remote.log.storage.system.enable";
    pub(crate) const SELECTOR: &str = "replica.selector.class";
    pub(crate) const RACK_AWARE: &str = "org.apache.kafka.common.replica.RackAwareReplicaSelector";

    /// Each number's name, bounds and value.
    pub(crate) fn numbers(&mut self) -> [(&'static str, i32, i32, &mut u32); 7] {
        [
            ("remote.log.manager.task.interval.ms", 1, i32::MAX, &mut self.task_interval_ms),
            ("remote.fetch.max.wait.ms", 1, i32::MAX, &mut self.remote_fetch_wait_ms),
            ("group.share.record.lock.duration.ms", 1_000, 3_600_000, &mut self.lock_duration_ms),
            ("group.share.min.record.lock.duration.ms", 1_000, 30_000, &mut self.min_lock_duration_ms),
            ("group.share.max.record.lock.duration.ms", 30_000, 3_600_000, &mut self.max_lock_duration_ms),
            ("group.share.delivery.count.limit", 2, 10, &mut self.delivery_count_limit),
            ("group.share.partition.max.record.locks", 100, 4_000, &mut self.max_record_locks),
        ]
    }

    /// Those that differ from Kafka's defaults.
    pub(crate) fn changed(mut self) -> Vec<(&'static str, String)> {
        let mut settings = Vec::new();
        settings.extend(self.has_remote_storage.then(|| (Self::REMOTE_STORAGE, "true".into())));
        settings.extend(self.is_rack_aware.then(|| (Self::SELECTOR, Self::RACK_AWARE.into())));
        for ((name, .., value), (.., default)) in self.numbers().into_iter().zip(Self::default().numbers()) {
            settings.extend((value != default).then(|| (name, value.to_string())));
        }
        settings
    }

    pub(crate) fn allows_lock_duration(self, ms: u32) -> bool {
        (self.min_lock_duration_ms..=self.max_lock_duration_ms).contains(&ms)
    }
}
