//! The HTML that embeds a page, in the two forms that `docs/embedding.md` describes.

use super::{Embedding, ShareTarget};
use crate::share::embed_spec::EmbedSpec;
use web_drawing::paint::svg_text::escape;
use web_platform::course::SceneId;
use web_platform::route::Route;

pub(super) const HEIGHT_PX_MIN: u32 = 420;
pub(super) const HEIGHT_PX_MAX: u32 = 2_160;
/// A plain iframe can't grow with its content.
pub(super) const IFRAME_HEIGHT_PX: u32 = EmbedSpec::HEIGHT_PX;

#[derive(Clone, Copy, Debug)]
pub(super) struct EmbedOptions {
    pub height_px: Option<u32>,
    pub with_text: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct EmbedCode {
    root: String,
    title: String,
    page: Route,
    spec: EmbedSpec,
    height_px: Option<u32>,
}

impl ShareTarget {
    pub(super) fn is_embeddable(&self) -> bool {
        self.embedding != Embedding::Unavailable && EmbedSpec::of(&self.route).is_some()
    }

    /// With its panels, the canvas would grow to several screens.
    pub(super) fn needs_height(&self) -> bool {
        matches!(self.route, Route::Scene { scene: SceneId::CANVAS, .. })
    }

    pub(super) fn has_optional_text(&self) -> bool {
        let is_lesson = matches!(self.route, Route::Scene { scene, .. } if scene != SceneId::CANVAS);
        is_lesson && matches!(self.embedding, Embedding::Page | Embedding::Step)
    }
}

impl EmbedCode {
    /// `root` is the site's address, ending in a slash.
    pub(super) fn new(root: &str, target: &ShareTarget, options: EmbedOptions) -> Option<Self> {
        let spec = EmbedSpec::of(&target.route)?;
        let spec = match target.embedding {
            Embedding::Page => spec,
            Embedding::Opener => spec.opener(),
            Embedding::Step | Embedding::Exercise => spec.only(),
            Embedding::Unavailable => return None,
        };
        let spec = if target.has_optional_text() && !options.with_text { spec.stage_only() } else { spec };
        let spec = options.height_px.into_iter().fold(spec, EmbedSpec::height);
        let (title, page) = (escape(&target.title), target.route.clone());
        Some(EmbedCode { root: root.to_owned(), title, page, spec, height_px: options.height_px })
    }

    pub(super) fn element(&self) -> String {
        let title = &self.title;
        let attributes: String =
            self.spec.attributes().iter().map(|(name, value)| format!(" {name}=\"{}\"", escape(value))).collect();
        let (root, page) = (escape(&self.root), escape(&self.page.to_string()));
        format!(
            "<script src=\"{root}embed.js\"></script>\n\
             <kafka-lab{attributes}><a href=\"{root}{page}\">{title}</a></kafka-lab>"
        )
    }

    pub(super) fn iframe(&self) -> String {
        format!(
            r#"<iframe src="{}" title="{}" width="100%" height="{}" sandbox="{}" allow="{}"></iframe>"#,
            escape(&self.frame_address(self.spec.clone())),
            self.title,
            self.frame_height_px(),
            EmbedSpec::SANDBOX,
            EmbedSpec::ALLOW
        )
    }

    pub(super) fn preview_address(&self, theme: Option<&str>) -> String {
        format!("{}&theme={}", self.frame_address(self.spec.clone().preview()), theme.unwrap_or("auto"))
    }

    pub(super) fn frame_height_px(&self) -> u32 {
        self.height_px.unwrap_or(IFRAME_HEIGHT_PX)
    }

    /// It names the file, because browsers may refuse a frame that has its parent's address.
    fn frame_address(&self, spec: EmbedSpec) -> String {
        format!("{}index.html{}", self.root, spec.height(self.frame_height_px()).route())
    }
}
