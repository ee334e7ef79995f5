//! What a picture says of a machine, and the colour and the icon that follow from it.

use kafka_lab_picture::cluster::{Entity, Health};

use super::{FOLDED, Icon};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Machine {
    pub kind: Kind,
    pub health: Health,
    pub duty: Duty,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    Producer,
    Consumer,
    Group,
    Broker,
    Controller,
    /// A database, or the remote store.
    Store,
    /// Someone else's, which a handler calls.
    Service,
}

/// What it is doing, as far as the picture is about that.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Duty {
    Usual,
    Leading,
    Following,
    /// It is out of sync.
    Lagging,
    Fenced,
    Standby,
    Rebalancing,
    /// The stop isn't about it, so it is greyed.
    Quiet,
    /// The same, but it is only an outlined chip.
    Folded,
}

impl From<Entity> for Kind {
    fn from(entity: Entity) -> Kind {
        match entity {
            Entity::Producer(_) => Kind::Producer,
            Entity::Member(_) => Kind::Consumer,
            Entity::Group(_) => Kind::Group,
            Entity::Controller(_) => Kind::Controller,
            Entity::Broker(_) | Entity::Zone(_) | Entity::Partition(_) => Kind::Broker,
        }
    }
}

impl Machine {
    /// A broker that stands for a topic or a partition.
    pub const LEADER: Machine = Machine { kind: Kind::Broker, health: Health::Up, duty: Duty::Leading };

    pub fn new(kind: impl Into<Kind>, health: Health) -> Machine {
        Machine { kind: kind.into(), health, duty: Duty::Usual }
    }

    #[must_use]
    pub fn running(kind: Kind) -> Machine {
        Machine::new(kind, Health::Up)
    }

    #[must_use]
    pub fn on_duty(self, duty: Duty) -> Machine {
        Machine { duty, ..self }
    }

    #[must_use]
    pub fn crashed_if(self, is_down: bool) -> Machine {
        if is_down { Machine { health: Health::Crashed, ..self } } else { self }
    }

    /// The class that colours its band and its wires. A fault outranks a duty.
    #[must_use]
    pub fn class(self) -> &'static str {
        match (self.health, self.duty, self.kind) {
            (Health::Crashed, ..) => "cv-crashed",
            (Health::Stopped, ..) => "cv-stopped",
            (Health::Frozen, ..) => "cv-frozen",
            (_, Duty::Leading, _) => "cv-leading",
            (_, Duty::Following, _) => "cv-following",
            (_, Duty::Lagging, _) => "cv-lagging",
            (_, Duty::Fenced, _) => "cv-fenced",
            (_, Duty::Rebalancing, _) => "cv-group cv-rebalancing",
            (_, Duty::Folded, _) => FOLDED,
            (_, Duty::Quiet, Kind::Producer) => "cv-producer is-quiet",
            (_, Duty::Quiet, Kind::Consumer) => "cv-consumer is-quiet",
            (_, Duty::Quiet | Duty::Standby, _) => "cv-standby",
            (_, Duty::Usual, Kind::Producer) => "cv-producer",
            (_, Duty::Usual, Kind::Consumer) => "cv-consumer",
            (_, Duty::Usual, Kind::Group) => "cv-group",
            (_, Duty::Usual, Kind::Broker | Kind::Controller | Kind::Store | Kind::Service) => "cv-server",
        }
    }

    #[must_use]
    pub fn icon(self) -> Icon {
        match (self.health, self.kind) {
            (Health::Crashed | Health::Stopped, Kind::Service) => Icon::ServiceDown,
            (Health::Crashed | Health::Stopped, _) => Icon::Stopped,
            (Health::Frozen, _) => Icon::Frozen,
            (_, Kind::Producer) => Icon::Producer,
            (_, Kind::Consumer) => Icon::Consumer,
            (_, Kind::Group) => Icon::Group,
            (_, Kind::Broker) => Icon::Broker,
            (_, Kind::Controller) => Icon::Controller,
            (_, Kind::Store) => Icon::Store,
            (_, Kind::Service) => Icon::Service,
        }
    }

    #[must_use]
    pub fn look(self) -> (&'static str, Icon) {
        (self.class(), self.icon())
    }
}
