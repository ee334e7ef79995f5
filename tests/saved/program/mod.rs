//! The program still takes its documented flags, and still prints the fields of its documented JSON.

use std::collections::BTreeSet;
use std::ffi::OsString;

use kafka_lab::cli::{self, Exit};
use serde_json::{Deserializer, Value};

use super::rows;

/// The exit, standard output and standard error. Paths start at this package's folder.
fn run(arguments: &str) -> (Exit, String, String) {
    let (mut out, mut err) = (Vec::new(), Vec::new());
    let exit = cli::run(["kafka-lab"].into_iter().chain(arguments.split(' ')).map(OsString::from), &mut out, &mut err);
    (exit, String::from_utf8_lossy(&out).into_owned(), String::from_utf8_lossy(&err).into_owned())
}

#[test]
fn every_flag_and_named_value_is_accepted() {
    for [arguments] in rows("program/flags.txt") {
        // The arguments before `--help` are parsed, but nothing is run.
        let (exit, _, err) = run(&format!("{arguments} --help"));
        assert_eq!(exit, Exit::Fine, "kafka-lab {arguments}\n{err}");
    }
}

/// The path and type of every value, such as `.results[].file: string`. Values may change, because many are sentences.
fn fields(json: &str) -> BTreeSet<String> {
    let documents = Deserializer::from_str(json).into_iter::<Value>();
    let mut pending: Vec<_> = documents.map(|document| (String::new(), document.expect("JSON"))).collect();
    let mut fields = BTreeSet::new();
    while let Some((path, value)) = pending.pop() {
        let kind = match value {
            Value::Null => "null",
            Value::Bool(_) => "boolean",
            Value::Number(_) => "number",
            Value::String(_) => "string",
            Value::Array(items) => {
                pending.extend(items.into_iter().map(|item| (format!("{path}[]"), item)));
                "array"
            }
            Value::Object(members) => {
                pending.extend(members.into_iter().map(|(name, member)| (format!("{path}.{name}"), member)));
                "object"
            }
        };
        fields.insert(format!("{path}: {kind}"));
    }
    fields
}

#[test]
fn json_has_every_field_that_it_had() {
    for [arguments, saved] in rows("program/json.txt") {
        let (_, out, err) = run(&arguments);
        let missing = &fields(&saved) - &fields(&out);
        assert!(missing.is_empty(), "kafka-lab {arguments} no longer prints {missing:#?}\n{err}");
    }
}
