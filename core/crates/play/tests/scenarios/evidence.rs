//! The summary names a fault only on evidence. The runs are the engine's own random ones, so no cause is planted.
//!
//! `./lab soak --evidence --seeds A..B` plays more of them. A single seed prints its script.

use std::collections::BTreeSet;
use std::mem::discriminant;

use kafka_lab_analysis::summary::{Cause, Client, Finding, FindingKind, Origin, Summary};
use kafka_lab_analysis::words::{describe_summary, story};
use kafka_lab_model::ids::{BrokerId, ConsumerIndex, Endpoint, PartitionId, ProducerIndex};
use kafka_lab_model::random::{Purpose, draw};
use kafka_lab_sim::command::{Command, Link, Schedule, Script};
use kafka_lab_sim::event::{ConsumerEvent, EventKind, LogEvent, NetworkEvent, ProcessEvent, ProducerEvent};
use kafka_lab_sim::soak::soak;
use kafka_lab_sim::timeline::Run;
use kafka_lab_sim::world::{Recording, World};

use super::seeds;

const DECOYS_PER_RUN: u64 = 4;

/// The engine's run of this seed, and then enough time for requests to time out.
///
/// A step under the automatic schedule becomes a wait. Otherwise, any edit would move every later command in time.
pub(super) fn random_commands(seed: u64) -> Vec<Command> {
    let (mut world, mut recording, mut commands) =
        (World::without_causes(seed), Recording::at_most(usize::MAX), vec![]);
    for command in soak(seed, 200).script.commands() {
        let before = world.tick;
        recording.forget();
        world.execute(command, &mut recording);
        let ms = u32::try_from(world.tick.0 - before.0).expect("a short step");
        match (command, commands.last_mut()) {
            _ if matches!(recording.events.last().map(|event| &event.kind), Some(EventKind::Refused(_))) => {}
            (Command::Step { .. }, Some(Command::Wait { ms: last })) if world.schedule == Schedule::Automatic => {
                *last += ms;
            }
            (Command::Step { .. }, _) if world.schedule == Schedule::Automatic => commands.push(Command::Wait { ms }),
            _ => commands.push(command.clone()),
        }
    }
    commands.push(Command::Schedule(Schedule::Automatic));
    commands.extend([100, 900, 9_000, 10_000, 12_000].map(|ms| Command::Wait { ms }));
    commands
}

struct Played {
    seed: u64,
    commands: Vec<Command>,
    run: Run,
    summary: Summary,
}

impl Played {
    fn new(seed: u64, commands: Vec<Command>) -> Self {
        let run = Run::play(&Script::of(seed, commands.clone()));
        Played { seed, commands, summary: Summary::of(&run, run.len()), run }
    }

    fn without(&self, lines: &BTreeSet<usize>) -> Played {
        let edit = |(line, command): (usize, &Command)| match lines.contains(&line) {
            true => Command::Schedule(self.run.world_at(self.run.executed()[line].from).schedule),
            false => command.clone(),
        };
        Played::new(self.seed, self.commands.iter().enumerate().map(edit).collect())
    }

    /// Those about records, including their long waits.
    fn harms(&self) -> impl Iterator<Item = &Finding> {
        self.summary.findings.iter().filter(|finding| {
            finding.kind < FindingKind::Warning
                || matches!(finding.cause, Cause::WritesPaused { .. } | Cause::ReadsPaused { .. })
        })
    }

    /// How much of this kind of harm the finding's client has, where and why.
    fn harm_like(&self, finding: &Finding) -> Vec<(Cause, usize, BTreeSet<PartitionId>)> {
        let alike = self.harms().filter(|other| (other.kind, other.client) == (finding.kind, finding.client));
        alike.map(|other| (other.cause, other.records, other.partitions.clone())).collect()
    }

    /// The lines that may have brought about the fault at this event.
    fn lines_behind(&self, event: usize) -> BTreeSet<usize> {
        let line = self.run.executed().iter().position(|line| event < line.to).expect("a line");
        if is_fault(&self.commands[line]) {
            return [line].into();
        }
        let is_behind = |command: &Command| match (command, &self.run.events()[event].kind) {
            (Command::DropNext { .. }, EventKind::Network(NetworkEvent::MessageDropped { .. })) => true,
            (Command::FillDisk { broker }, EventKind::Process(ProcessEvent::Crashed { at, .. })) => {
                *at == (*broker).into()
            }
            _ => false,
        };
        (0..line).filter(|line| is_behind(&self.commands[*line])).collect()
    }

    fn named(&self, finding: &Finding) -> BTreeSet<usize> {
        let causes = finding.origins.iter().map(|it| (it.cause, it.event)).chain([(finding.cause, finding.event)]);
        let faults =
            causes.filter(|(cause, _)| matches!(cause, Cause::Fault(_) | Cause::NotRunning(_) | Cause::LinkDown(_)));
        faults.flat_map(|(_, event)| self.lines_behind(event.0 as usize)).collect()
    }

