//! Applies a remedy to a script's statements.

use kafka_lab_sim::application::DatabaseRole;

use super::{Options, Remedy};
use crate::command::{Command, TopicChange};
use crate::ids::{BrokerId, ConsumerIndex, Endpoint, GroupIndex, Names, Offset, ProducerIndex, Tick, TopicName};
use crate::live::schedule;
use crate::scenario::{FeatureStatement, Line, Scenario, Statement, VERSION_WITHOUT_DEFAULT_TOPIC};

/// Lets the controller finish a topic's last change before the next.
const CONFIG_DELAY_MS: i64 = 1;
/// What `config` can't change, each with the brokers' default for it.
const CREATION_OPTIONS: [(&str, &str); 2] =
    [("replication.factor", "default.replication.factor"), ("partitions", "num.partitions")];

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Edit {
    /// On every such statement.
    Set(Selector, Options),
    /// A topic without a statement of its own is changed just after it was last `configured`.
    SetTopic { topic: TopicName, options: Options, configured: Option<Tick> },
    /// New lines, after the first such statement. They are text, because the parser hands out the ids of new names.
    Append { after: Selector, script: String },
    /// The last such statement.
    Replace(Selector, Box<Command>),
    /// Every such statement.
    Remove(Selector),
    /// New lines, also inside a wait.
    Schedule { at: Tick, script: String },
}

/// The statements of one kind that are about one thing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Selector {
    Cluster,
    Topic(TopicName),
    Partition(TopicName),
    /// `None` for those that name no topic.
    Config(Option<TopicName>),
    Producer(ProducerIndex),
    /// Those `send` and `traffic` statements that can have a timestamp.
    Send(ProducerIndex),
    Save(ProducerIndex),
    Consumer(ConsumerIndex),
    Process(ConsumerIndex),
    CommitOffset(ConsumerIndex),
    Seek(ConsumerIndex, Offset),
    Work(ConsumerIndex),
    ShareGroup(GroupIndex),
    Crash(Endpoint),
}

impl Selector {
    fn of(statement: &Statement) -> Option<Self> {
        match statement {
            Statement::Command(command) | Statement::WithOptions { command, .. } => Selector::of_command(command, None),
            Statement::AddPartition(new) => Some(Selector::Partition(new.id().topic)),
            Statement::Feature(FeatureStatement::ShareConsumer { id, .. }) => Some(Selector::Consumer(*id)),
            Statement::Process { consumer, .. } => Some(Selector::Process(*consumer)),
            Statement::UseDatabase { producer, role: DatabaseRole::Saves(_), .. } => Some(Selector::Save(*producer)),
            Statement::Feature(FeatureStatement::ShareGroup { group, .. }) => Some(Selector::ShareGroup(*group)),
            _ => None,
        }
    }

    fn of_command(command: &Command, topic: Option<TopicName>) -> Option<Self> {
        Some(match *command {
            Command::On { partition, ref command } => Selector::of_command(command, Some(partition.topic))?,
            Command::OnTopic { topic, ref command } => Selector::of_command(command, Some(topic))?,
            Command::Cluster(_) => Selector::Cluster,
            Command::Topic { topic, .. } => Selector::Topic(topic),
            Command::Config(_) => Selector::Config(topic),
            Command::Producer { id, .. } => Selector::Producer(id),
            Command::SendMany { producer, .. } | Command::Traffic { producer, .. } => Selector::Send(producer),
            Command::Consumer { id, .. } => Selector::Consumer(id),
            Command::CommitOffset { consumer, .. } => Selector::CommitOffset(consumer),
            Command::Seek { consumer, offset } => Selector::Seek(consumer, offset),
            Command::Work { consumer, .. } => Selector::Work(consumer),
            Command::Crash { at, .. } => Selector::Crash(at),
            _ => return None,
        })
    }
}

impl Remedy {
    /// `names` are those at the end of the run. Returns `None` if no line changes, or if a changed line is invalid.
    #[must_use]
    pub fn apply(&self, original: &Scenario, names: &Names) -> Option<Scenario> {
        let mut editor = Editor { scenario: original.clone(), names: names.clone() };
        self.edits.iter().try_for_each(|edit| editor.apply(edit))?;
        Some(editor.scenario).filter(|changed| changed.statements().ne(original.statements()))
    }
}

struct Editor {
    scenario: Scenario,
    names: Names,
}

