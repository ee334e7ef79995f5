//! Splits source text into rough tokens. Unlike Rhai's lexer, it accepts anything and gives byte offsets.

const OPERATORS: [&str; 13] = ["..=", "..", "==", "!=", "<=", ">=", "&&", "||", "+=", "-=", "??", "<<", ">>"];

/// Each token with its offset, without comments and ASCII spaces.
pub(crate) fn tokens(source: &str) -> Vec<(usize, &str)> {
    let is_word = |letter: char| letter.is_ascii_alphanumeric() || letter == '_';
    let (mut tokens, mut at) = (Vec::new(), 0);
    while let Some(first) = source[at..].chars().next() {
        let rest = &source[at..];
        let through = |end: &str| rest[1..].find(end).map_or(rest.len(), |found| 1 + found + end.len());
        let (len, is_code) = match first {
            '/' if rest.starts_with("//") => (through("\n"), false),
            '/' if rest.starts_with("/*") => (through("*/"), false),
            '"' => (through("\""), true),
            _ if is_word(first) => (rest.find(|letter| !is_word(letter)).unwrap_or(rest.len()), true),
            _ => {
                let operator = OPERATORS.into_iter().find(|operator| rest.starts_with(operator));
                (operator.map_or(first.len_utf8(), str::len), !first.is_ascii_whitespace())
            }
        };
        tokens.extend(is_code.then_some((at, &rest[..len])));
        at += len;
    }
    tokens
}

/// The value of a decimal or hexadecimal literal.
pub(crate) fn integer(token: &str) -> Option<i64> {
    let digits = token.starts_with(|letter: char| letter.is_ascii_digit()).then(|| token.replace('_', ""))?;
    digits.strip_prefix("0x").map_or_else(|| digits.parse(), |hex| i64::from_str_radix(hex, 16)).ok()
}

/// The distinct integer literals, ascending.
pub(crate) fn literals(source: &str) -> Vec<i64> {
    let values = tokens(source).into_iter().filter_map(|(_, token)| integer(token));
    values.collect::<std::collections::BTreeSet<_>>().into_iter().collect()
}
