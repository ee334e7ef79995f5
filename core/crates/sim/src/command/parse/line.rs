//! One line as tokens, and the tokens as arguments that are taken one by one.

use super::names::NameScope;
use super::{Expected, Problem, duration};
use crate::command::Timings;
use crate::command::reference::{Parameter, has_option, prerequisite};
use crate::ids::Names;

/// What was read. Problems are rare, and large: one lies aside, so that handing on what was read costs little.
pub(crate) type Read<T> = Result<T, Box<Problem>>;

/// A word, or `name=value`.
#[derive(Debug, Default)]
pub(super) struct Token {
    /// In characters, 1 for the first.
    column: u32,
    /// What stands before an unquoted `=`.
    pub(super) name: Option<String>,
    pub(super) text: String,
    /// A quoted text is never the bare word `null`.
    pub(super) quoted: bool,
    /// What the script says, if the token has been rewritten.
    original: Option<String>,
}

impl Token {
    pub(super) fn is_option(&self, name: &str) -> bool {
        self.name.as_deref() == Some(name)
    }

    pub(super) fn rewrite(&mut self, name: &str, text: String) {
        self.original = Some(self.as_written());
        (self.name, self.text) = (Some(name.to_owned()), text);
    }

    pub(super) fn replace(&mut self, range: std::ops::Range<usize>, text: &str) {
        self.original = Some(self.as_written());
        self.text.replace_range(range, text);
    }

    fn as_written(&self) -> String {
        match (&self.original, &self.name) {
            (Some(original), _) => original.clone(),
            (None, Some(name)) => format!("{name}={}", self.text),
            (None, None) => self.text.clone(),
        }
    }
}

struct Reader<'a> {
    rest: std::iter::Peekable<std::str::Chars<'a>>,
    column: u32,
    line: u32,
}

/// Cuts a line into tokens; a comment runs from a `#` at the start of a token to the end.
fn tokens(line: &str, number: u32) -> Read<Vec<Token>> {
    let mut reader = Reader { rest: line.chars().peekable(), column: 1, line: number };
    let mut tokens = Vec::new();
    loop {
        while reader.rest.peek().is_some_and(|c| c.is_whitespace()) {
            reader.next();
        }
        match reader.rest.peek() {
            None | Some('#') => return Ok(tokens),
            Some(_) => tokens.push(reader.token()?),
        }
    }
}

impl Reader<'_> {
    fn next(&mut self) -> Option<char> {
        self.column += 1;
        self.rest.next()
    }

    fn token(&mut self) -> Read<Token> {
        let mut token = Token { column: self.column, ..Token::default() };
        while let Some(&c) = self.rest.peek() {
            if c.is_whitespace() {
                break;
            }
            self.next();
            match c {
                '=' if token.name.is_none() && !token.quoted => token.name = Some(std::mem::take(&mut token.text)),
                '"' => {
                    token.quoted = true;
                    self.quoted(&mut token.text)?;
                }
                c => token.text.push(c),
            }
        }
        Ok(token)
    }

    /// The rest of a quoted text, its closing quote included.
    fn quoted(&mut self, text: &mut String) -> Read<()> {
        loop {
            match self.next() {
                None => return Err(self.problem(String::new(), Expected::ClosingQuote)),
                Some('"') => return Ok(()),
                Some('\\') => text.push(self.escape()?),
                Some(c) => text.push(c),
            }
        }
    }

    fn escape(&mut self) -> Read<char> {
        let wrong = |reader: &Self, found: String| reader.problem(found, Expected::Escape);
        match self.next() {
            Some('n') => Ok('\n'),
            Some('t') => Ok('\t'),
            Some('r') => Ok('\r'),
            Some(c @ ('"' | '\\')) => Ok(c),
            Some('u') if self.rest.peek() == Some(&'{') => {
                self.next();
                let mut digits = String::new();
                while let Some(c) = self.rest.next_if(|c| *c != '}') {
                    self.column += 1;
                    digits.push(c);
                }
                self.next();
                let code = u32::from_str_radix(&digits, 16).ok();
                code.and_then(char::from_u32).ok_or_else(|| wrong(self, format!("\\u{{{digits}}}")))
            }
            Some(c) => Err(wrong(self, format!("\\{c}"))),
            None => Err(wrong(self, String::new())),
        }
    }

    fn problem(&self, found: String, expected: Expected) -> Box<Problem> {
        Box::new(Problem { line: self.line, column: self.column.saturating_sub(1).max(1), found, expected })
    }
}

