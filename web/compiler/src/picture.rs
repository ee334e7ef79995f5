//! What a scene shows beside each part of its text.

use std::ops::Range;
use std::sync::Arc;

use kafka_lab_analysis::cast::Cast;
use kafka_lab_analysis::mentions::Mentions;
use kafka_lab_model::ids::{Endpoint, MessageKind, PartitionId, Tick};
use kafka_lab_model::rules::quorum_voting::QuorumTurn;
use kafka_lab_picture::close_up::{self, CloseUp, Kind};
use kafka_lab_picture::cluster::Entity;
use kafka_lab_picture::fold::FoldedRun;
use kafka_lab_picture::frame::picture::{Focus, Host};
use kafka_lab_picture::frame::{Frame, TapeId, of_group, on_stage};
use kafka_lab_picture::ideas::{OFF_STORY, OMIT, carries_metadata, is_election, parse_subject};
use kafka_lab_play::actions::Target;
use kafka_lab_play::outcome::{Hidden, Report};
use kafka_lab_sim::event::{ControllerEvent, EventKind, NetworkEvent};
use kafka_lab_sim::timeline::Run;
use kafka_lab_sim::world::World;
use serde::{Deserialize, Serialize};

use crate::model::BeatText;
use crate::pacing::beat::Beat;
use crate::ruling::Ruling;

/// The ways to draw a world.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum View {
    Cluster,
    #[default]
    Logs,
    /// A group's partitions and their readers over time.
    Time,
    /// A partition's records as jobs, with the group that works on them.
    Queue,
    /// A partition's segments, on the brokers and in the remote store.
    Tiers,
    /// A partition's replicas and clients, by zone.
    Zones,
    /// Each producer's batches in a partition.
    Batches,
    /// A partition's newest batch, at each machine that it passes.
    Route,
    /// A partition's batches in its leader's page cache and on its disk.
    Cache,
    /// The controllers' copies of the metadata log, and the brokers that read it.
    Quorum,
    /// A group's members, wired to their partitions.
    Rebalance,
    /// Programs that write to a partition, and the counters that stop duplicates.
    Fences,
    /// A partition's records, their totals and the changelog of those.
    Counts,
    /// A consumer that calls a service for each record, and what it does about a failure.
    Work,
}

impl View {
    /// Whether it plays by the simulated clock, unless a lesson says otherwise.
    #[must_use]
    pub fn is_real_time(self) -> bool {
        self == View::Cluster || self.close_up().is_some() && self != View::Fences
    }

    /// The subject of a picture that is about nothing in particular.
    #[must_use]
    pub fn whole_subject(self) -> Vec<String> {
        vec![if self == View::Cluster { PictureText::WHOLE_CLUSTER } else { "logs" }.to_owned()]
    }

    /// The things with a button that only this view draws.
    #[must_use]
    pub fn own_targets(self, world: &World) -> Vec<Target> {
        match self {
            View::Quorum => world.brokers.keys().copied().map(Target::Uplink).collect(),
            View::Rebalance => vec![Target::Group],
            _ => Vec::new(),
        }
    }

    #[must_use]
    pub fn close_up(self) -> Option<Kind> {
        match self {
            View::Queue => Some(Kind::Queue),
            View::Tiers => Some(Kind::Tiers),
            View::Zones => Some(Kind::Zones),
            View::Batches => Some(Kind::Batches),
            View::Route => Some(Kind::Route),
            View::Cache => Some(Kind::Cache),
            View::Quorum => Some(Kind::Quorum),
            View::Rebalance => Some(Kind::Rebalance),
            View::Fences => Some(Kind::Fences),
            View::Counts => Some(Kind::Counts),
            View::Work => Some(Kind::Work),
            View::Cluster | View::Logs | View::Time => None,
        }
    }

    /// By the name that its view has in `scene.toml`.
    #[must_use]
    pub fn close_up_named(name: &str) -> Option<Kind> {
        View::deserialize(serde::de::value::StrDeserializer::<serde::de::value::Error>::new(name)).ok()?.close_up()
    }
}

