//! The JSON files that list partitions or topics.

use crate::failure::{Exception, Failure, Outcome, operation_failed};
use crate::process::Process;
use kafka_lab_sim::client::admin::PartitionName;
use serde_json::Value;

fn mapping_error(message: String) -> Failure {
    Exception::new("com.fasterxml.jackson.databind.JsonMappingException", message).into()
}

/// The array under this key, in a file of version 1.
pub(super) fn read_list(process: &Process, path: &str, key: &str) -> Outcome<Vec<Value>> {
    let Ok(root) = serde_json::from_str::<Value>(&process.read_file(path)?) else {
        return operation_failed("The input string is not a valid JSON");
    };
    match root.get("version") {
        Some(version) if *version != 1 => operation_failed(format!("Not supported version field value {version}")),
        _ if root.get(key).is_none() => operation_failed(format!("Missing {key} field")),
        _ => field(&root, key, Value::as_array).cloned(),
    }
}

pub(super) fn field<'a, T>(object: &'a Value, key: &str, read: impl Fn(&'a Value) -> Option<T>) -> Outcome<T> {
    let value = object.get(key).ok_or_else(|| mapping_error(format!("No such field exists: `{key}`")))?;
    read(value).ok_or_else(|| mapping_error(format!("Unexpected value for `{key}`: {value}")))
}

pub(super) fn as_int(value: &Value) -> Option<i32> {
    value.as_i64()?.try_into().ok()
}

pub(super) fn partition(object: &Value) -> Outcome<PartitionName> {
    Ok(PartitionName::new(field(object, "topic", Value::as_str)?, field(object, "partition", as_int)?))
}
