//! The pictures at which a lesson waits, in order. A stage lays them out together, so that logs stay in place.

use std::sync::Arc;

use kafka_lab_view::frame::Terms;
use kafka_lab_view::ideas::Illustrate;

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
        (frame, answer)
    }
}

impl std::fmt::Debug for Panel {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Panel").field("moment", &self.moment).finish_non_exhaustive()
    }
}
