//! From the top: the source, the input and the readers; the programs; the output; and the two coordinators. The
//! programs' wires run down a gutter at the left, where requests wait.

use kafka_lab_picture::close_up::{EntryState, Fence, Fences, Progress};
use kafka_lab_play::toy::Site;

use super::super::super::drawing::Drawing;
use super::super::super::seats::SEAT_GAP;
use super::super::super::tight::{GAP, Tightness, share, stretch};
use super::super::layout::{CELL, INPUT_ROW};
use super::traffic::VERDICT_HEIGHT;
use crate::kit::machine::{self, CHIP_HEIGHT};
use crate::paint::shape::{Bounds, Point, point, rect};

const EDGE: f64 = 5.0;
/// A wider picture only gets emptier.
const WIDTH_MAX: f64 = 620.0;
/// From the output's band to its records: the walls' names and numbers.
const COUNTERS: f64 = 39.0;
/// The least that there is under the output's records, without a transaction.
const UNDER_OUTPUT: f64 = 45.0;
/// The least height of the group coordinator's body.
const OFFSETS: f64 = 42.0;
/// What a picture with nothing folded needs beyond its least height, so that it isn't crowded.
const AIR: f64 = 56.0;

pub(super) struct Layout {
    pub source: Option<Bounds>,
    pub input: Bounds,
    pub is_input_folded: bool,
    pub programs: Vec<Bounds>,
    /// A toy's controls for the programs are in a foot that they share.
    pub seats: Bounds,
    /// Those for their wire are in the gutter, under the room for a verdict.
    pub link_seats: Bounds,
    /// These three join the picture with the first transaction.
    pub readers: Bounds,
    pub coordinator: Bounds,
    pub group: Bounds,
    pub are_readers_folded: bool,
    pub is_group_folded: bool,
    pub output: Bounds,
    /// The height of the output's band, and of the group coordinator's.
    pub band: f64,
    /// The size of a record.
    pub cell: f64,
    /// Where the programs' wires run.
    pub trunk_x: f64,
    pub height: f64,
    has_epoch: bool,
}

/// With two programs, the point is which of them may write, until something happens to an offset.
fn is_group_idle(fences: &Fences, drawing: &Drawing) -> bool {
    let mut offsets = fences.programs.iter().flat_map(|it| &it.requests).filter(|it| it.is_offset());
    let has_fault =
        offsets.any(|it| it.progress == Progress::Lost || it.reply.is_some_and(|it| it.1 == Progress::Lost));
    let is_named = ["offset", "group", "generation"].iter().any(|word| drawing.mentions.includes(word));
    let may_fold = fences.programs.len() > 1 && !is_named || drawing.tightness == Tightness::Least;
    may_fold && !has_fault && fences.gates.iter().all(|it| it.fence != Fence::Generation)
}

impl Layout {
    pub(super) fn new(fences: &Fences, drawing: &Drawing) -> Self {
        let width = drawing.width.min(WIDTH_MAX) - 2.0 * EDGE;
        let line = |y, height| rect((drawing.width - width) / 2.0, y, width, height);
        let has_transactions = !fences.transactions.is_empty();
        let is_group_folded = drawing.tightness > Tightness::Bare && is_group_idle(fences, drawing);
        // A part that isn't there has no height.
        let when = |is_there: bool, length: (f64, f64)| if is_there { length } else { (0.0, 0.0) };
        let has_group = has_transactions && !is_group_folded;
        let link_px = drawing.seat_height(Site::Link, width);
        let lengths = [
            if drawing.is_flowing() { (16.0, 34.0) } else { (7.0, 20.0) },
            (34.0, 42.0),
            (12.0, 34.0),
            (22.0, 30.0),
            // With a toy's control under its wire, the gutter is the longer side.
            if link_px > 0.0 { (24.0, 24.0) } else { (if has_group { 6.0 } else { 24.0 }, 28.0) },
            // Beside a coordinator, the gutter has room for a verdict anyway.
            if has_group { (6.0, 16.0) } else { (21.0, 21.0) },
            when(has_transactions, (24.0, CHIP_HEIGHT)),
            when(has_group, (5.0, 10.0)),
            when(has_group, (OFFSETS + 22.0, OFFSETS + 44.0)),
        ];
        let seats = drawing.seat_height(Site::Readers, width);
        let under_wire = if link_px > 0.0 { link_px + VERDICT_HEIGHT - UNDER_OUTPUT } else { 0.0 };
        // Where traffic flows, a lane runs above the input.
        let above = if drawing.is_flowing() { 8.0 } else { 2.0 };
        let fixed = seats + under_wire + above + 32.0 + COUNTERS + (CELL - 4.0) + 3.0;
        let mut spare = drawing.room - fixed - lengths.iter().map(|(least, _)| least).sum::<f64>();
        if drawing.tightness == Tightness::Bare {
            spare = spare.max(AIR);
        }
        // These come in one piece, the most useful first.
        let mut take = |length: f64, is_wanted: bool| {
            let taken = if is_wanted && spare >= length { length } else { 0.0 };
            spare -= taken;
            taken
        };
        let (tie, larger) = (take(11.0, has_group && fences.programs.len() == 1), take(8.0, width >= 375.0));
        let taller = take(INPUT_ROW - 32.0, !has_transactions || drawing.room > 400.0);
        let [gap, program, channel, band, foot, tie_gap, coordinator, group_gap, group] = stretch(spare, lengths);
        let cell = if larger > 0.0 { CELL } else { CELL - 4.0 };
        let top = line(above, 32.0 + taller);
        let places = share(line(top.bottom() + gap, program), &vec![0.0; fences.programs.len().max(2)]);
        let gutter = (width * 0.27).clamp(cell + 62.0, 150.0);
        let column = |y, height| rect(top.x + gutter, y, width - gutter, height);
        let output = column(places[0].bottom() + seats + channel, band + COUNTERS + cell + foot);
        let coordinator = column(output.bottom() + tie_gap + tie, coordinator);
        let group = match has_group {
            true => column(coordinator.bottom() + group_gap, group + cell - (CELL - 4.0)),
            false => Bounds { x: top.x, width: gutter - GAP, ..coordinator },
        };
        let link_seats =
            rect(top.x, output.y + band + COUNTERS + cell + 5.0 + VERDICT_HEIGHT, gutter - 2.0, link_px - SEAT_GAP);
        // The readers take the place of a second program.
        let vacancy = places.get(fences.programs.len()).copied();
        let head = Head::new(fences, drawing, top, has_transactions && vacancy.is_none());
        Layout {
            source: head.source,
            input: head.input,
            is_input_folded: head.is_input_folded,
            programs: places[..fences.programs.len()].to_vec(),
            seats: line(places[0].bottom(), seats),
            link_seats,
            readers: vacancy.or(head.readers).unwrap_or_default(),
            are_readers_folded: vacancy.is_none() && head.are_readers_folded,
            coordinator,
            group,
            is_group_folded,
            output,
            band,
            cell,
            trunk_x: top.x + gutter / 2.0,
            height: group.bottom().max(if link_px > 0.0 { link_seats.bottom() } else { 0.0 }) + 3.0,
            has_epoch: fences.gates.iter().any(|it| it.fence == Fence::Epoch),
        }
    }

