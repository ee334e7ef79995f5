//! Rolling restarts of a group, with or without new settings.

use crate::cluster::RebalanceProtocol;
use crate::command::{ConsumerSettings, GroupProtocol, Membership, Strategies};
use crate::world::{Consumer, Process, World};
use kafka_lab_model::assignors::Assignor;

use super::clients::start_consumer;
use super::{Row, action, choice, row, words};

pub(super) fn rolling_deploys(world: &World, members: &[&Consumer]) -> Vec<Row> {
    let running = || members.iter().filter(|member| member.process() == Process::Up && !member.settings.assigned);
    let deploy = |change: &dyn Fn(ConsumerSettings) -> ConsumerSettings| {
        let restart = |it: &&Consumer| {
            format!("close {}\nwait 2s\n{}", it.id, start_consumer(world, it.id, it, change(it.settings)))
        };
        running().map(restart).collect::<Vec<_>>().join("\nwait 8s\n")
    };
    let protocol = |protocol| {
        let is_current = running().all(|it| it.settings.member.map(RebalanceProtocol::of) == Some(protocol));
        choice(
            protocol,
            is_current,
            deploy(&|it| ConsumerSettings { member: it.member.map(|it| with_protocol(it, protocol)), ..it }),
        )
    };
    let isolation = |(label, reads_committed)| {
        let is_current = running().all(|it| it.settings.reads_committed == reads_committed);
        choice(label, is_current, deploy(&|it| ConsumerSettings { reads_committed, ..it }))
    };
    vec![
        row("", [action(words::ROLLING_RESTART, deploy(&|it| it))]).with_note(words::ROLLING_NOTE),
        row(words::PROTOCOL, RebalanceProtocol::ALL.map(protocol)),
        row(words::ISOLATION, [("read_uncommitted", false), ("read_committed", true)].map(isolation)),
    ]
}

/// Each protocol rejects some of the other's settings, so those return to their defaults.
fn with_protocol(member: Membership, protocol: RebalanceProtocol) -> Membership {
    let Membership { is_static, instance_id, client_id, every_topic, max_poll_interval_ms, .. } = member;
    let plain = Membership {
        is_static,
        instance_id,
        client_id,
        every_topic,
        max_poll_interval_ms,
        ..Membership::of(member.group)
    };
    let classic = if member.protocol == GroupProtocol::Classic { member } else { plain };
    match protocol {
        // The default list includes the cooperative assignor, so old and new members have one in common.
        RebalanceProtocol::Eager => Membership { strategies: plain.strategies, ..classic },
        RebalanceProtocol::Cooperative => {
            Membership { strategies: Strategies { first: Assignor::CooperativeSticky, second: None }, ..classic }
        }
        RebalanceProtocol::Consumer => Membership { protocol: GroupProtocol::Consumer, ..plain },
    }
}
