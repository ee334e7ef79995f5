//! The fault rules as JSON, and the calls that wait for something. `docs/faults.md` is their manual.

use super::summary::node_id;
use crate::engine::Engine;
use hyper::StatusCode;
use kafka_lab_analysis::words::count;
use kafka_lab_sim::features::{ArmedRule, InterceptionState};
use kafka_lab_sim::world::World;
use serde_json::{Value, json};
use std::time::Duration;

const DEFAULT_WAIT_MS: u32 = 20_000;
/// It has to end before its connection does.
const WAIT_MS_MAX: u32 = 25_000;
/// How many reasons an error's text has. Its `pending` has all of them.
const REASONS_MAX: usize = 5;

pub(super) fn list_rules(world: &World) -> Value {
    json!({ "faults": Value::from_iter(world.faults().rules.iter().map(|armed| rule(world, armed))) })
}

fn rule(world: &World, ArmedRule { rule, matched, fired, .. }: &ArmedRule) -> Value {
    let names = world.names();
    let own = world.faults().interceptions.iter().filter(|(_, it)| it.rule.name == rule.name);
    let held = own.filter(|(_, it)| it.state == InterceptionState::Held).map(|(request, it)| {
        json!({ "client_id": names.resolve(request.from), "api": it.api.name(), "broker": node_id(names, request.to) })
    });
    let line = names.resolve(format_args!("fault {rule}"));
    json!({ "name": rule.name, "rule": line, "matched": matched, "fired": fired, "held": Value::from_iter(held) })
}

#[derive(Clone, Debug)]
pub(super) enum Condition {
    Fired { name: String, count: u32 },
    Settled,
}

pub(super) enum Progress {
    Done(Value),
    Pending(Vec<String>),
    /// Waiting is no use.
    Failed(StatusCode, String),
}

impl Condition {
    /// Also returns how long to wait for it.
    pub(super) fn parse(is_for_rule: bool, query: &str) -> Result<(Condition, Duration), String> {
        let (mut name, mut count, mut timeout_ms) = (None, 1, DEFAULT_WAIT_MS);
        for pair in query.split('&').filter(|pair| !pair.is_empty()) {
            let (key, value) = pair.split_once('=').unwrap_or((pair, ""));
            let number = |min, max| {
                let parsed = value.parse().ok().filter(|it| (min..=max).contains(it));
                parsed.ok_or_else(|| format!("{key} must be a whole number from {min} to {max}"))
            };
            match key {
                "timeout_ms" => timeout_ms = number(0, WAIT_MS_MAX)?,
                "name" if is_for_rule => name = Some(value.to_owned()),
                "count" if is_for_rule => count = number(1, u32::MAX)?,
                _ if is_for_rule => return Err("the parameters are name, count and timeout_ms".into()),
                _ => return Err("the only parameter is timeout_ms".into()),
            }
        }
        let condition = match name {
            Some(name) => Condition::Fired { name, count },
            None if is_for_rule => return Err("add ?name= with the name of a fault rule".into()),
            None => Condition::Settled,
        };
        Ok((condition, Duration::from_millis(timeout_ms.into())))
    }

    pub(super) fn check(&self, engine: &mut Engine) -> Progress {
        let Condition::Fired { name, count: wanted } = self else {
            let reasons = engine.unsettled();
            return if reasons.is_empty() { Progress::Done(json!({ "ok": true })) } else { Progress::Pending(reasons) };
        };
        let world = engine.gateway.world();
        match world.faults().rule(name) {
            Some(armed) if armed.has_failed => {
                let reason = format!("a command of the rule {name} was refused; the server's standard error says why");
                Progress::Failed(StatusCode::CONFLICT, reason)
            }
            Some(armed) if armed.fired >= *wanted => Progress::Done(rule(world, armed)),
            Some(&ArmedRule { matched, fired, skipped, .. }) => {
                let (matched, fired) = (count(matched, "request"), count(fired, "time"));
                let mut reasons = vec![format!("the rule {name} has matched {matched} and fired {fired}")];
                if skipped > 0 {
                    reasons.push(format!(
                        "it skipped {} that Kafka wouldn't answer with this error",
                        count(skipped, "request")
                    ));
                }
                Progress::Pending(reasons)
            }
            None => {
                let names = Vec::from_iter(world.faults().rules.iter().map(|it| it.rule.name.as_str()));
                let names = if names.is_empty() { "none".into() } else { names.join(", ") };
                Progress::Failed(
                    StatusCode::NOT_FOUND,
                    format!("no fault rule is named {name}; the rules are: {names}"),
                )
            }
        }
    }
}

pub(super) fn timed_out(timeout: Duration, reasons: &[String]) -> Value {
    let mut listed = reasons[..reasons.len().min(REASONS_MAX)].join("; ");
    if reasons.len() > REASONS_MAX {
        listed += &format!("; and {} more", reasons.len() - REASONS_MAX);
    }
    json!({ "error": format!("timed out after {} ms: {listed}", timeout.as_millis()), "pending": reasons })
}
