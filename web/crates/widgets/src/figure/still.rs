//! A figure's last picture as an SVG file, and the height that its pictures need.

use std::sync::Arc;

use kafka_lab_content::figure::Figure;
use kafka_lab_picture::fold::FoldedRun;
use kafka_lab_picture::frame;
use kafka_lab_picture::ideas::illustrate;

use super::{Attribute, FigureOptions, start_tag, style};
use crate::lesson_cluster::lesson_frame;
use web_drawing::pictures::stage::layout::{Detail, Layout, View as StageView};
use web_drawing::pictures::stage::{layers, still};
use web_drawing::pictures::{close_up, cluster};
use web_platform::content::View;
use web_playback::player::Moment;
use web_playback::player::reel::Source;
use web_playback::player::storyboard::Panel;

/// Besides its stops, a figure is measured at this many moments.
const SAMPLES: usize = 6;
/// In less, the cluster has no room for its wires.
const CLUSTER_PX_MIN: f64 = 400.0;
const DESCRIPTION_CHARS_MAX: usize = 400;

/// What stands in for a figure before it loads, without scripts and in print.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Still {
    /// A file that needs no other. It has a light and a dark theme.
    pub svg: String,
    pub description: String,
    size_px: (u32, u32),
}

/// A figure at one moment, in one box.
struct Drawn {
    svg: String,
    /// Nothing had to be left out.
    has_room: bool,
    caption: String,
    description: String,
}

impl Still {
    pub(super) fn of(figure: &Figure, size_px: (u32, u32), options: &FigureOptions) -> Still {
        let Drawn { svg, caption, description, .. } = draw(figure, figure.moments.end, size_px, options);
        let caption = if options.caption.trim().is_empty() { &caption } else { &options.caption };
        let stop = if figure.title.ends_with(['.', '?', '!']) { "" } else { "." };
        let mut text = format!("{}{stop} {}", figure.title, caption.trim());
        // Single records are indented.
        for line in description.lines().filter(|line| !line.starts_with(' ')) {
            if text.chars().count() + line.chars().count() >= DESCRIPTION_CHARS_MAX {
                break;
            }
            text = format!("{} {line}", text.trim_end());
        }
        Still { svg: style::standalone(&svg), description: text, size_px }
    }

    /// Its `img` element.
    #[must_use]
    pub fn image(&self, address: &str) -> String {
        start_tag("img", &self.attributes(address))
    }

    pub(super) fn attributes(&self, address: &str) -> Vec<Attribute> {
        let (width, height) = (self.size_px.0.to_string(), self.size_px.1.to_string());
        vec![("alt", self.description.clone()), ("width", width), ("height", height), ("src", address.to_owned())]
    }

    /// The file as a `data:` URL, which stays short by escaping only what it must.
    #[must_use]
    pub fn data_url(&self) -> String {
        let mut url = "data:image/svg+xml;charset=utf-8,".to_owned();
        for byte in self.svg.replace('\'', "&apos;").replace('"', "'").bytes() {
            if (b' '..=b'~').contains(&byte) && !b"%#&<>{}`*_\\".contains(&byte) {
                url.push(byte.into());
            } else {
                url += &format!("%{byte:02X}");
            }
        }
        url
    }
}

/// The first of these heights in which the figure has room throughout, or else the last.
pub(super) fn height_px(figure: &Figure, width_px: u32, heights_px: &[u32], options: &FigureOptions) -> u32 {
    let samples = (1..=SAMPLES).map(|sample| figure.moments.start + figure.moments.len() * sample / SAMPLES);
    let mut heights = heights_px;
    for moment in samples.chain(figure.stops.iter().copied()) {
        while heights.len() > 1 && !draw(figure, moment, (width_px, heights[0]), options).has_room {
            heights = &heights[1..];
        }
    }
    heights[0]
}

fn draw(figure: &Figure, moment: usize, (width_px, height_px): (u32, u32), options: &FigureOptions) -> Drawn {
    let (picture, terms) = (figure.picture_at(moment), figure.terms);
    let (width_px, height_px) = (f64::from(width_px), f64::from(height_px));
    let mut folded = FoldedRun::new(Arc::clone(&figure.run));
    let mut drawn = if picture.view == View::Cluster {
        let frame = lesson_frame(&mut folded, (moment, None), picture, terms);
        let has_room = height_px >= CLUSTER_PX_MIN && cluster::fits(&frame, width_px, height_px);
        let (svg, description) = (cluster::picture(&frame, width_px, height_px), frame.describe());
        Drawn { svg, has_room, caption: frame.caption, description }
    } else if let Some(frame) = picture.close_up(&mut folded, moment, None) {
        let ((svg, has_room), description) = (close_up::figure_picture(&frame, width_px, height_px), frame.describe());
        Drawn { svg, has_room, caption: frame.caption, description }
    } else {
        let (source, picture) = (Arc::new(Source::new(&figure.run)), picture.clone());
        let panel = Panel { source, picture, moment: Moment(moment), terms, asking: false, question: None };
        let stop = panel.stop(Some(illustrate));
        let view = StageView { height_px: Some(height_px), ..StageView::of_width(width_px).at(&stop) };
        let layout = Layout::of(&stop.frame, &if options.has_experiments { view } else { view.without_buttons() });
        Drawn {
            svg: still::of_layout(layers::STANDARD, &stop.frame, &layout, ""),
            has_room: layout.viewport().height <= height_px + 1.0 && layout.fit.detail() < Some(Detail::Brief),
            caption: stop.frame.caption.to_string(),
            description: frame::describe(&stop.frame),
        }
    };
    if let Some(written) = picture.caption.as_ref().filter(|_| moment == picture.moments.end) {
        drawn.caption.clone_from(written);
    }
    drawn
}
