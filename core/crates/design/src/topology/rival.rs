//! A design that differs in one choice, and is better in one respect and worse in another.

use std::cmp::Ordering;

use super::{Edit, NodeId, Setting, System};
use crate::design::units::{bytes, dollars, time};
use crate::design::{Hop, Knob};
use crate::words::count;

/// The choices that trade only the five aspects, the most telling first.
const CHOICES: [Knob; 7] = [
    Knob::MinInSync,
    Knob::Zones,
    Knob::ReplicationFactor,
    Knob::Acks,
    Knob::Linger,
    Knob::MaxInFlight,
    Knob::UncleanElections,
];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Aspect {
    Durability,
    Availability,
    Order,
    Latency,
    Money,
}

impl Aspect {
    pub const ALL: [Aspect; 5] =
        [Aspect::Durability, Aspect::Availability, Aspect::Order, Aspect::Latency, Aspect::Money];

    #[must_use]
    pub fn word(self) -> &'static str {
        ["durability", "availability", "order", "latency", "money"][self as usize]
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Rival {
    /// The box and its setting, such as "min.insync.replicas in orders".
    pub choice: String,
    /// One's own value, and the rival's.
    pub values: [String; 2],
    /// By [`Aspect`].
    pub comparisons: [Comparison; 5],
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Comparison {
    /// `Greater` if one's own design is better.
    pub ordering: Ordering,
    /// Its figure, and the rival's.
    pub figures: [String; 2],
}

impl Rival {
    #[must_use]
    pub fn question(&self) -> String {
        let [own, other] = &self.values;
        format!("For {}, what does {own} buy instead of {other}, and what does it cost?", self.choice)
    }

    /// Judges the claim that the choice buys (`Greater`) or costs (`Less`) this.
    ///
    /// # Errors
    /// Why that is false. Either way, the sentence has the figures.
    pub fn judge(&self, aspect: Aspect, claim: Ordering) -> Result<String, String> {
        let (Comparison { ordering, figures: [own, other] }, word) =
            (&self.comparisons[aspect as usize], aspect.word());
        let says = match (ordering, aspect) {
            (Ordering::Equal, _) => format!("It makes no difference to {word}. In both: {own}."),
            (Ordering::Greater, Aspect::Money | Aspect::Latency) => {
                format!("It saves {word}. This design: {own}. The other: {other}.")
            }
            (Ordering::Greater, _) => format!("It buys {word}. This design: {own}. The other: {other}."),
            (Ordering::Less, _) => format!("It costs {word}. This design: {own}. The other: {other}."),
        };
        if *ordering == claim { Ok(says) } else { Err(says) }
    }
}

impl System {
    /// At most one for each kind of choice. Sizing them takes a while, so they come one by one.
    pub fn rivals(&self) -> impl Iterator<Item = Rival> {
        CHOICES.map(Setting::Knob).into_iter().filter_map(|setting| {
            let mut boxes = self.boxes().filter(|node| self.topology.settings(*node, &self.context).contains(&setting));
            boxes.find_map(|node| {
                let own = self.get(node, setting).parse::<i64>().unwrap_or(0);
                let mut values = setting.choices(&self.topology, &self.context);
                values.sort_by_key(|value| value.parse::<i64>().map_or(0, |value| (value - own).abs()));
                values.into_iter().take(3).find_map(|value| self.rival(node, setting, value))
            })
        })
    }

    fn rival(&self, node: NodeId, setting: Setting, value: String) -> Option<Rival> {
        let mut topology = self.topology.clone();
        topology.apply(&Edit::Set(node, setting, value), &self.context).ok().filter(|it| it.notes.is_empty())?;
        let other = self.with_topology(topology);
        // Only the writes that the choice touches.
        let writes = self.topology.edges.iter().filter(|it| [it.from, it.to, NodeId::Cluster].contains(&node));
        let writes: Vec<_> = writes.filter_map(|it| Some((it.to.topic()?, it.from))).collect();
        let compare = |aspect| {
            let each = writes.iter().filter_map(|write| {
                let ((own, ours), (others, theirs)) = self.rate(*write, aspect).zip(other.rate(*write, aspect))?;
                Some(Comparison { ordering: own.cmp(&others), figures: [ours, theirs] })
            });
            each.min_by_key(|it| it.ordering.is_eq())
        };
        let comparisons: [_; 5] = Aspect::ALL.into_iter().map(compare).collect::<Option<Vec<_>>>()?.try_into().ok()?;
        let has = |ordering| comparisons.iter().any(|it| it.ordering == ordering);
        (has(Ordering::Greater) && has(Ordering::Less)).then(|| Rival {
            choice: format!("{} in {}", setting.name(), self.name(node)),
            values: [self, &other].map(|it| setting.label(&it.get(node, setting))),
            comparisons,
        })
    }

    /// A rank, in which more is better, and the figure behind it.
    fn rate(&self, (topic, writer): (usize, NodeId), aspect: Aspect) -> Option<([u64; 4], String)> {
        let hop = self.written_by(topic, writer)?;
        let (copies, less) = (hop.design.topic.replication_factor, |amount| u64::MAX - amount);
        let is_unclean = hop.design.topic.unclean_elections && copies > 1;
        let unclean = |says| if is_unclean { says } else { "" };
        Some(match aspect {
            Aspect::Durability => {
                let (sure, zones, risk) =
                    (hop.copies_at_least(), zones_with_a_copy(&hop), unclean(", and an election can drop it"));
                let says = format!(
                    "a write is sure of {sure} of its {} in {}{risk}",
                    count(copies, "copy"),
                    count(zones, "zone")
                );
                ([sure.into(), (!is_unclean).into(), copies.into(), zones], says)
            }
            Aspect::Availability => {
                let [first, _, third] = self.topology.controller_zones(&self.context);
                let (spare, spares_zone) = (hop.brokers_to_spare(), hop.can_spare_a_zone() && first != third);
                let (zone, more) =
                    (if spares_zone { " or a zone" } else { "" }, unclean(", and any copy can take over"));
                (
                    [spare.into(), spares_zone.into(), is_unclean.into(), 0],
                    format!("{}{zone} can be down{more}", count(spare, "broker")),
                )
            }
            Aspect::Order => {
                let says = hop.order(&self.topology.features(topic));
                ([(!says.starts_with("lost")).into(), 0, 0, 0], says)
            }
            Aspect::Latency => {
                ([less(hop.latency_ms(copies)), 0, 0, 0], format!("{} for a write", time(hop.latency_ms(copies))))
            }
            Aspect::Money => {
                let stored = hop.stored_bytes() * u64::from(copies);
                (
                    [less(self.cost()), less(stored), 0, 0],
                    format!("{} a month and {} of disk for a record", dollars(self.cost()), bytes(stored)),
                )
            }
        })
    }
}

/// For the partition that has the fewest.
fn zones_with_a_copy(hop: &Hop) -> u64 {
    hop.placement.0.iter().map(|replicas| hop.one_per_zone(replicas.iter().copied()).len() as u64).min().unwrap_or(0)
}
