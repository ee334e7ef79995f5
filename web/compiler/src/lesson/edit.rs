//! A lesson as the editor's forms see it. The text is the only state: each change rewrites just its own part of it.

use std::ops::Range;

use super::document::sections;
use super::markdown::{self, Prose};
use super::toml_text::{self, children, find, quote, string};
use super::{BYTES_MAX, Document, PRACTICE, PRACTICE_PROSE, PROSE, SCRIPT, SETTINGS};
use crate::compile::authored::STEPS_MAX;
use crate::model::ChallengeText;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Step {
    pub prose: Prose,
    /// The quantity that it asks for, or empty.
    pub subject: String,
    /// The mark where its question is, or would be, asked.
    pub asks_at: String,
    /// Its picture. Both are empty by default.
    pub view: String,
    pub partition: String,
    pub commands: String,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Challenge {
    /// Its id starts with `challenge-`.
    pub prose: Prose,
    pub goals: Vec<GoalLine>,
    pub told: String,
    pub script: String,
    pub solution: String,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct GoalLine {
    pub condition: String,
    pub says: String,
    pub missed: String,
}

impl Challenge {
    /// The script with the solution, which starts at [`ChallengeText::HERE`].
    #[must_use]
    pub fn solved_script(&self) -> String {
        ChallengeText::insert(&format!("{}\n", self.script), &self.solution)
    }
}

fn challenge_path(id: &str) -> [&str; 2] {
    ["challenge", id.strip_prefix("challenge-").unwrap_or(id)]
}

/// Follows a step's last action, so that a question is asked with all of its causes in view.
fn acted_mark(step: &str) -> String {
    format!("{step}-acted")
}

impl Document {
    /// A lesson from a script in which blank lines separate the setup and the steps. `None` if it is too large.
    #[must_use]
    pub fn from_recording(id: &str, title: &str, script: &str) -> Option<Self> {
        (script.len() <= BYTES_MAX).then(|| {
            let mut parts = script.splitn(STEPS_MAX + 1, "\n\n");
            let mut document = Document::new(id, title, parts.next().unwrap_or_default());
            parts.for_each(|commands| _ = document.add_step(commands));
            document
        })
    }

    /// Whether the forms can read the lesson.
    #[must_use]
    pub fn is_editable(&self) -> bool {
        let is_readable = self.name().is_ok() && self.0.matches("\n## ").count() <= 2 * STEPS_MAX;
        is_readable && [SETTINGS, PRACTICE].iter().all(|name| toml_text::parse(self.file(name)).is_some())
    }

    /// `title` or `lead`.
    #[must_use]
    pub fn setting(&self, key: &str) -> String {
        toml_text::parse(self.file(SETTINGS)).map(|root| string(&root, &[key])).unwrap_or_default()
    }

    pub fn set_setting(&mut self, key: &str, value: &str) {
        self.set_toml(SETTINGS, &[], key, &quote(value));
    }

    #[must_use]
    pub fn script(&self) -> &str {
        self.file(SCRIPT)
    }

    /// The commands before the first step.
    #[must_use]
    pub fn setup(&self) -> &str {
        let end = self.step_commands().first().map_or(self.script().len(), |(_, _, range)| range.start);
        self.script()[..end].trim_end()
    }

    pub fn set_setup(&mut self, commands: &str) {
        self.splice_script(0..self.setup().len(), commands);
    }

    #[must_use]
    pub fn steps(&self) -> Vec<Step> {
        let Some(settings) = toml_text::parse(self.file(SETTINGS)) else { return Vec::new() };
        let all_commands = self.step_commands();
        let step = |prose: Prose| {
            let read = |table, key| string(&settings, &[table, &prose.id, key]);
            let commands = all_commands.iter().find(|(id, ..)| *id == prose.id).map_or("", |(_, commands, _)| commands);
            let (subject, acted) = (read("ask", "subject"), acted_mark(&prose.id));
            let asks_at = match read("ask", "at") {
                at if !at.is_empty() => at,
                _ if subject.is_empty() && commands.contains(&acted) => acted,
                _ => prose.id.clone(),
            };
            let (view, partition) = (read("picture", "view"), read("picture", "partition"));
            Step { prose, subject, asks_at, view, partition, commands: commands.to_owned() }
        };
        markdown::read(self.file(PROSE)).into_iter().map(step).collect()
    }

    /// Appends a step, and returns its id.
    pub fn add_step(&mut self, commands: &str) -> String {
        let number = self.unused_number("step", self.steps().len() + 1);
        let (id, mut lines) = (format!("step-{number}"), commands.lines().collect::<Vec<_>>());
        let acted = format!("mark {}", acted_mark(&id));
        if let [.., _, last] = lines[..]
            && last.starts_with("wait ")
        {
            lines.insert(lines.len() - 1, &acted);
        }
        self.set_file(SCRIPT, &format!("{}\n\nmark {id}\n{}", self.script(), lines.join("\n")));
        self.set_section(PROSE, &id, &Prose::new(&id, &format!("Step {number}")).to_markdown());
        id
    }

    pub fn update_step(&mut self, id: &str, change: &dyn Fn(&mut Step)) {
        let Some(old) = self.steps().into_iter().find(|step| step.prose.id == id) else { return };
        let mut new = old.clone();
        change(&mut new);
        if new.prose != old.prose {
            self.set_section(PROSE, id, &new.prose.to_markdown());
        }
        if new.subject != old.subject {
            self.remove_toml(SETTINGS, &["ask", id]);
            if !new.subject.is_empty() {
                self.set_strings(SETTINGS, &["ask", id], &[("subject", &new.subject), ("at", &new.asks_at)]);
            }
        }
        if (&new.view, &new.partition) != (&old.view, &old.partition) {
            // Each view has its own subjects.
            let keys = [("view", new.view.as_str()), ("partition", &new.partition), ("subject", "")];
            self.set_strings(SETTINGS, &["picture", id], &keys);
        }
        if let Some(range) = self.range_of_step(id).filter(|_| new.commands != old.commands) {
            self.splice_script(range, &format!("mark {id}\n{}", new.commands));
        }
    }

    /// Later steps depend on its commands, so unless it is the last step, they join whatever comes before it.
    pub fn remove_step(&mut self, id: &str) {
        if let Some(range) = self.range_of_step(id) {
            let is_last = range.end == self.script().len();
            let kept = self.script()[range.clone()].lines().filter(|line| !is_last && !line.starts_with("mark "));
            self.splice_script(range, &kept.collect::<Vec<_>>().join("\n"));
        }
        self.set_section(PROSE, id, "");
        self.remove_toml(SETTINGS, &["ask", id]);
        self.remove_toml(SETTINGS, &["picture", id]);
    }

    #[must_use]
    pub fn challenges(&self) -> Vec<Challenge> {
        let Some(settings) = toml_text::parse(self.file(PRACTICE)) else { return Vec::new() };
        let challenge = |prose: Prose| {
            let table = find(&settings, &challenge_path(&prose.id))?;
            let goals = find(table, &["goal"]).into_iter().flat_map(children).map(|goal| {
                let [condition, says, missed] = ["is", "says", "missed"].map(|key| string(goal, &[key]));
                GoalLine { condition, says, missed }
            });
            let [told, solution] = ["told", "solution"].map(|key| string(table, &[key]));
            let script = self.file(&format!("{}.lab", prose.id)).to_owned();
            Some(Challenge { prose, goals: goals.collect(), told, script, solution })
        };
        markdown::read(self.file(PRACTICE_PROSE)).into_iter().filter_map(challenge).collect()
    }

    /// Appends a challenge that starts where the steps end now, and returns its id. It has no goal yet.
    pub fn add_challenge(&mut self, solution: &str) -> String {
        let number = self.unused_number("challenge", 1);
        let id = format!("challenge-{number}");
        let table = format!("[[challenge]]\nid = \"{number}\"\ngoal = []\nsolution = {}", quote(solution));
        self.set_file(PRACTICE, &format!("{}\n\n{table}", self.file(PRACTICE)));
        self.set_section(PRACTICE_PROSE, &id, &Prose::new(&id, &format!("Challenge {number}")).to_markdown());
        self.set_file(&format!("{id}.lab"), &self.commands());
        id
    }

    /// The script without its marks, which is where a new challenge starts.
    #[must_use]
    pub fn commands(&self) -> String {
        let commands = self.script().lines().filter(|line| !line.is_empty() && !line.starts_with("mark "));
        commands.collect::<Vec<_>>().join("\n")
    }

    pub fn update_challenge(&mut self, id: &str, change: &dyn Fn(&mut Challenge)) {
        let Some(old) = self.challenges().into_iter().find(|challenge| challenge.prose.id == id) else { return };
        let (mut new, path) = (old.clone(), challenge_path(id));
        change(&mut new);
        if new.prose != old.prose {
            self.set_section(PRACTICE_PROSE, id, &new.prose.to_markdown());
        }
        if new.goals != old.goals {
            let lines: String = new.goals.iter().map(GoalLine::to_toml).collect();
            self.set_toml(PRACTICE, &path, "goal", &format!("[\n{lines}]"));
        }
        self.set_strings(PRACTICE, &path, &[("told", &new.told), ("solution", &new.solution)]);
        self.set_file(&format!("{id}.lab"), &new.script);
    }

    pub fn remove_challenge(&mut self, id: &str) {
        self.remove_toml(PRACTICE, &challenge_path(id));
        self.remove_toml(SETTINGS, &["picture", id]);
        self.set_section(PRACTICE_PROSE, id, "");
        self.remove_file(&format!("{id}.lab"));
    }

    fn unused_number(&self, kind: &str, from: usize) -> usize {
        (from..usize::MAX).find(|number| !self.0.contains(&format!("#{kind}-{number}"))).unwrap_or(from)
    }

    /// Each step's id, its commands, and its range in the script.
    fn step_commands(&self) -> Vec<(&str, &str, Range<usize>)> {
        let steps = markdown::read(self.file(PROSE));
        let marks = sections(self.script(), |line| {
            let mark = line.trim().strip_prefix("mark ")?.split_whitespace().next()?;
            steps.iter().any(|step| step.id == mark).then_some(mark)
        });
        marks.into_iter().map(|section| (section.heading, section.body.trim(), section.range)).collect()
    }

    fn range_of_step(&self, id: &str) -> Option<Range<usize>> {
        self.step_commands().into_iter().find(|(other, ..)| *other == id).map(|(_, _, range)| range)
    }

    fn splice_script(&mut self, range: Range<usize>, commands: &str) {
        let parts = [&self.script()[..range.start], commands, &self.script()[range.end..]];
        self.set_file(SCRIPT, &parts.map(str::trim).join("\n\n"));
    }

    fn set_section(&mut self, file: &str, id: &str, section: &str) {
        self.set_file(file, &markdown::replace(self.file(file), id, section));
    }

    /// An empty value removes its key.
    fn set_strings(&mut self, file: &str, path: &[&str], values: &[(&str, &str)]) {
        for (key, value) in values {
            match value.is_empty() {
                true => self.remove_toml(file, &[path, &[*key]].concat()),
                false => self.set_toml(file, path, key, &quote(value)),
            }
        }
    }

    fn set_toml(&mut self, file: &str, path: &[&str], key: &str, value: &str) {
        if let Some(text) = toml_text::set(self.file(file), path, key, value) {
            self.set_file(file, &text);
        }
    }

    fn remove_toml(&mut self, file: &str, path: &[&str]) {
        if let Some(text) = toml_text::remove(self.file(file), path) {
            self.set_file(file, &text);
        }
    }
}

impl GoalLine {
    fn to_toml(&self) -> String {
        let pairs = [("is", &self.condition), ("says", &self.says), ("missed", &self.missed)];
        let pairs = pairs.iter().filter(|(_, value)| !value.is_empty());
        let pairs: Vec<_> = pairs.map(|(key, value)| format!("{key} = {}", quote(value))).collect();
        format!("    {{ {} }},\n", pairs.join(", "))
    }
}
