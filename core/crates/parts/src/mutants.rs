//! Tests the attacks themselves: a small change to a reference part must be rejected, or be listed as harmless.

use crate::attack::testing::{EXHAUSTIVE, compile};
use crate::attack::{Attack, Verdict};
use crate::tokens::{integer, tokens};
use crate::{Part, describe};
use std::ops::Range;

const SURVIVORS: &str = include_str!("../reference/survivors.md");

/// A token is replaced by each of the others in its group.
const GROUPS: [&[&str]; 13] = [
    &["<", "<=", ">", ">=", "==", "!="],
    &["+", "-", "*", "/", "%"],
    &["+=", "-="],
    &["&", "^"],
    &["&&", "||"],
    &["..", "..="],
    &["min", "max"],
    &["first", "last"],
    &["some", "all"],
    &["true", "false"],
    &["break", "continue"],
    &["\"ack\"", "\"wait\"", "\"reject\""],
    &["\"append\"", "\"duplicate\"", "\"fence\"", "\"out of order\""],
];

struct Mutant {
    part: Part,
    name: String,
    source: String,
}

/// The number of tokens before a delimiter or an unmatched parenthesis. `opening` depends on the direction.
fn extent<'a>(tokens: impl Iterator<Item = &'a (usize, &'a str)>, opening: &str, delimiters: &[&str]) -> usize {
    let mut depth = 0;
    let inside = tokens.take_while(|(_, token)| {
        depth += if *token == opening { 1 } else { -i32::from(["(", ")"].contains(token)) };
        depth > 0 || depth == 0 && !delimiters.contains(token)
    });
    inside.count()
}

/// The edits at one token: which tokens to replace, and with what.
fn edits(tokens: &[(usize, &str)], index: usize) -> Vec<(Range<usize>, String)> {
    const AROUND_OPERAND: &[&str] = &["&&", "||", "if", "=", "|", ";", "{", "}"];
    let (token, next) = (tokens[index].1, index + 1);
    let group = GROUPS.into_iter().find(|group| group.contains(&token) && token != "first").unwrap_or_default();
    let others = group.iter().filter(|other| **other != token).map(ToString::to_string);
    let numbers = integer(token).into_iter().flat_map(|value| [value - 1, value + 1]).map(|value| value.to_string());
    let mut edits: Vec<_> = others.chain(numbers).map(|text| (index..next, text)).collect();
    let following = |delimiters| next..next + extent(tokens[next..].iter(), "(", delimiters);
    let conditions = match token {
        "if" => vec![following(&["{"])],
        "&&" | "||" => {
            vec![index - extent(tokens[..index].iter().rev(), ")", AROUND_OPERAND)..index, following(AROUND_OPERAND)]
        }
        _ => Vec::new(),
    };
    edits.extend(conditions.into_iter().flat_map(|range| ["true", "false"].map(|text| (range.clone(), text.into()))));
    edits.extend((token == "!").then(|| (index..next, String::new())));
    edits
}

fn mutants() -> Vec<Mutant> {
    let mut mutants = Vec::new();
    for part in Part::ALL {
        let source = describe(part).reference;
        let tokens = tokens(source);
        for (range, new) in (0..tokens.len()).flat_map(|index| edits(&tokens, index)) {
            let (start, (last_start, last)) = (tokens[range.start].0, tokens[range.end - 1]);
            let (before, end) = (&source[..start], last_start + last.len());
            let (line, column) = (before.lines().count(), start - before.rfind('\n').unwrap());
            let old = source[start..end].split_whitespace().collect::<Vec<_>>().join(" ");
            let name = format!("{}:{line}:{column}: {old} → {new}", part.name());
            mutants.push(Mutant { part, name, source: [before, &new, &source[end..]].concat() });
        }
    }
    mutants
}

fn listed() -> impl Iterator<Item = &'static str> {
    SURVIVORS.lines().filter_map(|line| line.strip_prefix("- `")?.strip_suffix('`'))
}

fn check(mutants: impl Iterator<Item = Mutant>) {
    let (mut refuted, mut failing, mut survived, mut surprises) = (0, 0, 0, Vec::new());
    for Mutant { part, name, source } in mutants {
        let verdict = Attack::new(part, &compile(part, &source)).finish();
        match (verdict, listed().any(|listed| listed == name)) {
            (Verdict::Refuted(_), false) => refuted += 1,
            (Verdict::CannotRun(_), false) => failing += 1,
            (Verdict::Passed(pass), true) if pass.warnings.is_empty() => survived += 1,
            (Verdict::Passed(pass), _) => surprises.push(format!("survived: {name} {}", pass.warnings.concat())),
            (_, true) => surprises.push(format!("listed, but rejected: {name}")),
        }
    }
    println!("{refuted} mutants refuted, {failing} stopped by an error, {survived} listed as harmless");
    assert!(surprises.is_empty(), "see reference/survivors.md\n{}", surprises.join("\n"));
}

#[test]
fn mutants_are_rejected_or_listed() {
    let (mutants, step) = (mutants().into_iter(), if EXHAUSTIVE { 1 } else { 16 });
    check(mutants.filter(|mutant| EXHAUSTIVE || listed().all(|name| name != mutant.name)).step_by(step));
}

#[test]
fn every_listed_survivor_exists() {
    let mutants = mutants();
    listed().for_each(|name| assert!(mutants.iter().any(|mutant| mutant.name == name), "{name}"));
}