/// How to draw a part of a run. The default is the plain stage.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct PictureText {
    pub view: View,
    /// The cluster view emphasises all of these, and the other views the first.
    pub subjects: Vec<String>,
    /// See [`kafka_lab_picture::ideas`].
    pub ideas: Vec<String>,
    /// The partition whose replicas are shown.
    pub partition: Option<String>,
    /// Only known to be true at the end of `moments`.
    pub caption: Option<String>,
    /// The step's question, where it is asked and where it is answered.
    pub question: Option<String>,
    /// Replaces the label "Continue" while this picture is shown.
    pub button: Option<String>,
    /// Plays by the simulated clock instead of event by event.
    pub real_time: bool,
    /// Part of a teacher's lesson: steady traffic is fast-forwarded, and challenges use the sandbox's menus.
    pub is_recorded: bool,
    /// These messages get time to fly, although they are routine.
    pub follows: Vec<Traffic>,
    /// The mark from which a close-up keeps score, in a run of any length.
    pub since: Option<String>,
    /// The close-up's switches replay the run from `since`.
    pub has_switches: bool,
    /// An exercise whose scene has its clients beside the logs. It does the same if its box allows.
    pub has_flanks: bool,
    /// The moment at which its step begins.
    pub step_start: usize,
    pub moments: Range<usize>,
    /// What an experiment has done to each client, by the end of `moments`.
    #[serde(skip)]
    pub marks: Vec<(Endpoint, String)>,
    /// What a judge has found by the end of `moments`, in a round or on opening day.
    #[serde(skip)]
    pub ruling: Option<Ruling>,
    /// The scene's.
    pub cast: Cast,
}

/// The picture that a scene ends on.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SummaryText {
    /// `None` for the lesson's own run.
    pub script: Option<String>,
    pub picture: PictureText,
}

impl PictureText {
    /// The subject that means the whole cluster, including its controllers.
    pub const WHOLE_CLUSTER: &'static str = "cluster";

    #[must_use]
    pub fn needs_ideas(&self) -> bool {
        !self.ideas.is_empty() || !self.subjects.is_empty()
    }

    #[must_use]
    pub fn partition_in(&self, world: &World) -> Option<PartitionId> {
        partition_named(self.partition.as_deref()?, world)
    }

    #[must_use]
    pub fn start_in(&self, run: &Run) -> usize {
        self.since.as_ref().map_or(self.step_start, |mark| run.moment_of_mark(mark).unwrap_or(self.step_start))
    }

    /// `None` if its view is no close-up. `now` is the simulated time during playback.
    pub fn close_up(&self, folded: &mut FoldedRun, moment: usize, now: Option<Tick>) -> Option<CloseUp> {
        let focus = close_up::Focus {
            kind: self.view.close_up()?,
            partition: self.partition_in(folded.run().end()),
            group: None,
        };
        let (close_up, cast) =
            (folded.close_up(focus, self.start_in(folded.run())..moment, now), self.cast.for_run(folded.run()));
        let subject = match self.subjects.first().and_then(|name| parse_subject(name)) {
            Some(Focus::Host(Host::Node(node))) => Some(node.into()),
            _ => None,
        };
        Some(CloseUp {
            caption: cast.caption(&close_up.caption),
            cast,
            subject,
            mentions: self.mentions(),
            marks: self.marks_at(moment).to_vec(),
            ..close_up
        })
    }

    /// What its caption and its question name.
    #[must_use]
    pub fn mentions(&self) -> Mentions {
        let [caption, question] = [&self.caption, &self.question].map(|text| text.as_deref().unwrap_or_default());
        Mentions::new(&self.cast.label(format!("{caption} {question}")))
    }

