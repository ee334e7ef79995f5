//! One module for each page. No page imports another.

pub(crate) mod audit;
pub(crate) mod author;
pub(crate) mod canvas;
pub(crate) mod checker;
pub(crate) mod conformance;
pub(crate) mod drills;
pub(crate) mod front;
pub(crate) mod incidents;
pub(crate) mod reference;
pub(crate) mod sandbox;
pub(crate) mod scene;
pub(crate) mod segments;
pub(crate) mod teachers;
