//! What goes together in a node of a KRaft cluster: its roles, its listeners, the voters of the quorum (Kafka:
//! `KafkaConfig.validateValues`, `SocketServerConfigs`, `QuorumConfig`).

use std::collections::BTreeMap;

use super::chosen::{CONFIG_EXCEPTION, Chosen, ILLEGAL_ARGUMENT, Refused};
use super::value::Value;

const ROLES: &str = "process.roles";
const NODE_ID: &str = "node.id";
const LISTENERS: &str = "listeners";
const ADVERTISED: &str = "advertised.listeners";
const PROTOCOLS: &str = "listener.security.protocol.map";
const CONTROLLER_NAMES: &str = "controller.listener.names";
const VOTERS: &str = "controller.quorum.voters";
const BOOTSTRAP: &str = "controller.quorum.bootstrap.servers";
const AUTO_JOIN: &str = "controller.quorum.auto.join.enable";
const INTER_BROKER_NAME: &str = "inter.broker.listener.name";
const INTER_BROKER_PROTOCOL: &str = "security.inter.broker.protocol";
const EARLY: &str = "early.start.listeners";

/// What stands for a setting that every node needs, and that was not chosen: a node by itself, with both roles.
const NODE: [(&str, &[&str]); 4] = [
    (ROLES, &["broker", "controller"]),
    (LISTENERS, &["PLAINTEXT://localhost:9092", "CONTROLLER://localhost:9093"]),
    (CONTROLLER_NAMES, &["CONTROLLER"]),
    (VOTERS, &["1@localhost:9093"]),
];
const SECURE: [&str; 3] = ["SSL", "SASL_PLAINTEXT", "SASL_SSL"];
/// Every interface: nobody can connect to it.
const ANY_HOST: &str = "0.0.0.0";

/// What does not go together, with the settings that Kafka's message names.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum KraftConflict {
    /// A voter is not written as `1@host:9093`.
    Voter,
    /// The part before the `@` is no number.
    VoterId,
    /// There is no such port.
    VoterPort,
    /// A listener is not written as `NAME://host:9092`.
    Listener,
    /// A listener whose protocol is not known.
    NoProtocol,
    /// A protocol that there is not.
    UnknownProtocol,
    /// The map of protocols is not written as `NAME:PROTOCOL`.
    ProtocolMap,
    /// Two listeners have the same name, or the same port.
    Twice,
    UnknownEarlyListener,
    /// Neither voters nor servers to ask for them.
    NoQuorum,
    /// A node that is a broker alone is among the voters.
    BrokerVotes,
    /// A controller that is not among the voters.
    ControllerDoesNotVote,
    /// A broker that listens where controllers do.
    BrokerListensAsController,
    ControllerWithoutProtocol,
    OnlyControllersJoin,
    /// A node that is a controller alone listens for clients.
    ControllerListensAsBroker,
    ControllerNameIsInterBroker,
    NoControllerListener,
    ControllerNameWithoutListener,
    NoBrokerListener,
    UnknownInterBrokerName,
    BothInterBroker,
    EmptyInterBrokerName,
    InterBrokerNotAdvertised,
    AdvertisedWithoutListener,
    /// Clients are told an address that means every interface.
    AdvertisesAnyHost,
}

/// A listener, as `PLAINTEXT://localhost:9092`.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Listener {
    name: String,
    host: String,
    port: i32,
}

/// The settings of a node that these rules are about.
struct Node<'a> {
    chosen: &'a Chosen,
    is_broker: bool,
    is_controller: bool,
    controller_names: Vec<String>,
    voters: Vec<i32>,
    listeners: Vec<Listener>,
    protocols: BTreeMap<String, String>,
}

/// The first conflict of voters and listeners by themselves: Kafka looks at them before all else.
#[must_use]
pub fn listener_conflict(chosen: &Chosen) -> Option<KraftConflict> {
    Node::of(chosen).and_then(|node| node.early()).err()
}

/// The first conflict of a node's roles with its listeners and voters.
#[must_use]
pub fn role_conflict(chosen: &Chosen) -> Option<KraftConflict> {
    Node::of(chosen).and_then(|node| node.roles()).err()
}

type Checked<T = ()> = Result<T, KraftConflict>;

