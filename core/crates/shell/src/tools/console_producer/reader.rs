//! Splits a line into headers, a key and a value (Kafka: `LineMessageReader`).

use crate::client::config::Properties;
use crate::failure::Exception;
use crate::process::Process;
use kafka_lab_model::bytes::{Bytes, Header, Record};
use kafka_lab_model::ids::{Offset, Tick};

const SEPARATORS: [(&str, &str); 4] =
    [("headers.delimiter", "\t"), ("headers.separator", ","), ("headers.key.separator", ":"), ("key.separator", "\t")];
const OTHERS: [&str; 4] = ["parse.key", "parse.headers", "ignore.error", "null.marker"];

pub(super) struct LineReader {
    properties: Properties,
    line_number: u64,
}

fn invalid<T>(message: String) -> Result<T, Exception> {
    Err(Exception::kafka("common.KafkaException", message))
}

impl LineReader {
    pub(super) fn new(process: &Process, mut properties: Properties) -> Result<Self, Exception> {
        let names @ [delimiter, separator, key_separator, _] = SEPARATORS.map(|(name, _)| name);
        for name in properties.keys().filter(|name| !names.iter().chain(&OTHERS).any(|known| known == name)) {
            process.note(&format!(
                "{name} isn't a reader property, so Kafka ignores it. Did you mean --command-property?"
            ));
        }
        for (name, default) in SEPARATORS {
            properties.entry(name.into()).or_insert(default.into());
        }
        let distinct = [(delimiter, separator), (delimiter, key_separator), (separator, key_separator)];
        for (one, other) in distinct.into_iter().chain(names.map(|name| ("null.marker", name))) {
            if properties.get(one) == properties.get(other) {
                return invalid(format!("{one} and {other} may not be equal"));
            }
        }
        Ok(LineReader { properties, line_number: 0 })
    }

    fn is_on(&self, name: &str) -> bool {
        self.properties.get(name).is_some_and(|value| value.trim().eq_ignore_ascii_case("true"))
    }

    fn bytes(&self, text: &str) -> Option<Bytes> {
        self.properties.get("null.marker").is_none_or(|marker| marker != text).then(|| text.to_owned().into())
    }

    pub(super) fn parse(&mut self, line: &str, now: Tick) -> Result<Record, Exception> {
        self.line_number += 1;
        let (mut rest, number) = (line, self.line_number);
        let mut take = |switch, separator: &str| match rest.split_once(&self.properties[separator]) {
            _ if !self.is_on(switch) => Ok(None),
            Some((field, after)) => {
                rest = after;
                Ok(Some(field))
            }
            None if self.is_on("ignore.error") => Ok(None),
            None => invalid(format!("No {} found on line number {number}: '{line}'", separator.replace('.', " "))),
        };
        let (headers, key) = (take("parse.headers", "headers.delimiter")?, take("parse.key", "key.separator")?);
        let mut record = Record::new(Offset::ZERO, now.0, key.and_then(|key| self.bytes(key)), self.bytes(rest));
        let headers = headers.filter(|headers| self.bytes(headers).is_some());
        for pair in headers.into_iter().flat_map(|headers| headers.split(&self.properties["headers.separator"])) {
            let (name, value) = match pair.split_once(&self.properties["headers.key.separator"]) {
                Some((name, value)) => (name, self.bytes(value)),
                None if self.is_on("ignore.error") => (pair, None),
                None => {
                    return invalid(format!("No header key separator found in pair '{pair}' on line number {number}"));
                }
            };
            let Some(key) = self.bytes(name) else {
                return invalid(format!(
                    "Header keys should not be equal to the null marker '{name}' as they can't be null"
                ));
            };
            record.headers.push(Header { key, value });
        }
        Ok(record)
    }
}
