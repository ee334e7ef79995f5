//! Reading and printing amounts and rates.

use kafka_lab_design::design::quantity::{Unit, thousandths};
use kafka_lab_design::design::rate::Rate;
use kafka_lab_design::design::units::{bytes, percent, time};

#[test]
fn an_amount_is_read_however_it_is_typed() {
    for text in ["300000", "300,000", "300_000", "300 000", "300k", "300 K", "0.3m", "300k/s", "300,000 /s"] {
        assert_eq!(Unit::Count.parse(text), Some(300_000), "{text}");
    }
    assert_eq!(["2kb", "2 KB", "2000"].map(|it| Unit::Bytes.parse(it)), [Some(2_000); 3]);
    assert_eq!(["90s", "1.5 min", "90,000"].map(|it| Unit::Milliseconds.parse(it)), [Some(90_000); 3]);
    assert_eq!(["0.25", ".25 ms", "250us"].map(|it| Unit::Microseconds.parse(it)), [Some(250); 3]);
    assert_eq!([250, 10_000, 1].map(thousandths), ["0.25", "10", "0.001"]);
}

#[test]
fn an_unclear_amount_is_refused() {
    let separators = ["300.000", "1,5k", "3,00", ",300", "0,400", "00,400", "0 400"];
    for text in ["", "k", "1.2345k", "-1", "+1", "1e3", "5 s", "99999999999999999m"].into_iter().chain(separators) {
        assert_eq!(Unit::Count.parse(text), None, "{text}");
    }
}

#[test]
fn amounts_are_rounded_to_what_people_say() {
    assert_eq!([200, 1_000, 4_460_000, 124_600_000].map(bytes), ["200 B", "1 KB", "4.5 MB", "125 MB"]);
    assert_eq!([13, 9_000, 90_000, 30 * 3_600_000].map(time), ["13 ms", "9 s", "1.5 min", "30 h"]);
    assert_eq!([41_666, 1_304_000].map(percent), ["4.2%", "130%"]);
}

#[test]
fn a_rate_is_read_shown_and_printed_at_any_scale() {
    for (typed, label) in
        [("1/h", "1/h"), ("0.2", "0.2/s"), ("90 / MIN", "1.5/s"), ("48/day", "2/h"), ("1.25m", "1,250,000/s")]
    {
        let rate = Rate(Unit::Rate.parse(typed).unwrap());
        assert_eq!((rate.label().as_str(), Unit::Rate.parse(&rate.print())), (label, Some(rate.0)));
    }
    assert_eq!(Rate::HOURLY.to_string(), "0.00028");
    assert_eq!(Unit::Rate.parse("300.000"), None);
}
