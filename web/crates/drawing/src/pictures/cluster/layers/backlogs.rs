//! The records that wait at each client, and how their number has changed.

use kafka_lab_picture::cluster::{Client, ClusterState, Health, KeyColours, KeyHash, RECORDS_MAX, TREND_SAMPLES};

use crate::kit::log;
use crate::kit::machine::Machine;
use crate::kit::record::Record;
use crate::paint::path::Path;
use crate::paint::shape::{Bounds, Shape, point};
use crate::pictures::cluster::layout::{Card, Layout, TRAY_PITCH, rect};

/// The smallest scale of a trend, so that the usual record or two doesn't look like trouble.
const TREND_RECORDS_MIN: i64 = 20;

pub(super) fn records(state: &ClusterState, layout: &Layout) -> Vec<Shape> {
    state
        .clients()
        .filter_map(|client| Some(backlog(client, layout.card(client.node.entity)?, &state.key_colours)))
        .collect()
}

/// Trays that fill with records, or a bar if there is no room for one.
fn backlog(client: &Client, card: &Card, colours: &KeyColours) -> Shape {
    let shape = Shape::new(format!("backlog/{}", client.node.full_name()), card.origin(), "cv-backlog");
    if let Some(bounds) = card.tray {
        return tray(shape, bounds, &client.backlog.keys, colours);
    }
    if card.queues.is_empty() && !client.backlog.delayed.is_empty() && client.node.session.is_none() {
        let share = client.backlog.keys.len() as f64 / f64::from(RECORDS_MAX);
        let bar = rect(10.0, card.bounds.height - 5.0, (card.bounds.width - 20.0) * share, 3.0);
        return shape.rect(bar, 1.5, "cv-warning");
    }
    card.queues.iter().zip(&client.queues).fold(shape, |shape, ((_, bounds), (_, keys))| {
        tray(log::narrow_track(shape, Bounds { height: TRAY_PITCH - 3.0, ..*bounds }), *bounds, keys, colours)
    })
}

fn tray(mut shape: Shape, bounds: Bounds, keys: &[Option<KeyHash>], colours: &KeyColours) -> Shape {
    let rows = (bounds.height / TRAY_PITCH) as u8;
    let columns = (((bounds.width + 3.0) / TRAY_PITCH) as u8).min(RECORDS_MAX / rows);
    let corner = |slot| point(f64::from(slot % columns) * TRAY_PITCH, f64::from(slot / columns) * TRAY_PITCH);
    let corners = (0..rows * columns).map(|slot| point(bounds.x, bounds.y) + corner(slot));
    for (at, key) in corners.zip(keys) {
        let cell = rect(at.x, at.y, TRAY_PITCH - 3.0, TRAY_PITCH - 3.0);
        shape = Record::hashed(colours, *key).draw(shape, cell);
    }
    shape
}

/// All trends share one scale, so that they can be compared.
pub(super) fn trends(state: &ClusterState, layout: &Layout) -> Vec<Shape> {
    let max = state.clients().flat_map(|client| &client.backlog.trend).copied().fold(TREND_RECORDS_MIN, i64::max);
    let shapes = state.clients().filter_map(|Client { node, backlog, .. }| {
        let card = layout.card(node.entity)?;
        let (area, samples) = (card.trend?, &backlog.trend);
        let x = |index| area.right() - (samples.len() - 1 - index) as f64 * area.width / f64::from(TREND_SAMPLES - 1);
        let at = |index: usize| point(x(index), area.bottom() - area.height * samples[index] as f64 / max as f64);
        let last = samples.len().checked_sub(1)?;
        let bends = (1..last).filter(|index| samples[index - 1..=index + 1] != [samples[*index]; 3]);
        let line = Path::through(&[0].into_iter().chain(bends).chain([last]).map(at).collect::<Vec<_>>());
        let fill = line.clone().vertical_to(area.bottom()).horizontal_to(x(0)).close();
        let class =
            if backlog.delayed.is_empty() { Machine::new(node.entity, node.health).class() } else { "cv-lagging" };
        let shape = Shape::new(
            format!("trend/{}", node.name),
            card.origin(),
            if area.y < card.nameplate.height && node.health == Health::Up { "in-band" } else { class },
        );
        let axis = rect(area.x, area.bottom(), area.width, 1.0);
        Some(shape.rect(axis, 0.0, "cv-track").path(fill, "cv-trend-area").path(line, "cv-trend"))
    });
    shapes.collect()
}
