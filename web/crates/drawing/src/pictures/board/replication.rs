//! The boards of a leader, a follower and the controller.

use kafka_lab_model::rules::acknowledge::Acks;
use kafka_lab_model::seam::Question;
use kafka_lab_parts::round::Board;

use super::parts::{CELL_HEIGHT, Columns, INNER_WIDTH, MARGIN, OPTIONS_TOP, ROW_HEIGHT, at_origin, shape_at, thirds};
use super::{Drawing, InputKind, WIDTH};
use crate::kit::machine::{self, Band, CHIP_HEIGHT, Icon};
use crate::kit::wire::Curve;
use crate::kit::{button, log, mark};
use crate::paint::shape::{Shape, TextStyle, label, point, rect};
use crate::paint::text::width_px;
use crate::pictures::stage::epoch_stamp;

fn isr_note(is_in_sync: bool) -> &'static str {
    if is_in_sync { "in the ISR" } else { "not in the ISR" }
}

pub(super) fn high_watermark(drawing: &mut Drawing, board: &Board, chosen: i64) {
    const TOP: f64 = 42.0;
    const PITCH: f64 = ROW_HEIGHT + 4.0;
    let Question::HighWatermark { current, leader_end, followers, .. } = board.question() else { return };
    let columns = Columns::new(leader_end.0);
    let own = ("you".to_owned(), "cv-leading", board.machine.as_str(), leader_end.0);
    let others = followers.iter().map(|it| {
        let class = if it.in_sync { "cv-following" } else { "cv-lagging" };
        (format!("broker {}", it.id), class, isr_note(it.in_sync), it.log_end.0)
    });
    let mut top = TOP;
    for (name, class, note, end) in [own].into_iter().chain(others) {
        drawing.row(top, class, &name, note);
        for entry in board.log.iter().filter(|entry| entry.offset < end) {
            let (key, area) = (format!("record/{name}/{}", entry.offset), columns.cell(entry.offset, top));
            drawing.record(key, area, entry, "board", entry.offset >= chosen);
        }
        top += PITCH;
    }
    drawing.ruler(columns, TOP);
    drawing.mark(columns.x(current.0), (TOP, TOP), "tone-quiet", format!("so far {current}"));
    drawing.slider(columns, chosen, (TOP, top - 4.0), "high-watermark", "high watermark");
}

pub(super) fn election(drawing: &mut Drawing, board: &Board, chosen: i64) {
    let Question::ChooseLeader { replicas, isr, live, .. } = board.question() else { return };
    let width = machine::chip_width("you", "the controller");
    let own = rect((WIDTH - width) / 2.0, 6.0, width, CHIP_HEIGHT);
    for (place, (id, area)) in (0..).zip(replicas.iter().zip(thirds(82.0, 130.0))) {
        let (name, is_live, is_in_sync) = (format!("broker {id}"), live.contains(id), isr.contains(id));
        let curve = Curve::vertical(point(area.center().x, area.y), point(own.center().x, own.bottom()));
        drawing.shapes.push(curve.wire(format!("wire/{id}"), if is_live { "wire control" } else { "wire cut" }));
        let (class, icon, pulse) = match (is_live, place == chosen) {
            (false, _) => ("cv-crashed", Icon::Stopped, "silent"),
            (true, true) => ("cv-leading", Icon::Broker, "heartbeats arrive"),
            (true, false) => ("cv-following", Icon::Broker, "heartbeats arrive"),
        };
        let chassis = machine::chassis(format!("broker/{id}"), area, Band::Top(CHIP_HEIGHT), class);
        let line = |y, text: &str, class| label(area.width / 2.0, y, text.to_owned(), class).centred();
        let card = machine::chip_nameplate(chassis, icon, [&name, ""], area.width)
            .text(line(51.0, pulse, "quiet"))
            .text(line(71.0, if is_live { isr_note(is_in_sync) } else { "declared dead" }, "").styled(TextStyle::Bold));
        let card = log::slot(card, rect(8.0, 82.0, area.width - 16.0, 28.0)).text(line(100.0, "log unknown", "quiet"));
        drawing.shapes.push(card);
        drawing.input(0, InputKind::Radio(place), name, area);
        if place == chosen {
            let tag = mark::tag_area(0.0, 0.0, "leader");
            let at = point(area.center().x - tag.width / 2.0, area.bottom() - 12.0);
            drawing.shapes.push(mark::tag(Shape::new("leader".to_owned(), at, "isr"), tag, "leader".to_owned()));
        }
    }
    let look = ("cv-server", Icon::Controller);
    drawing.shapes.push(machine::chip("controller".to_owned(), own, look, ["you", "the controller"]));
    let last_line = rect(MARGIN, OPTIONS_TOP, INNER_WIDTH, button::TOUCH_HEIGHT);
    drawing.option(last_line, Board::NOBODY, chosen, "No leader for now");
}

