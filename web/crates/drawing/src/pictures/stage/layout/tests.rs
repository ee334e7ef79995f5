use super::*;
use crate::paint::shape::{Plane, Role, Shape, collisions, point};
use crate::pictures::stage::question::{Asks, Place, Question};
use crate::pictures::stage::{layers, sample};
use kafka_lab_model::ids::ConsumerIndex;
use kafka_lab_picture::frame::ReplicaRole;

const WIDTHS_PX: [f64; 7] = [360.0, 390.0, 465.0, 614.0, 820.0, 928.0, 1_200.0];

fn each(check: impl Fn(&str, &Frame, &Layout)) {
    for (name, frame) in sample::all() {
        for width_px in WIDTHS_PX {
            let layout = Layout::of(&frame, &View::of_width(width_px));
            check(&format!("{name} at {width_px}"), &frame, &layout);
        }
    }
}

#[test]
fn an_offset_comes_back_from_anywhere_in_its_column() {
    each(|name, _, layout| {
        for offset in -3..40 {
            let left = layout.x_from_offset(Offset(offset));
            for share in [0.001, 0.3, 0.999] {
                assert_eq!(layout.offset_from_x(left + share * layout.metrics.pitch), Offset(offset), "{name}");
            }
        }
    });
}

#[test]
fn a_border_comes_back_from_half_a_column_around_it() {
    each(|name, _, layout| {
        for offset in 0..40 {
            let border = layout.border_x(Offset(offset));
            for share in [-0.45, 0.0, 0.45] {
                let x = border + share * layout.metrics.pitch;
                assert_eq!(layout.border_from_x(x), Offset(offset), "{name} at {share}");
            }
        }
    });
}

#[test]
fn a_far_offset_neither_overflows_nor_lies() {
    let layout = Layout::of(&sample::replication(), &View::of_width(928.0));
    assert!(layout.x_from_offset(Offset(i64::MAX)).is_finite());
    assert!(layout.x_from_offset(Offset(i64::MIN)).is_finite());
}

#[test]
fn a_phone_is_laid_out_again() {
    let layout = Layout::of(&sample::replication(), &View::of_width(390.0));
    assert_eq!(layout.size, SizeClass::Phone);
    assert!(layout.metrics.cell_width >= 40.0 && layout.metrics.cell_height >= 40.0);
    for row in &layout.tapes {
        assert!(row.bottom - row.flag_top <= 102.0, "a tape takes {} px", row.bottom - row.top);
    }
}

#[test]
fn a_picture_grows_with_its_box_and_never_shrinks_below_its_own_size() {
    let frame = sample::empty();
    let scales = [(929.0, 200.0), (929.0, 690.0), (1_409.0, 850.0)].map(|(width, height)| {
        let layout = Layout::of(&frame, &View { height_px: Some(height), ..View::of_width(width) });
        assert!(layout.fit.scale() == 1.0 || layout.height_px * layout.fit.scale() <= height);
        layout.fit.scale()
    });
    assert!(scales[0] == 1.0 && scales[1] >= 1.4 && scales[2] > scales[1], "{scales:?}");
}

#[test]
fn bodies_stay_in_place_when_their_contents_go() {
    for width_px in WIDTHS_PX {
        let (mut frame, view) = (sample::folded(), View { height_px: Some(800.0), ..View::of_width(width_px) });
        let full = Layout::of(&frame, &view);
        frame.tapes[0].marks.clear();
        for actor in &mut frame.actors {
            actor.pending.clear();
            actor.lines.clear();
            actor.table.iter_mut().for_each(|table| table.rows.clear());
        }
        assert_eq!(Layout::of(&frame, &View { fit: Some(full.fit), ..view }).bodies, full.bodies, "{width_px}");
    }
}

#[test]
fn bodies_keep_apart_and_contain_their_text() {
    each(|name, _, layout| {
        for (index, body) in layout.bodies.iter().enumerate() {
            assert!(layout.bodies[..index].iter().all(|other| !other.bounds.overlaps(body.bounds)), "{name}");
        }
        for (text, area) in layout.contents.shapes.iter().flat_map(Shape::text_bounds) {
            let body = layout.bodies.iter().find(|body| body.bounds.overlaps(area)).expect(text).bounds;
            assert!(area.right() <= body.right() && area.bottom() <= body.bottom(), "{name}: {text}");
        }
    });
}

