//! The boards of the cleaner, of a group's leader, and of a broker that checks a batch.

use kafka_lab_analysis::words::{count, duration};
use kafka_lab_model::seam::Question;
use kafka_lab_parts::round::Board;
use kafka_lab_picture::cluster::{KeyColours, KeyHash};

use super::parts::{CELL_HEIGHT, Columns, INNER_WIDTH, MARGIN, ROW_HEIGHT, at_origin, shape_at, thirds};
use super::{Drawing, HEIGHT, InputKind};
use crate::kit::log;
use crate::kit::machine::{self, Band, CHIP_HEIGHT, Icon};
use crate::kit::record::{self, Record, State};
use crate::paint::shape::{Bounds, Shape, TextStyle, grow, label, point, rect};

pub(super) fn cleaning(drawing: &mut Drawing, board: &Board, removed: &[i64]) {
    let card = rect(MARGIN, 44.0, INNER_WIDTH, 182.0);
    let chassis = machine::chassis("cleaner".to_owned(), card, Band::Top(CHIP_HEIGHT), "cv-server");
    drawing.shapes.push(machine::chip_nameplate(chassis, Icon::Cleaner, ["you", "the log cleaner"], card.width));
    let records = rect(card.x + 10.0, card.y + 62.0, card.width - 20.0, 52.0);
    drawing.shapes.push(log::track("track".to_owned(), records));
    let keys = board.log.iter().filter_map(|entry| entry.key.as_deref()).map(|key| KeyHash::new(key.as_bytes()));
    let (colours, pitch) =
        (KeyColours::of_log(&Vec::from_iter(keys)), (records.width + 5.0) / removed.len().max(6) as f64);
    for (field, (entry, question)) in board.log.iter().zip(&board.questions).enumerate() {
        let Question::KeepRecord { offset, is_tombstone, delete_horizon_ms, now_ms, .. } = question else { continue };
        let area = Bounds { x: records.x + pitch * field as f64, width: pitch - 5.0, ..records };
        let (own, is_removed, key) = (at_origin(area), removed[field] == 1, entry.key.as_deref());
        let shape = shape_at(format!("record/{offset}"), area, if is_removed { "is-removed" } else { "board" });
        drawing.shapes.push(match is_tombstone {
            true => Record::new(&colours, key, None).with_state(State::Tombstone).draw(shape, own),
            false => Record::new(&colours, key, entry.value.as_deref()).draw(shape, own),
        });
        if is_removed {
            drawing.shapes.push(record::strike(
                shape_at(format!("strike/{offset}"), area, "tone-danger"),
                own,
                "tone-bar",
            ));
        }
        let above = point(area.center().x, area.y - 12.0);
        drawing.shapes.push(log::offset(format!("offset/{offset}"), above, offset.to_string()));
        if *is_tombstone {
            let lines = match delete_horizon_ms.map(|horizon| now_ms - horizon) {
                None => ["new, so not".to_owned(), "expired yet".to_owned()],
                Some(ms @ 0..) => ["expired".to_owned(), format!("{} ago", duration(ms))],
                Some(ms) => ["expires".to_owned(), format!("in {}", duration(-ms))],
            };
            let at = point(area.center().x.clamp(card.x + 44.0, card.right() - 44.0), area.bottom() + 24.0);
            let lines = [0.0, 16.0].into_iter().zip(lines).map(|(y, text)| label(0.0, y, text, "quiet").centred());
            drawing.shapes.push(lines.fold(Shape::new(format!("horizon/{offset}"), at, "board"), Shape::text));
        }
        let name =
            format!("Remove offset {offset}: {} {}", key.unwrap_or_default(), entry.value.as_deref().unwrap_or("null"));
        drawing.input(field, InputKind::Checkbox, name, rect(area.x - 2.5, area.y - 24.0, pitch, area.height + 48.0));
    }
}

