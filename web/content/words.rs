//! The words around the scenes: of the header, the settings, the help, the notices, the drawer.

pub const LAB: &str = "Build your own Kafka";
pub const SITE_TITLE: &str = "Build Kafka: the visual lab";
pub const SITE_DESCRIPTION: &str = "See how Apache Kafka works internally. A small Kafka runs in the page. \
    Play it, pause it, step back, change something, and ask why things happened.";
pub const SKIP: &str = "Skip to content";

pub fn page_title(heading: &str) -> String {
    format!("{heading} \u{b7} {LAB}")
}

pub mod course {
    pub const LABEL: &str = "Course";
    pub const FINISHED: &str = "finished";
    pub const HERE: &str = "you are here";
}

pub mod not_found {
    pub const HEADING: &str = "Page not found";
    pub const WANTED: &str = "There is nothing at ";
    pub const EXISTS: &str = "Try one of these:";
    pub const FRONT: &str = "The front page";
}

pub mod settings {
    pub const BUTTON: &str = "Aa";
    pub const LABEL: &str = "Display settings";
    pub const THEME: &str = "Theme";
    pub const THEMES: [(&str, &str); 3] = [("system", "Match my system"), ("light", "Light"), ("dark", "Dark")];
    pub const TEXT: &str = "Text";
    pub const TEXTS: [(&str, &str); 2] = [("normal", "Normal"), ("larger", "Larger")];
    pub const MOTION: &str = "Motion";
    pub const MOTIONS: [(&str, &str); 2] = [("system", "Match my system"), ("reduced", "None")];
    pub const KEPT: &str = "Saved in this browser only.";
    pub const FORGET: &str = "Reset my progress";
    pub const FORGOTTEN: &str = "Progress reset. ";
    pub const REMEMBER: &str = "Undo";
}

pub mod help {
    pub const LABEL: &str = "Keyboard shortcuts";
    pub const BUTTON: &str = "?";
    pub const MANUAL: &str = "Read about this page in the manual";
    pub const CLOSE: &str = "Close";
    /// Besides those that play, which the player lists.
    pub const KEYS: [(&str, &str); 2] = [("/", "Search the lab"), ("?", "Show this list")];
}

pub mod notices {
    pub const NOT_SAVED: &str = "This browser's storage is full or blocked, so some of your work isn't saved. It \
        may be lost when you reload or close this tab.";
    pub const USE_SHARE: &str = "Use Share to keep it.";
    pub const LOADING: &str = "Loading the scene\u{2026}";
    pub(crate) const PART_LOADING: &str = "Loading\u{2026}";
    pub const STILL_BUILDING: &str = "This page is still being built, and will open by itself in a minute or two. The \
        lessons are ready now.";
    pub const BAD_LESSON: &str = "This lesson can't be opened.";
    pub const NOT_LOADED: &str = "This scene couldn't be loaded.";
    pub const PART_NOT_LOADED: &str = "This part of the page couldn't be loaded. ";
    pub const AGAIN: &str = "Try again";
    pub(crate) const PANIC: &str = "Sorry, the lab has crashed. ";
    pub(crate) const PANIC_LINK: &str = "Go back to where you were.";
}

pub mod scene {
    pub fn step_of(step: usize, steps: usize) -> String {
        format!("step {step} of {steps}")
    }

