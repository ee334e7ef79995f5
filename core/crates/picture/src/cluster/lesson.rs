//! Adapts a cluster frame to a lesson, which has a subject and hasn't explained every term yet.

use super::caption::IMBALANCE;
use super::{ClusterFrame, ClusterState, Entity, LagCounter, Node, Note, ReplicaRole};
use crate::cast::Cast;
use crate::frame::{Term, Terms};
use crate::ids::TopicName;
use crate::mentions::Mentions;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Lesson {
    pub terms: Terms,
    /// Empty if it is about the whole cluster.
    pub subjects: Vec<Entity>,
    pub mentions: Mentions,
    pub cast: Cast,
}

impl Lesson {
    #[must_use]
    pub fn new(terms: Terms, subjects: Vec<Entity>) -> Self {
        Lesson { terms, subjects, mentions: Mentions::default(), cast: Cast::default() }
    }

    /// Whether it is the subject, or the caption or the question names it.
    #[must_use]
    pub fn is_about(&self, entity: Entity, name: &str) -> bool {
        self.subjects.contains(&entity) || self.mentions.includes(name)
    }
}

impl ClusterState {
    #[must_use]
    pub fn shows(&self, term: Term) -> bool {
        self.lesson.as_ref().is_none_or(|lesson| lesson.terms.contains(term))
    }

    /// A text with the lesson's labels.
    #[must_use]
    pub fn label(&self, text: String) -> String {
        match &self.lesson {
            Some(lesson) => lesson.cast.label(text),
            None => text,
        }
    }

    #[must_use]
    pub fn topic_name<'a>(&'a self, topic: &'a TopicName) -> &'a str {
        self.lesson.as_ref().and_then(|lesson| lesson.cast.label_of(topic.as_str())).unwrap_or(topic.as_str())
    }
}

impl ClusterFrame {
    /// Leaves out whatever needs a term that the lesson lacks.
    pub fn adapt_to(&mut self, lesson: Lesson) {
        let (state, knows) = (&mut self.state, |term| lesson.terms.contains(term));
        let simplify_notes = |notes: &mut Vec<Note>| {
            notes.retain(|note| {
                !matches!(note, Note::Protocol(_) | Note::WithoutCommit(_) | Note::ReadsCommitted)
                    && term_of(note).is_none_or(knows)
            });
            for note in notes {
                if let Note::Leads { internal, .. } = note {
                    *internal = 0;
                }
            }
        };
        let simplify = |node: &mut Node| {
            simplify_notes(&mut node.notes);
            node.session = node.session.filter(|_| knows(Term::Controller));
        };
        if !knows(Term::Controller) && !lesson.subjects.is_empty() {
            state.controllers.retain(|node| lesson.subjects.contains(&node.entity));
        }
        for broker in &mut state.brokers {
            simplify(&mut broker.node);
            broker.replicas.iter_mut().for_each(|row| simplify_notes(&mut row.notes));
        }
        state.producers.iter_mut().for_each(|producer| simplify(&mut producer.node));
        for group in &mut state.groups {
            group.node.iter_mut().chain(group.members.iter_mut().map(|member| &mut member.node)).for_each(simplify);
            // Lag only falls with a commit, which a lesson's cluster doesn't show.
            if let LagCounter::Committed(_) = group.lag.counter {
                group.lag.counter = LagCounter::ToDo;
            }
        }
        self.caption = self.caption.replace(IMBALANCE, "");
        // Computed captions speak of leaders and in-sync replicas.
        if !knows(Term::InSyncReplicas) {
            self.caption.clear();
        }
        state.lesson = Some(lesson);
    }
}

fn term_of(note: &Note) -> Option<Term> {
    Some(match note {
        Note::Isr { .. } | Note::WaitingFor(_) | Note::Role(ReplicaRole::OutOfSync) => Term::InSyncReplicas,
        Note::Leads { .. } | Note::Role(_) | Note::NewLeader | Note::NoLeader => Term::Leader,
        Note::Stable | Note::Empty | Note::Rebalancing | Note::NoCoordinator => Term::ConsumerGroup,
        Note::BelowMinIsr => Term::MinInSyncReplicas,
        Note::Acks(_) => Term::Acks,
        Note::Fenced => Term::Controller,
        _ => return None,
    })
}