    fn fault_lines(&self) -> BTreeSet<usize> {
        (0..self.commands.len()).filter(|line| is_fault(&self.commands[*line])).collect()
    }

    /// What happened to the records, and when.
    fn trace(&self) -> Vec<String> {
        let events = self.run.events().iter().filter(|event| match &event.kind {
            EventKind::Log(LogEvent::BatchAppended { batch, .. }) => {
                event.partition.is_none_or(|id| !id.topic.is_internal()) && !batch.names.is_empty()
            }
            kind => {
                matches!(
                    kind,
                    EventKind::Producer(
                        _,
                        ProducerEvent::Acknowledged { .. }
                            | ProducerEvent::SendFailed { .. }
                            | ProducerEvent::SendWillBeRetried { .. }
                    ) | EventKind::Consumer(_, ConsumerEvent::RecordsRead { .. })
                )
            }
        });
        events.map(|event| format!("{} {}", event.tick, story(event))).collect()
    }

    /// Whether these faults matter to the finding: it changes without them, or they are one of two causes that suffice.
    fn verdict(&self, finding: &Finding, named: &BTreeSet<usize>) -> Option<Verdict> {
        let (harm, others) = (self.harm_like(finding), &self.fault_lines() - named);
        if self.without(named).harm_like(finding) != harm {
            return Some(Verdict::Changes);
        }
        // A lost request or reply always suffices, and a manual schedule can do harm without any fault.
        let is_loss = |origin: &Origin| match &self.run.events()[origin.event.0 as usize].kind {
            EventKind::Network(NetworkEvent::MessageDropped { message }) => {
                matches!(finding.client, Some(Client::Producer(id))
                if [message.id.from, message.id.to].contains(&id.into()))
            }
            _ => false,
        };
        if finding.origins.iter().any(is_loss) || !self.is_needed(finding, &self.fault_lines()) {
            return Some(Verdict::SecondCause);
        }
        // The second cause may be those that the replays name in turn, one other fault, all, or some.
        let in_turn = std::iter::successors(Some(named.clone()), |removed| {
            let replay = self.without(removed);
            let alike = replay.harms().filter(|other| (other.kind, other.client) == (finding.kind, finding.client));
            Some(removed | &alike.flat_map(|other| replay.named(other)).collect()).filter(|more| more != removed)
        });
        let singles = others.iter().map(|line| BTreeSet::from([*line]));
        let is_drawn = |salt, line: &usize| draw(self.seed, salt, Purpose::Script, *line as u64, 2) == 0;
        let halves = (0..32).map(|salt| others.iter().copied().filter(|line| is_drawn(salt, line)).collect());
        let mut seconds =
            in_turn.skip(1).map(|removed| &removed - named).chain(singles).chain([others.clone()]).chain(halves);
        let is_second = |second: BTreeSet<usize>| {
            self.without(&second).harm_like(finding) != self.without(&(&second | named)).harm_like(finding)
        };
        seconds.any(is_second).then_some(Verdict::SecondCause)
    }

    /// Whether the finding goes without these faults. Nearly any edit changes a random run's counts a little.
    fn is_needed(&self, finding: &Finding, lines: &BTreeSet<usize>) -> bool {
        let has_it = |(cause, ..): &(Cause, _, _)| discriminant(cause) == discriminant(&finding.cause);
        !self.without(lines).harm_like(finding).iter().any(has_it)
    }

    fn describe(&self) -> String {
        let lines: String = self.commands.iter().enumerate().map(|(line, it)| format!("{it}  # {line}\n")).collect();
        format!("seed {}\n{lines}{}", self.seed, describe_summary(&self.run, &self.summary))
    }
}

enum Verdict {
    Changes,
    SecondCause,
}

fn is_fault(command: &Command) -> bool {
    use Command::*;
    matches!(command, Crash { .. } | Stop { .. } | Freeze { .. } | Fence { .. } | SlowDisk { .. } | FillDisk { .. })
        || matches!(command, Cut { .. } | Hold { .. } | Drop { .. } | DropNext { .. })
}

/// The same run with one more fault, which begins before a harm and ends later. Also returns the fault's line.
fn with_decoy(played: &Played, harm: &Finding, salt: u64) -> (Played, usize) {
    let below = |count: u64, bound: usize| draw(played.seed, salt, Purpose::Script, count, bound as u64) as usize;
    let [broker, other] = [0, 1 + below(1, 2)].map(|step| BrokerId(1 + ((below(0, 3) + step) % 3) as u8));
    let peers: [Endpoint; 3] = [other.into(), ProducerIndex(1).into(), ConsumerIndex(1).into()];
    let link = Link { from: broker.into(), to: peers[below(2, 3)] };
    let (at, link) = (broker.into(), if below(3, 2) == 0 { link } else { link.back() });
    let [begin, end] = match below(4, 4) {
        0 => [Command::Freeze { at }, Command::Thaw { at }],
        1 => [Command::Hold { link }, Command::Release { link }],
        2 => [Command::Cut { link, both_ways: false }, Command::Heal { link, both_ways: false }],
        _ => [Command::SlowDisk { broker, ms: 5 }, Command::SlowDisk { broker, ms: 0 }],
    };
    let harmed = played.run.executed().iter().position(|line| (harm.event.0 as usize) < line.to).expect("a line");
    let clients = played.commands.iter().rposition(|it| matches!(it, Command::Consumer { .. })).expect("a consumer");
    let first = harmed.saturating_sub(below(5, 6)).max(clients + 1);
    let mut commands = played.commands.clone();
    commands.insert((harmed + below(6, 4)).clamp(first, commands.len()), end);
    commands.insert(first, begin);
    (Played::new(played.seed, commands), first)
}

