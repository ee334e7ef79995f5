//! The words around the scenes: of the header, the settings, the help, the notices, the drawer.

pub(crate) const LAB: &str = "Build your own Kafka";
pub(crate) const SITE_TITLE: &str = "Build Kafka: the visual lab";
#[cfg(feature = "ssr")]
pub(crate) const SITE_DESCRIPTION: &str = "See how Apache Kafka works internally. A small Kafka runs in the page. \
    Play it, pause it, step back, change something, and ask why things happened.";
pub(crate) const SKIP: &str = "Skip to content";

pub(crate) fn page_title(heading: &str) -> String {
    format!("{heading} \u{b7} {LAB}")
}

pub(crate) mod course {
    pub(crate) const LABEL: &str = "Course";
    pub(crate) const FINISHED: &str = "finished";
    pub(crate) const HERE: &str = "you are here";
}

pub(crate) mod not_found {
    pub(crate) const HEADING: &str = "Page not found";
    pub(crate) const WANTED: &str = "There is nothing at ";
    pub(crate) const EXISTS: &str = "Try one of these:";
    pub(crate) const FRONT: &str = "The front page";
}

pub(crate) mod settings {
    pub(crate) const BUTTON: &str = "Aa";
    pub(crate) const LABEL: &str = "Display settings";
    pub(crate) const THEME: &str = "Theme";
    pub(crate) const THEMES: [(&str, &str); 3] = [("system", "Match my system"), ("light", "Light"), ("dark", "Dark")];
    pub(crate) const TEXT: &str = "Text";
    pub(crate) const TEXTS: [(&str, &str); 2] = [("normal", "Normal"), ("larger", "Larger")];
    pub(crate) const MOTION: &str = "Motion";
    pub(crate) const MOTIONS: [(&str, &str); 2] = [("system", "Match my system"), ("reduced", "None")];
    pub(crate) const KEPT: &str = "Saved in this browser only.";
    pub(crate) const FORGET: &str = "Reset my progress";
    pub(crate) const FORGOTTEN: &str = "Progress reset. ";
    pub(crate) const REMEMBER: &str = "Undo";
}

pub(crate) mod help {
    pub(crate) const LABEL: &str = "Keyboard shortcuts";
    pub(crate) const BUTTON: &str = "?";
    pub(crate) const CLOSE: &str = "Close";
    /// Besides those that play, which the player lists.
    pub(crate) const KEYS: [(&str, &str); 1] = [("?", "Show this list")];
}

pub(crate) mod notices {
    pub(crate) const NOT_SAVED: &str = "This browser's storage is full or blocked, so your work may be lost when you \
        reload or close this tab. Share, copy or download what you want to keep.";
    pub(crate) const LOADING: &str = "Loading the scene\u{2026}";
    pub(crate) const PART_LOADING: &str = "Loading\u{2026}";
    pub(crate) const BAD_LESSON: &str = "This lesson can't be opened.";
    pub(crate) const NOT_LOADED: &str = "This scene couldn't be loaded.";
    pub(crate) const PART_NOT_LOADED: &str = "This part of the page couldn't be loaded. ";
    pub(crate) const AGAIN: &str = "Try again";
    pub(crate) const PANIC: &str = "Sorry, the lab has crashed. ";
    pub(crate) const PANIC_LINK: &str = "Go back to where you were.";
}