/// The tokens behind a command's word.
pub(crate) struct Arguments {
    verb: Option<Token>,
    pub(super) tokens: Vec<Token>,
    pub(super) names: NameScope,
    /// Those of the `cluster` line, once there has been one.
    pub(crate) timings: Timings,
    /// An option that could have been there.
    lacking: Option<&'static str>,
    line: u32,
    end_column: u32,
    /// If set, collects every argument that the parser looks for.
    pub(crate) trace: Option<Vec<Parameter>>,
}

impl Arguments {
    pub(crate) fn new(text: &str, line: u32) -> Read<Self> {
        let mut tokens = tokens(text, line)?;
        let verb = if tokens.is_empty() { None } else { Some(tokens.remove(0)) };
        let end_column = u32::try_from(text.chars().count() + 1).unwrap_or(u32::MAX);
        let (names, timings) = Default::default();
        Ok(Arguments { verb, tokens, names, timings, lacking: None, line, end_column, trace: None })
    }

    pub(crate) fn declared_names(&self) -> Names {
        self.names.declared.clone()
    }

    pub(crate) fn verb(&self) -> Option<String> {
        self.verb.as_ref().map(Token::as_written)
    }

    pub(crate) fn problem_at_verb(&self, expected: Expected) -> Box<Problem> {
        let column = self.verb.as_ref().map_or(1, |verb| verb.column);
        Box::new(Problem { line: self.line, column, found: self.verb().unwrap_or_default(), expected })
    }

    pub(crate) fn problem_at_end(&self, expected: Expected) -> Box<Problem> {
        Box::new(Problem { line: self.line, column: self.end_column, found: String::new(), expected })
    }

    /// An option that is needed is not there: what stands there without its name, or the line's end.
    pub(crate) fn lacks(&self, name: &'static str) -> Box<Problem> {
        let expected = Expected::Option(name);
        let nameless = self.tokens.iter().find(|token| token.name.is_none());
        nameless.map_or_else(|| self.problem_at_end(expected), |token| self.wrong(token, expected))
    }

    /// The next word that is no option, if `read` understands it.
    pub(crate) fn fits<T>(&mut self, expected: Expected, read: impl Fn(&str) -> Option<T>) -> Read<T> {
        let token = self.positional(expected)?;
        read(&token.text).ok_or_else(|| self.wrong(&token, expected))
    }

    /// Like [`Arguments::fits`], for an argument that can be left out.
    pub(crate) fn optional<T>(&mut self, expected: Expected, read: impl Fn(&str) -> Option<T>) -> Read<Option<T>> {
        self.record(None, expected);
        self.next_word().map(|token| read(&token.text).ok_or_else(|| self.wrong(&token, expected))).transpose()
    }

    pub(super) fn positional(&mut self, expected: Expected) -> Read<Token> {
        self.record(None, expected);
        self.next_word().ok_or_else(|| self.problem_at_end(expected))
    }

    fn next_word(&mut self) -> Option<Token> {
        let at = self.tokens.iter().position(|token| token.name.is_none())?;
        Some(self.tokens.remove(at))
    }

    fn record(&mut self, name: Option<&'static str>, expected: Expected) {
        if let Some(trace) = &mut self.trace {
            trace.push(Parameter { name, expected });
        }
    }

    pub(crate) fn has(&self, name: &str) -> bool {
        self.tokens.iter().any(|token| token.is_option(name))
    }

    /// Adds an option, unless the line already has it.
    pub(crate) fn default_to(&mut self, name: &str, value: &str) {
        if !self.has(name) {
            let (name, text) = (Some(name.to_owned()), value.to_owned());
            self.tokens.push(Token { column: self.end_column, name, text, ..Token::default() });
        }
    }

    /// Replaces an option, or removes it if there is no value.
    pub(super) fn set(&mut self, name: &str, value: Option<&str>) {
        self.tokens.retain(|token| !token.is_option(name));
        value.into_iter().for_each(|value| self.default_to(name, value));
    }

