//! Parses and prints the options of `process` that choose its operator.

use std::fmt;

use super::parse::{DAY_MS, choice, topic};
use crate::application::{Aggregate, CommitMode, Emit, Function, HandlerSettings, Operator, Predicate, Windows};
use crate::command::Expected;
use crate::command::parse::{Arguments, Read};
use crate::command::print::Value;
use crate::ids::TopicName;

const FILTER: Expected = Expected::Rule("some text, or a share from 1% to 100%");
const BRANCH: Expected =
    Expected::Rule("up to 8 pairs such as `refund:refunds` or `10%:audit`, separated by commas, within 100%");
const BRANCHES_MAX: usize = 8;

pub(super) fn parse(rest: &mut Arguments, output: Option<TopicName>, has_new_key: bool) -> Read<Operator> {
    let mut operators = Vec::from_iter(rest.take("filter", FILTER, predicate)?.map(Operator::Filter));
    if let Some(output) = output {
        operators.extend(rest.take("branch", BRANCH, branches)?.map(Operator::Branch));
        operators.extend(topic(rest, "join.topic")?.map(Operator::Join));
        operators.extend(topic(rest, "lookup.topic")?.map(Operator::Lookup));
        operators.extend(aggregate(rest, output, has_new_key)?.map(Operator::Aggregate));
    }
    if operators.len() > 1 {
        let rule = "only one of `filter`, `branch`, `join.topic`, `lookup.topic` and `aggregate` in a handler";
        return Err(rest.problem_at_verb(Expected::Rule(rule)));
    }
    Ok(operators.pop().unwrap_or_default())
}

/// What the rest of the line would have to be, for its operator.
pub(super) fn broken_rule(settings: &HandlerSettings) -> Option<&'static str> {
    let has_other_effects = settings.database.is_some() || settings.retry_topic.is_some();
    Some(match &settings.operator {
        Operator::Forward | Operator::Filter(_) | Operator::Branch(_) => return None,
        Operator::Join(_) if has_other_effects => "no `database` or `retry.topic` with `join.topic`",
        _ if has_other_effects => "no `database` or `retry.topic` with `lookup.topic` or `aggregate`",
        _ if !settings.other_topics.is_empty() => "no `other.topics` with `join.topic`, `lookup.topic` or `aggregate`",
        Operator::Join(_) | Operator::Lookup(_) => return None,
        Operator::Aggregate(aggregate) => {
            let [changelog, repartition] = [Some(aggregate.changelog), aggregate.repartition];
            match () {
                () if settings.commit != CommitMode::After => "`commit=after` with `aggregate`",
                () if repartition.is_some() && settings.rekey.is_none() => {
                    "`key.field`, `keys` or `key.window=drop` with `repartition.topic`"
                }
                () if changelog == repartition || [changelog, repartition].contains(&settings.output) => {
                    "different output, changelog and repartition topics"
                }
                () => return None,
            }
        }
    })
}

fn predicate(text: &str) -> Option<Predicate> {
    match text.strip_suffix('%').filter(|number| number.parse::<f64>().is_ok()) {
        Some(number) => number.parse().ok().filter(|percent| (1..=100).contains(percent)).map(Predicate::Percent),
        None => (!text.is_empty()).then(|| Predicate::Contains(text.to_owned())),
    }
}

fn branches(text: &str) -> Option<Vec<(Predicate, TopicName)>> {
    let branch = |pair: &str| {
        let (condition, topic) = pair.rsplit_once(':')?;
        Some((predicate(condition)?, TopicName::read(topic).filter(|topic| !topic.is_internal())?))
    };
    let branches: Vec<_> = text.split(',').map(branch).collect::<Option<_>>()?;
    let percent: u64 = branches.iter().map(|(predicate, _)| predicate.percent()).sum();
    (branches.len() <= BRANCHES_MAX && percent <= 100).then_some(branches)
}

fn aggregate(rest: &mut Arguments, output: TopicName, has_new_key: bool) -> Read<Option<Aggregate>> {
    let Some(is_sum) = choice(rest, "aggregate", &["count", "sum"], &[false, true])? else { return Ok(None) };
    let function = match (is_sum, rest.number("sum.field", 1, 99)?) {
        (true, field) => Function::Sum { field: field.unwrap_or(1) },
        (false, None) => Function::Count,
        (false, Some(_)) => return Err(rest.problem_at_verb(Expected::Rule("`aggregate=sum` with `sum.field`"))),
    };
    let windows = rest.number("window.ms", 1, DAY_MS)?.map(|size_ms| windows(rest, size_ms)).transpose()?;
    let (changelog, repartition) = (topic(rest, "changelog.topic")?, topic(rest, "repartition.topic")?);
    // The derived name doesn't fit if the output's is long.
    let derived = |option, suffix| TopicName::read(&format!("{output}-{suffix}")).ok_or_else(|| rest.lacks(option));
    let changelog = changelog.map_or_else(|| derived("changelog.topic", "changelog"), Ok)?;
    let repartition = match repartition {
        None if has_new_key => Some(derived("repartition.topic", "repartition")?),
        given => given,
    };
    Ok(Some(Aggregate { function, windows, changelog, repartition }))
}

fn windows(rest: &mut Arguments, size_ms: u32) -> Read<Windows> {
    let grace_ms = rest.number("grace.ms", 0, 7 * DAY_MS)?.unwrap_or(0);
    Ok(Windows { size_ms, grace_ms, emit: choice(rest, "emit", Emit::WORDS, Emit::ALL)?.unwrap_or_default() })
}

impl fmt::Display for Predicate {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Predicate::Contains(text) => f.write_str(text),
            Predicate::Percent(percent) => write!(f, "{percent}%"),
        }
    }
}

/// Each option starts with a space.
impl fmt::Display for Operator {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Operator::Forward => Ok(()),
            Operator::Filter(predicate) => write!(f, " filter={}", Value(Some(&predicate.to_string()))),
            Operator::Branch(branches) => {
                let pairs = Vec::from_iter(branches.iter().map(|(predicate, topic)| format!("{predicate}:{topic}")));
                write!(f, " branch={}", Value(Some(&pairs.join(","))))
            }
            Operator::Join(topic) => write!(f, " join.topic={topic}"),
            Operator::Lookup(topic) => write!(f, " lookup.topic={topic}"),
            Operator::Aggregate(Aggregate { function, windows, changelog, repartition }) => {
                match function {
                    Function::Count => f.write_str(" aggregate=count")?,
                    Function::Sum { field } => write!(f, " aggregate=sum sum.field={field}")?,
                }
                if let Some(Windows { size_ms, grace_ms, emit }) = windows {
                    write!(f, " window.ms={size_ms} grace.ms={grace_ms} emit={emit}")?;
                }
                write!(f, " changelog.topic={changelog}")?;
                repartition.map_or(Ok(()), |topic| write!(f, " repartition.topic={topic}"))
            }
        }
    }
}