/// The deciding events of this seed's harms, each with the event of the fault that `b0d71e13` named.
fn named_by_release(seed: u64) -> Vec<[u32; 2]> {
    let line = include_str!("evidence.txt").lines().find_map(|line| line.strip_prefix(&format!("{seed}:")));
    let events =
        |pair: &str| <[&str; 2]>::from(pair.split_once('<').expect("a pair")).map(|it| it.parse().expect("an event"));
    line.into_iter().flat_map(str::split_whitespace).map(events).collect()
}

/// In the first, the leader had also restarted. In the second, only the heartbeats' replies were cut off.
#[test]
fn a_cut_controller_link_is_not_named_if_something_else_fenced_the_broker() {
    for seed in [220, 276] {
        let played = Played::new(seed, random_commands(seed));
        let named = played.named(played.harms().find(|finding| finding.kind != FindingKind::Failed).expect("a harm"));
        let is_cause = |line: &usize| matches!(played.commands[*line], Command::Crash { .. } | Command::Freeze { .. });
        assert!(!named.is_empty() && named.iter().all(is_cause), "{}", played.describe());
    }
}

#[test]
fn a_fault_is_only_named_on_evidence() {
    let (seeds, mut errors) = (seeds("EVIDENCE_SEEDS", 0..12), Vec::new());
    let [mut runs, mut decoys, mut changes, mut second_causes, mut still_named, mut retracted, mut indirect, mut gone] =
        [0; 8];
    for seed in seeds.clone() {
        let played = Played::new(seed, random_commands(seed));
        if seeds == (seed..seed + 1) {
            println!("{}", played.describe());
        }
        let Some(harm) = played.harms().next() else { continue };
        runs += 1;
        for (decoyed, line) in (0..DECOYS_PER_RUN).map(|salt| with_decoy(&played, harm, salt)) {
            let is_harmless = decoyed.trace() == played.trace()
                && decoyed.harms().chain(played.harms()).all(|it| decoyed.harm_like(it) == played.harm_like(it));
            decoys += usize::from(is_harmless);
            let is_named = is_harmless && decoyed.harms().any(|finding| decoyed.named(finding).contains(&line));
            // One that does harm by itself is a second cause.
            let alone = || decoyed.without(&(&decoyed.fault_lines() - &[line].into()));
            if is_named && alone().trace() == played.without(&played.fault_lines()).trace() {
                errors.push(format!("seed {seed} names the decoy in line {line}: {}", decoyed.commands[line]));
                if seeds == (seed..seed + 1) {
                    println!("{}", decoyed.describe());
                }
            }
        }
        for (finding, named) in played.harms().map(|it| (it, played.named(it))).filter(|(_, named)| !named.is_empty()) {
            match played.verdict(finding, &named) {
                Some(Verdict::Changes) => changes += 1,
                Some(Verdict::SecondCause) => second_causes += 1,
                None => errors.push(format!("seed {seed} names {named:?} in vain: {:?}", finding.cause)),
            }
        }
        for [event, fault] in named_by_release(seed) {
            let lines = played.lines_behind(fault as usize);
            if played.summary.findings.iter().any(|finding| played.named(finding).is_superset(&lines)) {
                still_named += 1;
                continue;
            }
            match played.summary.findings.iter().find(|finding| finding.event.0 == event) {
                Some(finding) if !played.is_needed(finding, &lines) => retracted += 1,
                Some(finding) if played.named(finding).is_empty() => {
                    errors.push(format!("seed {seed} no longer names {lines:?} for event {event}"));
                }
                // The fault only set the scene for the one that is named, which was checked above.
                Some(_) => indirect += 1,
                None => gone += 1,
            }
        }
    }
    println!(
        "{runs} harmful runs, with {decoys} harmless faults. Without what is named, {changes} harms change, and \
         {second_causes} have a second cause. Of the faults that the release named, {still_named} still \
         are, {retracted} weren't needed, {indirect} gave way to a nearer one, and {gone} have no such finding."
    );
    assert!(errors.is_empty(), "{}", errors.join("\n"));
    assert!(seeds.end - seeds.start < 12 || decoys > runs / 2 && changes > runs / 2 && runs > 0);
}
