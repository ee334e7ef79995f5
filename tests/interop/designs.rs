//! The configuration that the canvas can put out for its briefs, for `Designs.java` to give to a real Kafka.
//!
//! Designs with the same broker properties share a cluster. Files that differ only in names are tried once.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

use kafka_lab::audit::{self, Source};
use kafka_lab::design::{Brief, Commit, ConfigFile, Design, Group, Part, Topic, Workload, configuration};

use crate::Outcome;

/// The clients of a cluster all use this topic.
const CLIENTS: &str = "clients";
/// Scripts that change the whole cluster.
const CLUSTER_SCRIPTS: [&str; 2] = ["set-min-isr.sh", "disable-elr.sh"];

/// A design, and those of its files that no earlier one has.
struct Case {
    design: Design,
    files: Vec<ConfigFile>,
}

/// The designs of each brief, and its first reference with each knob in each position.
fn designs(briefs: &Path) -> Outcome<Vec<Design>> {
    let paths = fs::read_dir(briefs)?.map(|entry| Ok(entry?.path())).collect::<Outcome<BTreeSet<_>>>()?;
    let (mut designs, mut tried) = (Vec::new(), BTreeSet::new());
    for path in paths.iter().filter(|path| path.extension().is_some_and(|ending| ending == "toml")) {
        let brief = Brief::parse(&fs::read_to_string(path)?)?;
        let workload = brief.workload(true);
        designs.push(brief.start());
        designs.extend(brief.references.iter().chain(&brief.tempting).map(|example| brief.design_of(example)));
        let reference = brief.design_of(brief.references.first().ok_or("a brief has no reference")?);
        for (part, knob) in reference.parts().flat_map(|part| part.knobs().iter().map(move |knob| (part, *knob))) {
            for choice in knob.choices(&workload) {
                // Topics are slow to create, so each position of their knobs is tried with one brief only.
                if part == Part::Topic && !tried.insert((knob.name(), choice.clone())) {
                    continue;
                }
                let mut turned = reference.clone();
                turned.turn(part, knob, &choice, &workload)?;
                designs.push(turned);
            }
        }
    }
    Ok(designs)
}

/// A file without its comments and names.
fn essence(file: &ConfigFile) -> String {
    let counts = |line: &&str| !["#", "kafka-topics.sh", "group.id"].iter().any(|start| line.starts_with(start));
    file.text.lines().filter(counts).collect()
}

/// The cases of each cluster. The first sets it up, and runs a transaction, which needs both internal topics.
fn clusters(designs: Vec<Design>) -> Vec<Vec<Case>> {
    let (mut clusters, mut seen, workload) = (BTreeMap::new(), BTreeSet::new(), Workload::default());
    for (number, mut design) in designs.into_iter().enumerate() {
        design.topic.name += &format!("-{number}");
        design.groups.iter_mut().for_each(|group| group.name += &format!("-{number}"));
        let is_shared =
            |file: &ConfigFile| file.name.starts_with("broker") || CLUSTER_SCRIPTS.contains(&file.name.as_str());
        let (shared, mut files): (Vec<_>, Vec<_>) = configuration(&design, &workload).into_iter().partition(is_shared);
        let cases = clusters.entry(shared.iter().map(essence).collect::<String>()).or_insert_with(|| {
            let design = Design {
                topic: Topic { name: CLIENTS.to_owned(), ..Topic::default() },
                groups: vec![Group { commit: Commit::InTransaction, ..Group::named(CLIENTS) }],
                ..design.clone()
            };
            vec![Case { files: configuration(&design, &workload), design }]
        });
        // A transactional producer follows its consumer, and is kept or dropped with it.
        let mut is_new = false;
        files.retain(|file| {
            is_new = if file.name.starts_with("transactional") { is_new } else { seen.insert(essence(file)) };
            is_new
        });
        cases.extend((!files.is_empty()).then_some(Case { design, files }));
    }
    clusters.into_values().collect()
}

pub(crate) fn write(briefs: &Path, to: &Path) -> Outcome<String> {
    let designs = designs(briefs)?;
    let (all, clusters) = (designs.len(), clusters(designs));
    for (number, cases) in clusters.iter().enumerate() {
        let (cluster, mut brokers) = (to.join(format!("{number:02}")), 1);
        for (number, Case { design, files }) in cases.iter().enumerate() {
            let folder = cluster.join(format!("case-{number:04}"));
            fs::create_dir_all(&folder)?;
            files.iter().try_for_each(|file| fs::write(folder.join(&file.name), &file.text))?;
            // No setting changes beyond three brokers.
            brokers = design.cluster.brokers.len().min(3).max(design.topic.replication_factor.into()).max(brokers);
        }
        fs::write(cluster.join("brokers"), brokers.to_string())?;
    }
    Ok(format!("{all} designs need {} kinds of cluster", clusters.len()))
}

pub(crate) fn check(briefs: &Path, from: &Path) -> Outcome<String> {
    let shown = |Design { topic, cluster, .. }: &Design| {
        let racks = cluster.rack_aware.then(|| cluster.zones().join(","));
        (Topic { assignment: Vec::new(), ..topic.clone() }, racks, cluster.elr)
    };
    let mut topics = 0;
    for (number, cases) in clusters(designs(briefs)?).iter().enumerate() {
        let path = from.join(format!("{number:02}/described.txt"));
        let read = audit::read(&[Source { name: path.display().to_string(), text: fs::read_to_string(&path)? }]);
        if let Some(note) = read.notes.iter().find(|note| note.place.is_some()) {
            return Err(note.to_string().into());
        }
        for case in cases.iter().filter(|case| case.files.iter().any(|file| file.name == "create-topic.sh")) {
            let found = read.topics.iter().find(|topic| topic.design.topic.name == case.design.topic.name);
            let found = found.filter(|topic| topic.guessed.is_empty() && !topic.design.topic.assignment.is_empty());
            let (found, meant) = (found.map(|topic| shown(&topic.design)), shown(&case.design));
            if found.as_ref() != Some(&meant) {
                return Err(format!("{}: found {found:?}, expected {meant:?}", path.display()).into());
            }
            topics += 1;
        }
    }
    Ok(format!("{topics} topics are described as they were designed"))
}
