//! The words on and around the stage and its transport.

pub mod stage {
    pub const LABEL: &str = "Picture. Arrow keys move between items, Enter selects, Escape exits";
    /// The value of an answer that is not given yet.
    pub const NOT_CHOSEN: &str = "nothing chosen yet";
    pub const PLAYS: &str = "Playing\u{2026}";
    /// After a length of time: "44 s later".
    pub const PASSES: &str = "later";
}

/// The programs in the course's opening picture.
pub mod programs {
    pub const WRITERS: [&str; 9] =
        ["checkout", "payments", "stock", "website", "returns", "accounts", "reviews", "couriers", "tills"];
    pub const READERS: [&str; 9] =
        ["billing", "packing", "email", "reports", "search", "fraud", "support", "tax", "archive"];
    pub const LOG: &str = "Kafka";
}

pub mod score {
    pub const LABEL: &str = "Records so far";
    pub const SENT: &str = "sent";
    pub const ACKNOWLEDGED: &str = "acknowledged";
    pub const WAITING: &str = "waiting";
    pub const READ: &str = "read";
    pub const FAILED: &str = "failed";
    pub const MORE_FAILED: &str = "more failed";
    pub const LOST: &str = "lost";
    pub const MORE_LOST: &str = "more lost";
    pub const TWICE: &str = "twice";
    pub const MORE_TWICE: &str = "more twice";
    pub const SKIPPED: &str = "skipped";
    pub const MORE_SKIPPED: &str = "more skipped";
}

pub mod explanation {
    pub const WRITER: &str = "Written by ";
    pub const ID: &str = "Its id in scripts: ";
    pub const WHY: &str = "What led to this?";
    pub const CLOSE: &str = "Close";
}

pub mod transport {
    use crate::player::BeatKind;

    pub const LABEL: &str = "Playback";
    pub const PLAY: &str = "Play";
    pub const PAUSE: &str = "Pause";
    pub const REPLAY: &str = "Replay";
    /// On both buttons, with an arrow. A step is one of the lesson.
    pub const EVENT_BUTTON: &str = "Event";
    pub const BACK: &str = "Previous event";
    pub const STEP: &str = "Next event";
    pub const MORE: &str = "More controls";
    pub const INSIDE: &str = "Look inside";
    pub const SPEED: &str = "Speed";
    pub const TRACK: &str = "Timeline";
    pub const EVENT: &str = "event";
    pub const OF: &str = "of";
    pub const KIND: &str = "Type of event";
    pub const PREVIOUS: &str = "Previous event of this type";
    pub const NEXT: &str = "Next event of this type";
    pub const FORK: &str = "Try something else";
    pub const FORKED: &str = "your run, from event";

    /// What is jumped to, as a choice in a list.
    pub fn kind(kind: BeatKind) -> &'static str {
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

pub mod keys {
    use crate::player::KeyAction;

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
