//! One moment of a served cluster, with everything that the page shows of it.
//!
//! Saved recordings hold these types and the picture's as JSON. So a new field needs `#[serde(default)]`, and a renamed
//! field or variant an alias.

use serde::{Deserialize, Serialize};

use crate::cluster::{self, ClusterFrame, Entity};

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Sample {
    pub frame: ClusterFrame,
    /// For the graphs, since the start.
    pub metrics: Vec<cluster::Sample>,
    /// A process or a link has failed since the previous sample.
    pub has_fault: bool,
    pub acknowledged: usize,
    pub fetched: usize,
    pub lost: usize,
    pub losses: Vec<Details>,
    pub clients: Vec<Details>,
    pub groups: Vec<Details>,
}

/// What a popup says about a client, a group or a loss.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Details {
    /// Its cards in the picture.
    pub entities: Vec<Entity>,
    pub title: String,
    pub text: String,
    pub tables: Vec<Table>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Table {
    pub caption: String,
    pub columns: Vec<String>,
    pub rows: Vec<Vec<String>>,
}
