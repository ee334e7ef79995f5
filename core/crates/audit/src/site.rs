//! Where and how a file spells a setting, so that a fix can use the same syntax.

use crate::note::Place;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Syntax {
    Properties,
    /// Properties in a log, which have to be changed somewhere else.
    Logged,
    Yaml,
    Json,
    Hcl,
    /// Compose's `- NAME=value`.
    VariableList,
    /// Kubernetes' list of names and values.
    NameValue,
    /// `--name value`.
    Flag,
    /// `name=value` after this flag.
    After(&'static str),
    /// `topic:partitions:replicas`.
    TopicList,
    ComposeMount,
    PodMount,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Site {
    pub place: Place,
    /// The setting goes beside what is at `place`, instead of replacing it.
    pub is_new: bool,
    /// A key that has to be written around the setting.
    pub parent: Option<&'static str>,
    /// The topic whose command has it, since several commands can share a line.
    pub topic: Option<String>,
    pub syntax: Syntax,
    pub key: String,
    pub quotes_value: bool,
    /// The start of a placeholder whose fallback is the value, such as `${ACKS:-`. A fix only changes the fallback.
    pub placeholder: Option<String>,
}

/// `min.insync.replicas` as `MIN_INSYNC_REPLICAS`.
pub(crate) fn variable_name(setting: &str) -> String {
    setting.to_ascii_uppercase().replace(['.', '-'], "_")
}

impl Site {
    pub(crate) fn existing(key: &str, syntax: Syntax, place: Place) -> Site {
        let key = key.to_owned();
        Site { place, is_new: false, parent: None, topic: None, syntax, key, quotes_value: false, placeholder: None }
    }

    pub(crate) fn vacant(key: &str, syntax: Syntax, place: Place) -> Site {
        Site { is_new: true, ..Site::existing(key, syntax, place) }
    }

    pub(crate) fn with_key(&self, key: &str) -> Site {
        Site { key: key.to_owned(), placeholder: None, ..self.clone() }
    }

    /// Spells the setting `other` the way that this site spells `name`. The key may have a prefix, or be nested.
    pub(crate) fn sibling(&self, name: &str, other: &str) -> Option<Site> {
        const MAX_KEY_BYTES: usize = 200;
        let key = Some(self.key.as_str()).filter(|key| key.len() <= MAX_KEY_BYTES && !key.contains('['))?;
        let (prefix, other) = match name.strip_suffix(&dotted(key)) {
            Some(outer) => ("", other.strip_prefix(outer)?),
            None => {
                let mut splits = key.match_indices(['.', '_']).map(|(index, _)| key.split_at(index + 1));
                (splits.find(|(_, rest)| dotted(rest) == name)?.0, other)
            }
        };
        let other = if key.contains(char::is_lowercase) { other.to_owned() } else { variable_name(other) };
        Some(Site { is_new: true, ..self.with_key(&format!("{prefix}{other}")) })
    }

    pub(crate) fn render(&self, value: &str) -> String {
        let key = &self.key;
        let is_variable = !key.contains(char::is_lowercase);
        let needs_quotes = value.parse::<u32>().is_err() && (self.syntax != Syntax::Yaml || is_variable);
        let value = &self.placeholder.as_ref().map_or(value.to_owned(), |start| format!("{start}{value}}}"));
        let scalar = if self.quotes_value || needs_quotes { format!("\"{value}\"") } else { value.to_owned() };
        match self.syntax {
            Syntax::Properties | Syntax::Logged => format!("{key}={value}"),
            Syntax::Yaml => format!("{key}: {scalar}"),
            Syntax::Json => format!("\"{key}\": {scalar}"),
            Syntax::Hcl if key.contains('.') => format!("\"{key}\" = \"{value}\""),
            Syntax::Hcl => format!("{key} = {scalar}"),
            Syntax::VariableList => format!("- {key}={value}"),
            Syntax::NameValue => format!("- {{name: {key}, value: \"{value}\"}}"),
            Syntax::Flag => format!("{key} {value}"),
            Syntax::After(flag) => format!("{flag} {key}={value}"),
            Syntax::TopicList => format!("{key}:{value}"),
            Syntax::ComposeMount => format!("- {key}:{value}"),
            Syntax::PodMount => format!("- {{name: {key}, mountPath: {value}}}"),
        }
    }

    /// Joins rendered settings that go in the same place.
    pub(crate) fn block(&self, lines: &[String]) -> String {
        let body = lines.join(match self.syntax {
            Syntax::Json => ",\n",
            Syntax::Flag | Syntax::After(_) => " ",
            _ => "\n",
        });
        let Some(parent) = self.parent else { return body };
        let body = body.replace('\n', "\n  ");
        match self.syntax {
            Syntax::Json => format!("\"{parent}\": {{\n  {body}\n}}"),
            Syntax::Hcl => format!("{parent} = {{\n  {body}\n}}"),
            Syntax::Properties => format!("{parent}: |\n  {body}"),
            _ => format!("{parent}:\n  {body}"),
        }
    }
}

/// Lower-case words joined by dots, whether they were written as `aB`, `A_B`, `a-b` or `a[b]`.
pub(crate) fn dotted(text: &str) -> String {
    let (mut result, mut previous) = (String::with_capacity(text.len()), ' ');
    for c in text.chars() {
        if c.is_alphanumeric() {
            let starts_word = !previous.is_alphanumeric() || (previous.is_lowercase() && c.is_uppercase());
            result.extend((starts_word && !result.is_empty()).then_some('.'));
            result.push(c.to_ascii_lowercase());
        }
        previous = c;
    }
    result
}