    pub const SCENE: &str = "Scene";
    pub const ALL_STEPS: &str = "Show or hide the list of steps";
    pub const TO_PICTURE: &str = "Skip to the picture";
    pub const MINUTES: &str = "min";
    pub const BEATS: &str = "Steps";
    pub const STAGE: &str = "Picture";
    pub const PRACTICE: &str = "Your turn";
    pub const DEEPER: &str = "Go deeper";
    pub const CONTINUE: &str = "Continue";
    pub const BACK: &str = "Previous step";
    pub const STOP_BACK: &str = "Back";
    pub const MORE_ROOM: &str = "More room";
    pub const SHOW_PICTURE: &str = "Show the picture";
    pub const TO_DO: &str = "to do";
    pub const ANSWERED: &str = "done";
    pub const LEVEL_ONE_PASSED: &str = "level 1 done";
    pub const OPTIONAL: &str = "Optional";
    pub const LESSON: &str = "lesson";
    pub const PATH: &str = "This scene";
    pub const PATH_PLAY: &str = "Play";
    pub const PATH_LEARN: &str = "Learn";
    pub const PATH_HAND: &str = "By hand";
    pub const PATH_CODE: &str = "In code";
    pub const PATH_SHOP: &str = "Your shop";
    pub const PATH_SUMMARY: &str = "Summary";
    pub const SKIP_PART: &str = "Skip for now";
    pub const MORE_LEAD: &str = "These are all optional. Pick any that interest you, or move on.";
    pub const TO_CARDS: &str = "Back to the cards";
    pub const ALL_CARDS: &str = "All cards";
    pub const KIND_STEP: &str = "A closer look";
    pub const KIND_CHALLENGE: &str = "Challenge";
    pub const KIND_TOOL: &str = "Experiment";
    pub const KIND_PRODUCTION: &str = "Advice for a real cluster";
    pub const KIND_MYTHS: &str = "Common beliefs, put to the test";
    pub const NEXT_SCENE: &str = "Next scene: ";
    pub const REPLAY: &str = "Replay";
    pub const COMMIT: &str = "Check answer";
    pub const SHOW_ME: &str = "Show me";
    pub const ANSWER: &str = "Your answer (an offset)";
    pub const ANSWER_NUMBER: &str = "Your answer (a number)";
    pub const LESS: &str = "Previous offset";
    pub const MORE: &str = "Next offset";
    pub const NUMBER_LESS: &str = "One less";
    pub const NUMBER_MORE: &str = "One more";
    pub const ANSWER_PARTITION: &str = "Your answer (one partition)";
    pub const PARTITION: &str = "partition ";
    pub const ANSWER_BROKER: &str = "Your answer (one broker)";
    pub const ANSWER_BROKERS: &str = "Your answer (one or more brokers)";
    pub const ANSWER_FATE: &str = "Your answer (what happens to the record)";
    pub const ANSWER_WORD: &str = "Your answer";
    pub const BROKER: &str = "broker ";
    pub const BROKERS: &str = "brokers ";
    pub const RIGHT: &str = "Right, it\u{2019}s ";
    /// Before a sentence.
    pub const YES: &str = "Right, ";
    pub const NO: &str = "No, ";
    /// Before a wrong answer, and behind it.
    pub const YOU_SAID: &str = "You said ";
    pub const WRONG: &str = "No, it\u{2019}s ";
    pub const WRONG_YES_OR_NO: &str = "The right answer is ";
    pub const SHOWN: &str = "It\u{2019}s ";
    pub const SEE_EVENT: &str = "See where that is decided";
    pub const ASK_AGAIN: &str = "Try again";
    pub const ANSWER_FIRST: &str = "Answer first, or press \u{201c}Show me\u{201d}.";
    pub const CHECK_FIRST: &str = "Press \u{201c}Check answer\u{201d} first.";
    pub const NO_OR_YES: [&str; 2] = ["no", "yes"];
    pub const NOBODY: &str = "nobody";
    /// To who answers with the last record's offset where the one after it is asked for.
    pub const OFF_BY_ONE: &str = "That is the last record's offset. The answer is the offset after that record.";
    /// A number that can't be told at the moment.
    pub const UNKNOWN: &str = "not known yet";
    pub const DONE: &str = "That was the last main step. Press \u{201c}Continue\u{201d} to try things yourself. ";
    pub const LESSON_ENDS: &str = "This is the lesson's last step. ";
    pub const TO_QUESTION: &str = "Go to the question";
    pub const DEEPER_FIRST: &str = "Or go deeper first.";
}

/// The client code beside a run.
pub mod program {
    pub const LANGUAGE: &str = "Language";
    pub const SOURCE: &str = "The program";
    pub const EXCERPT: &str = "This is an excerpt. ";
    pub const COMPLETE: &str = "For complete programs, see ";
    pub const NEW: &str = "new";
    pub const DISCARDED: &str = "not in the final program";
    pub const DOWNLOAD: &str = "Get the whole program";
}

/// What is said about a choice of what a program should do.
pub mod choice {
    pub const RIGHT: &str = "Right, that works.";
    pub const WRONG: &str = "No, that isn\u{2019}t the best choice.";
    pub const SEE_RIGHT: &str = "See what works";

    pub fn right_choice(label: &str) -> String {
        format!("The best choice is \u{201c}{label}\u{201d}.")
    }
}

/// A batch that can be changed.
pub mod open_batch {
    pub const KEY: &str = "Key";
    pub const VALUE: &str = "Value";
    pub const FIELDS: &str = "The batch, field by field";
    /// The name of its field (`kafka_lab_model::bytes::FieldName`).
    pub const CHECKSUM: &str = "CRC";
    pub const CHANGED: &str = "Changed:";
    pub const NOTHING_CHANGED: &str = "Change the key or the value, and see which bytes change.";
    pub const LEGEND: &str = "The CRC is the checksum. It doesn\u{2019}t cover fields with a dashed outline.";
}

