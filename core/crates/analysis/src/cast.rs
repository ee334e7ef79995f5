//! A lesson's display labels, such as "checkout" for `p1`. Scripts, links and saved work keep the ids.

use std::collections::BTreeMap;
use std::fmt::Display;

use crate::command::{Command, Keys};
use crate::narration::{Sentence, Span, sentence_case};
use crate::queries::writes_changelog;
use crate::timeline::Run;
use crate::world::World;

/// A label already says what kind of thing it names.
const KINDS: [&str; 3] = ["producer ", "consumer ", "controller "];
const BROKER: &str = "broker ";
/// The options whose value is an id.
const ID_OPTIONS: [&str; 7] = ["topic", "partition", "consumer", "producer", "group", "group.id", "transactional.id"];

#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Cast {
    members: Vec<Member>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
struct Member {
    /// An id, or any other name that has been replaced, such as "broker 1".
    id: String,
    label: String,
    /// A record's key or value reads like this id, so running text is left alone.
    is_ambiguous: bool,
}

fn is_separator(letter: char) -> bool {
    !letter.is_alphanumeric() && letter != '_'
}

fn starts_sentence(before: &str) -> bool {
    before.ends_with(". ") || before.ends_with('\n')
}

impl Cast {
    /// # Errors
    /// An entry whose id isn't a letter and a number, or whose label is empty or used twice.
    pub fn new(labels: &BTreeMap<String, String>) -> Result<Cast, String> {
        let member = |(id, label): (&String, &String)| {
            if id.strip_prefix(['p', 'c', 'k', 't', 'g', 'x']).is_none_or(|number| number.parse::<u8>().is_err()) {
                return Err(format!("`{id}` isn't an id such as p1, c1, k1, t1, g1 or x1"));
            }
            if label.is_empty() || labels.values().filter(|other| *other == label).count() > 1 {
                return Err(format!("`{id}` needs a label of its own"));
            }
            Ok(Member { id: id.clone(), label: label.clone(), is_ambiguous: false })
        };
        Ok(Cast { members: labels.iter().map(member).collect::<Result<_, _>>()? })
    }

    /// Replaces a name wherever it is read. It may be an id, a label, a script's own name or a broker, as in
    /// "broker 1".
    pub fn rename(&mut self, old: &str, new: &str) {
        for member in self.members.iter_mut().filter(|member| member.label == old || member.id == old) {
            new.clone_into(&mut member.label);
        }
        if self.label_of(old).is_none() {
            self.members.push(Member { id: old.to_owned(), label: new.to_owned(), is_ambiguous: false });
        }
    }

    /// Gives way to a run's own names, keys and values.
    #[must_use]
    pub fn for_run(&self, run: &Run) -> Cast {
        let (mut members, world) = (self.members.clone(), run.end());
        if members.is_empty() {
            return Cast::default();
        }
        let topics = world.user_topics();
        let names = || world.names().iter().map(|(_, name)| name).chain(topics.iter().map(|topic| topic.as_str()));
        members.retain(|member| names().all(|name| name != member.label));
        let mut cast = Cast { members }.with_programs(world);
        for command in run.executed().iter().map(|it| it.line.command.unscoped()) {
            for member in &mut cast.members {
                member.is_ambiguous |= sends_word(command, &member.id);
            }
        }
        cast
    }

    /// Gives one name to both halves of each program that reads and writes: its producer's label, or its consumer's
    /// name if it keeps a count. The label that this covers still works in a command.
    #[must_use]
    pub fn with_programs(mut self, world: &World) -> Cast {
        for producer in world.producers.keys().copied() {
            let Some(consumer) = world.handler_with(producer) else { continue };
            let (reader, writer) = (world.names().resolve(consumer), world.names().resolve(producer));
            if writes_changelog(world, producer) {
                let label = self.name(&reader);
                self.members.push(Member { id: writer, label, is_ambiguous: false });
            } else if let Some(label) = self.label_of(&writer).map(str::to_owned) {
                self.members.push(Member { id: reader, label, is_ambiguous: false });
            }
        }
        self
    }

    /// Of several, the last.
    #[must_use]
    pub fn label_of(&self, id: &str) -> Option<&str> {
        self.members.iter().rfind(|member| member.id == id).map(|member| member.label.as_str())
    }

    #[must_use]
    pub fn names_brokers(&self) -> bool {
        self.members.iter().any(|member| member.id.starts_with(BROKER))
    }

    /// A machine's name, which is never a record's text.
    pub fn name(&self, id: &str) -> String {
        self.label_of(id).map_or_else(|| self.label(id), str::to_owned)
    }

