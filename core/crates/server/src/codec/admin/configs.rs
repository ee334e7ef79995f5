//! Reading and changing settings.

use crate::codec::fields::{code, reason, string, text};
use crate::codec::lists::{Rejected, distinct, distinct_by, map, per_item, repeated};
use crate::codec::{Context, Converted, admin_call};
use kafka_lab_model::settings::value::Kind;
use kafka_lab_sim::client::ErrorCode;
use kafka_lab_sim::client::admin as api;
use kafka_protocol::messages as wire;
use kafka_protocol::protocol::StrBytes;
use std::iter::zip;

const TOPIC: i8 = 2;
const BROKER: i8 = 4;
const BROKER_LOGGER: i8 = 8;
const CLIENT_METRICS: i8 = 16;
const GROUP: i8 = 32;
const RESOURCE_TYPES: [i8; 5] = [TOPIC, BROKER, BROKER_LOGGER, CLIENT_METRICS, GROUP];

fn resource(resource_type: i8, name: &str) -> api::AdminResult<api::ConfigResource> {
    match (resource_type, name.parse()) {
        (TOPIC, _) => Ok(api::ConfigResource::Topic(name.to_owned())),
        (GROUP, _) => Ok(api::ConfigResource::Group(name.to_owned())),
        (BROKER, _) if name.is_empty() => Ok(api::ConfigResource::BrokerDefaults),
        (BROKER, Ok(node)) => Ok(api::ConfigResource::Broker(node)),
        (BROKER, Err(_)) => Err(ErrorCode::InvalidRequest.because(format!("'{name}' isn't a broker's id."))),
        _ => Err(ErrorCode::InvalidRequest.because("The lab only has settings for topics, groups and brokers.")),
    }
}

/// Refuses the resources that a request has twice, and those that have a setting twice.
fn changed_resources<'a>(
    resources: &[(i8, StrBytes)],
    settings: impl Iterator<Item = Vec<&'a StrBytes>>,
) -> Vec<api::AdminResult<api::ConfigResource>> {
    let twice = repeated(resources);
    map(zip(resources, settings), |(key @ (resource_type, name), settings)| match twice.contains(key) {
        true => Err(ErrorCode::InvalidRequest.because("Each resource must appear at most once.")),
        false if !repeated(settings).is_empty() => {
            Err(ErrorCode::InvalidRequest.because("Error due to duplicate config keys"))
        }
        false => resource(*resource_type, name),
    })
}

/// The engine doesn't know which ports its brokers are served on.
fn served_entry(mut entry: api::ConfigEntry, broker: &str, context: &Context) -> api::ConfigEntry {
    if let ("listeners" | "advertised.listeners", Ok(node)) = (entry.name.as_str(), broker.parse()) {
        let (host, port) = context.address(node);
        for synonym in entry.synonyms.iter_mut().filter(|it| it.source == api::ConfigSource::StaticBroker) {
            synonym.value = format!("PLAINTEXT://{host}:{port}");
        }
        entry.value = entry.synonyms.first().map(|it| it.value.clone());
    }
    entry
}

pub(super) fn source_id(source: api::ConfigSource) -> i8 {
    match source {
        api::ConfigSource::DynamicTopic => 1,
        api::ConfigSource::DynamicBroker => 2,
        api::ConfigSource::DynamicDefaultBroker => 3,
        api::ConfigSource::StaticBroker => 4,
        api::ConfigSource::Default => 5,
        api::ConfigSource::DynamicGroup => 8,
    }
}

fn type_id(kind: Kind) -> i8 {
    match kind {
        Kind::Boolean => 1,
        Kind::Text(_) => 2,
        Kind::Int(_) => 3,
        Kind::Short(_) => 4,
        Kind::Long(_) => 5,
        Kind::Ratio => 6,
        Kind::List(_) | Kind::FilledList(_) | Kind::Endpoints => 7,
        Kind::Class => 8,
    }
}

pub(in crate::codec) fn list(
    request: wire::ListConfigResourcesRequest,
    version: i16,
) -> Converted<wire::ListConfigResourcesResponse> {
    use wire::list_config_resources_response::ConfigResource;
    let types = if version == 0 { vec![CLIENT_METRICS] } else { distinct(request.resource_types) };
    admin_call(api::ListConfigResourcesRequest, move |mut result, _| {
        if types.iter().any(|it| !RESOURCE_TYPES.contains(it)) {
            result = Err(ErrorCode::UnsupportedVersion.into());
        }
        let resources = result.iter().flatten().filter_map(|resource| {
            let (resource_type, resource_name) = match resource {
                api::ConfigResource::Topic(name) => (TOPIC, text(name)),
                api::ConfigResource::Broker(node) => (BROKER, text(&node.to_string())),
                api::ConfigResource::Group(name) => (GROUP, text(name)),
                _ => return None,
            };
            let is_wanted = types.is_empty() || types.contains(&resource_type);
            is_wanted.then(|| message!(ConfigResource { resource_type, resource_name }))
        });
        message!(wire::ListConfigResourcesResponse { error_code: code(&result), config_resources: resources.collect() })
    })
}

