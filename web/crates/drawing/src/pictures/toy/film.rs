//! For tests: plays a toy frame by frame as the page does, and says what is wrong with each frame.

use std::collections::{BTreeMap, BTreeSet};

use kafka_lab_model::ids::{Endpoint, MessageId, MessageKind, PartitionId, RecordId};
use kafka_lab_picture::frame::picture::{Host, Instrument};
use kafka_lab_picture::frame::{CellState, Frame, Membership, ReplicaRole, Tape, TapeId};
use kafka_lab_picture::record_card::Log;
use kafka_lab_play::toy::{Detail, Game, ToyFrame};

use super::{Slot, Stage, ToyPicture};
use crate::animator::screen::Screen;
use crate::kit::clearance::in_view;
use crate::kit::trip::Trip;
use crate::paint::shape::Bounds;
use crate::pictures::close_up::toy_stage;

/// A message counts as arrived once it has been seen this far along.
const ARRIVED: f64 = 0.8;

pub struct Film {
    picture: ToyPicture,
    frame: ToyFrame,
    reels: Vec<Reel>,
}

/// What is on screen of one world, and what has been seen there.
#[derive(Default)]
struct Reel {
    screen: Screen,
    /// The records that have been seen to reach a machine.
    delivered: BTreeSet<(RecordId, Endpoint)>,
    /// The replies that have been seen to reach the writer, and haven't yet settled anything.
    replies: BTreeSet<u32>,
    /// Where each partition of a close-up ended at first, and the records seen to reach its brokers since.
    first_ends: BTreeMap<PartitionId, i64>,
    landed: BTreeSet<(PartitionId, MessageId, RecordId)>,
}

/// A game's picture as it is now.
#[must_use]
pub fn picture_of(game: &Game, size: (f64, f64)) -> ToyPicture {
    ToyPicture::new(game.toy(), &game.frame(), size, &|area, hidden, fit| toy_stage(game, area, hidden, fit))
}

/// Each text that is in view, and its place in the toy's box.
#[must_use]
pub fn texts_of(stage: &Stage) -> Vec<(String, Bounds)> {
    let mut texts = Vec::new();
    for shape in &stage.shapes {
        for (words, bounds) in shape.text_bounds() {
            let seen = in_view(bounds, shape.plane, stage.viewport);
            texts.extend(seen.map(|bounds| (format!("{}: {words}", shape.key), stage.place(bounds))));
        }
    }
    texts
}

impl Film {
    #[must_use]
    pub fn new(game: &Game, size: (f64, f64)) -> Film {
        let frame = game.frame();
        let picture = picture_of(game, size);
        let reel = |stage: &Stage| {
            let mut reel = Reel::default();
            for record in &stage.records {
                if let Log::Partition(partition) = record.log {
                    let end = reel.first_ends.entry(partition).or_default();
                    *end = (record.offset + 1).max(*end);
                }
            }
            reel.watch(stage, game.clock_ms());
            reel.screen.show(stage.shapes.clone(), stage.viewport);
            reel
        };
        Film { reels: picture.stages.iter().map(reel).collect(), picture, frame }
    }

    /// Shows the game as it is `ms` of real time after the previous frame.
    pub fn next(&mut self, game: &Game, ms: f64) -> Vec<String> {
        let before = std::mem::replace(&mut self.frame, game.frame());
        if self.frame.now < before.now {
            *self = Film::new(game, self.picture.size);
            return Vec::new();
        }
        let has_changed =
            self.picture.update(game.toy(), &self.frame, &|area, hidden, fit| toy_stage(game, area, hidden, fit));
        let mut problems = Vec::from_iter((self.picture.scale < 1.0).then(|| "it is scaled down".to_owned()));
        for (index, (reel, stage)) in self.reels.iter_mut().zip(&self.picture.stages).enumerate() {
            if has_changed {
                reel.screen.show(stage.shapes.clone(), stage.viewport);
            }
            reel.screen.advance(ms);
            match [&before, &self.frame].map(|it| it.worlds[index].stage.as_ref()) {
                [Some(old), Some(new)] => {
                    problems.extend(reel.without_cause(old, new, game.toy().shows(Detail::Replies)))
                }
                _ => problems.extend(reel.early_records(stage)),
            }
            reel.watch(stage, game.clock_ms());
            problems.extend(reel.covered(stage, game.clock_ms()));
        }
        problems
    }
}

