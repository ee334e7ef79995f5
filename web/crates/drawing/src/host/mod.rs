//! Puts a picture into a box on the page. Every picture that moves goes through here.
//!
//! A [`Host`] watches its box, and its [`Surface`] has the painter, the animator, the `camera`, the selection and the
//! `buttons`. The box is only measured when it changes size, and everything else is placed from the shapes.

mod buttons;
mod camera;
mod crowd;
mod derived;
mod handles;
mod origins;
mod surface;

pub use buttons::{Button, ButtonPress};
pub use handles::{Handle, Handles};
pub use surface::{Picture, Surface, Transition, key_of};

use std::mem::{replace, take};

use leptos::html::Div;
use leptos::prelude::*;
use wasm_bindgen::JsCast;
use web_platform::animation::use_animation_frames;
use web_platform::build::IS_PRERENDER;
use web_platform::dom::{observe_scrolling, observe_size};
use web_platform::events::use_window_event;
use web_platform::signals::set_if_changed;
use web_sys::{Element, HtmlElement, MouseEvent};

use self::handles::Slot;
use self::origins::Origins;
use crate::paint::shape::point;

/// What a prerendered lesson draws its picture for.
pub const STILL_WIDTHS: [f64; 3] = [360.0, 600.0, 900.0];

/// Without a role, Orca says nothing when Tab moves into the picture. The box has the label.
const PLANES: &str = r#"<div class="plane is-back"><svg class="stage-back" role="none"></svg></div>
<div class="stage-scroll"><div class="stage-extent">
<div class="plane is-scrolled"><svg class="stage-svg scrolled" role="none"></svg></div></div></div>
<div class="plane is-front"><svg class="stage-svg fixed" role="none"></svg></div>"#;

/// In CSS pixels.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct BoxSize {
    pub width: f64,
    pub height: f64,
    /// The height that a picture should have, where the page sets `--stage-fills: 1`. Elsewhere the box's height
    /// follows the picture's.
    pub height_to_fill: Option<f64>,
    /// The page sets `--stage-shrinks: 1`, so a picture that fits at no level of detail is scaled instead of scrolled.
    pub shrinks: bool,
}

impl BoxSize {
    /// `None` for a box that isn't displayed.
    fn of(frame: &Element) -> Option<BoxSize> {
        const SCROLLBAR_PX: f64 = 10.0;
        let (width, height) = (f64::from(frame.client_width()), f64::from(frame.client_height()));
        let style = window().get_computed_style(frame).ok()??;
        let is_set = |property| style.get_property_value(property).is_ok_and(|value| value.trim() == "1");
        let shrinks = is_set("--stage-shrinks");
        // A small box has no height to spare, and on a phone a scrollbar takes none.
        let scrollbar = if width < 560.0 || height < 400.0 || shrinks { 0.0 } else { SCROLLBAR_PX };
        let height_to_fill = is_set("--stage-fills").then_some(height - scrollbar);
        (width > 0.0).then_some(BoxSize { width, height, height_to_fill, shrinks })
    }
}

/// A handle that is copied freely.
#[derive(Clone, Copy)]
pub struct Host {
    /// The box. It has to contain [`Host::view`].
    pub frame: NodeRef<Div>,
    /// `None` until the box is on the page.
    pub size: RwSignal<Option<BoxSize>>,
    pub is_moving: RwSignal<bool>,
    /// Where the reader has scrolled the logs to, in picture units.
    pub reader_scroll: RwSignal<Option<f64>>,
    /// The picture should reserve slots for the buttons of its [`stage_area`].
    pub has_slots: bool,
    /// Its area will never have buttons, so a picture may leave their slots out.
    pub is_buttonless: bool,
    surface: StoredValue<Option<Surface>, LocalStorage>,
    slots: RwSignal<Vec<Slot>>,
    is_measuring: StoredValue<bool>,
}

impl Host {
    /// A host that runs its own transitions.
    #[must_use]
    pub fn animated() -> Host {
        let host = Host::without_clock();
        use_animation_frames(host.is_moving.into(), move |ms| _ = host.update(|surface| surface.advance(ms)));
        host
    }

    /// For a picture that has an animation loop of its own, which has to call [`Surface::advance`].
    #[must_use]
    pub fn without_clock() -> Host {
        let area = use_context::<StageArea>();
        let host = Host {
            frame: NodeRef::new(),
            size: RwSignal::new(None),
            is_moving: RwSignal::new(false),
            reader_scroll: RwSignal::new(None),
            has_slots: area.is_some(),
            is_buttonless: use_context::<Buttonless>().is_some(),
            surface: StoredValue::new_local(None),
            slots: RwSignal::default(),
            is_measuring: StoredValue::new(false),
        };
        let Carried(origins) = use_context().unwrap_or_default();
        Effect::new(move |_| host.frame.get().map(|frame| host.mount(&frame, take(&mut *origins.write_value()))));
        on_cleanup(move || {
            _ = host.read(Surface::origins).filter(|it| !it.is_empty()).map(|it| origins.try_set_value(it))
        });
        use_window_event(leptos::ev::scroll, move |_| host.forget_window());
        use_window_event(leptos::ev::resize, move |_| host.forget_window());
        host
    }