#[test]
fn the_live_end_is_in_view_until_it_is_scrolled_away() {
    each(|name, frame, layout| {
        let end = layout.x_from_offset(layout.live_end) - layout.scroll_px;
        let lane = layout.width_px - layout.metrics.log_inset;
        assert!(end <= lane + 1e-9, "{name}: the log end at {end} lies in the lane that begins at {lane}");
        let view = View { scroll_px: Some(0.0), ..View::of_width(layout.width_px) };
        assert!(Layout::of(frame, &view).scroll_px.abs() < 1e-9);
        let far = View { scroll_px: Some(1e9), ..View::of_width(layout.width_px) };
        assert!((Layout::of(frame, &far).scroll_px - layout.scroll_px).abs() < 1e-9, "{name}");
    });
}

/// A record that is cut through its plus sign would say something else.
#[test]
fn at_the_live_end_no_record_is_cut_at_the_left() {
    each(|name, _, layout| {
        let gutter = layout.log_window().x;
        for offset in layout.visible.clone() {
            let left = layout.x_from_offset(Offset(offset)) - layout.scroll_px;
            let is_cut = left < gutter && left + layout.metrics.cell_width > gutter;
            assert!(!is_cut, "{name}: offset {offset} begins at {left}");
        }
    });
}

#[test]
fn a_flag_says_all_it_has_room_for_beside_an_answer() {
    let mut frame = sample::replication();
    frame.tapes[0] = sample::tape(1, ReplicaRole::Leader, sample::Ends { high_watermark: 4, log_end: 6 });
    frame.tapes.truncate(1);
    let place = Place::OnTape { tape: frame.tapes[0].id.clone(), asks: Asks::HighWatermark };
    for (candidate, words) in [(None, "high watermark 4"), (Some(8), "high watermark 4"), (Some(5), "high watermark 4")]
    {
        let answer = Answer::of(Question { place: place.clone(), start: 4 }, candidate, &frame);
        let layout = Layout::of(&frame, &View { answer: Some(answer), ..View::of_width(928.0) });
        let shapes = layers::draw(layers::STANDARD, &frame, &layout);
        let flag = shapes.iter().find(|shape| shape.key == "high-watermark/b1").expect("it is drawn");
        assert_eq!(flag.text_bounds().next().map(|(words, _)| words), Some(words), "beside {candidate:?}");
    }
}

#[test]
fn a_long_log_draws_only_what_is_near() {
    let ends = sample::Ends { high_watermark: 5_000, log_end: 5_000 };
    let frame = Frame { tapes: vec![sample::tape(1, ReplicaRole::Leader, ends)], ..Frame::default() };
    let layout = Layout::of(&frame, &View::of_width(928.0));
    let shapes = layers::draw(layers::STANDARD, &frame, &layout);
    assert!(shapes.len() < 400, "{} shapes", shapes.len());
    assert!(shapes.iter().any(|shape| shape.key == "cell/b1/4999"));
}

#[test]
fn no_text_is_under_12_px() {
    for style in [TextStyle::Small, TextStyle::SmallBold, TextStyle::Body, TextStyle::Bold] {
        assert!(style.size_px() >= 12.0);
    }
}

#[test]
fn keys_are_unique() {
    each(|name, frame, layout| {
        let mut keys: Vec<String> =
            layers::draw(layers::STANDARD, frame, layout).into_iter().map(|shape| shape.key.to_string()).collect();
        keys.sort();
        let twice = keys.windows(2).find(|pair| pair[0] == pair[1]);
        assert_eq!(twice, None, "{name}");
    });
}

#[test]
fn what_can_be_hit_is_24_px_at_least() {
    each(|name, frame, layout| {
        for shape in layers::draw(layers::STANDARD, frame, layout) {
            if let Some(target) = &shape.target {
                assert!(target.hit.width >= 24.0 && target.hit.height >= 24.0, "{name}: {}", shape.key);
            }
        }
    });
}

