//! Restages a verdict's script with the design's own topic and clients, for the audit's cluster view.
//!
//! Attacks use fixed names such as `t1` and `p1`, so that one search can serve many designs.

use super::Verdict;
use super::trial::Played;
use crate::command::MAX_BROKERS;
use crate::design::Sizing;
use crate::ids::BrokerId;
use crate::rules::replica_placement::{Placement, UsableBroker, place_replicas};

const OUTAGE_PARTITIONS_MAX: usize = 6;
/// Leaves room for a numeric suffix within the script language's limit.
const NAME_CHARS_MAX: usize = 29;

/// An attack as it is shown to the learner.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Replay {
    /// The part before `mark show` only sets the cluster up.
    pub script: String,
    pub steps: Vec<String>,
}

impl Replay {
    /// Returns `None` if the verdict has no run. Keeps the generic names if a script can't use the design's.
    #[must_use]
    pub fn new(sizing: &Sizing, verdict: &Verdict) -> Option<Replay> {
        let script = verdict.script.as_deref()?;
        let named = Staging::new(sizing, verdict, script).map(|staging| staging.replay(verdict));
        let generic = || Replay { script: script.into(), steps: verdict.steps.clone() };
        Some(named.filter(|replay| Played::of(&replay.script).is_some()).unwrap_or_else(generic))
    }
}

struct Staging<'a> {
    sizing: &'a Sizing,
    /// The original `cluster` line, and everything after it.
    cluster: &'a str,
    body: &'a str,
    topic: String,
    producer: String,
    group: String,
    /// The brokers in the run, as indexes into the design's list.
    brokers: Vec<usize>,
    /// The replicas of each partition in the run, as the same indexes.
    partitions: Vec<Vec<usize>>,
    /// The partition that the steps describe.
    subject: usize,
}

impl<'a> Staging<'a> {
    fn new(sizing: &'a Sizing, verdict: &Verdict, script: &'a str) -> Option<Self> {
        let design = &sizing.design;
        let (cluster, body) = script[script.find("cluster ")?..].split_once('\n')?;
        let mut staging = Staging {
            sizing,
            cluster,
            body,
            topic: design.topic.name.chars().take(NAME_CHARS_MAX).collect(),
            producer: identifier(&sizing.workload.source),
            group: identifier(design.groups.first().map_or("reader", |group| &group.name)),
            brokers: Vec::new(),
            partitions: Vec::new(),
            subject: 0,
        };
        if verdict.down.is_empty() { staging.place_miniature() } else { staging.place_outage(&verdict.down) }?;
        Some(staging)
    }

    /// Keeps the script's shape, on the brokers of the design's first partition.
    fn place_miniature(&mut self) -> Option<()> {
        let option = |name: &str| self.cluster.split(' ').find_map(|word| word.strip_prefix(name)?.parse().ok());
        let size: usize = option("brokers=")?;
        let (partitions, replicas) =
            (option("partitions=").unwrap_or(1), option("replication.factor=").unwrap_or(size));
        let (first, all) = (self.sizing.placement.0.first()?, &self.sizing.design.cluster.brokers);
        let others = (0..all.len()).filter(|index| !first.contains(index));
        let brokers: Vec<_> = first.iter().copied().chain(others).take(size).collect();
        let replicas_of = |partition| brokers.iter().copied().cycle().skip(partition).take(replicas).collect();
        self.partitions = (0..partitions).map(replicas_of).collect();
        self.brokers = brokers;
        (self.brokers.len() == size).then_some(())
    }

    /// Uses every broker if they fit, and the first few partitions plus the one that is hit hardest.
    fn place_outage(&mut self, down: &[usize]) -> Option<()> {
        let (placement, size) = (&self.sizing.placement.0, self.sizing.design.cluster.brokers.len());
        let survivors = |replicas: &[usize]| replicas.iter().filter(|index| !down.contains(index)).count();
        let (index, worst) = placement.iter().enumerate().min_by_key(|(_, replicas)| survivors(replicas))?;
        let (brokers, shown) = match size <= usize::from(MAX_BROKERS) {
            true => ((0..size).collect(), OUTAGE_PARTITIONS_MAX),
            false => (worst.clone(), 1),
        };
        self.brokers = brokers;
        self.partitions = placement.iter().take(shown).cloned().collect();
        self.subject = index.min(shown - 1);
        self.partitions[self.subject].clone_from(worst);
        Some(())
    }

    fn replay(&self, verdict: &Verdict) -> Replay {
        let body = if verdict.down.is_empty() { self.body.to_owned() } else { self.outage(&verdict.down) };
        let lines = body.lines().filter(|line| *line != "schedule hand" && !line.starts_with('#'));
        let script = self.setup() + &lines.map(|line| self.restage(line) + "\n").collect::<String>();
        let partition = format!("{}-{}", self.topic, self.subject);
        let step = |step: &String| {
            let step = self.rename(&step.replace("m0", "ada +50")).replace("this partition", &partition);
            step.replace("This partition", &format!("Partition {partition}"))
        };
        Replay { script, steps: verdict.steps.iter().map(step).collect() }
    }

