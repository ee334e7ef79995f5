//! Applies each fix to its input, as a reader would, and audits the result.

use std::collections::BTreeSet;

use kafka_lab::audit::{FixAction, FixStep, Report, Risk, Version};

use crate::audit_report::{Input, indent, inputs, source};

/// A file's original lines. An edit replaces one with any number of lines, so that line numbers stay valid.
struct Editor(Vec<String>);

impl Editor {
    fn column(&self, line: usize) -> usize {
        self.0[line].len() - self.0[line].trim_start_matches([' ', '\t', '-']).len()
    }

    /// The end of the lines that are nested in this one.
    fn end(&self, line: usize, column: usize) -> usize {
        let is_outside =
            |text: &str| !text.trim().is_empty() && !text.trim().starts_with('#') && indent(text) <= column;
        (line + 1..self.0.len()).find(|next| is_outside(&self.0[*next])).unwrap_or(self.0.len())
    }

    fn replace(&mut self, line: usize, code: &str) {
        let column = indent(&self.0[line]);
        let end = self.end(line, column);
        self.0[line..end].fill(String::new());
        self.0[line] = code.lines().map(|it| format!("{:column$}{it}\n", "")).collect();
    }

    fn set(&mut self, line: usize, code: &str) {
        if code.contains('\n') || code.starts_with("- {") {
            return self.replace(line, code);
        }
        let setting = code.trim_start_matches("- ");
        let separator = setting[..setting.find("${").unwrap_or(setting.len())].rfind([' ', '=', ':']).expect("a value");
        let (key, value) = (&setting[..separator], &setting[separator + 1..]);
        let key = key.trim_end_matches([' ', '=', ':']);
        // Only a command goes on beyond the line that a step names.
        let last = if code.starts_with("--") { self.0.len() } else { line + 1 };
        let text = self.0[line..last].iter_mut().find(|it| it.contains(key)).unwrap_or_else(|| panic!("no {key}"));
        let rest = text.split_once(key).expect("the key").1.trim_start_matches([' ', '=', ':']);
        let length = match rest.chars().next() {
            Some(quote @ ('"' | '\'')) => rest[1..].find(quote).map(|end| end + 2),
            Some('$') => rest.find('}').map(|end| end + 1),
            _ => rest.find([' ', ',', '}', '"', '\'', ':']),
        };
        let start = text.len() - rest.len();
        text.replace_range(start..start + length.unwrap_or(rest.len()), value);
    }

    fn add(&mut self, line: usize, code: &str) {
        if code.starts_with("--") {
            let mut commands = self.0[line..].iter_mut();
            let text = commands.find(|it| it.contains("--create") || it.contains("--override")).expect("a command");
            *text = text.replacen(" --", &format!(" {code} --"), 1);
            return;
        }
        let column = if code.starts_with("- ") { indent(&self.0[line]) } else { self.column(line) };
        let text = &mut self.0[line];
        if code.contains(" = ") {
            *text = text.replacen('{', &format!("{{\n{code}\n"), 1);
        } else {
            let comma = if code.starts_with('"') { "," } else { "" };
            text.insert_str(column, &format!("{code}{comma}\n").replace('\n', &format!("\n{:column$}", "")));
        }
    }

    /// Copies the Compose service or the Kubernetes resource whose image is on this line.
    fn copy_broker(&mut self, line: usize, copies: usize) {
        if self.0.iter().any(|it| it.starts_with("kind:")) {
            let start = self.0[..line].iter().rposition(|it| it == "---").unwrap_or(0);
            let end = (line..self.0.len()).find(|it| self.0[*it] == "---").unwrap_or(self.0.len());
            return self.0.push(format!("---\n{}\n", self.0[start..end].join("\n")).repeat(copies));
        }
        let is_parent = |it: &String| it.trim().ends_with(':') && indent(it) < indent(&self.0[line]);
        let start = self.0[..line].iter().rposition(is_parent).expect("a service");
        let service = self.0[start..self.end(start, indent(&self.0[start]))].join("\n") + "\n";
        (0..copies).for_each(|copy| self.0[start].insert_str(0, &service.replacen(':', &format!("-copy{copy}:"), 1)));
    }