#[test]
fn no_two_labels_lie_on_each_other() {
    each(|name, frame, layout| {
        let texts = seen_texts(&layers::draw(layers::STANDARD, frame, layout), layout);
        assert_eq!(collisions(&texts), [""; 0], "{name}");
    });
}

#[test]
fn no_label_is_cut_by_the_edge_of_the_stage() {
    each(|name, frame, layout| {
        for shape in layers::draw(layers::STANDARD, frame, layout) {
            for (words, bounds) in shape.text_bounds() {
                if shape.plane == Plane::Fixed {
                    assert!(bounds.x >= 0.0 && bounds.right() <= layout.width_px, "{name}: {}: {words}", shape.key);
                } else {
                    assert!(bounds.right() <= layout.content_width_px, "{name}: {}: {words}", shape.key);
                }
            }
        }
    });
}

#[test]
fn a_text_fits_into_its_cell() {
    each(|name, frame, layout| {
        for shape in layers::draw(layers::STANDARD, frame, layout) {
            if shape.role != Role::Cell {
                continue;
            }
            for (words, bounds) in shape.text_bounds() {
                let right = shape.at.x + layout.metrics.cell_width;
                assert!(bounds.x >= shape.at.x && bounds.right() <= right, "{name}: {words} in {}", shape.key);
            }
        }
    });
}

#[test]
fn an_answer_and_the_mark_it_moves_can_both_be_read() {
    let frame = sample::replication();
    let question =
        Question { place: Place::OnTape { tape: frame.tapes[0].id.clone(), asks: Asks::HighWatermark }, start: 7 };
    for width_px in WIDTHS_PX {
        for candidate in 7..=9 {
            let answer = Answer::of(question.clone(), Some(candidate), &frame);
            let view = View { answer: Some(answer), ..View::of_width(width_px) };
            let layout = Layout::of(&frame, &view);
            let shapes = layers::draw(layers::STANDARD, &frame, &layout);
            let words = |key: &str| {
                let shape = shapes.iter().find(|shape| shape.key == key).expect("it is drawn");
                shape.text_bounds().next().expect("it has words").1
            };
            let (answer, mark) = (words("answer"), words("high-watermark/b1"));
            assert!(!answer.overlaps(mark), "{candidate} at {width_px}: {answer:?} and {mark:?}");
        }
    }
}

#[test]
fn the_words_at_a_log_end_keep_clear_of_an_answer() {
    let frame = sample::replication();
    let mut with_words = 0;
    for (tape, asks) in frame.tapes.iter().flat_map(|tape| [Asks::Cell, Asks::LogEnd].map(|asks| (tape, asks))) {
        let question = Question { place: Place::OnTape { tape: tape.id.clone(), asks }, start: tape.log_end.0 };
        for (width_px, further) in WIDTHS_PX.into_iter().flat_map(|width_px| (0..4).map(move |more| (width_px, more))) {
            let answer = Answer::of(question.clone(), Some(tape.log_end.0 + further), &frame);
            let view = View { answer: Some(answer), ..View::of_width(width_px) };
            let layout = Layout::of(&frame, &view);
            let shapes = layers::draw(layers::STANDARD, &frame, &layout);
            let of = |key: &str| shapes.iter().filter(|shape| shape.key.as_str().starts_with(key)).collect::<Vec<_>>();
            let answer = of("answer")[0];
            let width = if asks == Asks::Cell { layout.metrics.cell_width } else { 5.0 };
            let drawn = Bounds { x: answer.at.x, y: answer.at.y, width, height: layout.metrics.cell_height };
            let place = frame.tapes.iter().position(|other| other.id == tape.id).expect("it is one of them");
            // Where they have no room before the answer, they are not there.
            if let Some((_, words)) = of("log-end/")[place].text_bounds().next() {
                assert!(!words.overlaps(drawn), "{:?}, {asks:?} {further} further at {width_px}: {words:?}", tape.id);
                with_words += 1;
            }
        }
    }
    assert!(with_words > 0);
}

