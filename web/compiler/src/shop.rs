//! The learner's shop: how each scene leaves it, and the chapters of its opening day.

use kafka_lab_model::seam::Part;
use kafka_lab_sim::command::Script;
use serde::{Deserialize, Serialize};

use crate::picture::{PictureText, View};

/// A script in which the comment after a mark is a caption.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
pub struct CaptionedScript(pub String);

impl CaptionedScript {
    /// The mark at which playback starts.
    pub const START: &'static str = "show";

    #[must_use]
    pub fn script(&self) -> Script {
        Script::parse(&self.0).script
    }

    /// Each mark and its caption.
    pub fn captions(&self) -> impl Iterator<Item = (&str, &str)> {
        self.0.lines().filter_map(|line| line.strip_prefix("mark ")?.split_once(" # "))
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Shops {
    #[serde(rename = "shop")]
    pub shops: Vec<Shop>,
}

impl Shops {
    pub const FILE: &'static str = "shop.bin";
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Shop {
    pub scene: String,
    /// Completes "Your shop gains …".
    pub gains: String,
    /// The label of the button that plays on from [`Shop::TROUBLE`].
    pub trouble: Option<String>,
    pub script: CaptionedScript,
}

impl Shop {
    pub const ARRIVAL: &'static str = "arrival";
    pub const TROUBLE: &'static str = "trouble";
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct OpeningDay {
    #[serde(rename = "chapter")]
    pub chapters: Vec<Chapter>,
}

impl OpeningDay {
    pub const FILE: &'static str = "opening-day.bin";
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Chapter {
    pub time: String,
    pub title: String,
    pub promise: String,
    /// The run stops for the first.
    tests: Vec<String>,
    /// What its picture calls `t1`.
    pub topic: String,
    #[serde(default)]
    view: View,
    /// As in a scene's picture.
    #[serde(default)]
    shows: Vec<String>,
    pub script: CaptionedScript,
}

impl Chapter {
    /// `start` is the moment at which playback starts.
    #[must_use]
    pub fn picture(&self, start: usize) -> PictureText {
        let (view, ideas) = (self.view, self.shows.clone());
        let (subjects, real_time) = (view.whole_subject(), view.is_real_time());
        PictureText { view, subjects, ideas, real_time, step_start: start, ..PictureText::default() }
    }

    #[must_use]
    pub fn tested_parts(&self) -> Vec<Part> {
        self.tests.iter().filter_map(|name| Part::named(name)).collect()
    }
}
