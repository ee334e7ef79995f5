//! Random runs reach every kind of event. The kinds are read from the engine's source, so a new one can't be missed.

use super::scenarios::GENERATORS;
use kafka_lab::event::EventKind;
use kafka_lab_analysis::words::story;
use kafka_lab_sim::sample;
use kafka_lab_sim::timeline::Run;
use std::collections::{BTreeMap, BTreeSet};
use std::io::Write;
use std::path::Path;

/// The variants of an enum, each with those of the event enum that it wraps, if any.
#[derive(Default)]
struct Kinds(BTreeMap<String, Kinds>);

fn identifiers(text: &str) -> impl Iterator<Item = &str> {
    text.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty())
}

fn read_sources(path: &Path) -> String {
    match path.read_dir() {
        Ok(entries) => entries.map(|entry| read_sources(&entry.expect("an entry").path())).collect(),
        Err(_) => std::fs::read_to_string(path).expect("a source file"),
    }
}

impl Kinds {
    fn declared(name: &str, source: &str) -> Self {
        let declarations = [format!("pub enum {name} {{\n"), format!("pub enum {name}Kind {{\n")];
        let (_, body) = declarations.iter().find_map(|head| source.split_once(head)).expect(name);
        let (mut kinds, mut variant) = (Kinds::default(), "");
        let lines = body.lines().take_while(|line| *line != "}");
        for line in lines.filter(|line| !line.trim_start().starts_with(['/', '#'])) {
            let mut words = identifiers(line);
            if line.strip_prefix("    ").is_some_and(|rest| rest.starts_with(char::is_uppercase)) {
                variant = words.next().expect("a name");
                kinds.0.insert(variant.to_owned(), Kinds::default());
            }
            if let Some(inner) = words.find(|word| word.ends_with("Event") || word.ends_with("Note")) {
                kinds.0.insert(variant.to_owned(), Kinds::declared(inner, source));
            }
        }
        kinds
    }

    /// Such as `/Consumer/Handler/Skipped`.
    fn paths(&self) -> BTreeSet<String> {
        if self.0.is_empty() {
            return [String::new()].into();
        }
        let nested = self.0.iter().map(|(name, inner)| (name, inner.paths()));
        nested.flat_map(|(name, paths)| paths.into_iter().map(move |path| format!("/{name}{path}"))).collect()
    }

    fn path_of(&self, event: &EventKind) -> String {
        // The variants come first, and the rest can be whole batches.
        let mut head = [0; 256];
        let _ = write!(&mut head[..], "{event:?}");
        let (mut kinds, mut path) = (self, String::new());
        for word in identifiers(&String::from_utf8_lossy(&head)) {
            if let Some(inner) = kinds.0.get(word) {
                path.extend(["/", word]);
                kinds = inner;
            }
        }
        path
    }
}

#[test]
fn random_runs_reach_every_kind_of_event_and_each_event_has_a_sentence() {
    let kinds = Kinds::declared("EventKind", &read_sources(Path::new("crates/sim/src")));
    let mut unreached = kinds.paths();
    let unscripted = std::fs::read_to_string("tests/templates/unscripted-events.txt").expect("a list");
    for path in unscripted.lines().filter(|line| line.starts_with('/')) {
        assert!(unreached.remove(path), "there is no event {path}");
    }
    let samples = (0..crate::quick_or(30, 600)).map(|seed| sample::script(seed, 100));
    let others = (0..crate::quick_or(1, 30)).flat_map(|seed| GENERATORS.map(|make| make(seed)));
    for script in samples.chain(others) {
        for event in Run::play(&script).events() {
            let sentence = story(event).to_string();
            assert!(sentence.ends_with('.') && sentence.len() > 12, "{event:?}: “{sentence}”");
            unreached.remove(&kinds.path_of(&event.kind));
        }
        if unreached.is_empty() {
            return;
        }
    }
    // The quick sample is too small for the rare kinds.
    let allowed = crate::quick_or(kinds.paths().len() / 2, 0);
    assert!(unreached.len() <= allowed, "add moves to core/tests/templates that reach {unreached:#?}");
}

#[test]
fn a_new_inner_kind_has_to_be_reached_too() {
    let source =
        "pub enum A {\n    /// Not an OldEvent.\n    Old,\n    Outer {\n        event: Box<NewEvent>,\n    },\n}
pub enum NewEvent {\n    #[doc(hidden)]\n    Fresh(u8),\n}";
    assert_eq!(Vec::from_iter(Kinds::declared("A", source).paths()), ["/Old", "/Outer/Fresh"]);
}
