//! What can be played: a line of events, and the frame of any moment between them.

use std::fmt;
use std::sync::{Arc, Mutex, PoisonError};

use kafka_lab_analysis::words::Sentence;
use kafka_lab_model::ids::PartitionId;
use kafka_lab_picture::frame::picture::{Host, Instrument, Tone};
use kafka_lab_picture::frame::{Frame, Terms};
use kafka_lab_picture::ideas::{Context, Illustrate};
use kafka_lab_sim::timeline::{Run, Walk};
use kafka_lab_sim::world::World;

use super::beat::{Beat, Moment};
use web_platform::content::PictureText;

type FrameAt = dyn Fn(Moment, Option<PartitionId>) -> Frame + Send + Sync;
type PlaceAt = dyn Fn(Moment) -> String + Send + Sync;

/// A run as the player sees it. Cheap to clone.
#[derive(Clone)]
pub struct Reel {
    pub beats: Arc<[Beat]>,
    frame_at: Arc<FrameAt>,
    /// What a moment is called, where it is not simply so many events.
    pub place_at: Option<Arc<PlaceAt>>,
    /// Absent if the frames don't come from a single run.
    pub source: Option<Arc<Source>>,
}

/// A run, with a cursor that makes nearby worlds cheap to get.
pub struct Source {
    pub run: Arc<Run>,
    walk: Mutex<Walk>,
}

/// What a lesson's frame depends on, besides the run and the moment.
#[derive(Clone, Copy)]
pub struct Direction<'a> {
    pub picture: &'a PictureText,
    pub unfolded: Option<PartitionId>,
    pub terms: Terms,
    /// A question is still to be answered.
    pub asking: bool,
    pub illustrate: Option<Illustrate>,
}

impl Source {
    pub fn new(run: &Arc<Run>) -> Self {
        Source { run: Arc::clone(run), walk: Mutex::new(Walk::along(Arc::clone(run))) }
    }

    pub(crate) fn with_world<T>(&self, moment: Moment, read: impl FnOnce(&World) -> T) -> T {
        read(self.walk.lock().unwrap_or_else(PoisonError::into_inner).to(moment.0))
    }

    pub fn lesson_frame(&self, moment: Moment, direction: Direction<'_>) -> Frame {
        let Direction { picture, unfolded, terms, asking, illustrate } = direction;
        self.with_world(moment, |world| {
            let mut frame = picture.base_frame(world, unfolded);
            frame.keep_to(terms);
            // The course's keys and values are chosen to fit, but an author's aren't.
            frame.picture.fits_records |= picture.is_recorded;
            if let Some(illustrate) = illustrate {
                let moment = moment.0.min(self.run.len());
                let step_start = picture.step_start.min(moment);
                let context = Context { run: &self.run, moment, world, step_start, terms, asking };
                illustrate(&context, picture.subjects.first().map_or("", String::as_str), &picture.ideas, &mut frame);
            }
            for (client, harm) in picture.marks_at(moment.0) {
                frame.picture.quiet.retain(|node| node != client);
                for actor in frame.actors.iter_mut().filter(|actor| actor.id == *client) {
                    actor.lines.retain(|line| line.to_string() != *harm);
                }
                frame.picture.add(Host::Node(*client), Instrument::Note { text: harm.clone(), tone: Tone::Danger });
            }
            if let Some(ruling) = &picture.ruling {
                ruling.apply(&mut frame, moment.0 >= picture.moments.end);
            }
            frame.picture.cast = picture.cast.for_run(&self.run);
            frame.caption = frame.picture.cast.sentence(frame.caption);
            frame
        })
    }
}

impl Reel {
    /// `frame_at` answers for every moment from 0 to `beats.len()`; of several partitions one may be unfolded.
    pub fn new(
        beats: Vec<Beat>,
        frame_at: impl Fn(Moment, Option<PartitionId>) -> Frame + Send + Sync + 'static,
    ) -> Self {
        Reel { beats: beats.into(), frame_at: Arc::new(frame_at), place_at: None, source: None }
    }

    /// Replaces the caption of one moment.
    pub(crate) fn set_caption(&mut self, at: Moment, caption: Sentence) {
        let frame_at = Arc::clone(&self.frame_at);
        self.frame_at = Arc::new(move |moment, unfolded| {
            let frame = frame_at(moment, unfolded);
            if moment == at { Frame { caption: caption.clone(), ..frame } } else { frame }
        });
    }

    /// The moment after the last event.
    #[must_use]
    pub fn end(&self) -> Moment {
        Moment(self.beats.len())
    }

    #[must_use]
    pub fn frame_at(&self, moment: Moment, unfolded: Option<PartitionId>) -> Frame {
        (self.frame_at)(moment.min(self.end()), unfolded)
    }
}

impl fmt::Debug for Reel {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Reel").field("events", &self.beats.len()).finish_non_exhaustive()
    }
}