pub(crate) mod scene {
    pub(crate) const MINUTES: &str = "min";
    pub(crate) const BEATS: &str = "Steps";
    pub(crate) const STAGE: &str = "Picture";
    pub(crate) const PRACTICE: &str = "Your turn";
    pub(crate) const DEEPER: &str = "Go deeper";
    pub(crate) const BEGIN: &str = "Begin";
    pub(crate) const CONTINUE: &str = "Continue";
    pub(crate) const BACK: &str = "Previous step";
    pub(crate) const TO_DO: &str = "to do";
    pub(crate) const ANSWERED: &str = "done";
    pub(crate) const OPTIONAL: &str = "optional lesson";
    pub(crate) const NEXT_SCENE: &str = "Next scene: ";
    pub(crate) const REPLAY: &str = "Replay";
    pub(crate) const COMMIT: &str = "Check answer";
    pub(crate) const SHOW_ME: &str = "Show me";
    pub(crate) const ANSWER: &str = "Your answer (an offset)";
    pub(crate) const ANSWER_NUMBER: &str = "Your answer (a number)";
    pub(crate) const LESS: &str = "Previous offset";
    pub(crate) const MORE: &str = "Next offset";
    pub(crate) const NUMBER_LESS: &str = "One less";
    pub(crate) const NUMBER_MORE: &str = "One more";
    pub(crate) const ANSWER_PARTITION: &str = "Your answer (one partition)";
    pub(crate) const PARTITION: &str = "partition ";
    pub(crate) const ANSWER_BROKER: &str = "Your answer (one broker)";
    pub(crate) const ANSWER_BROKERS: &str = "Your answer (one or more brokers)";
    pub(crate) const ANSWER_FATE: &str = "Your answer (what happens to the record)";
    pub(crate) const ANSWER_WORD: &str = "Your answer";
    pub(crate) const BROKER: &str = "broker ";
    pub(crate) const BROKERS: &str = "brokers ";
    pub(crate) const RIGHT: &str = "Right, it\u{2019}s ";
    /// Before a sentence.
    pub(crate) const YES: &str = "Right, ";
    pub(crate) const NO: &str = "No, ";
    /// Before a wrong answer, and behind it.
    pub(crate) const YOU_SAID: &str = "You said ";
    pub(crate) const WRONG: &str = "No, it\u{2019}s ";
    pub(crate) const WRONG_YES_OR_NO: &str = "The right answer is ";
    pub(crate) const SHOWN: &str = "It\u{2019}s ";
    pub(crate) const DECIDED: &str = "The deciding event came at ";
    pub(crate) const DECIDED_EARLIER: &str = "The deciding event came earlier, at ";
    pub(crate) const ASK_AGAIN: &str = "Try again";
    pub(crate) const ANSWER_FIRST: &str = "Answer first, or press \u{201c}Show me\u{201d}.";
    pub(crate) const CHECK_FIRST: &str = "Press \u{201c}Check answer\u{201d} first.";
    pub(crate) const NO_OR_YES: [&str; 2] = ["no", "yes"];
    pub(crate) const NOBODY: &str = "nobody";
    /// To who answers with the last record's offset where the one after it is asked for.
    pub(crate) const OFF_BY_ONE: &str = "That is the last record's offset. The answer is the offset after that record.";
    /// A number that can't be told at the moment.
    pub(crate) const UNKNOWN: &str = "not known yet";
    pub(crate) const DONE: &str =
        "That was the last main step. Press \u{201c}Continue\u{201d} to try things yourself. ";
    pub(crate) const LESSON_ENDS: &str = "This is the lesson's last step. ";
    pub(crate) const BY_PARAGRAPH: &str = "\u{201c}Continue\u{201d} plays the next paragraph.";
    pub(crate) const TO_QUESTION: &str = "Question";
    pub(crate) const DEEPER_FIRST: &str = "Or go deeper first.";
}

/// The client code beside a run.
pub(crate) mod program {
    pub(crate) const LANGUAGE: &str = "Language";
    pub(crate) const SOURCE: &str = "The program";
    pub(crate) const EXCERPT: &str = "This is an excerpt. ";
    pub(crate) const COMPLETE: &str = "Get complete programs";
}

/// A batch that can be changed.
pub(crate) mod open_batch {
    pub(crate) const KEY: &str = "Key";
    pub(crate) const VALUE: &str = "Value";
    pub(crate) const FIELDS: &str = "The batch, field by field";
    /// The name of its field (`kafka_lab::bytes::FieldName`).
    pub(crate) const CHECKSUM: &str = "CRC";
    pub(crate) const CHANGED: &str = "Changed:";
    pub(crate) const NOTHING_CHANGED: &str = "Change the key or the value, and see which bytes change.";
    pub(crate) const LEGEND: &str = "The CRC is the checksum. It doesn\u{2019}t cover fields with a dashed outline.";
}

/// The copies of one of several partitions.
pub(crate) mod unfolding {
    pub(crate) const UNFOLD: &str = "Show all copies of partition";
    pub(crate) const FOLD: &str = "Back to all partitions";
}