#[test]
fn the_words_of_an_answer_keep_clear_of_the_flag() {
    let frame = sample::replication();
    for tape in frame.tapes.iter().enumerate().map(|(place, tape)| (place, &tape.id, tape.log_end.0)) {
        let (place, id, log_end) = tape;
        for (width_px, candidate) in
            WIDTHS_PX.into_iter().flat_map(|width_px| (0..=log_end + 2).map(move |at| (width_px, at)))
        {
            let question = Question { place: Place::OnTape { tape: id.clone(), asks: Asks::Border }, start: 0 };
            let answer = Some(Answer::of(question, Some(candidate), &frame));
            let layout = Layout::of(&frame, &View { answer, scroll_px: Some(0.0), ..View::of_width(width_px) });
            let shapes = layers::draw(layers::STANDARD, &frame, &layout);
            let of = |key: &str| shapes.iter().filter(|shape| shape.key.as_str().starts_with(key)).collect::<Vec<_>>();
            let words = |shape: &Shape| shape.text_bounds().next().expect("it has words").1;
            let (answer, mark) = (words(of("answer")[0]), words(of("high-watermark/")[place]));
            assert!(!answer.overlaps(mark), "{id:?}: {candidate} at {width_px}: {answer:?} and {mark:?}");
        }
    }
}

#[test]
fn an_answer_that_waits_is_in_sight_and_no_message_lies_on_it() {
    let frame = sample::replication();
    for (tape, asks) in frame.tapes.iter().flat_map(|tape| [Asks::Cell, Asks::HighWatermark].map(|asks| (tape, asks))) {
        for width_px in WIDTHS_PX {
            let question = Question { place: Place::OnTape { tape: tape.id.clone(), asks }, start: 0 };
            let answer = Some(Answer::of(question, None, &frame));
            let layout = Layout::of(&frame, &View { answer, ..View::of_width(width_px) });
            let shapes = layers::draw(layers::STANDARD, &frame, &layout);
            let words = |shape: &Shape| shape.text_bounds().next().expect("it has words").1;
            let of = |key: &'static str| shapes.iter().filter(move |shape| shape.key.as_str().starts_with(key));
            let waiting = words(of("answer").next().expect("it is drawn")).moved(point(-layout.scroll_px, 0.0));
            assert!(waiting.x >= 0.0 && waiting.right() <= width_px, "{:?} at {width_px}: {waiting:?}", tape.id);
            for message in of("message/") {
                assert!(!words(message).overlaps(waiting), "{:?}, {asks:?} at {width_px}: {}", tape.id, message.key);
            }
        }
    }
}

#[test]
fn the_words_of_a_reader_are_seen_whole_or_not_at_all() {
    let mut seen = 0;
    for (name, frame) in sample::all() {
        for (width_px, scrolled) in WIDTHS_PX.into_iter().flat_map(|width_px| (0..20).map(move |by| (width_px, by))) {
            let view = View { scroll_px: Some(f64::from(scrolled) * 17.0), ..View::of_width(width_px) };
            let layout = Layout::of(&frame, &view);
            let shapes = layers::draw(layers::STANDARD, &frame, &layout);
            for shape in shapes.iter().filter(|shape| shape.key.as_str().starts_with("reader-words/")) {
                let words = shape.text_bounds().next().expect("it has words").1.moved(point(-layout.scroll_px, 0.0));
                assert!(words.x >= 0.0 && words.right() <= width_px, "{name} at {width_px}, {scrolled}: {words:?}");
                seen += 1;
            }
        }
    }
    assert!(seen > 0);
}

/// On a phone a name stands above its tape, and so do the flags.
#[test]
fn a_flag_keeps_clear_of_the_names() {
    const CLEAR: f64 = 2.0;
    each(|name, frame, layout| {
        let shapes = layers::draw(layers::STANDARD, frame, layout);
        let of = |key: &'static str| shapes.iter().filter(move |shape| shape.key.as_str().starts_with(key));
        let names: Vec<Bounds> = of("name/").chain(of("isr")).flat_map(Shape::text_bounds).map(|(_, at)| at).collect();
        for flag in of("high-watermark/").filter(|_| layout.size == SizeClass::Phone) {
            let words = flag.text_bounds().next().expect("it has words").1;
            let (top, left) = (words.y - 4.0 - CLEAR, words.x - layout.scroll_px - 6.0);
            let cloth = Bounds { x: left, y: top, width: words.width + 14.0, height: 19.0 + 2.0 * CLEAR };
            assert!(names.iter().all(|name| !name.overlaps(cloth)), "{name}: {}", flag.key);
        }
    });
}

