//! The stretches of a chapter's run that are played.

use std::sync::Arc;

use kafka_lab_content::picture::PictureText;
use kafka_lab_content::shop::{CaptionedScript, Chapter};
use kafka_lab_parts::round::cast;

use crate::state::{Act, Judged};
use web_widgets::by_hand::Clip;

/// Up to the decision, or from there to the harm or the end. A run that fails before its decision is one clip.
pub fn clip(chapter: &Chapter, Judged { judgement, stop }: &Judged, act: Act) -> Clip {
    let run = Arc::clone(&judgement.run);
    let end = judgement.harm.as_ref().map_or(run.len(), |harm| harm.moment.min(run.len()));
    let start = run.moment_of_mark(CaptionedScript::START).unwrap_or(0).min(end);
    let moments = match stop {
        Some(stop) if act == Act::After => stop.moment..end,
        Some(stop) => start..stop.moment,
        None => start..end,
    };
    let caption =
        |(mark, text): (&str, &str)| Some((run.moment_of_mark(mark).filter(|at| *at < end)?, text.to_owned()));
    let captions = chapter.script.captions().filter_map(caption).collect();
    let picture = PictureText { cast: cast(&chapter.topic), ..chapter.picture(start) };
    let clip = Clip { picture, run, moments, captions };
    if act == Act::Before && stop.is_some() { clip } else { clip.judged(judgement.harm.as_ref()) }
}
