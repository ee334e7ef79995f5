//! The requests about a whole cluster, and those for features that are switched off in it.

use super::super::session::describe_quorum;
use super::*;

pub(super) const STEPS: &[Step] = &[
    |it| it.describe_cluster(),
    |it| it.find_coordinator(),
    |it| it.find_coordinator(),
    |it| it.describe_log_dirs(),
    |it| it.list_config_resources(),
    |it| it.features(),
    |it| it.security(),
    |it| it.share_groups(),
];

impl Generator<'_> {
    fn describe_cluster(&mut self) -> Outcome<()> {
        if self.chance(25) {
            let request = describe_quorum(self.mostly("__cluster_metadata", &["a"]), self.mostly(0, &[1]));
            return self.read(&request);
        }
        let request = message!(DescribeClusterRequest {
            include_cluster_authorized_operations: self.chance(50),
            endpoint_type: self.pick(&[1, 1, 1, 1, 2, 3]),
            include_fenced_brokers: self.chance(30),
        });
        self.read(&request)
    }

    fn find_coordinator(&mut self) -> Outcome<()> {
        let (key, key_type) = (|| text(self.pick(&["classic", "none", ""])), self.mostly(self.pick(&[0, 1]), &[2, 9]));
        let request = match self.chance(50) {
            true => message!(FindCoordinatorRequest { key_type, key: key() }),
            false => message!(FindCoordinatorRequest { key_type, coordinator_keys: self.some(key) }),
        };
        self.read(&request)
    }

    fn describe_log_dirs(&mut self) -> Outcome<()> {
        use describe_log_dirs_request::DescribableLogDirTopic as Topic;
        let topics = self.per_partition(|it| it, |name, partitions| message!(Topic { topic: text(name), partitions }));
        let topics = self.chance(50).then_some(topics);
        self.read(&message!(DescribeLogDirsRequest { topics }))
    }

    fn list_config_resources(&mut self) -> Outcome<()> {
        let resource_types = self.some(|| self.mostly(self.pick(&[2, 4, 32]), &[0, 16]));
        self.read(&message!(ListConfigResourcesRequest { resource_types }))
    }

    fn features(&mut self) -> Outcome<()> {
        use update_features_request::FeatureUpdateKey;
        if self.chance(25) {
            let (client_software_name, client_software_version) = (text(self.pick(&["test", "no good"])), text("1.0"));
            return self.read(&message!(ApiVersionsRequest { client_software_name, client_software_version }));
        }
        let feature = self.pick(&["group.version", "transaction.version", "share.version", "none"]);
        let update = message!(FeatureUpdateKey {
            feature: text(feature),
            max_version_level: self.pick(&[0, 1, 1, 2, 9, -1]),
            upgrade_type: self.mostly(self.pick(&[1, 1, 2, 3]), &[0]),
        });
        let feature_updates = vec![update];
        self.read(&message!(UpdateFeaturesRequest { feature_updates, validate_only: true, timeout_ms: TIMEOUT_MS }))
    }

    fn security(&mut self) -> Outcome<()> {
        use {create_acls_request::*, delete_acls_request::*, describe_user_scram_credentials_request::*};
        let (resource_type_filter, pattern_type_filter, operation, permission_type) = (2, 3, 3, 3);
        match self.below(5) {
            0 => self.read(&message!(DescribeAclsRequest {
                resource_type_filter,
                pattern_type_filter,
                operation,
                permission_type
            })),
            1 => {
                let filter = message!(DeleteAclsFilter {
                    resource_type_filter,
                    pattern_type_filter,
                    operation,
                    permission_type
                });
                self.read(&message!(DeleteAclsRequest { filters: vec![filter] }))
            }
            2 => {
                let (resource_name, principal, host) = (text("a"), text("User:ada"), text("*"));
                let acl = message!(AclCreation {
                    resource_type: 2,
                    resource_name,
                    principal,
                    host,
                    operation,
                    permission_type
                });
                self.read(&message!(CreateAclsRequest { creations: vec![acl] }))
            }
            3 => self.read(&DescribeClientQuotasRequest::default()),
            _ => {
                let users = self.some(|| message!(UserName { name: text(self.pick(&["ada", "bob"])) }));
                let users = self.chance(60).then_some(users);
                self.read(&message!(DescribeUserScramCredentialsRequest { users }))
            }
        }
    }

    /// Only requests that fail. A real broker sets a share group up in the background.
    fn share_groups(&mut self) -> Outcome<()> {
        use delete_share_group_offsets_request::DeleteShareGroupOffsetsRequestTopic as Topic;
        let group_id: GroupId = text(self.pick(&["none", "first", ""]));
        match self.below(3) {
            0 => self.read(&message!(ShareGroupDescribeRequest { group_ids: vec![group_id] })),
            1 => {
                let topics = vec![message!(Topic { topic_name: text("a") })];
                self.read(&message!(DeleteShareGroupOffsetsRequest { group_id, topics }))
            }
            _ => {
                let (member_id, member_epoch) = (text(self.mostly("one", &[""])), self.pick(&[0, 1, -1, -2]));
                self.read(&message!(ShareGroupHeartbeatRequest { group_id, member_id, member_epoch }))
            }
        }
    }
}
