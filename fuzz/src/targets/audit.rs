//! The audit's readers and rules. A zero byte separates two files.

use kafka_lab::audit::{Audit, CheckStatus, Options, Source};
use kafka_lab::design::{Design, Workload};

use crate::within;

/// Aliases and Terraform's `count` let a short input reach the audit's limits.
const MAX_MEMORY_BYTES: usize = 512 << 20;

fn audit(extension: &str, input: &[u8]) {
    let source = |(index, bytes)| Source::decode(&format!("{index}.{extension}"), bytes).ok();
    let sources: Vec<Source> = input.split(|byte| *byte == 0).enumerate().filter_map(source).collect();
    within(MAX_MEMORY_BYTES, || {
        let audit = Audit::from_sources(&sources, &Options::default());
        let report = audit.report();
        assert!(report.unread.is_empty() || report.checks.iter().all(|check| check.status != CheckStatus::Passed));
        assert!(report.findings.iter().all(|risk| report.checks.iter().any(|check| check.rule == risk.rule)));
        for mut topic in audit.cluster().topics.into_iter().take(3) {
            // This workload has no keys, which a compacted topic would need.
            (topic.design.producer.key, topic.design.topic.cleanup) = (None, Design::default().topic.cleanup);
            assert_eq!(Design::parse(&topic.design.to_string(), &Workload::default()), Ok(topic.design));
        }
    });
}

pub fn audit_text(input: &[u8]) {
    audit("txt", input);
}

pub fn audit_yaml(input: &[u8]) {
    audit("yaml", input);
}

pub fn audit_terraform(input: &[u8]) {
    audit("tf", input);
}
