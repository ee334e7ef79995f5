//! What happens to machines, metadata and roles, as sentences.

use super::names::{
    broker, brokers, endpoint, high_watermark, list_of, offset, offsets, partition_name, route, subject,
};
use super::time::duration;
use super::{Noun, Sentence, Span, Term};
use crate::command::LogChange;
use crate::event::{
    BrokerEvent, ClientEvent, ClusterEvent, ConsumerEvent, ControllerEvent, EventKind, LogEvent, NetworkEvent,
    ProcessEvent, ReplicaEvent,
};
use crate::ids::{Endpoint, LeaderEpoch, Offset, PartitionId};
use crate::rules::commit_rule::CommitRule;
use crate::rules::election::Registration;
use crate::rules::truncation::TruncationPoint;
use crate::rules::truncation_rule::TruncationRule;
use crate::world::{MetadataRecord, MetadataWants};

fn in_epoch(epoch: LeaderEpoch) -> Span {
    Span::Noun(Noun::Aside(Term::LeaderEpoch), format!(" in epoch {epoch}"))
}

/// What happened, if it is of this kind.
pub(super) fn in_cluster(kind: &EventKind) -> Option<Sentence> {
    at_machines(kind).or_else(|| at_links(kind)).or_else(|| in_metadata(kind)).or_else(|| in_roles(kind))
}

fn at_machines(kind: &EventKind) -> Option<Sentence> {
    Some(match kind {
        EventKind::Process(ProcessEvent::Crashed { at: at @ Endpoint::Consumer(_), .. }) => {
            subject(*at).say(" crashes.")
        }
        EventKind::Process(ProcessEvent::Crashed { at, lost_power: false, .. }) => {
            subject(*at).say(" crashes. Its process is gone, but the operating system still has the data it wrote.")
        }
        EventKind::Process(ProcessEvent::Crashed { at, log_end: Offset::ZERO, lost_power: true }) => {
            subject(*at).say(" loses power. No record was on its disk, so its log is now empty.")
        }
        EventKind::Process(ProcessEvent::Crashed { at, log_end, lost_power: true }) => subject(*at)
            .say(" loses power. Only what was on its disk is left, so its log now ends at offset ")
            .span(offset(*log_end))
            .say("."),
        EventKind::Process(ProcessEvent::Stopped { broker: id }) => {
            subject(*id).say(" writes everything to disk and stops.")
        }
        EventKind::Process(ProcessEvent::Started { at: at @ Endpoint::Producer(_) }) => {
            subject(*at).say("'s program starts again.")
        }
        EventKind::Process(ProcessEvent::Started { at }) => subject(*at).say(" starts."),
        EventKind::Process(ProcessEvent::Froze { at }) => subject(*at).say(" freezes. Its connections stay open."),
        EventKind::Process(ProcessEvent::Thawed { at }) => subject(*at).say(" resumes."),
        EventKind::Process(ProcessEvent::StopAsked { broker: id }) => {
            subject(*id).say(" wants to stop, and asks the controller for permission.")
        }
        EventKind::Broker(BrokerEvent::DiskWiped { broker: id }) => subject(*id).say("'s disk is wiped."),
        EventKind::Log(LogEvent::ReplicaDeleted { broker: id }) => {
            subject(*id).say(" is no longer a replica, and deletes its copy.")
        }
        EventKind::Broker(BrokerEvent::DiskSlowed { broker: id, ms: 0 }) => {
            subject(*id).say(" writes at its usual speed again.")
        }
        EventKind::Broker(BrokerEvent::DiskSlowed { broker: id, ms }) => {
            subject(*id).say(" has a slow disk. Each write takes ").noun(Noun::Data, duration(i64::from(*ms))).say(".")
        }
        EventKind::Log(LogEvent::Flushed { broker: id, to }) => {
            subject(*id).say(" has everything before offset ").span(offset(*to)).say(" on its disk.")
        }
        EventKind::Log(LogEvent::MarkCheckpointed { broker: id, to }) => {
            subject(*id).say(" saves its ").span(high_watermark()).say(", ").span(offset(*to)).say(", to disk.")
        }
        EventKind::Broker(BrokerEvent::ClockSet { broker: id, ahead_ms: 0 }) => {
            subject(*id).say("'s clock is correct again.")
        }
        EventKind::Broker(BrokerEvent::ClockSet { broker: id, ahead_ms }) => subject(*id)
            .say("'s clock is ")
            .noun(Noun::Data, duration(ahead_ms.saturating_abs()))
            .say(if *ahead_ms < 0 { " behind." } else { " ahead." }),
        EventKind::Broker(BrokerEvent::DutiesPlanned { broker: id, next_isr_check, .. }) => subject(*id)
            .say(" runs its periodic checks. The next check for lagging replicas is at ")
            .noun(Noun::Data, duration(next_isr_check.0))
            .say("."),
        EventKind::Network(NetworkEvent::AskLater { request, until: Some(until) }) => {
            subject(request.from).say(" will retry at ").noun(Noun::Data, duration(until.0)).say(".")
        }
        EventKind::Network(NetworkEvent::AskLater { request, until: None }) => {
            subject(request.from).say(" waits for new metadata before it retries.")
        }
        _ => return None,
    })
}

