//! Gives a picture the rules of the site's style sheets that it uses, so that it can be a file of its own.

use std::collections::BTreeSet;

const TOKENS: &str = include_str!("../../../../style/tokens.css");
const SHEETS: [&str; 4] = [
    include_str!("../../../../style/bodies.css"),
    include_str!("../../../../style/cluster.css"),
    include_str!("../../../../style/kit.css"),
    include_str!("../../../../style/stage.css"),
];
const LIGHT: &str = ":root";
const DARK: &str = ":root[data-theme=\"dark\"]";
/// An image can't load fonts, and doesn't know the ground that it lies on.
const OVERRIDES: &str = ":root{--sans:IBM Plex Sans,Helvetica,Arial,sans-serif;--mono:IBM Plex Mono,Menlo,Consolas,\
    monospace;--stage:var(--body);--outline:var(--rule)}";
/// What the properties that affect a still picture start with.
const PAINTING: [&str; 9] =
    ["--", "fill", "stroke", "opacity", "font", "paint-order", "text-", "visibility", "display"];

struct Rule {
    selectors: String,
    declarations: Vec<String>,
}

pub(super) fn standalone(svg: &str) -> String {
    let lists = svg.split(" class=\"").skip(1).filter_map(|rest| rest.split('"').next());
    let classes: BTreeSet<&str> = lists.flat_map(str::split_whitespace).collect();
    let mut css = OVERRIDES.to_owned();
    for Rule { selectors, declarations } in SHEETS.into_iter().flat_map(rules) {
        let is_painting = |declaration: &String| PAINTING.iter().any(|start| declaration.starts_with(start));
        let declarations: Vec<String> = declarations.into_iter().filter(is_painting).collect();
        if !declarations.is_empty() && may_match(&selectors, &classes) {
            css += &format!("{selectors}{{{}}}", declarations.join(";"));
        }
    }
    let (light, dark) = (tokens(LIGHT, &css), tokens(DARK, &css));
    let style = format!(":root{{{light}}}@media screen and (prefers-color-scheme:dark){{:root{{{dark}}}}}{css}");
    // A record's key may contain characters that XML forbids.
    svg.replacen('>', &format!("><style>{style}</style>"), 1).replace(char::is_control, " ")
}

/// The theme's declarations of the tokens that `css` uses.
fn tokens(theme: &str, css: &str) -> String {
    let block = TOKENS.find(&format!("{theme} {{")).and_then(|start| rules(&TOKENS[start..]).into_iter().next());
    let is_used = |token: &String| token.split_once(':').is_some_and(|(name, _)| css.contains(&format!("var({name})")));
    block.into_iter().flat_map(|rule| rule.declarations).filter(is_used).collect::<Vec<_>>().join(";")
}

/// The sheet's plain rules. Those with others inside them are about the page, not the picture.
fn rules(sheet: &str) -> Vec<Rule> {
    let mut pieces = sheet.split("/*");
    let first = pieces.next().unwrap_or_default().to_owned();
    let sheet = pieces.fold(first, |kept, piece| kept + piece.split_once("*/").map_or("", |(_, after)| after));
    let squeezed = |text: &str| text.split_whitespace().collect::<Vec<_>>().join(" ");
    let (mut rules, mut start, mut depth) = (Vec::new(), 0, 0);
    for (index, brace) in sheet.match_indices(['{', '}']) {
        depth += if brace == "{" { 1 } else { -1 };
        if depth != 0 {
            continue;
        }
        let rule = sheet[start..index].split_once('{').filter(|(_, body)| !body.contains('{'));
        start = index + 1;
        if let Some((selectors, body)) = rule {
            let declarations = body.split(';').map(|declaration| squeezed(declaration).replacen(": ", ":", 1));
            rules.push(Rule { selectors: squeezed(selectors), declarations: declarations.collect() });
        }
    }
    rules
}

/// False if every selector needs a class that the picture lacks. What is in parentheses is taken to match.
fn may_match(selectors: &str, classes: &BTreeSet<&str>) -> bool {
    let mut depth = 0;
    let is_outside = |letter: &char| {
        depth += i32::from(*letter == '(') - i32::from(*letter == ')');
        depth == 0
    };
    let outside: String = selectors.chars().filter(is_outside).collect();
    let names = |selector: &str| -> Vec<String> {
        let name = |rest: &str| rest.chars().take_while(|letter| letter.is_alphanumeric() || *letter == '-').collect();
        selector.split('.').skip(1).map(name).collect()
    };
    let is_used = |name: &String| classes.contains(name.as_str());
    names(selectors).iter().any(is_used) && outside.split(',').any(|selector| names(selector).iter().all(is_used))
}
