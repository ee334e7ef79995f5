//! The pictures at which a lesson waits, in order. A stage lays them out together, so that logs stay in place.

use std::sync::Arc;

use kafka_lab_analysis::mentions::Mentions;
use kafka_lab_picture::frame::{Frame, Terms};
use kafka_lab_picture::ideas::Illustrate;

use super::beat::Moment;
use super::reel::{Direction, Source};
use web_drawing::pictures::stage::Question;
use web_drawing::pictures::stage::layout::{Answer, Stop};
use web_platform::content::PictureText;

#[derive(Clone)]
pub struct Panel {
    pub source: Arc<Source>,
    pub picture: PictureText,
    pub moment: Moment,
    pub terms: Terms,
    /// The step's question is still to be answered.
    pub asking: bool,
    /// What is asked at this very moment.
    pub question: Option<Question>,
}

impl Panel {
    #[must_use]
    pub fn stop(&self, illustrate: Option<Illustrate>) -> Stop {
        let Panel { source, picture, moment, terms, asking, question } = self;
        let unfolded = picture.partition_in(source.run.end());
        let direction = Direction { picture, unfolded, terms: *terms, asking: *asking, illustrate };
        let frame = source.lesson_frame(*moment, direction);
        let answer = question.clone().map(|question| Answer::of(question, None, &frame));
        Stop { mentions: mentions(picture, &frame), frame, answer }
    }
}

/// What is named at a picture's stop, which has this frame. Without a caption of its own, the frame's is shown.
#[must_use]
pub fn mentions(picture: &PictureText, stop: &Frame) -> Mentions {
    let caption = picture.caption.clone().or_else(|| Some(stop.caption.to_string()));
    PictureText { caption, question: picture.question.clone(), cast: picture.cast.clone(), ..PictureText::default() }
        .mentions()
}

impl std::fmt::Debug for Panel {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Panel").field("moment", &self.moment).finish_non_exhaustive()
    }
}
