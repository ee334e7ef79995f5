//! Prints a record (Kafka: `DefaultMessageFormatter`).

use crate::client::config::Properties;
use crate::failure::{Outcome, unsupported};
use crate::process::Process;
use crate::tools::text::{join, or_else};
use kafka_lab_model::bytes::{Bytes, Record};

const FIELDS: [&str; 8] = ["timestamp", "partition", "offset", "delivery", "epoch", "headers", "key", "value"];

pub(super) struct Formatter {
    fields: Vec<&'static str>,
    key_separator: String,
    line_separator: String,
    headers_separator: String,
    null_literal: String,
}

impl Formatter {
    pub(super) fn new(process: &Process, mut properties: Properties) -> Outcome<Self> {
        let mut take = |name: &str, default: &str| properties.remove(name).unwrap_or_else(|| default.to_owned());
        let is_printed = |field: &&str| {
            take(&format!("print.{field}"), &(*field == "value").to_string()).trim().eq_ignore_ascii_case("true")
        };
        let formatter = Formatter {
            fields: FIELDS.into_iter().filter(is_printed).collect(),
            key_separator: take("key.separator", "\t"),
            line_separator: take("line.separator", "\n"),
            headers_separator: take("headers.separator", ","),
            null_literal: take("null.literal", "null"),
        };
        for (name, value) in properties {
            if !name.contains(".deserializer") {
                process.note(&format!(
                    "{name} isn't a formatter property, so Kafka ignores it. Did you mean --command-property?"
                ));
            } else if value != "org.apache.kafka.common.serialization.StringDeserializer" {
                return unsupported("deserializers other than StringDeserializer");
            }
        }
        Ok(formatter)
    }

    fn text(&self, bytes: Option<&Bytes>) -> String {
        bytes.map_or_else(|| self.null_literal.clone(), |bytes| String::from_utf8_lossy(bytes).into_owned())
    }

    pub(super) fn format(&self, partition: i32, record: &Record, delivery_count: Option<i16>) -> String {
        let fields = self.fields.iter().map(|field| match *field {
            "timestamp" => format!("CreateTime:{}", record.timestamp_ms),
            "partition" => format!("Partition:{partition}"),
            "offset" => format!("Offset:{}", record.offset),
            "delivery" => format!("Delivery:{}", or_else(delivery_count, "NOT_PRESENT")),
            // Kafka's console consumers don't pass it to their formatter.
            "epoch" => "Epoch:NOT_PRESENT".into(),
            "headers" if record.headers.is_empty() => "NO_HEADERS".into(),
            "headers" => join(
                record.headers.iter().map(|it| self.text(Some(&it.key)) + ":" + &self.text(it.value.as_ref())),
                &self.headers_separator,
            ),
            "key" => self.text(record.key.as_ref()),
            _ => self.text(record.value.as_ref()),
        });
        join(fields, &self.key_separator) + if self.fields.is_empty() { "" } else { &self.line_separator }
    }
}
