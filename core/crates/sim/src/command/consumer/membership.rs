//! What makes a consumer a member of a group.

use crate::assignors::Assignor;
use crate::ids::{GroupIndex, NameId};

/// The settings of a consumer with a `group.id`, with Kafka's defaults. The consumer protocol's times are the broker's.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Membership {
    /// `group.id`.
    pub group: GroupIndex,
    pub protocol: GroupProtocol,
    /// `partition.assignment.strategy`, of the classic protocol.
    pub strategies: Strategies,
    /// `group.remote.assignor`, of the consumer protocol.
    pub remote_assignor: RemoteAssignor,
    /// The default assignor was named explicitly, so the member votes for it.
    pub names_default_assignor: bool,
    /// It has a `group.instance.id`.
    pub is_static: bool,
    /// `group.instance.id`, unless it is the consumer's name.
    pub instance_id: Option<NameId>,
    /// `client.id`, unless it is the consumer's name.
    pub client_id: Option<NameId>,
    /// It subscribes to all topics of users (`subscribe(Pattern)`), not to the first alone.
    pub every_topic: bool,
    /// `session.timeout.ms`.
    pub session_ms: u32,
    /// `heartbeat.interval.ms`.
    pub heartbeat_ms: u32,
    /// `max.poll.interval.ms`.
    pub max_poll_interval_ms: u32,
}

/// `group.protocol`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum GroupProtocol {
    #[default]
    Classic,
    Consumer,
}

/// An assignor of the broker's.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum RemoteAssignor {
    #[default]
    Uniform,
    Range,
}

/// The assignors that a member knows, the one that it wants most first: one or two.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Strategies {
    pub first: Assignor,
    pub second: Option<Assignor>,
}

impl Default for Strategies {
    fn default() -> Self {
        Strategies { first: Assignor::Range, second: Some(Assignor::CooperativeSticky) }
    }
}

impl Strategies {
    pub fn all(self) -> impl Iterator<Item = Assignor> {
        [self.first].into_iter().chain(self.second)
    }

    /// Whether a member keeps its partitions while the group agrees on new ones. All its assignors must allow that.
    #[must_use]
    pub fn are_cooperative(self) -> bool {
        self.all().all(|assignor| assignor == Assignor::CooperativeSticky)
    }

    /// As in `range,cooperative-sticky`.
    #[must_use]
    pub fn read(text: &str) -> Option<Strategies> {
        let of_clients = |word| Assignor::of_client(word);
        match text.split_once(',') {
            None => Some(Strategies { first: of_clients(text)?, second: None }),
            Some((first, second)) if first != second => {
                Some(Strategies { first: of_clients(first)?, second: Some(of_clients(second)?) })
            }
            Some(_) => None,
        }
    }
}

impl std::fmt::Display for Strategies {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(self.first.name())?;
        self.second.map_or(Ok(()), |second| write!(f, ",{}", second.name()))
    }
}

impl RemoteAssignor {
    #[must_use]
    pub fn word(self) -> &'static str {
        match self {
            RemoteAssignor::Uniform => "uniform",
            RemoteAssignor::Range => "range",
        }
    }
}

impl Membership {
    /// Its vote for the coordinator's assignor. A member that names none doesn't vote.
    pub(crate) fn assignor_vote(self) -> Option<RemoteAssignor> {
        Some(self.remote_assignor).filter(|assignor| self.names_default_assignor || *assignor != Default::default())
    }

    /// Resets the settings of the other protocol, which have no effect and which a script may not name.
    pub(crate) fn normalized(self) -> Self {
        let Membership { strategies, session_ms, heartbeat_ms, remote_assignor, .. } = Membership::of(self.group);
        match self.protocol {
            GroupProtocol::Classic => Membership { remote_assignor, names_default_assignor: false, ..self },
            GroupProtocol::Consumer => Membership { strategies, session_ms, heartbeat_ms, ..self },
        }
    }

    /// Of this group, everything else by default.
    #[must_use]
    pub fn of(group: GroupIndex) -> Self {
        Membership {
            group,
            protocol: GroupProtocol::default(),
            strategies: Strategies::default(),
            remote_assignor: RemoteAssignor::default(),
            names_default_assignor: false,
            is_static: false,
            instance_id: None,
            client_id: None,
            every_topic: false,
            session_ms: 45_000,
            heartbeat_ms: 3_000,
            max_poll_interval_ms: 300_000,
        }
    }
}
