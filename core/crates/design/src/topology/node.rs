//! The ids and kinds of a design's boxes and connections.

use std::fmt;

/// Removing a box shifts the indexes of later ones.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum NodeId {
    Source(usize),
    /// The first source's librdkafka producers, which write wherever its others do.
    Gateway,
    Relay,
    Topic(usize),
    /// A processor, a join or a consumer group.
    Worker(usize),
    Destination(usize),
    Cluster,
}

impl fmt::Display for NodeId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            NodeId::Source(0) => f.write_str("source"),
            NodeId::Source(index) => write!(f, "source-{index}"),
            NodeId::Gateway => f.write_str("gateway"),
            NodeId::Relay => f.write_str("relay"),
            NodeId::Topic(index) => write!(f, "topic-{index}"),
            NodeId::Worker(index) => write!(f, "worker-{index}"),
            NodeId::Destination(index) => write!(f, "destination-{index}"),
            NodeId::Cluster => f.write_str("cluster"),
        }
    }
}

impl NodeId {
    /// The one that a brief's workload describes.
    pub const SOURCE: NodeId = NodeId::Source(0);

    pub(super) fn source(self) -> Option<usize> {
        if let NodeId::Source(index) = self { Some(index) } else { None }
    }

    pub(super) fn topic(self) -> Option<usize> {
        if let NodeId::Topic(index) = self { Some(index) } else { None }
    }

    pub(super) fn worker(self) -> Option<usize> {
        if let NodeId::Worker(index) = self { Some(index) } else { None }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum NodeKind {
    Source,
    Relay,
    Topic,
    /// A compacted topic.
    Table,
    DeadLetters,
    RetryTopic,
    Processor,
    Join,
    Consumer,
    ShareGroup,
    Database,
    Service,
    /// A destination that is another team's topic.
    OutputTopic,
    Region,
    Cluster,
}

impl NodeKind {
    #[must_use]
    pub fn word(self) -> &'static str {
        match self {
            NodeKind::Source => "source",
            NodeKind::Relay => "relay",
            NodeKind::Topic => "topic",
            NodeKind::Table => "table",
            NodeKind::DeadLetters => "dead-letter topic",
            NodeKind::RetryTopic => "retry topic",
            NodeKind::Processor => "processor",
            NodeKind::Join => "join by key",
            NodeKind::Consumer => "consumer group",
            NodeKind::ShareGroup => "share group",
            NodeKind::Database => "database",
            NodeKind::Service => "service",
            NodeKind::OutputTopic => "output topic",
            NodeKind::Region => "standby region",
            NodeKind::Cluster => "cluster",
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Edge {
    pub from: NodeId,
    pub to: NodeId,
    pub kind: EdgeKind,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum EdgeKind {
    Records,
    /// What a worker has given up on.
    DeadLetters,
    /// What a worker reads back after a delay.
    Retries,
}

impl Edge {
    pub(super) fn records(from: NodeId, to: NodeId) -> Edge {
        Edge { from, to, kind: EdgeKind::Records }
    }

    #[must_use]
    pub fn carries_failures(self) -> bool {
        self.kind != EdgeKind::Records
    }
}