    /// What a listing shows once every partition has three replicas.
    fn reassign(&mut self) {
        for text in &mut self.0 {
            if let Some((head, _)) = text.split_once("Leader:") {
                *text = format!("{head}Leader: 1 Replicas: 1,2,3 Isr: 1,2,3 Elr:");
            } else if let Some((head, _)) = text.split_once(", leader -1") {
                *text = format!("{head}, leader 1, replicas: 1,2,4, isrs: 1,2,4");
            } else if text.starts_with("Topic:") {
                *text = text.replace("Factor: 1", "Factor: 3").replace("Factor: 2", "Factor: 3");
            }
        }
    }
}

/// What Kafka's tools show after a command.
fn run(command: &str) -> String {
    match command.split_once("topics --entity-name ").and_then(|(_, rest)| rest.split_once(" --add-config ")) {
        Some((topic, setting)) => format!("Configs for topic '{topic}' are {setting}\n"),
        None => format!("{command}\n"),
    }
}

fn apply(input: &Input, steps: &[FixStep]) -> Input {
    let mut fixed = input.clone();
    let mut ordered: Vec<_> = steps.iter().collect();
    // A copy of a broker includes the other changes.
    ordered.sort_by_key(|step| step.action == FixAction::AddBrokers);
    for source in &mut fixed.sources {
        let mut editor = Editor(source.text.lines().map(str::to_owned).collect());
        for step in &ordered {
            let line = step.location.as_ref().filter(|it| it.file == source.name).map(|it| it.line - 1);
            let topic = step.text.strip_prefix("In the command that creates ").and_then(|it| it.split(',').next());
            let is_meant = |text: &String| topic.is_none_or(|topic| text.contains(&format!("--topic {topic}")));
            let line = line.map(|line| line + editor.0[line..].iter().position(is_meant).expect("the command"));
            match (step.action, line, step.code.as_deref()) {
                (FixAction::Set, Some(line), Some(code)) => editor.set(line, code),
                (FixAction::Add, Some(line), Some(code)) => editor.add(line, code),
                (FixAction::Remove, Some(line), _) => editor.replace(line, ""),
                (FixAction::AddBrokers, Some(line), _) => {
                    editor.copy_broker(line, step.text.split(' ').find_map(|it| it.parse().ok()).expect("a number"))
                }
                (FixAction::AddZones, ..) => {
                    let subnets = editor.0.iter_mut().filter(|it| it.contains("client_subnets"));
                    subnets.for_each(|it| *it = it.replace(']', ", \"third\"]"));
                }
                (FixAction::Reassign, ..) => editor.reassign(),
                _ => {}
            }
        }
        source.text = editor.0.join("\n");
        if steps.iter().any(|step| step.text.contains("Remove this volume")) {
            source.text = source.text.replace("emptyDir", "persistentVolumeClaim");
        }
    }
    for step in steps.iter().filter(|step| step.location.is_none()) {
        fixed
            .sources
            .extend(step.code.as_ref().map(|code| source("later", &code.lines().map(run).collect::<String>())));
        if step.text.contains("upgrade to Kafka 4.0") {
            fixed.options.kafka_version = Some(Version(4, 0));
        }
    }
    fixed
}

fn keys(risk: &Risk) -> impl Iterator<Item = (&str, &str)> {
    risk.evidence.iter().map(|it| (risk.rule.as_str(), it.subject.as_str()))
}

fn all_keys(report: &Report) -> BTreeSet<(&str, &str)> {
    report.findings.iter().filter(|risk| !is_about_health(risk)).flat_map(keys).collect()
}

/// Those findings are fixed by repairing a broker, not by changing the input.
fn is_about_health(risk: &Risk) -> bool {
    ["broker-down", "replicas-behind", "reassignment"].contains(&risk.rule.as_str())
}

#[test]
fn a_fix_removes_its_finding_and_causes_no_other() {
    let (mut applied, mut failures) = (0, Vec::new());
    for input in inputs() {
        let before = input.report();
        for risk in before.findings.iter().filter(|risk| before.unread.is_empty() && !is_about_health(risk)) {
            let after = apply(&input, &risk.fix_steps).report();
            let allowed = &all_keys(&before) - &keys(risk).collect();
            let wrong = &all_keys(&after) - &allowed;
            if !wrong.is_empty() || !after.unread.is_empty() {
                failures
                    .push(format!("{}: {}\n  {}\n  {wrong:?} {:?}", input.name, risk.title, risk.fix, after.unread));
            }
            applied += 1;
        }
    }
    assert!(failures.is_empty() && applied > 100, "{applied} fixes\n{}", failures.join("\n"));
}