    pub(super) fn named(&mut self, name: &'static str, expected: Expected) -> Option<Token> {
        debug_assert!(
            self.verb().is_some_and(|verb| has_option(&verb, name)),
            "add `{name}` to this command's options in its options.rs"
        );
        self.record(Some(name), expected);
        let at = self.tokens.iter().position(|token| token.is_option(name));
        // Topic and partition are looked for first, and seldom what was meant.
        if at.is_none() && self.lacking.is_none_or(|lacking| ["topic", "partition"].contains(&lacking)) {
            self.lacking = Some(name);
        }
        at.map(|at| self.tokens.remove(at))
    }

    pub(crate) fn word<T>(&mut self, words: &'static [&'static str], read: impl Fn(&str) -> Option<T>) -> Read<T> {
        self.fits(Expected::OneOf(words), read)
    }

    pub(crate) fn bare_number<T: TryFrom<i64>>(&mut self, least: i64, most: i64) -> Read<T> {
        self.fits(Expected::Number { least, most }, |text| number_in(text, least, most))
    }

    pub(crate) fn bare_duration<T: TryFrom<i64>>(&mut self, least: i64, most: i64) -> Read<T> {
        self.fits(Expected::Duration { least, most }, |text| in_range(duration::parse_ms(text)?, least, most))
    }

    /// The option `name=…`, if it is there. A time also accepts a unit, as in `5s`.
    pub(crate) fn number<T: TryFrom<i64>>(&mut self, name: &'static str, least: i64, most: i64) -> Read<Option<T>> {
        let Some(unit_ms) = duration::unit_ms(name) else {
            return self.take(name, Expected::Number { least, most }, |text| number_in(text, least, most));
        };
        let expected = if unit_ms == 1 { Expected::Duration { least, most } } else { Expected::Number { least, most } };
        self.take(name, expected, |text| in_range(duration::parse_in(unit_ms, text)?, least, most))
    }

    pub(crate) fn needed_number<T: TryFrom<i64>>(&mut self, name: &'static str, least: i64, most: i64) -> Read<T> {
        self.number(name, least, most)?.ok_or_else(|| self.lacks(name))
    }

    pub(crate) fn option<T>(
        &mut self,
        name: &'static str,
        words: &'static [&'static str],
        read: impl Fn(&str) -> Option<T>,
    ) -> Read<Option<T>> {
        // Kafka reads booleans in any letter case.
        self.take(name, Expected::OneOf(words), |text| {
            read(["true", "false"].into_iter().find(|word| word.eq_ignore_ascii_case(text)).unwrap_or(text))
        })
    }

    /// The option `name=…` as text; absent and the bare word `null` are both Kafka's null.
    pub(crate) fn text(&mut self, name: &'static str) -> Read<Option<String>> {
        let Some(token) = self.named(name, Expected::Text) else { return Ok(None) };
        Ok((token.quoted || token.text != "null").then_some(token.text))
    }

    pub(crate) fn take<T>(
        &mut self,
        name: &'static str,
        expected: Expected,
        read: impl Fn(&str) -> Option<T>,
    ) -> Read<Option<T>> {
        let Some(token) = self.named(name, expected) else { return Ok(None) };
        read(&token.text).map(Some).ok_or_else(|| self.wrong(&token, expected))
    }

    /// Nothing may be left.
    pub(crate) fn finish(&self) -> Read<()> {
        match self.tokens.first() {
            None => Ok(()),
            // A word that stands alone where words with names belong.
            Some(token) if token.name.is_none() => {
                Err(self.wrong(token, self.lacking.map_or(Expected::EndOfLine, Expected::Option)))
            }
            Some(token) => {
                let needed = self.verb().zip(token.name.as_ref()).and_then(|(verb, name)| prerequisite(&verb, name));
                Err(self.wrong(token, needed.map_or(Expected::EndOfLine, Expected::Prerequisite)))
            }
        }
    }

    pub(super) fn wrong(&self, token: &Token, expected: Expected) -> Box<Problem> {
        Box::new(Problem { line: self.line, column: token.column, found: token.as_written(), expected })
    }
}

fn number_in<T: TryFrom<i64>>(text: &str, least: i64, most: i64) -> Option<T> {
    in_range(text.parse().ok()?, least, most)
}

fn in_range<T: TryFrom<i64>>(number: i64, least: i64, most: i64) -> Option<T> {
    if !(least..=most).contains(&number) {
        return None;
    }
    T::try_from(number).ok()
}
