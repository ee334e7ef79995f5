//! What a learner can do to the things in a picture, and what comes of it.

mod cue;
mod everyday;
mod experiment;
mod faults;
mod knobs;
mod members;
mod offer;
mod target;
mod transactions;
mod words;

pub use cue::Cue;
pub use everyday::{WHAT_COMES, acts as everyday};
pub use experiment::Experiment;
pub use offer::Offer;
pub use target::Target;

use crate::command::{Command, ElectionType, TopicChange};
use crate::event::Event;
use crate::frame::{Frame, Term, Terms, term_of_event};
use crate::ids::{Endpoint, MessageKind};
use crate::refusal::try_statements;
use crate::scenario::Statement;
use crate::words::{Noun, endpoint_name, story};
use crate::world::World;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Action {
    /// Who does it, or what it is done to.
    pub owner: String,
    /// The text on its button, which is next to the owner.
    pub label: String,
    /// The button's accessible name.
    pub name: String,
    /// Empty if the button only keeps a place.
    pub statements: Vec<Statement>,
}

impl Action {
    fn new(owner: impl Into<String>, label: impl Into<String>, name: String, commands: Vec<Command>) -> Self {
        let statements = commands.into_iter().map(Statement::from).collect();
        Action { owner: owner.into(), label: label.into(), name, statements }
    }

    #[must_use]
    pub fn on(owner: &str, label: &str, commands: Vec<Command>) -> Self {
        Action::new(owner, label, format!("{owner}: {label}"), commands)
    }

    fn by(client: Endpoint, label: &str, commands: Vec<Command>) -> Self {
        Action::new(endpoint_name(client), label, format!("{client}: {label}"), commands)
    }

    /// Its first command, without the topic or partition that it names.
    #[must_use]
    pub fn command(&self) -> Option<&Command> {
        self.statements.first()?.unscoped()
    }

    #[must_use]
    pub fn with_names(mut self, world: &World) -> Self {
        for text in [&mut self.owner, &mut self.label, &mut self.name] {
            world.names().resolve_in(text);
        }
        self
    }

    /// Whether the engine would refuse none of it. Waits at its end are never refused, so they aren't played.
    #[must_use]
    pub fn is_possible(&self, world: &World) -> bool {
        match self.statements.iter().rposition(|statement| statement.wait_ms().is_none()) {
            Some(last) => try_statements(world.clone(), &self.statements[..=last]).is_ok(),
            None => !self.statements.is_empty(),
        }
    }

    /// Whether a learner who knows these terms has a use for it.
    #[must_use]
    pub fn is_explained(&self, terms: Terms) -> bool {
        self.command().and_then(required_term).is_none_or(|term| terms.contains(term))
    }
}

fn required_term(command: &Command) -> Option<Term> {
    Some(match command {
        Command::Crash { at: Endpoint::Producer(_), .. } => Term::Batch,
        Command::Commit { .. } => Term::CommittedOffset,
        Command::Seek { .. } => Term::Position,
        Command::Topic { .. } => Term::AddedPartitions,
        Command::Config(TopicChange { min_in_sync: Some(_), .. }) => Term::MinInSyncReplicas,
        Command::Config(TopicChange { unclean_elections: Some(_), .. }) | Command::Elect(ElectionType::Unclean) => {
            Term::UncleanElections
        }
        Command::Crash { keep: Some(_), .. }
        | Command::Sync { .. }
        | Command::Wipe { .. }
        | Command::DropNext { kind: MessageKind::ProduceResponse, .. }
        | Command::Producer { .. } => Term::Acks,
        Command::Freeze { .. } | Command::SlowDisk { .. } | Command::Reassign { .. } => Term::Leader,
        Command::Fence { .. } | Command::Stop { .. } => Term::Controller,
        Command::TruncationRule(_) => Term::LeaderEpoch,
        Command::CommitRule(_) => Term::HighWatermark,
        _ => return None,
    })
}

/// The faults and settings of one thing, each followed by time for its first effects.
#[must_use]
pub fn faults(target: Target, frame: &Frame, world: &World) -> Vec<Action> {
    let mut actions = faults::acts(target, frame, world);
    everyday::with_what_comes(&mut actions, world);
    actions
}

/// Whether a learner who knows these terms understands the story's sentence about an event.
#[must_use]
pub fn can_tell(event: &Event, terms: Terms) -> bool {
    term_of_event(&event.kind).is_none_or(|term| terms.contains(term))
        && (terms.contains(Term::HighWatermark) || !story(event).speaks_of(Noun::HighWatermark))
}
