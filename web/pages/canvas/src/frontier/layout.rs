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
const CHARACTER_WIDTH: f64 = 6.4;

/// By its centre. It is [`CELL`] high.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Spot {
    pub x: f64,
    pub y: f64,
    pub width: f64,
}

impl Spot {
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

    /// The marker and the label of each. Designs with nearly the same figures stand side by side.
    pub(super) fn place(&self, designs: &[(&str, Standing)]) -> Vec<[Spot; 2]> {
        let mut taken = Vec::new();
        for (_, standing) in designs {
            let (x, y) = (self.x(standing.cost), self.y(standing.latency_ms));
            let beside = [0.0, -1.0, 1.0, -2.0, 2.0, -3.0, 3.0, -4.0, 4.0];
            taken.push(first_free(&taken, beside.map(|cells| Spot { x: x + cells * CELL, y, width: CELL })));
        }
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
        markers.iter().zip(labels).map(|(marker, label)| [*marker, *label]).collect()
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
    fn designs_with_the_same_figures_cover_neither_each_other_nor_a_label() {
        let names = ["yours", "minimum ISR 3", "3 zones", "2 copies, 2 brokers", "no linger", "gzip, medium brokers"];
        for spread in 0..64_u64 {
            let designs = Vec::from_iter(names.into_iter().zip(0..).map(|(name, index)| {
                let (cost, latency_ms) = (1_000 + 400 * (spread >> index & 1), 9 + 2 * (spread * index % 3));
                (name, Standing { cost, latency_ms, copies: 2, spare_brokers: 1, spares_zone: false })
            }));
            let spots = Scale::new(designs.iter().map(|it| it.1)).place(&designs).concat();
            for (index, spot) in spots.iter().enumerate() {
                assert!(!spots[..index].iter().any(|other| other.overlaps(spot)), "{spread}: {spots:?}");
            }
        }
    }
}
