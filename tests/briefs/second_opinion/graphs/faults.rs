//! Plays a graph's programs without a fault and then with each one, and reads what has arrived.

use std::collections::BTreeMap;

use kafka_lab_sim::application::Phase;
use kafka_lab_sim::command::Command;
use kafka_lab_sim::world::{Recording, World};

use super::super::experiments::Run;
use super::drawing::Graph;
use super::model::{self, Event, Row, USERS};
use super::programs::Programs;

#[derive(Clone)]
struct Experiment<'a> {
    graph: &'a Graph,
    programs: &'a Programs,
    run: Run,
}

/// Each kind of promise that some run breaks, with that run's fault.
pub(super) fn harms(graph: &Graph, programs: &Programs) -> BTreeMap<&'static str, String> {
    let mut healthy = Experiment { graph, programs, run: Run::new(&programs.setup()) };
    programs.sources("rows").into_iter().for_each(|source| healthy.send_for_each_user(source, "value=row"));
    healthy.send(2 * USERS, None);
    healthy.settle();
    let mut harms = BTreeMap::new();
    let mut play = |name: String, fault: &dyn Fn(&mut Experiment<'_>)| {
        let mut experiment = healthy.clone();
        fault(&mut experiment);
        experiment.finish().into_iter().for_each(|kind| _ = harms.entry(kind).or_insert(name.clone()));
    };
    play("no fault".into(), &|_| {});
    for group in programs.groups().filter(|group| !group.ends_with("-retry")) {
        for phase in [Phase::Processing, Phase::Flushing] {
            play(format!("{group} crashes in {phase:?}"), &|it| it.crash(group, phase, 0));
        }
        if !programs.is_transactional(group) {
            play(format!("{group} crashes in the middle of its work"), &|it| it.crash(group, Phase::Processing, 28));
        }
        play(format!("{group} falls behind"), &|it| it.fall_behind(group));
        if programs.commits_first(group) {
            play(format!("{group} stalls"), &|it| it.stall(group, false));
            if programs.twin(group).is_some() {
                play(format!("{group} stalls, and its twin finishes first"), &|it| it.stall(group, true));
            }
        }
    }
    for source in programs.sources("events") {
        play(format!("{} loses its replies", source.0), &|it| it.disconnect(source, false));
        play(format!("{} loses a request", source.0), &|it| it.disconnect(source, true));
    }
    if graph.is_compacted {
        let mut compacted = healthy.clone();
        compacted.compact();
        // Compaction is meant to keep the last values, whatever else it removes.
        let lost = compacted.finish().into_iter().filter(|kind| kind.ends_with("-once"));
        harms.extend(lost.map(|kind| (kind, "compaction".into())));
    }
    for source in programs.sources("events") {
        let mut deleted = healthy.clone();
        deleted.send_for_each_user(source, "");
        if (0..USERS).any(|user| !deleted.rows().contains(&(Event(user).user(), None))) {
            harms.insert("deletes", "no fault".into());
        }
    }
    harms
}

