//! The words on and around the stage and its transport.

pub(crate) mod stage {
    pub(crate) const LABEL: &str = "Picture. Arrow keys move between items, Enter selects, Escape exits";
    /// The value of an answer that is not given yet.
    pub(crate) const NOT_CHOSEN: &str = "nothing chosen yet";
    pub(crate) const PLAYS: &str = "Playing\u{2026}";
    /// After a length of time: "44 s later".
    pub(crate) const PASSES: &str = "later";
}

/// The programs in the course's opening picture.
pub(crate) mod programs {
    pub(crate) const WRITERS: [&str; 9] =
        ["checkout", "payments", "stock", "website", "returns", "accounts", "reviews", "couriers", "tills"];
    pub(crate) const READERS: [&str; 9] =
        ["billing", "packing", "email", "reports", "search", "fraud", "support", "tax", "archive"];
    pub(crate) const LOG: &str = "Kafka";
}

pub(crate) mod explanation {
    pub(crate) const WHY: &str = "What led to this?";
    pub(crate) const CLOSE: &str = "Close";
}

pub(crate) mod transport {
    use crate::playback::player::BeatKind;

    pub(crate) const LABEL: &str = "Playback";
    pub(crate) const PLAY: &str = "Play";
    pub(crate) const PAUSE: &str = "Pause";
    pub(crate) const REPLAY: &str = "Replay";
    /// On both buttons, with an arrow. A step is one of the lesson.
    pub(crate) const EVENT_BUTTON: &str = "Event";
    pub(crate) const BACK: &str = "Previous event";
    pub(crate) const STEP: &str = "Next event";
    pub(crate) const MORE: &str = "More controls";
    pub(crate) const INSIDE: &str = "Look inside";
    pub(crate) const SPEED: &str = "Speed";
    pub(crate) const TRACK: &str = "Timeline";
    pub(crate) const EVENT: &str = "event";
    pub(crate) const OF: &str = "of";
    pub(crate) const KIND: &str = "Type of event";
    pub(crate) const PREVIOUS: &str = "Previous event of this type";
    pub(crate) const NEXT: &str = "Next event of this type";
    pub(crate) const FORK: &str = "Try something else";
    pub(crate) const FORKED: &str = "your run, from event";

    /// What is jumped to, as a choice in a list.
    pub(crate) fn kind(kind: BeatKind) -> &'static str {
        match kind {
            BeatKind::Command => "command",
            BeatKind::Append => "record written",
            BeatKind::MarkMoved => "high watermark moves",
            BeatKind::Sent => "message sent",
            BeatKind::Arrived => "message arrives",
            BeatKind::Dropped => "message lost",
            BeatKind::Acknowledged => "record acknowledged",
            BeatKind::Read => "record read",
            BeatKind::Committed => "offset committed",
            BeatKind::Fault => "failure",
            BeatKind::Leadership => "leader changes",
            BeatKind::Applied => "table updated",
            BeatKind::Other => "other",
        }
    }
}

pub(crate) mod keys {
    use crate::playback::player::KeyAction;

    /// What a key does, for the list behind `?`.
    pub(crate) fn does(action: KeyAction) -> &'static str {
        match action {
            KeyAction::Toggle => "Play or pause",
            KeyAction::Step => "Next event",
            KeyAction::Back => "Previous event",
            KeyAction::Next => "Next event of the selected type",
            KeyAction::Previous => "Previous event of the selected type",
            KeyAction::Start => "Go to the beginning",
            KeyAction::End => "Go to the end",
            KeyAction::Compare => "Compare the two runs side by side, or stop comparing",
            KeyAction::Fork => "Try something else from here, or go back to the lesson",
        }
    }
}
