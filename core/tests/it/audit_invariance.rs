//! Rewriting the input without changing its meaning changes no finding's rule, severity or subject.

use std::collections::BTreeSet;

use kafka_lab::audit::{Severity, Source};
use kafka_lab_model::random::{Purpose, draw};

use crate::audit_report::{Input, indent, inputs, source};

const SEEDS: u64 = 15;
const UNRELATED: [&str; 6] = [
    "apiVersion: v1\nkind: Service\nmetadata: {name: kafka}\nspec: {ports: [{port: 9092}]}",
    "apiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaUser\nmetadata: {name: reader}",
    "kind: Deployment\nspec: {replicas: 1, template: {spec: {containers: [{image: nginx}]}}}",
    "kind: ConfigMap\nmetadata: {name: web}\ndata: {RETRIES: '0', NODE_ID: '7', APPLICATION_ID: web}",
    "kind: ConfigMap\nmetadata: {name: search}\ndata: {node.properties: \"node.id=7\\nretries=0\"}",
    "services: {cache: {image: redis, environment: {NODE_ID: 7}}}",
];

struct Random {
    seed: u64,
    count: u64,
}

impl Random {
    fn below(&mut self, bound: usize) -> usize {
        self.count += 1;
        usize::try_from(draw(self.seed, 0, Purpose::Partition, self.count, bound as u64)).expect("a small number")
    }
}

fn is_yaml(source: &Source) -> bool {
    source.name.ends_with("ml")
        || (source.name == "paste"
            && source.text.lines().any(|it| ["services:", "spec:", "spring:", "controller:"].contains(&it)))
}

/// Renames every host that has a port, and any Compose service of that name.
fn rename_hosts(sources: &mut [Source], random: &mut Random) {
    let all: String = sources.iter().map(|source| source.text.as_str()).collect();
    let is_name = |c: char| c.is_ascii_alphanumeric() || ".-_".contains(c);
    let ports = [":909", ":2909", ":2181"];
    let hosts = ports
        .iter()
        .flat_map(|port| all.match_indices(port))
        .filter_map(|(end, _)| all[..end].rsplit(|c| !is_name(c)).next());
    let hosts: BTreeSet<_> =
        hosts.filter(|host| host.contains(|c: char| !c.is_ascii_digit()) && !host.starts_with('-')).collect();
    for (number, host) in (70..).zip(hosts) {
        let name =
            ["node#", "kafka-#", "n#.example.com", "192.0.2.#"][random.below(4)].replace('#', &number.to_string());
        for Source { text, .. } in sources.iter_mut() {
            for lead in ['@', '/', ' ', '=', ',', '"', '\'', '[', ':'] {
                ports.iter().for_each(|port| {
                    *text = text.replace(&format!("{lead}{host}{port}"), &format!("{lead}{name}{port}"))
                });
            }
            if text.contains("services:\n") {
                *text = text.replace(&format!("\n  {host}:\n"), &format!("\n  {name}:\n"));
            }
        }
    }
}

/// Shuffles siblings at every depth, unless their order matters: lists, text, repeated keys and anchors.
fn shuffled<'a>(lines: &[&'a str], random: &mut Random) -> Vec<&'a str> {
    let Some(first) = lines.first() else { return Vec::new() };
    let is_item = |line: &str| line.trim_start().starts_with('-');
    let continues = |line: &str| {
        indent(line) > indent(first) || line.trim().starts_with(['}', ']']) || (is_item(line) && !is_item(first))
    };
    let mut blocks: Vec<_> = lines.chunk_by(|_, next| continues(next)).collect();
    let keys: BTreeSet<_> = blocks.iter().filter_map(|it| Some(it[0].split_once([':', '=', '{'])?.0)).collect();
    let is_ordered =
        lines.iter().any(|it| indent(it) < indent(first) || it.contains(": &") || it.ends_with([',', '\\']));
    if keys.len() == blocks.len() && !is_item(first) && !is_ordered {
        (1..blocks.len()).for_each(|index| blocks.swap(index, random.below(index + 1)));
    }
    let mut result = Vec::new();
    for block in blocks {
        let nests = block[0].ends_with([':', '{']) != is_item(block[0]) && !block[0].ends_with(['|', '>', '-']);
        let end = if nests { block.len() - usize::from(block[block.len() - 1].trim() == "}") } else { 1 };
        result.extend([&block[..1], &shuffled(&block[1..end], random), &block[end..]].concat());
    }
    result
}