impl Experiment<'_> {
    /// Without a source, they take turns. Each record is stored before the next is sent.
    fn send(&mut self, records: usize, source: Option<(&str, &str)>) {
        let sources = self.programs.sources("events");
        let line = |event: Event| {
            let send = self.programs.send(
                source.unwrap_or(sources[event.turn() % sources.len()]),
                &event.user(),
                event.turn() / sources.len(),
            );
            let pause_ms = if event.0 < USERS { 200 } else { 25 };
            format!("{send} value={} timestamp={}\nwait {pause_ms}\n", event.value(), event.timestamp())
        };
        self.run.play(&String::from_iter((self.run.sent..self.run.sent + records).map(Event).map(line)));
        self.run.sent += records;
    }

    fn send_for_each_user(&mut self, source: (&str, &str), options: &str) {
        let line = |event: Event| {
            format!(
                "{} {}\n",
                self.programs.send(source, &event.user(), event.0),
                options.replace("USER", &event.user())
            )
        };
        self.run.play(&String::from_iter((0..USERS).map(Event).map(line)));
        self.settle();
    }

    /// Waits until no topic grows any more, and the destination doesn't either.
    fn settle(&mut self) {
        let size = |world: &World| {
            let logs = world.partition_views().filter(|it| !it.id.topic.is_internal());
            let rows: usize = world.databases().values().map(|database| database.rows.len()).sum();
            (logs.filter_map(|it| Some(it.leader()?.0.replica.log.log_end().0)).sum::<i64>(), rows)
        };
        let mut before = None;
        while before.replace(size(&self.run.world)) != Some(size(&self.run.world)) {
            self.run.play(if self.graph.text.contains("-from=") { "wait 1500" } else { "wait 600" });
        }
    }

    fn close_windows(&mut self) {
        for source in self.programs.sources("events").into_iter().filter(|_| self.graph.intent.is_final) {
            self.send_for_each_user(source, "value=0,USER,shop,wanted timestamp=20m");
        }
    }

    /// Freezes a group and its twin, for long enough that their last fetches come back empty.
    fn build_backlog(&mut self, group: &str, rounds: usize) {
        self.programs.twin(group).into_iter().chain([group]).for_each(|it| self.run.play(&format!("freeze {it}")));
        self.run.play("wait 600");
        self.send(rounds * USERS, None);
        self.settle();
        if self.programs.is_behind_windows(group) {
            self.close_windows();
        }
    }

    /// Lets a group get to this phase of its work, with its results stored.
    fn catch(&mut self, group: &str, phase: Phase) {
        let (world, index) = (&mut self.run.world, self.programs.groups().position(|it| it == group).expect(group));
        let is_there = |world: &World| {
            let handler = world.consumers.values().nth(index).and_then(|it| it.handler()).expect("a handler");
            let mut queues = handler.settings.producer.into_iter().flat_map(|id| world.producer_views(id));
            handler.phase == phase && queues.all(|it| it.records().next().is_none())
        };
        let deadline = world.tick.plus_ms(1_000);
        while !is_there(world) && world.tick < deadline {
            world.execute(&Command::Step { count: 1 }, &mut Recording::at_most(usize::MAX));
        }
    }

    fn crash(&mut self, group: &str, phase: Phase, delay_ms: u32) {
        // With one round, the first poll may only have one record.
        self.build_backlog(group, if delay_ms > 0 { 4 } else { 1 });
        for group in self.programs.twin(group).into_iter().chain([group]) {
            self.run.play(&format!("thaw {group}"));
            // A record's copies can be in different partitions, and so in different polls.
            for _ in 0..if self.programs.commits_first(group) { 3 } else { 1 } {
                self.catch(group, phase);
                if delay_ms > 0 {
                    self.run.play(&format!("wait {delay_ms}"));
                }
                self.run.play(&format!("restart {group}"));
            }
            self.run.play("wait 1s");
        }
    }

    fn fall_behind(&mut self, group: &str) {
        let groups = Vec::from_iter(self.programs.twin(group).into_iter().chain([group]));
        let each = |verb: &str| String::from_iter(groups.iter().map(|group| format!("{verb} {group}\nwait 600\n")));
        self.run.play(&each("freeze"));
        self.send(4 * USERS, None);
        self.run.play(&format!("wait 1s\n{}", each("thaw")));
    }

    /// The last topic is compacted while its reader is away. A full index rolls a segment, whatever the timestamps.
    fn compact(&mut self) {
        let (programs, topic) = (self.programs, self.graph.last.trim_start_matches("topic "));
        let reader = programs.groups().find(|group| programs.input(group) == format!("{topic}.")).expect(topic);
        self.run.play(&format!("config topic={topic} segment.index.bytes=12 min.cleanable.dirty.ratio=0"));
        self.build_backlog(reader, 4);
        self.run.play(&format!("wait 16s\nthaw {reader}"));
    }

    /// A replacement takes over, and then the old consumer wakes up. That can't change a total.
    fn stall(&mut self, group: &str, is_last: bool) {
        if !self.graph.intent.is_counted {
            self.build_backlog(group, 1);
            self.run.play(&format!("thaw {group}"));
            self.catch(group, Phase::Processing);
            // A fenced lookup loses its table, so the record in hand has to be nearly done.
            if self.programs.has_table(group) {
                self.run.play("wait 9");
            }
            self.run.play(&format!("freeze {group}\n{}wait 2s", self.programs.member(group, "replacement")));
            self.send(2 * USERS, None);
            self.run.play("wait 2s");
            let mut frozen = Vec::from_iter([group].into_iter().chain(self.programs.twin(group)));
            frozen.rotate_left(is_last.into());
            for group in frozen {
                self.run.play(&format!("thaw {group}"));
                self.settle();
            }
        }
    }

    /// The source's connections break while replies are on their way, or after a request has got lost.
    fn disconnect(&mut self, source: (&str, &str), loses_request: bool) {
        let each = |line: &str| {
            String::from_iter((1..=3).map(|broker| line.replace("LINK", &format!("{}-{broker}", source.0)) + "\n"))
        };
        self.run.play(&each(if loses_request { "drop-next produce LINK" } else { "link LINK latency.ms=100" }));
        self.send(if loses_request { USERS + 2 } else { USERS }, Some(source));
        self.run.play(&(each("disconnect LINK") + "wait 2s"));
        // A duplicate's result has its original's id, so a destination may only get the surplus with the next total.
        if self.graph.intent.is_counted {
            self.send(2 * USERS, Some(source));
        }
    }

    fn rows(&self) -> Vec<Row> {
        let rows = self.run.world.databases().values().flat_map(|database| database.rows.iter());
        rows.map(|row| (row.key.clone().unwrap_or_default(), row.value.clone())).collect()
    }

    fn finish(mut self) -> Vec<&'static str> {
        self.settle();
        self.close_windows();
        let text = |bytes: Option<&[u8]>| bytes.map(|bytes| String::from_utf8_lossy(bytes).into_owned());
        let last = self.run.world.partition_views().filter(|it| format!("topic {}", it.id.topic) == self.graph.last);
        let partitions = Vec::from_iter(last.map(|partition| {
            let records = partition.leader().expect("a leader").0.replica.committed_records();
            records.map(|(it, _)| (text(it.key.as_deref()).unwrap_or_default(), text(it.value.as_deref()))).collect()
        }));
        model::harms(self.graph.intent, self.run.sent, &self.rows(), &partitions)
    }
}
