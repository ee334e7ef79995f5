//! Recognises a file that was given to the wrong command.

use crate::text::lines;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum FileKind {
    Script,
    Design,
    Lesson,
    Part,
    Commands,
    Configuration,
}

impl FileKind {
    /// By its first line that tells.
    pub(super) fn of(text: &str) -> Option<FileKind> {
        let statements = lines(text).map(str::trim).filter(|line| !line.starts_with('#') && !line.starts_with("//"));
        statements.take(50).find_map(|line| {
            let word = line.split_whitespace().next()?.to_ascii_lowercase();
            let heading = word.strip_prefix('[').map(|it| it.trim_end_matches(']'));
            let setting = line.split_once('=').map(|it| it.0.trim());
            Some(match word.as_str() {
                "cluster" => FileKind::Script,
                "kafka-lab" if line.split_whitespace().nth(1) == Some("lesson") => FileKind::Lesson,
                "fn" => FileKind::Part,
                "services:" | "apiversion:" | "resource" | "topic:" | "spring:" => FileKind::Configuration,
                _ if matches!(heading, Some("source" | "producer" | "topic" | "cluster" | "key")) => FileKind::Design,
                _ if matches!(
                    setting,
                    Some("node.id" | "broker.id" | "log.dirs" | "listeners" | "bootstrap.servers")
                ) =>
                {
                    FileKind::Configuration
                }
                _ if word.rsplit('/').next()?.starts_with("kafka-") => FileKind::Commands,
                _ => return None,
            })
        })
    }

    /// What to do with a text that isn't of this kind, if it is of another.
    pub(super) fn redirect(self, text: &str, name: &str) -> Option<String> {
        FileKind::of(text).filter(|kind| *kind != self).map(|kind| kind.advice(name))
    }

    pub(super) fn advice(self, name: &str) -> String {
        let (what, command) = match self {
            FileKind::Script => ("a script", "run"),
            FileKind::Design => ("a design", "design"),
            FileKind::Part => ("the code of a part", "attack"),
            FileKind::Commands => ("a list of Kafka's commands", "shell <"),
            FileKind::Configuration => ("a cluster's configuration", "audit"),
            FileKind::Lesson => return format!("{name}: this is a lesson. Open it on the site's page #/author"),
        };
        format!("{name}: this looks like {what}. Try: kafka-lab {command} {name}")
    }
}
