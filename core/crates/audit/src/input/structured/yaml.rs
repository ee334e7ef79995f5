//! Builds trees from the YAML parser's events, enforcing the limits as it goes. JSON is read as YAML.

use std::collections::BTreeMap;

use saphyr_parser::{Event, Parser, ScalarStyle};

use super::tree::{BYTES_PER_VALUE, MAX_DEPTH, MAX_VALUES, Node, Value, has_too_many};
use crate::input::names;
use crate::note::Place;
use crate::platform::UNKNOWN;
use crate::site::Syntax;
use crate::words::count;

/// The parser's own messages aren't used, because they can quote the input.
type Error = (Place, String);

/// A node with its size and height after alias expansion.
#[derive(Clone)]
struct Measured {
    node: Node,
    size: usize,
    height: usize,
}

struct OpenCollection {
    children: Vec<Node>,
    anchor: usize,
    place: Place,
    size_before: usize,
    height: usize,
}

/// Docker and Kubernetes accept a closing bracket or quote that lines up with its key, although YAML 1.2 doesn't.
pub(super) fn parse(text: &str, start: Place) -> Result<Vec<Node>, Error> {
    let closes = |line: &str| line.trim().starts_with([']', '}']) || ["\"", "'", "'\""].contains(&line.trim());
    // Indentation with these can be valid YAML that means something else.
    if let Some(index) =
        text.lines().position(|line| line.trim_start_matches(' ').starts_with('\u{a0}') && !line.trim().is_empty())
    {
        return Err((start.down(index), "This line is indented with a no-break space. Use ordinary spaces.".into()));
    }
    let text = &*with_placeholders(text);
    match parse_strictly(text, start) {
        Err(_) if text.lines().any(closes) => {
            let lines = text.lines().flat_map(|line| [if closes(line) { "    " } else { "" }, line, "\n"]);
            parse_strictly(&lines.collect::<String>(), start)
        }
        result => result,
    }
}

/// Maven replaces `@project.version@` before anything reads the file. In YAML, no value may start like that.
fn with_placeholders(text: &str) -> String {
    let is_name = |name: &str| name.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"._-".contains(&byte));
    let mut replaced = String::with_capacity(text.len());
    for word in text.split_inclusive([' ', '\t', '\n', '[', ',']) {
        if let Some((name, _)) = word.strip_prefix('@').and_then(|rest| rest.split_once('@'))
            && is_name(name)
        {
            replaced += UNKNOWN;
        }
        replaced += word;
    }
    replaced
}

