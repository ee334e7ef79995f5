//! Carries the machines from a stage to the cluster view that replaces it, and back.

use crate::kit::machine::{Band, chassis};
use kafka_lab_view::cluster::ClusterState;
use web_platform::dom::{find, find_all};

use super::layers;
use super::layout::Layout;
use super::surface::node_key;
use crate::paint::shape::{Bounds, Shape, rect};

/// Where the machines of the picture that is being replaced were, in units of its width.
#[derive(Clone, Debug, Default)]
pub struct Origins(Vec<(String, Bounds)>);

impl Origins {
    #[must_use]
    pub fn of_stage() -> Self {
        let Some(stage) = find(".stage-area :is(.stage-canvas, .cluster-canvas)") else { return Origins::default() };
        let buttons = find_all(&stage, ".cluster-button");
        let whole = stage.get_bounding_client_rect();
        let origins = find_all(&stage, ".machine-body").into_iter().filter_map(|body| {
            let (key, at) = (body.parent_element()?.get_attribute("data-key")?, body.get_bounding_client_rect());
            let [x, y, width, height] =
                [at.x() - whole.x(), at.y() - whole.y(), at.width(), at.height()].map(|px| px / whole.width().max(1.0));
            // The cluster view keys a machine by its name, which its button has too.
            let button = || buttons.iter().find(|it| it.get_attribute("data-entity").as_ref() == Some(&key));
            let node = key.strip_prefix("body/").map(str::to_owned).or_else(|| button()?.get_attribute("data-node"))?;
            Some((node, rect(x, y, width, height)))
        });
        Origins(origins.collect())
    }

    /// The cluster's picture with only those machines, each where it was.
    pub(super) fn picture(&self, state: &ClusterState, mut layout: Layout) -> Vec<Shape> {
        let unit = layout.bounds.width;
        layout.zones.clear();
        layout.cards.retain_mut(|card| {
            let origin = self.0.iter().find(|(key, _)| *key == node_key(card.entity));
            origin
                .map(|(_, it)| card.bounds = rect(it.x * unit, it.y * unit, it.width * unit, it.height * unit))
                .is_some()
        });
        layers::still(state, &layout)
    }

    /// Those of a stage's machines that were there too, each where it was. `unit` is the stage's width.
    #[must_use]
    pub fn bodies(&self, stage: &[Shape], unit: f64) -> Vec<Shape> {
        let bodies = stage.iter().filter_map(|shape| {
            let (_, it) = self.0.iter().find(|(key, _)| shape.key.strip_prefix("body/") == Some(key))?;
            let bounds = rect(it.x * unit, it.y * unit, it.width * unit, it.height * unit);
            Some(chassis(shape.key.clone(), bounds, Band::Top(30.0), shape.class))
        });
        bodies.collect()
    }

    pub(super) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
}