pub(crate) mod wires {
    pub(crate) const LABEL: &str = "Programs that need each other's data";
    pub(crate) const WRITERS: &str = "Programs with data";
    pub(crate) const READERS: &str = "Programs that need it";
    pub(crate) const ONE: &str = "1 connection.";
    pub(crate) const WITHOUT_LOG: &str =
        " connections, if each program that needs data asks every program that has it.";
    pub(crate) const WITH_LOG: &str = " connections. Each program only has to know about the log.";
    pub(crate) const TAKE_OUT: &str = "Remove the log";
}

pub(crate) mod hook {
    /// The field for a key, and what a record with it is worth.
    pub(crate) const KEY: &str = "Customer";
    pub(crate) const TRY_KEY: &str = "Which partition an order goes to";
    pub(crate) const VALUE: &str = "+10";
    pub(crate) const LABEL: &str = "Two versions of the same run";
}

pub(crate) mod practice {
    pub(crate) const HOLDS: &str = "Achieved: ";
    pub(crate) const HOLDS_NOT: &str = "Not yet: ";
    pub(crate) const MISSED: &str = "Failed: ";
    /// Before a goal that was reached at the start.
    pub(crate) const NO_LONGER: &str = "No longer true: ";
    pub(crate) const LET_IT_END: &str = "This will count once the run has finished.";
    pub(crate) const TO_CONTROLS: &str = "Controls";
    pub(crate) const TO_MORE_CONTROLS: &str = "More controls";
    pub(crate) const TO_RESULT: &str = "Result";
    pub(crate) const TO_GOALS: &str = "Goals";
    pub(crate) const TO_SEARCH: &str = "Search";
    pub(crate) const GOALS: &str = "Your goals";
    pub(crate) const REACHED: &str = "Solved in ";
    /// Before the number of moves that are enough.
    pub(crate) const FEWER: &str = " It can be done in ";
    pub(crate) const MOVE: &str = "move";
    pub(crate) const MOVES: &str = "moves";
    pub(crate) const WAITS: &str = " (waiting doesn\u{2019}t count)";
    pub(crate) const WAS_SHOWN: &str = "That is one solution. Start over and find your own.";
    pub(crate) const COMMANDS: &str = "Commands for this solution";
    pub(crate) const WAYS: &str = "Solutions found: ";
    pub(crate) const SOLVED_BEFORE: &str = "You have solved this before.";
    pub(crate) const UNDO: &str = "Undo";
    pub(crate) const AGAIN: &str = "Start over";
    pub(crate) const SOLUTION: &str = "Show a solution";
    pub(crate) const HINT: &str = "Hint";
    pub(crate) const OF: &str = "of";
    pub(crate) const SHOW_ME: &str = "Show me";
    pub(crate) const CARD_KEPT: &str = "You've finished this scene. You can come back to this card at any time.";
    pub(crate) const CARD_NOT_YET: &str =
        "You earn this card by answering the questions above, and building the part if there is one.";
}

pub(crate) mod sandbox {
    pub(crate) const HEADING: &str = "Sandbox";
    pub(crate) const BACK: &str = "Reset";
    pub(crate) const TO_CLUSTER: &str = "Open a running cluster instead";
    pub(crate) const LEAD: &str = "A cluster of your own. Use buttons or commands to try anything from the scenes.";
    pub(crate) const TEXT: [&str; 3] = [
        "Open \u{201c}Change something here\u{201d} below the picture. Every change starts a new run, and you can \
            always undo it. To deliver messages yourself, type \u{201c}schedule hand\u{201d}.",
        "The full script is in the Script tab. Edit it, or paste another one, and play it.",
        "You can open any moment of any scene here. A link to a moment contains the whole run, so nothing is sent \
            anywhere.",
    ];
}