impl Editor {
    fn apply(&mut self, edit: &Edit) -> Option<()> {
        match edit {
            Edit::Set(selector, options) => self.set(*selector, options)?,
            Edit::SetTopic { topic, options, configured } => self.set_topic(*topic, options, *configured)?,
            Edit::Append { after, script } => {
                let (index, statements) = (self.find(*after).first()? + 1, self.parse(script)?);
                self.scenario.lines.splice(index..index, statements.into_iter().map(Line::unnumbered));
            }
            Edit::Replace(selector, command) => {
                let index = self.find(*selector).pop()?;
                self.scenario.lines[index] = Line::unnumbered((**command).clone());
            }
            Edit::Remove(selector) => {
                self.scenario.lines.retain(|line| Selector::of(&line.statement) != Some(*selector))
            }
            Edit::Schedule { at, script } => {
                self.parse(script)?.iter().for_each(|statement| schedule(&mut self.scenario, *at, statement));
            }
        }
        Some(())
    }

    fn set(&mut self, selector: Selector, options: &Options) -> Option<()> {
        let length = self.scenario.lines.len();
        for index in self.find(selector) {
            // Each name that an earlier change introduced has added a statement.
            let index = index + self.scenario.lines.len() - length;
            let statements = self.scenario.amend(&self.names, &self.scenario.lines[index].statement, options)?;
            self.declare(&statements);
            self.scenario.lines.splice(index..=index, statements.into_iter().map(Line::unnumbered));
        }
        Some(())
    }

    fn set_topic(&mut self, topic: TopicName, options: &Options, configured: Option<Tick>) -> Option<()> {
        let infers_topics = self.scenario.version() >= VERSION_WITHOUT_DEFAULT_TOPIC;
        let is_default = topic == TopicName::FIRST && !infers_topics;
        let creation = if is_default { Selector::Cluster } else { Selector::Topic(topic) };
        let is_created = !self.find(creation).is_empty();
        let (name, value) = options.first()?;
        let is_placed = !self.find(Selector::Partition(topic)).is_empty();
        if is_placed && *name == "replication.factor" {
            self.add_replicas(topic, value.as_ref()?.parse().ok()?)?;
            return self.set(creation, options);
        }
        match CREATION_OPTIONS.iter().find(|(own, _)| own == name) {
            Some(_) if is_created => return self.set(creation, options),
            Some((_, default)) => return self.set(Selector::Cluster, &vec![(*default, value.clone())]),
            None => self.set(creation, options)?,
        }
        self.set(Selector::Config(Some(topic)), options)?;
        if is_default || infers_topics {
            self.set(Selector::Config(None), options)?;
        }
        let has_tools = self.scenario.statements().any(|statement| matches!(statement, Statement::External(_)));
        if let Some(at) = configured.filter(|_| has_tools || !is_created) {
            let config = Command::OnTopic { topic, command: Box::new(Command::Config(TopicChange::default())) };
            for statement in self.scenario.amend(&self.names, &config.into(), options)? {
                schedule(&mut self.scenario, at.plus_ms(CONFIG_DELAY_MS), &statement);
            }
        }
        Some(())
    }

    /// A `partition` line names its replicas, so it gets the first brokers that it lacks.
    fn add_replicas(&mut self, topic: TopicName, count: u8) -> Option<()> {
        for index in self.find(Selector::Partition(topic)) {
            let Statement::AddPartition(new) = &mut self.scenario.lines[index].statement else { return None };
            *new = new.with_replicas((1..=count).map(BrokerId), count.into()).into();
        }
        Some(())
    }

    fn find(&self, selector: Selector) -> Vec<usize> {
        let statements = self.scenario.statements().enumerate();
        statements.filter(|(_, it)| Selector::of(it) == Some(selector)).map(|(index, _)| index).collect()
    }

    fn parse(&mut self, text: &str) -> Option<Vec<Statement>> {
        let parsed = self.scenario.parse_insertion(&self.names, text);
        let statements = Vec::from_iter(parsed.scenario.statements().cloned());
        self.declare(&statements);
        parsed.problems.is_empty().then_some(statements)
    }

    fn declare(&mut self, statements: &[Statement]) {
        for statement in statements {
            if let Some(Command::Name { id, name }) = statement.as_command() {
                self.names.insert(*id, name);
            }
        }
    }
}