pub(in crate::codec) fn describe(
    request: wire::DescribeConfigsRequest,
    _: i16,
) -> Converted<wire::DescribeConfigsResponse> {
    use wire::describe_configs_response::{
        DescribeConfigsResourceResult, DescribeConfigsResult, DescribeConfigsSynonym,
    };
    let requested = distinct_by(request.resources, |it| {
        resource(it.resource_type, &it.resource_name).map_err(|_| (it.resource_type, it.resource_name.clone()))
    });
    let is_valid = requested.iter().all(|it| RESOURCE_TYPES.contains(&it.resource_type));
    let (resources, rejected) = Rejected::split(map(&requested, |it| match is_valid {
        true => resource(it.resource_type, &it.resource_name),
        false => Err(ErrorCode::InvalidRequest.because("The request has an unknown resource type.")),
    }));
    let describe_entry = move |entry: api::ConfigEntry| {
        let synonyms = map(entry.synonyms.iter().filter(|_| request.include_synonyms), |it| {
            let (name, value) = (text(&it.name), (!entry.is_sensitive()).then(|| text(&it.value)));
            message!(DescribeConfigsSynonym { name, value, source: source_id(it.source) })
        });
        message!(DescribeConfigsResourceResult {
            name: text(&entry.name),
            value: entry.value.as_deref().map(text),
            read_only: entry.is_read_only,
            is_sensitive: entry.is_sensitive(),
            config_source: source_id(entry.source()),
            synonyms,
            config_type: entry.kind.map_or(0, type_id),
            documentation: None,
        })
    };
    admin_call(api::DescribeConfigsRequest { resources }, move |result, context| {
        let results = map(zip(requested, rejected.merge(per_item(result))), |(resource, result)| {
            let names = map(resource.configuration_keys.unwrap_or_default(), string);
            let entries = result.iter().flatten().filter(|it| names.is_empty() || names.contains(&it.name));
            let configs = map(entries, |it| describe_entry(served_entry(it.clone(), &resource.resource_name, context)));
            message!(DescribeConfigsResult {
                error_code: code(&result),
                error_message: reason(&result),
                resource_type: resource.resource_type,
                resource_name: resource.resource_name,
                configs,
            })
        });
        message!(wire::DescribeConfigsResponse { results })
    })
}

pub(in crate::codec) fn alter(
    request: wire::IncrementalAlterConfigsRequest,
    _: i16,
) -> Converted<wire::IncrementalAlterConfigsResponse> {
    use wire::incremental_alter_configs_response::AlterConfigsResourceResponse;
    let names = map(&request.resources, |it| (it.resource_type, text(&it.resource_name)));
    let resources = changed_resources(&names, request.resources.iter().map(|it| map(&it.configs, |it| &it.name)));
    let (resources, rejected) = Rejected::split(map(zip(resources, request.resources), |(resource, it)| {
        let ops = it.configs.into_iter().map(|config| {
            let name = string(config.name);
            match (config.config_operation, config.value.map(string)) {
                (0, Some(value)) => Ok((name, api::ConfigOp::Set(value))),
                (1, _) => Ok((name, api::ConfigOp::Delete)),
                (2, Some(value)) => Ok((name, api::ConfigOp::Append(value))),
                (3, Some(value)) => Ok((name, api::ConfigOp::Subtract(value))),
                _ => Err(ErrorCode::InvalidRequest.because(format!("{name} needs a known operation and a value."))),
            }
        });
        Ok((resource?, ops.collect::<Result<_, _>>()?))
    }));
    admin_call(api::IncrementalAlterConfigsRequest { resources, validate_only: request.validate_only }, |result, _| {
        let responses =
            map(zip(names, rejected.merge(per_item(result))), |((resource_type, resource_name), result)| {
                let (error_code, error_message) = (code(&result), reason(&result));
                message!(AlterConfigsResourceResponse { error_code, error_message, resource_type, resource_name })
            });
        message!(wire::IncrementalAlterConfigsResponse { responses })
    })
}

pub(in crate::codec) fn replace(request: wire::AlterConfigsRequest, _: i16) -> Converted<wire::AlterConfigsResponse> {
    use wire::alter_configs_response::AlterConfigsResourceResponse;
    let names = map(&request.resources, |it| (it.resource_type, text(&it.resource_name)));
    let resources = changed_resources(&names, request.resources.iter().map(|it| map(&it.configs, |it| &it.name)));
    let (resources, rejected) = Rejected::split(map(zip(resources, request.resources), |(resource, it)| {
        let values = it.configs.into_iter().map(|config| match config.value {
            Some(value) => Ok((string(config.name), string(value))),
            None => Err(ErrorCode::InvalidRequest.because(format!("{} needs a value.", config.name))),
        });
        Ok((resource?, values.collect::<Result<_, _>>()?))
    }));
    admin_call(api::AlterConfigsRequest { resources, validate_only: request.validate_only }, |result, _| {
        let responses =
            map(zip(names, rejected.merge(per_item(result))), |((resource_type, resource_name), result)| {
                let (error_code, error_message) = (code(&result), reason(&result));
                message!(AlterConfigsResourceResponse { error_code, error_message, resource_type, resource_name })
            });
        message!(wire::AlterConfigsResponse { responses })
    })
}