    fn mount(self, frame: &HtmlElement, origins: Origins) {
        self.surface.set_value(Surface::new(frame, origins));
        self.measure();
        observe_size(frame, Box::new(move || self.measure_soon()));
        let scrolled = move |element: &Element| {
            self.forget_window();
            if let Some(left) = self.update(|surface| surface.camera.scrolled(element)).flatten() {
                self.reader_scroll.set(Some(left));
            }
        };
        observe_scrolling(frame, Box::new(scrolled));
    }

    /// Waits for the next frame, because a picture that was drawn again at once would resize the box while the browser
    /// is still reporting its size. A box that is following the camera is measured when that has stopped.
    fn measure_soon(self) {
        if replace(&mut *self.is_measuring.write_value(), true) {
            return;
        }
        request_animation_frame(move || {
            self.is_measuring.try_set_value(false);
            if self.read(Surface::is_resizing_box) == Some(false) {
                self.measure();
            }
        });
    }

    fn measure(self) {
        let Some(frame) = self.frame.get_untracked() else { return };
        let (Some(size), bounds) = (BoxSize::of(&frame), frame.get_bounding_client_rect()) else { return };
        self.forget_window();
        self.update(|surface| surface.resize(size, point(bounds.x(), bounds.y())));
        set_if_changed(self.size, Some(size));
    }

    fn forget_window(self) {
        self.surface.try_update_value(|surface| surface.as_mut()?.crowd.as_mut().map(crowd::Crowd::forget_window));
    }

    /// `None` while the picture isn't on the page.
    pub fn read<T>(self, read: impl FnOnce(&Surface) -> T) -> Option<T> {
        self.surface.try_read_value()?.as_ref().map(read)
    }

    /// Paints whatever `change` leads to. `None` while the picture isn't on the page.
    pub fn update<T>(self, change: impl FnOnce(&mut Surface) -> T) -> Option<T> {
        let mut surface = self.surface.try_write_value()?;
        let result = change(surface.as_mut()?);
        self.paint(surface.as_mut()?);
        Some(result)
    }

    fn paint(self, surface: &mut Surface) {
        surface::report(surface.paint());
        set_if_changed(self.is_moving, surface.is_moving());
        if self.has_slots {
            set_if_changed(self.slots, surface.slots());
        }
        if surface.needs_measuring() {
            self.measure_soon();
        }
    }

    /// The box's contents. A prerendered page has `stills` instead: SVG text for a narrow, a medium and a wide box, of
    /// which the style sheet shows the one that fits.
    pub fn view(self, stills: &dyn Fn(usize) -> String, on_press: Option<Callback<ButtonPress>>) -> AnyView {
        if IS_PRERENDER {
            let names = ["phone", "middle", "wide"].into_iter().enumerate();
            let still = |(index, name)| view! { <div class=format!("first-picture {name}") inner_html=stills(index)/> };
            return untrack(|| names.map(still).collect_view().into_any());
        }
        let press = move |event: MouseEvent| {
            let pressed = self.read(|surface| surface.buttons.press(&event)).flatten();
            if let Some(((element, press), on_press)) = pressed.zip(on_press) {
                // Safari doesn't focus a button that is clicked.
                _ = element.focus();
                on_press.run(press);
            }
        };
        let area = use_context::<StageArea>();
        let handles = move || {
            provide_context(self);
            area.as_ref().map(|area| area.buttons.run())
        };
        view! {
            <div class="picture">
                <div inner_html=PLANES></div>
                <div class="picture-buttons"><div class="cluster-buttons" on:click=press></div>{handles}</div>
            </div>
        }
        .into_any()
    }
}

/// In the context of a picture that is only watched.
#[derive(Clone, Copy, Debug)]
pub struct Buttonless;

/// In the context of pictures that take each other's place. A new one's machines move in from where the previous one
/// had them.
#[derive(Clone, Copy, Default)]
pub struct Carried(StoredValue<Origins>);

#[derive(Clone)]
struct StageArea {
    buttons: ViewFn,
}

/// A place for one picture after another, with [`Handles`] as its `buttons`.
pub fn stage_area(buttons: ViewFn, picture: impl Fn() -> AnyView + Send + 'static) -> AnyView {
    let carried: Carried = use_context().unwrap_or_default();
    let shown = move || {
        provide_context(StageArea { buttons: buttons.clone() });
        provide_context(carried);
        picture()
    };
    shown.into_any()
}

fn child(frame: &HtmlElement, selector: &str) -> Option<HtmlElement> {
    Some(frame.query_selector(selector).ok()??.unchecked_into())
}
