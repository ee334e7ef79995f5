//! Placeholders such as `${NAME:fallback}`. One with neither a value nor a fallback is unknown.

use std::sync::Arc;

use crate::facts::Fact;
use crate::platform::UNKNOWN;
use crate::site::Site;

/// Bounds the work on placeholders that refer to each other.
const MAX_EXPANSIONS: usize = 32;
const MAX_VALUE_BYTES: usize = 1_000;

/// `${ACKS:-1}` falls back to -1 in Spring, but to 1 in a shell or in Compose.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Syntax {
    Spring,
    Shell,
    /// The shell's if there is a `:-`, and otherwise Spring's.
    Any,
}

pub(super) fn resolve<'a>(fact: &Fact, syntax: Syntax, lookup: &dyn Fn(&str) -> Option<&'a Fact>) -> Fact {
    let mut fact = fact.clone();
    for _ in 0..MAX_EXPANSIONS {
        // The last placeholder can't have another inside it.
        let Some((before, rest)) = fact.value.rsplit_once("${") else { break };
        let Some((inside, after)) = rest.split_once('}') else { break };
        let split = match syntax {
            Syntax::Spring => inside.split_once(':'),
            Syntax::Shell if inside.contains(":?") => None,
            Syntax::Shell => inside.split_once('-'),
            // Kafka's config providers are written `${file:path:key}`.
            Syntax::Any if ["env:", "file:", "dir"].iter().any(|it| inside.starts_with(it)) => None,
            Syntax::Any => inside.split_once(":-").or_else(|| inside.split_once(':')),
        };
        let name = split.map_or(inside, |(name, _)| name).trim_end_matches(':');
        let is_secret = ["password", "secret", "token"].iter().any(|word| name.to_ascii_lowercase().contains(word));
        let value = match (lookup(name), split) {
            _ if is_secret => UNKNOWN,
            (Some(found), _) if found.value.len() > MAX_VALUE_BYTES => UNKNOWN,
            (Some(found), _) => found.value.as_str(),
            (None, Some((_, fallback))) => {
                fact.remark = Some("a fallback, which the environment can override");
                if before.is_empty() && after.is_empty() {
                    let placeholder = Some(format!("${{{}", &inside[..inside.len() - fallback.len()]));
                    fact.site = fact.site.as_deref().map(|site| Arc::new(Site { placeholder, ..site.clone() }));
                }
                fallback.trim()
            }
            (None, None) => UNKNOWN,
        };
        fact.value = [before, value, after].concat();
    }
    fact
}
