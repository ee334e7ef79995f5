//! What holds for the whole cluster: its version, provider and size.

use crate::design::Knob;
use crate::facts::{BrokerSettings, ELR_FEATURE, Fact, Facts};
use crate::note::Notes;
use crate::note::Place;
use crate::subject::Origin;
use crate::{Basis, Message, Options, Provider, Severity, Version};

#[derive(Debug)]
pub(crate) struct Environment {
    pub version: Option<Version>,
    /// The input has something that this version and later ones lack.
    older_than: Option<Version>,
    pub provider: Option<Provider>,
    /// None unless the input deploys the whole cluster.
    pub broker_count: Option<usize>,
    /// The number of brokers that the input shows.
    pub min_brokers: usize,
    pub broker_ids: Vec<u32>,
    /// How much `default.replication.factor=1` matters, given how topics are created.
    pub default_replicas_severity: Severity,
    pub context: Vec<Message>,
    pub assumptions: Vec<String>,
}

impl Default for Environment {
    fn default() -> Environment {
        Environment::new(&Facts::default(), &Options::default(), &[], &mut Notes::default())
    }
}

/// Whether any broker creates topics on demand. Each goes by its own value (`KafkaApis.handleTopicMetadataRequest`).
fn auto_creates(facts: &Facts, default: bool, notes: &mut Notes) -> bool {
    const NAME: &str = "auto.create.topics.enable";
    let brokers = || facts.broker_settings.iter().filter(|broker| !broker.is_controller);
    let stated = || brokers().filter_map(|broker| Some((broker, broker.settings.get(NAME)?)));
    let is_on = |fact: &Fact| !fact.value.eq_ignore_ascii_case("false");
    let Some((_, off)) = stated().find(|(_, fact)| !is_on(fact)) else { return default || stated().next().is_some() };
    // Only a whole configuration can leave it out, and another source may state it for the same broker or for all.
    let omits = |own: &BrokerSettings| {
        let applies = |other: &BrokerSettings| other.id == own.id || other.id.is_none() && other.platform.is_none();
        own.platform.is_some() && !stated().any(|(other, _)| applies(other))
    };
    let disagree = stated().any(|(_, fact)| is_on(fact)) || default && brokers().any(omits);
    if disagree {
        notes.at(off.place, format!("The brokers disagree on {NAME}. Any that has it on creates topics."));
    }
    disagree
}

impl Environment {
    pub(super) fn new(facts: &Facts, options: &Options, files: &[String], notes: &mut Notes) -> Environment {
        let version = overridden(options.kafka_version, facts.version);
        let provider = overridden(options.provider, facts.provider);
        let mut context = Vec::new();
        let mut add = |text, place: Option<Place>| {
            context.push(Message { text, location: place.and_then(|place| place.locate(files)) });
        };
        match (version, facts.older_than) {
            (Some((version, place)), _) => add(format!("Kafka {version}"), place),
            (None, Some((version, place))) => add(format!("Kafka before {version}"), Some(place)),
            (None, None) => {}
        }
        match provider {
            Some((Provider::Msk, place)) => add("Amazon MSK".to_owned(), place),
            Some((Provider::ConfluentCloud, place)) => add("Confluent Cloud".to_owned(), place),
            _ => {}
        }
        let auto_creates = auto_creates(facts, !matches!(provider, Some((Provider::Msk, _))), notes);
        let is_counted = facts.deployed_brokers() > 0
            && facts.pools.iter().all(|pool| pool.count.is_some())
            && [&facts.controllers, &facts.zookeeper].iter().all(|quorum| quorum.named <= quorum.deployed);
        let min_brokers = facts.deployed_brokers().max(facts.broker_ids.len());
        Environment {
            version: version.map(|(version, _)| version),
            older_than: facts.older_than.map(|(version, _)| version),
            provider: provider.map(|(provider, _)| provider),
            broker_count: is_counted.then_some(min_brokers),
            min_brokers,
            broker_ids: facts.broker_ids.iter().copied().collect(),
            default_replicas_severity: match (auto_creates, facts.topics.is_empty()) {
                (true, _) => Severity::Critical,
                (false, true) => Severity::Warning,
                (false, false) => Severity::Advice,
            },
            context,
            assumptions: facts.assumptions.iter().map(|text| (*text).to_owned()).collect(),
        }
    }

    pub(crate) fn is_managed(&self) -> bool {
        matches!(self.provider, Some(Provider::Msk | Provider::ConfluentCloud))
    }

    /// None if the input doesn't show it.
    pub(crate) fn is_before(&self, release: Version) -> Option<bool> {
        let by_hint = self.older_than.is_some_and(|bound| bound <= release).then_some(true);
        self.version.map(|version| version < release).or(by_hint)
    }

    /// Whether the cluster has eligible leader replicas. Kafka 4.0 added them, and 4.1 enables them in new clusters.
    pub(super) fn elr(&self, facts: &Facts) -> (bool, Origin) {
        let (is_on, basis, place, remark) = match facts.elr {
            Some((is_on, place)) => (is_on, Basis::Stated, Some(place), None),
            None if self.is_before(Version(4, 0)) == Some(true) => {
                let place = facts.version.or(facts.older_than).map(|(_, place)| place);
                (false, Basis::Default, place, Some("this version doesn't have the feature"))
            }
            None => (!facts.hints_at_no_elr && self.version != Some(Version(4, 0)), Basis::Assumed, None, None),
        };
        (is_on, Origin { name: ELR_FEATURE.to_owned(), remark, ..Origin::new(Knob::Elr, basis, place) })
    }
}

fn overridden<T>(option: Option<T>, found: Option<(T, Place)>) -> Option<(T, Option<Place>)> {
    option.map(|value| (value, None)).or(found.map(|(value, place)| (value, Some(place))))
}