fn at_links(kind: &EventKind) -> Option<Sentence> {
    let say = Sentence::new();
    Some(match kind {
        EventKind::Network(NetworkEvent::LinkCut { link }) => say
            .say("from now on, no message from ")
            .span(endpoint(link.from))
            .say(" reaches ")
            .span(endpoint(link.to))
            .say("."),
        EventKind::Network(NetworkEvent::LinkHealed { link }) => say
            .say("messages from ")
            .span(endpoint(link.from))
            .say(" get through to ")
            .span(endpoint(link.to))
            .say(" again."),
        EventKind::Network(NetworkEvent::NextWillBeLost { kind, link }) => say
            .say("the next ")
            .noun(Noun::Data, kind.word())
            .say(" from ")
            .then(route(link.from, link.to))
            .say(" will be lost."),
        EventKind::Cluster(ClusterEvent::CommitRuleSet(rule)) => say.say(match rule {
            CommitRule::LeaderOnly => "a record now counts as committed once the leader has it.",
            CommitRule::Majority => "a record now counts as committed once a majority of the replicas have it.",
            CommitRule::InSyncReplicas => "a record now counts as committed once every in-sync replica has it.",
            CommitRule::AllReplicas => "a record now counts as committed once every replica has it.",
        }),
        EventKind::Cluster(ClusterEvent::TruncationRuleSet(rule)) => say.say(match rule {
            TruncationRule::ToHighWatermark => {
                "from now on, a replica with a new leader first truncates its log at its own high watermark."
            }
            TruncationRule::Kip101 => {
                "from now on, a replica with a new leader first asks where its last epoch ended (KIP-101)."
            }
            TruncationRule::Kip279 => "from now on, the leader's reply also says which epoch it refers to (KIP-279).",
            TruncationRule::Kip320 => "from now on, every fetch includes the leader epoch (KIP-320).",
        }),
        EventKind::Client(ClientEvent::LeaderLearnt { client, leader: Some(leader), epoch }) => {
            subject(*client).say(" learns that ").span(broker(*leader)).say(" leads").span(in_epoch(*epoch)).say(".")
        }
        EventKind::Client(ClientEvent::LeaderLearnt { client, leader: None, .. }) => {
            subject(*client).say(" learns that there is no leader.")
        }
        EventKind::Client(ClientEvent::LeaderDoubted { client }) => subject(*client).say(" asks who the leader is."),
        EventKind::Consumer(consumer, ConsumerEvent::PositionValidated) => {
            subject(*consumer).say(" learns that everything it has read is in the new leader's log.")
        }
        EventKind::Consumer(consumer, ConsumerEvent::TruncationDetected { from, to }) => subject(*consumer)
            .say(" has read ")
            .say(offsets(*to, from.plus(-1)))
            .say(", but that data isn't in the new leader's log. The consumer goes back to offset ")
            .span(offset(*to))
            .say("."),
        _ => return None,
    })
}

