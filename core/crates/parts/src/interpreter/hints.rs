//! Remedies for habits from other languages, and for what pasting does to code.

use crate::tokens::tokens;
use crate::{CodeError, ErrorKind, Value};
use std::collections::BTreeSet;

const EXTREMES: &str = "There are no named limits. Start from one of the inputs, or write 9223372036854775807, \
                        the largest number.";

/// Backticks start a string, so Rhai would report a fence far away, or not at all.
pub(super) fn check_fences(source: &str) -> Result<(), CodeError> {
    let is_fence = |at: usize| source[at..].starts_with("```") || source[at..].starts_with("~~~");
    let Some((at, _)) = tokens(source).into_iter().find(|(at, _)| is_fence(*at)) else { return Ok(()) };
    let message = "This is a Markdown fence, not code. Delete it, and the one at the other end.".to_owned();
    Err(CodeError { kind: ErrorKind::Syntax, message, position: Some((1 + source[..at].matches('\n').count(), 1)) })
}

/// A remedy for a line that has a syntax error.
pub(super) fn for_line(line: &str) -> Option<&'static str> {
    let tokens: Vec<_> = tokens(line).into_iter().map(|(_, token)| token).collect();
    let is_invisible = |letter: char| letter.is_whitespace() || matches!(letter, '\u{200b}'..='\u{200f}' | '\u{feff}');
    (0..tokens.len()).find_map(|index| {
        Some(match tokens[index..] {
            ["“" | "”" | "„" | "‘" | "’", ..] => {
                "These are curly quotes. Write text in straight ones, as in `\"ack\"`."
            }
            ["−" | "–" | "—", ..] => "This line has a dash. Type a minus sign, `-`, instead.",
            [token, ..] if token.starts_with(is_invisible) => {
                "This is a non-breaking space or another invisible character, probably from pasting. Replace each one \
                 with an ordinary space."
            }
            ["'", word, ..] if word.len() > 1 => "Write text in double quotes, as in `\"ack\"`.",
            ["#", "{", ..] => return None,
            ["#", ..] => "Start a comment with `//`.",
            ["for", "(", _, ",", ..] => return None,
            ["for", "(", ..] | ["for", _, "=" | "of" | ":", ..] | ["for", "let", ..] => {
                "Write a loop as `for i in 0..n { … }` or `for item in array { … }`."
            }
            ["+", "+", ..] => "Write `i += 1` instead of `i++`.",
            ["-", "-", ..] if line.contains("--") => "Write `i -= 1` instead of `i--`.",
            ["==" | "!=", "=", ..] => "Compare with `==` or `!=`.",
            [":", ":", "MAX" | "MIN", ..] => EXTREMES,
            [":", ":", ..] if !tokens.contains(&"MAX") => {
                "There are no `::` paths. Call `min` and `max` directly, and write `[]` for a new array."
            }
            [word @ ("println" | "debug"), "!" | "(", ..] => advice(word)?,
            _ => return None,
        })
    })
}

/// Suggests a field of the call's inputs.
pub(super) fn for_field(name: &str, arguments: &[Value]) -> String {
    let (mut fields, mut pending) = (BTreeSet::new(), Vec::from_iter(arguments));
    while let Some(value) = pending.pop() {
        pending.extend(value.as_list().first());
        if let Value::Map(entries) = value {
            fields.extend(entries.iter().map(|(field, _)| field.as_str()));
            pending.extend(entries.iter().map(|(_, value)| value));
        }
    }
    match fields.iter().map(|field| (strsim::osa_distance(&name.to_ascii_lowercase(), field), *field)).min() {
        Some((_, field)) if field == name => "It belongs to another of the inputs.".to_owned(),
        Some((..=2, field)) => format!("Did you mean `{field}`?"),
        Some(_) => format!("The inputs' fields are `{}`.", Vec::from_iter(fields).join("`, `")),
        None => String::new(),
    }
}

/// What to write instead of a word from another language.
pub(super) fn advice(word: &str) -> Option<&'static str> {
    Some(match word {
        "mut" => "Leave out `mut`. Any `let` variable can be changed.",
        "var" | "int" | "long" => "Declare a variable with `let`.",
        "function" | "def" | "func" | "pub" => "Start a function with `fn`.",
        "null" | "nil" | "None" | "undefined" => "Write `()` for no value.",
        "Some" | "unwrap" | "unwrap_or" | "is_none" | "is_some" => {
            "Use the value itself, which is `()` if it is missing."
        }
        "True" | "False" => "Write `true` and `false` in lower case.",
        "and" | "or" | "not" => "Write `&&` for and, `||` for or, and `!` for not.",
        "elif" => "Write `else if`.",
        "match" => "Write `switch` instead of `match`.",
        "as" => "Leave out the cast. All numbers are 64-bit integers.",
        "Math" => "Call `min`, `max` and `abs` directly.",
        "length" | "size" => "An array's length is `len()`.",
        "includes" => "Write `item in array`.",
        "iter" | "into_iter" | "collect" | "clone" => "Leave it out, and use the array directly.",
        "append" | "add" => "Add an item with `array.push(item)`.",
        "range" => "Write a range as `0..n`.",
        "is" => "Compare with `==` or `!=`, as in `x == ()` for no value.",
        "print" | "println" | "printf" | "console" | "System" | "debug" => {
            "Print one value at a time, as in `print(x)` or `print(\"x is \" + x)`."
        }
        "Long" | "Integer" | "Number" | "Infinity" | "inf" => EXTREMES,
        _ => return None,
    })
}
