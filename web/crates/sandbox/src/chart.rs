//! What the selected consumer or group has been doing. It follows the clock.

use kafka_lab_picture::cluster::Entity;
use kafka_lab_picture::consumer_chart::ConsumerChart;
use leptos::prelude::*;

use super::state::Sandbox;
use web_drawing::pictures::cluster::{Turn, Turns};
use web_widgets::consumer_chart::{ConsumerChartView, first_length_ms};

/// While the clock runs, the chart moves in steps of this share of its length.
const STEPS: i64 = 200;

/// `None` for whatever has no timeline, such as a console consumer.
pub(super) fn chart(sandbox: Sandbox, subject: Entity) -> Option<AnyView> {
    let session = sandbox.session.read_untracked();
    let (world, now, turns) = (session.live().world(), session.live().now(), Turns::from_context());
    ConsumerChart::read(world, subject, now..now, now)?;
    let playing = Signal::derive(move || sandbox.is_running());
    let read = Callback::new(move |(length_ms, shown): (i64, Option<ConsumerChart>)| {
        let session = sandbox.session.read();
        let now = session.live().now();
        let can_wait = |shown: &ConsumerChart| {
            let is_recent = (0..length_ms / STEPS).contains(&(now.0 - shown.now.0));
            sandbox.returning_to().is_some() || !turns.is_due(Turn::Text) || playing.get() && is_recent
        };
        shown.filter(can_wait).or_else(|| {
            let mut chart = ConsumerChart::latest(session.live().world(), subject, length_ms, now)?;
            if sandbox.on_call.read().as_ref().is_some_and(|on_call| on_call.conceal.is_some()) {
                chart.conceal();
            }
            Some(chart)
        })
    });
    let first_length_ms = first_length_ms(world, subject, now);
    Some(view! { <ConsumerChartView first_length_ms read playing/> }.into_any())
}
