//! Commands that name a broker by its role, as in `crash leader(orders-0)`, or that a fault rule runs.
//!
//! They are checked when the script is read, but kept as text and parsed again when they run. Only then is it known
//! which broker has the role, and which handle an external client has.

use super::line::Token;
use super::{Arguments, Expected, Parser, Problem, Read};
use crate::command::print::Value;
use crate::command::words::WORDS;
use crate::command::{Command, MAX_BROKERS};
use crate::ids::{BrokerId, NameKind, Names, PartitionId, TopicName};
use std::fmt;

const ROLE: Expected =
    Expected::Rule("a role such as leader(orders-0), coordinator(GROUP) or transaction-coordinator(TRANSACTIONAL_ID)");
/// They take no time and add no work, so a rule can't make a run unbounded.
#[rustfmt::skip]
const IN_RULES: &[&str] = &[
    "crash", "fence", "stop", "start", "freeze", "thaw", "wipe", "sync", "slow-disk", "fill-disk", "free-disk", "cut",
    "heal", "hold", "release", "disconnect", "drop-next", "link", "network", "elect", "reassign", "config",
    "delete-records", "delete-topic", "remote-store", "close", "restart", "release-fault", "clear-fault",
];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum BrokerRole<'a> {
    Leader(PartitionId),
    GroupCoordinator(&'a str),
    TransactionCoordinator(&'a str),
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct DeferredCommand {
    word: &'static str,
    /// The whole line, in one spelling.
    text: String,
}

impl fmt::Display for DeferredCommand {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text)
    }
}

impl DeferredCommand {
    fn of(rest: &Arguments) -> Option<Self> {
        let word = *WORDS.iter().find(|word| Some(**word) == rest.verb().as_deref())?;
        let print = |Token { name, text, quoted, .. }: &Token| {
            let text = if *quoted { Value(Some(text)).to_string() } else { text.clone() };
            name.as_ref().map_or_else(|| format!(" {text}"), |name| format!(" {name}={text}"))
        };
        Some(DeferredCommand { word, text: rest.tokens.iter().map(print).fold(word.to_owned(), |all, it| all + &it) })
    }

    pub(crate) fn word(&self) -> &'static str {
        self.word
    }

    /// The commands that it stands for now. `None` if it is no longer valid, such as for a client that has left.
    pub(crate) fn resolve<E>(
        &self,
        names: &Names,
        locate: impl Fn(BrokerRole<'_>) -> Result<BrokerId, E>,
    ) -> Result<Option<Vec<Command>>, E> {
        let Ok(mut rest) = Arguments::new(&self.text, 1) else { return Ok(None) };
        for token in rest.tokens.iter_mut().filter(|token| token.name.is_none()) {
            while let Some((range, Some(role))) = find_role(&token.text) {
                let broker = names.resolve(locate(role)?);
                token.text.replace_range(range, &broker);
            }
        }
        Ok(DeferredCommand::of(&rest).and_then(|command| command.parse(names).ok()))
    }

    fn parse(&self, names: &Names) -> Result<Vec<Command>, Problem> {
        let parsed = Parser::with_names(names).parse(&self.text);
        let commands = parsed.script.lines.into_iter().map(|line| line.command);
        parsed.problems.into_iter().next().map_or_else(|| Ok(commands.collect()), Err)
    }
}

/// Where the first role is in a word. The role is `None` if it is malformed.
fn find_role(text: &str) -> Option<(std::ops::Range<usize>, Option<BrokerRole<'_>>)> {
    let found =
        ["leader(", "coordinator(", "transaction-coordinator("].map(|opening| Some((text.find(opening)?, opening)));
    let (start, opening) = found.into_iter().flatten().min()?;
    let Some((name, _)) = text[start + opening.len()..].split_once(')') else { return Some((start..text.len(), None)) };
    let role = match opening {
        _ if name.is_empty() => None,
        "leader(" => name.rsplit_once('-').and_then(|(topic, index)| {
            Some(BrokerRole::Leader(PartitionId { topic: TopicName::handle(topic)?, index: index.parse().ok()? }))
        }),
        "coordinator(" => Some(BrokerRole::GroupCoordinator(name)),
        _ => Some(BrokerRole::TransactionCoordinator(name)),
    };
    Some((start..start + opening.len() + name.len() + 1, role))
}

/// If the line names any roles, returns it and puts stand-ins in their place, so that the rest can be checked.
pub(super) fn take_roles(verb: &str, rest: &mut Arguments) -> Read<Option<DeferredCommand>> {
    let has_role = |token: &Token| token.name.is_none() && find_role(&token.text).is_some();
    if matches!(verb, "mark" | "name") || !rest.tokens.iter().any(has_role) {
        return Ok(None);
    }
    let command = DeferredCommand::of(rest);
    let named = rest.names.declared.iter().filter(|(id, _)| id.kind == NameKind::Broker);
    let mut stand_ins: Vec<_> = named.map(|(_, name)| name.to_owned()).collect();
    if stand_ins.is_empty() {
        stand_ins.extend((1..=MAX_BROKERS).map(|number| number.to_string()));
    }
    for index in 0..rest.tokens.len() {
        while has_role(&rest.tokens[index]) {
            let token = &rest.tokens[index];
            let (Some((range, Some(_))), Some(stand_in)) = (find_role(&token.text), stand_ins.pop()) else {
                return Err(rest.wrong(token, ROLE));
            };
            rest.tokens[index].replace(range, &stand_in);
        }
    }
    Ok(command)
}

/// An option whose value is script lines, separated by `;`.
pub(crate) fn deferred_commands(rest: &mut Arguments, option: &'static str) -> Read<Option<Vec<DeferredCommand>>> {
    let Some(token) = rest.named(option, Expected::Text) else { return Ok(None) };
    let at_option = |Problem { found, expected, .. }| Box::new(Problem { found, ..*rest.wrong(&token, expected) });
    let mut commands = Vec::new();
    for line in token.text.split([';', '\n']).filter(|line| !line.trim().is_empty()) {
        let arguments = Arguments::new(line, 1).map_err(|problem| at_option(*problem))?;
        let command = DeferredCommand::of(&arguments).filter(|command| IN_RULES.contains(&command.word));
        let command = command.ok_or_else(|| at_option(*arguments.problem_at_verb(Expected::OneOf(IN_RULES))))?;
        command.parse(&rest.names.declared).map_err(at_option)?;
        commands.push(command);
    }
    if commands.is_empty() { Err(rest.wrong(&token, Expected::OneOf(IN_RULES))) } else { Ok(Some(commands)) }
}