fn parse_strictly(text: &str, start: Place) -> Result<Vec<Node>, Error> {
    let too_deep = |place| (place, format!("This YAML is nested more than {MAX_DEPTH} levels deep."));
    let too_large = |place| {
        (place, format!("This YAML is too large. The limit is {} with aliases expanded.", count(MAX_VALUES, "value")))
    };
    if has_too_many(text, b",[{") {
        return Err(too_large(start));
    }
    let (mut documents, mut open, mut size) = (Vec::new(), Vec::<OpenCollection>::new(), 0);
    let mut anchors = BTreeMap::<usize, Measured>::new();
    for event in Parser::new_from_str(text) {
        let (event, span) = event.map_err(|error| {
            let place = start.down(error.marker().line().saturating_sub(1));
            if error.info().contains("recursion") {
                too_deep(place)
            } else {
                stray_text(text, start, error.marker().line()).unwrap_or((place, syntax_error(text)))
            }
        })?;
        let place = start.down(span.start.line().saturating_sub(1));
        let (anchor, done) = match event {
            Event::SequenceStart(..) | Event::MappingStart(..) if open.len() == MAX_DEPTH => {
                return Err(too_deep(place));
            }
            Event::SequenceStart(anchor, _) | Event::MappingStart(anchor, _) => {
                open.push(OpenCollection { children: Vec::new(), anchor, place, size_before: size, height: 1 });
                continue;
            }
            Event::SequenceEnd | Event::MappingEnd => {
                let Some(OpenCollection { children, anchor, place, size_before, height }) = open.pop() else {
                    continue;
                };
                let value = if event == Event::MappingEnd { mapping(&children)? } else { Value::List(children) };
                let inner = std::mem::replace(&mut size, size_before) - size_before;
                (anchor, Measured { node: Node::new(value, place), size: inner + 1, height })
            }
            Event::Scalar(text, style, anchor, tag) => {
                let place = place.down(matches!(style, ScalarStyle::Literal | ScalarStyle::Folded).into());
                let value = match text.as_ref() {
                    _ if tag.is_some_and(|tag| !tag.is_yaml_core_schema()) => Value::Unknown,
                    "" | "~" | "null" | "Null" | "NULL" if style == ScalarStyle::Plain => Value::Null,
                    text => Value::Text(text.to_owned()),
                };
                let node = Node::scalar(value, place, style != ScalarStyle::Plain);
                (anchor, Measured { node, size: 1 + text.len() / BYTES_PER_VALUE, height: 0 })
            }
            Event::Alias(id) => {
                (0, anchors.get(&id).cloned().ok_or((place, "This alias refers to itself.".to_owned()))?)
            }
            _ => continue,
        };
        size += done.size;
        if size > MAX_VALUES {
            return Err(too_large(place));
        } else if open.len() + done.height > MAX_DEPTH {
            return Err(too_deep(place));
        } else if anchor > 0 {
            anchors.insert(anchor, done.clone());
        }
        match open.last_mut() {
            Some(parent) => {
                parent.height = parent.height.max(done.height + 1);
                parent.children.push(done.node);
            }
            None if matches!(done.node.value(), Value::Unknown) => return Err((place, syntax_error(text))),
            None => documents.push(done.node),
        }
    }
    Ok(documents)
}

/// Finds what an editor or a web page has put near the line of an error.
fn stray_text(text: &str, start: Place, lines: usize) -> Option<Error> {
    let mut lines = text.lines().enumerate().take(lines + 1).skip(lines.saturating_sub(2));
    lines.find_map(|(index, line)| {
        let is_tabbed =
            line[..line.len() - line.trim_start().len()].contains('\t') && !text.trim_start().starts_with(['{', '[']);
        let tab = is_tabbed.then_some("is indented with a tab, which YAML doesn't allow. Use spaces");
        Some((start.down(index), format!("This line {}.", tab.or(crate::text::paste_damage(line))?)))
    })
}

fn syntax_error(text: &str) -> String {
    if text.contains("{{") || text.contains("{%") {
        "The audit can't read a Helm or Jinja template. Provide its output instead, such as that of helm template."
            .into()
    } else {
        "This isn't valid YAML 1.2 or JSON, so it wasn't read. Correct it, and provide each file separately.".into()
    }
}

fn mapping(children: &[Node]) -> Result<Value, Error> {
    let (mut entries, mut merged) = (BTreeMap::new(), Vec::new());
    for [key, value] in children.as_chunks().0 {
        match key.text() {
            None if key.is_null() => {}
            // `{{ name }}` is a mapping whose key is a mapping.
            None => return Ok(Value::Unknown),
            Some("<<") => merged.extend(value.items().iter().chain([value]).flat_map(Node::entries)),
            Some(name) => {
                let is_lost =
                    |old: Node| old.text().is_none() || (old.text() != value.text() && names::may_matter(name));
                let syntax = if key.is_quoted() { Syntax::Json } else { Syntax::Yaml };
                if entries.insert(name.to_owned(), value.clone().keyed(name, syntax, key.place())).is_some_and(is_lost)
                {
                    let says = "This key appears twice, so the file wasn't read. Separate documents with `---`.";
                    return Err((key.place(), says.to_owned()));
                }
            }
        }
    }
    for (name, value) in merged {
        if !entries.contains_key(name) {
            entries.insert(name.clone(), value.clone());
        }
    }
    Ok(Value::map(entries))
}
