//! A member by the classic protocol. It lets go of everything before it joins again, or keeps what it has until it is
//! told what to give up (KIP-429).

use super::{Act, FatalGroupError, Member, Step};
use crate::assignors::{self, Assignor, Partition, Topic};
use crate::groups::classic::{Answer, GroupError, JoinRequest, Joined, MemberProtocol};
use crate::groups::{Assignment, GroupRequest, GroupTopics, MemberMetadata, Subscription};
use crate::ids::{PartitionId, Tick, TopicName};
use crate::pairs::InOrder;
use std::collections::{BTreeMap, BTreeSet};

impl Member {
    /// It joins, for the first time or again (`onJoinPrepare`).
    pub(super) fn join(&mut self) -> Vec<Act> {
        let mut acts = Vec::new();
        let is_out = self.epoch <= 0;
        let lets_go = is_out || !self.settings.strategies.are_cooperative();
        if lets_go && !self.owned.is_empty() {
            let owned = std::mem::take(&mut self.owned);
            self.had = (owned.clone(), self.epoch);
            acts.push(if is_out { Act::Lose(owned) } else { Act::Revoke(owned) });
        }
        (self.step, self.rejoins, self.beats) = (Step::Joining, false, false);
        acts.push(Act::Ask(GroupRequest::Join(self.join_request())));
        acts
    }

    fn join_request(&self) -> JoinRequest {
        let protocol = |assignor: Assignor| {
            let (owned, generation) = match assignor {
                Assignor::Sticky => (&self.had.0, self.had.1),
                _ => (&self.owned, self.who().generation),
            };
            let owned = owned.iter().copied().collect();
            let metadata = MemberMetadata::Subscription(Subscription { topics: self.topics(), owned, generation });
            MemberProtocol { name: assignor.name().to_owned(), metadata }
        };
        JoinRequest {
            member: self.id.clone(),
            instance: self.instance(),
            client: self.client_id.clone(),
            session_ms: self.settings.session_ms.into(),
            rebalance_ms: self.settings.max_poll_interval_ms.into(),
            protocol_type: "consumer".to_owned(),
            protocols: self.settings.strategies.all().map(protocol).collect(),
            comes_again: true,
        }
    }

    /// The answer to a join or a sync.
    pub(super) fn hear(&mut self, answer: &Answer, topics: &GroupTopics, now: Tick) -> Vec<Act> {
        match answer {
            Answer::Joined(joined) if self.step == Step::Joining => self.sync(joined, topics),
            Answer::Synced { assignment, .. } if self.step == Step::Syncing => self.take(assignment, now),
            Answer::Joined(_) | Answer::Synced { .. } => Vec::new(),
            Answer::Refused { error, member } => self.refused(*error, member.as_deref(), now),
        }
    }

    /// Before it assigns, the leader fetches the topics that are new to it (`updateGroupSubscription`).
    pub(crate) fn look_up_group_topics(&mut self, joined: &Joined, current: &GroupTopics) {
        for topic in group_topics(joined) {
            if let Some(partitions) = current.get(&topic) {
                self.heard.entry(topic).or_insert(*partitions);
            }
        }
    }

    /// The round is over. The leader says who gets what (`onLeaderElected`), and all ask for their part.
    fn sync(&mut self, joined: &Joined, topics: &GroupTopics) -> Vec<Act> {
        (self.id, self.epoch, self.step) = (joined.member.clone(), joined.generation, Step::Syncing);
        let leads = joined.leader == joined.member;
        self.heard.clone_from(topics);
        self.assigned_for = leads
            .then(|| group_topics(joined).map(|topic| (topic, topics.get(&topic).copied().unwrap_or(0))).in_order());
        let assignments = if leads && !joined.skips_assignment { assign(joined, topics) } else { BTreeMap::new() };
        vec![Act::Ask(GroupRequest::Sync { who: self.who(), assignments })]
    }

