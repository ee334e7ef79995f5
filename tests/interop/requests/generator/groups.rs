//! Members of both group protocols.
//!
//! A real coordinator walks its members in the order of their random ids. So a classic group has at most two, and a
//! classic member shares no topic with a member of the consumer protocol.

use super::super::session::{PATIENCE_MS, Ticket};
use super::super::target::Reply;
use super::*;
use consumer_group_heartbeat_request::TopicPartitions;
use kafka_protocol::protocol::StrBytes;

pub(super) const CLASSIC_STEPS: &[Step] = &[
    |it| it.take_turn(it.pick(&[0, 1])),
    |it| it.take_turn(it.pick(&[0, 1])),
    |it| it.take_turn(it.pick(&[0, 1])),
    |it| it.take_turn(it.pick(&[0, 1, 2])),
    |it| it.take_turn(it.pick(&[0, 1, 2])),
    |it| it.join(it.below(3)),
    |it| it.sync(it.below(3)),
    |it| it.leave(it.below(3)),
    |it| it.commit(),
    |it| it.describe_member_group(it.below(3)),
];

pub(super) const CONSUMER_STEPS: &[Step] = &[
    |it| it.consumer_heartbeat(it.pick(&[3, 4])),
    |it| it.consumer_heartbeat(it.pick(&[3, 4])),
    |it| it.consumer_heartbeat(it.pick(&[3, 4])),
    |it| it.consumer_heartbeat(it.pick(&[3, 4, 5])),
    |it| it.consumer_heartbeat(5),
    |it| it.take_turn(2),
    |it| it.commit(),
    |it| it.fetch_offsets(),
    |it| it.describe_member_group(it.pick(&[3, 5])),
];

const SESSION_MS: i32 = 1_800_000;
const REBALANCE_MS: i32 = 600_000;
/// `group.initial.rebalance.delay.ms` and `group.consumer.assignment.interval.ms`, which are 0 in the real broker.
const INITIAL_DELAY_MS: u32 = 3_000;
const ASSIGNMENT_INTERVAL_MS: u32 = 1_000;

#[derive(Clone, Copy, Default, PartialEq)]
enum Next {
    #[default]
    Join,
    Sync,
    Heartbeat,
}

#[derive(Default)]
pub(super) struct Member {
    group: &'static str,
    client: String,
    id: StrBytes,
    instance: Option<StrBytes>,
    generation: i32,
    next: Next,
    /// The `JoinGroup` or `SyncGroup` that it waits for.
    waiting: Option<(Next, Ticket)>,
    /// The members that it assigns partitions to, if it is the leader.
    followers: Vec<StrBytes>,
    owned: Vec<TopicPartitions>,
}

impl Member {
    /// The first three use the classic protocol.
    pub(super) fn all() -> Vec<Member> {
        let groups = ["classic", "classic", "mixed", "modern", "modern", "mixed"].into_iter().enumerate();
        groups.map(|(index, group)| Member { group, client: format!("member{index}"), ..Member::default() }).collect()
    }

    pub(super) fn has_joined(&self) -> bool {
        self.generation > 0
    }

    fn reset(&mut self) {
        let (client, waiting) = (self.client.clone(), self.waiting);
        *self = Member { group: self.group, client, waiting, ..Member::default() };
    }
}

/// Version 0 of a subscription to one topic, or of an assignment of one of its partitions.
fn payload(topic: &str, partition: Option<u8>) -> bytes::Bytes {
    let partitions = partition.map_or(Vec::new(), |index| vec![0, 0, 0, 1, 0, 0, 0, index]);
    [&[0, 0, 0, 0, 0, 1, 0, topic.len() as u8], topic.as_bytes(), &partitions, &[255; 4]].concat().into()
}