    /// Replaces the ids in a text: "Producer p1 waits" becomes "Checkout waits".
    pub fn label(&self, text: impl Display) -> String {
        self.replace(text.to_string(), false)
    }

    /// The same for a text that begins a sentence.
    pub fn caption(&self, text: impl Display) -> String {
        self.replace(text.to_string(), true)
    }

    #[must_use]
    pub fn sentence(&self, mut sentence: Sentence) -> Sentence {
        let mut is_first = true;
        for Span::Plain(text) | Span::Noun(_, text) in &mut sentence.spans {
            *text = self.replace(std::mem::take(text), is_first);
            is_first = starts_sentence(text) || is_first && text.is_empty();
        }
        sentence
    }

    fn replace(&self, text: String, is_sentence: bool) -> String {
        if self.members.is_empty() {
            return text;
        }
        let text = if self.names_brokers() { one_by_one(&text) } else { text };
        let (mut out, mut rest) = (String::with_capacity(text.len()), text.as_str());
        while let Some(piece) = rest.split_inclusive(is_separator).next() {
            let member = self.member_at(rest);
            let (word, after) = rest.split_at(member.map_or(piece.len(), |member| member.id.len()));
            rest = after;
            let Some(member) = member else {
                out += piece;
                continue;
            };
            let kind = KINDS.iter().find_map(|kind| {
                let start = out.len().checked_sub(kind.len())?;
                out.get(start..)?.eq_ignore_ascii_case(kind).then_some(start)
            });
            let replaced = out.split_off(kind.unwrap_or(out.len())) + word;
            let is_capital = replaced.starts_with(|it: char| it.is_ascii_uppercase())
                || starts_sentence(&out)
                || is_sentence && out.is_empty();
            out += &if is_capital { sentence_case(member.label.clone()) } else { member.label.clone() };
        }
        out
    }

    /// The member whose id the text starts with. A label that extends its id, as "billing team" does, has already been
    /// replaced.
    fn member_at(&self, text: &str) -> Option<&Member> {
        let named = self.members.iter().filter(|it| !it.is_ambiguous && starts_with_words(text, &it.id));
        named
            .max_by_key(|it| it.id.len())
            .filter(|it| it.label.len() <= it.id.len() || !starts_with_words(text, &it.label))
    }

    /// A command line with ids for its labels. "packing 1" may also be typed as `packing-1`. Keys and values stay.
    #[must_use]
    pub fn to_ids(&self, line: &str) -> String {
        let (mut out, mut rest, mut is_quoted) = (String::new(), line, false);
        while let Some(letter) = rest.chars().next() {
            let (before, word) = out.trim_start().rsplit_once(' ').unwrap_or_default();
            let takes_id = match word.split_once('=') {
                Some((option, value)) => value.is_empty() && ID_OPTIONS.contains(&option),
                None => !before.is_empty() && (word.is_empty() || word.ends_with('-')),
            };
            let matches = self.members.iter().filter(|it| takes_id && !is_quoted && starts_with_label(rest, &it.label));
            // An id comes before the names that it had.
            if let Some(member) = matches.rev().max_by_key(|it| it.label.len()) {
                out += member.id.trim_start_matches(BROKER);
                rest = &rest[member.label.len()..];
            } else {
                is_quoted ^= letter == '"' && !out.ends_with('\\');
                out.push(letter);
                rest = &rest[letter.len_utf8()..];
            }
        }
        out
    }
}

fn starts_with_words(text: &str, words: &str) -> bool {
    text.split_at_checked(words.len())
        .is_some_and(|(head, tail)| head.eq_ignore_ascii_case(words) && tail.chars().next().is_none_or(is_separator))
}

/// "Brokers 2 and 3" becomes "Broker 2 and broker 3", so that each can get its name.
fn one_by_one(text: &str) -> String {
    let is_number = |word: &str| word.starts_with(|letter: char| letter.is_ascii_digit());
    let (mut words, mut out, mut is_in_list) = (text.split(' ').peekable(), Vec::new(), false);
    while let Some(word) = words.next() {
        let leads_to_number = words.peek().is_some_and(|next| is_number(next));
        // "Brokers 1 to 3" is about their numbers.
        if word.eq_ignore_ascii_case("brokers") && leads_to_number && words.clone().nth(1) != Some("to") {
            out.push(&word[..word.len() - 1]);
            is_in_list = true;
            continue;
        }
        out.push(word);
        let is_joining = word == "and" || word == "or" || is_number(word) && word.ends_with(',');
        if is_in_list && is_joining && leads_to_number {
            out.push(BROKER.trim_end());
        }
        is_in_list &= is_joining || word.bytes().all(|byte| byte.is_ascii_digit());
    }
    out.join(" ")
}

