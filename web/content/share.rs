//! The Share dialog.

pub const SHARE: &str = "Share";
pub const SCENE: &str = "The whole scene";
pub const OPENER: &str = "This opener";
pub const STEP: &str = "This step";
pub const CHALLENGE: &str = "This challenge";
pub const MOMENT: &str = "This moment";
pub const CLUSTER: &str = "This cluster";
pub const INCIDENT: &str = "This incident";
pub const SEARCH: &str = "This search";
pub const DESIGN: &str = "My design";
pub const BRIEF: &str = "Only the brief";

pub(super) const WHAT: &str = "What to share";
pub(super) const LINK: &str = "Link";
pub(super) const COPY_LINK: &str = "Copy link";
pub(super) const COPIED: &str = "Copied.";
pub(super) const NOT_COPIED: &str = "The browser blocked copying. The text is selected, so you can copy it yourself.";

pub(super) const EMBED: &str = "Embed in a page";
pub(super) const HTML: &str = "HTML";
pub(super) const COPY_HTML: &str = "Copy HTML";
pub(super) const FORMAT: &str = "Kind of HTML";
pub(super) const FORMATS: [&str; 3] = ["Element", "Plain iframe", "Figure"];
pub(super) const ELEMENT_NOTE: &str = "Follows your page's theme and reports results to it.";
pub(super) const IFRAME_NOTE: &str = "For editors that remove scripts, such as Canvas's. It sends no grade.";
pub(super) const FIGURE_NOTE: &str = "Only the picture, with one play button, for the middle of an article.";
pub(super) const GALLERY: &str = "See the gallery.";
/// Each field's label and example.
pub(super) const NAMES: [&str; 2] = ["Names", "broker 1=London, broker 2=Dublin"];
pub(super) const HIDE: [&str; 2] = ["Hide", "consumers, high-watermark"];
pub(super) const CAPTION: [&str; 2] = ["Caption", "the lab's own, which changes"];
pub(super) const LOOP: &str = "Loop";
pub(super) const EXPERIMENTS: &str = "Buttons for experiments";
pub(super) const HEIGHT: &str = "Height in pixels";
pub(super) const AUTOMATIC: &str = "auto";
pub(super) const WITH_TEXT: &str = "Text and questions";
pub(super) const PREVIEW: &str = "Preview";

pub(super) const PICTURE: &str = "Picture";
pub(super) const SAVE_SVG: &str = "Save as SVG";
pub(super) const SAVE_PNG: &str = "Save as PNG";
pub(super) const SAVED: &str = "Downloading ";
pub const NOT_SAVED: &str = "The picture couldn't be saved. Check your connection and try again.";

pub(super) const OFFLINE: &str = "This is the offline file, so the link only works on this computer, and nothing can \
    be embedded. Others can add the link's ending, from the hash sign on, to the address of their own copy.";
pub(super) const PACKAGED: &str = "This copy is part of a course package, so the link may only work for people in \
    that course. To embed something, use the hosted site.";
