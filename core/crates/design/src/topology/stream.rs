//! What the records on a connection are like, and how each box changes that.
//!
//! Sizing, attacks, runs and the export all read this. `traffic` adds the rates and sizes.

use super::operation::Operation;
use super::{Context, Edge, NodeId, Topology};
use crate::application::Emit;

#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Shape {
    pub key: Option<String>,
    /// The length of the window that is part of each key.
    pub window_ms: Option<u32>,
    /// Its writer hashes keys with CRC-32 instead of murmur2.
    pub uses_crc: bool,
    pub content: Content,
    /// A record makes the earlier ones with its key obsolete, so compaction loses nothing.
    pub supersedes: bool,
    /// How many totals a value has before the source's fields. `None` if it has no such fields.
    pub fields_offset: Option<u8>,
    /// A record still has the timestamp that its source gave it.
    pub has_source_time: bool,
    pub tombstones: Tombstones,
    /// After a fan-out: its new key, if it has one, which alone tells the results of one record apart.
    pub result_key: Option<Option<String>>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Content {
    #[default]
    Events,
    /// This aggregate's running totals, each of which includes the one before it.
    Updates(NodeId),
    /// This aggregate's one total for each key and window.
    Finals(NodeId),
}

/// What has become of the source's tombstones.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Tombstones {
    #[default]
    Passed,
    /// That depends on this box's code, which a design doesn't have.
    UpTo(NodeId),
    DroppedBy(NodeId),
}

impl Shape {
    /// `user`, or `user and window`.
    pub(super) fn key_in_words(&self) -> Option<String> {
        self.key.as_ref().map(|key| if self.window_ms.is_some() { format!("{key} and window") } else { key.clone() })
    }

    /// Whether a box can work out this key from a record.
    pub(super) fn has_field(&self, key: &str) -> bool {
        self.fields_offset.is_some() || self.key.as_deref() == Some(key)
    }

    /// Whether several results of one record have the same key.
    pub(super) fn shares_key(&self) -> bool {
        self.content == Content::Events && self.result_key.as_ref().is_some_and(|own| *own != self.key)
    }

    fn drop_tombstones(&mut self, node: NodeId) {
        if !matches!(self.tombstones, Tombstones::DroppedBy(_)) {
            self.tombstones = Tombstones::DroppedBy(node);
        }
    }
}

impl Topology {
    /// What leaves a box by this connection, for this input. A source ignores its input.
    pub(super) fn transform(&self, input: Shape, edge: Edge, context: &Context) -> Shape {
        match edge.from {
            NodeId::Source(_) | NodeId::Relay => Shape {
                key: self.producer_of(edge.from).key,
                uses_crc: self.uses_crc(edge.from, context),
                fields_offset: Some(0),
                has_source_time: edge.from.source().is_some_and(|index| index > 0) || self.saves_in().is_none(),
                ..Shape::default()
            },
            NodeId::Worker(_) if edge.carries_failures() => Shape { uses_crc: false, has_source_time: false, ..input },
            NodeId::Worker(_) => self.result_of(edge.from, Shape { uses_crc: false, ..input }, context),
            _ => input,
        }
    }

    fn result_of(&self, node: NodeId, mut shape: Shape, context: &Context) -> Shape {
        let (Some(operation), key) = (self.operation(node), self.producer_of(node).key) else { return shape };
        let new_key = key.clone().filter(|_| key != shape.key);
        if key.is_some() && (key != shape.key || shape.window_ms.is_some()) {
            shape = Shape { key, window_ms: None, supersedes: false, ..shape };
            shape.drop_tombstones(node);
        }
        match operation {
            Operation::Forward => {}
            Operation::Filter | Operation::Branch | Operation::Join => {
                shape.has_source_time &= operation != Operation::Join;
                if shape.tombstones == Tombstones::Passed {
                    shape.tombstones = Tombstones::UpTo(node);
                }
            }
            Operation::FanOut => {
                (shape.supersedes, shape.result_key) = (false, Some(new_key));
                shape.drop_tombstones(node);
            }
            Operation::Lookup => shape.drop_tombstones(node),
            Operation::Count | Operation::Sum => {
                let windows = self.windows(node, context);
                let is_final = windows.is_some_and(|it| it.emit == Emit::Final);
                shape.content = if is_final { Content::Finals(node) } else { Content::Updates(node) };
                shape.window_ms = shape.window_ms.into_iter().chain(windows.map(|it| it.size_ms)).min();
                (shape.supersedes, shape.fields_offset, shape.has_source_time) = (true, None, false);
                shape.drop_tombstones(node);
            }
        }
        if let Some(partner) = self.inputs(node).nth(1).filter(|_| self.is_join(node) && shape.fields_offset.is_none())
        {
            shape.fields_offset = self.shape_into(partner, context).fields_offset.map(|totals| totals + 1);
        }
        shape
    }

    /// What arrives at the end of a route that starts at a source.
    pub(super) fn shape_along(&self, route: &[NodeId], context: &Context) -> Shape {
        let edges = route.windows(2).map(|pair| Edge { from: pair[0], to: pair[1], kind: self.holds(pair[1]) });
        edges.fold(Shape::default(), |shape, edge| self.transform(shape, edge, context))
    }

    /// What arrives at a box by first inputs.
    pub(super) fn shape_into(&self, node: NodeId, context: &Context) -> Shape {
        self.shape_along(&self.route(node), context)
    }
}