pub(super) fn write(drawing: &mut Drawing, board: &Board, chosen: i64) {
    const TOP: f64 = 92.0;
    let Question::HandleWrite { acks, appended, last_offset, high_watermark, copies, isr_size, min_isr } =
        board.question()
    else {
        return;
    };
    let (columns, acks) = (Columns::new(last_offset.0 + 1), if *acks == Acks::All { "acks=all" } else { "acks=1" });
    let producer = board.peers.first().map_or("", String::as_str);
    let chip = drawing.peer(("cv-producer", Icon::Producer), [producer, acks], TOP);
    drawing.row(TOP, "cv-leading", "you", &board.machine);
    for entry in &board.log {
        let (key, area) = (format!("record/{}", entry.offset), columns.cell(entry.offset, TOP));
        drawing.record(key, area, entry, "board", entry.offset >= high_watermark.0);
    }
    let mut area = columns.cell(last_offset.0, TOP);
    if let Some(entry) = board.written.as_ref().filter(|_| !appended) {
        area = rect(chip.right() + 10.0, 3.0, area.width, CELL_HEIGHT);
        drawing.record(format!("record/{last_offset}"), area, entry, "board", true);
        drawing.text("new", point(area.right() + 8.0, 26.0), "not stored yet".to_owned(), (TextStyle::Small, "quiet"));
    }
    drawing.ring(area);
    drawing.ruler(columns, TOP);
    let text = format!("high watermark {high_watermark}");
    drawing.mark(columns.x(high_watermark.0), (TOP, TOP + ROW_HEIGHT), "high-watermark", text);
    let facts = [(copies, "have the write"), (isr_size, "in the ISR"), (min_isr, "ISR minimum")];
    for ((count, name), area) in facts.into_iter().zip(thirds(TOP + ROW_HEIGHT + 14.0, 52.0)) {
        let line = |y, text: String, class| label(area.width / 2.0, y, text, class).centred();
        let shape = shape_at(format!("fact/{name}"), area, "board")
            .text(line(24.0, count.to_string(), "").styled(TextStyle::Large))
            .text(line(43.0, if *count == 1 { name.replace("have", "has") } else { name.to_owned() }, "quiet"));
        drawing.shapes.push(shape);
    }
    drawing.options(&[if *appended { "Wait" } else { "Store and wait" }, "Acknowledge", "Refuse"], chosen);
}

pub(super) fn truncation(drawing: &mut Drawing, board: &Board, chosen: i64) {
    const TOP: f64 = 152.0;
    let Question::TruncateTo { log_end, high_watermark, epochs, reply } = board.question() else { return };
    let columns = Columns::new(log_end.0);
    drawing.peer(("cv-leading", Icon::Broker), [board.peers.first().map_or("", String::as_str), "the new leader"], TOP);
    let exchange = match (epochs.last(), reply) {
        (Some(own), Some((epoch, end))) => vec![
            ("tone-accent", format!("\u{2191} Where did epoch {} end?", own.epoch)),
            ("tone-accent", format!("\u{2193} Epoch {epoch} ended at offset {end}")),
        ],
        _ => vec![("tone-quiet", "No word from the leader yet".to_owned())],
    };
    for (index, (class, text)) in (0_u8..).zip(exchange) {
        let area = rect(44.0, 44.0 + 32.0 * f64::from(index), width_px(&text, TextStyle::Bold) + 24.0, 26.0);
        let line = label(12.0, 17.5, text, "tone-fill").styled(TextStyle::Bold);
        let bubble = shape_at(format!("bubble/{index}/{class}"), area, class);
        drawing.shapes.push(bubble.rect(at_origin(area), 13.0, "verdict-card").text(line));
    }
    drawing.row(TOP, "cv-following", "you", &board.machine);
    for entry in &board.log {
        let (area, class) =
            (columns.cell(entry.offset, TOP), if entry.offset < chosen { "board" } else { "is-removed" });
        drawing.record(format!("record/{}", entry.offset), area, entry, class, entry.offset >= high_watermark.0);
        if let Some(range) = epochs.iter().rfind(|range| range.start_offset.0 <= entry.offset) {
            let (key, corner) = (format!("stamp/{}", entry.offset), point(area.right() - 5.0, area.y - 2.0));
            drawing.shapes.push(epoch_stamp::disc(key, corner, 7.5, range.epoch, true));
        }
    }
    drawing.ruler(columns, TOP - 2.0);
    let (span, text) = ((TOP, TOP + ROW_HEIGHT), format!("high watermark {high_watermark}"));
    drawing.mark(columns.x(high_watermark.0), span, "high-watermark", text);
    drawing.slider(columns, chosen, span, "tone-normal", "cut at");
}
