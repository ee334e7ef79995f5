//! Puts values into a toy's texts and scripts.

/// Replaces each `{name}` that has a value. `{name|order|orders}` adds the noun that fits the number.
pub(super) fn fill(template: &str, value_of: &dyn Fn(&str) -> Option<String>) -> String {
    let (mut text, mut rest) = (String::new(), template);
    while let Some((before, (inner, after))) = rest.split_once('{').and_then(|(a, b)| Some((a, b.split_once('}')?))) {
        let mut parts = inner.split('|');
        let filled = parts.next().and_then(value_of).map(|value| match parts.nth(usize::from(value != "1")) {
            Some(noun) => format!("{value} {noun}"),
            None => value,
        });
        text.push_str(before);
        text.push_str(&filled.unwrap_or_else(|| format!("{{{inner}}}")));
        rest = after;
    }
    text + rest
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_template_agrees_its_nouns_and_keeps_unknown_names() {
        let value_of = |name: &str| ["", "one", "two"].iter().position(|it| *it == name).map(|it| it.to_string());
        assert_eq!(fill("{one|order|orders}, {two|is|are} {three}", &value_of), "1 order, 2 are {three}");
    }
}
