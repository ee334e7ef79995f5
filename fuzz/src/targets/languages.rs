//! The lab's own formats: scripts, links, briefs, designs and lessons.

use std::sync::LazyLock;

use kafka_lab::command::Script;
use kafka_lab::design::{Brief, Design};
use kafka_lab::link;
use kafka_lab_content::lesson::{Document, Runs};
use kafka_lab_design::topology::{Context, Topology};

use crate::within;

const MAX_MEMORY_BYTES: usize = 256 << 20;

fn with_text(input: &[u8], read: impl FnOnce(&str)) {
    within(MAX_MEMORY_BYTES, || read(&String::from_utf8_lossy(input)));
}

pub fn script(input: &[u8]) {
    with_text(input, |text| {
        let parsed = Script::parse(text);
        assert!(parsed.problems.iter().all(|problem| !problem.to_string().is_empty()));
        drop(Script::parse(&parsed.script.to_string()));
    });
}

pub fn link(input: &[u8]) {
    with_text(input, |text| {
        drop((link::read(link::find(text).unwrap_or(text)), link::read_document(text)));
        // Random text has no valid checksum, so it is also read as the content of a link that has one.
        drop(link::read(&link::write_document(text)));
    });
}

pub fn brief(input: &[u8]) {
    with_text(input, |text| {
        if let Ok(brief) = Brief::parse(text) {
            drop((brief.start(), brief.workload(true), brief.promises(true)));
        }
    });
}

pub fn design(input: &[u8]) {
    static OPEN: LazyLock<Context> = LazyLock::new(|| Brief::parse(Brief::OWN).expect("a brief").context(false));
    with_text(input, |text| {
        if let Ok(design) = Design::parse(text, &OPEN.workload) {
            assert_eq!(Design::parse(&design.to_string(), &OPEN.workload), Ok(design));
        }
        // Only an open brief accepts keys and promises.
        for context in [&Context::new(OPEN.workload.clone()), &OPEN] {
            if let Ok(topology) = Topology::parse(text, context) {
                assert_eq!(Topology::parse(&topology.to_string(), context), Ok(topology));
            }
        }
    });
}

/// A teacher's lesson, as a file or a link. A low limit on events keeps the fuzzer in the readers and the compiler.
pub fn lesson(input: &[u8]) {
    with_text(input, |text| {
        let Ok(mut lesson) = Document::from_file(text).or_else(|_| Document::from_slug(text)) else { return };
        if lesson.compile(&mut Runs::at_most(500)).is_ok() {
            assert!(Document::from_slug(&lesson.to_slug()).is_ok());
        }
        lesson.set_setting("title", "Edited");
        for step in lesson.steps().iter().take(2) {
            lesson.update_step(&step.prose.id, &|step| (step.subject, step.view) = ("lost".into(), "time".into()));
            lesson.remove_step(&step.prose.id);
        }
        for challenge in lesson.challenges().iter().take(2) {
            lesson.update_challenge(&challenge.prose.id, &|challenge| challenge.goals.clear());
            lesson.remove_challenge(&challenge.prose.id);
        }
    });
}
