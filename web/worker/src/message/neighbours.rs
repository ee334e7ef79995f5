//! The search for a design's neighbours. The canvas is built from this file too.

use serde::{Deserialize, Serialize};

/// The brief and the designs as text.
#[derive(Debug, Serialize, Deserialize)]
pub struct NeighbourRequest {
    pub brief: String,
    pub design: String,
    /// The design that went into production, which brought the brief's surprise.
    pub launched: Option<String>,
}

#[derive(Debug, Serialize, Deserialize)]
pub enum NeighbourReply {
    /// A design as text, before its attack.
    Proposed(String),
    Attacked {
        name: String,
        has_passed: bool,
    },
    Done,
}
