//! A record of the metadata log. As in any Raft log, an offset and an epoch identify it.

use super::{RecordCard, RecordLocation};
use crate::cleanup::Answer;
use crate::ids::{Endpoint, Offset};
use crate::narration::metadata_label;
use crate::world::{Process, World, Written};

/// A controller that has missed an election can have another record at a committed offset.
pub(crate) fn is_committed(world: &World, offset: Offset, epoch: i32) -> bool {
    committed(world, offset).is_some_and(|it| it.epoch == epoch)
}

fn committed(world: &World, offset: Offset) -> Option<&Written> {
    world.controllers.values().filter(|it| offset < it.committed).find_map(|it| it.log.get(&offset))
}

fn written(world: &World, holder: Option<Endpoint>, offset: Offset) -> Option<&Written> {
    match holder {
        Some(Endpoint::Controller(id)) => world.controllers.get(&id)?.log.get(&offset),
        Some(Endpoint::Broker(id)) => {
            let broker = world.brokers.get(&id).filter(|it| !matches!(it.process, Process::Down { .. }))?;
            committed(world, offset).filter(|_| offset < broker.image.end)
        }
        _ => committed(world, offset),
    }
}

pub(super) fn holders(world: &World, at: RecordLocation) -> Vec<Option<Endpoint>> {
    let epoch = |holder| written(world, holder, Offset(at.offset)).map(|it| it.epoch);
    let controllers = world.controllers.keys().copied().map(Endpoint::from);
    let servers = controllers.chain(world.brokers.keys().copied().map(Endpoint::from));
    servers.map(Some).filter(|holder| epoch(at.holder).is_some_and(|own| epoch(*holder) == Some(own))).collect()
}

pub(super) fn card(world: &World, at: RecordLocation) -> Option<RecordCard> {
    let record = written(world, at.holder, Offset(at.offset))?;
    let (about, says) = metadata_label(&record.record, record.partition);
    let text = match committed(world, Offset(at.offset)) {
        Some(it) if it.epoch == record.epoch => {
            "It is committed, so every later active controller will have it. Kafka removes old metadata records once a \
             snapshot covers them, which the lab doesn't model."
        }
        Some(_) => {
            "It was never committed, and the majority has another record at this offset. This controller will drop it \
             when it next fetches from the active one."
        }
        None => "It is waiting for a majority of the controllers. Until it is committed, an election can replace it.",
    };
    let writer = format!("Written by the controller that was active in epoch {}.", record.epoch);
    Some(RecordCard {
        fields: Vec::new(),
        sentences: vec![format!("About {about}: {says}."), writer],
        answer: Some(Answer { question: "Why is this still here?", text: text.to_owned() }),
    })
}