impl Reel {
    fn watch(&mut self, stage: &Stage, clock_ms: f64) {
        for trip @ Trip { message, .. } in &stage.trips {
            if trip.progress(clock_ms) >= ARRIVED {
                if let (Some(partition), Endpoint::Broker(_)) = (message.lane, message.id.to) {
                    self.landed.extend(message.records.iter().map(|it| (partition, message.id, it.record)));
                }
                self.delivered.extend(message.records.iter().map(|it| (it.record, message.id.to)));
                self.replies.extend((message.id.kind == MessageKind::ProduceResponse).then_some(message.id.count));
            }
        }
    }

    /// The logs of a close-up that have grown by more records than were seen to arrive.
    fn early_records(&self, stage: &Stage) -> Vec<String> {
        let mut problems = Vec::new();
        for record in &stage.records {
            let Log::Partition(partition) = record.log else { continue };
            let is_its_log = |(to, message, _): &&(_, MessageId, _)| {
                *to == partition && record.holder.is_none_or(|it| it == message.to)
            };
            let end = self.first_ends.get(&partition).copied().unwrap_or(0);
            if record.offset >= end + self.landed.iter().filter(is_its_log).count() as i64 {
                problems.push(format!("offset {} is in {partition} before it has arrived", record.offset));
            }
        }
        problems
    }

    /// What is new in a frame although nothing was seen to bring it about.
    fn without_cause(&mut self, old: &Frame, new: &Frame, has_replies: bool) -> Vec<String> {
        let mut problems = Vec::new();
        for (earlier, tape) in old.tapes.iter().zip(&new.tapes) {
            let broker = if let TapeId::Broker(id) = tape.id { Some(id) } else { tape.led_by };
            for cell in tape.cells.iter().filter(|cell| cell.offset >= earlier.log_end && cell.state != CellState::Lost)
            {
                if cell.record.zip(broker).is_some_and(|(record, id)| !self.delivered.contains(&(record, id.into()))) {
                    problems.push(format!("offset {} is in {:?} before it has arrived", cell.offset, tape.id));
                }
            }
            let is_in_sync = |it: &&Tape| it.standing.as_ref().is_some_and(|at| at.membership == Membership::InSync);
            let shortest = new.tapes.iter().filter(is_in_sync).map(|it| it.log_end).min().filter(|_| !new.has_lanes());
            let has_moved = tape.role == ReplicaRole::Leader && tape.high_watermark > earlier.high_watermark;
            if has_moved && shortest.is_some_and(|end| end < tape.high_watermark) {
                problems.push(format!("the mark of {:?} passes a record that isn't copied", tape.id));
            }
        }
        let (was_held, is_held) = (held(old), held(new));
        for (record, id) in is_held.difference(&was_held).filter(|(_, id)| matches!(id, Endpoint::Consumer(_))) {
            // It may have been fetched before the film began, but not while it is on its way.
            let is_on_the_way =
                new.messages.iter().any(|it| it.id.to == *id && it.records.iter().any(|it| it.record == *record));
            if is_on_the_way && !self.delivered.contains(&(*record, *id)) {
                problems.push(format!("{id} has read {record} before it has arrived"));
            }
        }
        let settled = was_held.difference(&is_held).find(|(_, id)| matches!(id, Endpoint::Producer(_)));
        let is_calm = new.unhealthy.is_empty() && new.wires.iter().all(|wire| !wire.there.cut);
        if let Some((record, _)) = settled.filter(|_| has_replies && is_calm)
            && std::mem::take(&mut self.replies).is_empty()
        {
            problems.push(format!("{record} is settled before its reply has arrived"));
        }
        problems
    }

    fn covered(&self, stage: &Stage, clock_ms: f64) -> Vec<String> {
        let controls = stage.slots.iter().filter(|(slot, _)| matches!(slot, Slot::Control(_) | Slot::Crash(_)));
        let controls = Vec::from_iter(controls.map(|(slot, bounds)| (format!("{slot:?}"), *bounds)));
        self.screen.covered(&stage.traffic(Some(clock_ms), self.screen.scroll_px()), &controls)
    }
}

/// The records in the clients' trays.
fn held(frame: &Frame) -> BTreeSet<(RecordId, Endpoint)> {
    let mut all = BTreeSet::new();
    for (host, instrument) in &frame.picture.instruments {
        if let (Host::Node(id), Instrument::Tray { records, .. }) = (host, instrument) {
            all.extend(records.iter().filter_map(|parcel| Some((parcel.record?, *id))));
        }
    }
    all
}