fn in_metadata(kind: &EventKind) -> Option<Sentence> {
    Some(match kind {
        EventKind::Controller(ControllerEvent::MetadataAppended { controller, record, .. }) => {
            let controller = subject(*controller);
            match &**record {
                MetadataRecord::BrokerRegistrationChange { broker: id, fenced: true, shutting_down: false } => {
                    let writes = Noun::Aside(Term::MetadataLog);
                    controller.say(" fences ").span(broker(*id)).noun(writes, ", and writes that to its log").say(".")
                }
                MetadataRecord::PartitionChange {
                    partition: Registration { leader: Some(leader), leader_epoch, isr, .. },
                    elected: Some(_),
                } => {
                    let makes = controller.say(" makes ").span(broker(*leader)).say(" the leader");
                    makes.span(in_epoch(*leader_epoch)).say(format!(". The ISR is now {{{}}}.", list_of(isr)))
                }
                _ => {
                    let notes = controller.say(" records a change").noun(Noun::Aside(Term::MetadataLog), " in its log");
                    notes.say(": ").then(record_in_words(record)).say(".")
                }
            }
        }
        EventKind::Controller(ControllerEvent::MetadataCommitted { controller, to }) => {
            let knows = subject(*controller).say(" knows that a majority has the metadata before offset ");
            knows.span(offset(*to)).say(".")
        }
        EventKind::Broker(BrokerEvent::MetadataReplayed { broker: id, record, .. }) => {
            subject(*id).say(" learns from the metadata: ").then(record_in_words(record)).say(".")
        }
        EventKind::Broker(BrokerEvent::MetadataCaughtUp { broker: id }) => {
            subject(*id).say(" has caught up with the metadata.")
        }
        EventKind::Controller(ControllerEvent::HeartbeatNoted { controller, broker: id, .. }) => {
            subject(*controller).say(" hears from ").span(broker(*id)).say(".")
        }
        EventKind::Controller(ControllerEvent::MetadataRequestParked { controller, waiting }) => {
            let waits = subject(*controller).say(" keeps ").span(endpoint(waiting.request.from)).say(" waiting");
            waits.say(match waiting.wants {
                MetadataWants::Records { .. } | MetadataWants::Voter { .. } => " until there is new metadata.",
                MetadataWants::Commit { .. } => " until a majority of the controllers have this change.",
            })
        }
        EventKind::Broker(BrokerEvent::Registered { broker: id, epoch }) => {
            let epoch = format!(" with broker epoch {epoch}");
            subject(*id).say(" is registered").noun(Noun::Aside(Term::MetadataLog), epoch).say(".")
        }
        EventKind::Broker(BrokerEvent::ControllerKnown { broker: id, controller }) => {
            subject(*id).say(" now talks to ").span(endpoint((*controller).into())).say(".")
        }
        _ => return None,
    })
}

