//! What a learner can do to the things in a picture.

mod counted;
mod cue;
mod everyday;
mod faults;
mod knobs;
mod members;
pub mod menu;
mod offer;
mod process;
mod program;
mod target;
mod transactions;
mod words;

pub use cue::Cue;
pub use everyday::WHAT_COMES;
pub(crate) use offer::idle_wait_ms;
pub use offer::{Mode, Offer};
pub(crate) use program::take_overs;
pub use target::Target;

use crate::command::{Command, ElectionType, TopicChange};
use crate::event::Event;
use crate::frame::{Term, Terms, term_of_event};
use crate::ids::{Endpoint, MessageKind};
use crate::refusal::try_commands;
use crate::words::{Noun, endpoint_name, story};
use crate::world::World;

/// What an action is, where its first command doesn't say. No logic reads a label.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    Command,
    Wait,
    /// What the timer sets off is played too.
    WaitForTimer,
    CutOff,
    CutFromCluster,
    Reconnect,
    CutUplink,
    RestoreUplink,
    /// Its label starts with the setting's name, which keeps its case.
    Setting,
    /// Ends a program, and starts it with other settings.
    Restart,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Action {
    pub kind: Kind,
    /// Who does it, or what it is done to.
    pub owner: String,
    /// The text on its button, which is next to the owner.
    pub label: String,
    pub commands: Vec<Command>,
}

impl Action {
    #[must_use]
    pub fn on(owner: &str, label: &str, commands: Vec<Command>) -> Self {
        Action { kind: Kind::Command, owner: owner.into(), label: label.into(), commands }
    }

    #[must_use]
    pub fn of_kind(self, kind: Kind) -> Self {
        Action { kind, ..self }
    }

    #[must_use]
    pub fn is_wait(&self) -> bool {
        matches!(self.kind, Kind::Wait | Kind::WaitForTimer)
    }

    fn by(client: Endpoint, label: &str, commands: Vec<Command>) -> Self {
        Action::on(&endpoint_name(client), label, commands)
    }

    /// Its button's accessible name.
    #[must_use]
    pub fn name(&self) -> String {
        if self.is_wait() { self.label.clone() } else { format!("{} ({})", self.label, self.owner) }
    }

    /// Its first command, without the topic or partition that it names.
    #[must_use]
    pub fn command(&self) -> Option<&Command> {
        self.commands.first().map(Command::unscoped)
    }

    #[must_use]
    pub fn with_names(mut self, world: &World) -> Self {
        for text in [&mut self.owner, &mut self.label] {
            world.names().resolve_in(text);
        }
        self
    }

    /// Whether the engine would refuse none of it. Waits at its end are never refused, so they aren't played.
    #[must_use]
    pub fn is_possible(&self, world: &World) -> bool {
        match self.commands.iter().rposition(|command| command.wait_ms().is_none()) {
            Some(last) => try_commands(world.clone(), &self.commands[..=last]).is_ok(),
            None => !self.commands.is_empty(),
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

/// Whether a learner who knows these terms understands the story's sentence about an event.
#[must_use]
pub fn can_tell(event: &Event, terms: Terms) -> bool {
    term_of_event(&event.kind).is_none_or(|term| terms.contains(term))
        && (terms.contains(Term::HighWatermark) || !story(event).speaks_of(Noun::HighWatermark))
}
