//! A learner's answer as a rule.

use std::collections::BTreeSet;

use kafka_lab_model::seam::{CodeError, MemberInput, Part, Question, Rules, Value};

/// Gives the learner's answer to the calls that they decided, and to later calls about the same matter. Kafka answers
/// the rest. Without that, Kafka would correct a wrong answer at the next call, before it could do anything.
#[derive(Clone, Debug)]
pub struct Hand {
    pub(super) part: Part,
    /// The questions that came before the decision.
    pub(super) routine: BTreeSet<Question>,
    pub(super) answers: Vec<(Question, Value)>,
}

impl Hand {
    /// Leaves every call to Kafka. A run still records them.
    pub(super) fn idle(part: Part) -> Self {
        Hand { part, routine: BTreeSet::new(), answers: Vec::new() }
    }
}

impl Rules for Hand {
    fn replaces(&self, part: Part) -> bool {
        part == self.part
    }

    fn call(&self, question: &Question) -> Result<Value, CodeError> {
        let standing = self.answers.iter().find(|(decided, _)| is_same_matter(decided, question));
        Ok(match (standing.filter(|_| !self.routine.contains(question)), question) {
            (None, _) => question.kafka_answer(),
            // The log may have become shorter than the cut.
            (Some((_, Value::Int(cut))), Question::TruncateTo { log_end, .. }) => Value::Int(log_end.0.min(*cut)),
            (Some((_, answer)), _) => answer.clone(),
        })
    }
}

/// Whether the questions only differ in what the first answer itself can change.
fn is_same_matter(decided: &Question, later: &Question) -> bool {
    use Question::{AssignPartitions, HandleWrite, HighWatermark, TruncateTo};
    let ids = |members: &[MemberInput]| members.iter().map(|member| member.id.clone()).collect::<Vec<_>>();
    match (decided, later) {
        (HighWatermark { leader_end, followers, .. }, HighWatermark { leader_end: end, followers: others, .. }) => {
            (leader_end, followers) == (end, others)
        }
        (
            HandleWrite { acks, last_offset, high_watermark, isr_size, .. },
            HandleWrite { acks: same_acks, last_offset: last, high_watermark: mark, isr_size: size, .. },
        ) => (acks, last_offset, high_watermark, isr_size) == (same_acks, last, mark, size),
        (TruncateTo { reply: Some(reply), .. }, TruncateTo { reply: Some(same), .. }) => reply == same,
        (AssignPartitions { members, .. }, AssignPartitions { members: others, .. }) => ids(members) == ids(others),
        _ => decided == later,
    }
}
