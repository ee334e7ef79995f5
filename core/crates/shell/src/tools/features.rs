//! `kafka-features.sh`.

use super::{Args, Tool, connect};
use crate::client::admin::Route;
use crate::failure::{Exception, Failure, Outcome, terse};
use crate::process::Process;
use kafka_lab_sim::client::admin::{ApiVersionsRequest, UpdateFeaturesRequest};
use std::collections::BTreeMap;

pub(super) const TOOL: Tool = Tool {
    name: "kafka-features",
    summary: "Shows feature levels. In the lab, they are fixed when the cluster starts.",
    commands: &[
        ("describe", "node-id", "Prints each feature's range and level."),
        ("upgrade", "feature release-version dry-run", "Asks for higher levels."),
        ("downgrade", "feature release-version dry-run", "Asks for lower levels."),
        ("disable", "feature dry-run", "Asks for level 0."),
        ("version-mapping", "release-version", "Prints the levels that a release starts with."),
    ],
    flags: "
        feature NAME=LEVEL: A feature and its new level. Can be repeated.
        release-version VERSION: All the levels of a release, such as 4.0.
        dry-run: Only checks.
        node-id BROKER: The broker to ask.",
    unsupported: "feature-dependencies --bootstrap-controller --metadata --unsafe",
    run: |process, args| Box::pin(run(process, args)),
    report: |_, _, exception| Failure::Terse(exception.message.clone()),
};

const METADATA: &str = "metadata.version";
/// The names of its levels, from 7 up.
const METADATA_VERSIONS: [&str; 25] = [
    "3.3-IV3", "3.4-IV0", "3.5-IV0", "3.5-IV1", "3.5-IV2", "3.6-IV0", "3.6-IV1", "3.6-IV2", "3.7-IV0", "3.7-IV1",
    "3.7-IV2", "3.7-IV3", "3.7-IV4", "3.8-IV0", "3.9-IV0", "4.0-IV0", "4.0-IV1", "4.0-IV2", "4.0-IV3", "4.1-IV0",
    "4.1-IV1", "4.2-IV0", "4.2-IV1", "4.3-IV0", "4.4-IV0",
];
/// A feature, its highest level, and the metadata version from which that is the default.
const FEATURES: [(&str, i16, i16); 6] = [
    ("kraft.version", 1, 21),
    ("transaction.version", 2, 24),
    ("group.version", 1, 22),
    ("eligible.leader.replicas.version", 1, 26),
    ("share.version", 1, 28),
    ("streams.version", 1, 29),
];

fn metadata_versions() -> impl Iterator<Item = (i16, &'static str)> {
    (7..).zip(METADATA_VERSIONS)
}

fn release_levels(release: &str) -> Outcome<Vec<(&'static str, i16)>> {
    let minor = super::join(release.split('.').take(2), ".");
    let matching = metadata_versions().filter(|(_, name)| *name == minor || name.starts_with(&format!("{minor}-")));
    let Some((metadata, _)) = matching.last() else {
        return terse(format!(
            "Unknown {METADATA} '{release}'. Supported {METADATA} are: {}",
            METADATA_VERSIONS.join(", ")
        ));
    };
    let others = FEATURES.map(|(name, level, since)| (name, if metadata >= since { level } else { 0 }));
    Ok([(METADATA, metadata)].into_iter().chain(others).collect())
}

async fn run(process: &Process, args: &Args) -> Outcome {
    match args.command.as_str() {
        "describe" => describe(process, args).await,
        "version-mapping" => {
            let release = args.value("release-version")?.unwrap_or("4.3-IV0");
            for (name, level) in release_levels(release)? {
                outln!(
                    process,
                    "{name}={level}{}",
                    if name == METADATA { format!(" ({release})") } else { String::new() }
                );
            }
            Ok(())
        }
        verb => update(process, args, verb).await,
    }
}

async fn describe(process: &Process, args: &Args) -> Outcome {
    let route = args.number("node-id")?.map_or(Route::Any, Route::Node);
    let response = connect(process, args)?.call(route, ApiVersionsRequest).await?;
    for it in response.features {
        let [min, max, level] = [it.min_version, it.max_version, it.finalized_level].map(|level| {
            let named = metadata_versions().find(|(other, _)| *other == level && it.name == METADATA);
            named.map_or_else(|| level.to_string(), |(_, name)| name.to_owned())
        });
        outln!(
            process,
            "Feature: {:<40}  SupportedMinVersion: {min:<15}  SupportedMaxVersion: {max:<15}  \
             FinalizedVersionLevel: {level:<15}  Epoch: {}",
            it.name,
            response.epoch
        );
    }
    Ok(())
}

async fn update(process: &Process, args: &Args, verb: &str) -> Outcome {
    let mut levels = BTreeMap::new();
    if let Some(release) = args.value("release-version")? {
        if args.has("feature") {
            return terse("Can not specify `release-version` with other feature flags.");
        }
        levels.extend(release_levels(release)?.into_iter().filter(|(_, level)| *level > 0 || verb != "upgrade"));
    }
    for text in args.values("feature") {
        let invalid = |why: &str| Failure::Terse(format!("Can't parse feature=level string {text}: {why}."));
        let pair = if verb == "disable" { Some((text, "0")) } else { text.split_once('=') };
        let (name, level) = pair.ok_or_else(|| invalid("equals sign not found"))?;
        let level = level.trim().parse().map_err(|_| invalid(&format!("unable to parse {level} as a short")))?;
        if levels.insert(name.trim(), level).is_some() {
            return terse(format!("Feature {name} was specified more than once."));
        }
    }
    if levels.is_empty() {
        return terse(format!("You must specify at least one feature to {verb}"));
    }
    let admin = connect(process, args)?;
    let request = UpdateFeaturesRequest {
        levels: levels.iter().map(|(name, level)| (name.to_string(), *level)).collect(),
        allow_downgrade: verb != "upgrade",
        validate_only: args.has("dry-run"),
        timeout_ms: admin.timeout_ms(),
    };
    let result = admin.call(Route::Any, request).await.map_err(Exception::of);
    let (success, failure) = if args.has("dry-run") { ("can be", "Can not") } else { ("was", "Could not") };
    for (name, level) in &levels {
        let target = if verb == "disable" { String::new() } else { format!(" to {level}") };
        match &result {
            Ok(()) => outln!(process, "{name} {success} {verb}d{target}."),
            Err(exception) => outln!(process, "{failure} {verb} {name}{target}. {}", exception.message),
        }
    }
    result.or_else(|_| terse(format!("{0} out of {0} operation(s) failed.", levels.len())))
}
