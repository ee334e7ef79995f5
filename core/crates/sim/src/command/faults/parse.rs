//! Parses the lines about fault rules, and refuses rules that could never match.

use super::{FaultAction, FaultRule, RequestFilter, Stage, errors};
use crate::client::{ApiKey, ErrorCode};
use crate::command::parse::{Arguments, Read, deferred_commands, topic_of};
use crate::command::{Command, Expected};

const NAME: Expected = Expected::Rule("a name for the rule: up to 64 letters, digits, `.`, `_` and `-`");
const ACTIONS: &[&str] = &["hold", "delay", "disconnect", "fail", "run", "pass"];
const API: Expected = Expected::Rule("an API that the lab serves, such as Produce, Fetch, OffsetCommit or EndTxn");
const NTH: Expected = Expected::Rule("`all`, or a whole number from 1");
const UNNAMED: &str = "a filter that can match: this API's requests don't name that topic, group or transactional id, \
                       so use `client.id`";
const ONE_ACTION: &str = "only this action's option: `ms` for `delay`, `error` for `fail` and `commands` for `run`";
const NO_ERRORS: &str = "another action, because no error can be injected into this API";
const ONLY_BEFORE: &str = "`on=request`, because Kafka only returns this error for a request that had no effect";
const ONLY_AFTER: &str = "`on=response`, because Kafka only returns this error after it has handled the request";

/// Returns `None` if the line belongs to another subject.
pub(in crate::command) fn command(word: &str, rest: &mut Arguments) -> Read<Option<Command>> {
    Ok(Some(match word {
        "fault" => Command::AddFault(rule(rest)?.into()),
        "release-fault" => Command::ReleaseFault(rest.fits(NAME, read_name)?),
        "clear-fault" => Command::ClearFault(rest.optional(NAME, read_name)?),
        _ => return Ok(None),
    }))
}

fn read_name(text: &str) -> Option<String> {
    let is_legal = |it: char| it.is_ascii_alphanumeric() || "._-".contains(it);
    ((1..=64).contains(&text.len()) && text.chars().all(is_legal)).then(|| text.to_owned())
}

fn rule(rest: &mut Arguments) -> Read<FaultRule> {
    let name = rest.fits(NAME, read_name)?;
    let action = rest.word(ACTIONS, |word| ACTIONS.iter().copied().find(|it| *it == word))?;
    let filter = filter(rest)?;
    let read_nth = |text: &str| if text == "all" { Some(None) } else { text.parse().ok().filter(|n| *n > 0).map(Some) };
    let nth = rest.take("nth", NTH, read_nth)?.unwrap_or(Some(1));
    let delay_ms = rest.number("ms", 1, 600_000)?;
    let error = error(rest, filter.api)?;
    let stage = stage(rest, filter.api.zip(error))?;
    let action = match (action, delay_ms, error, deferred_commands(rest, "commands")?) {
        ("pass", None, None, None) => FaultAction::Pass,
        ("hold", None, None, None) => FaultAction::Hold,
        ("disconnect", None, None, None) => FaultAction::Disconnect,
        ("delay", ms, None, None) => FaultAction::Delay { ms: ms.ok_or_else(|| rest.lacks("ms"))? },
        ("fail", None, error, None) => FaultAction::Fail(error.ok_or_else(|| rest.lacks("error"))?),
        ("run", None, None, commands) => FaultAction::Run(commands.ok_or_else(|| rest.lacks("commands"))?),
        _ => return Err(rest.problem_at_verb(Expected::Rule(ONE_ACTION))),
    };
    Ok(FaultRule { name, action, filter, nth, stage })
}

fn stage(rest: &mut Arguments, failure: Option<(ApiKey, ErrorCode)>) -> Read<Stage> {
    let possible = failure.map_or(Stage::ALL.to_vec(), |(api, error)| errors::stages(api, error).collect());
    let expected = match possible[..] {
        [Stage::Request] => Expected::Rule(ONLY_BEFORE),
        [Stage::Response] => Expected::Rule(ONLY_AFTER),
        _ => Expected::OneOf(&["request", "response"]),
    };
    let given = rest.take("on", expected, |word| possible.iter().copied().find(|stage| stage.word() == word))?;
    Ok(given.or(possible.first().copied()).unwrap_or(Stage::Request))
}

fn filter(rest: &mut Arguments) -> Read<RequestFilter> {
    let read_api = |text: &str| ApiKey::ALL.iter().copied().find(|api| api.name().eq_ignore_ascii_case(text));
    let read_id = |text: &str| (!text.is_empty()).then(|| text.to_owned());
    let filter = RequestFilter {
        api: rest.take("api", API, read_api)?,
        client_id: rest.take("client.id", Expected::Text, |text| Some(text.to_owned()))?,
        topic: topic_of(rest)?,
        group: rest.take("group", Expected::Text, read_id)?,
        transactional_id: rest.take("transactional.id", Expected::Text, read_id)?,
    };
    if filter.api.is_some_and(|api| !filter.fits(api)) {
        return Err(rest.problem_at_verb(Expected::Rule(UNNAMED)));
    }
    Ok(filter)
}

fn error(rest: &mut Arguments, api: Option<ApiKey>) -> Read<Option<ErrorCode>> {
    let names = api.map_or(&[][..], errors::names);
    let expected = match names {
        _ if api.is_none() => Expected::Rule("the request that gets this error too, as in `api=Produce`"),
        [] => Expected::Rule(NO_ERRORS),
        names => Expected::OneOf(names),
    };
    rest.take("error", expected, |text| {
        ErrorCode::ALL.iter().copied().find(|it| it.name().eq_ignore_ascii_case(text) && names.contains(&it.name()))
    })
}
