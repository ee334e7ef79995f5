//! The one way through a scene, and the bar that shows it: the opener, the main steps, the round, the part and the
//! ending. A lesson without an ending, such as a teacher's, has no bar and leads through everything that it has.

use leptos::prelude::*;

use super::{Step, Steps};
use web_platform::content::{PartKind, SceneText};
use web_platform::links::{Frame, href};
use web_platform::words::scene as words;

pub(super) fn has_ending(text: &SceneText) -> bool {
    text.parts.iter().any(|part| part.kind == PartKind::Card)
}

impl Steps {
    pub fn has_ending(self) -> bool {
        has_ending(&self.text.read_value())
    }

    pub(super) fn part_of_kind(self, kind: PartKind) -> Option<Step> {
        self.text.read_value().parts.iter().position(|part| part.kind == kind).map(Step::Part)
    }

    /// Whether the step is opened from a card, and leads back to the cards.
    pub(super) fn is_extra(self, step: Step) -> bool {
        let is_off_path = match step {
            Step::Opener | Step::More => false,
            Step::Beat(beat) => self.is_deeper(beat),
            Step::Part(part) => {
                !matches!(self.part(part, |part| part.kind), Some(PartKind::Round | PartKind::Build | PartKind::Card))
            }
        };
        is_off_path && self.has_ending()
    }

    pub(super) fn parts(self) -> impl Iterator<Item = Step> {
        (0..self.text.read_value().parts.len()).map(Step::Part)
    }

    /// The steps that "Continue" leads through, in order.
    pub(super) fn path(self) -> Vec<Step> {
        let opener = self.text.read_value().opener.is_some().then_some(Step::Opener);
        let beats = (0..self.main_count()).map(Step::Beat);
        opener.into_iter().chain(beats).chain(self.parts().filter(|part| !self.is_extra(*part))).collect()
    }

    /// The steps that have a card, in order.
    pub(super) fn extras(self) -> Vec<Step> {
        (0..self.count()).map(Step::Beat).chain(self.parts()).filter(|step| self.is_extra(*step)).collect()
    }

    /// The step before and the step after.
    pub(super) fn beside(self, step: Step) -> (Option<Step>, Option<Step>) {
        match step {
            Step::More => (self.part_of_kind(PartKind::Card), None),
            _ if self.is_extra(step) => (Some(Step::More), Some(Step::More)),
            Step::Beat(beat) if self.is_deeper(beat) => {
                let next = (beat + 1 < self.count()).then_some(Step::Beat(beat + 1));
                (beat.checked_sub(1).map(Step::Beat), next.or(self.parts().next()))
            }
            _ => {
                let path = self.path();
                let at = path.iter().position(|other| *other == step).unwrap_or(0);
                (at.checked_sub(1).and_then(|before| path.get(before).copied()), path.get(at + 1).copied())
            }
        }
    }
}

#[component]
pub(super) fn PathBar(steps: Steps) -> impl IntoView {
    // An optional lesson and an embed end on a summary picture.
    let has_shop = steps.scene.offset().is_some() && use_context::<Frame>().is_none();
    let sections = [
        (words::PATH_PLAY, steps.path().into_iter().filter(|step| *step == Step::Opener).collect()),
        (words::PATH_LEARN, (0..steps.main_count()).map(Step::Beat).collect()),
        (words::PATH_HAND, steps.part_of_kind(PartKind::Round).into_iter().collect()),
        (words::PATH_CODE, steps.part_of_kind(PartKind::Build).into_iter().collect()),
        (
            if has_shop { words::PATH_SHOP } else { words::PATH_SUMMARY },
            steps.part_of_kind(PartKind::Card).into_iter().collect(),
        ),
    ];
    let links = sections.into_iter().filter_map(|(label, section)| section_link(steps, label, section));
    view! { <nav class="scene-path" aria-label=words::PATH>{links.collect_view()}</nav> }
}

/// A link to the section's first step, with a tick for each of its steps. An empty section has none.
fn section_link(steps: Steps, label: &'static str, section: Vec<Step>) -> Option<AnyView> {
    let route = steps.route_of(*section.first()?)?;
    let ticks = section.iter().map(|&step| {
        let is_reached = move || {
            let current = steps.current.get();
            step == current || steps.path().into_iter().take_while(|it| *it != current).any(|it| it == step)
        };
        view! { <i class:is-reached=is_reached></i> }
    });
    let (ticks, is_long) = (ticks.collect_view(), section.len() > 1);
    let current = move || section.contains(&steps.current.get()).then_some("step");
    let link = view! {
        <a class:is-long=is_long href=href(&route) aria-current=current>
            <span class="path-ticks">{ticks}</span><span class="path-label">{label}</span>
        </a>
    };
    Some(link.into_any())
}
