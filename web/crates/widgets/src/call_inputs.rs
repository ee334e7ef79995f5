//! The values that a part was called with.

use kafka_lab_analysis::words::duration;
use kafka_lab_model::seam::{Question, Value};
use leptos::prelude::*;

/// A call's inputs, without their explanations.
pub fn inputs(question: &Question) -> AnyView {
    let inputs = question.inputs().into_iter();
    let inputs = inputs.map(|(name, input)| view! { <div><dt>{name}</dt><dd>{value(name, &input)}</dd></div> });
    view! { <dl class="workshop-inputs">{inputs.collect_view()}</dl> }.into_any()
}

/// A map has a row for each field, and a list of maps is a table. Anything else is written as it would be in code.
pub fn value(name: &str, value: &Value) -> AnyView {
    if let Value::Map(fields) = value {
        let rows = fields.iter().map(|(name, field)| {
            view! { <tr><th scope="row">{name.clone()}</th><td>{self::value(name, field)}</td></tr> }
        });
        return view! { <table><tbody>{rows.collect_view()}</tbody></table> }.into_any();
    }
    let rows =
        value.as_list().iter().filter_map(|item| if let Value::Map(fields) = item { Some(fields) } else { None });
    let Some(first) = rows.clone().next() else { return literal(name, value) };
    let head = first.iter().map(|(name, _)| view! { <th scope="col">{name.clone()}</th> }).collect_view();
    let rows = rows.map(|fields| {
        let cells = fields.iter().map(|(name, field)| view! { <td>{literal(name, field)}</td> });
        view! { <tr>{cells.collect_view()}</tr> }
    });
    view! { <table><thead><tr>{head}</tr></thead><tbody>{rows.collect_view()}</tbody></table> }.into_any()
}

/// A long time in milliseconds is also given in a larger unit.
fn literal(name: &str, value: &Value) -> AnyView {
    let time = value.as_int().filter(|ms| name.ends_with("_ms") && *ms >= 10_000);
    view! { <code translate="no">{value.to_string()}</code> {time.map(|ms| format!(" ({})", duration(ms)))} }.into_any()
}
