//! A lesson's display labels, such as "checkout" for `p1`. Scripts, links and saved work keep the ids.

use std::collections::BTreeMap;
use std::fmt::Display;

use crate::command::{Command, Keys};
use crate::narration::{Sentence, Span, sentence_case};
use crate::timeline::Run;

/// A label already says what kind of thing it names.
const KINDS: [&str; 3] = ["producer ", "consumer ", "controller "];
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
        for command in run.executed().iter().filter_map(|it| it.line.statement.unscoped()) {
            for member in &mut members {
                member.is_ambiguous |= sends_word(command, &member.id);
            }
        }
        Cast { members }
    }

    #[must_use]
    pub fn label_of(&self, id: &str) -> Option<&str> {
        self.members.iter().find(|member| member.id == id).map(|member| member.label.as_str())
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
        let mut out = String::with_capacity(text.len());
        for piece in text.split_inclusive(is_separator) {
            let (word, separator) = piece.split_at(piece.trim_end_matches(is_separator).len());
            let Some(member) = self.members.iter().find(|it| !it.is_ambiguous && it.id.eq_ignore_ascii_case(word))
            else {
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
            out += separator;
        }
        out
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
            if let Some(member) = matches.max_by_key(|it| it.label.len()) {
                out += &member.id;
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
    use crate::scenario::Scenario;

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
        let cast = shop().for_run(&Scenario::parse(script).scenario.play());
        assert_eq!(cast.label("p1 sends c1 to t1"), "checkout sends c1 to t1");
        assert_eq!(cast.name("c1"), "packing 1");
    }

    #[test]
    fn labels_are_unique_and_belong_to_ids() {
        assert!(cast(&[("p1", "a"), ("p2", "a")]).is_err() && cast(&[("shop", "a")]).is_err());
    }
}
