//! Text as Java source.

/// The compiler reads `\u` escapes before anything else, so control characters become octal ones.
pub(super) fn literal(text: &str) -> String {
    let escape = |character: char| match character {
        '"' | '\\' => format!("\\{character}"),
        _ if character.is_control() => format!("\\{:03o}", u32::from(character)),
        _ => character.to_string(),
    };
    format!("\"{}\"", String::from_iter(text.chars().map(escape)))
}

pub(super) fn list(texts: impl IntoIterator<Item = impl AsRef<str>>) -> String {
    format!("List.of({})", Vec::from_iter(texts.into_iter().map(|it| literal(it.as_ref()))).join(", "))
}
