//! Where the plot's points and their labels go. Cost runs to the right, and latency upwards.

use kafka_lab_design::topology::Standing;

pub(super) const WIDTH: f64 = 330.0;
pub(super) const HEIGHT: f64 = 236.0;
/// Of the area between the axes.
pub(super) const LEFT: f64 = 50.0;
pub(super) const TOP: f64 = 22.0;
pub(super) const BOTTOM: f64 = 200.0;

/// The side of the square that a marker takes, and the height of a label. A finger needs this much.
pub(super) const CELL: f64 = 24.0;
const MARKER: f64 = 12.0;
const RIM: f64 = 9.0;
const CHARACTER_WIDTH: f64 = 6.4;

/// By its centre. It is [`CELL`] high.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Spot {
    pub x: f64,
    pub y: f64,
    pub width: f64,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Placement {
    pub marker: Spot,
    pub label: Spot,
    /// Of the marker, which has to show around those that are drawn over it.
    pub side: f64,
    /// Otherwise a finger can't tell its marker from another, so only its label can be pressed.
    pub is_alone: bool,
}

impl Spot {
    pub(super) fn distance(&self, other: &Spot) -> f64 {
        (self.x - other.x).hypot(self.y - other.y)
    }

    fn overlaps(&self, other: &Spot) -> bool {
        2.0 * (self.x - other.x).abs() < self.width + other.width - 0.1 && (self.y - other.y).abs() < CELL - 0.1
    }
}

pub(super) struct Scale {
    pub costs: [u64; 2],
    pub latency_ms_max: u64,
}

impl Scale {
    pub(super) fn new(standings: impl Iterator<Item = Standing> + Clone) -> Scale {
        let costs = standings.clone().map(|it| it.cost);
        let costs = [costs.clone().min(), costs.max()].map(Option::unwrap_or_default);
        Scale { costs, latency_ms_max: standings.map(|it| it.latency_ms).max().unwrap_or(0).max(1) }
    }

    pub(super) fn x(&self, cost: u64) -> f64 {
        let [least, most] = self.costs;
        let share = if least == most { 0.5 } else { (cost - least) as f64 / (most - least) as f64 };
        LEFT + 2.0 * CELL + share * (WIDTH - LEFT - 4.0 * CELL)
    }

    pub(super) fn y(&self, latency_ms: u64) -> f64 {
        BOTTOM - latency_ms as f64 / self.latency_ms_max as f64 * (BOTTOM - TOP - 1.5 * CELL)
    }

    /// A marker is always at its figures, even on top of another. Labels keep clear of everything.
    pub(super) fn place(&self, designs: &[(&str, Standing)]) -> Vec<Placement> {
        let marker = |(_, it): &(&str, Standing)| Spot { x: self.x(it.cost), y: self.y(it.latency_ms), width: CELL };
        let mut taken = Vec::from_iter(designs.iter().map(marker));
        for (index, (name, _)) in designs.iter().enumerate() {
            let (marker, width) = (taken[index], name.chars().count() as f64 * CHARACTER_WIDTH);
            let (x, reach) = (marker.x.clamp(LEFT + width / 2.0, WIDTH - width / 2.0), (width + CELL) / 2.0);
            let row = |cells: f64| Spot { x, y: marker.y + cells * CELL, width };
            let sides = [reach, -reach].map(|by| Spot { x: marker.x + by, y: marker.y, width });
            let rows = (5..30).flat_map(|quarters| [quarters, -quarters]).map(|it| row(f64::from(it) / 4.0));
            let further = rows.flat_map(|it| [0.0, 0.5, -0.5].map(|by| Spot { x: it.x + by * (width - CELL), ..it }));
            taken.push(first_free(&taken, [row(-1.0), row(1.0)].into_iter().chain(sides).chain(further)));
        }
        let (markers, labels) = taken.split_at(designs.len());
        let placement = |(index, (&marker, &label)): (usize, (&Spot, &Spot))| {
            let covering = markers[index + 1..].iter().filter(|it| it.distance(&marker) < MARKER / 2.0).count();
            let is_alone = markers.iter().filter(|it| it.overlaps(&marker)).count() == 1;
            Placement { marker, label, side: MARKER + RIM * covering as f64, is_alone }
        };
        markers.iter().zip(labels).enumerate().map(placement).collect()
    }
}

/// The first of all, if none is free.
fn first_free(taken: &[Spot], spots: impl IntoIterator<Item = Spot>) -> Spot {
    let spots = Vec::from_iter(spots);
    let is_inside = |it: &Spot| {
        it.x - it.width / 2.0 >= LEFT - 0.1 && it.x + it.width / 2.0 <= WIDTH + 0.1 && (TOP..=BOTTOM).contains(&it.y)
    };
    *spots.iter().find(|spot| is_inside(spot) && !taken.iter().any(|it| it.overlaps(spot))).unwrap_or(&spots[0])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn markers_are_at_their_figures_and_no_label_covers_anything() {
        let names = ["yours", "minimum ISR 3", "3 zones", "2 copies, 2 brokers", "no linger", "gzip, medium brokers"];
        for spread in 0..64_u64 {
            let designs = Vec::from_iter(names.into_iter().zip(0..).map(|(name, index)| {
                let (cost, latency_ms) = (1_000 + 400 * (spread >> index & 1), 9 + 2 * (spread * index % 3));
                (name, Standing { cost, latency_ms, copies: 2, spare_brokers: 1, spares_zone: false })
            }));
            let scale = Scale::new(designs.iter().map(|it| it.1));
            let placed = scale.place(&designs);
            for (index, (own, (_, standing))) in placed.iter().zip(&designs).enumerate() {
                let exact = Spot { x: scale.x(standing.cost), y: scale.y(standing.latency_ms), width: CELL };
                assert_eq!(own.marker, exact);
                assert!(placed.iter().all(|other| !other.marker.overlaps(&own.label)), "{spread}: {placed:?}");
                for earlier in &placed[..index] {
                    assert!(!earlier.label.overlaps(&own.label), "{spread}: {placed:?}");
                    assert!(earlier.marker != own.marker || earlier.side > own.side, "{spread}: {placed:?}");
                }
            }
        }
    }
}
