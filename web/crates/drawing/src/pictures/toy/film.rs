//! For tests: plays a toy frame by frame as the page does, and says what is wrong with each frame.

use std::collections::BTreeSet;

use kafka_lab_model::ids::{Endpoint, MessageKind, RecordId};
use kafka_lab_picture::frame::picture::{Host, Instrument};
use kafka_lab_picture::frame::{CellState, Frame, Membership, ReplicaRole, Tape, TapeId};
use kafka_lab_play::toy::{Detail, Game, ToyFrame};

use super::{Slot, Stage, ToyPicture};
use crate::animator::screen::Screen;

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
}

impl Film {
    #[must_use]
    pub fn new(game: &Game, size: (f64, f64)) -> Film {
        let frame = game.frame();
        let picture = ToyPicture::new(game.toy(), &frame, size);
        let reel = |stage: &Stage| {
            let mut reel = Reel::default();
            reel.screen.show(stage.shapes.clone(), stage.layout.viewport());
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
        let has_changed = self.picture.update(game.toy(), &self.frame);
        let mut problems = Vec::from_iter((self.picture.scale < 1.0).then(|| "it is scaled down".to_owned()));
        for (index, (reel, stage)) in self.reels.iter_mut().zip(&self.picture.stages).enumerate() {
            let [Some(old), Some(new)] = [&before, &self.frame].map(|it| it.worlds[index].stage.as_ref()) else {
                continue;
            };
            if has_changed {
                reel.screen.show(stage.shapes.clone(), stage.layout.viewport());
            }
            reel.screen.advance(ms);
            problems.extend(reel.without_cause(old, new, game.toy().shows(Detail::Replies)));
            reel.watch(new, stage, game.clock_ms());
            problems.extend(reel.covered(stage, game.clock_ms()));
        }
        problems
    }
}

impl Reel {
    fn watch(&mut self, frame: &Frame, stage: &Stage, clock_ms: f64) {
        for (message, trip) in frame.messages.iter().zip(&stage.trips) {
            if trip.progress(clock_ms) >= ARRIVED {
                self.delivered.extend(message.records.iter().map(|it| (it.record, message.id.to)));
                self.replies.extend((message.id.kind == MessageKind::ProduceResponse).then_some(message.id.count));
            }
        }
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
