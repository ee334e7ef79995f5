//! What share groups, tiered storage and follower reads change on the stage.

use super::Frame;
use super::picture::{Annotation, Tone};
use crate::ids::Endpoint;
use crate::narration::{Sentence, count};
use crate::world::PartitionView;

pub(crate) fn annotate(view: PartitionView<'_>, frame: &mut Frame) {
    let (world, say) = (view.world, |text: String| Sentence::new().say(text));
    for actor in &mut frame.actors {
        let Endpoint::Consumer(id) = actor.id else { continue };
        if let Some(share) = world.share_consumer(id) {
            let held = count(share.held.len() + share.buffer.len(), "record");
            actor.lines = vec![say(format!("share group {}", share.group)), say(format!("holds {held}"))];
        }
        let replica = view.place(id).and_then(|place| place.read_replica());
        actor.lines.extend(replica.map(|it| say(format!("reads {} from broker {}", view.id, it.broker))));
    }
    for tape in &mut frame.tapes {
        tape.marks.retain(|mark| world.share_consumer(mark.consumer).is_none());
        let Some((view, broker)) = tape.id.locate(view) else { continue };
        let Some(replica) = world.tier_config(view.id.topic).and(view.broker(broker)) else { continue };
        let offsets = replica.log.log_start..replica.log.local_start();
        if !offsets.is_empty() {
            frame.picture.spoken.push(format!("Broker {broker}'s disk has {} from offset {}.", view.id, offsets.end));
            frame
                .picture
                .annotate(&tape.id, Annotation::Span { offsets, label: "only remote".into(), tone: Tone::Quiet });
        }
    }
}
