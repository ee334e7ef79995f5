//! Fills the index from the compiled content.

use super::{Document, Index, Kind};
use crate::Scene;
use crate::glossary::{Body, GlossaryText, StepLink};
use crate::incidents::Incident;
use crate::model::{Block, Inline, PartKind, PieceText, PracticeText};

impl Document {
    fn new(kind: Kind, title: &str, address: String, summary: &str) -> Self {
        let (title, summary) = (title.to_owned(), summary.replace('`', ""));
        let (details, keywords, topics, errors) = Default::default();
        Document { kind, title, address, summary, details, keywords, topics, errors }
    }
}

impl Index {
    /// From the lines that `tools/manual/search.mjs` writes.
    #[must_use]
    pub fn of_manual(lines: &str) -> Index {
        let section = |line: &str| {
            let [address, title, summary, names] = Vec::from_iter(line.split('\t'))[..] else { return None };
            let document = Document::new(Kind::Manual, title, address.to_owned(), summary);
            Some(Document { details: names.to_owned(), ..document })
        };
        Index(lines.lines().filter_map(section).collect())
    }

    /// Its steps, and the parts after them that explain something.
    pub fn add_scene(&mut self, Scene { text, practice, .. }: &Scene) {
        let step = |id: &str, title: &[Inline], summary: &str| {
            Document::new(Kind::Step, &Inline::plain(title), format!("#/{}/{id}", text.slug), summary)
        };
        let prose = |pieces: &[PieceText]| plain(pieces.iter().flat_map(|piece| &piece.blocks));
        for (index, beat) in text.beats.iter().enumerate() {
            let keywords = if index == 0 { text.title.clone() } else { String::new() };
            let details = prose(&beat.after);
            self.0.push(Document { details, keywords, ..step(&beat.id, &beat.title, &prose(&beat.text)) });
        }
        let Some(practice) = practice else { return };
        let parts = text.parts.iter().map(|part| (part, explanation(practice, part.kind)));
        self.0.extend(parts.filter_map(|(part, summary)| Some(step(&part.id, &part.title, &summary?))));
    }

    /// Makes a step a good match for words that it is known to teach.
    pub fn add_keywords(&mut self, step: &StepLink, keywords: &str) {
        if let Some(step) = self.step(step) {
            step.keywords.extend([" ", keywords]);
        }
    }

    /// Makes a step the best match for a query that only has these words.
    pub fn add_topics(&mut self, step: &StepLink, topics: &str) {
        if let Some(step) = self.step(step) {
            step.topics.extend([" ", topics]);
        }
    }

    /// Call it after the scenes have been added.
    pub fn add_glossary(&mut self, glossary: &GlossaryText) {
        for entry in &glossary.0 {
            let Body::Definition(definition, step) = &entry.body else { continue };
            let keywords = format!("{} {}", entry.name, entry.spellings.join(" "));
            self.add_keywords(step, &keywords);
            let address = format!("#/glossary?q={}", entry.id);
            let term = Document::new(Kind::Term, &entry.name, address, &Inline::plain(definition));
            self.0.push(Document { keywords, ..term });
        }
    }

    /// The incident and its drill. Its errors also lead to the step that explains them.
    pub fn add_incident(&mut self, incident: &Incident) {
        let Incident { slug, title, symptom, errors, keywords, cause, fix, step, drill, .. } = incident;
        if let Some(step) = self.step(step) {
            step.errors.extend(errors.iter().filter(|error| !incident.ambiguous.contains(error)).cloned());
        }
        let mut add = |document: Document, details: String| {
            self.0.push(Document { details, keywords: keywords.clone(), errors: errors.clone(), ..document });
        };
        let explanation = format!("{} {}", Inline::plain(cause), Inline::plain(fix));
        add(Document::new(Kind::Incident, title, format!("#/incidents/{slug}"), symptom), explanation);
        if let Some(drill) = drill {
            let cases: Vec<_> = drill.cases().collect();
            let solutions = cases.iter().flat_map(|case| case.hints.iter().chain([&case.cause]).cloned());
            let document =
                Document::new(Kind::Drill, &drill.title, format!("#/drills/{}", drill.slug), &cases[0].alert);
            add(document, solutions.collect::<Vec<_>>().join(" "));
        }
    }

    pub fn add_brief(&mut self, slug: &str, title: &str, lead: &str, details: String) {
        self.0.push(Document { details, ..Document::new(Kind::Brief, title, format!("#/09/{slug}"), lead) });
    }

    fn step(&mut self, link: &StepLink) -> Option<&mut Document> {
        let address = format!("#/{}/{}", link.scene, link.step);
        self.0.iter_mut().find(|document| document.address == address)
    }
}

fn explanation(practice: &PracticeText, kind: PartKind) -> Option<String> {
    match kind {
        PartKind::Production => Some(plain(&practice.production)),
        PartKind::Round => Some(plain(&practice.round.as_ref()?.text)),
        PartKind::Build => Some(plain(&practice.build.as_ref()?.text)),
        _ => None,
    }
}

fn plain<'a>(blocks: impl IntoIterator<Item = &'a Block>) -> String {
    let lines = blocks.into_iter().flat_map(|block| match block {
        Block::Paragraph(spans) => std::slice::from_ref(spans),
        Block::List(items) => items.as_slice(),
    });
    let sentence = |text: String| if text.ends_with(['.', ':', '?']) { text } else { text + "." };
    lines.map(|spans| sentence(Inline::plain(spans))).collect::<Vec<_>>().join(" ")
}
