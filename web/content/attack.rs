//! The strings for diagnosing an attack on the design canvas.

use kafka_lab::design::{Change, Effect, Fix, Knob};

pub(super) const UNDIAGNOSED: &str = "Broken. Can you tell why?";
pub(super) const NAME_CAUSE: &str = "Name the cause";
pub(super) const SKIP: &str = "Just tell me";
pub(super) const CANCEL: &str = "Cancel";
pub(super) const CHECKING: &str = "Trying other values\u{2026}";
pub(super) const NO_HINT: &str = "The lab tried the other choices of every setting. None of them helps on its own.";
pub(super) const RELAUNCH: &str = "If you need the change, go back to before launch and make it there.";
pub(super) const NEWLY_BROKEN: &str = "Your last change broke this.";
pub(super) const SHOW_MODEL_ANSWER: &str = "Compare with a model answer";
pub(super) const FINISH_COURSE: &str = "Finish the course";

pub(super) fn select_cause(number: usize) -> String {
    format!("Select the setting that breaks promise {number}:")
}

pub(super) fn cleared(setting: &str) -> String {
    format!("Changing \u{201c}{setting}\u{201d} alone doesn't help with this failure. Try another setting.")
}

pub(super) fn confirmed(fix: &Fix) -> String {
    let names: Vec<_> = fix.changes.iter().map(|change| change.knob.name()).collect();
    match fix.effect {
        Effect::Changed { .. } => format!("The {} setting is part of it. {}", names.join(" and "), hint(fix)),
        Effect::Kept | Effect::Closed => format!("Yes, it's the {} setting. {}", names.join(" and "), hint(fix)),
    }
}

pub(super) fn hint(fix: &Fix) -> String {
    let setting = |it: &Change| match it.knob {
        Knob::Linger | Knob::Partitions | Knob::Consumers | Knob::Brokers | Knob::Zones => {
            super::words::setting(&fix.design, it.part, it.knob)
        }
        _ => format!("\u{201c}{}\u{201d}", super::words::setting(&fix.design, it.part, it.knob)),
    };
    let settings = fix.changes.iter().map(setting).collect::<Vec<_>>().join(" and ");
    match &fix.effect {
        Effect::Kept => format!("With {settings}, this promise is kept."),
        Effect::Closed => format!("With {settings}, this hole is closed, but there is another."),
        Effect::Changed { figure, from, to, .. } => {
            format!("With {settings}, {figure} goes from {from} to {to}, which is still too high.")
        }
    }
}

/// What the learner's last change did.
pub(super) fn effect(effect: &Effect) -> String {
    match effect {
        Effect::Kept => "Fixed by your last change.".to_owned(),
        Effect::Closed => "That hole is closed, but the attack found another.".to_owned(),
        Effect::Changed { figure, from, to, is_better } => {
            format!("{}: {figure} went from {from} to {to}.", if *is_better { "Better" } else { "Worse" })
        }
    }
}
