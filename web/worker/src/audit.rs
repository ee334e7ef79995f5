//! Audits the files of one request. The page cancels an audit by ending its worker.

use std::collections::BTreeSet;

use js_sys::{Array, Uint8Array};
use kafka_lab_audit::{Audit, Source};
use wasm_bindgen::prelude::*;
use web_sys::{Blob, FileReaderSync};

use crate::answer;
use crate::message::{AuditReply, AuditRequest, AuditResult, AuditedTopic};

/// The page offers this many topics for the canvas, plus the first of each finding.
const MAX_DESIGNS: usize = 200;

pub(crate) fn take(request: &[u8], files: &JsValue) {
    let Ok(AuditRequest { names, options }) = postcard::from_bytes(request) else { return };
    let (mut sources, mut unreadable, mut size) = (Vec::new(), Vec::new(), 0);
    for (name, file) in names.iter().zip(Array::from(files)) {
        match load(name, &file, &mut size) {
            Ok(source) => sources.push(source),
            Err(reason) => unreadable.push((name, reason)),
        }
    }
    let mut audit = Audit::from_sources(&sources, &options);
    unreadable.iter().for_each(|(name, reason)| audit.add_unreadable(name, reason));
    let mut reported = None;
    loop {
        let (done, total) = audit.progress();
        if reported.replace(done) != Some(done) {
            answer(&[AuditReply::Progress { done, total }]);
        }
        if !audit.work() {
            return answer(&[AuditReply::Done(Box::new(summarise(&audit)))]);
        }
    }
}

/// `file` is a file or a string, and `total` counts the bytes so far.
fn load(name: &str, file: &JsValue, total: &mut u64) -> Result<Source, String> {
    let unreadable = |_| "The browser can't read this file.".to_owned();
    let blob = Blob::new_with_blob_sequence(&Array::of1(file)).map_err(unreadable)?;
    *total += blob.size() as u64;
    Source::check_size(*total)?;
    let buffer = FileReaderSync::new().and_then(|reader| reader.read_as_array_buffer(&blob)).map_err(unreadable)?;
    Source::decode(name, &Uint8Array::new(&buffer).to_vec())
}

/// Drops what the page doesn't show, so that its work doesn't grow with the cluster.
fn summarise(audit: &Audit) -> AuditResult {
    let mut report = audit.report();
    let places = report.findings.iter().map(|risk| risk.places()).collect();
    report.facts.clear();
    report.excluded.clear();
    for risk in &mut report.findings {
        risk.evidence.clear();
        risk.fix_steps = risk.abridged_fix();
        risk.topics.truncate(1);
    }
    let blamed: BTreeSet<&String> = report.findings.iter().flat_map(|risk| &risk.topics).collect();
    let topics = audit.cluster().topics.into_iter().enumerate();
    let topics = topics.filter(|(index, topic)| *index < MAX_DESIGNS || blamed.contains(&topic.design.topic.name));
    let topics = topics.map(|(_, mut topic)| {
        topic.design.producer.key = None;
        let isr = audit.isr_snapshot(&topic.design.topic.name);
        AuditedTopic { isr, design: topic.design.to_string(), name: topic.design.topic.name, assumed: topic.assumed }
    });
    AuditResult { topics: topics.collect(), places, report, rehearsal: audit.rehearsal() }
}
