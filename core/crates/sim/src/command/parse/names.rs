//! Parses clients, groups, transactional ids, links and messages, by number or by name.

use super::{Arguments, Expected, Read, read_broker, read_kind};
use crate::command::{Command, Link};
use crate::ids::names::NAMED;
use crate::ids::{
    ConsumerIndex, ControllerId, Endpoint, GroupIndex, MessageId, MessageKind, NameId, NameKind, Names, ProducerIndex,
    TopicName, TransactionalId,
};

/// The names that a line can use.
#[derive(Clone, Default)]
pub(super) struct NameScope {
    pub(super) declared: Names,
    /// When a line is inserted into a script: all of that script's names, including later ones.
    pub(super) reserved: Names,
    /// A [`Command::Name`] for each name that this line introduces.
    pub(super) introduced: Vec<Command>,
}

impl NameScope {
    fn find(&self, kind: NameKind, text: &str) -> Option<NameId> {
        let numbered = kind.number(text).filter(is_script_number).map(|index| NameId { kind, index });
        numbered.or_else(|| self.declared.find(kind, text))
    }

    fn is_free(&self, id: NameId) -> bool {
        self.declared.get(id).or(self.reserved.get(id)).is_none()
    }

    /// Finds a name's id, or gives it one: `wanted`, or the first that is free.
    fn declare(&mut self, kind: NameKind, text: &str, wanted: Option<u8>) -> Result<NameId, Expected> {
        if let Some(id) = self.find(kind, text) {
            return Ok(id);
        }
        // `crash NAME` and links don't say which kind of client they mean.
        let mut all = self.declared.iter().chain(self.reserved.iter());
        if is_client(kind) && all.any(|(id, name)| name == text && id.kind != kind && is_client(id.kind)) {
            return Err(Expected::UnusedName);
        }
        drop(all);
        if !is_valid(kind, text) {
            return Err(Expected::NewName(kind));
        }
        let free = wanted.into_iter().chain(NAMED).map(|index| NameId { kind, index }).find(|id| self.is_free(*id));
        let id = self.reserved.find(kind, text).or(free).ok_or(Expected::FewerNames)?;
        self.declared.insert(id, text);
        self.introduced.push(Command::Name { id, name: text.to_owned() });
        Ok(id)
    }

    fn endpoint(&self, text: &str) -> Option<Endpoint> {
        let controller = || text.strip_prefix('k')?.parse().ok().filter(is_script_number);
        read_broker(&self.declared, text)
            .map(Endpoint::Broker)
            .or_else(|| Some(ProducerIndex(self.find(NameKind::Producer, text)?.index).into()))
            .or_else(|| Some(ConsumerIndex(self.find(NameKind::Consumer, text)?.index).into()))
            .or_else(|| Some(ControllerId(controller()?).into()))
    }

    /// A name can contain dashes, so every dash is tried.
    fn link(&self, text: &str) -> Option<Link> {
        text.rmatch_indices('-').find_map(|(at, _)| {
            Some(Link { from: self.endpoint(text.get(..at)?)?, to: self.endpoint(text.get(at + 1..)?)? })
        })
    }

    fn message(&self, text: &str) -> Option<MessageId> {
        let (kind, rest) = text.split_once('.')?;
        let (link, count) = rest.split_once('.')?;
        let Link { from, to } = self.link(link)?;
        Some(MessageId { kind: read_kind(kind)?, from, to, count: count.parse().ok()? })
    }
}

fn is_script_number(number: &u8) -> bool {
    (1..=99).contains(number)
}

pub(super) fn is_client(kind: NameKind) -> bool {
    matches!(kind, NameKind::Producer | NameKind::Consumer)
}

fn is_valid(kind: NameKind, text: &str) -> bool {
    let is_made_of = |symbols: &str, max_length: usize| {
        (1..=max_length).contains(&text.len()) && text.chars().all(|c| c.is_ascii_alphanumeric() || symbols.contains(c))
    };
    if kind == NameKind::Topic {
        return TopicName::read(text).is_none() && TopicName::handle(text).is_some();
    }
    if !is_client(kind) {
        return is_made_of("._-:/@", 249);
    }
    let looks_numbered = text.strip_prefix(['p', 'c', 'k']).is_some_and(|digits| digits.parse::<u64>().is_ok());
    is_made_of("_-", 32) && text.starts_with(|c: char| c.is_ascii_alphabetic()) && !looks_numbered
}

fn positional<T>(rest: &mut Arguments, expected: Expected, read: impl Fn(&NameScope, &str) -> Option<T>) -> Read<T> {
    let token = rest.positional(expected)?;
    read(&rest.names, &token.text).ok_or_else(|| rest.wrong(&token, expected))
}

/// Only the command that adds a client can introduce its name, so that a typo elsewhere is an error.
fn client(rest: &mut Arguments, kind: NameKind, expected: Expected) -> Read<u8> {
    if rest.verb().is_none_or(|verb| verb.trim_start_matches("share-") != kind.word()) {
        return positional(rest, expected, |names, text| names.find(kind, text)).map(|id| id.index);
    }
    let token = match rest.positional(expected) {
        Ok(token) => token,
        Err(missing) => rest.named("client.id", Expected::Text).ok_or(missing)?,
    };
    rest.names.declare(kind, &token.text, None).map(|id| id.index).map_err(|expected| rest.wrong(&token, expected))
}