impl Generator<'_> {
    /// What a member calls itself, which is sometimes wrong.
    pub(super) fn member_identity(&self, index: usize) -> (GroupId, StrBytes, Option<StrBytes>, i32) {
        let Member { group, ref id, ref instance, generation, .. } = self.members[index];
        let mistakes = [
            (self.group(), text("nobody"), None, generation),
            (group, text("nobody"), instance.clone(), generation),
            (group, id.clone(), Some(text("unknown")), generation),
            (group, id.clone(), instance.clone(), generation - 1),
            (group, id.clone(), instance.clone(), generation + 1),
        ];
        let usual = (group, id.clone(), instance.clone(), generation);
        let (group, id, instance, generation) =
            self.pick(&[self.mostly(usual.clone(), &mistakes), self.mostly(usual, &mistakes)]);
        (text(group), id, instance, generation)
    }

    fn take_turn(&mut self, index: usize) -> Outcome<()> {
        match self.members[index].next {
            Next::Join => self.join(index),
            Next::Sync => self.sync(index),
            Next::Heartbeat => self.heartbeat(index),
        }
    }

    pub(super) fn classic_state(&mut self, group: &str) -> Outcome<StrBytes> {
        Ok(self.probe(&message!(DescribeGroupsRequest { groups: vec![text(group)] }))?.groups.remove(0).group_state)
    }

    fn is_empty_consumer_group(&mut self, group: &str) -> Outcome<bool> {
        let described = self.probe(&message!(ConsumerGroupDescribeRequest { group_ids: vec![text(group)] }))?;
        Ok(described.groups[0].group_state.as_str() == "Empty")
    }

    fn join(&mut self, index: usize) -> Outcome<()> {
        use join_group_request::JoinGroupRequestProtocol as Protocol;
        if self.members[index].waiting.is_some() {
            return self.heartbeat(index);
        }
        // Kafka would lose the group, without writing that down.
        if !self.members[index].id.is_empty() && self.is_empty_consumer_group(self.members[index].group)? {
            self.members[index].reset();
        }
        let (is_static, restarts) = (self.chance(30), self.chance(25));
        let member = &mut self.members[index];
        if member.id.is_empty() && member.instance.is_none() && is_static {
            member.instance = Some(text(&format!("static-{}", member.client)));
        }
        let id = if member.instance.is_some() && restarts { StrBytes::new() } else { member.id.clone() };
        let Member { group, ref instance, ref client, .. } = self.members[index];
        let names = self.mostly::<&[&str]>(&["range"], &[&[], &["sticky"], &["range", "sticky"], &["sticky", "range"]]);
        let metadata = payload(if index == 2 { "b" } else { self.mostly("a", &["b"]) }, None);
        let (group, member_id) =
            self.mostly((group, id), &[("", text("")), (self.pick(&["classic", "simple", "none"]), text("nobody"))]);
        let request = message!(JoinGroupRequest {
            group_id: text(group),
            member_id,
            group_instance_id: instance.clone(),
            session_timeout_ms: self.mostly(SESSION_MS, &[0, 5_999, SESSION_MS + 1]),
            rebalance_timeout_ms: REBALANCE_MS,
            protocol_type: text(self.mostly("consumer", &["connect", ""])),
            protocols: names
                .iter()
                .map(|it| message!(Protocol { name: text(it), metadata: metadata.clone() }))
                .collect(),
        });
        let client = client.clone();
        self.target.skip(ASSIGNMENT_INTERVAL_MS);
        let ticket = self.start(&client, &request, 0..=9)?;
        self.members[index].waiting = Some((Next::Join, ticket));
        if index < 2 || !self.members[5].has_joined() {
            self.target.skip(INITIAL_DELAY_MS);
        }
        self.collect_response(index, 400)
    }

    fn sync(&mut self, index: usize) -> Outcome<()> {
        use sync_group_request::SyncGroupRequestAssignment as Assignment;
        if self.members[index].waiting.is_some() {
            return self.heartbeat(index);
        }
        let (group_id, member_id, group_instance_id, generation_id) = self.member_identity(index);
        let assignments = (0..).zip(&self.members[index].followers).map(|(partition, id)| {
            let assignment = payload(if index == 2 { "b" } else { "a" }, Some(partition));
            message!(Assignment { member_id: id.clone(), assignment })
        });
        let request = message!(SyncGroupRequest {
            group_id,
            member_id,
            group_instance_id,
            generation_id,
            protocol_type: self.mostly(Some("consumer"), &[None, Some("connect")]).map(text),
            protocol_name: self.mostly(Some("range"), &[None, Some("sticky")]).map(text),
            assignments: assignments.take(self.mostly(2, &[0, 1])).collect(),
        });
        let client = self.members[index].client.clone();
        let ticket = self.start(&client, &request, 0..=5)?;
        self.members[index].waiting = Some((Next::Sync, ticket));
        self.collect_response(index, 400)
    }

    /// Reads the response that a member waits for, unless its group is in the state that holds it back.
    fn collect_response(&mut self, index: usize, wait_ms: u32) -> Outcome<()> {
        let Member { group, waiting: Some((kind, ticket)), ref client, .. } = self.members[index] else {
            return Ok(());
        };
        let client = client.clone();
        let mut reply = self.target.receive(&client, wait_ms)?;
        if matches!(reply, Reply::Pending) {
            let state = if kind == Next::Join { "PreparingRebalance" } else { "CompletingRebalance" };
            let is_held = self.classic_state(group)?.as_str() == state;
            reply = self.target.receive(&client, if is_held { wait_ms } else { PATIENCE_MS / 10 })?;
            if is_held && matches!(reply, Reply::Pending) {
                return Ok(());
            }
        }
        self.members[index].waiting = None;
        if kind == Next::Sync {
            let is_done = self.finish::<SyncGroupRequest>(&client, ticket, reply)?.is_some_and(|it| it.error_code == 0);
            self.members[index].next = if is_done { Next::Heartbeat } else { Next::Join };
        } else if let Some(joined) = self.finish::<JoinGroupRequest>(&client, ticket, reply)? {
            let member = &mut self.members[index];
            match joined.error_code {
                0 => {
                    (member.id, member.generation, member.next) = (joined.member_id, joined.generation_id, Next::Sync);
                    member.followers = joined.members.into_iter().map(|it| it.member_id).collect();
                    member.followers.sort_by_key(|id| id.trim_start_matches("static-").to_owned());
                }
                79 => member.id = joined.member_id,
                25 if joined.member_id == member.id => member.reset(),
                _ => {}
            }
        }
        Ok(())
    }

    pub(super) fn collect_late_responses(&mut self) -> Outcome<()> {
        (0..self.members.len()).try_for_each(|index| self.collect_response(index, 10))
    }

    fn heartbeat(&mut self, index: usize) -> Outcome<()> {
        let (group_id, member_id, group_instance_id, generation_id) = self.member_identity(index);
        let response =
            self.call(&message!(HeartbeatRequest { group_id, member_id, group_instance_id, generation_id }))?;
        if response.is_some_and(|it| it.error_code != 0) {
            self.members[index].next = Next::Join;
        }
        Ok(())
    }

    fn leave(&mut self, index: usize) -> Outcome<()> {
        use leave_group_request::MemberIdentity;
        let (group_id, id, group_instance_id, _) = self.member_identity(index);
        let has_left = if group_instance_id.is_none() && self.chance(40) {
            let request = message!(LeaveGroupRequest { group_id, member_id: id });
            self.call_in(0..=2, &request)?.is_some_and(|it| it.error_code == 0)
        } else {
            let member_id = if group_instance_id.is_some() && self.chance(50) { StrBytes::new() } else { id };
            let own = message!(MemberIdentity { member_id, group_instance_id });
            let other = message!(MemberIdentity { member_id: text("nobody") });
            let members = self.mostly(vec![own.clone()], &[vec![], vec![own.clone(), other.clone()], vec![other, own]]);
            let response = self.call_in(3..=5, &message!(LeaveGroupRequest { group_id, members }))?;
            response.is_some_and(|it| it.members.iter().any(|it| it.error_code == 0))
        };
        if has_left {
            self.members[index].reset();
        }
        Ok(())
    }

    fn describe_member_group(&mut self, index: usize) -> Outcome<()> {
        let groups = vec![text(self.members[index].group)];
        if index < 3 {
            self.read(&message!(DescribeGroupsRequest { groups }))
        } else {
            self.read(&message!(ConsumerGroupDescribeRequest { group_ids: groups }))
        }
    }

    fn consumer_heartbeat(&mut self, index: usize) -> Outcome<()> {
        let is_static = self.chance(30);
        let member = &mut self.members[index];
        if member.id.is_empty() {
            member.id = text(&member.client);
            member.instance = is_static.then(|| text(&format!("static-{}", member.client)));
        }
        let (mut group_id, mut member_id, mut instance_id, epoch) = self.member_identity(index);
        let (member, member_epoch) = (&self.members[index], self.mostly(epoch, &[0, -1, -1, -2, -2, -3]));
        let (joins, is_full) = (member_epoch == 0, member_epoch == 0 || self.chance(20));
        // With epoch 0, a wrong name would add a member that the sequence doesn't know.
        if joins {
            (member_id, instance_id) = (member.id.clone(), self.mostly(member.instance.clone(), &[Some(text(" "))]));
            group_id = text(self.mostly(member.group, &["", " "]));
        }
        let topics = self.pick::<&[&str]>(&[&["a"], &["a"], &["a"], &["a"], &["a", "none"], &["none"]]);
        let owned = if joins { Vec::new() } else { member.owned.clone() };
        let request = message!(ConsumerGroupHeartbeatRequest {
            group_id,
            member_id,
            member_epoch,
            instance_id,
            rack_id: self.mostly(None, &[Some(""), Some("east")]).map(text),
            rebalance_timeout_ms: if is_full && self.chance(95) { REBALANCE_MS } else { -1 },
            subscribed_topic_names: (is_full && self.chance(95)).then(|| topics.iter().map(|it| text(it)).collect()),
            subscribed_topic_regex: self.mostly(None, &[None, Some("(")]).map(text),
            server_assignor: self.mostly(None, &[Some("uniform"), Some("range"), Some("none")]).map(text),
            topic_partitions: self.chance(if joins { 95 } else { 75 }).then_some(owned),
        });
        let client = member.client.clone();
        self.target.skip(ASSIGNMENT_INTERVAL_MS);
        let ticket = self.start(&client, &request, 0..=1)?;
        let reply = self.target.receive(&client, PATIENCE_MS)?;
        let Some(update) = self.finish::<ConsumerGroupHeartbeatRequest>(&client, ticket, reply)? else { return Ok(()) };
        let member = &mut self.members[index];
        match (update.error_code, update.member_epoch) {
            (0, -1) => member.reset(),
            (0, epoch) => member.generation = epoch.max(0),
            _ => {}
        }
        if let Some(assignment) = update.assignment.filter(|_| update.error_code == 0) {
            let owned = assignment.topic_partitions.into_iter();
            member.owned = owned
                .map(|it| message!(TopicPartitions { topic_id: it.topic_id, partitions: it.partitions }))
                .collect();
        }
        Ok(())
    }

    pub(super) fn remove_consumers(&mut self) -> Outcome<()> {
        for index in 3..self.members.len() {
            let Member { group, ref id, .. } = self.members[index];
            if !id.is_empty() {
                let (group_id, member_id) = (text(group), id.clone());
                self.read(&message!(ConsumerGroupHeartbeatRequest { group_id, member_id, member_epoch: -1 }))?;
                self.members[index].reset();
            }
        }
        Ok(())
    }
}