/// What a record of the metadata log is about, and what it says, as short as a cell is.
pub fn metadata_label(record: &MetadataRecord, partition: PartitionId) -> (String, String) {
    let (about, says) = match record {
        MetadataRecord::LeaderChange { controller, .. } => ("controller".to_owned(), controller.to_string()),
        MetadataRecord::RegisterBroker { broker, .. } => (format!("broker {broker}"), "registers".to_owned()),
        MetadataRecord::BrokerRegistrationChange { broker, fenced, shutting_down } => {
            let says = match (shutting_down, fenced) {
                (true, _) => "stopping",
                (false, true) => "fenced",
                (false, false) => "unfenced",
            };
            (format!("broker {broker}"), says.to_owned())
        }
        MetadataRecord::PartitionChange { partition: to, elected: None } => {
            (partition_name(partition), format!("ISR {}", list_of(&to.isr).replace(' ', "")))
        }
        MetadataRecord::Partition(to) | MetadataRecord::PartitionChange { partition: to, .. } => {
            let says = to.leader.map_or_else(|| "no leader".to_owned(), |leader| format!("leader {leader}"));
            (partition_name(partition), says)
        }
        MetadataRecord::UnregisterBroker { broker } => (format!("broker {broker}"), "removed".to_owned()),
        MetadataRecord::RemoveTopic { topic, .. } => (format!("topic {topic}"), "deleted".to_owned()),
        MetadataRecord::Config(_)
        | MetadataRecord::LogConfig(_)
        | MetadataRecord::InternalTopicConfig { .. }
        | MetadataRecord::MaxMessageBytes(_) => (format!("topic {}", partition.topic), "settings".to_owned()),
    };
    (about, says)
}

/// "broker 2 is fenced", "broker 2 leads in epoch 1, and the ISR is {2, 3}".
fn record_in_words(record: &MetadataRecord) -> Sentence {
    Sentence::new().say(match record {
        MetadataRecord::LeaderChange { controller, epoch } => {
            format!("controller {controller} leads the quorum in epoch {epoch}")
        }
        MetadataRecord::RegisterBroker { broker, .. } => format!("broker {broker} has registered"),
        MetadataRecord::BrokerRegistrationChange { broker, shutting_down: true, .. } => {
            format!("broker {broker} is about to stop")
        }
        MetadataRecord::BrokerRegistrationChange { broker, fenced: true, .. } => format!("broker {broker} is fenced"),
        MetadataRecord::BrokerRegistrationChange { broker, .. } => format!("broker {broker} is unfenced"),
        MetadataRecord::Partition(partition) | MetadataRecord::PartitionChange { partition, .. } => {
            return partition_in_words(partition);
        }
        MetadataRecord::Config(topic) => {
            let unclean = format!(", unclean.leader.election.enable={}", topic.unclean_elections);
            let floor = Sentence::new().say(format!("min.insync.replicas={}", topic.min_in_sync));
            return floor.noun(Noun::Aside(Term::UncleanElections), unclean);
        }
        MetadataRecord::UnregisterBroker { broker } => format!("broker {broker} is unregistered"),
        MetadataRecord::RemoveTopic { topic, .. } => format!("topic {topic} is to be deleted"),
        MetadataRecord::MaxMessageBytes(bytes) => format!("max.message.bytes={bytes}"),
        MetadataRecord::InternalTopicConfig { topic, .. } => {
            format!("the topic is created, with cleanup.policy=compact and min.insync.replicas={}", topic.min_in_sync)
        }
        MetadataRecord::LogConfig(log) => LogChange::from(*log).to_string().trim_start().to_owned(),
    })
}

fn partition_in_words(partition: &Registration) -> Sentence {
    let leads =
        partition.leader.map_or_else(|| "there is no leader".to_owned(), |leader| format!("broker {leader} leads"));
    let mut said = Sentence::new().say(leads).span(in_epoch(partition.leader_epoch));
    said = said.say(match partition.isr.as_slice() {
        [] => String::from(", and the ISR is empty"),
        isr => format!(", and the ISR is {{{}}}", list_of(isr)),
    });
    if !partition.elr.is_empty() {
        let eligible = format!(". Eligible leaders: {{{}}}", list_of(&partition.elr));
        said = said.noun(Noun::Aside(Term::EligibleLeaderReplicas), eligible);
    }
    if partition.recovering {
        said = said.noun(Noun::Aside(Term::MetadataLog), ". The leader is recovering");
    }
    for (replicas, what) in [(&partition.adding, "added"), (&partition.removing, "removed")] {
        if !replicas.is_empty() {
            said = said.say(format!(". Replicas being {what}: {{{}}}", list_of(replicas)));
        }
    }
    said
}

