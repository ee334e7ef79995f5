//! A deployment as a picture: a row for each partition, the consumers' colours over time, and red where nobody reads.

use std::fmt::Write;

use kafka_lab_model::ids::Tick;
use kafka_lab_sim::deployment::RolledOut;
use leptos::prelude::*;

/// The picture is drawn on so many units, and stretched to the room there is.
const WIDTH: f64 = 1_000.0;
const ROW: f64 = 10.0;
const FILLS: usize = 5;

/// `lasts_ms`: how long the longest deployment takes that is drawn beside this one.
pub(super) fn picture(rolled: &RolledOut, lasts_ms: i64) -> AnyView {
    let until = rolled.began.plus_ms(lasts_ms);
    let x = |at: Tick| {
        let share = lossy(at.0.clamp(rolled.began.0, until.0) - rolled.began.0) / lossy(lasts_ms.max(1));
        share * WIDTH
    };
    let mut fills = vec![String::new(); FILLS];
    let mut gaps = String::new();
    let mut top = 0.0;
    for lane in &rolled.lanes.0 {
        for span in lane.spans.iter().filter(|span| span.until.is_none_or(|ends| ends > rolled.began)) {
            let fill = usize::from(span.member.0.saturating_sub(1)) % FILLS;
            draw(&mut fills[fill], x(span.from), x(span.until.unwrap_or(until)), top);
        }
        for (from, ends) in lane.gaps(rolled.began, rolled.over) {
            draw(&mut gaps, x(from), x(ends), top);
        }
        top += ROW;
    }
    let readers = fills.into_iter().enumerate().map(|(fill, d)| {
        view! { <path d=d class=format!("deployed-reader key-{}", fill + 1)></path> }
    });
    view! {
        <svg class="deployed" viewBox=format!("0 0 {WIDTH} {top}") preserveAspectRatio="none" aria-hidden="true">
            {readers.collect_view()}
            <path d=gaps class="deployed-gap"></path>
        </svg>
    }
    .into_any()
}

/// A box in the row at `top`, with a little room below it.
fn draw(d: &mut String, left: f64, right: f64, top: f64) {
    if right > left {
        let _ = write!(d, "M{left:.1} {top}H{right:.1}V{}H{left:.1}Z", top + ROW * 0.85);
    }
}

#[expect(clippy::cast_precision_loss, reason = "milliseconds of a deployment, far fewer than 2^52")]
fn lossy(ms: i64) -> f64 {
    ms as f64
}