/// A column for each partition, whose token lies in its reader's row, or above the rows.
pub(super) fn assignment(drawing: &mut Drawing, board: &Board, readers: &[i64]) {
    const PITCH: f64 = ROW_HEIGHT + 2.0;
    let Question::AssignPartitions { members, partitions } = board.question() else { return };
    let columns = Columns::new(i64::from(*partitions));
    let first = ((HEIGHT - PITCH * (members.len() as f64 - 1.0)) / 2.0 - 6.0).max(48.0);
    let top = |reader: i64| first + PITCH * reader as f64 + if reader == Board::NOBODY { 6.0 } else { 0.0 };
    for (reader, (member, name)) in (0..).zip(members.iter().zip(&board.peers)) {
        let share = readers.iter().filter(|it| **it == reader).count();
        drawing.row(top(reader), "cv-consumer", name, &format!("gets {share}"));
        for partition in 0..*partitions {
            let area = grow(columns.cell(i64::from(partition), top(reader)), -2.0);
            let class = if member.owned.contains(&partition) { "board-owned" } else { "board-slot" };
            let slot = shape_at(format!("slot/{reader}/{partition}"), area, "board").rect(at_origin(area), 6.0, class);
            let number = label(area.width / 2.0, 21.5, partition.to_string(), "quiet");
            let is_taken = readers[partition as usize] == reader;
            drawing.shapes.push(if is_taken { slot } else { slot.text(number.centred()) });
        }
    }
    for (partition, reader) in (0..).zip(readers) {
        let area = columns.cell(partition, top(*reader));
        let shape = shape_at(format!("partition/{partition}"), area, "board").rect(at_origin(area), 8.0, "board-token");
        let number = label(area.width / 2.0, 24.5, partition.to_string(), "tag-text").styled(TextStyle::Value);
        drawing.shapes.push(shape.text(number.centred()));
        for (other, name) in (0..).zip(&board.peers) {
            let area = rect(columns.x(partition), top(other), columns.x(1) - columns.x(0), ROW_HEIGHT);
            let name = format!("Give partition {partition} to {name}");
            drawing.input(partition as usize, InputKind::Radio(other), name, area);
        }
    }
    let text =
        if readers.contains(&Board::NOBODY) { "no reader".to_owned() } else { count(readers.len(), "partition") };
    drawing.text("heading", point(MARGIN + 2.0, first - 18.0), text, (TextStyle::Small, "quiet"));
}

pub(super) fn batch(drawing: &mut Drawing, board: &Board, chosen: i64) {
    const TOP: f64 = 62.0;
    let Question::CheckBatch { epoch, first_sequence, producer, .. } = board.question() else { return };
    let columns = Columns::new(board.log.len() as i64);
    let name = board.peers.first().map_or("", String::as_str);
    let chip = drawing.peer(("cv-producer", Icon::Producer), [name, ""], TOP);
    drawing.row(TOP, "cv-leading", "you", &board.machine);
    for (column, entry) in (0..).zip(&board.log) {
        drawing.record(format!("record/{column}"), columns.cell(column, TOP), entry, "board", false);
    }
    if let Some(entry) = &board.written {
        let area = rect(chip.right() + 10.0, 3.0, columns.cell(0, TOP).width, CELL_HEIGHT);
        drawing.record(format!("record/{}", board.log.len()), area, entry, "board", true);
        drawing.ring(area);
        drawing.text("new", point(area.right() + 8.0, 26.0), "this batch".to_owned(), (TextStyle::Small, "quiet"));
    }
    let seen = |number: Option<i32>| number.map_or("none".to_owned(), |number| number.to_string());
    let last_sequence = producer.as_ref().and_then(|it| it.recent.last()).map(|(_, last)| *last);
    let table = [
        ("", ["epoch".to_owned(), "sequence".to_owned()], (TextStyle::Body, "quiet")),
        ("this batch", [epoch.to_string(), first_sequence.to_string()], (TextStyle::Large, "")),
        (
            "your latest",
            [seen(producer.as_ref().map(|it| it.epoch.into())), seen(last_sequence)],
            (TextStyle::Large, ""),
        ),
    ];
    for ((heading, cells, (style, class)), area) in table.into_iter().zip(thirds(TOP + ROW_HEIGHT + 12.0, 84.0)) {
        let line = |y, text, class| label(area.width / 2.0, y, text, class).centred();
        let shape = shape_at(format!("numbers/{heading}"), area, "board").text(line(14.0, heading.to_owned(), "quiet"));
        let cells = [44.0, 74.0].into_iter().zip(cells).map(|(y, text)| line(y, text, class).styled(style));
        drawing.shapes.push(cells.fold(shape, Shape::text));
    }
    drawing.options(&["Store it", "It's a retry", "Refuse it"], chosen);
}
