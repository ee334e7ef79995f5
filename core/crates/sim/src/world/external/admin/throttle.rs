//! Replication quotas (KIP-73). Kafka measures a rate over a window; here, a throttled follower pauses after each fetch
//! for as long as its bytes take at its share of the rate.

use super::Channel;
use crate::client::admin::{FOLLOWER_RATE, FOLLOWER_REPLICAS, LEADER_RATE, LEADER_REPLICAS};
use crate::event::ConnectionEventKind;
use crate::ids::{BrokerId, PartitionId};
use crate::state::{Asking, Fetched};
use crate::world::{Acting, PartitionView, World};

#[derive(Clone, Copy, PartialEq, Eq)]
struct Quota {
    broker: BrokerId,
    setting: &'static str,
    bytes_per_second: u64,
}

/// A follower that is pausing.
pub(super) struct ThrottledFollower {
    partition: PartitionId,
    follower: BrokerId,
    unpaid_bytes: u64,
}

fn transfer_ms(bytes: u64, bytes_per_second: u64) -> u32 {
    u32::try_from(bytes.saturating_mul(1_000) / bytes_per_second).unwrap_or(u32::MAX)
}

impl PartitionView<'_> {
    /// The quotas that a follower's fetches count towards. An in-sync replica is never throttled.
    fn quotas(self, follower: BrokerId) -> impl Iterator<Item = Quota> {
        [(LEADER_RATE, LEADER_REPLICAS), (FOLLOWER_RATE, FOLLOWER_REPLICAS)].into_iter().filter_map(
            move |(setting, list)| {
                let configs = self.world.topic.config.dynamic.as_ref()?;
                let (view, following) =
                    self.following(follower).filter(|(it, _)| !it.known.partition.isr.contains(&follower))?;
                let broker = if setting == LEADER_RATE { following.leader } else { follower };
                let replica = format!("{}:{}", self.id.index, self.world.node_id(broker));
                configs
                    .of_topic(self.id.topic, view.known)?
                    .get(list)?
                    .split(',')
                    .find(|it| *it == "*" || *it == replica)?;
                let own = configs.brokers.get(&broker).and_then(|values| values.get(setting));
                Some(Quota {
                    broker,
                    setting,
                    bytes_per_second: own.or(configs.broker_defaults.get(setting))?.parse().ok()?,
                })
            },
        )
    }

    fn throttled_rate(self, follower: BrokerId) -> Option<u64> {
        let share = |quota: Quota| {
            let all =
                self.world.partition_views().flat_map(|view| view.brokers().flat_map(move |it| view.quotas(it.id)));
            (quota.bytes_per_second / all.filter(|other| *other == quota).count() as u64).max(1)
        };
        self.quotas(follower).map(share).min()
    }

    pub(in crate::world) fn throttle_ms(self, follower: BrokerId, fetched: &Fetched) -> u32 {
        let bytes = || fetched.batches.iter().map(|batch| self.batch_size_bytes(batch)).sum();
        self.throttled_rate(follower).map_or(0, |rate| transfer_ms(bytes(), rate))
    }
}

impl World {
    pub(super) fn throttled_followers(&self) -> Vec<ThrottledFollower> {
        let throttled = |view: PartitionView<'_>, follower| {
            let Asking::BackOff { until } = view.following(follower)?.1.fetch else { return None };
            let left_ms = u64::try_from(until.0 - self.tick.0).ok()?;
            let unpaid_bytes = view.throttled_rate(follower)?.saturating_mul(left_ms) / 1_000;
            Some(ThrottledFollower { partition: view.id, follower, unpaid_bytes })
        };
        self.partition_views().flat_map(|view| view.brokers().filter_map(move |it| throttled(view, it.id))).collect()
    }
}

impl Acting<'_> {
    /// Applies changed quotas to the pauses that are under way.
    pub(super) fn reschedule_fetches(&mut self, channel: Channel, throttled: &[ThrottledFollower]) {
        for &ThrottledFollower { partition, follower, unpaid_bytes } in throttled {
            let rate = self.world.partition(partition).throttled_rate(follower);
            let until = self.world.tick.plus_ms(rate.map_or(0, |rate| transfer_ms(unpaid_bytes, rate)).into());
            self.emit_on(channel, ConnectionEventKind::FetchRescheduled { partition, follower, until });
        }
    }
}
