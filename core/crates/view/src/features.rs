//! Where the other views call into those of share groups, tiered storage and follower reads.
//!
//! The calls go through a table, so that a page which doesn't use these features doesn't download their code.

use std::sync::OnceLock;

use crate::cluster::{self, ClusterState, Source};
use crate::event::Event;
use crate::frame::{self, Frame};
use crate::goal::{OfFeature, Sight};
use crate::summary::{Account, Findings, Summarizer};
use crate::world::{PartitionView, World};

pub(crate) struct Views {
    pub fold: fn(&mut Summarizer, &Event),
    pub report: fn(&Summarizer, &World, &mut Account, &mut Findings),
    pub annotate: fn(Source<'_>, &mut ClusterState),
    pub annotate_stage: fn(PartitionView<'_>, &mut Frame),
    pub share_lag: fn(&World) -> i64,
    pub read: fn(OfFeature, &Sight) -> Option<i64>,
}

static VIEWS: Views = Views {
    fold: Summarizer::fold_features,
    report: Summarizer::report_features,
    annotate: cluster::features::annotate,
    annotate_stage: frame::features::annotate,
    share_lag: cluster::features::share_lag,
    read: OfFeature::read,
};

static INSTALLED: OnceLock<&Views> = OnceLock::new();

pub(crate) fn install() {
    // Otherwise the compiler may see that there is only one table, and call its functions directly.
    INSTALLED.get_or_init(|| std::hint::black_box(&VIEWS));
}

pub(crate) fn views() -> Option<&'static Views> {
    if cfg!(target_family = "wasm") { INSTALLED.get().copied() } else { Some(&VIEWS) }
}
