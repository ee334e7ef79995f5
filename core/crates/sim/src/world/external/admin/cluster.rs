//! The cluster's identity, its quorum and its feature levels.

use crate::client::admin::{
    AdminResult, ClusterDescription, Feature, Features, QuorumDescription, QuorumReplica, UpdateFeaturesRequest,
};
use crate::client::{ErrorCode, NodeId, Uuid};
use crate::ids::{BrokerId, ControllerId};
use crate::random::{Purpose, draw};
use crate::world::World;

/// Scripts number controllers and brokers separately, but Kafka's node ids are shared.
pub(super) fn controller_node_id(id: ControllerId) -> NodeId {
    3_000 + NodeId::from(id.0)
}

impl World {
    fn uuid_of(&self, entity: u64) -> Uuid {
        let half = |count| u128::from(draw(self.id_seed(), !entity, Purpose::TopicId, count, u64::MAX));
        (half(0) << 64 | half(1)).to_be_bytes()
    }

    pub(in crate::world::external) fn describe_cluster(&self, broker: BrokerId) -> ClusterDescription {
        let [brokers, fenced_brokers]: [Vec<_>; 2] = [false, true].map(|fenced| {
            let registered = self.brokers.get(&broker).into_iter().flat_map(|it| &it.image.brokers);
            let chosen = registered.filter(|(_, it)| it.fenced == fenced);
            chosen.map(|(id, it)| (self.node_id(*id), it.rack.map(|rack| rack.to_string()))).collect()
        });
        // Kafka picks one at random. This broker is the one that is known to be up.
        let controller_id = brokers.iter().map(|(id, _)| *id).max_by_key(|id| *id == self.node_id(broker));
        ClusterDescription { cluster_id: self.uuid_of(u64::MAX), controller_id, fenced_brokers, brokers }
    }

    pub(super) fn describe_quorum(&self) -> AdminResult<QuorumDescription> {
        let leader = self.controller()?;
        let leading = leader.voter.leading.as_ref().ok_or(ErrorCode::NotController)?;
        let replica = |id: NodeId, log_end_offset, last_fetch| QuorumReplica {
            id,
            directory_id: self.uuid_of(id.unsigned_abs().into()),
            log_end_offset,
            last_fetch,
        };
        let progress = leading.ends.iter().zip(&leading.last_fetches);
        let voters = leader.voter.voters.iter().zip(progress).map(|(id, (end, last_fetch))| {
            replica(controller_node_id(*id), *end, if *id == leader.id { Some(self.tick) } else { *last_fetch })
        });
        // The leader doesn't track observers' fetches, so their heartbeats stand in.
        let observers = leader.sessions.iter().filter_map(|(id, session)| {
            let end = self.brokers.get(id)?.image.end.max(session.metadata_end);
            Some(replica(self.node_id(*id), Some(end), Some(session.heard)))
        });
        Ok(QuorumDescription {
            leader_id: controller_node_id(leader.id),
            leader_epoch: leader.voter.epoch.0,
            high_watermark: leader.committed,
            voters: voters.collect(),
            observers: observers.collect(),
        })
    }

    /// Kafka 4.3's features. Those that aren't simulated are at level 0.
    pub(super) fn feature_levels(&self, broker: BrokerId) -> Features {
        let features = [
            ("eligible.leader.replicas.version", 0, 1, self.topic.elr.into()),
            ("group.version", 0, 1, 1),
            ("kraft.version", 0, 1, 0),
            ("metadata.version", 7, 30, 30),
            ("share.version", 0, 1, 1),
            ("streams.version", 0, 1, 0),
            ("transaction.version", 0, 2, self.topic.transaction_version.level().into()),
        ];
        let feature = |(name, min_version, max_version, finalized_level)| Feature {
            name,
            min_version,
            max_version,
            finalized_level,
        };
        Features {
            epoch: self.brokers.get(&broker).map_or(0, |it| it.image.end.0 - 1),
            features: features.map(feature).into(),
        }
    }

    /// Levels are fixed when a cluster starts, so a valid update is refused too, unless it changes nothing.
    pub(super) fn check_feature_update(&self, broker: BrokerId, request: &UpdateFeaturesRequest) -> AdminResult<()> {
        let (features, node) = (self.feature_levels(broker).features, controller_node_id(self.controller()?.id));
        let mut result = Ok(());
        for (name, level) in &request.levels {
            let problem = match features.iter().find(|feature| feature.name == name) {
                None => format!("Local controller {node} does not support this feature."),
                Some(Feature { min_version: min, max_version: max, .. }) if !(min..=max).contains(&level) => {
                    format!("Local controller {node} only supports versions {min}-{max}")
                }
                Some(it) if *level == it.finalized_level => continue,
                Some(it) if *level > it.finalized_level && request.allow_downgrade => {
                    "Can't downgrade to a newer version.".into()
                }
                Some(it) if *level < it.finalized_level && !request.allow_downgrade => {
                    "Can't downgrade the version of this feature without setting the upgrade type to either safe or \
                     unsafe downgrade."
                        .into()
                }
                Some(_) if request.validate_only => continue,
                Some(_) => {
                    result =
                        Err(ErrorCode::PolicyViolation.because(format!("The lab can't change {name} while it runs.")));
                    continue;
                }
            };
            return Err(ErrorCode::InvalidUpdateVersion.because(format!(
                "The update failed for all features since the following feature had an error: Invalid update version \
                 {level} for feature {name}. {problem}"
            )));
        }
        result
    }
}