    /// Where offsets, or records, enter the machine that checks them.
    pub(super) fn entrance(&self, is_offset: bool) -> Point {
        let y = match is_offset {
            true => (self.group.y + self.band).midpoint(self.group.bottom()),
            false => self.output.y + self.band + COUNTERS + self.cell / 2.0,
        };
        point(self.output.x, y)
    }

    pub(super) fn wall(&self, fence: Fence) -> Point {
        let x = match fence {
            Fence::Sequence if self.has_epoch => self.cell + 37.0,
            Fence::Sequence => 34.0,
            Fence::Epoch | Fence::Generation => 23.0,
        };
        self.entrance(fence == Fence::Generation) + point(x, 0.0)
    }

    /// The area of the output's records.
    pub(super) fn log(&self) -> Bounds {
        let at = self.wall(Fence::Sequence) + point(18.0, -self.cell / 2.0);
        rect(at.x, at.y, self.output.right() - 10.0 - at.x, self.cell)
    }

    /// The places of the committed offset and of the pending one.
    pub(super) fn offsets(&self) -> [Bounds; 2] {
        let height = self.cell - 4.0;
        let pending = rect(self.group.right() - 66.0, self.entrance(true).y - height / 2.0, 58.0, height);
        [Bounds { x: pending.x - 78.0, width: 70.0, ..pending }, pending]
    }
}

/// The top line. The input or the readers get what the chips leave, if that is enough or the stop needs them.
struct Head {
    source: Option<Bounds>,
    input: Bounds,
    readers: Option<Bounds>,
    is_input_folded: bool,
    are_readers_folded: bool,
}

impl Head {
    fn new(fences: &Fences, drawing: &Drawing, line: Bounds, has_readers: bool) -> Self {
        const ROW_MIN: f64 = 200.0;
        let source = fences.source.as_ref().map(|it| drawing.chip_width(it, drawing.is_idle(it)));
        let readers = has_readers.then(|| machine::chip_width("readers", ""));
        let rest = |others: [Option<f64>; 2]| line.width - others.iter().flatten().map(|it| it + GAP).sum::<f64>();
        let is_doubled = has_readers && fences.output.readable().any(|it| it.state == EntryState::Twice);
        let is_named = drawing.mentions.includes(fences.input.name.trim_end_matches('s'));
        let is_input_folded = is_doubled || rest([source, readers]) < ROW_MIN && has_readers && !is_named;
        let input = machine::chip_width(&fences.input.name, "");
        let widths = match () {
            () if is_doubled => {
                // The chips give up their icons.
                let [source, input] = [source, Some(input)].map(|width| width.map(|it| it - 22.0));
                [source, input, Some(rest([source, input]))]
            }
            () if is_input_folded => [source, Some(input), readers],
            () => [source, Some(rest([source, readers])), readers],
        };
        let mut places = share(line, &widths.iter().flatten().copied().collect::<Vec<_>>()).into_iter();
        let chip = |it: Bounds| Bounds { y: it.center().y - CHIP_HEIGHT / 2.0, height: CHIP_HEIGHT, ..it };
        let [source, input, readers] = widths.map(|width| width.and_then(|_| places.next()));
        let input = input.unwrap_or(line);
        Head {
            source: source.map(chip),
            input: if is_input_folded { chip(input) } else { input },
            readers: readers.map(|it| if is_doubled { it } else { chip(it) }),
            is_input_folded,
            are_readers_folded: !is_doubled,
        }
    }
}
