//! Programs that all talk to each other, and the same programs with a log between them.

use kafka_lab_picture::cluster::KeyColours;

use leptos::prelude::*;

use crate::host::{Host, Picture};
use crate::kit::log;
use crate::kit::machine::{self, Band, Icon};
use crate::kit::record::Record;
use crate::kit::wire::Curve;
use crate::paint::shape::{Bounds, Plane, Shape, point, rect};
use crate::paint::viewport::Viewport;

const BAND: f64 = 34.0;

#[derive(Clone, Copy, Debug)]
pub struct Integration {
    pub writers: &'static [&'static str],
    pub readers: &'static [&'static str],
    /// Its name, if there is one.
    pub log: Option<&'static str>,
}

pub fn integration_view(label: &'static str, state: Signal<Integration>) -> AnyView {
    Host::animated().derived_view(label, move |size| (draw(state.get(), size), None), None)
}

fn draw(Integration { writers, readers, log }: Integration, (width_px, height_px): (f64, Option<f64>)) -> Picture {
    let least = 9.0 * (BAND + 6.0);
    let scale = height_px.map_or(1.0, |height| (height / least).min((width_px / 720.0).max(1.0)));
    let (width, height) = (width_px.max(320.0) / scale, height_px.map_or(least, |it| it / scale - 1.0));
    let side = if width < 560.0 { 104.0 } else { 136.0 };
    let place =
        |x, index: usize, count: usize| rect(x, height * (index as f64 + 0.5) / count as f64 - BAND / 2.0, side, BAND);
    let left = |index| place(12.0, index, writers.len());
    let right = |index| place(width - 12.0 - side, index, readers.len());
    let middle = ((width - 2.0 * side) * 0.42).max(78.0);
    let broker = rect((width - middle) / 2.0, height / 2.0 - 60.0, middle, 86.0);
    let mut shapes = Vec::new();
    shapes.extend(writers.iter().enumerate().map(|(at, name)| program(name, left(at), "cv-producer", Icon::Producer)));
    shapes.extend(readers.iter().enumerate().map(|(at, name)| program(name, right(at), "cv-consumer", Icon::Consumer)));
    let (from, to) = (|at| point(left(at).right(), left(at).center().y), |at| point(right(at).x, right(at).center().y));
    if let Some(name) = log {
        let records = rect(broker.x + 12.0, broker.y + BAND + 12.0, broker.width - 24.0, 28.0);
        shapes.extend([program(name, broker, "cv-leading", Icon::Broker), log::track("log".into(), records)]);
        for (at, key) in writers.iter().enumerate().take(((records.width + 3.0) / 28.0) as usize) {
            let shape = Shape::new(format!("record/{key}"), point(records.x + 28.0 * at as f64, records.y), "");
            shapes.push(
                Record::small(KeyColours::USUAL, Some(key))
                    .draw(shape, rect(0.0, 0.0, 25.0, 28.0))
                    .entering_from(format!("body/{key}")),
            );
        }
        // A writer's first wire swings over to the log.
        let [input, output] = [broker.x, broker.right()].map(|x| point(x, height / 2.0));
        shapes.extend(
            (0..writers.len()).map(|at| Curve::horizontal(from(at), input).wire(format!("wire/{at}-0"), "cv-producer")),
        );
        shapes.extend(
            (0..readers.len())
                .map(|at| Curve::horizontal(output, to(at)).wire(format!("wire/log-{at}"), "cv-consumer")),
        );
    } else {
        let pairs = (0..writers.len()).flat_map(|writer| (0..readers.len()).map(move |reader| (writer, reader)));
        shapes
            .extend(pairs.map(|(a, b)| Curve::horizontal(from(a), to(b)).wire(format!("wire/{a}-{b}"), "wire unused")));
    }
    shapes.iter_mut().for_each(|shape| shape.plane = Plane::Scrolled);
    Picture { shapes, viewport: Viewport::scaled(width, height, scale), ..Picture::default() }
}

fn program(name: &str, area: Bounds, class: &'static str, icon: Icon) -> Shape {
    machine::nameplate(
        machine::chassis(format!("body/{name}"), area, Band::Top(BAND), class),
        icon,
        name,
        (area.width - 4.0, BAND),
    )
    .0
}
