//! Runs a deployment at its peak and through each outage, and looks at where the records end up.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

use kafka_lab_sim::command::Script;
use kafka_lab_sim::event::EventKind;
use kafka_lab_sim::world::{Recording, World};

use super::deployment::Deployment;
use super::designs::{AT_LEAST_ONCE, BROKER, DURABLE, EXACTLY_ONCE, ORDERED, STORED_ONCE, ZONE};

/// Every design's number of partitions divides this.
pub(super) const KEYS: usize = 12;

/// One for each partition of twelve.
static EVEN_KEYS: LazyLock<Vec<usize>> = LazyLock::new(|| {
    let mut run =
        Run::new(&format!("version 4\ncluster brokers=1\ntopic t1 partitions={KEYS}\nwait 1s\nproducer p1\n"));
    run.play(&String::from_iter((0..100).map(|key| format!("send p1 key=k{key} value={key}\nwait 100\n"))));
    run.logs(1).iter().map(|log| log[0]).collect()
});

/// A record's value is its number.
#[derive(Clone)]
pub(super) struct Run {
    pub world: World,
    setup: String,
    pub sent: usize,
}

impl Run {
    pub(super) fn new(setup: &str) -> Run {
        let mut run = Run { world: World::without_causes(0), setup: String::new(), sent: 0 };
        run.play(setup);
        Run { setup: setup.to_owned(), ..run }
    }

    pub(super) fn play(&mut self, lines: &str) {
        let parsed = Script::parse(&format!("{}{lines}", self.setup));
        assert_eq!(parsed.problems, [], "{}{lines}", self.setup);
        for command in parsed.script.commands().skip(Script::parse(&self.setup).script.commands().count()) {
            let mut recording = Recording::at_most(usize::MAX);
            self.world.execute(command, &mut recording);
            let refused = recording.events.iter().find(|event| matches!(event.kind, EventKind::Refused(_)));
            assert!(refused.is_none(), "{refused:?}\n{}{lines}", self.setup);
        }
    }

    pub(super) fn send(&mut self, rounds: usize, interval_ms: u32) {
        let line =
            |it: usize| format!("send p1 topic=t1 key=k{} value={it}\nwait {interval_ms}\n", EVEN_KEYS[it % KEYS]);
        self.play(&String::from_iter((self.sent..self.sent + rounds * KEYS).map(line)));
        self.sent += rounds * KEYS;
    }

    /// Of the partitions that have a leader.
    fn logs(&self, topic: usize) -> Vec<Vec<usize>> {
        let partitions = self.world.partition_views().filter(|it| it.id.topic.as_str() == format!("t{topic}"));
        let logs = partitions.filter_map(|partition| {
            let records = partition.leader()?.0.replica.log.batches().flat_map(|it| it.batch.records.iter());
            records.map(|record| str::from_utf8(record.value.as_deref()?).ok()?.parse().ok()).collect()
        });
        logs.collect()
    }

    pub(super) fn rows(&self) -> Vec<usize> {
        let rows = self.world.databases().values().flat_map(|database| database.rows.iter());
        rows.filter_map(|row| row.value.as_ref()?.parse().ok()).collect()
    }

    /// Whether these records arrive within this time.
    fn delivers(&mut self, from: usize, seconds: usize) -> bool {
        (0..seconds / 2).any(|_| {
            self.play("wait 2s");
            BTreeSet::from_iter(self.rows()).range(from..).count() == self.sent - from
        })
    }

    /// Crashes them with writes in flight. Returns whether records get through once Kafka has had time to notice.
    fn lose<'a>(&mut self, machines: impl IntoIterator<Item = &'a String>) -> bool {
        self.send(1, 1);
        machines.into_iter().for_each(|machine| self.play(&format!("crash {machine}")));
        self.send(1, 1_500);
        self.send(1, 1);
        // A consumer that can't commit still handles one poll.
        let has_first = self.delivers(self.sent - KEYS, 60);
        self.send(1, 1);
        has_first && self.delivers(self.sent - KEYS, 60)
    }
}

fn has_repeats(records: &[usize]) -> bool {
    BTreeSet::from_iter(records).len() < records.len()
}

fn is_ordered(rows: &[usize]) -> bool {
    let mut seen = BTreeSet::new();
    (0..KEYS).all(|key| rows.iter().filter(|row| **row % KEYS == key && seen.insert(**row)).is_sorted())
}

impl Deployment {
    /// For each worker, whether its lag grows.
    pub(super) fn lagging(&self, interval_ms: u32) -> Vec<bool> {
        let mut run = Run::new(&self.setup);
        let [early, late] = [5, 20].map(|rounds| {
            run.send(rounds, interval_ms);
            let counts =
                Vec::from_iter((1..=self.topics).map(|it| run.logs(it).concat().len()).chain([run.rows().len()]));
            Vec::from_iter(counts.windows(2).map(|pair| pair[0] - pair[1]))
        });
        early.into_iter().zip(late).map(|(early, late)| late > early + 2).collect()
    }

    /// Each promise that was seen to break, and what was down.
    pub(super) fn harms(&self) -> BTreeMap<&'static str, String> {
        let (mut healthy, mut harms) = (Run::new(&self.setup), BTreeMap::new());
        healthy.send(1, 1);
        assert!(healthy.delivers(0, 30), "{}", self.setup);
        for (broker, _) in self.machines.iter().filter(|(name, _)| !name.starts_with('k')) {
            let mut run = healthy.clone();
            let is_available = run.lose([broker]);
            let has_all = is_available && run.delivers(0, 30);
            let (rows, log) = (run.rows(), run.logs(1).concat());
            let outcomes = [
                (BROKER, is_available),
                (DURABLE, (0..healthy.sent).all(|record| log.contains(&record))),
                (STORED_ONCE, !has_repeats(&log)),
                (ORDERED, is_ordered(&rows)),
                (AT_LEAST_ONCE, has_all),
                (EXACTLY_ONCE, has_all && !has_repeats(&rows)),
            ];
            harms.extend(outcomes.iter().filter(|(_, holds)| !holds).map(|it| (it.0, format!("broker {broker}"))));
        }
        let survives =
            |site: &String| healthy.clone().lose(self.machines.iter().filter(|it| it.1 == *site).map(|it| &it.0));
        let sites = BTreeSet::from_iter(self.machines.iter().map(|(_, site)| site));
        harms.extend(sites.into_iter().find(|site| !survives(site)).map(|site| (ZONE, site.clone())));
        harms
    }
}