    /// What it leaves out of a world, even in an experiment.
    #[must_use]
    pub fn hidden(&self, world: &World) -> Hidden {
        let (mut consumers, mut partitions): (Vec<_>, _) =
            (world.consumers.values().collect(), world.partitions_of_users());
        let is_named_by = |idea: &str, name: &str| {
            let mut lines = self.ideas.iter().filter_map(|line| line.strip_prefix(idea));
            lines.any(|names| names.split_whitespace().any(|other| other == name))
        };
        match self.view {
            View::Logs | View::Time => {
                // A hidden consumer comes back, dimmed, once it has read something.
                consumers.retain(|consumer| {
                    let name = consumer.id.to_string();
                    is_named_by(OMIT, &name) || consumer.read == 0 && is_named_by("hide", &name)
                });
                let is_hidden = |name: &str| is_named_by(OMIT, name) || is_named_by("hide", name);
                partitions.retain(|id| is_hidden(id.topic.as_str()) || is_hidden(&id.to_string()));
            }
            View::Fences => {
                let (output, programs) = (self.partition_in(world), || {
                    world.consumers.values().filter(|consumer| consumer.handler().is_some())
                });
                partitions.retain(|id| Some(*id) != output && programs().all(|it| it.topic() != id.topic));
                consumers.retain(|consumer| consumer.handler().is_none());
            }
            View::Quorum | View::Batches => partitions.clear(),
            _ => return Hidden::default(),
        }
        Hidden { consumers: consumers.iter().map(|consumer| consumer.id).collect(), partitions }
    }

    /// The same picture for an experiment that ends at this moment.
    #[must_use]
    pub fn of_experiment(mut self, report: Report, end: usize) -> Self {
        self.ideas.push(OFF_STORY.to_owned());
        let (caption, moments) = (Some(report.caption), self.moments.start..end);
        PictureText { caption, question: None, marks: report.marks, moments, ..self }
    }

    #[must_use]
    pub fn marks_at(&self, moment: usize) -> &[(Endpoint, String)] {
        if moment >= self.moments.end { &self.marks } else { &[] }
    }

    fn fenced_partition(&self) -> Option<String> {
        self.partition.clone().filter(|_| self.view == View::Fences && !self.real_time)
    }

    /// The stage's frame, before terms and ideas are applied.
    #[must_use]
    pub fn base_frame(&self, world: &World, unfolded: Option<PartitionId>) -> Frame {
        let frame = on_stage(world, unfolded);
        let lacks_lanes = self.view == View::Time && unfolded.is_none() && frame.groups.is_empty();
        lacks_lanes.then(|| of_group(world, *world.groups().first()?)).flatten().unwrap_or(frame)
    }
}

fn partition_named(name: &str, world: &World) -> Option<PartitionId> {
    world.partitions().into_iter().find(|partition| partition.to_string() == name)
}

/// What a subject refers to in the cluster view.
#[must_use]
pub fn cluster_entities(subject: &str, world: &World) -> Option<Vec<Entity>> {
    if let Some(group) = subject.strip_prefix("group ") {
        return Some(vec![Entity::Group(world.names().group(group)?)]);
    }
    Some(match parse_subject(subject) {
        Some(Focus::Host(Host::Node(node))) => vec![node.into()],
        Some(Focus::Host(Host::Log(TapeId::Partition(partition)))) => vec![Entity::Partition(partition)],
        Some(Focus::Logs) => world.brokers.keys().copied().map(Entity::Broker).collect(),
        _ if subject == PictureText::WHOLE_CLUSTER => Vec::new(),
        _ => vec![Entity::Partition(partition_named(subject, world)?)],
    })
}

/// Routine messages that a step can be about.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Traffic {
    Heartbeats,
    Metadata,
    /// The controllers' votes.
    Votes,
}

impl Traffic {
    fn includes(self, event: &EventKind) -> bool {
        let EventKind::Network(NetworkEvent::MessageSent { message, .. } | NetworkEvent::MessageDelivered { message }) =
            event
        else {
            return self == Traffic::Votes
                && matches!(
                    event,
                    EventKind::Controller(ControllerEvent::QuorumTurned { turn: QuorumTurn::BecameProspective, .. })
                );
        };
        match self {
            Traffic::Heartbeats => message.id.kind == MessageKind::BrokerHeartbeat,
            Traffic::Metadata => carries_metadata(message),
            Traffic::Votes => message.id.kind == MessageKind::VoteResponse,
        }
    }
}

/// Where a lesson's pictures change the usual pace, as ranges of events.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Pacing {
    real_time: Vec<Range<usize>>,
    followed: Vec<(Range<usize>, Traffic)>,
    /// The picture has the counter of leader epochs, which needs time to tick.
    counted: Vec<Range<usize>>,
    /// The picture follows each request to the fences in front of this partition.
    fenced: Vec<(Range<usize>, String)>,
    is_recorded: bool,
    /// Real time doesn't speed up while only routine things happen.
    is_steady: bool,
}

