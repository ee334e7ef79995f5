//! The manual's relative links point to existing files.

use std::path::Path;

use super::text::regex;

/// Checks the file or folder that each inline link or image names. Fragments aren't checked.
fn broken_links(path: &str, text: &str) -> Vec<String> {
    if !regex(r"^(README|ARCHITECTURE|CHANGELOG|docs/.+)\.md$").is_match(path) {
        return Vec::new();
    }
    let page = Path::new(env!("CARGO_MANIFEST_DIR")).join("..").join(path);
    let folder = page.parent().expect("a page is in a folder");
    let prose = regex(r"(?s)```.*?```|`[^`]*`").replace_all(text, "");
    let link = regex(r"\]\(([^)#\s]+)");
    link.captures_iter(&prose)
        .filter(|found| !found[1].contains(':') && !folder.join(&found[1]).exists())
        .map(|found| format!("{path}: {}", &found[1]))
        .collect()
}

#[test]
fn relative_links_resolve() {
    super::expect_clean("broken links", broken_links);
}

#[test]
fn only_broken_relative_links_are_reported() {
    let valid = "[a](../README.md#licence) [b](#run) [c](https://example.org/c) `[d](d.md)`\n```\n[e](e.md)\n```";
    let text = format!("{valid} [`f`](missing.md#top) ![g](images/missing.png)");
    assert_eq!(broken_links("docs/cli.md", &text), ["docs/cli.md: missing.md", "docs/cli.md: images/missing.png"]);
}
