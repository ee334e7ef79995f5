//! What learning platforms speak about a frame's height: Canvas, and H5P's resizer.

use serde::Serialize;

/// What Canvas follows for LTI tools.
#[derive(Clone, Copy, Debug, Serialize)]
pub(super) struct FrameResize {
    subject: &'static str,
    height: f64,
}

impl FrameResize {
    pub(super) fn to(height_px: f64) -> Self {
        FrameResize { subject: "lti.frameResize", height: height_px }
    }
}

/// What names a message of H5P's in `context`.
pub(super) const H5P: &str = "h5p";

/// The frame's part of the handshake of `h5p-resizer.js`: hello, then for each change prepareResize and resize.
#[derive(Clone, Copy, Debug, Serialize)]
#[serde(tag = "action", rename_all = "camelCase", rename_all_fields = "camelCase")]
pub(super) enum H5p {
    Hello,
    PrepareResize { scroll_height: f64, client_height: f64 },
    Resize { scroll_height: f64 },
}

/// As it is sent.
#[derive(Clone, Copy, Debug, Serialize)]
pub(super) struct H5pMessage {
    context: &'static str,
    #[serde(flatten)]
    said: H5p,
}

impl From<H5p> for H5pMessage {
    fn from(said: H5p) -> Self {
        H5pMessage { context: H5P, said }
    }
}
