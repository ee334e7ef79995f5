//! Rhai's errors, in words for someone who has never seen Rhai.

use super::DISABLED_KEYWORDS;
use super::hints::{self, advice};
use super::limits::Exceeded;
use crate::{CodeError, ErrorKind, Value};
use rhai::{EvalAltResult, ParseError, ParseErrorType, Position};

/// Messages can quote the code's own text.
const MESSAGE_CHARS_MAX: usize = 300;

pub(super) fn syntax(error: &ParseError, source: &str) -> CodeError {
    let reported = position(error.position()).unwrap_or((1, 1));
    let (line, column) = next_token(source, reported).unwrap_or(reported);
    let text = source.lines().nth(line - 1).unwrap_or_default();
    let (before, rest) = text.split_at(text.char_indices().nth(column - 1).map_or(text.len(), |(at, _)| at));
    let word = rest.split(|letter: char| !letter.is_alphanumeric() && letter != '_').next().unwrap_or_default();
    // These are ordinary names, whose advice is for a call that fails.
    let keyword_advice =
        |word: &str| advice(word).filter(|_| !["print", "range", "append", "add", "size", "length"].contains(&word));
    let advice = keyword_advice(word).or_else(|| keyword_advice(before.split_whitespace().next_back()?));
    let message = match (error.err_type(), advice) {
        (ParseErrorType::ExprTooDeep, _) => "This is nested too deeply. Split it into smaller steps.".into(),
        _ if let Some(hint) = hints::for_line(text) => hint.into(),
        _ if DISABLED_KEYWORDS.contains(&word) => {
            format!("`{word}` isn't available. A part only computes a result from its arguments.")
        }
        (_, Some(advice)) => advice.into(),
        _ if rest.starts_with("->") || rest.starts_with(':') && (before.contains("fn ") || before.contains("let ")) => {
            "Leave out the type. Variables and functions don't declare one.".into()
        }
        _ if rest.starts_with("? ") => "Write `if test { a } else { b }` instead of `test ? a : b`.".into(),
        _ if rest.starts_with("=>") => "Write a closure as `|x| x + 1`.".into(),
        _ if before.ends_with('.') && rest.starts_with(|letter: char| letter.is_ascii_digit()) => {
            "Only whole numbers are available.".into()
        }
        (ParseErrorType::MissingToken(token, _), _) if token == ";" => "A `;` is missing before this.".into(),
        (ParseErrorType::MissingToken(token, _), _) if token == "}" => "A `{` has no matching `}`.".into(),
        (ParseErrorType::UnexpectedEOF, _) => "The code ends in the middle of an expression.".into(),
        (other, _) => other.to_string().replace('\'', "`").replace("Expecting", "Expected"),
    };
    // The end of the input can be on a line that an editor doesn't show.
    let line = line.min(source.trim_end().lines().count().max(1));
    CodeError { kind: ErrorKind::Syntax, message: sentence(&message), position: Some((line, column)) }
}

/// Rhai reports something missing at the end of the previous token, but our advice is about what stands in its place.
fn next_token(source: &str, (line, column): (usize, usize)) -> Option<(usize, usize)> {
    let line_start: usize = source.split_inclusive('\n').take(line - 1).map(str::len).sum();
    let (offset, _) = source[line_start..].char_indices().nth(column - 1)?;
    let mut rest = source[line_start + offset..].trim_start();
    while rest.starts_with("//") || rest.starts_with("/*") {
        let comment_end = if rest.starts_with("//") { "\n" } else { "*/" };
        rest = rest[2..].split_once(comment_end)?.1.trim_start();
    }
    let lines: Vec<_> = source[..source.len() - rest.len()].split('\n').collect();
    (!rest.is_empty()).then_some((lines.len(), lines.last()?.chars().count() + 1))
}

pub(super) fn global_variable(name: &str, source: &str) -> CodeError {
    let message = format!("A part can't remember anything between calls. Make `{name}` a `const`, or move it inside.");
    let line = source.lines().position(|line| line.contains(&format!("let {name}")));
    CodeError { kind: ErrorKind::Syntax, message, position: line.map(|index| (index + 1, 1)) }
}

