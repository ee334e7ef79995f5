//! What goes wrong, what an operator does, and how it is put right again. Each is offered only while the engine would
//! do it, so of a fault and its opposite there is always one.

use crate::explain::{Question, Remedy, explain};
use crate::frame::Frame;
use kafka_lab_model::ids::{BrokerId, Endpoint, MessageKind};
use kafka_lab_model::rules::commit_rule::CommitRule;
use kafka_lab_model::rules::truncation_rule::TruncationRule;
use kafka_lab_sim::command::{Command, ElectionType, Link, Schedule};
use kafka_lab_sim::world::World;

use super::Target;
use super::everyday::{message, one_more_partition, rule};
use super::process::{cuts, lifecycle};
use super::words;
use super::{Action, Kind, knobs};

/// How slow a slow disk is.
const SLOW_DISK_MS: u32 = 400;

/// What can be done to it, before the engine is asked.
pub(super) fn acts(who: Target, frame: &Frame, world: &World) -> Vec<Action> {
    let name = who.name(frame);
    let act = |does: String, commands| Action::on(&name, &does, commands);
    let one = |(does, command): (&str, Command)| act(does.to_owned(), vec![command]);
    let setting = |(does, command)| act(does, vec![command]).of_kind(Kind::Setting);
    match who {
        Target::Machine(at @ Endpoint::Broker(id)) => {
            lifecycle(at).into_iter().chain(at_broker(id, world).into_iter().map(one)).collect()
        }
        Target::Consumer(id) => lifecycle(id.into()),
        Target::Machine(at) => {
            let unclean = knobs::unclean_elections(world).into_iter().map(setting);
            unclean.chain(lifecycle(at)).chain(elections().map(one)).collect()
        }
        Target::Uplink(id) => {
            uplink(id, world).map(|(kind, label, commands)| act(label.into(), commands).of_kind(kind)).into()
        }
        Target::Isr => knobs::min_in_sync(world).map(setting).collect(),
        Target::Knob(knob) => {
            let kind = if knob == crate::frame::picture::Knob::Acks { Kind::Command } else { Kind::Setting };
            knobs::turns(knob, world).into_iter().map(|turn| setting(turn).of_kind(kind)).collect()
        }
        Target::Producer(id) => {
            let end = one((words::END_PROGRAM, Command::Crash { at: id.into(), keep: None }));
            let restarts = knobs::batches(id, world)
                .into_iter()
                .map(|(does, commands)| act(does, commands).of_kind(Kind::Restart));
            let acks = knobs::acks(id, world).map(|(does, command)| act(does, vec![command]));
            [end].into_iter().chain(restarts).chain(acks).collect()
        }
        Target::Link(link) => {
            on_link(link, world).into_iter().map(|(does, command)| act(does, vec![command])).collect()
        }
        Target::Message(id) => {
            let chosen = frame.messages.iter().filter(|message| message.id == id);
            let lose_next = Command::DropNext { kind: id.kind, link: Link { from: id.from, to: id.to } };
            chosen.flat_map(message).chain([one((words::LOSE_NEXT_TOO, lose_next))]).collect()
        }
        Target::Group => super::members::another(world).into_iter().collect(),
        Target::Mark(_) => {
            let helps = explain(world, Question::MarkStands).remedies.into_iter();
            let helps = helps.filter_map(|remedy| match remedy {
                Remedy::Do(command) => Some(act(command.to_string(), vec![command])),
                Remedy::Until(_) => None,
            });
            helps.chain(commit_rules(world).map(|(does, command)| act(does, vec![command]))).collect()
        }
        Target::Topic => {
            let settings = knobs::min_in_sync(world).chain(knobs::unclean_elections(world));
            let rules =
                commit_rules(world).chain(truncation_rules(world)).map(|(does, command)| act(does, vec![command]));
            // A queue only differs from a log once something is read.
            let storage = (!world.consumers.is_empty()).then(|| rule(world));
            settings.map(setting).chain(rules).chain(storage).chain(one_more_partition(world)).collect()
        }
    }
}

