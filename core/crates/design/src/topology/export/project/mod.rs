//! A design as a Maven project that starts. The Java that is the same for every design is in the crate's `project/`.

mod boxes;
mod differences;
mod readme;
mod samples;

use super::streams::Operator;
use crate::design::configuration::client_properties;
use crate::design::{ConfigFile, Promise, Verdict};
use crate::topology::{NodeId, System};

const SOURCES: &str = "src/main/java/design/";
const STAND_INS: &str = include_str!("../../../../project/StandIns.java");

macro_rules! classes {
    ($($name:literal)*) => {
        [$((concat!($name, ".java"), include_str!(concat!("../../../../project/", $name, ".java")))),*].as_slice()
    };
}

#[derive(Clone, Copy, Debug)]
pub struct Project<'a> {
    pub title: &'a str,
    pub lead: &'a str,
    pub system: &'a System,
    pub verdicts: &'a [(Promise, Verdict)],
}

impl Project<'_> {
    /// Each is named by its path. Those that matter most to a reader come first.
    #[must_use]
    pub fn files(&self) -> Vec<ConfigFile> {
        let (system, operators) = (self.system, self.system.operators());
        let file = |name: &str, text: &str| ConfigFile { name: name.to_owned(), text: text.to_owned() };
        let class = |name: &str, text: &str| file(&format!("{SOURCES}{name}"), text);
        let mut files = vec![file("README.md", &self.readme()), client_properties()];
        files.extend((!operators.is_empty()).then(|| class("Operators.java", &Operator::class(&operators))));
        files.push(class("Design.java", &self.design_class()));
        files.push(file("samples.txt", &system.samples()));
        files.push(file("design.txt", &system.topology.to_string()));
        let configuration = system.configuration().into_iter().map(ConfigFile::with_shared_address);
        files.extend(configuration.map(|it| ConfigFile { name: format!("configuration/{}", it.name), ..it }));

        let has_share_group = system.consumers().any(|it| system.topology.is_share_group(NodeId::Worker(it)));
        let shared = [
            (classes!["Samples" "Main" "Settings" "Topics" "Box" "Monitor" "Printer"], true),
            (classes!["Operator" "LocalState"], !operators.is_empty()),
            (classes!["OpenWindows"], operators.iter().any(|it| it.windows().is_some())),
            (classes!["Handler" "GroupMember"], system.consumers().next().is_some()),
            (classes!["ShareMember"], has_share_group),
        ];
        files.extend(shared.iter().filter(|it| it.1).flat_map(|it| it.0).map(|(name, text)| class(name, text)));
        let stand_ins = stand_ins_called_by(&files);
        files.insert(2, class("StandIns.java", &stand_ins));
        // Streams brings RocksDB, which is most of the download.
        let library = if operators.is_empty() { "kafka-clients" } else { "kafka-streams" };
        files.push(file("pom.xml", &include_str!("../../../../project/pom.xml").replace("kafka-streams", library)));
        files
    }
}

/// `StandIns.java`, without the methods that nothing calls.
fn stand_ins_called_by(files: &[ConfigFile]) -> String {
    let is_called = |method: &&str| {
        let Some((_, signature)) = method.split_once("*/\n    static ") else { return true };
        let name = signature.split('(').next().and_then(|it| it.rsplit(' ').next()).unwrap_or_default();
        let calls = [format!("StandIns.{name}("), format!("StandIns::{name}")];
        files.iter().any(|file| file.name.ends_with(".java") && calls.iter().any(|call| file.text.contains(call)))
    };
    let (head, methods) = STAND_INS.split_at(STAND_INS.find("    /**").unwrap_or(0));
    format!("{head}{}", Vec::from_iter(methods.split("\n\n").filter(is_called)).join("\n\n"))
}

impl System {
    /// The groups that read a topic and write to a destination.
    fn consumers(&self) -> impl Iterator<Item = usize> {
        let has_destination = |it: &usize| self.topology.destination_of(*it).is_some() && self.reading(*it).is_some();
        (0..self.topology.workers.len()).filter(has_destination)
    }
}
