//! The configuration that the canvas can put out for its briefs, for `Designs.java` to give to a real Kafka.
//!
//! Designs with the same broker properties share a cluster. Files that differ only in names are tried once.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

use kafka_lab::audit::{self, Source};
use kafka_lab::design::{Brief, Commit, ConfigFile, Design, Group, Topic, Workload, configuration};
use kafka_lab_design::topology::{Edit, NodeId, Setting, System};

use crate::Outcome;

/// The clients of a cluster all use this topic.
const CLIENTS: &str = "clients";
/// Scripts that change the whole cluster.
const CLUSTER_SCRIPTS: [&str; 2] = ["set-min-isr.sh", "disable-elr.sh"];

/// A design's topics, and those of its files that no earlier design has.
struct Case {
    topics: Vec<Design>,
    files: Vec<ConfigFile>,
}

/// The designs of each brief, and its first reference with each setting at each value.
fn designs(briefs: &Path) -> Outcome<Vec<System>> {
    let paths = fs::read_dir(briefs)?.map(|entry| Ok(entry?.path())).collect::<Outcome<BTreeSet<_>>>()?;
    let (mut designs, mut tried) = (Vec::new(), BTreeSet::new());
    for path in paths.iter().filter(|path| path.extension().is_some_and(|ending| ending == "toml")) {
        let brief = Brief::parse(&fs::read_to_string(path)?)?;
        let (context, examples) = (brief.context(true), brief.references.iter().chain(&brief.tempting));
        let mut topologies: Vec<_> = examples.map(|it| brief.topology_of(it)).chain([brief.start_topology()]).collect();
        let reference = System::new(topologies[0].clone(), context.clone());
        for node in reference.nodes().iter().map(|node| node.id).chain([NodeId::Cluster]) {
            let settings = reference.topology.settings(node, &context).into_iter();
            // Parameters and roles aren't settings of Kafka's.
            for setting in settings.filter(|it| !matches!(it, Setting::Parameter(_) | Setting::Role)) {
                for choice in setting.choices(&reference.topology, &context) {
                    // Topics are slow to create, so each value of their settings is tried with one brief only.
                    if matches!(node, NodeId::Topic(_)) && !tried.insert((setting.name(), choice.clone())) {
                        continue;
                    }
                    let mut changed = reference.topology.clone();
                    changed.apply(&Edit::Set(node, setting, choice), &context)?;
                    topologies.push(changed);
                }
            }
        }
        for mut topology in topologies {
            for node in reference.with_topology(topology.clone()).nodes() {
                if topology.is_renamable(node.id) {
                    topology.apply(&Edit::Rename(node.id, format!("{}-{}", node.name, designs.len())), &context)?;
                }
            }
            let system = reference.with_topology(topology);
            // Share groups, tiered storage and follower reads would each multiply the kinds of cluster to start.
            designs.extend((!system.topology.uses_features() && system.gap().is_none()).then_some(system));
        }
    }
    Ok(designs)
}

/// A file without its comments and names.
fn essence(file: &ConfigFile) -> String {
    let counts = |line: &&str| {
        !["#", "kafka-topics.sh", "group.id", "transactional.id"].iter().any(|start| line.starts_with(start))
    };
    file.text.lines().filter(counts).collect()
}

/// The cases of each cluster. The first sets it up, and runs a transaction, which needs both internal topics.
fn clusters(designs: Vec<System>) -> Vec<Vec<Case>> {
    let (mut clusters, mut seen, workload) = (BTreeMap::new(), BTreeSet::new(), Workload::default());
    for system in designs {
        let topics: Vec<_> = system.hops().map(|(_, hop)| hop.design.clone()).collect();
        let is_shared =
            |file: &ConfigFile| file.name.starts_with("broker") || CLUSTER_SCRIPTS.contains(&file.name.as_str());
        let (shared, mut files): (Vec<_>, Vec<_>) = system.configuration().into_iter().partition(is_shared);
        let cases = clusters.entry(shared.iter().map(essence).collect::<String>()).or_insert_with(|| {
            let design = Design {
                topic: Topic { name: CLIENTS.to_owned(), ..Topic::default() },
                groups: vec![Group { commit: Commit::InTransaction, ..Group::named(CLIENTS) }],
                ..topics[0].clone()
            };
            vec![Case { files: configuration(&design, &workload), topics: vec![design] }]
        });
        // A consumer and its transactional producer are kept or dropped together.
        let all = files.clone();
        let client = |file: &ConfigFile| file.name.replacen("transactional-producer", "consumer", 1);
        let mut new = BTreeSet::new();
        files.retain(|file| {
            let together: String = all.iter().filter(|other| client(other) == client(file)).map(essence).collect();
            new.extend(seen.insert(together).then(|| client(file)));
            let is_tried = file.name != "producer-librdkafka.properties" && !file.name.starts_with("streams-");
            new.contains(&client(file)) && is_tried
        });
        cases.extend((!files.is_empty()).then_some(Case { topics, files }));
    }
    clusters.into_values().collect()
}

pub(crate) fn write(briefs: &Path, to: &Path) -> Outcome<String> {
    let designs = designs(briefs)?;
    let (all, clusters) = (designs.len(), clusters(designs));
    for (number, cases) in clusters.iter().enumerate() {
        let (cluster, mut brokers) = (to.join(format!("{number:02}")), 1);
        for (number, Case { topics, files }) in cases.iter().enumerate() {
            let folder = cluster.join(format!("case-{number:04}"));
            fs::create_dir_all(&folder)?;
            files.iter().try_for_each(|file| fs::write(folder.join(&file.name), &file.text))?;
            // No setting changes beyond three brokers.
            brokers = topics
                .iter()
                .map(|it| it.cluster.brokers.len().min(3).max(it.topic.replication_factor.into()))
                .fold(brokers, usize::max);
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
        let is_created = |it: &&Design| {
            cases
                .iter()
                .flat_map(|case| &case.files)
                .any(|file| file.text.contains(&format!("--topic {} ", it.topic.name)))
        };
        for design in cases.iter().flat_map(|case| &case.topics).filter(is_created) {
            let found = read.topics.iter().find(|topic| topic.design.topic.name == design.topic.name);
            let found = found.filter(|topic| topic.guessed.is_empty() && !topic.design.topic.assignment.is_empty());
            let (found, meant) = (found.map(|topic| shown(&topic.design)), shown(design));
            if found.as_ref() != Some(&meant) {
                return Err(format!("{}: found {found:?}, expected {meant:?}", path.display()).into());
            }
            topics += 1;
        }
    }
    Ok(format!("{topics} topics are described as they were designed"))
}