fn uplink(broker: BrokerId, world: &World) -> [(Kind, &'static str, Vec<Command>); 2] {
    let controllers = || world.controllers.keys().copied().map(Endpoint::from);
    let links = controllers().map(|to| Link { from: broker.into(), to }).flat_map(|link| [link, link.back()]);
    let broken = links.filter(|link| world.network.cut.contains_key(link));
    let heals = broken.map(|link| Command::Heal { link, both_ways: false });
    [
        (Kind::RestoreUplink, words::HEAL, heals.collect()),
        (Kind::CutUplink, words::CUT.0, cuts(broker.into(), controllers(), world)),
    ]
}

fn elections() -> [(&'static str, Command); 2] {
    [
        (words::ELECT_PREFERRED, Command::Elect(ElectionType::Preferred)),
        (words::ELECT_UNCLEAN, Command::Elect(ElectionType::Unclean)),
    ]
}

fn at_broker(id: BrokerId, world: &World) -> Vec<(&'static str, Command)> {
    let mut acts =
        Vec::from_iter((world.schedule == Schedule::ByHand).then_some((words::FETCH, Command::Fetch { broker: id })));
    let disk = world.default_partition().broker(id).map(|broker| (broker.disk, broker.log.log_end()));
    acts.extend(disk.map(|(disk, _)| {
        let (partition, crash) =
            (world.default_partition().id, Command::Crash { at: id.into(), keep: Some(disk.flushed) });
        // Version 4 has to be told which partition the offset is in.
        (words::LOSE_POWER, if world.infers_topics() { crash.on(partition) } else { crash })
    }));
    let is_slow = disk.is_some_and(|(disk, _)| disk.slow_ms > 0);
    let (does, ms) = if is_slow { (words::FAST_DISK, 0) } else { (words::SLOW_DISK, SLOW_DISK_MS) };
    acts.extend([(words::FENCE, Command::Fence { broker: id }), (does, Command::SlowDisk { broker: id, ms })]);
    acts.extend(replicas_with_or_without(id, world).map(|replicas| {
        let does = if replicas.contains(&id) { words::ADD_REPLICA } else { words::REMOVE_REPLICA };
        (does, Command::Reassign { replicas })
    }));
    if disk.is_some_and(|(disk, log_end)| disk.flushed < log_end) {
        acts.push((words::SYNC, Command::Sync { broker: id }));
    }
    if world.schedule == Schedule::ByHand {
        acts.extend([
            (words::LEARN, Command::Learn { broker: id }),
            (words::HEARTBEAT, Command::Heartbeat { broker: id }),
            (words::REGISTER, Command::Register { broker: id }),
            (words::CHECK_ISR, Command::CheckIsr { broker: id }),
        ]);
    }
    acts
}

/// The replicas with one at this broker too, or without the one that it has.
fn replicas_with_or_without(id: BrokerId, world: &World) -> Option<Vec<BrokerId>> {
    let mut replicas = world.default_partition().active_controller()?.known.partition.replicas.clone();
    let before = replicas.len();
    replicas.retain(|replica| *replica != id);
    if replicas.len() == before {
        replicas.push(id);
    }
    Some(replicas).filter(|replicas| !replicas.is_empty())
}

/// Both directions of a link, and both at once.
fn on_link(link: Link, world: &World) -> Vec<(String, Command)> {
    let network = &world.network;
    let (there, back) = (network.cut.contains_key(&link), network.cut.contains_key(&link.back()));
    let mut acts = Vec::new();
    if there == back {
        let both_ways = true;
        acts.push(if there {
            (words::HEAL_BOTH.to_owned(), Command::Heal { link, both_ways })
        } else {
            (words::CUT_BOTH.to_owned(), Command::Cut { link, both_ways })
        });
    }
    for (link, is_cut) in [(link, there), (link.back(), back)] {
        let way = format!("{}\u{2192}{}", link.from, link.to);
        acts.push(if is_cut {
            (format!("{} {way}", words::HEAL), Command::Heal { link, both_ways: false })
        } else {
            (format!("{} {way} ({})", words::CUT.0, words::CUT.1), Command::Cut { link, both_ways: false })
        });
        acts.push(match network.held.contains_key(&link) {
            true => (format!("{} {way}", words::RELEASE), Command::Release { link }),
            false => (format!("{} {way} ({})", words::HOLD.0, words::HOLD.1), Command::Hold { link }),
        });
        if let Some((kind, loses)) = copies_by(link, world) {
            acts.push((format!("{loses} {way}"), Command::DropNext { kind, link }));
        }
    }
    acts
}

/// What is sent this way while a follower copies its leader's log, and the words for losing one.
fn copies_by(link: Link, world: &World) -> Option<(MessageKind, &'static str)> {
    let leader = world.default_partition().leader().map(|(leader, _)| Endpoint::Broker(leader.id))?;
    match (link.from, link.to) {
        (Endpoint::Broker(_), to) if to == leader => Some((MessageKind::Fetch, words::LOSE_FETCH)),
        (from, Endpoint::Broker(_)) if from == leader => Some((MessageKind::FetchResponse, words::LOSE_FETCH_REPLY)),
        _ => None,
    }
}

fn commit_rules(world: &World) -> impl Iterator<Item = (String, Command)> {
    let others = CommitRule::ALL.into_iter().filter(|rule| *rule != world.topic.commit_rule);
    others.map(|rule| (format!("{} {}", words::COMMIT_RULE, rule.word()), Command::CommitRule(rule)))
}

fn truncation_rules(world: &World) -> impl Iterator<Item = (String, Command)> {
    let others = TruncationRule::ALL.into_iter().filter(|rule| *rule != world.topic.truncation_rule);
    others.map(|rule| (format!("{} {}", words::TRUNCATION_RULE, rule.word()), Command::TruncationRule(rule)))
}
