//! The pictures at which a scene's steps and its opener wait.

use std::sync::Arc;

use kafka_lab_analysis::goal::{Quantity, Sight};
use kafka_lab_sim::timeline::Run;

use crate::question::stage_question;
use web_platform::content::{SceneText, View};
use web_playback::player::Moment;
use web_playback::player::reel::Source;
use web_playback::player::storyboard::Panel;

/// Every stop that is drawn on the stage, which leaves out the cluster view and the close-ups.
pub fn of_steps(text: &SceneText, run: &Arc<Run>) -> Vec<Panel> {
    let source = Arc::new(Source::new(run));
    let mut panels = Vec::new();
    for step in &text.beats {
        let pictures = step.pictures.iter().enumerate();
        for (piece, picture) in pictures.filter(|(_, picture)| matches!(picture.view, View::Logs | View::Time)) {
            let (end, ask) = (picture.moments.end, step.ask.as_ref().filter(|_| piece < step.text.len()));
            let asked = ask.filter(|_| piece + 1 == step.text.len());
            let question = asked.and_then(|ask| stage_question(&Quantity::parse(&ask.subject)?, &Sight::new(run, end)));
            let (source, picture) = (Arc::clone(&source), picture.clone());
            let asking = ask.is_some();
            panels.push(Panel { source, picture, moment: Moment(end), terms: step.terms, asking, question });
        }
    }
    panels
}
