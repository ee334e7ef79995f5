//! Finds glossary terms in prose, and wraps them in [`Inline::Term`].

use std::cmp::Reverse;

use super::Glossary;
use crate::Scene;
use crate::model::{Block, Inline};

impl Glossary {
    /// Marks the terms in a scene's steps and practice. Headings and questions are left alone, because they label links
    /// and controls.
    pub fn mark(&self, scene: &mut Scene) {
        let slug = &scene.text.slug;
        for beat in &mut scene.text.beats {
            let mut marker = Marker::new(self, slug, &beat.id);
            for piece in beat.text.iter_mut().chain(&mut beat.after) {
                marker.mark_blocks(&mut piece.blocks);
            }
            for reply in beat.ask.iter_mut().flat_map(|ask| &mut ask.wrong) {
                marker.mark_paragraph(&mut reply.text);
            }
            for choice in beat.ask.iter_mut().flat_map(|ask| &mut ask.choices) {
                marker.mark_paragraph(&mut choice.told);
            }
        }
        let Some(practice) = &mut scene.practice else { return };
        let parts = (practice.build.iter_mut().map(|build| &mut build.text))
            .chain(practice.challenges.iter_mut().map(|challenge| &mut challenge.text))
            .chain(practice.search.iter_mut().map(|search| &mut search.text))
            .chain(practice.myths.iter_mut().map(|myth| &mut myth.text))
            .chain(&mut practice.deployment)
            .chain(&mut practice.pipeline)
            .chain([&mut practice.production]);
        parts.for_each(|blocks| Marker::new(self, slug, "").mark_blocks(blocks));
        let mut marker = Marker::new(self, slug, "");
        let hints = practice.challenges.iter_mut().flat_map(|challenge| &mut challenge.hints);
        practice.explains.iter_mut().chain(hints).for_each(|line| marker.mark_paragraph(line));
    }
}

struct Pattern<'a> {
    /// In lower case.
    text: String,
    /// None for a phrase that is ignored.
    id: Option<&'a str>,
    is_common: bool,
    needs_italics: bool,
}

impl<'a> Pattern<'a> {
    fn new(spelling: &str, id: Option<&'a str>) -> Self {
        let without_abbreviation = spelling.split(" (").next().unwrap_or(spelling);
        let text = without_abbreviation.to_ascii_lowercase().replace('\'', "\u{2019}");
        Pattern { text, id, is_common: false, needs_italics: false }
    }
}

/// Marks the paragraphs of one step.
pub(super) struct Marker<'a> {
    /// Longest first, so that "leader epoch" wins over "leader".
    patterns: Vec<Pattern<'a>>,
    /// The terms that don't need marking again, and whether each is a common one.
    marked: Vec<(&'a str, bool)>,
}

impl<'a> Marker<'a> {
    pub(super) fn new(glossary: &'a Glossary, scene: &str, step: &str) -> Self {
        let mut patterns: Vec<_> = glossary.ignore.iter().map(|phrase| Pattern::new(phrase, None)).collect();
        for term in &glossary.terms {
            let pattern = |text: &String| Pattern { is_common: term.common, ..Pattern::new(text, Some(&term.id)) };
            patterns.extend(term.spellings.iter().chain([&term.name]).map(pattern));
            patterns.extend(term.in_italics.iter().map(|text| Pattern { needs_italics: true, ..pattern(text) }));
        }
        let is_here = |path: &String| path == scene || path.split_once('/') == Some((scene, step));
        for word in &glossary.ambiguous {
            let id = word.within.iter().find(|(_, paths)| paths.iter().any(is_here)).map_or(&word.id, |(id, _)| id);
            patterns.extend(word.spellings.iter().chain([&word.name]).map(|text| Pattern::new(text, Some(id))));
        }
        patterns.sort_by_key(|pattern| Reverse(pattern.text.len()));
        Marker { patterns, marked: Vec::new() }
    }

    fn mark_blocks(&mut self, blocks: &mut [Block]) {
        for block in blocks {
            match block {
                Block::Paragraph(spans) => self.mark_paragraph(spans),
                Block::List(items) => items.iter_mut().for_each(|spans| self.mark_paragraph(spans)),
            }
        }
    }

    pub(super) fn mark_paragraph(&mut self, spans: &mut Vec<Inline>) {
        self.marked.retain(|(_, is_common)| *is_common);
        // Markdown splits text at apostrophes and line breaks, which would hide phrases.
        spans.dedup_by(|next, previous| {
            let (Inline::Text(previous), Inline::Text(next)) = (previous, next) else { return false };
            previous.push_str(next);
            true
        });
        let paragraph = Inline::plain(spans).to_ascii_lowercase();
        let mut start = 0;
        for span in std::mem::take(spans) {
            let rest = &paragraph[start..];
            start += span.text().len();
            match &span {
                Inline::Text(text) => self.mark_text(text, rest, spans),
                Inline::Value(_) | Inline::Number { .. } | Inline::Term { .. } | Inline::Link { .. } => {
                    spans.push(span);
                }
                _ => spans.push(self.mark_styled(span)),
            }
        }
    }

    /// A styled span is marked whole or not at all. It draws the eye, so it is marked every time.
    fn mark_styled(&mut self, span: Inline) -> Inline {
        let name = span.text().split('=').next().unwrap_or_default();
        let applies = |pattern: &&Pattern<'a>| match span {
            Inline::Emphasis(_) => true,
            // In code, a word such as `consumer` is a setting's value.
            Inline::Code(_) if pattern.is_common => name.contains('.'),
            _ => !pattern.needs_italics,
        };
        match self.patterns.iter().filter(applies).find(|pattern| pattern.text.eq_ignore_ascii_case(name)) {
            Some(&Pattern { id: Some(id), is_common, .. }) => {
                self.marked.push((id, is_common));
                Inline::Term { id: id.to_owned(), span: Box::new(span) }
            }
            _ => span,
        }
    }

    /// `lower` is the paragraph in lower case, starting where `text` does.
    fn mark_text(&mut self, text: &str, lower: &str, output: &mut Vec<Inline>) {
        let is_in_word = |letter: char| letter.is_alphanumeric() || letter == '-';
        let plain = |text: &str| (!text.is_empty()).then(|| Inline::Text(text.to_owned()));
        let (mut written, mut end) = (0, 0);
        for (start, _) in text.char_indices() {
            if start < end || text[..start].ends_with(is_in_word) {
                continue;
            }
            let found = self.patterns.iter().find(|pattern| {
                let after = lower[start..text.len()].strip_prefix(&pattern.text);
                !pattern.needs_italics && after.is_some_and(|after| !after.starts_with(is_in_word))
            });
            let Some(pattern) = found else { continue };
            end = start + pattern.text.len();
            // "Broker 3" is a name rather than a use of the term.
            let is_name = pattern.is_common && lower[end..].trim_start().starts_with(char::is_numeric);
            if let Some(id) = pattern.id.filter(|id| !is_name && self.marked.iter().all(|(other, _)| other != id)) {
                self.marked.push((id, pattern.is_common));
                output.extend(plain(&text[written..start]));
                let span = Box::new(Inline::Text(text[start..end].to_owned()));
                output.push(Inline::Term { id: id.to_owned(), span });
                written = end;
            }
        }
        output.extend(plain(&text[written..]));
    }
}