impl Pacing {
    #[must_use]
    pub fn of(steps: &[BeatText]) -> Self {
        Pacing::of_pictures(steps.iter().flat_map(|step| &step.pictures))
    }

    #[must_use]
    pub fn of_pictures<'a>(pictures: impl Iterator<Item = &'a PictureText> + Clone) -> Self {
        // A recorded lesson's setup has traffic too, and would otherwise take up most of the scrubber.
        let recorded = pictures.clone().next().filter(|first| first.is_recorded);
        let mut pacing =
            recorded.map_or_else(Pacing::default, |first| Pacing::real_time_until(first.step_start, first));
        for picture in pictures {
            pacing.real_time.extend(picture.real_time.then(|| picture.moments.clone()));
            pacing.counted.extend(picture.ideas.iter().any(|idea| idea == "epochs").then(|| picture.moments.clone()));
            pacing.fenced.extend(picture.fenced_partition().map(|name| (picture.moments.clone(), name)));
            pacing.followed.extend(picture.follows.iter().map(|traffic| (picture.moments.clone(), *traffic)));
        }
        pacing
    }

    /// Plays everything before `end` by the simulated clock.
    #[must_use]
    pub fn real_time_until(end: usize, picture: &PictureText) -> Self {
        let real_time = std::iter::once(0..end).collect();
        Pacing { real_time, is_recorded: picture.is_recorded, ..Pacing::default() }
    }

    /// The same for a short run, in which steady traffic is worth watching too.
    #[must_use]
    pub fn steady_until(end: usize, picture: &PictureText) -> Self {
        Pacing { is_steady: true, ..Pacing::real_time_until(end, picture) }
    }

    /// `beats` has one entry for each of the run's events.
    #[must_use]
    pub fn apply(&self, beats: &[Beat], run: &Run) -> Arc<[Beat]> {
        let mut beats = beats.to_vec();
        for (range, traffic) in &self.followed {
            for (beat, event) in beats.iter_mut().zip(run.events()).take(range.end).skip(range.start) {
                beat.routine &= !traffic.includes(&event.kind);
            }
        }
        for range in &self.counted {
            for (beat, event) in beats.iter_mut().zip(run.events()).take(range.end).skip(range.start) {
                beat.is_slow |= is_election(&event.kind);
            }
        }
        for range in self.real_time.iter().filter(|_| self.is_recorded) {
            Beat::fast_forward(beats.get_mut(range.clone()).unwrap_or_default());
        }
        for (range, name) in &self.fenced {
            let Some(output) = partition_named(name, run.end()) else { continue };
            for (beat, event) in beats.iter_mut().zip(run.events()).take(range.end).skip(range.start) {
                beat.routine = !close_up::is_fence_event(event, output);
                // A request reaches its wall before anything comes of it, and a refusal is seen before its abort.
                beat.is_slow = match &event.kind {
                    EventKind::Network(NetworkEvent::MessageDelivered { .. }) => true,
                    EventKind::Network(NetworkEvent::MessageSent { message, .. }) => {
                        message.id.kind == MessageKind::TxnOffsetCommitResponse
                    }
                    _ => false,
                };
            }
        }
        let paced = Beat::with_real_time(&beats, &self.real_time);
        if self.is_steady { paced.iter().map(|beat| Beat { routine: false, ..*beat }).collect() } else { paced }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use kafka_lab_sim::command::Script;

    #[test]
    fn a_followed_metadata_record_is_seen_leaving_for_and_reaching_each_broker() {
        let script = "version 1\ncluster brokers=3 controllers=1\nwait 100\nconfig min.insync.replicas=2\nwait 3000\n";
        let run = Run::play(&Script::parse(script).script);
        let shown = |range| {
            let pacing = Pacing { followed: vec![(range, Traffic::Metadata)], ..Pacing::default() };
            pacing.apply(&Beat::all(&run), &run).iter().filter(|beat| !beat.routine).count()
        };
        assert_eq!(shown(0..run.len()) - shown(0..0), 6);
    }
}
