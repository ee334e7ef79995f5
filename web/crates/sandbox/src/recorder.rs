//! The sandbox inside the lesson editor. It continues a script, and reports what has been done since that script's end.

use kafka_lab_model::ids::Tick;
use kafka_lab_sim::command::{Command, Script};
use leptos::prelude::*;

use super::page::LiveSandbox;
use super::saving::use_saving;
use super::session::Session;
use super::state::Sandbox;
use web_platform::work::{Snapshot, Work, checksum};

/// Changes that are closer together than this become one step.
const STEP_MS_MIN: i64 = 3_000;

#[derive(Clone, Copy)]
pub struct Recorder {
    sandbox: Sandbox,
    /// The script that is being continued, and the number of its draft.
    base: StoredValue<(String, usize)>,
}

impl Recorder {
    #[expect(clippy::new_without_default, reason = "it needs a reactive owner")]
    pub fn new() -> Self {
        let sandbox = Sandbox::new();
        sandbox.recording_from.set(Some(Tick::ZERO));
        use_saving(sandbox);
        Recorder { sandbox, base: StoredValue::default() }
    }

    pub fn view(self) -> AnyView {
        view! { <LiveSandbox sandbox=self.sandbox/> }.into_any()
    }

    pub fn continues(self, script: &str) -> bool {
        self.base.read_value().0 == script
    }

    pub fn draft(self) -> usize {
        self.base.read_value().1
    }

    /// Goes to the end of this script, and restores whatever the draft had recorded after it.
    pub fn load(self, draft: usize, text: &str) {
        self.sandbox.stop_saving();
        let script = Script::parse(text).script;
        let (session, end) = (Session::new(&script, None), Tick(script.duration_ms()));
        self.base.set_value((text.to_owned(), draft));
        self.sandbox.saving.marked_actions.set_value(actions(session.live().script()).len());
        self.sandbox.load(session);
        self.sandbox.recording_from.set(Some(end));
        self.sandbox.seek(end);
        if let Some(snapshot) = self.work().load() {
            self.sandbox.restore(&snapshot);
        }
        self.sandbox.start_saving(self.work());
    }

    /// Discards the recording, and goes back to the end of the script.
    pub fn discard(self) {
        let (script, draft) = self.base.get_value();
        self.forget_saved();
        self.load(draft, &script);
    }

    /// Saves the recording with this draft and script from now on.
    pub fn move_to(self, draft: usize, script: &str) {
        self.forget_saved();
        self.base.set_value((script.to_owned(), draft));
        self.sandbox.start_saving(self.work());
        self.sandbox.save_soon();
    }

    fn forget_saved(self) {
        self.sandbox.stop_saving();
        self.work().update(&Snapshot::default());
    }

    fn work(self) -> Work {
        let (script, draft) = &*self.base.read_value();
        Work::new(self.sandbox.saving.keep, &format!("recording.{draft}.{}", checksum(script)))
    }

    /// The number of recorded commands other than waits, and the recorded milliseconds.
    pub fn extent(self) -> (usize, i64) {
        let session = self.sandbox.session.read();
        let is_shown =
            |(_, line): &&Action| !matches!(session.live().script().lines[*line].command, Command::Name { .. });
        (
            self.recorded(&session).iter().filter(is_shown).count(),
            (session.live().now().0 - self.sandbox.earliest().0).max(0),
        )
    }

    pub fn is_busy(self) -> bool {
        self.sandbox.seeking.get().is_some()
    }

    /// Pauses, and returns the recording as script lines. A recording without any time gets a little.
    pub fn stop(self) -> String {
        self.sandbox.pause();
        let (start, mut session) = (self.sandbox.earliest(), self.sandbox.session.write());
        if session.live().now() <= start {
            session.seek(start.plus_ms(STEP_MS_MIN));
        }
        print(session.live().script(), &self.recorded(&session), start, session.live().now())
    }

    /// The recording has been appended to the script, so the next one starts here.
    pub fn commit(self, script: &str) {
        let count = self.recorded(&self.sandbox.session.read_untracked()).len();
        *self.sandbox.saving.marked_actions.write_value() += count;
        self.sandbox.recording_from.set(Some(self.sandbox.now()));
        self.sandbox.session.write().forget_changes();
        self.move_to(self.draft(), script);
    }

    fn recorded(self, session: &Session) -> Vec<Action> {
        let new = actions(session.live().script()).into_iter().skip(self.sandbox.saving.marked_actions.get_value());
        new.filter(|(at, _)| *at <= session.live().now()).collect()
    }
}

/// A command other than a wait: its time, and its index in the script.
type Action = (Tick, usize);

fn actions(script: &Script) -> Vec<Action> {
    let mut now = Tick::ZERO;
    let timed = script.commands().enumerate().filter_map(|(index, command)| {
        now = now.plus_ms(command.wait_ms().unwrap_or(0).into());
        command.wait_ms().is_none().then_some((now, index))
    });
    timed.collect()
}

/// The actions, with the waits that fill the time from `now` to `end`.
fn print(script: &Script, actions: &[Action], mut now: Tick, end: Tick) -> String {
    let (printed, mut lines) = (script.printed_lines(), Vec::new());
    for (at, line) in actions.iter().map(|(at, index)| (*at, printed[*index].clone())).chain([(end, None)]) {
        match at.0 - std::mem::replace(&mut now, at).0 {
            ..=0 => {}
            ms if ms % 1_000 == 0 => lines.push(format!("wait {}s", ms / 1_000)),
            ms => lines.push(format!("wait {ms}")),
        }
        lines.extend(line);
    }
    lines.join("\n")
}

/// The session so far as a script, in which a blank line precedes each group of the reader's changes.
pub(super) fn split_at_changes(session: &Session) -> String {
    let (script, now) = (session.live().script(), session.live().now());
    let mut groups: Vec<(Tick, Vec<Action>)> = vec![(Tick::ZERO, Vec::new())];
    for (at, index) in actions(script).into_iter().filter(|(at, _)| *at <= now) {
        let is_change = session.change_times().any(|time| time == at);
        match groups.last_mut() {
            Some((start, group)) if !is_change || at < start.plus_ms(STEP_MS_MIN) => group.push((at, index)),
            _ => groups.push((at, vec![(at, index)])),
        }
    }
    let ends = groups.iter().skip(1).map(|(start, _)| *start).chain([now]);
    let groups: Vec<_> =
        groups.iter().zip(ends).map(|((start, group), end)| print(script, group, *start, end)).collect();
    format!("version {}\nseed {}\n{}", script.version(), script.seed, groups.join("\n\n"))
}

#[cfg(test)]
mod tests {
    use kafka_lab_analysis::summary::Summarizer;

    use super::*;
    use crate::words::STARTS;
    use kafka_lab_sim::timeline::Run;

    #[test]
    fn every_starting_point_replays_to_what_the_sandbox_showed() {
        for start in STARTS {
            let mut session = Session::start(start.script, None);
            for (line, ms) in [("crash 1", 500), ("producer extra", 22_000), ("start 1", 1_000)] {
                session.act(&session.parse(line).unwrap()).unwrap();
                session.seek(session.live().now().plus_ms(ms));
            }
            let text = split_at_changes(&session);
            assert!(text.contains("\n\ncrash 1\nwait 500\n") && text.ends_with("22s\n\nstart 1\nwait 1s"), "{text}");
            let mut replayed = Summarizer::default();
            Run::play(&Script::parse(&text).script).events().iter().for_each(|event| replayed.push(event));
            assert_eq!(replayed.counts(), session.live().summarizer().counts(), "{}", start.name);
        }
    }
}
