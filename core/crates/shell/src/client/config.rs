//! A client's validated properties.

use crate::failure::{Exception, Outcome};
use crate::process::Process;
use kafka_lab_model::settings::{SETTINGS, Scope};
use kafka_lab_sim::client::admin::parse_config;
use std::collections::BTreeMap;

pub(crate) type Properties = BTreeMap<String, String>;

const COMMON: [&str; 5] =
    ["bootstrap.servers", "client.id", "request.timeout.ms", "retry.backoff.ms", "retry.backoff.max.ms"];

pub(crate) struct Config {
    /// What the log calls this kind of client.
    pub role: &'static str,
    values: Properties,
}

impl Config {
    /// Reports every property that the client won't act on.
    pub(super) fn new(
        process: &Process,
        role: &'static str,
        scope: Scope,
        supported: &[&str],
        given: &Properties,
    ) -> Outcome<Self> {
        let defaults = SETTINGS.iter().filter(|it| it.scope == scope && !it.default.starts_with('('));
        // The table separates the items of a list with semicolons.
        let mut values: Properties = defaults.map(|it| (it.name.to_owned(), it.default.replace(';', ","))).collect();
        values.insert("security.protocol".into(), "PLAINTEXT".into());
        for (name, text) in given {
            if COMMON.iter().chain(supported).any(|it| it == name) {
                let value = parse_config(scope, name, text).unwrap_or_else(|| Ok(text.clone()));
                values.insert(name.clone(), value.map_err(Exception::config)?);
            } else if values.get(name) != Some(text) {
                process.note(&format!("The lab doesn't support the property {name}, so it has no effect."));
            }
        }
        Ok(Config { role, values })
    }

    pub(super) fn optional(&self, name: &str) -> Option<String> {
        self.values.get(name).cloned()
    }

    pub(super) fn rack(&self) -> Option<String> {
        self.optional("client.rack").filter(|rack| !rack.is_empty())
    }

    pub(super) fn text(&self, name: &str) -> &str {
        self.values.get(name).map_or("", String::as_str)
    }

    pub(super) fn number(&self, name: &str) -> i64 {
        self.text(name).parse().unwrap_or(0)
    }

    pub(super) fn int(&self, name: &str) -> i32 {
        self.text(name).parse().unwrap_or(0)
    }

    pub(super) fn is_on(&self, name: &str) -> bool {
        self.text(name) == "true"
    }
}
