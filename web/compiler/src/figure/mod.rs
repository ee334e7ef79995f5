//! A figure: one step of a lesson, or one stretch of an author's script, drawn as the author chooses.
//! `docs/figures.md` describes it.
//!
//! The live figure and its still picture are both drawn from a [`Figure`].

mod script;
mod staging;
#[cfg(test)]
mod tests;

use std::ops::Range;
use std::sync::Arc;

use kafka_lab_picture::frame::Terms;
use kafka_lab_picture::ideas::OMIT;
use kafka_lab_sim::command::Command;
use kafka_lab_sim::event::{EventKind, ProducerEvent};
use kafka_lab_sim::timeline::Run;

pub use self::script::{caption_of_logs, play_script, read_commands};
pub use self::staging::Staging;
use crate::model::{Inline, SceneText};
use crate::picture::PictureText;

/// Why there is nothing to show, in words for the author.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FigureError {
    pub attribute: &'static str,
    /// In the script: its number, starting at 1, and its text.
    pub line: Option<(u32, String)>,
    pub message: String,
}

impl FigureError {
    pub fn new(attribute: &'static str, message: impl Into<String>) -> Self {
        FigureError { attribute, line: None, message: message.into() }
    }

    /// For a value that names nothing.
    pub fn unknown(attribute: &'static str, found: &str, known: impl IntoIterator<Item = String>) -> Self {
        let known = known.into_iter().collect::<Vec<_>>().join(", ");
        let advice =
            if known.is_empty() { "There are none.".to_owned() } else { format!("Use one of these: {known}.") };
        FigureError::new(attribute, format!("There is no `{found}` here. {advice}"))
    }
}

#[derive(Clone, Debug)]
pub struct Figure {
    pub title: String,
    pub run: Arc<Run>,
    /// Its first and its last moment.
    pub moments: Range<usize>,
    /// In order, and at least one. Each is shown until the end of its own `moments`.
    pub pictures: Vec<PictureText>,
    pub terms: Terms,
    /// Where the picture makes a point that takes a moment to read, ascending.
    pub stops: Vec<usize>,
}

impl Figure {
    /// A step of a scene, whose pictures in `text` become the figure's. Without a name, it is the first.
    ///
    /// # Errors
    /// There is no such step, or no such stretch in it.
    pub fn of_step(
        text: &mut SceneText,
        run: &Arc<Run>,
        step: Option<&str>,
        staging: &Staging,
    ) -> Result<Figure, FigureError> {
        let steps: Vec<String> = text.beats.iter().map(|beat| beat.id.clone()).collect();
        let index = steps.iter().position(|id| step.is_none_or(|step| id == step));
        let found = index.and_then(|index| Some((index, text.beats[index].pictures.last()?)));
        let (index, last) =
            found.ok_or_else(|| FigureError::unknown("beat", step.unwrap_or_default(), steps.clone()))?;
        let whole = last.step_start..last.moments.end;
        let moments = staging.stretch(run, whole.clone(), whole.start)?;
        omit_bystanders(&mut text.beats[index].pictures, run, &moments);
        staging.apply_to_scene(text, run, Some(&steps[index]))?;
        let beat = &text.beats[index];
        Ok(Figure {
            title: beat.title.iter().map(Inline::text).collect(),
            run: Arc::clone(run),
            stops: between(&moments, beat.pictures.iter().map(|picture| picture.moments.end)),
            moments,
            pictures: beat.pictures.clone(),
            terms: beat.terms,
        })
    }

    #[must_use]
    pub fn picture_at(&self, moment: usize) -> &PictureText {
        let index = self.pictures.partition_point(|picture| picture.moments.end < moment);
        &self.pictures[index.min(self.pictures.len() - 1)]
    }
}

/// A lesson keeps the clients of its earlier steps in view, dimmed. A figure has no earlier steps, so it leaves out
/// those that are hidden throughout, unless they write.
fn omit_bystanders(pictures: &mut [PictureText], run: &Run, moments: &Range<usize>) {
    let hides = |picture: &PictureText, id: &str| {
        picture.ideas.iter().filter_map(|idea| idea.strip_prefix("hide ")).any(|ids| ids.split(' ').any(|it| it == id))
    };
    let events = &run.events()[moments.clone()];
    let writes = |id| {
        events.iter().any(|it| match it.kind {
            EventKind::Producer(producer, ProducerEvent::RecordAccumulated { .. }) => producer == id,
            _ => false,
        })
    };
    let producers = run.end().producers.keys().filter(|id| !writes(**id)).map(|id| format!("p{}", id.0));
    let mut idle: Vec<String> = producers.chain(run.end().consumers.keys().map(|id| format!("c{}", id.0))).collect();
    idle.retain(|id| pictures.iter().all(|picture| hides(picture, id)));
    for picture in pictures.iter_mut().filter(|_| !idle.is_empty()) {
        picture.ideas.push(format!("{OMIT} {}", idle.join(" ")));
    }
}

/// The marks from the first of these moments to the last, each with its moment.
#[must_use]
pub fn marks(run: &Run, moments: &Range<usize>) -> Vec<(String, usize)> {
    let inside = run.executed().iter().filter(|executed| (moments.start..=moments.end).contains(&executed.to));
    let marks = inside.filter_map(|executed| match &executed.line.command {
        Command::Mark { name } => Some((name.clone(), executed.to)),
        _ => None,
    });
    marks.collect()
}

/// Leaves out stops at either end. The mark that ends a stop may be followed by a few others, which show nothing.
fn between(moments: &Range<usize>, stops: impl Iterator<Item = usize>) -> Vec<usize> {
    let mut stops: Vec<usize> = stops.filter(|stop| moments.start < *stop && stop + 1 < moments.end).collect();
    stops.dedup();
    stops
}
