use kafka_lab_picture::frame::{Direction, Wire};
use kafka_lab_sim::command::Link;

use super::*;
use crate::pictures::stage::sample;

fn draw(frame: &Frame, width_px: f64) -> String {
    picture(layers::STANDARD, frame, &View::of_width(width_px), "a stage")
}

fn well_formed(svg: &str) -> Result<(), roxmltree::Error> {
    roxmltree::Document::parse(svg).map(drop)
}

#[test]
fn every_sample_is_a_well_formed_picture_at_every_size() {
    for (name, frame) in sample::all() {
        for width_px in [360.0, 390.0, 820.0, 928.0] {
            let svg = draw(&frame, width_px);
            assert_eq!(well_formed(&svg), Ok(()), "{name} at {width_px}");
            assert!(!svg.contains("NaN") && !svg.contains("inf"), "{name} at {width_px}");
            assert!(
                !svg.contains(&["sty", "le="].concat()),
                "{name}: the content security policy forbids style attributes"
            );
        }
    }
}

#[test]
fn what_a_record_says_can_not_become_markup() {
    let mut frame = sample::replication();
    frame.tapes[0].cells[0].key = Some("<script>\"&".to_owned());
    frame.tapes[0].cells[0].value = Some("</svg>".to_owned());
    let svg = draw(&frame, 928.0);
    assert!(!svg.contains("<script>"));
    assert_eq!(svg.matches("</svg>").count(), 1);
    assert_eq!(well_formed(&svg), Ok(()));
}

#[test]
fn the_picture_says_what_the_frame_holds() {
    let svg = draw(&sample::replication(), 928.0);
    for words in
        ["broker 1", "leader", "high watermark 7", "high watermark 6", "log end 9", "offset 8", "c1 at 5", "epoch 5"]
    {
        assert!(svg.contains(&format!(">{words}<")), "{words} is not in the picture");
    }
}

#[test]
fn a_message_on_a_cut_link_leaves_the_word_cut_in_view() {
    let mut frame = sample::replication();
    let fetch = frame.messages.iter().find(|message| message.label == "fetch offset 8").expect("a fetch").id;
    let link = Link { from: fetch.to, to: fetch.from };
    let cut = Direction { cut: true, ..Direction::default() };
    frame.wires = vec![Wire { link, there: cut, back: cut }];
    assert!(draw(&frame, 928.0).contains(">cut<"));
}

/// The smallest stage there is, word for word: a change in how a tape is drawn shows here.
#[test]
fn one_record_on_one_tape() {
    let mut frame = Frame::default();
    let ends = sample::Ends { high_watermark: 1, log_end: 1 };
    frame.tapes = vec![sample::tape(1, kafka_lab_picture::frame::ReplicaRole::Leader, ends)];
    let svg = draw(&frame, 390.0);
    let lines = svg.replace("<g", "\n<g");
    let cell = lines.lines().find(|line| line.contains("class=\"cell\"")).expect("a cell is drawn");
    assert_eq!(
        cell,
        concat!(
            r#"<g class="cell" transform="translate(22 63)">"#,
            r#"<title>record at offset 0 on broker 1: key ada, value +50, committed</title> "#,
            r#"<rect class="hit" x="0" y="0" width="41" height="40"/>"#,
            r#"<rect class="cell-edge key-3" x="0" y="0" width="41" height="40" rx="7"/>"#,
            r#"<rect class="cell-box key-3" x="0" y="0" width="41" height="37" rx="6"/>"#,
            r#"<path class="cell-stripes key-3" d=""/>"#,
            r#"<text class="t-small cell-key on-key" x="20.5" y="15.5" text-anchor="middle">ada</text> "#,
            r#"<text class="t-small-value cell-value on-key" x="20.5" y="31" text-anchor="middle">+50</text> </g>"#,
        )
    );
}
