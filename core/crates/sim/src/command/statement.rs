//! A parsed script, in types that can grow. Other crates find them in `scenario`.
//!
//! [`Command`] and [`Script`](super::Script) are released and exhaustive, so new syntax is a [`Statement`].

use super::faults::FaultStatement;
use super::features::settings::{AddedSettings, BrokerFeatures};
use super::features::statement::FeatureStatement;
use super::parse::{DeferredCommand, Parser};
use super::topic::partition::NewPartition;
use super::{Command, ElectionType, Link, Problem};
use crate::application::{DatabaseName, DatabaseRole, HandlerSettings};
use crate::client::{ExternalInput, NodeIds};
use crate::host::Address;
use crate::ids::{BrokerId, ConsumerIndex, MessageKind, Names, ProducerIndex};
use std::sync::Arc;

/// What one line of a script says.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Statement {
    Command(Command),
    /// A command with options that the released [`Command`] has no room for. It has at least one.
    WithOptions {
        command: Command,
        /// `partition=2`, whose topic is inferred when it runs.
        index: Option<u16>,
        settings: Box<AddedSettings>,
    },
    /// `deliver fetch.2-1`: delivers the oldest such message in flight.
    DeliverOldest {
        kind: MessageKind,
        link: Link,
    },
    /// `drop fetch.2-1`.
    DropOldest {
        kind: MessageKind,
        link: Link,
    },
    NodeIds(NodeIds),
    AddPartition(Arc<NewPartition>),
    /// `elect preferred topic=*`.
    ElectAll(ElectionType),
    Process {
        consumer: ConsumerIndex,
        settings: Arc<HandlerSettings>,
    },
    /// `save` or `relay`.
    UseDatabase {
        producer: ProducerIndex,
        database: DatabaseName,
        role: DatabaseRole,
    },
    Advertise {
        broker: BrokerId,
        address: Address,
    },
    ResizeDisk {
        broker: BrokerId,
        bytes: u64,
    },
    Supervise {
        consumer: ConsumerIndex,
        delay_ms: u32,
    },
    Feature(FeatureStatement),
    Fault(FaultStatement),
    /// `crash leader(orders-0)`: the broker is looked up when the line runs.
    Deferred(DeferredCommand),
    /// An input from outside the simulation. It has no text form.
    External(ExternalInput),
}

impl Statement {
    /// A plain [`Statement::Command`] if there are no such options.
    #[must_use]
    pub fn with_options(command: Command, index: Option<u16>, settings: AddedSettings) -> Self {
        match index {
            None if settings.is_empty() => command.into(),
            _ => Statement::WithOptions { command, index, settings: Box::new(settings) },
        }
    }

    /// The command that this is, if a [`Command`] can express all of it.
    #[must_use]
    pub fn as_command(&self) -> Option<&Command> {
        if let Statement::Command(command) = self { Some(command) } else { None }
    }

    /// Its command, without any `topic=` or `partition=`.
    #[must_use]
    pub fn unscoped(&self) -> Option<&Command> {
        match self {
            Statement::Command(command) | Statement::WithOptions { command, .. } => Some(command.unscoped()),
            Statement::DeliverOldest { .. }
            | Statement::DropOldest { .. }
            | Statement::NodeIds(_)
            | Statement::AddPartition(_)
            | Statement::ElectAll(_)
            | Statement::Process { .. }
            | Statement::UseDatabase { .. }
            | Statement::Advertise { .. }
            | Statement::ResizeDisk { .. }
            | Statement::Supervise { .. }
            | Statement::Feature(_)
            | Statement::Fault(_)
            | Statement::Deferred(_)
            | Statement::External(_) => None,
        }
    }

    /// Whether it is about one of the optional features.
    #[must_use]
    pub fn uses_features(&self) -> bool {
        match self {
            Statement::Command(command) => command.uses_features(),
            Statement::WithOptions { settings, .. } => !settings.is_empty(),
            _ => matches!(self, Statement::Feature(_)),
        }
    }

    /// The length of a `wait`.
    #[must_use]
    pub fn wait_ms(&self) -> Option<u32> {
        if let Statement::Command(Command::Wait { ms }) = self { Some(*ms) } else { None }
    }

    /// Such a statement has no known duration, so a live run can't place it on its clock.
    #[must_use]
    pub fn counts_steps(&self) -> bool {
        matches!(self.unscoped(), Some(Command::Step { .. } | Command::WaitSteps { .. }))
    }
}

impl Command {
    pub(crate) fn uses_features(&self) -> bool {
        matches!(self, Command::Cluster(cluster) if cluster.broker.features.0 != BrokerFeatures::default())
    }
}

impl From<Command> for Statement {
    fn from(command: Command) -> Self {
        Statement::Command(command)
    }
}

/// A seed and statements: all that a run depends on. `Display` prints it as [`Scenario::parse`] reads it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Scenario {
    pub seed: u64,
    pub lines: Vec<Line>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Line {
    /// 1 for the first line of the text; 0 if it came from no text.
    pub number: u32,
    pub statement: Statement,
}

impl Line {
    #[must_use]
    pub fn unnumbered(statement: impl Into<Statement>) -> Self {
        Line { number: 0, statement: statement.into() }
    }
}

/// The lines that were understood, and the problems in the order of the text.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ParsedScenario {
    pub scenario: Scenario,
    pub problems: Vec<Problem>,
}

impl Scenario {
    #[must_use]
    pub fn of(seed: u64, statements: impl IntoIterator<Item = Statement>) -> Self {
        Scenario { seed, lines: statements.into_iter().map(Line::unnumbered).collect() }
    }

    /// A text without a `version` line is read as version 4, and gets a topic `t1` unless it declares one of its own.
    #[must_use]
    pub fn parse(text: &str) -> ParsedScenario {
        Parser::for_text(text).parse(text)
    }

    /// Parses lines that will be inserted into this scenario, in its version. `declared` are the names at that point.
    #[must_use]
    pub fn parse_insertion(&self, declared: &Names, text: &str) -> ParsedScenario {
        Parser::within(self, declared).parse(text)
    }

    pub fn statements(&self) -> impl Iterator<Item = &Statement> {
        self.lines.iter().map(|line| &line.statement)
    }

    /// The sum of its waits.
    #[must_use]
    pub fn duration_ms(&self) -> i64 {
        self.statements().filter_map(Statement::wait_ms).map(i64::from).sum()
    }
}