fn reorder_keys(sources: &mut [Source], random: &mut Random) {
    let has_keys = |it: &&mut Source| {
        is_yaml(it) || [".properties", ".conf", ".env", ".tf"].iter().any(|end| it.name.ends_with(end))
    };
    for source in sources.iter_mut().filter(has_keys) {
        let lines: Vec<_> =
            source.text.lines().filter(|it| !it.trim().is_empty() && !it.trim().starts_with('#')).collect();
        let documents: Vec<_> = lines.split(|it| *it == "---").map(|it| shuffled(it, random).join("\n")).collect();
        source.text = documents.join("\n---\n") + "\n";
    }
}

fn split_documents(sources: &mut Vec<Source>, random: &mut Random) {
    for whole in std::mem::take(sources) {
        let text = whole.text.replace("\n#---\n", "\n---\n").replace("\nresource ", "\n---\nresource ");
        let parts: Vec<_> = text.split("\n---\n").collect();
        for (index, part) in parts.iter().enumerate() {
            let name = if parts.len() == 1 { whole.name.clone() } else { format!("{index}-{}", whole.name) };
            sources.insert(random.below(sources.len() + 1), source(&name, part));
        }
    }
}

fn add_unrelated(sources: &mut Vec<Source>, random: &mut Random) {
    let (resource, index) = (UNRELATED[random.below(UNRELATED.len())], random.below(sources.len() + 1));
    match sources.get_mut(index) {
        Some(file) if is_yaml(file) => file.text += &format!("\n---\n{resource}\n"),
        Some(file) if file.text.starts_with("resource ") => file.text += "\nresource \"aws_s3_bucket\" \"a\" {}\n",
        _ => sources.insert(index, source("other.yaml", resource)),
    }
}

/// Whether the audit is complete, and its findings.
fn verdict(input: &Input) -> (bool, BTreeSet<(String, Severity, String)>) {
    let report = input.report();
    let findings = report
        .findings
        .iter()
        .flat_map(|risk| risk.evidence.iter().map(|it| (risk.rule.clone(), risk.severity, it.subject.clone())));
    (report.unread.is_empty(), findings.collect())
}

#[test]
fn equivalent_inputs_get_the_same_findings() {
    let rewrites: [fn(&mut Vec<Source>, &mut Random); 4] =
        [|it, random| rename_hosts(it, random), |it, random| reorder_keys(it, random), split_documents, add_unrelated];
    let (mut changes, mut failures) = ([0; 4], Vec::new());
    for (number, input) in (0..).zip(inputs()) {
        let expected = verdict(&input);
        // A seed's low bits choose the rewrites, so every combination is tried.
        for seed in (1..=SEEDS).filter(|_| expected.0) {
            let (mut variant, mut random) = (input.clone(), Random { seed: number * SEEDS + seed, count: 0 });
            for (index, rewrite) in rewrites.iter().enumerate().filter(|(index, _)| seed >> index & 1 == 1) {
                let before = variant.sources.clone();
                rewrite(&mut variant.sources, &mut random);
                changes[index] += usize::from(variant.sources.iter().any(|it| !before.contains(it)));
            }
            let actual = verdict(&variant);
            if actual != expected {
                failures.push(format!(
                    "{}, seed {seed}: {:?} {:?}",
                    input.name,
                    &actual.1 ^ &expected.1,
                    variant.report().unread
                ));
                break;
            }
        }
    }
    assert!(failures.is_empty() && changes.iter().all(|count| *count > 50), "{changes:?}\n{}", failures.join("\n"));
}