fn starts_with_label(text: &str, label: &str) -> bool {
    text.split_at_checked(label.len()).is_some_and(|(head, tail)| {
        head.replace(' ', "-").eq_ignore_ascii_case(&label.replace(' ', "-"))
            && (tail.is_empty() || tail.starts_with([' ', '-']))
    })
}

fn sends_word(command: &Command, word: &str) -> bool {
    let has_it = |text: &Option<String>| {
        text.iter().flat_map(|text| text.split(is_separator)).any(|other| other.eq_ignore_ascii_case(word))
    };
    match command {
        Command::Send { key, value, .. } => has_it(key) || has_it(value),
        Command::SendMany { records, .. } | Command::Traffic { records, .. } => match &records.keys {
            Keys::Fixed(key) => has_it(key),
            // Random keys are k1, k2 and so on.
            _ => word.starts_with('k'),
        },
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::command::Script;

    fn cast(entries: &[(&str, &str)]) -> Result<Cast, String> {
        Cast::new(&entries.iter().map(|(id, label)| ((*id).into(), (*label).into())).collect())
    }

    fn shop() -> Cast {
        cast(&[("p1", "checkout"), ("c1", "packing 1"), ("g1", "packing"), ("t1", "orders")]).unwrap()
    }

    #[test]
    fn a_label_replaces_an_id_and_its_kind() {
        assert_eq!(shop().label("Producer p1 waits. c1’s t1-0"), "Checkout waits. Packing 1’s orders-0");
        assert_eq!(shop().label("p1, p10, ép1 and consumer c2"), "checkout, p10, ép1 and consumer c2");
        assert_eq!(shop().caption("p1 waits"), "Checkout waits");
    }

    #[test]
    fn a_command_takes_labels_wherever_it_takes_ids() {
        for (typed, meant) in [
            (
                "send Checkout topic=orders key=checkout value=\"a packing 1\"",
                "send p1 topic=t1 key=checkout value=\"a packing 1\"",
            ),
            ("consumer packing-1 group=packing partition=orders-0", "consumer c1 group=g1 partition=t1-0"),
            ("cut 1-packing 1", "cut 1-c1"),
            ("cut checkout-1", "cut p1-1"),
            ("crash p1", "crash p1"),
        ] {
            assert_eq!(shop().to_ids(typed), meant);
        }
    }

    #[test]
    fn a_runs_own_keys_and_names_stay() {
        let script = "version 4\ncluster brokers=1\ntopic orders partitions=1\nwait 200\nproducer p1\nsend p1 key=c1";
        let cast = shop().for_run(&Run::play(&Script::parse(script).script));
        assert_eq!(cast.label("p1 sends c1 to t1"), "checkout sends c1 to t1");
        assert_eq!(cast.name("c1"), "packing 1");
    }

    #[test]
    fn a_program_that_reads_and_writes_has_one_name() {
        let script = "version 4\ncluster brokers=1\ntopic in\ntopic out\nwait 200\nproducer p1\nconsumer c1 topic=in\n\
            process c1 producer=p1 output.topic=out";
        let labels = cast(&[("p1", "billing"), ("c1", "reader")]).unwrap();
        let cast = labels.for_run(&Run::play(&Script::parse(script).script));
        assert_eq!(cast.label("Consumer c1 is down, and so is p1"), "Billing is down, and so is billing");
        assert_eq!([cast.to_ids("send billing"), cast.to_ids("poll reader")], ["send p1", "poll c1"]);
    }

    #[test]
    fn an_author_renames_brokers_and_labels_in_text_and_in_commands() {
        let mut cast = shop();
        for (old, new) in [("broker 1", "London"), ("broker 3", "Paris"), ("checkout", "checkout app")] {
            cast.rename(old, new);
        }
        let once = cast.caption("Brokers 1, 2 and 3 wait for 2 records. Broker 10 and broker 3's p1. Checkout fails.");
        assert_eq!(
            once,
            "London, broker 2 and Paris wait for 2 records. Broker 10 and Paris's checkout app. Checkout app fails."
        );
        assert_eq!(cast.caption(&once), once);
        assert_eq!(cast.label("it has brokers 1 to 3"), "it has brokers 1 to 3");
        assert_eq!(cast.to_ids("cut London-paris"), "cut 1-3");
        assert_eq!(cast.to_ids("send checkout app key=London"), "send p1 key=London");
    }

    #[test]
    fn labels_are_unique_and_belong_to_ids() {
        assert!(cast(&[("p1", "a"), ("p2", "a")]).is_err() && cast(&[("shop", "a")]).is_err());
    }
}
