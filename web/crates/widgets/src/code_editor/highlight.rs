//! Splits a line into tokens for colouring. It accepts any text, because code is usually half written.

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Language {
    Rhai,
    Rust,
    /// The lab's scripts.
    Script,
    Markdown,
    Toml,
    Java,
    Python,
    /// Files in the other languages, each under a line such as `=== prose.md`.
    Lesson,
}

const PLAIN: &str = "";
pub const COMMENT: &str = "code-comment";
pub const KEYWORD: &str = "code-word";
pub const NAME: &str = "code-name";
pub const NUMBER: &str = "code-number";
pub const STRING: &str = "code-text";

const RHAI_KEYWORDS: &str = "break const continue do else fn for if in let loop return switch throw until while";
const RUST_KEYWORDS: &str =
    "as break const continue dyn else fn for if impl in let loop match move mut pub ref return where while";
const JAVA_KEYWORDS: &str =
    "catch class else final finally for if import int new public static throws try var void while";
const PYTHON_KEYWORDS: &str = "continue def else except finally for from if import in is not or pass try while";

impl Language {
    /// The language of the file that this line of a lesson starts.
    pub(super) fn of_section(line: &str) -> Option<Language> {
        Some(Language::of_file(line.strip_prefix("=== ")?.trim_end()))
    }

    pub fn of_file(name: &str) -> Language {
        match name.rsplit('.').next() {
            Some("java") => Language::Java,
            Some("py") => Language::Python,
            Some("lab") => Language::Script,
            Some("toml") => Language::Toml,
            _ => Language::Markdown,
        }
    }

    /// Only programming languages have any.
    fn keywords(self) -> Option<&'static str> {
        match self {
            Language::Rhai => Some(RHAI_KEYWORDS),
            Language::Rust => Some(RUST_KEYWORDS),
            Language::Java => Some(JAVA_KEYWORDS),
            Language::Python => Some(PYTHON_KEYWORDS),
            _ => None,
        }
    }

    /// The whole line, as pairs of a CSS class and its text.
    pub fn tokens(self, line: &str) -> Vec<(&'static str, &str)> {
        let mut tokens: Vec<(&str, &str)> = Vec::new();
        let mut at = 0;
        while let Some(first) = line[at..].chars().next() {
            let starts_line = line[..at].trim_end().is_empty();
            let (class, length) = self.token(&line[at..], first, starts_line);
            let merged = tokens.pop_if(|(last, _)| *last == class).map_or(0, |(_, text)| text.len());
            tokens.push((class, &line[at - merged..at + length]));
            at += length;
        }
        tokens
    }

    /// The class and length of the token at the start of `rest`.
    fn token(self, rest: &str, first: char, starts_line: bool) -> (&'static str, usize) {
        let through = |end: char| rest[1..].find(end).map_or(rest.len(), |at| at + 2);
        match (self, first) {
            (Language::Lesson, _) => (COMMENT, rest.len()),
            (Language::Markdown, '#') | (Language::Toml, '[') if starts_line => (KEYWORD, rest.len()),
            (Language::Markdown, '>' | '-') if starts_line => (KEYWORD, 1),
            (Language::Markdown | Language::Rhai, '`') => (STRING, through('`')),
            (Language::Markdown, '[') if rest.contains("](") => (NAME, through(')')),
            (Language::Markdown, _) => (PLAIN, first.len_utf8()),
            (Language::Rhai | Language::Rust | Language::Java, '/') if rest.starts_with("//") => (COMMENT, rest.len()),
            (Language::Script | Language::Toml | Language::Python, '#') => (COMMENT, rest.len()),
            (_, '"') => (STRING, through('"')),
            _ if first.is_alphanumeric() => self.word(rest, starts_line),
            _ => (PLAIN, first.len_utf8()),
        }
    }

    fn word(self, rest: &str, starts_line: bool) -> (&'static str, usize) {
        let keywords = self.keywords();
        let joiners = if keywords.is_some() { "_" } else { "_.-" };
        let length = rest.find(|next: char| !next.is_alphanumeric() && !joiners.contains(next)).unwrap_or(rest.len());
        let (word, after) = rest.split_at(length);
        let class = match self {
            _ if word.starts_with(|first: char| first.is_ascii_digit()) || matches!(word, "true" | "false") => NUMBER,
            _ if keywords.unwrap_or_default().split(' ').any(|keyword| keyword == word) => KEYWORD,
            _ if keywords.is_some() && after.starts_with('(') => NAME,
            Language::Script if starts_line => KEYWORD,
            Language::Script | Language::Toml if after.trim_start().starts_with('=') => NAME,
            _ => PLAIN,
        };
        (class, length)
    }
}