    /// Its part has come (`onJoinComplete`). Who had to give something up joins again at once, so that others get it.
    fn take(&mut self, assignment: &Assignment, now: Tick) -> Vec<Act> {
        let given: BTreeSet<PartitionId> = assignment.partitions().into_iter().in_order();
        let revoked: BTreeSet<PartitionId> = self.owned.difference(&given).copied().in_order();
        let added: BTreeSet<PartitionId> = given.difference(&self.owned).copied().in_order();
        (self.step, self.owned, self.beats) = (Step::Member, given, false);
        (self.group_metadata, self.session_started) = (self.who(), now);
        self.next = now.plus_ms(self.settings.heartbeat_ms.into());
        self.rejoins = !revoked.is_empty() || self.misses_partitions();
        let revoke = (!revoked.is_empty()).then_some(Act::Revoke(revoked));
        let assign = (!added.is_empty()).then_some(Act::Assign(added));
        revoke.into_iter().chain(assign).collect()
    }

    /// The answer to a heartbeat.
    pub(super) fn heartbeat_heard(&mut self, answer: Result<(), GroupError>, now: Tick) -> Vec<Act> {
        (self.beats, self.session_started) = (false, now);
        match answer {
            Err(error) if self.step == Step::Member => self.refused(error, None, now),
            _ => Vec::new(),
        }
    }

    fn refused(&mut self, error: GroupError, id: Option<&str>, now: Tick) -> Vec<Act> {
        match error {
            GroupError::MemberIdRequired => {
                self.id = id.unwrap_or_default().to_owned();
                vec![Act::Ask(GroupRequest::Join(self.join_request()))]
            }
            GroupError::RebalanceInProgress => {
                (self.step, self.rejoins) = (Step::Member, true);
                Vec::new()
            }
            GroupError::UnknownMemberId => {
                self.id.clear();
                self.fall_out(now);
                Vec::new()
            }
            GroupError::IllegalGeneration => {
                self.fall_out(now);
                Vec::new()
            }
            GroupError::FencedInstanceId => self.give_up(FatalGroupError::FencedInstanceId),
            GroupError::InconsistentGroupProtocol | GroupError::NonEmptyGroup => {
                self.give_up(FatalGroupError::InconsistentGroupProtocol)
            }
        }
    }

    /// A commit was refused: its group has gone on without it.
    pub fn commit_refused(&mut self, error: GroupError, now: Tick) -> Vec<Act> {
        if self.is_classic() && self.step == Step::Member { self.refused(error, None, now) } else { Vec::new() }
    }
}

/// The topics that the members subscribe to, with repeats. Only the leader is told them.
fn group_topics(joined: &Joined) -> impl Iterator<Item = TopicName> {
    joined.members.iter().filter_map(|(_, _, metadata)| metadata.subscription()).flat_map(|read| read.topics)
}

/// Who gets what, by member id.
fn assign(joined: &Joined, topics: &GroupTopics) -> BTreeMap<String, Assignment> {
    let said: Vec<Subscription> =
        joined.members.iter().map(|(_, _, metadata)| metadata.subscription().unwrap_or_default()).collect();
    let names: BTreeSet<TopicName> = said.iter().flat_map(|said| said.topics.iter().copied()).in_order();
    let names: Vec<TopicName> = names.into_iter().filter(|name| topics.contains_key(name)).collect();
    let number = |name: TopicName| names.iter().position(|other| *other == name);
    let partition = |at: &PartitionId| Some(Partition { topic: number(at.topic)?, index: at.index.into() });
    let topic = |name: &TopicName| Topic {
        name: name.to_string(),
        racks: vec![BTreeSet::new(); topics.get(name).copied().unwrap_or(0).into()],
    };
    let member =
        |((id, instance, _), said): (&(String, Option<String>, MemberMetadata), &Subscription)| assignors::Member {
            id: id.clone(),
            instance: instance.clone(),
            rack: None,
            topics: said.topics.iter().filter_map(|topic| number(*topic)).collect(),
            owned: said.owned.iter().filter_map(partition).collect(),
            generation: said.generation,
        };
    let members = joined.members.iter().zip(&said).map(member).collect();
    let group = assignors::Group { topics: names.iter().map(topic).collect(), members };
    let assignor = Assignor::of_client(&joined.protocol).unwrap_or(Assignor::Range);
    let given = assignors::assign(assignor, &group).map(|assignment| assignment.of).unwrap_or_default();
    let named = |partition: Partition| {
        Some(PartitionId { topic: *names.get(partition.topic)?, index: partition.index.try_into().ok()? })
    };
    let each = group.members.into_iter().zip(given);
    each.map(|(member, partitions)| {
        (member.id, Assignment::Partitions(partitions.into_iter().filter_map(named).collect()))
    })
    .in_order()
}