pub(crate) fn producer(rest: &mut Arguments) -> Read<ProducerIndex> {
    client(rest, NameKind::Producer, Expected::ProducerName).map(ProducerIndex)
}

pub(crate) fn consumer(rest: &mut Arguments) -> Read<ConsumerIndex> {
    client(rest, NameKind::Consumer, Expected::ConsumerName).map(ConsumerIndex)
}

/// As in `consumer=c1`.
pub(crate) fn named_consumer(rest: &mut Arguments) -> Read<ConsumerIndex> {
    let token = rest.named("consumer", Expected::ConsumerName).ok_or_else(|| rest.lacks("consumer"))?;
    let id = rest.names.find(NameKind::Consumer, &token.text);
    id.map(|id| ConsumerIndex(id.index)).ok_or_else(|| rest.wrong(&token, Expected::ConsumerName))
}

/// As in `producer=p1`.
pub(crate) fn named_producer(rest: &mut Arguments) -> Read<Option<ProducerIndex>> {
    let Some(token) = rest.named("producer", Expected::ProducerName) else { return Ok(None) };
    let id = rest.names.find(NameKind::Producer, &token.text);
    id.map(|id| Some(ProducerIndex(id.index))).ok_or_else(|| rest.wrong(&token, Expected::ProducerName))
}

/// An option whose value is a name, new or not.
pub(crate) fn name_option(rest: &mut Arguments, option: &'static str, kind: NameKind) -> Read<Option<NameId>> {
    let Some(token) = rest.named(option, Expected::NewName(kind)) else { return Ok(None) };
    rest.names.declare(kind, &token.text, None).map(Some).map_err(|expected| rest.wrong(&token, expected))
}

pub(crate) fn group(rest: &mut Arguments) -> Read<Option<GroupIndex>> {
    Ok(name_option(rest, "group", NameKind::Group)?.map(|id| GroupIndex(id.index)))
}

/// A group as a positional argument.
pub(crate) fn group_name(rest: &mut Arguments) -> Read<GroupIndex> {
    let token = rest.positional(Expected::NewName(NameKind::Group))?;
    let id = rest.names.declare(NameKind::Group, &token.text, None);
    id.map(|id| GroupIndex(id.index)).map_err(|expected| rest.wrong(&token, expected))
}

pub(crate) fn transactional_id(rest: &mut Arguments) -> Read<Option<TransactionalId>> {
    Ok(name_option(rest, "transactional.id", NameKind::TransactionalId)?.map(|id| TransactionalId(id.index)))
}

/// Declares the long topic names in a line, and replaces each with its handle.
pub(super) fn shorten_topics(verb: &str, rest: &mut Arguments) -> Read<()> {
    for index in 0..rest.tokens.len() {
        let token = &rest.tokens[index];
        let name = match token.name.as_deref() {
            None if matches!(verb, "topic" | "delete-topic") => &token.text,
            Some(option) if option == "topic" || option.ends_with(".topic") => &token.text,
            name if name.unwrap_or(verb) == "partition" => token.text.rsplit_once('-').map_or("", |(topic, _)| topic),
            _ => continue,
        };
        if let Some(handle) = TopicName::handle(name).filter(|handle| handle.as_str() != name) {
            if rest.names.declared.topic(handle).is_none() {
                let declared = rest.names.declare(NameKind::Topic, name, None);
                declared.map_err(|expected| rest.wrong(token, expected))?;
            }
            let length = name.len();
            rest.tokens[index].text.replace_range(..length, handle.as_str());
        }
    }
    Ok(())
}

/// The `name` command.
pub(super) fn declaration(rest: &mut Arguments) -> Read<Command> {
    let kind = rest.word(NameKind::WORDS, NameKind::read)?;
    let token = rest.positional(Expected::Text)?;
    let index = NAMED.start() - 1 + rest.needed_number::<u8>("order", 1, 99)?;
    let id = rest.names.declare(kind, &token.text, Some(index)).map_err(|expected| rest.wrong(&token, expected))?;
    rest.names.introduced.clear();
    if id.index != index {
        return Err(rest.wrong(&token, Expected::UnusedName));
    }
    Ok(Command::Name { id, name: token.text })
}

pub(super) fn process(rest: &mut Arguments) -> Read<Endpoint> {
    positional(rest, Expected::ProcessName, NameScope::endpoint)
}

/// A broker, a controller, or a member of a group.
pub(super) fn machine(rest: &mut Arguments) -> Read<Endpoint> {
    positional(rest, Expected::MachineName, |names, text| {
        names.endpoint(text).filter(|end| !matches!(end, Endpoint::Producer(_)))
    })
}

pub(super) fn link(rest: &mut Arguments) -> Read<Link> {
    positional(rest, Expected::LinkName, NameScope::link)
}

pub(super) fn message(rest: &mut Arguments) -> Read<MessageId> {
    positional(rest, Expected::MessageName, NameScope::message)
}

/// Takes a message without its count, as in `fetch.2-1`, if that is the next argument.
pub(super) fn oldest_message(rest: &mut Arguments) -> Option<(MessageKind, Link)> {
    let (kind, link) = rest.tokens.first().filter(|token| token.name.is_none())?.text.split_once('.')?;
    let found = (read_kind(kind)?, rest.names.link(link)?);
    rest.tokens.remove(0);
    Some(found)
}