    fn id(&self, broker: usize) -> Option<BrokerId> {
        (1..).zip(&self.brokers).find(|(_, other)| **other == broker).map(|(id, _)| BrokerId(id))
    }

    fn is_manual(&self) -> bool {
        self.body.contains("schedule hand")
    }

    /// Starts the cluster, and replaces `t1` with the design's topic.
    fn setup(&self) -> String {
        const REPLACED: [&str; 4] = ["brokers=", "controllers=", "partitions=", "replication.factor="];
        let kept = self.cluster.split(' ').filter(|word| !REPLACED.iter().any(|name| word.starts_with(name)));
        let cluster = join(kept, " ");
        let (size, topic, partitions) = (self.brokers.len(), &self.topic, self.partitions.len());
        let replicas = self.partitions[self.subject].len();
        let schedule = if self.is_manual() { "schedule hand\n" } else { "" };
        let moves = self.reassignments(replicas).unwrap_or_default();
        let learn =
            |id| format!("learn {id}\ndeliver fetch-metadata.{id}-k1.1\ndeliver fetch-metadata-response.k1-{id}.1\n");
        let settle = match self.is_manual() {
            true => (1..=size).map(learn).collect(),
            // After a move, the controller takes up to five minutes to elect the preferred leaders.
            false => String::from(if moves.is_empty() { "wait 200\n" } else { "wait 6m\n" }),
        };
        format!(
            "{cluster} brokers={size} controllers=1 topic.defaults=true\n{schedule}delete-topic t1\n\
             topic {topic} partitions={partitions} replication.factor={replicas}\n{moves}{settle}"
        )
    }

    /// The controller may place a new topic differently from the design.
    fn reassignments(&self, replicas: usize) -> Option<String> {
        let usable = |broker: &usize| Some(UsableBroker { id: self.id(*broker)?, rack: None, fenced: false });
        let usable: Vec<_> = self.brokers.iter().filter_map(usable).collect();
        let placed = place_replicas(&usable, &[], replicas.try_into().ok()?, self.partitions.len().try_into().ok()?);
        let Placement::On(placed) = placed else { return None };
        let moves = self.partitions.iter().zip(&placed).enumerate().filter_map(|(index, (wanted, placed))| {
            let wanted = join(wanted.iter().filter_map(|broker| self.id(*broker)), ",");
            (wanted != join(placed.iter(), ","))
                .then(|| format!("reassign {wanted} partition={}-{index}\n", self.topic))
        });
        Some(moves.collect())
    }

    /// Writes to every partition before and after the crashes.
    fn outage(&self, down: &[usize]) -> String {
        let clients = self.body.lines().filter(|line| line.starts_with("producer ") || line.starts_with("consumer "));
        let send = |index| format!("send p1 key=k{index} value=+50 partition={index}");
        let crashes = down.iter().filter_map(|broker| self.id(*broker)).map(|id| format!("crash {id}"));
        let (clients, crashes) = (join(clients, "\n"), join(crashes, "\n"));
        let sends = join((0..self.partitions.len()).map(send), "\n");
        format!("{clients}\nwait 200\nmark show\n{sends}\nwait 1s\n{crashes}\nwait 12s\n{sends}\nwait 5s\n")
    }

    /// Renames a line's clients, and points it at the design's topic.
    fn restage(&self, line: &str) -> String {
        let line = line.replace("key=null value=m0", "key=ada value=+50").replace("partition=t1-", "partition=");
        let line = self.rename(&line);
        match line.split(' ').next().unwrap_or_default() {
            "send" | "consumer" => format!("{line} topic={}", self.topic),
            "fetch" | "check-isr" | "elect" => format!("{line} partition={}-0", self.topic),
            "crash" if line.contains(" keep=") => format!("{line} partition={}-0", self.topic),
            // The setup has used each broker's first metadata fetch.
            "deliver" if line.starts_with("deliver fetch-metadata") => {
                let (message, number) = line.rsplit_once('.').unwrap_or_default();
                format!("{message}.{}", number.parse().unwrap_or(0) + 1)
            }
            _ => line,
        }
    }

    fn rename(&self, text: &str) -> String {
        let is_separator = |letter: char| !letter.is_ascii_alphanumeric();
        let rename = |token: &str| {
            let (word, separator) = token.split_at(token.find(is_separator).unwrap_or(token.len()));
            let name = match word {
                "p1" | "x1" => self.producer.clone(),
                "p2" | "p3" => format!("{}-{}", self.producer, &word[1..]),
                "c1" | "g1" => self.group.clone(),
                _ => word.to_owned(),
            };
            name + separator
        };
        text.split_inclusive(is_separator).map(rename).collect()
    }
}

fn identifier(name: &str) -> String {
    name.chars().take(NAME_CHARS_MAX).map(|letter| if letter.is_ascii_alphanumeric() { letter } else { '-' }).collect()
}

fn join(items: impl Iterator<Item = impl ToString>, separator: &str) -> String {
    items.map(|item| item.to_string()).collect::<Vec<_>>().join(separator)
}