pub(crate) mod terminal {
    pub(crate) const LABEL: &str = "Command";
    pub(crate) const SHORT: &str = "or type a command, such as: wait 1000";
    pub(crate) const LOG: &str = "Commands so far";
    pub(crate) const HELP: &str =
        "Type help for a list of commands. Tab completes a command, and the up arrow recalls earlier ones.";
    /// Where there is no keyboard.
    pub(crate) const EXAMPLE: &str = "For example: ";
    pub(crate) const EXAMPLE_LINES: &str = "For example, one line at a time:\n";
    pub(crate) const HAS_CLUSTER: &str = "It only begins a script. To grow this cluster, use add-broker.";
    pub(crate) const WAIT: &str = "wait 1000";
    pub(crate) const DONE: &str = "done";
    pub(crate) const COLUMN: &str = "column";
    pub(crate) const FOUND: &str = "found";
    pub(crate) const ENDS: &str = "the line ends here";
    pub(crate) const EXPECTED: &str = "expected";
    pub(crate) const NO_COMMAND: &str = "There is no such command. Type help for a list.";
    pub(crate) const MORE_HELP: &str = "For details, add a command's name, as in: help crash";
}

pub(crate) mod sharing {
    pub(crate) const SHARE: &str = "Share this moment";
    pub(crate) const SANDBOX: &str = "Open in the sandbox";
    pub(crate) const NOT_WHOLE: &str = "This link is damaged. We've restored as much as we could.";
}

pub(crate) mod compare {
    pub(crate) const LABEL: &str = "Two runs side by side";
    pub(crate) const COMPARE: &str = "Compare";
    pub(crate) const LEAVE: &str = "Stop comparing";
    pub(crate) const LETTERS: [&str; 2] = ["A", "B"];
    pub(crate) const LESSON: &str = "the lesson";
    pub(crate) const BEFORE: &str = "the original";
    pub(crate) const YOURS: &str = "your run";
    pub(crate) const SAME: &str = "The two runs are the same.";
    pub(crate) const FIRST: &str = "First difference at ";
    pub(crate) const OVER: &str = "This is the end of both runs. ";
    pub(crate) const LATER: &str = "Difference at ";
    pub(crate) const ONLY: &str = "Only in ";
    pub(crate) const PREVIOUS: &str = "Previous difference";
    pub(crate) const NEXT: &str = "Next difference";
    pub(crate) const CHOICE: &str = "Which run is shown";
    pub(crate) const DIFFERENCE: &str = "Difference";
    pub(crate) const NOW: &str = "What is different in the logs now";
    pub(crate) const GHOSTS: &str = " (outlines show where the other run has a record or a flag)";
    pub(crate) const NOW_SAME: &str = "At this moment, the logs are the same in both runs.";
    pub(crate) const ABOUT: &str = "What";
    pub(crate) const LIST: &str = "Where the runs start to differ";
    pub(crate) const IN_STEP: &str =
        "Both runs are at the same point in time. When something happens in only one of them, the other waits.";
    pub(crate) const MORE: &str = "more";
    pub(crate) const EVENTS: &str = "events";
}

pub(crate) mod drawer {
    pub(crate) const LABEL: &str = "About this moment";
    pub(crate) const OPEN: &str = "Look closer";
    pub(crate) const CLOSE: &str = "Close";
    pub(crate) const STORY: &str = "Story";
    pub(crate) const WHY: &str = "Why";
    pub(crate) const BYTES: &str = "Bytes";
    pub(crate) const CODE: &str = "Code";
    pub(crate) const SCRIPT: &str = "Script";
    pub(crate) const SPACE_TIME: &str = "Space-time";
    pub(crate) const METRICS: &str = "Metrics";
    pub(crate) const OF_YOURS: &str = "This tab only shows run B.";
    pub(crate) const DIFFERENCES: &str = "Differences";
    pub(crate) const ROUTINE: &str = "Show routine events";
    pub(crate) const WHAT_WENT_WRONG: &str = "What went wrong in this run";
    pub(crate) const NOTHING_YET: &str = "Nothing has happened yet.";
    pub(crate) const BECAUSE: &str = "because";
    pub(crate) const RESTS_ON: &str = "which depended on";
    pub(crate) const NOT: &str = "What hasn't happened yet";
    pub(crate) const WHY_HINT: &str = "Click a broker, a record or a message in the picture to ask about it.";
    pub(crate) const CUSTOM_RULES: &str = "These answers assume Kafka's rules. The custom code may be the real reason.";
    pub(crate) const HELPS: &str = "To make it happen: ";
    pub(crate) const ALL_WELL: &str = "Nothing is stuck right now.";
    pub(crate) const BYTES_HINT: &str = "Click a record or a batch in the picture to see its bytes.";
    pub(crate) const BATCH_AT: &str = "Batch at offset";
    pub(crate) const ON_BROKER: &str = "on broker";
    pub(crate) const BATCH_IN: &str = "Batch in";
    pub(crate) const BYTES_LONG: &str = "bytes";
    pub(crate) const RECORD: &str = "record";
    pub(crate) const BYTES_FIELD: &str = "Field";
    pub(crate) const BYTES_RANGE: &str = "Bytes";
    pub(crate) const BYTES_HEX: &str = "Hex";
    pub(crate) const BYTES_VALUE: &str = "Value";
    pub(crate) const CODE_HINT: &str = "No rule decided this event. Step forward, or pick another event.";
    pub(crate) const CODE_LINE: &str = "decided by this line";
    pub(crate) const SCRIPT_LABEL: &str = "Script for this run";
    pub(crate) const SCRIPT_EDIT: &str = "Edit the script";
    pub(crate) const SCRIPT_READ: &str = "Stop editing";
    pub(crate) const SCRIPT_PLAY: &str = "Play this script";
    pub(crate) const SCRIPT_GOOD: &str = "No errors.";
}

