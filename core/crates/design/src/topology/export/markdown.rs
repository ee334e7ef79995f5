//! Text as Markdown.

pub(super) fn bullets(lines: impl IntoIterator<Item = String>) -> String {
    Vec::from_iter(lines.into_iter().map(|it| format!("- {it}"))).join("\n")
}

/// Each heading with its blocks. Empty ones are left out.
pub(super) fn page<'a>(sections: impl IntoIterator<Item = (&'a str, Vec<String>)>) -> String {
    let each = sections.into_iter().filter_map(|(heading, mut blocks)| {
        blocks.retain(|block| !block.trim().is_empty());
        (!blocks.is_empty()).then(|| format!("\n## {heading}\n\n{}\n", blocks.join("\n\n")))
    });
    each.collect()
}

/// Escapes text for both CommonMark and Python-Markdown. The latter accepts fewer backslash escapes, so the other
/// characters become entities.
pub(super) fn plain(text: &str) -> String {
    let line = |line: &str| {
        let line = line.trim();
        let digits = line.bytes().take_while(u8::is_ascii_digit).count();
        let mut escaped = String::new();
        for (index, character) in line.char_indices() {
            match character {
                '\\' | '`' | '*' | '_' | '[' | ']' | '{' | '}' | '#' => escaped.extend(['\\', character]),
                '-' | '+' | '!' if index == 0 => escaped.extend(['\\', character]),
                '.' | ')' if index == digits && digits > 0 => escaped.extend(['\\', character]),
                '<' => escaped += "&lt;",
                '>' => escaped += "&gt;",
                '&' => escaped += "&amp;",
                '=' | ':' if index > 0 => escaped.push(character),
                '=' | ':' | '|' | '~' | '$' => escaped += &format!("&#{};", u32::from(character)),
                _ => escaped.push(character),
            }
        }
        escaped
    };
    crate::text::lines(text).map(line).collect::<Vec<_>>().join("\n")
}
