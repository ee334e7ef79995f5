//! What an address says of the canvas: `#/09/payments?design=…`, and `brief=…` for a brief that was edited.

use kafka_lab_design::brief::Brief;
use kafka_lab_design::course::RELEASED_DEFAULT;
use kafka_lab_design::topology::Topology;
use kafka_lab_play::link::{read_document, write_document};

use super::library::HEADING;
use super::words;
use web_platform::content::CanvasText;
use web_platform::course::SceneId;
pub(super) use web_platform::query::OWN_BRIEF as OWN;
use web_platform::query::{BRIEF, DESIGN, IN_LINKS, SURPRISE};
use web_platform::route::{Query, Route};

pub(super) const GUIDED: &str = "first-system";

/// The brief of an address that names none.
pub(super) fn default_slug(query: &Query, is_embedded: bool) -> &'static str {
    if is_embedded || IN_LINKS.iter().any(|name| query.get(name).is_some()) { RELEASED_DEFAULT } else { GUIDED }
}

/// A brief that an address has opened.
#[derive(Clone, Debug)]
pub(super) struct Opened {
    /// Of the brief, or of the one that it was edited from.
    pub slug: String,
    pub brief: Brief,
    pub source: String,
    /// The source as the link has it, if it isn't one of the course's.
    pub packed: Option<String>,
    /// The link's design, and whether it has met the surprise.
    pub linked: Option<(Topology, bool)>,
    /// Of the link's design, or empty.
    pub link_checksum: String,
    /// Its title and description, which travel as comments in its text.
    pub heading: Vec<(&'static str, String)>,
}

fn comment(what: &str) -> String {
    format!("# {what}: ")
}

/// The name and the source of every brief.
pub(super) fn briefs(text: &CanvasText) -> impl Iterator<Item = (&str, &str)> {
    text.briefs.iter().map(|(slug, source)| (slug.as_str(), source.as_str())).chain([(OWN, Brief::OWN)])
}

pub(super) fn slugs(text: &CanvasText) -> Vec<String> {
    briefs(text).map(|(slug, _)| slug.to_owned()).collect()
}

impl Opened {
    /// The error is a sentence for the reader.
    pub(super) fn at(wanted: &str, query: &Query, text: &CanvasText) -> Result<Opened, String> {
        let named = briefs(text).find(|(slug, _)| wanted == *slug);
        let (slug, source) = named.ok_or_else(|| words::no_such_brief(wanted, &slugs(text)))?;
        let document =
            |name| query.get(name).map(read_document).transpose().map_err(|why| words::unreadable(name, &why));
        let source = document(BRIEF)?.unwrap_or_else(|| source.to_owned());
        let brief = Brief::parse(&source).map_err(|why| words::unreadable(BRIEF, &why))?;
        let text = document(DESIGN)?;
        let commented = |what| {
            let lines = Vec::from_iter(text.as_ref()?.lines().filter_map(|line| line.strip_prefix(&comment(what))));
            (!lines.is_empty()).then(|| (what, lines.join("\n")))
        };
        let heading = HEADING.into_iter().filter_map(commented).collect();
        let link_checksum = query.get(DESIGN).and_then(|it| it.split('.').nth(1)).unwrap_or_default().to_owned();
        let design = text.map(|text| Topology::parse(&text, &brief.context(false))).transpose();
        let design = design
            .map_err(|problems| problems.first().map(|why| words::unreadable(DESIGN, why)).unwrap_or_default())?;
        let linked = design.map(|design| (design, query.get(SURPRISE) == Some("1")));
        Ok(Opened {
            slug: slug.to_owned(),
            brief,
            source,
            packed: query.get(BRIEF).map(str::to_owned),
            linked,
            link_checksum,
            heading,
        })
    }

    /// What work on it is stored under, and what a host is told. An edited brief goes by its link's checksum.
    pub(super) fn name(&self) -> String {
        let checksum = self.packed.as_deref().and_then(|packed| packed.split('.').nth(1));
        checksum.map_or_else(|| self.slug.clone(), |checksum| format!("custom-{checksum}"))
    }

    pub(super) fn is_guided(&self) -> bool {
        self.name() == GUIDED
    }

    /// The inverse of [`Opened::at`].
    pub(super) fn route(&self, design: Option<&Topology>, is_surprised: bool) -> Route {
        let comments =
            self.heading.iter().flat_map(|(what, text)| text.lines().map(|line| comment(what) + line + "\n"));
        let design = design.map(|design| write_document(&(design.to_string() + &String::from_iter(comments))));
        let pairs = IN_LINKS.into_iter().zip([self.packed.clone(), design, is_surprised.then(|| "1".to_owned())]);
        let query = Query(pairs.filter_map(|(name, value)| Some((name.to_owned(), value?))).collect());
        Route::beat(SceneId::CANVAS, &self.slug).with_query(query)
    }
}
