//! The decision record, as Markdown.

use std::fmt::Write;

use crate::design::{Promise, Verdict};
use crate::topology::{NodeKind, System};
use crate::words::count;

#[derive(Clone, Copy, Debug)]
pub struct DecisionRecord<'a> {
    pub title: &'a str,
    pub lead: &'a str,
    pub system: &'a System,
    pub verdicts: &'a [(Promise, Verdict)],
    /// Questions, and the author's answers.
    pub answers: &'a [(String, String)],
    /// The address that opens the design.
    pub link: &'a str,
}

impl DecisionRecord<'_> {
    /// The picture is a Mermaid diagram, which code hosts and wikis draw.
    #[must_use]
    pub fn markdown(&self) -> String {
        let mut page = format!(
            "# Decision record: {}\n\n{}\n\n{}\n## Promises\n\n",
            plain(self.title),
            plain(self.lead),
            self.diagram()
        );
        // Writing to a string can't fail.
        for (promise, verdict) in self.verdicts {
            let _ =
                writeln!(page, "- **{}:** {} {}", verdict.outcome.word(), plain(&promise.says), plain(&verdict.says));
        }
        page += "\n## Figures\n\nThe prices are made up, and only good for comparing designs.\n\n";
        for figure in self.system.figures() {
            let _ = writeln!(page, "- {}: {}", plain(&figure.name), plain(&figure.normal.says));
        }
        page += "\n## Trade-offs\n";
        for (question, answer) in self.answers {
            let answer = Some(answer.trim()).filter(|answer| !answer.is_empty()).unwrap_or("Not answered.");
            let _ = writeln!(page, "\n**{}**\n\n{}", plain(question), plain(answer));
        }
        let _ = writeln!(
            page,
            "\n## Design\n\n```ini\n{}```\n\n[Open it on the canvas](<{}>)",
            self.system.topology, self.link
        );
        page
    }

    fn diagram(&self) -> String {
        let (system, cluster) = (self.system, &self.system.topology.cluster);
        let (brokers, zones) = (count(cluster.brokers.len(), "broker"), count(cluster.zones().len(), "zone"));
        let (mut lines, mut topics) = (Vec::new(), Vec::new());
        for node in system.nodes() {
            let instances = node.instances.map(|count| format!(" \u{d7} {count}")).unwrap_or_default();
            let label = mermaid_text(&format!("{}{instances}: {}", node.name, node.facts.join(", ")));
            match node.kind {
                NodeKind::Topic | NodeKind::Table | NodeKind::DeadLetters | NodeKind::RetryTopic => {
                    topics.push(format!("  {}[\"{label}\"]", node.id))
                }
                NodeKind::Database => lines.push(format!("{}[(\"{label}\")]", node.id)),
                _ => lines.push(format!("{}[\"{label}\"]", node.id)),
            }
        }
        lines.push(format!("subgraph cluster[\"{brokers} in {zones}\"]"));
        lines.extend(topics.into_iter().chain(["end".to_owned()]));
        for edge in system.edges() {
            let arrow = if edge.carries_failures() { "-.->" } else { "-->" };
            let label = system.edge_label(edge).map(|label| format!("|{label}|")).unwrap_or_default();
            lines.push(format!("{} {arrow}{label} {}", edge.from, edge.to));
        }
        format!("```mermaid\nflowchart LR\n  {}\n```\n", lines.join("\n  "))
    }
}

/// A source's name can contain anything, so all but the harmless characters become Mermaid's entities.
fn mermaid_text(text: &str) -> String {
    let is_safe = |character: char| character.is_alphanumeric() || " ,.:/=_-\u{d7}".contains(character);
    text.chars().map(|it| if is_safe(it) { it.to_string() } else { format!("#{};", u32::from(it)) }).collect()
}

/// Escapes text for both CommonMark and Python-Markdown. The latter accepts fewer backslash escapes, so the other
/// characters become entities.
fn plain(text: &str) -> String {
    let line = |line: &str| {
        let line = line.trim();
        let digits = line.bytes().take_while(u8::is_ascii_digit).count();
        let mut escaped = String::new();
        for (index, character) in line.char_indices() {
            match character {
                '\\' | '`' | '*' | '_' | '[' | ']' | '{' | '}' | '#' => escaped.extend(['\\', character]),
                '-' | '+' | '!' if index == 0 => escaped.extend(['\\', character]),
                '.' | ')' if index == digits && digits > 0 => escaped.extend(['\\', character]),
                '<' => escaped += "&lt;",
                '>' => escaped += "&gt;",
                '&' => escaped += "&amp;",
                '=' | ':' if index > 0 => escaped.push(character),
                '=' | ':' | '|' | '~' | '$' => escaped += &format!("&#{};", u32::from(character)),
                _ => escaped.push(character),
            }
        }
        escaped
    };
    crate::text::lines(text).map(line).collect::<Vec<_>>().join("\n")
}
