//! Saying which partitions a line of the story is about.

use super::names::partition_first;
use super::{Noun, Sentence, Span, count, says_nothing_new};
use crate::event::{Event, EventKind, NetworkEvent};
use crate::ids::{MessageKind, PartitionId};

/// Adds the partitions of a message to its [`story`](super::story), for readers who have no stage to see them on.
#[must_use]
pub fn with_partitions(event: &Event, story: Sentence) -> Sentence {
    let message = match &event.kind {
        EventKind::Network(
            NetworkEvent::MessageSent { message, .. }
            | NetworkEvent::MessageDelivered { message }
            | NetworkEvent::MessageDropped { message },
        ) => message,
        EventKind::Network(NetworkEvent::RequestGivenUp { request, .. }) if !is_about_partitions(request.kind) => {
            return without_partition(event, story);
        }
        _ => return story,
    };
    if event.partition.is_none() || !is_about_partitions(message.id.kind) {
        return story;
    }
    let has_news = message.parts().any(|(_, body)| !says_nothing_new(body));
    let parts = message.parts().filter(|(_, body)| !has_news || !says_nothing_new(body));
    let (internal, own): (Vec<_>, Vec<_>) = parts.map(|(id, _)| id).partition(|id| id.topic.is_internal());
    let prefix = match [own, internal].concat().as_slice() {
        [] => return story,
        [only] => partition_first(*only),
        [first, others @ ..] if others.len() > 2 => format!("{first} and {} others", others.len()),
        several => partition_list(several.iter().copied()),
    };
    Sentence::new().noun(Noun::Data, prefix).say(": ").then(without_partition(event, story))
}

/// Removes the partition that begins an event's story, if one does.
#[must_use]
pub fn without_partition(event: &Event, mut story: Sentence) -> Sentence {
    if event.partition.is_some() && event.kind.is_of_partition() {
        let colon = story.spans.iter().position(|span| matches!(span, Span::Plain(text) if text == ": "));
        story.spans.drain(..colon.map_or(0, |colon| colon + 1));
    }
    story
}

fn is_about_partitions(kind: MessageKind) -> bool {
    use MessageKind::*;
    matches!(
        kind,
        Produce
            | ProduceResponse
            | Fetch
            | FetchResponse
            | OffsetCommit
            | OffsetCommitResponse
            | OffsetForLeaderEpoch
            | OffsetForLeaderEpochResponse
            | AlterPartition
            | AlterPartitionResponse
            | WriteTxnMarkers
            | WriteTxnMarkersResponse
    )
}

/// "t1-0", "t1-0 and t1-1", "t1-0, t1-1, t1-2 and 9 other partitions".
pub fn partition_list(partitions: impl ExactSizeIterator<Item = PartitionId>) -> String {
    const MAX_NAMED: usize = 4;
    let total = partitions.len();
    let named = if total > MAX_NAMED { MAX_NAMED - 1 } else { total };
    let mut names: Vec<_> = partitions.take(named).map(|partition| partition.to_string()).collect();
    names.extend((total > named).then(|| count(total - named, "other partition")));
    let last = names.pop().unwrap_or_default();
    if names.is_empty() { last } else { format!("{} and {last}", names.join(", ")) }
}
