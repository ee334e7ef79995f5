//! The report for programs. Its fields are listed in docs/cli.md.

use super::{Outcome, tally};
use crate::parts::attack::{Failure, Verdict, promises};
use crate::parts::{Part, Question, Value};
use crate::world::Decision;
use serde_json::{Value as Json, json};

const VERSION: u32 = 1;

pub(super) fn report(outcomes: &[Outcome]) -> Json {
    let ([passed, failed, errors], results) = (tally(outcomes), outcomes.iter().map(result).collect::<Json>());
    json!({ "version": VERSION, "passed": passed, "failed": failed, "errors": errors, "results": results })
}

fn result(Outcome { file, part, verdict, script, warnings, printed }: &Outcome) -> Json {
    let promises = part.map(promises).unwrap_or_default();
    let mut result = match verdict {
        Verdict::Passed(pass) => json!({
            "verdict": "passed",
            "promises": promises,
            "tried": pass.tried,
            "difference": pass.difference.as_ref().map(|difference| {
                json!({ "summary": difference.summary, "call": call(&difference.example) })
            }),
        }),
        Verdict::Refuted(refutation) => json!({
            "verdict": "failed",
            "promise": promises[refutation.promise],
            "harm": refutation.harm,
            "call": refutation.decision.as_deref().map(call),
            "call_moment": refutation.decision.as_ref().map(|call| call.moment),
            "harm_moment": refutation.harm_moment,
            "script": script,
        }),
        Verdict::CannotRun(Failure { error, question }) => json!({
            "verdict": "error",
            "message": error.message,
            "line": error.position.map(|(line, _)| line),
            "column": error.position.map(|(_, column)| column),
            "inputs": question.as_ref().map(inputs),
        }),
    };
    result["warnings"] = json!(warnings);
    result["printed"] = json!(printed.as_ref().map(|(call, lines)| json!({ "inputs": inputs(call), "lines": lines })));
    result["file"] = json!(file);
    result["part"] = json!(part.map(Part::name));
    result["scene"] = json!(part.map(Part::scene));
    result
}

fn call(Decision { question, answer, .. }: &Decision) -> Json {
    let mut call = json!({ "inputs": inputs(question), "kafka_result": value(&question.kafka_answer()) });
    if let Ok(answer) = answer {
        call["result"] = value(answer);
    }
    call
}

fn inputs(question: &Question) -> Json {
    question.inputs().iter().map(|(name, input)| (*name, value(input))).collect()
}

fn value(from: &Value) -> Json {
    match from {
        Value::None => Json::Null,
        Value::Bool(flag) => json!(flag),
        Value::Int(number) => json!(number),
        Value::Text(text) => json!(text),
        Value::List(items) => items.iter().map(value).collect(),
        Value::Map(fields) => fields.iter().map(|(name, field)| (name.to_string(), value(field))).collect(),
    }
}
