//! A stretch of a run, played briskly in a scene's picture.

use std::ops::Range;
use std::sync::Arc;

use kafka_lab_analysis::summary::Summarizer;
use kafka_lab_content::picture::{Pacing, PictureText};
use kafka_lab_content::ruling::Ruling;
use kafka_lab_model::ids::Endpoint;
use kafka_lab_parts::attack::HarmMark;
use kafka_lab_parts::attack::ensemble::Harm;
use kafka_lab_parts::round::{Answer, Board, EXTRA_PRODUCERS, Outcome, Stop};
use kafka_lab_picture::frame::{Frame, Terms, describe};
use kafka_lab_picture::ideas::{Illustrate, illustrate};
use kafka_lab_sim::event::{EventKind, ProcessEvent};
use kafka_lab_sim::timeline::Run;
use leptos::prelude::*;

use super::words;
use crate::lesson_close_up::stage_or_close_up;
use crate::transport::Transport;
use web_drawing::host::Buttonless;
use web_drawing::pictures::stage::{View, layers, still};
use web_platform::animation::wants_motion;
use web_platform::signals::{on_change, set_if_changed};
use web_playback::player::reel::{Direction, Source};
use web_playback::player::{Excerpt, Moment};
use web_playback::run::lab::Lab;

/// The longest that a caption's events play for.
const CAPTION_MS: f64 = 4_500.0;

#[derive(Clone, Debug)]
pub struct Clip {
    pub run: Arc<Run>,
    pub picture: PictureText,
    pub moments: Range<usize>,
    /// Each stays from its moment until the next one's.
    pub captions: Vec<(usize, String)>,
}

/// It plays once it `has_started`, and sets `is_over` at its end. Setting that skips to the end.
pub fn clip_stage(clip: Clip, has_started: Signal<bool>, is_over: RwSignal<bool>) -> AnyView {
    let Clip { run, picture, moments, captions } = clip;
    let (lab, end) = (Lab::of_run(Arc::clone(&run)), Moment(moments.end));
    let playback = lab.playback;
    if picture.real_time {
        lab.set_pacing(Pacing::steady_until(run.len(), &picture));
    }
    lab.confine(Excerpt { moments: Moment(moments.start)..end, ..Excerpt::default() });
    playback.set_picture(Some(picture));
    playback.seek(if is_over.get_untracked() { end } else { Moment(moments.start) });
    let captions = StoredValue::new(captions);
    let told = Memo::new(move |_| captions.read_value().partition_point(|(from, _)| *from <= playback.moment.get().0));
    Effect::new(move |_| {
        let (told, captions) = (told.get(), captions.read_value());
        playback.narration.set(captions.get(told.saturating_sub(1)).map(|(_, text)| text.clone()));
        if playback.playing.get() {
            playback.limit_duration(captions.get(told).map_or(end, |(from, _)| Moment(*from).min(end)), CAPTION_MS);
        }
    });
    Effect::new(move |_| {
        if has_started.get() && !is_over.get_untracked() {
            untrack(|| if wants_motion() { playback.play_until(end) } else { playback.seek(end) });
        }
    });
    Effect::new(move |_| (playback.moment.get() >= end).then(|| set_if_changed(is_over, true)));
    on_change(move || is_over.get(), move |is_over| _ = is_over.then(|| playback.seek(end)));
    let stage = move || {
        provide_context(Buttonless);
        untrack(|| stage_or_close_up(lab))
    };
    view! { <div class="stage-area">{stage}</div> <Transport playback forking=None/> }.into_any()
}

impl Clip {
    /// From just before a round's decision to its harm, or else to its end.
    #[must_use]
    pub fn of_outcome(board: &Board, answer: &Answer, outcome: &Outcome, picture: &PictureText) -> Clip {
        let run = Arc::clone(&outcome.run);
        let start = run.moment_of_mark(Stop::MARK).unwrap_or(0);
        let end = outcome.harm.as_ref().map_or(run.len(), |harm| harm.moment);
        let chosen = words::chose(words::YOU, board, answer);
        let crash = (outcome.decided..end).find_map(|moment| match run.events().get(moment)?.kind {
            EventKind::Process(ProcessEvent::Crashed { at: Endpoint::Broker(id), lost_power, .. }) => {
                Some((moment, chosen.clone() + &words::then_fails(&format!("broker {id}"), lost_power)))
            }
            _ => None,
        });
        let captions = [(start, chosen)].into_iter().chain(crash).collect();
        let mut picture = PictureText { step_start: start, ..picture.clone() };
        picture.ideas.push(format!("hide {}", EXTRA_PRODUCERS.join(" ")));
        // The metadata log would take the producers' place above the brokers, where the steps and the part have them.
        picture.ideas.insert(0, "without metadata-tape metadata-log".to_owned());
        Clip { run, picture, moments: start..end, captions }.judged(outcome.harm.as_ref())
    }

    /// Makes its picture agree with the judge. It must end at the harm, if there is one.
    #[must_use]
    pub fn judged(mut self, harm: Option<&Harm>) -> Clip {
        let picture = &mut self.picture;
        picture.moments = self.moments.clone();
        picture.ruling = Some(match harm.map(|harm| harm.mark.clone()) {
            None => Ruling::Harmless,
            Some(None) => Ruling::Harmful,
            Some(Some(HarmMark { at, text })) => {
                // A close-up isn't drawn from the stage's frame.
                if picture.view.close_up().is_some() {
                    picture.marks.push((at, text.clone()));
                }
                Ruling::Marked { at, text }
            }
        });
        // This idea goes by keys and values, so it would take a second order for a duplicate.
        let mut summarizer = Summarizer::default();
        self.run.events().iter().take(self.moments.end).for_each(|event| summarizer.push(event));
        if summarizer.counts().duplicated == 0 {
            picture.ideas.retain(|idea| idea != "repeats");
        }
        self
    }

    /// What the stage draws at its end, unless its picture is a close-up.
    #[must_use]
    pub fn last_frame(&self) -> Frame {
        let (picture, illustrate) = (&self.picture, Some(illustrate as Illustrate));
        let unfolded = picture.partition_in(self.run.end());
        let direction = Direction { picture, unfolded, terms: Terms::ALL, asking: false, illustrate };
        Source::new(&self.run).lesson_frame(Moment(self.moments.end), direction)
    }
}

/// Its last picture as SVG, for the narrowest phone.
#[must_use]
pub fn clip_still(clip: &Clip) -> String {
    let frame = clip.last_frame();
    still::picture(layers::STANDARD, &frame, &View::of_width(320.0).without_buttons(), &describe(&frame))
}