/// The copies of one of several partitions.
pub mod unfolding {
    pub const UNFOLD: &str = "Show all copies of partition";
    pub const FOLD: &str = "Back to all partitions";
}

pub mod wires {
    pub const GOAL: &str = "Untangle the wires";
    pub const TASKS: [&str; 2] = ["Connect nine programs to nine others.", "Do that with fewer than 20 connections."];
    pub const WON: &str = "With a log in the middle, each program needs one wire, however many others there are.";
    pub const LABEL: &str = "Programs that need each other's data";
    pub const WRITERS: &str = "Have data";
    pub const READERS: &str = "Need data";
    pub const ONE: &str = "1 connection.";
    pub const WITHOUT_LOG: &str = " connections, if each program that needs data asks every program that has it.";
    pub const WITH_LOG: &str = " connections. Each program only has to know about the log.";
    pub const PUT_IN: &str = "Put a log in the middle";
    pub const TAKE_OUT: &str = "Remove the log";
}

pub mod opener {
    pub const LABEL: &str = "Opening experiment";
    pub const PICTURE: &str = "A running cluster";
    pub const FAULTS: &str = "What can be done to it";
    pub const PLAY: &str = "Play";
    pub const PAUSE: &str = "Pause";
    pub const START: &str = "Start";
    pub const SEND: &str = "Send";
    pub const RESET: &str = "Start over";
    pub const TRY_AGAIN: &str = "Try again from the start";
    pub const DEMONSTRATE: &str = "Do it for me";
    pub const WON: &str = "You did it.";
    pub const ONWARD: &str = "Find out why";
    pub const NOT_YET: &str = "Not there yet.";

    #[must_use]
    pub fn break_it(subject: &str) -> String {
        format!("Break or mend {subject}")
    }
}

pub mod practice {
    pub const HOLDS: &str = "Achieved: ";
    pub const HOLDS_NOT: &str = "Not yet: ";
    pub const MISSED: &str = "Failed: ";
    /// Before a goal that was reached at the start.
    pub const NO_LONGER: &str = "No longer true: ";
    pub const LET_IT_END: &str = "This will count once the run has finished.";
    pub const TO_CONTROLS: &str = "Controls";
    pub const TO_RESULT: &str = "Result";
    pub const TO_GOALS: &str = "Goals";
    pub const TO_SEARCH: &str = "Search";
    pub const GOALS: &str = "Your goals";
    pub const REACHED: &str = "Solved in ";
    /// Before the number of moves that are enough.
    pub const FEWER: &str = " It can be done in ";
    pub const MOVE: &str = "move";
    pub const MOVES: &str = "moves";
    pub const WAITS: &str = " (waiting doesn\u{2019}t count)";
    pub const WAS_SHOWN: &str = "That is one solution. Start over and find your own.";
    pub const COMMANDS: &str = "Commands for this solution";
    pub const WAYS: &str = "Solutions found: ";
    pub const SOLVED_BEFORE: &str = "You have solved this before.";
    pub const UNDO: &str = "Undo";
    pub const AGAIN: &str = "Start over";
    pub const SOLUTION: &str = "Show a solution";
    pub const HINT: &str = "Hint";
    pub const OF: &str = "of";
    pub const SHOW_ME: &str = "Show me";
    pub const CARD_KEPT: &str = "You've finished this scene. You can come back to this card at any time.";
    pub const CARD_NOT_YET: &str =
        "You earn this card by answering the scene's questions, and building the part if there is one.";
}

pub mod sandbox {
    pub const HEADING: &str = crate::pages::SANDBOX.name;
    pub const BACK: &str = "Reset";
    pub const TO_CLUSTER: &str = "Open a running cluster instead";
    pub const LEAD: &str = "A cluster of your own. Use buttons or commands to try anything from the scenes.";
    pub const TEXT: [&str; 3] = [
        "Select anything in the picture to change it. Every change starts a new run, and you can \
            always undo it. To deliver messages yourself, type \u{201c}schedule hand\u{201d}.",
        "The full script is in the Script tab. Edit it, or paste another one, and play it.",
        "You can open any moment of any scene here. A link to a moment contains the whole run, so nothing is sent \
            anywhere.",
    ];
}

