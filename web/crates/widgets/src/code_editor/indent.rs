//! What Tab, Enter and a closing brace do to the indentation. Positions are in bytes.

use std::ops::Range;

#[derive(Debug)]
pub struct Edit {
    pub replaces: Range<usize>,
    pub text: String,
    /// The selection afterwards.
    pub selects: Range<usize>,
}

impl Edit {
    fn typing(replaces: Range<usize>, text: String) -> Edit {
        let caret = replaces.start + text.len();
        Edit { replaces, text, selects: caret..caret }
    }
}

/// The edit that a key makes, or `None` to leave the key to the browser.
pub fn on_key(text: &str, selection: Range<usize>, key: &str, shift: bool) -> Option<Edit> {
    let unit = if text.lines().any(|line| indentation(line).len() == 2) { "  " } else { "    " };
    let line_start = text.get(..selection.start)?.rfind('\n').map_or(0, |at| at + 1);
    let before = &text[line_start..selection.start];
    match key {
        "Enter" => {
            let deeper = if before.trim_end().ends_with(['{', '[', '(']) { unit } else { "" };
            Some(Edit::typing(selection, format!("\n{}{deeper}", indentation(before))))
        }
        "}" if before.trim().is_empty() && before.ends_with(unit) => {
            Some(Edit::typing(selection.start - unit.len()..selection.end, key.to_owned()))
        }
        "Tab" if selection.is_empty() && !shift => Some(Edit::typing(selection, unit.to_owned())),
        "Tab" => {
            // A selection that ends at the start of a line doesn't include that line.
            let last = selection.end - usize::from(text.get(selection.clone())?.ends_with('\n'));
            let replaces = line_start..text[last..].find('\n').map_or(text.len(), |at| last + at);
            let lines = text[replaces.clone()].split('\n').map(|line| match shift {
                true => line[indentation(line).len().min(unit.len())..].to_owned(),
                false => format!("{unit}{line}"),
            });
            let text = lines.collect::<Vec<_>>().join("\n");
            let caret = (selection.start + text.len()).saturating_sub(replaces.len()).max(line_start);
            let selects = if selection.is_empty() { caret..caret } else { line_start..line_start + text.len() };
            Some(Edit { replaces, text, selects })
        }
        _ => None,
    }
}

fn indentation(line: &str) -> &str {
    &line[..line.len() - line.trim_start_matches([' ', '\t']).len()]
}
