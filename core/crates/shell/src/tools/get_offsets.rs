//! `kafka-get-offsets.sh`.

use super::text::topic_filter;
use super::{Args, Tool, connect};
use crate::client::admin::partitions_of;
use crate::failure::{Exception, Failure, Outcome, terse};
use crate::process::Process;
use regex_lite::Regex;
use std::ops::RangeInclusive;

pub(super) const TOOL: Tool = Tool {
    name: "kafka-get-offsets",
    summary: "Prints where partitions start or end, or their offsets at a time.",
    commands: &[],
    flags: "
        topic TOPIC: A regular expression. By default, all topics.
        partitions NUMBERS: Only these partitions, as in 0,2.
        topic-partitions TOPICS: Patterns with a partition or a half-open range, as in a:0,b:1-3.
        time WHEN: A timestamp, earliest, max-timestamp or latest (the default). With tiered storage, also \
            earliest-local, latest-tiered and earliest-pending-upload.
        exclude-internal-topics: Leaves out Kafka's own topics.",
    unsupported: "",
    run: |process, args| Box::pin(run(process, args)),
    report: |_, _, it| Failure::Terse(format!("Error occurred: {}\n{}", it.message, it.trace())),
};

/// The names of the timestamps −1, −2 and so on.
pub(crate) const TIMES: [&str; 6] =
    ["latest", "earliest", "max-timestamp", "earliest-local", "latest-tiered", "earliest-pending-upload"];

type Rule = (Regex, RangeInclusive<i32>);

fn fail<T>(message: &str) -> Outcome<T> {
    terse(format!("Error occurred: {message}"))
}

fn parse_rule(text: &str) -> Outcome<Rule> {
    let (topic, partitions) = text.split_once(':').unwrap_or((text, ""));
    let bound = |text: &str, default: i32| {
        if text.is_empty() { Some(default) } else { text.parse().ok().filter(|it| *it >= 0) }
    };
    let bounds = match partitions.split_once('-') {
        Some((start, end)) => bound(start, 0).zip(bound(end, i32::MAX).map(|end| end - 1)),
        None => bound(partitions, 0).zip(bound(partitions, i32::MAX)),
    };
    let invalid = || Exception::kafka("tools.TerseException", format!("Invalid rule specification: {text}")).rethrown();
    let (first, last) = bounds.ok_or_else(invalid)?;
    Ok((topic_filter(Some(topic).filter(|it| !it.is_empty()))?, first..=last))
}

fn rules(args: &Args) -> Outcome<Vec<Rule>> {
    let topics = topic_filter(args.value("topic")?)?;
    match (args.value("topic-partitions")?, args.value("partitions")?) {
        (Some(rules), None) if !args.has("topic") => rules.split(',').map(parse_rule).collect(),
        (Some(_), _) => fail("--topic-partitions cannot be used with --topic or --partitions"),
        (None, None | Some("")) => Ok(vec![(topics, 0..=i32::MAX)]),
        (None, Some(list)) => {
            let rules: Result<_, _> =
                list.split(',').map(|it| it.parse().map(|index| (topics.clone(), index..=index))).collect();
            rules.or_else(|_| {
                fail(&format!(
                    "--partitions expects a comma separated list of numeric partition ids, but received: {list}"
                ))
            })
        }
    }
}

async fn run(process: &Process, args: &Args) -> Outcome {
    let (admin, rules, time) = (connect(process, args)?, rules(args)?, args.value("time")?.unwrap_or("latest"));
    let named = (1..).zip(TIMES).find(|(_, name)| *name == time).map(|(number, _): (i64, _)| -number);
    let Some(timestamp_ms) = named.or(time.parse().ok()) else {
        let choices = super::join((1..).zip(TIMES).map(|(number, name)| format!("-{number} or {name}")), " / ");
        return fail(&format!(
            "Malformed time argument {time}. Please use {choices}, or a specified long format timestamp"
        ));
    };
    let mut topics = admin.topics().await?;
    topics.retain(|topic| !(topic.is_internal && args.has("exclude-internal-topics")));
    let mut names: Vec<_> = topics.iter().flat_map(partitions_of).map(|(name, _)| name).collect();
    names.retain(|name| {
        rules.iter().any(|(topics, range)| range.contains(&name.partition) && topics.is_match(&name.topic))
    });
    if names.is_empty() {
        return fail("Could not match any topic-partitions with the specified filters");
    }
    let mut results = Vec::from_iter(admin.list_offsets(names, timestamp_ms).await);
    results.sort_by_cached_key(|(name, _)| name.to_string());
    for (name, result) in results {
        match result.map_err(Exception::of) {
            Ok(Some(offset)) => outln!(process, "{}:{}:{offset}", name.topic, name.partition),
            Ok(None) => {}
            Err(error) => errln!(process, "Skip getting offsets for topic-partition {name} due to error: {error}"),
        }
    }
    Ok(())
}