pub mod terminal {
    pub const LABEL: &str = "Command";
    pub const SHORT: &str = "or type a command, such as: wait 1000";
    pub const LOG: &str = "Commands so far";
    pub const HELP: &str =
        "Type help for a list of commands. Tab completes a command, and the up arrow recalls earlier ones.";
    /// Where there is no keyboard.
    pub const EXAMPLE: &str = "For example: ";
    pub const EXAMPLE_LINES: &str = "For example, one line at a time:\n";
    pub const HAS_CLUSTER: &str = "It only begins a script. To grow this cluster, use add-broker.";
    pub const WAIT: &str = "wait 1000";
    pub const DONE: &str = "done";
    pub const COLUMN: &str = "column";
    pub const FOUND: &str = "found";
    pub const ENDS: &str = "the line ends here";
    pub const EXPECTED: &str = "expected";
    pub const NO_COMMAND: &str = "There is no such command. Type help for a list.";
    pub const MORE_HELP: &str = "For details, add a command's name, as in: help crash";
}

pub mod sharing {
    pub const SHARE: &str = "Share this moment";
    pub const SANDBOX: &str = "Open in the sandbox";
    pub const NOT_WHOLE: &str = "This link is damaged. We've restored as much as we could.";
}

pub mod compare {
    pub const LABEL: &str = "Two runs side by side";
    pub const COMPARE: &str = "Compare";
    pub const LEAVE: &str = "Stop comparing";
    pub const LETTERS: [&str; 2] = ["A", "B"];
    pub const LESSON: &str = "the lesson";
    pub const BEFORE: &str = "the original";
    pub const YOURS: &str = "your run";
    pub const SAME: &str = "The two runs are the same.";
    pub const FIRST: &str = "First difference at ";
    pub const OVER: &str = "This is the end of both runs. ";
    pub const LATER: &str = "Difference at ";
    pub const ONLY: &str = "Only in ";
    pub const PREVIOUS: &str = "Previous difference";
    pub const NEXT: &str = "Next difference";
    pub const CHOICE: &str = "Which run is shown";
    pub const DIFFERENCE: &str = "Difference";
    pub const NOW: &str = "What is different in the logs now";
    pub const GHOSTS: &str = " (outlines show where the other run has a record or a flag)";
    pub const NOW_SAME: &str = "At this moment, the logs are the same in both runs.";
    pub const ABOUT: &str = "What";
    pub const LIST: &str = "Where the runs start to differ";
    pub const IN_STEP: &str =
        "Both runs are at the same point in time. When something happens in only one of them, the other waits.";
    pub const MORE: &str = "more";
    pub const EVENTS: &str = "events";
}

pub mod drawer {
    pub const LABEL: &str = "About this moment";
    pub const OPEN: &str = "Look closer";
    pub const CLOSE: &str = "Close";
    pub const STORY: &str = "Story";
    pub const WHY: &str = "Why";
    pub const BYTES: &str = "Bytes";
    pub const CODE: &str = "Code";
    pub const SCRIPT: &str = "Script";
    pub const SPACE_TIME: &str = "Space-time";
    pub const METRICS: &str = "Metrics";
    pub const OF_YOURS: &str = "This tab only shows run B.";
    pub const DIFFERENCES: &str = "Differences";
    pub const ROUTINE: &str = "Show routine events";
    pub const TRY_THIS: &str = "Try this";
    pub const REPLAYING: &str = "Replaying ";
    pub const CANCEL: &str = "Cancel";
    pub const WHAT_WENT_WRONG: &str = "What went wrong in this run";
    pub const CHECKED: &str = "Checked over the whole run";
    pub const NOTHING_YET: &str = "Nothing has happened yet.";
    pub const BECAUSE: &str = "because";
    pub const RESTS_ON: &str = "which depended on";
    pub const NOT: &str = "What hasn't happened yet";
    pub const WHY_HINT: &str = "Click a broker, a record or a message in the picture to ask about it.";
    pub const CUSTOM_RULES: &str = "These answers assume Kafka's rules. The custom code may be the real reason.";
    pub const HELPS: &str = "To make it happen: ";
    pub const ALL_WELL: &str = "Nothing is stuck right now.";
    pub const BYTES_HINT: &str = "Click a record or a batch in the picture to see its bytes.";
    pub const BATCH_AT: &str = "Batch at offset";
    pub const ON_BROKER: &str = "on broker";
    pub const BATCH_IN: &str = "Batch in";
    pub const BYTES_LONG: &str = "bytes";
    pub const RECORD: &str = "record";
    pub const BYTES_FIELD: &str = "Field";
    pub const BYTES_RANGE: &str = "Bytes";
    pub const BYTES_HEX: &str = "Hex";
    pub const BYTES_VALUE: &str = "Value";
    pub const CODE_HINT: &str = "No rule decided this event. Step forward, or pick another event.";
    pub const CODE_LINE: &str = "decided by this line";
    pub const SCRIPT_LABEL: &str = "Script for this run";
    pub const SCRIPT_EDIT: &str = "Edit the script";
    pub const SCRIPT_READ: &str = "Stop editing";
    pub const SCRIPT_PLAY: &str = "Play this script";
    pub const SCRIPT_EARLIER: &str = "Back to my previous text";
    pub const SCRIPT_GOOD: &str = "No errors.";
}

