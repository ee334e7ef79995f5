//! What the course's last page needs from each scene.

use serde::{Deserialize, Serialize};

use crate::glossary::StepLink;
use crate::model::{Block, Inline};
use crate::{OPTIONAL_LESSONS, Scene};

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReviewText {
    /// Each scene's slug and its card. The optional lessons' cards aren't on the sheet.
    pub cards: Vec<(String, String)>,
    /// The slug of each scene that has Kafka commands, and those commands.
    pub commands: Vec<(String, Vec<String>)>,
    pub questions: Vec<(StepLink, String)>,
    /// Each brief's slug and its title.
    pub briefs: Vec<(String, String)>,
}

impl ReviewText {
    pub const FILE: &'static str = "review.bin";

    #[must_use]
    pub fn new(scenes: &[Scene], briefs: Vec<(String, String)>) -> Self {
        let mut review = ReviewText { cards: Vec::new(), commands: Vec::new(), questions: Vec::new(), briefs };
        for Scene { text, practice, .. } in scenes {
            let Some(practice) = practice else { continue };
            if !OPTIONAL_LESSONS.contains(&text.slug.as_str()) {
                review.cards.push((text.slug.clone(), practice.card.clone()));
            }
            let paragraphs = practice.production.iter().flat_map(|block| match block {
                Block::Paragraph(spans) => std::slice::from_ref(spans),
                Block::List(items) => items.as_slice(),
            });
            let commands: Vec<_> = paragraphs.flatten().filter_map(Inline::command).map(str::to_owned).collect();
            review.commands.extend((!commands.is_empty()).then(|| (text.slug.clone(), commands)));
            for beat in &text.beats {
                let Some(ask) = &beat.ask else { continue };
                // What follows the question mark explains the controls.
                let question = Inline::plain(&ask.question).split_inclusive('?').take(1).collect();
                let title = Inline::plain(&beat.title);
                review.questions.push((StepLink { scene: text.slug.clone(), step: beat.id.clone(), title }, question));
            }
        }
        review
    }
}