pub(crate) mod space_time {
    pub(crate) const LABEL: &str =
        "Space-time diagram. Arrow keys move between events, Enter jumps to the event, Escape exits";
    pub(crate) const WHY: &str = "Why?";
    pub(crate) const EARLIER: &str = "Earlier";
    pub(crate) const LATER: &str = "Later";
    pub(crate) const IN_WORDS: &str = "In words";
}

pub(crate) mod metrics {
    pub(crate) const NAME: &str = "Metric";
    pub(crate) const TOTAL: &str = "Now";
    pub(crate) const RATE: &str = "Rate";
    pub(crate) const COUNT: &str = "Each process counts from its own start. The rate covers the last 10 s.";
    pub(crate) const EACH: &str = "Reported by";
    pub(crate) const PLOT: &str = "The metric over time. Arrow keys move between changes";
    pub(crate) const SOURCE: &str = "In Kafka: ";
    pub(crate) const AT: &str = "After event";
    pub(crate) const NOT_YET: &str = "No broker has reported anything yet.";
    pub(crate) const IN_WORDS: &str = "All changes so far";
}

pub(crate) mod acting {
    pub(crate) const LABEL: &str = "Change something here";
    pub(crate) const BACK: &str = "Back to the lesson";
    pub(crate) const COMPARE: &str = "Compare the two runs";
    pub(crate) const FORKED: &str = "Your own run, from event ";
    pub(crate) const OWN_SCRIPT: &str = "This is a separate run. The lesson is unchanged.";
    /// Alone, and beside who does it.
    pub(crate) const SEND: (&str, &str) = ("Send", "send");
    pub(crate) const DELETE_KEY: (&str, &str) = ("Delete", "delete");
    pub(crate) const FLUSH: &str = "flush";
    pub(crate) const END_PROGRAM: &str = "end the program";
    pub(crate) const LET: &str = "Let";
    pub(crate) const FETCH: &str = "fetch";
    pub(crate) const POLL: &str = "poll";
    pub(crate) const HAS_FETCHED: &str = "waiting for a reply";
    /// On its button, while it can't.
    pub(crate) const WAITS: &str = "It is already waiting for new records.";
    pub(crate) const COMMIT: &str = "commit";
    pub(crate) const BEGIN: &str = "begin a transaction";
    pub(crate) const ONCE_MORE: &str = "again";
    pub(crate) const ABORT: &str = "abort";
    pub(crate) const LOSE_REPLY: &str = "lose its next reply";
    pub(crate) const SEEK: &str = "seek";
    pub(crate) const RUN: &str = "run";
    pub(crate) const RULE: &str = "rule";
    pub(crate) const KEEP: &str = "switch to a log";
    pub(crate) const DELETE: &str = "switch to a queue";
    pub(crate) const TIME: &str = "time";
    pub(crate) const PASSES: &str = "wait 100 ms";
    pub(crate) const LET_PASS: &str = "Wait 100 ms";
    pub(crate) const PASSES_SECOND: &str = "wait 1 s";
    pub(crate) const LET_PASS_SECOND: &str = "Wait 1 s";
    pub(crate) const PASSES_DAY: &str = "wait a day";
    pub(crate) const LET_PASS_DAY: &str = "Wait a day";
    pub(crate) const RESTART: &str = "crash and restart";
    pub(crate) const PASSES_LONG: &str = "wait 10 s";
    pub(crate) const LET_PASS_LONG: &str = "Wait 10 s";
    pub(crate) const GROUP: &str = "group";
    pub(crate) const TOPIC: &str = "topic";
    pub(crate) const ONE_MORE: &str = "add a partition";
    pub(crate) const UNDO: &str = "Undo";
    pub(crate) const DELIVER: (&str, &str) = ("Deliver", "deliver");
    pub(crate) const DROP: (&str, &str) = ("Drop", "drop");
    pub(crate) const UPON: &str = "more controls";
    pub(crate) const NOTHING: &str = "Nothing can be changed here right now.";
    pub(crate) const LINK: &str = "link";
    pub(crate) const MESSAGES: &str = "messages";
    pub(crate) const MARK: &str = "high watermark";
    pub(crate) const RULES: &str = "settings and rules";
    pub(crate) const IN_SYNC: &str = "ISR";
    pub(crate) const CRASH: &str = "crash";
    pub(crate) const LOSE_POWER: &str = "cut the power (loses what isn't on disk)";
    pub(crate) const START: &str = "start";
    pub(crate) const STOP: &str = "stop cleanly";
    pub(crate) const FREEZE: &str = "freeze";
    pub(crate) const THAW: &str = "thaw";
    pub(crate) const FENCE: &str = "fence (declare it dead)";
    pub(crate) const SLOW_DISK: &str = "slow its disk";
    pub(crate) const FAST_DISK: &str = "restore its disk speed";
    pub(crate) const WIPE: &str = "wipe its disk";
    pub(crate) const SYNC: &str = "write everything to disk";
    pub(crate) const LEARN: &str = "fetch metadata";
    pub(crate) const HEARTBEAT: &str = "send a heartbeat";
    pub(crate) const REGISTER: &str = "register";
    pub(crate) const CHECK_ISR: &str = "check the in-sync replicas";
    pub(crate) const CUT_OFF: &str = "cut off from everyone";
    pub(crate) const CONNECT: &str = "reconnect";
    pub(crate) const CUT: (&str, &str) = ("cut", "drops messages");
    pub(crate) const HEAL: &str = "restore";
    pub(crate) const HOLD: (&str, &str) = ("hold", "delays messages");
    pub(crate) const RELEASE: &str = "release";
    pub(crate) const CUT_BOTH: &str = "cut both ways";
    pub(crate) const HEAL_BOTH: &str = "restore both ways";
    pub(crate) const LOSE_FETCH: &str = "drop the next fetch";
    pub(crate) const LOSE_FETCH_REPLY: &str = "drop the next fetch reply";
    pub(crate) const LOSE_NEXT_TOO: &str = "drop the next one of its kind";
    pub(crate) const ADD_REPLICA: &str = "add a replica";
    pub(crate) const REMOVE_REPLICA: &str = "remove its replica";
    pub(crate) const ELECT_PREFERRED: &str = "elect the preferred leader";
    pub(crate) const ELECT_UNCLEAN: &str = "elect any live replica";
    pub(crate) const COMMIT_RULE: &str = "commit rule:";
    pub(crate) const TRUNCATION_RULE: &str = "truncation rule:";
    pub(crate) const SAME: &str = "Nothing is different yet.";
    pub(crate) const DIFFERS: &str = "First difference in your run: ";
    /// Where the same happens at another time.
    pub(crate) const YOURS_AT: &str = "In your run, that happens at";
    pub(crate) const BEFORE_AT: &str = "but without your change it happens at";
    pub(crate) const BEFORE: &str = "Without your change: ";
    pub(crate) const NOT_BEFORE: &str = "Without your change, that doesn't happen.";
    pub(crate) const NOT_YOURS: &str = "The first difference is an event that is missing from your run. ";
}
