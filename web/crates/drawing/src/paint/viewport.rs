//! How a picture's planes are sized, scaled and scrolled on the page.

/// Lengths are in CSS pixels, after scaling.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Viewport {
    pub scale: f64,
    pub width: f64,
    pub height: f64,
    /// Of the scrolled plane.
    pub content_width: f64,
    pub scroll: f64,
    /// How much of the scrolled plane is hidden at the left and at the right.
    pub insets: [f64; 2],
}

impl Viewport {
    /// For a picture that doesn't scroll. The size is from before scaling.
    pub fn scaled(width: f64, height: f64, scale: f64) -> Self {
        let (width, height) = (width * scale, height * scale);
        Viewport { scale, width, height, content_width: width, ..Viewport::default() }
    }

    /// The same picture, so many times as large.
    #[must_use]
    pub fn zoomed(self, by: f64) -> Viewport {
        Viewport::default().lerp(self, by)
    }

    #[must_use]
    pub fn lerp(self, to: Viewport, t: f64) -> Viewport {
        let mix = |of: fn(Viewport) -> f64| of(self) + (of(to) - of(self)) * t;
        Viewport {
            scale: mix(|it| it.scale),
            width: mix(|it| it.width),
            height: mix(|it| it.height),
            content_width: mix(|it| it.content_width),
            scroll: mix(|it| it.scroll),
            insets: [mix(|it| it.insets[0]), mix(|it| it.insets[1])],
        }
    }
}
