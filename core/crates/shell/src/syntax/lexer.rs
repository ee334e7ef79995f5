//! Finds the operators outside quotes, which `shlex` doesn't know about.

use super::{Redirect, SyntaxError};

/// In both lists, longer operators come before their prefixes.
const REDIRECTS: [&str; 13] = ["<<<", "<<-", "<<", "<", "2>&", "1>&", ">&", "&>", "2>>", ">>", "2>", "1>", ">"];
const SEPARATORS: [&str; 6] = ["&&", "||", "|", "&", ";", "\n"];
/// Web pages put no-break spaces into commands.
const BLANKS: [char; 3] = [' ', '\t', '\u{a0}'];

pub(super) enum Token {
    Word(String),
    Redirect(Redirect),
    Separator(&'static str),
}

pub(super) fn tokenize(mut rest: &str) -> Result<Vec<Token>, SyntaxError> {
    let (mut tokens, mut line_start) = (Vec::new(), 0);
    while !rest.is_empty() {
        skip_blanks(&mut rest)?;
        if rest.starts_with('#') {
            rest = rest.trim_start_matches(|c| c != '\n');
        } else if let Some(operator) = take_operator(&mut rest, &REDIRECTS) {
            skip_blanks(&mut rest)?;
            let word = take_word(&mut rest)?;
            if word.is_empty() {
                return Err(SyntaxError::Invalid(format!("Expected a name after `{operator}`.")));
            }
            if operator == "<" && rest.starts_with('>') {
                return Err(SyntaxError::Invalid(format!("Replace <{word}> with a value.")));
            }
            tokens.push(Token::Redirect(Redirect::Word(operator, word)));
        } else if let Some(separator) = take_operator(&mut rest, &SEPARATORS) {
            tokens.push(Token::Separator(separator));
            if separator == "\n" {
                tokens[line_start..].iter_mut().try_for_each(|token| read_here_document(token, &mut rest))?;
                line_start = tokens.len();
            }
        } else {
            tokens.push(Token::Word(take_word(&mut rest)?));
        }
    }
    Ok(tokens)
}

/// Also skips a line continuation, even with the trailing blanks that pasting often adds.
fn skip_blanks(rest: &mut &str) -> Result<(), SyntaxError> {
    *rest = rest.trim_start_matches(BLANKS);
    while let Some(next) = rest.strip_prefix('\\').and_then(|it| it.trim_start_matches(BLANKS).strip_prefix('\n')) {
        *rest = next.trim_start_matches(BLANKS);
    }
    if rest.is_empty() { Err(SyntaxError::Incomplete) } else { Ok(()) }
}

fn take_operator(rest: &mut &str, operators: &[&'static str]) -> Option<&'static str> {
    let operator = operators.iter().find(|operator| rest.starts_with(**operator))?;
    *rest = &rest[operator.len()..];
    Some(operator)
}

fn take_word(rest: &mut &str) -> Result<String, SyntaxError> {
    let (text, mut quote) = (*rest, None);
    let mut chars = text.char_indices();
    while let Some((index, c)) = chars.next() {
        match (quote, c) {
            (Some(open), _) if c == open => quote = None,
            (Some('\''), _) => {}
            (_, '\\') => _ = chars.next(),
            _ if c == '`' || text[index..].starts_with("$(") => {
                return Err(SyntaxError::Invalid("The lab doesn't support command substitution.".into()));
            }
            (None, '\'' | '"') => quote = Some(c),
            (None, _) if BLANKS.contains(&c) || "\n|&;<>".contains(c) => {
                *rest = &text[index..];
                return Ok(text[..index].to_owned());
            }
            _ => {}
        }
    }
    Err(SyntaxError::Incomplete)
}

fn read_here_document(token: &mut Token, rest: &mut &str) -> Result<(), SyntaxError> {
    let Token::Redirect(Redirect::Word(operator @ ("<<" | "<<-"), word)) = token else { return Ok(()) };
    let (delimiter, mut body) = (shlex::split(word).unwrap_or_default().concat(), String::new());
    loop {
        let line;
        (line, *rest) = rest.split_once('\n').ok_or(SyntaxError::Incomplete)?;
        if line.trim() == delimiter {
            *token = Token::Redirect(Redirect::HereDocument { body, expands: delimiter == *word });
            return Ok(());
        }
        body.extend([if *operator == "<<-" { line.trim_start_matches('\t') } else { line }, "\n"]);
    }
}
