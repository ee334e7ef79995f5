//! The settings of topics, brokers and groups.

use super::*;
use kafka_lab_model::settings::{SETTINGS, Scope};

pub(super) const STEPS: &[Step] = &[
    |it| it.alter_configs(),
    |it| it.alter_configs(),
    |it| it.alter_configs(),
    |it| it.alter_configs(),
    |it| it.replace_configs(),
    |it| it.describe_configs(),
    |it| it.describe_configs(),
    |it| it.describe_configs(),
];

const TOPIC: i8 = 2;
const BROKER: i8 = 4;
const GROUP: i8 = 32;

/// The settings that are really changed. None of these values starts a timer that could expire during a sequence.
const TOPIC_SETTINGS: &[&str] = &[
    "cleanup.policy=compact",
    "cleanup.policy=delete",
    "cleanup.policy=compact, delete",
    "compression.type=producer",
    "delete.retention.ms=172800000",
    "flush.messages=1000",
    "leader.replication.throttled.replicas=0:1,1:1",
    "max.message.bytes=500",
    "max.compaction.lag.ms=864000000",
    "min.compaction.lag.ms=999000000",
    "message.timestamp.type=LogAppendTime",
    "message.timestamp.type=CreateTime",
    "message.timestamp.before.max.ms=3600000",
    "message.timestamp.after.max.ms=9223372036854775807",
    "min.cleanable.dirty.ratio=.25",
    "min.insync.replicas=2",
    "min.insync.replicas=1",
    "retention.bytes=1073741824",
    "retention.ms=-1",
    "retention.ms= 604800000",
    "segment.bytes=1048576",
    "unclean.leader.election.enable=TRUE",
];
const BROKER_SETTINGS: &[&str] = &[
    "follower.replication.throttled.rate=1000000",
    "log.cleaner.backoff.ms=20000",
    "log.cleanup.policy=delete",
    "log.retention.ms=864000000",
    "log.retention.hours=100",
    "log.roll.ms=864000000",
    "log.segment.bytes=2097152",
    "max.connections.per.ip=500",
    "message.max.bytes=2000000",
    "min.insync.replicas=1",
    "producer.id.expiration.ms=90000000",
    "remote.fetch.max.wait.ms=2000",
    "unclean.leader.election.enable=true",
];
const GROUP_SETTINGS: &[&str] = &[
    "consumer.session.timeout.ms=50000",
    "consumer.heartbeat.interval.ms=5000",
    "share.auto.offset.reset=earliest",
    "share.auto.offset.reset=by_duration:PT1H",
    "share.delivery.count.limit=3",
    "share.isolation.level=read_committed",
    "share.record.lock.duration.ms=20000",
    "streams.num.standby.replicas=1",
];
/// Only sent with `validate_only`.
const EDGE_VALUES: &[&str] =
    &["", "0", "1", "-1", "-2", "0.5", "10", "true", "many", "60000", "2147483648", "9223372036854775807", "a,b"];

type Setting = (&'static str, Option<&'static str>);

impl Generator<'_> {
    fn setting(&self, resource_type: i8, validate_only: bool) -> Setting {
        let (usual, scope) = match resource_type {
            BROKER => (BROKER_SETTINGS, Some(Scope::Broker)),
            GROUP => (GROUP_SETTINGS, None),
            _ => (TOPIC_SETTINGS, Some(Scope::Topic)),
        };
        let (name, value) = self.pick(usual).split_once('=').unwrap_or_default();
        if validate_only && self.chance(75) {
            let all = SETTINGS.iter().filter(|it| Some(it.scope) == scope).map(|it| it.name);
            return (
                self.pick(&[name, self.pick(&all.chain([name]).collect::<Vec<_>>())]),
                Some(self.pick(EDGE_VALUES)),
            );
        }
        self.mostly((name, Some(value)), &[(name, None), (name, Some("many")), ("retention.millis", Some("1"))])
    }

    pub(super) fn topic_setting(&self, validate_only: bool) -> Setting {
        self.setting(TOPIC, validate_only)
    }

    fn resource(&self) -> (i8, &'static str) {
        let (topic, broker) = ((TOPIC, self.topic()), (BROKER, self.pick(&["", "1"])));
        let usual = self.pick(&[topic, topic, topic, broker, broker, (GROUP, "tuned")]);
        self.mostly(usual, &[(BROKER, "2"), (BROKER, "one"), (BROKER, "-1"), (GROUP, ""), (0, "a"), (3, "a")])
    }

    fn alter_configs(&mut self) -> Outcome<()> {
        use incremental_alter_configs_request::*;
        let validate_only = self.chance(50);
        let resources = self.some(|| {
            let (resource_type, name) = self.resource();
            let configs = self.some(|| {
                let (name, value) = self.setting(resource_type, validate_only);
                let unusual = if name.contains("policy") && !validate_only { 2 } else { self.pick(&[2, 3]) };
                let config_operation = self.pick(&[0, 0, 0, 0, 0, 0, 1, unusual]);
                message!(AlterableConfig { name: text(name), value: value.map(text), config_operation })
            });
            message!(AlterConfigsResource { resource_type, resource_name: text(name), configs })
        });
        self.change(&message!(IncrementalAlterConfigsRequest { resources, validate_only }))
    }

    fn replace_configs(&mut self) -> Outcome<()> {
        use alter_configs_request::*;
        let validate_only = self.chance(30);
        let mut resources = self.some(|| {
            let (resource_type, name) = self.resource();
            let configs = self.some(|| {
                let (name, value) = self.setting(resource_type, validate_only);
                message!(AlterableConfig { name: text(name), value: value.map(text) })
            });
            message!(AlterConfigsResource { resource_type, resource_name: text(name), configs })
        });
        resources.dedup_by_key(|it| (it.resource_type, it.resource_name.clone()));
        self.change(&message!(AlterConfigsRequest { resources, validate_only }))
    }

    fn describe_configs(&mut self) -> Outcome<()> {
        use describe_configs_request::DescribeConfigsResource;
        let mut resources = self.some(|| {
            let (resource_type, name) = self.resource();
            let keys = (0..8).map(|_| text(self.setting(resource_type, true).0)).collect();
            let wants_all = self.chance(if (resource_type, name) == (BROKER, "1") { 15 } else { 60 });
            let configuration_keys = (!wants_all).then_some(keys);
            message!(DescribeConfigsResource { resource_type, resource_name: text(name), configuration_keys })
        });
        resources.dedup_by_key(|it| (it.resource_type, it.resource_name.clone()));
        let (include_synonyms, include_documentation) = (self.chance(50), self.chance(3));
        self.read(&message!(DescribeConfigsRequest { resources, include_synonyms, include_documentation }))
    }

    pub(super) fn read_all_configs(&mut self) -> Outcome<()> {
        use describe_configs_request::DescribeConfigsResource;
        let resources = [(TOPIC, "a"), (TOPIC, "b"), (BROKER, "")].map(|(resource_type, name)| {
            message!(DescribeConfigsResource { resource_type, resource_name: text(name), configuration_keys: None })
        });
        self.read(&message!(DescribeConfigsRequest { resources: resources.into() }))
    }
}