#[test]
fn two_tables_are_side_by_side() {
    for width_px in WIDTHS_PX {
        let layout = Layout::of(&sample::folded(), &View::of_width(width_px));
        let [first, second] = [1, 2].map(|id| layout.body(ConsumerIndex(id).into()).unwrap().bounds);
        assert!(first.y == second.y && second.right() <= width_px, "{width_px}");
    }
}

#[test]
fn a_long_table_says_how_many_more_and_keeps_the_row_that_changed() {
    let mut frame = sample::folded();
    frame.actors[2].table.as_mut().unwrap().rows.insert(0, ("abe".into(), 1));
    let shapes = layers::draw(layers::STANDARD, &frame, &Layout::of(&frame, &View::of_width(390.0)));
    let rows: Vec<&str> = shapes.iter().filter_map(|shape| shape.key.as_str().strip_prefix("table-row/c2/")).collect();
    assert_eq!(rows[2..], ["ada", "bo", "eve"]);
    assert!(shapes.iter().flat_map(Shape::text_bounds).any(|(text, _)| text == "2 more"));
}

#[test]
fn what_a_queue_deleted_leaves_its_columns() {
    let mut frame = sample::empty();
    frame.tapes.truncate(1);
    // All of them where there is room, else the last four.
    for (start, width_px, origin) in [(4, 390.0, 0), (10, 1200.0, 0), (10, 390.0, 6), (400, 390.0, 396)] {
        (frame.tapes[0].log_start, frame.tapes[0].log_end) = (Offset(start), Offset(start));
        assert_eq!(Layout::of(&frame, &View::of_width(width_px)).origin, Offset(origin), "{start} at {width_px}");
    }
}

#[test]
fn the_answer_to_a_row_stands_in_the_row() {
    let frame = sample::folded();
    let place = Place::InTable { consumer: ConsumerIndex(1), key: "ada".to_owned() };
    for width_px in WIDTHS_PX {
        let answer = Answer::of(Question { place: place.clone(), start: 45 }, Some(-30), &frame);
        let layout = Layout::of(&frame, &View { answer: Some(answer), ..View::of_width(width_px) });
        let shapes = layers::draw(layers::STANDARD, &frame, &layout);
        let find = |key: &str| shapes.iter().find(|shape| shape.key == key).expect("it is drawn");
        let row = find("table-row/c1/ada");
        let words: Vec<&str> = row.text_bounds().map(|(words, _)| words).collect();
        assert_eq!(words, ["ada", "45, then -30"], "at {width_px}");
        assert!(find("answer").target.is_some());
        let texts = seen_texts(&shapes, &layout);
        assert_eq!(collisions(&texts), [""; 0], "at {width_px}");
    }
}

#[test]
fn named_clients_are_drawn_by_name() {
    for group in ["program=orders", "group.id=billing"] {
        let script = format!(
            "version 1\ncluster brokers=1 offsets.topic.num.partitions=1\nproducer checkout-service-europe\n\
             consumer mailer {group}\nwait 20s\nsend checkout-service-europe key=ada value=1\nwait 1s"
        );
        let run = kafka_lab_sim::timeline::Run::play(&kafka_lab_sim::command::Script::parse(&script).script);
        let frame = kafka_lab_picture::frame::on_stage(run.end(), None);
        for width_px in WIDTHS_PX {
            let shapes = layers::draw(layers::STANDARD, &frame, &Layout::of(&frame, &View::of_width(width_px)));
            let drawn = format!("{:?}", shapes.iter().map(|shape| (&shape.inks, &shape.target)).collect::<Vec<_>>());
            assert!(drawn.contains("mailer") && !drawn.contains("u{2063}"), "{drawn}");
        }
    }
}