fn in_roles(kind: &EventKind) -> Option<Sentence> {
    Some(match kind {
        EventKind::Replica(ReplicaEvent::BecameLeader { broker: id, leading }) => {
            let begins = format!(" Its epoch, {}, begins at offset {}.", leading.epoch, leading.epoch_start);
            subject(*id).say(" is now the leader.").noun(Noun::Aside(Term::LeaderEpoch), begins)
        }
        EventKind::Replica(ReplicaEvent::BecameFollower { broker: id, following }) => {
            subject(*id).say(" now follows ").span(broker(following.leader)).span(in_epoch(following.epoch)).say(".")
        }
        EventKind::Replica(ReplicaEvent::LostRole { broker: id }) => {
            subject(*id).say(" is currently neither a leader nor a follower.")
        }
        EventKind::Log(LogEvent::LogTruncated { broker: id, from, to, .. }) if from == to => {
            subject(*id).say(" drops an epoch that had no records. Its log ends at offset ").span(offset(*to)).say(".")
        }
        EventKind::Log(LogEvent::LogTruncated { broker: id, from, to, point }) => {
            let cuts = subject(*id).say(" truncates its log at offset ").span(offset(*to));
            let last = from.plus(-1);
            let gone = match last > *to {
                true => format!(". The records at {} are gone.", offsets(*to, last)),
                false => ". The record there is gone.".to_owned(),
            };
            let why = why_cut(*point);
            match point {
                TruncationPoint::HighWatermark(_) => cuts.say(gone).say(why),
                _ => cuts.say(gone).noun(Noun::Aside(Term::LeaderEpoch), why),
            }
        }
        EventKind::Replica(ReplicaEvent::IsrProposed { broker: id, isr }) => subject(*id)
            .say(" asks the controller to change the in-sync replicas to ")
            .noun(Noun::Data, brokers(*isr))
            .say("."),
        EventKind::Replica(ReplicaEvent::IsrCommitted { broker: id, isr, .. }) => {
            let mut ids = isr.iter();
            match (ids.next(), ids.next()) {
                (Some(only), None) if only == *id => {
                    subject(*id).say(" learns that it is now the only replica in sync.")
                }
                (Some(only), None) => subject(*id).say(" learns that only ").span(broker(only)).say(" is in sync now."),
                _ => subject(*id)
                    .say(" learns that the in-sync replicas are now ")
                    .noun(Noun::Data, brokers(*isr))
                    .say("."),
            }
        }
        EventKind::Replica(ReplicaEvent::IsrRefused { broker: id, .. }) => {
            subject(*id).say(" learns that the controller has refused its change to the in-sync replicas.")
        }
        EventKind::Replica(ReplicaEvent::EpochEndTold { broker: id, ask_next: Some(epoch) }) => {
            subject(*id).say(format!(" has to ask about epoch {epoch} next."))
        }
        EventKind::Replica(ReplicaEvent::EpochEndTold { broker: id, ask_next: None }) => {
            subject(*id).say(" now knows where to resume fetching.")
        }
        EventKind::Replica(ReplicaEvent::FollowerSeen { leader, follower, .. }) => {
            subject(*leader).say(" sees ").span(broker(*follower)).say(" ask for the same offset again.")
        }
        _ => return None,
    })
}

fn why_cut(point: TruncationPoint) -> &'static str {
    match point {
        TruncationPoint::HighWatermark(Offset(_)) => " The log now ends at the broker's own high watermark.",
        TruncationPoint::LeaderEnd(_) => " The log now ends where the epoch ends in the leader's log.",
        TruncationPoint::OwnEnd(_) => " The leader doesn't have the epochs that came next in this log.",
        TruncationPoint::AskAgain(_) => " Earlier records may differ too, so the follower asks again.",
        TruncationPoint::LogEnd(_) => "",
    }
}