fn require(is_so: bool, conflict: KraftConflict) -> Checked {
    if is_so { Ok(()) } else { Err(conflict) }
}

fn list(chosen: &Chosen, name: &str) -> Vec<String> {
    match chosen.given(name) {
        Some(Value::List(items)) => items.clone(),
        _ => {
            let node = NODE.iter().find(|(of, _)| *of == name);
            node.map_or_else(Vec::new, |(_, items)| items.iter().map(|item| (*item).to_owned()).collect())
        }
    }
}

impl<'a> Node<'a> {
    fn of(chosen: &'a Chosen) -> Checked<Node<'a>> {
        let roles = list(chosen, ROLES);
        let has = |role: &str| roles.iter().any(|chosen| chosen == role);
        let voters = list(chosen, VOTERS).iter().map(|voter| voter_id(voter)).collect::<Checked<_>>()?;
        let controller_names = list(chosen, CONTROLLER_NAMES);
        let listeners = list(chosen, LISTENERS);
        let protocols = protocols(chosen, &controller_names, &listeners)?;
        let listeners = read(&listeners, &protocols, true)?;
        let (is_broker, is_controller) = (has("broker"), has("controller"));
        Ok(Node { chosen, is_broker, is_controller, controller_names, voters, listeners, protocols })
    }

    fn early(&self) -> Checked {
        let known = |name: &String| {
            self.listeners.iter().any(|listener| listener.name == name.to_uppercase()) || self.is_controllers(name)
        };
        require(list(self.chosen, EARLY).iter().all(known), KraftConflict::UnknownEarlyListener)
    }

    fn is_controllers(&self, name: &str) -> bool {
        self.controller_names.iter().any(|of| of == name)
    }

    fn roles(&self) -> Checked {
        let advertised = match self.chosen.given(ADVERTISED) {
            Some(Value::List(items)) => Some(read(items, &self.protocols, false)?),
            _ => None,
        };
        let to_clients: Vec<&Listener> = advertised.as_ref().unwrap_or(&self.listeners).iter().collect();
        let to_clients: Vec<&Listener> =
            to_clients.into_iter().filter(|listener| !self.is_controllers(&listener.name)).collect();
        let node_id =
            self.chosen.number(NODE_ID).or(self.chosen.number("broker.id").filter(|id| *id >= 0)).unwrap_or(1);
        let votes = self.voters.iter().any(|voter| i64::from(*voter) == node_id);
        let has_quorum = !self.voters.is_empty() || !list(self.chosen, BOOTSTRAP).is_empty();
        require(has_quorum, KraftConflict::NoQuorum)?;
        if self.is_controller {
            self.controller(votes)?;
        } else {
            self.broker_alone(votes)?;
        }
        if self.is_broker {
            self.broker(&to_clients)?;
        }
        let to_controllers = advertised.iter().flatten().filter(|listener| self.is_controllers(&listener.name));
        let is_any = |listener: &Listener| listener.host == ANY_HOST;
        let is_reachable = !to_clients.into_iter().any(is_any) && !to_controllers.into_iter().any(is_any);
        require(is_reachable, KraftConflict::AdvertisesAnyHost)
    }

    fn broker_alone(&self, votes: bool) -> Checked {
        require(!votes, KraftConflict::BrokerVotes)?;
        let listens = self.listeners.iter().any(|listener| self.is_controllers(&listener.name));
        require(!listens, KraftConflict::BrokerListensAsController)?;
        let has_protocol = |name: &String| self.protocols.contains_key(&name.to_uppercase());
        require(self.controller_names.iter().all(has_protocol), KraftConflict::ControllerWithoutProtocol)?;
        require(!self.chosen.is_on(AUTO_JOIN), KraftConflict::OnlyControllersJoin)
    }

    fn controller(&self, votes: bool) -> Checked {
        let own = self.listeners.iter().filter(|listener| self.is_controllers(&listener.name)).count();
        if !self.is_broker {
            require(own == self.listeners.len(), KraftConflict::ControllerListensAsBroker)?;
            let inter_broker = self.chosen.text(INTER_BROKER_NAME).map(|name| name.to_uppercase());
            let is_own = inter_broker.is_some_and(|name| self.is_controllers(&name));
            require(!is_own, KraftConflict::ControllerNameIsInterBroker)?;
        }
        require(votes || self.voters.is_empty(), KraftConflict::ControllerDoesNotVote)?;
        require(own > 0, KraftConflict::NoControllerListener)?;
        let listens = |name: &String| self.listeners.iter().any(|listener| listener.name == *name);
        require(self.controller_names.iter().all(listens), KraftConflict::ControllerNameWithoutListener)
    }

    fn broker(&self, to_clients: &[&Listener]) -> Checked {
        require(!to_clients.is_empty(), KraftConflict::NoBrokerListener)?;
        let inter_broker = self.inter_broker()?;
        let advertises = to_clients.iter().any(|listener| listener.name == inter_broker);
        require(advertises, KraftConflict::InterBrokerNotAdvertised)?;
        let listens = |of: &&Listener| self.listeners.iter().any(|listener| listener.name == of.name);
        require(to_clients.iter().all(listens), KraftConflict::AdvertisedWithoutListener)
    }

    /// The name of the listener that other brokers use.
    fn inter_broker(&self) -> Checked<String> {
        let protocol = self.chosen.text(INTER_BROKER_PROTOCOL).unwrap_or_else(|| "PLAINTEXT".to_owned());
        let Some(name) = self.chosen.text(INTER_BROKER_NAME) else { return Ok(protocol) };
        require(self.chosen.given(INTER_BROKER_PROTOCOL).is_none(), KraftConflict::BothInterBroker)?;
        require(!name.is_empty(), KraftConflict::EmptyInterBrokerName)?;
        let name = name.to_uppercase();
        require(self.protocols.contains_key(&name), KraftConflict::UnknownInterBrokerName)?;
        Ok(name)
    }
}

/// The number in `1@localhost:9093`.
fn voter_id(voter: &str) -> Checked<i32> {
    let parts: Vec<&str> = voter.trim_end_matches('@').split('@').collect();
    let [id, address] = parts.as_slice() else { return Err(KraftConflict::Voter) };
    let id = id.parse().map_err(|_| KraftConflict::VoterId)?;
    let (host, port) = address.rsplit_once(':').ok_or(KraftConflict::Voter)?;
    let is_port = !port.is_empty() && port.bytes().all(|digit| digit.is_ascii_digit());
    require(is_host(host) && is_port, KraftConflict::Voter)?;
    require(port.parse::<u16>().is_ok(), KraftConflict::VoterPort)?;
    Ok(id)
}

fn is_host(host: &str) -> bool {
    let host = host.strip_prefix('[').unwrap_or(host);
    let host = host.strip_suffix(']').unwrap_or(host);
    host.chars().all(|letter| letter.is_ascii_alphanumeric() || "-%._:".contains(letter))
}

/// The protocol of each listener name. Names of controllers need none, unless a secure protocol is in use.
fn protocols(chosen: &Chosen, controllers: &[String], listeners: &[String]) -> Checked<BTreeMap<String, String>> {
    let Some(Value::Text(map)) = chosen.given(PROTOCOLS) else {
        let name_of = |listener: &String| listener.split(':').next().unwrap_or_default().to_uppercase();
        let names = controllers.iter().cloned().chain(listeners.iter().map(name_of));
        let is_secure = names.into_iter().any(|name| SECURE.contains(&name.as_str()));
        let plain = controllers.iter().filter(|_| !is_secure).map(|name| (name.clone(), "PLAINTEXT".to_owned()));
        let own = SECURE.into_iter().chain(["PLAINTEXT"]).map(|name| (name.to_owned(), name.to_owned()));
        return Ok(plain.chain(own).collect());
    };
    let mut protocols = BTreeMap::new();
    for entry in map.split(',').map(str::trim).filter(|_| !map.is_empty()) {
        let (name, protocol) = entry.rsplit_once(':').ok_or(KraftConflict::ProtocolMap)?;
        let protocol = protocol.trim().to_uppercase();
        let is_known = protocol == "PLAINTEXT" || SECURE.contains(&protocol.as_str());
        require(is_known, KraftConflict::UnknownProtocol)?;
        protocols.insert(name.trim().to_uppercase(), protocol);
    }
    Ok(protocols)
}

fn read(listeners: &[String], protocols: &BTreeMap<String, String>, own_ports: bool) -> Checked<Vec<Listener>> {
    let mut all: Vec<Listener> = Vec::new();
    for listener in listeners {
        let (name, address) = listener.rsplit_once("://").ok_or(KraftConflict::Listener)?;
        let (host, port) = address.rsplit_once(':').ok_or(KraftConflict::Listener)?;
        let port = port.parse().map_err(|_| KraftConflict::Listener)?;
        require(is_host(host), KraftConflict::Listener)?;
        let name = name.to_uppercase();
        require(protocols.contains_key(&name), KraftConflict::NoProtocol)?;
        all.push(Listener { name, host: host.trim_matches(['[', ']']).to_owned(), port });
    }
    let is_twice = |(at, one): (usize, &Listener)| {
        all.iter().take(at).any(|other| other.name == one.name || own_ports && share_a_port(one, other))
    };
    require(!all.iter().enumerate().any(is_twice), KraftConflict::Twice)?;
    Ok(all)
}

/// A port may be used twice, once for IPv4 and once for IPv6.
fn share_a_port(one: &Listener, other: &Listener) -> bool {
    let families = [one, other].map(|listener| listener.host.parse::<core::net::IpAddr>().ok().map(|ip| ip.is_ipv4()));
    let are_apart = matches!(families, [Some(a), Some(b)] if a != b);
    one.port != 0 && one.port == other.port && !are_apart
}

impl KraftConflict {
    pub(super) fn refused(self) -> Refused {
        use KraftConflict as Of;
        let (error, names): (&'static str, &[&str]) = match self {
            Of::Voter => (CONFIG_EXCEPTION, &[VOTERS]),
            Of::VoterId | Of::EmptyInterBrokerName => (CONFIG_EXCEPTION, &[]),
            Of::VoterPort | Of::NoProtocol => (ILLEGAL_ARGUMENT, &[]),
            Of::Listener => ("KafkaException", &[]),
            Of::UnknownProtocol => (CONFIG_EXCEPTION, &[PROTOCOLS]),
            Of::ProtocolMap => (ILLEGAL_ARGUMENT, &[PROTOCOLS]),
            Of::Twice => (ILLEGAL_ARGUMENT, &[LISTENERS]),
            Of::UnknownEarlyListener => (CONFIG_EXCEPTION, &[CONTROLLER_NAMES, EARLY, LISTENERS]),
            Of::NoQuorum => (CONFIG_EXCEPTION, &[BOOTSTRAP, VOTERS, ROLES]),
            Of::BrokerVotes | Of::ControllerDoesNotVote => (ILLEGAL_ARGUMENT, &[VOTERS, ROLES]),
            Of::ControllerWithoutProtocol => (CONFIG_EXCEPTION, &[CONTROLLER_NAMES, PROTOCOLS]),
            Of::OnlyControllersJoin => (ILLEGAL_ARGUMENT, &[AUTO_JOIN, ROLES]),
            Of::ControllerListensAsBroker => (ILLEGAL_ARGUMENT, &[CONTROLLER_NAMES, LISTENERS, ROLES]),
            Of::ControllerNameIsInterBroker => (ILLEGAL_ARGUMENT, &[CONTROLLER_NAMES, INTER_BROKER_NAME, ROLES]),
            Of::BrokerListensAsController
            | Of::NoControllerListener
            | Of::ControllerNameWithoutListener
            | Of::NoBrokerListener => (ILLEGAL_ARGUMENT, &[CONTROLLER_NAMES, LISTENERS]),
            Of::UnknownInterBrokerName => (CONFIG_EXCEPTION, &[INTER_BROKER_NAME, PROTOCOLS]),
            Of::BothInterBroker => (CONFIG_EXCEPTION, &[INTER_BROKER_NAME, INTER_BROKER_PROTOCOL]),
            Of::InterBrokerNotAdvertised => (ILLEGAL_ARGUMENT, &[ADVERTISED, INTER_BROKER_NAME, LISTENERS]),
            Of::AdvertisedWithoutListener => (ILLEGAL_ARGUMENT, &[ADVERTISED, LISTENERS]),
            Of::AdvertisesAnyHost => (ILLEGAL_ARGUMENT, &[ADVERTISED]),
        };
        Refused::new(error, names)
    }
}
