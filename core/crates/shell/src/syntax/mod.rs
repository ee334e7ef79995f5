//! Parses a command line into pipelines. Words keep their quotes until [`expand`] runs, just before their command.

mod compound;
mod expand;
mod lexer;
mod wrappers;

pub(crate) use expand::{expand, is_name, substitute, unescape};
use lexer::Token;
use std::mem::take;
pub(crate) use wrappers::{base_name, unwrap};

pub(crate) const COMMAND_BYTES_MAX: usize = 256 << 10;
pub(crate) const COMMAND_LINES_MAX: usize = 2_000;
const PIPELINE_LENGTH_MAX: usize = 16;

pub(crate) enum SyntaxError {
    /// Another line could complete it.
    Incomplete,
    Invalid(String),
}

struct Incomplete;

impl From<Incomplete> for SyntaxError {
    fn from(_: Incomplete) -> Self {
        SyntaxError::Incomplete
    }
}

#[derive(Default)]
pub(crate) struct Command {
    pub words: Vec<String>,
    pub redirects: Vec<Redirect>,
}

pub(crate) enum Redirect {
    /// An operator such as `>` or `2>>`, and the word after it.
    Word(&'static str, String),
    HereDocument {
        body: String,
        expands: bool,
    },
}

#[derive(Default)]
pub(crate) struct Pipeline {
    /// After `&&` or `||`: whether the previous command has to have succeeded.
    pub needs_success: Option<bool>,
    pub commands: Vec<Command>,
}

/// Pipelines joined by `&&` and `||`.
pub(crate) struct List {
    pub pipelines: Vec<Pipeline>,
    pub is_background: bool,
}

/// `text` ends with a line feed. It is only invalid once it is complete, so that no part of it is left to run alone.
pub(crate) fn parse(text: &str) -> Result<Vec<List>, SyntaxError> {
    let tokens = lexer::tokenize(text)?;
    let refusal = compound::refusal(&tokens)?;
    let last = tokens.iter().rfind(|token| !matches!(token, Token::Separator("\n")));
    if let Some(Token::Separator("|" | "&&" | "||")) = last {
        return Err(SyntaxError::Incomplete);
    }
    refusal.map_or_else(|| into_lists(tokens), Err).map_err(SyntaxError::Invalid)
}

fn into_lists(tokens: Vec<Token>) -> Result<Vec<List>, String> {
    let (mut lists, mut pipelines, mut pipeline, mut command) =
        (Vec::new(), Vec::new(), Pipeline::default(), Command::default());
    for token in tokens {
        let is_empty = command.words.is_empty() && command.redirects.is_empty();
        match token {
            Token::Invalid(problem) => return Err(problem),
            Token::Word(word) => command.words.push(word),
            Token::Redirect(redirect) => command.redirects.push(redirect),
            Token::Separator("\n") if is_empty => {}
            Token::Separator(separator) if is_empty => {
                return Err(format!("Expected a command before `{separator}`."));
            }
            Token::Separator("|") if pipeline.commands.len() + 1 == PIPELINE_LENGTH_MAX => {
                return Err(format!("A pipeline can have {PIPELINE_LENGTH_MAX} commands."));
            }
            Token::Separator("|") => pipeline.commands.push(take(&mut command)),
            Token::Separator(separator) => {
                pipeline.commands.push(take(&mut command));
                pipelines.push(take(&mut pipeline));
                match separator {
                    "&&" | "||" => pipeline.needs_success = Some(separator == "&&"),
                    _ => lists.push(List { pipelines: take(&mut pipelines), is_background: separator == "&" }),
                }
            }
        }
    }
    Ok(lists)
}