pub(super) fn runtime(error: &EvalAltResult, arguments: &[Value]) -> CodeError {
    let position = position(error.position());
    let limit = match error {
        EvalAltResult::ErrorInFunctionCall(_, _, inner, _) => {
            let inner = runtime(inner, arguments);
            return CodeError { position: inner.position.or(position), ..inner };
        }
        EvalAltResult::ErrorTerminated(limit, _) => limit.clone().try_cast(),
        EvalAltResult::ErrorStackOverflow(_) => Some(Exceeded::Stack),
        EvalAltResult::ErrorDataTooLarge(..) => Some(Exceeded::Memory),
        _ => None,
    };
    let message = match limit {
        Some(Exceeded::Operations) => "The code ran for too long and was stopped. Look for a loop that never ends.",
        Some(Exceeded::Memory) => "An array, map or string grew too large, or is nested too deeply.",
        Some(Exceeded::Stack) => "Calls are nested too deeply. Look for a function that keeps calling itself.",
        None => return CodeError { kind: ErrorKind::Runtime, message: sentence(&mistake(error, arguments)), position },
    };
    CodeError { kind: ErrorKind::Limit, message: message.into(), position }
}

fn mistake(error: &EvalAltResult, arguments: &[Value]) -> String {
    match error {
        EvalAltResult::ErrorVariableNotFound(name, _) => {
            format!("There is no variable called `{name}` here. {}", advice(name).unwrap_or_default())
        }
        EvalAltResult::ErrorPropertyNotFound(name, _) => {
            format!("This value has no field called `{name}`. {}", hints::for_field(name, arguments))
        }
        EvalAltResult::ErrorFunctionNotFound(signature, _) => missing_function(signature),
        EvalAltResult::ErrorDotExpr(text, _) => match text.split('\'').collect::<Vec<_>>()[..] {
            [_, field, _, "()", ..] => format!("This value is `()`, so it has no `{field}`. Check for `== ()` first."),
            [_, field, _, owner, ..] => {
                format!("This is {}, so it has no `{field}`. {}", type_name(owner), advice(field).unwrap_or_default())
            }
            _ => text.clone(),
        },
        EvalAltResult::ErrorMismatchDataType(expected, found, _)
        | EvalAltResult::ErrorMismatchOutputType(expected, found, _) => {
            format!("Expected {} here, but found {}.", type_name(expected), type_name(found))
        }
        EvalAltResult::ErrorArrayBounds(len, index, _) => {
            format!("There is no item at index {index}, because the array's length is {len}.")
        }
        EvalAltResult::ErrorIndexingType(..) => "This value can't be indexed like that.".into(),
        EvalAltResult::ErrorFor(_) => "`for` needs an array, or a range such as `0..count`.".into(),
        EvalAltResult::ErrorAssignmentToConstant(..) | EvalAltResult::ErrorNonPureMethodCallOnConstant(..) => {
            "This changes a constant, or a variable from outside its closure. Use `let` and a `for` loop.".into()
        }
        EvalAltResult::ErrorRuntime(thrown, _) if thrown.is_string() => thrown.to_string(),
        EvalAltResult::ErrorRuntime(thrown, _) => format!("The code threw `{thrown:?}`."),
        other => other.to_string().split(" (line ").next().unwrap_or_default().into(),
    }
}

/// Rhai writes a signature as `name (i64, ())`.
fn missing_function(signature: &str) -> String {
    let Some((name, types)) = signature.strip_suffix(')').and_then(|rest| rest.split_once(" (")) else {
        return format!("This call doesn't work: {signature}");
    };
    let has_unit = types.contains("()");
    let types = types.split(", ").map(type_name).collect::<Vec<_>>().join(" and ");
    let advice = advice(name).unwrap_or(if has_unit { "Check for `== ()` first." } else { "" });
    if name.starts_with("anon$") {
        "This closure has the wrong number of parameters.".into()
    } else if name.starts_with(char::is_alphabetic) {
        format!("There is no function `{name}` that takes {types}. {advice}")
    } else {
        format!("`{name}` doesn't work on {types}. {advice}")
    }
}

pub(super) fn type_name(name: &str) -> &'static str {
    match name {
        "" => "no arguments",
        "()" => "`()`",
        "i64" => "a number",
        "bool" => "a boolean",
        "char" => "a character",
        "array" => "an array",
        "map" => "a map",
        "Fn" => "a function",
        _ if name.contains("range") => "a range",
        _ if name.contains("str") => "a string",
        _ => "another kind of value",
    }
}

fn position(position: Position) -> Option<(usize, usize)> {
    Some((position.line()?, position.position().unwrap_or(1)))
}

fn sentence(text: &str) -> String {
    let text: String = text.trim_end().chars().take(MESSAGE_CHARS_MAX).collect();
    if text.ends_with(['.', '?']) { text } else { text + "." }
}