pub mod space_time {
    pub const LABEL: &str =
        "Space-time diagram. Arrow keys move between events, Enter jumps to the event, Escape exits";
    pub const WHY: &str = "Why?";
    pub const EARLIER: &str = "Earlier";
    pub const LATER: &str = "Later";
    pub const IN_WORDS: &str = "In words";
}

pub mod metrics {
    pub const NAME: &str = "Metric";
    pub const TOTAL: &str = "Now";
    pub const RATE: &str = "Rate";
    pub const COUNT: &str = "Each process counts from its own start. The rate covers the last 10 s.";
    pub const EACH: &str = "Reported by";
    pub const PLOT: &str = "The metric over time. Arrow keys move between changes";
    pub const SOURCE: &str = "In Kafka: ";
    pub const AT: &str = "After event";
    pub const NOT_YET: &str = "No broker has reported anything yet.";
    pub const IN_WORDS: &str = "All changes so far";
}

pub mod handling {
    use kafka_lab_picture::frame::Term;

    /// The scene that teaches a term.
    #[must_use]
    pub fn scene_of(term: Term) -> &'static str {
        match term {
            Term::Position => "01",
            Term::Batch | Term::CommittedOffset => "01a",
            Term::Segment => "02a",
            Term::Lag | Term::AddedPartitions => "03",
            Term::InSyncReplicas
            | Term::Leader
            | Term::LogEndOffset
            | Term::HighWatermark
            | Term::Committed
            | Term::Controller => "04",
            Term::MetadataLog | Term::MetadataTape => "04a",
            Term::Acks | Term::MinInSyncReplicas | Term::UncleanElections | Term::EligibleLeaderReplicas => "05",
            Term::Compaction => "05a",
            Term::LeaderEpoch => "06",
            Term::ConsumerGroup => "07",
            _ => "08",
        }
    }

    pub const LATER: &str = "More in scene ";
    pub const CHANGES: &str = "All changes";
    pub const REWIND: &str = "Rewind the experiment";
    pub const LABEL: &str = "Actions in the picture";
    pub const BACK: &str = "Back to the story";
    pub const RESUME: &str = "End the experiment";
    pub const LEFT_STORY: &str =
        "You're experimenting, so the story may no longer match the picture. Each action plays for up to 20 s.";
    pub const PREDICT_FIRST: &str = "Answer the question first. Then you can experiment.";
}

pub mod step_goal {
    pub const LABEL: &str = "Make it happen";
    pub const NEXT: &str = "Next: ";
    pub const UNSCORED: &str = "Not scored";
    pub const HOW: &str = "Use the buttons in the picture. Select a machine to see what else it can do.";
    pub const DEMONSTRATED: &str = "That is one way.";
    pub const MISSED: &str = "Not this way.";
    pub const RETURNED: &str = "Done. The picture is back where the story left off.";
}

pub mod acting {
    pub const LABEL: &str = "Change something here";
    pub const BACK: &str = "Back to the lesson";
    pub const COMPARE: &str = "Compare the two runs";
    pub const FORKED: &str = "Your own run, from event ";
    pub const OWN_SCRIPT: &str = "This is a separate run. The lesson is unchanged.";
    pub const UNDO: &str = "Undo";
    pub const HINT: &str = "Select anything in the picture to see what you can do to it.";
    /// A small picture has no buttons.
    pub const TAP: &str = "Tap a machine to see what it can do.";
    pub const MORE: &str = "More\u{2026}";
    pub const CHOOSE: &str = "What do you want to change?";
    pub const NOTHING: &str = "Nothing can be changed here right now.";
    pub const SAME: &str = "Nothing is different yet.";
    pub const DIFFERS: &str = "First difference in your run: ";
    /// Where the same happens at another time.
    pub const YOURS_AT: &str = "In your run, that happens at";
    pub const BEFORE_AT: &str = "but without your change it happens at";
    pub const BEFORE: &str = "Without your change: ";
    pub const NOT_BEFORE: &str = "Without your change, that doesn't happen.";
    pub const NOT_YOURS: &str = "The first difference is an event that is missing from your run. ";
}
