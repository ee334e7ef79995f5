//! The HTML of a figure, which Share and the gallery offer: its attributes, its size and its still picture.

mod still;
mod style;

use std::sync::Arc;

use kafka_lab_content::figure::{Figure, FigureError, Staging, play_script};
use kafka_lab_play::link::{self, RUN};
use kafka_lab_sim::command::Script;
use kafka_lab_sim::timeline::Run;

pub use self::still::Still;
use web_drawing::paint::svg_text::escape;
use web_platform::content::SceneText;
use web_platform::course::SceneId;
use web_platform::route::{Query, Route};

/// The widths that a figure is sized for: an article's column, and a phone's.
const WIDTHS_PX: [u32; 2] = [680, 358];
/// The row that `embed.js` draws under the picture, at those widths.
const ROW_PX: [u32; 2] = [60, 76];
/// The heights that a picture may get at those widths.
const HEIGHTS_PX: [&[u32]; 2] = [&[200, 240, 280, 320, 360, 400, 440], &[200, 240, 280, 320]];
/// A figure grows with its column, up to this.
const HEIGHT_PX_MAX: u32 = 640;
const STILL_STYLE: &str = "width:100%;height:auto;max-height:100%;object-fit:contain";

/// A name and a value that isn't escaped. A switch has no value.
type Attribute = (&'static str, String);

#[derive(Clone, Debug, PartialEq)]
pub enum FigureSource {
    Step { scene: SceneId, text: Arc<SceneText>, step: String },
    Script(String),
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct FigureOptions {
    pub staging: Staging,
    pub caption: String,
    pub loops: bool,
    pub has_experiments: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub struct FigureCode {
    pub title: String,
    pub attributes: Vec<Attribute>,
    /// The text of its `script` child.
    pub script: Option<String>,
    /// Gives it its size before any script has run.
    pub style: String,
    pub page: Route,
    pub still: Still,
}

impl FigureCode {
    /// # Errors
    /// What the figure itself would show instead of its picture.
    pub fn new(source: &FigureSource, options: &FigureOptions) -> Result<FigureCode, FigureError> {
        let (mut attributes, mut inline_script) = (vec![("figure", String::new())], None);
        let (figure, page) = match source {
            FigureSource::Step { scene, text, step } => {
                let run = Arc::new(Run::play(&Script::parse(&text.script).script));
                attributes.extend([("scene", scene.to_string()), ("beat", step.clone())]);
                let figure = Figure::of_step(&mut SceneText::clone(text), &run, Some(step), &options.staging)?;
                (figure, Route::beat(*scene, step))
            }
            FigureSource::Script(script) => {
                let figure = Figure::of_script(&play_script(script)?, &options.staging)?;
                let link = link::write(&figure.run, figure.moments.end);
                // Either would keep the element's text from ending where it should.
                if ["</script", "<!--"].iter().any(|tag| script.to_ascii_lowercase().contains(tag)) {
                    attributes.extend([("scene", "sandbox".to_owned()), (RUN, link.clone())]);
                } else {
                    let lines: Vec<&str> = script.lines().filter(|line| !line.trim().is_empty()).collect();
                    inline_script = Some(lines.join("\n"));
                }
                (figure, Route::Sandbox { query: Query(vec![(RUN.to_owned(), link)]) })
            }
        };
        attributes.extend(options.attributes());
        let [wide_px, narrow_px] =
            [0, 1].map(|size| still::height_px(&figure, WIDTHS_PX[size], HEIGHTS_PX[size], options));
        // A `min-height` would give it a least width too, which a flex or a grid layout then overflows for.
        let style = format!(
            "display:grid;grid-template:minmax(var(--kafka-lab-min-height),1fr)/minmax(0,1fr);width:100%;min-width:0;\
             aspect-ratio:{}/{};--kafka-lab-min-height:{}px;max-height:{HEIGHT_PX_MAX}px",
            WIDTHS_PX[0],
            wide_px + ROW_PX[0],
            narrow_px + ROW_PX[1],
        );
        let still = Still::of(&figure, (WIDTHS_PX[0], wide_px), options);
        Ok(FigureCode { title: figure.title, attributes, script: inline_script, style, page, still })
    }

    /// For our own pages, whose style sheets size it. `root` is the site's address.
    #[must_use]
    pub fn element(&self, root: &str, still_address: &str) -> String {
        self.markup(root, &self.attributes, &self.still.attributes(still_address))
    }

    /// All that an author pastes. It has its own size, because their page has no style sheet of ours. Markdown only
    /// leaves it whole inside a known block, and without blank lines. The script isn't deferred, because it also
    /// sizes the figures that they write by hand.
    #[must_use]
    pub fn html(&self, root: &str, still_address: &str) -> String {
        let (mut own, mut image) = (self.attributes.clone(), self.still.attributes(still_address));
        own.push(("style", self.style.clone()));
        image.insert(0, ("style", STILL_STYLE.to_owned()));
        let element = self.markup(root, &own, &image);
        format!("<script src=\"{}embed.js\"></script>\n<div>{element}</div>", escape(root))
    }

    fn markup(&self, root: &str, own: &[Attribute], image: &[Attribute]) -> String {
        let script = self.script.iter().map(|text| format!("<script type=\"text/plain\">\n{text}\n</script>\n"));
        let (script, link) = (script.collect::<String>(), start_tag("a", &[("href", format!("{root}{}", self.page))]));
        format!("{}\n{script}{link}{}</a>\n</kafka-lab>", start_tag("kafka-lab", own), start_tag("img", image))
    }
}

fn start_tag(name: &str, attributes: &[Attribute]) -> String {
    let written = attributes.iter().map(|(name, value)| match value.as_str() {
        "" => format!(" {name}"),
        value => format!(" {name}=\"{}\"", escape(value)),
    });
    format!("<{name}{}>", written.collect::<String>())
}

impl FigureOptions {
    fn attributes(&self) -> Vec<Attribute> {
        let Staging { view, partition, hide, names, from, to } = &self.staging;
        let texts = [("view", view), ("partition", partition), ("hide", hide), ("names", names)];
        let texts = texts.into_iter().chain([("from", from), ("to", to), ("caption", &self.caption)]);
        let chosen = texts.filter(|(_, value)| !value.trim().is_empty()).map(|(name, value)| (name, value.clone()));
        let switches = [("loop", self.loops), ("experiments", self.has_experiments)];
        chosen.chain(switches.into_iter().filter(|(_, is_on)| *is_on).map(|(name, _)| (name, String::new()))).collect()
    }
}
