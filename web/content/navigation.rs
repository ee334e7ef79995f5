//! The name and description of each page outside the course.

pub(super) const LABEL: &str = "Site";
pub(super) const MENU: &str = "Menu";
pub(super) const TOOLS: &str = "Tools";

pub(super) const CONTENTS: [&str; 2] = ["Contents", "The course, chapter by chapter."];
pub(super) const GLOSSARY: [&str; 2] = ["Glossary", "Look up a Kafka term."];
pub(super) const SANDBOX: [&str; 2] = ["Sandbox", "Build a running cluster, then break it."];
pub(super) const INCIDENTS: [&str; 2] = ["Incidents", "Paste an error, and watch what causes it."];
pub(super) const AUDIT: [&str; 2] = ["Audit your cluster", "Find the risks in your real configuration."];
pub(super) const CHECKER: [&str; 2] = ["Break my settings", "Search for a failure that loses a record."];
pub(super) const SEGMENTS: [&str; 2] = ["Log file inspector", "Look inside a real broker's files."];
pub(super) const CONFORMANCE: [&str; 2] = ["Compared with real Kafka", "See how this simulator is checked."];
pub(super) const TEACHERS: [&str; 2] = ["For teachers", "Present, embed, grade or write a lesson."];
