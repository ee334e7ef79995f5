//! The window around the frame: who may speak, what it is told, how high the frame wants to be.

use gloo_timers::callback::Timeout;
use js_sys::Object;
use leptos::ev;
use leptos::prelude::*;
use serde::Serialize;
use serde_wasm_bindgen::Serializer;
use web_sys::{Element, MessageEvent, Window};

use super::message::{is_ours, not_ours};
use super::platform::{FrameResize, H5P, H5p, H5pMessage};
use super::problem::Problem;
use super::received::{Received, Value};
use super::report::{Message, Misunderstanding, Report};
use web_platform::dom::observe_size;
use web_platform::events::use_window_event;
use web_widgets::share::embed_spec::EmbedSpec;

/// More than this is not told of one page: a host that sends rubbish for ever is not answered for ever.
const PROBLEMS_MOST: usize = 64;

/// H5P's resizer may load after the frame, and then only greets addresses that look like its own.
const H5P_GREETINGS: u32 = 60;
const H5P_RETRY_MS: u32 = 1_000;

/// What decides the frame's height.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Sizing {
    /// The host has chosen it.
    #[default]
    Fixed,
    /// The page fills any height, and suggests one.
    Flexible,
    /// The frame grows with its content.
    Content,
}

/// A handle that is copied freely.
#[derive(Clone, Copy)]
pub(super) struct Host(StoredValue<Inside, LocalStorage>);

#[derive(Default)]
struct Inside {
    /// None if the page stands in no frame.
    parent: Option<Window>,
    /// Who alone may speak: the embedding site if it is known, or else who spoke first.
    origin: Option<String>,
    messages_sent: usize,
    reported: Vec<Misunderstanding>,
    /// The id of the message that awaits an `ack`, and what to call then.
    pending: Option<(usize, Callback<()>)>,
    sizing: Sizing,
    content_px: f64,
    /// The height last asked for, or 0 if none is.
    height_px: f64,
    /// An H5P resizer answered.
    is_h5p: bool,
}

impl Host {
    /// Finds the window around, and listens to it: `hear` is given what means this lab.
    pub(super) fn listen(origin: Option<String>, hear: impl Fn(Host, &Received) + 'static) -> Self {
        let this = window();
        // A page in no frame is its own parent.
        let parent = this.parent().ok().flatten().filter(|parent| *parent != this);
        let is_framed = parent.is_some();
        let inside = Inside { parent, origin, ..Inside::default() };
        let host = Host(StoredValue::new_local(inside));
        if is_framed {
            use_window_event(ev::message, move |event| host.receive(&event, &hear));
            host.greet_h5p(H5P_GREETINGS);
        }
        host
    }

    fn receive(self, event: &MessageEvent, hear: &dyn Fn(Host, &Received)) {
        if !self.may_speak(event) {
            return;
        }
        // What is no object says nothing to us.
        let message: Received = serde_wasm_bindgen::from_value(event.data()).unwrap_or_default();
        let is_h5p = message.field("context").text() == Some(H5P);
        if is_ours(&message) || is_h5p {
            self.0.update_value(|inside| {
                inside.origin.get_or_insert_with(|| event.origin());
            });
        }
        if is_h5p {
            self.hear_h5p(message.field("action").text().unwrap_or_default());
        } else if is_ours(&message) {
            hear(self, &message);
        } else if !is_lti(&message) {
            self.report(&not_ours(), &Value::Nothing);
        }
    }

    /// Only the window around, and of that only the page that is known.
    fn may_speak(self, event: &MessageEvent) -> bool {
        self.0.with_value(|inside| {
            let is_parent =
                inside.parent.as_ref().zip(event.source()).is_some_and(|(parent, source)| Object::is(parent, &source));
            is_parent && inside.origin.as_ref().is_none_or(|origin| *origin == event.origin())
        })
    }

    pub(super) fn tell(self, report: &Report) {
        let id = self.0.try_update_value(|inside| {
            inside.messages_sent += 1;
            inside.messages_sent
        });
        self.post(&Message::new(id.unwrap_or_default(), report));
    }

    /// Sends a report, and calls `on_received` if the host acknowledges it.
    pub(super) fn request(self, report: &Report, on_received: Callback<()>) {
        self.tell(report);
        self.0.update_value(|inside| inside.pending = Some((inside.messages_sent, on_received)));
    }

    pub(super) fn acknowledge(self, id: usize) {
        if let Some((_, on_received)) = self.0.with_value(|inside| inside.pending).filter(|(sent, _)| *sent == id) {
            on_received.try_run(());
        }
    }

    /// Tells of a problem, once. `answers` is the id of the message that it is about.
    pub(super) fn report(self, problem: &Problem, answers: &Value) {
        self.report_once(Misunderstanding::of(problem, answers));
    }

    /// Answers a reader's press, which needs an answer each time.
    pub(super) fn refuse(self, problem: &Problem, answers: &Value) {
        self.tell(&Report::Error(Misunderstanding::of(problem, answers)));
    }

    /// Tells of a problem that the frame shows instead of what was asked for.
    pub(super) fn report_fatal(self, problem: &Problem) {
        let mut said = Misunderstanding::of(problem, &Value::Nothing);
        said.fatal = true;
        self.report_once(said);
    }

    fn report_once(self, said: Misunderstanding) {
        let is_new = self.0.try_update_value(|inside| {
            let is_new =
                inside.reported.len() < PROBLEMS_MOST && !inside.reported.iter().any(|other| other.is_as(&said));
            if is_new {
                inside.reported.push(said.clone());
            }
            is_new
        });
        if is_new == Some(true) {
            self.tell(&Report::Error(said));
        }
    }

    fn post(self, message: &impl Serialize) {
        // Plain objects, as JSON would have them. What is sent from here can always be written.
        let Ok(message) = message.serialize(&Serializer::json_compatible()) else { return };
        self.0.with_value(|inside| {
            if let Some(parent) = &inside.parent {
                // A page without an origin of its own (a file, a sandbox) can't be named.
                let origin = inside.origin.as_deref().filter(|origin| *origin != "null").unwrap_or("*");
                // A window that is closing hears nothing.
                let _ = parent.post_message(&message, origin);
            }
        });
    }

    /// Tells the host from now on how high `content` is, which does not depend on the frame's own height.
    pub(super) fn follow_height(self, content: &Element) {
        let measured = content.clone();
        let on_size = move || {
            self.0.update_value(|inside| inside.content_px = measured.get_bounding_client_rect().height().ceil());
            self.request_height();
        };
        observe_size(content, Box::new(on_size));
    }

    pub(super) fn set_sizing(self, sizing: Sizing) {
        self.0.update_value(|inside| inside.sizing = sizing);
        self.request_height();
    }

    fn request_height(self) {
        let (height_px, flexible) = self.0.with_value(|inside| match inside.sizing {
            Sizing::Fixed => (0.0, true),
            Sizing::Flexible => (EmbedSpec::HEIGHT_PX.into(), true),
            Sizing::Content => (inside.content_px, false),
        });
        let before_px = self.0.try_update_value(|inside| std::mem::replace(&mut inside.height_px, height_px));
        if height_px <= 0.0 || before_px == Some(height_px) {
            return;
        }
        self.tell(&Report::Resize { height: height_px, flexible });
        self.post(&FrameResize::to(height_px));
        if self.0.with_value(|inside| inside.is_h5p) {
            self.prepare_h5p();
        }
    }

    fn greet_h5p(self, times: u32) {
        if times > 0 && self.0.try_with_value(|inside| inside.is_h5p) == Some(false) {
            self.post(&H5pMessage::from(H5p::Hello));
            Timeout::new(H5P_RETRY_MS, move || self.greet_h5p(times - 1)).forget();
        }
    }

    fn hear_h5p(self, action: &str) {
        match action {
            "ready" => self.post(&H5pMessage::from(H5p::Hello)),
            "hello" => {
                self.0.update_value(|inside| inside.is_h5p = true);
                self.prepare_h5p();
            }
            // The host's window changed.
            "resize" => self.prepare_h5p(),
            "resizePrepared" => self.post(&H5pMessage::from(H5p::Resize { scroll_height: self.height_px() })),
            _ => {}
        }
    }

    fn prepare_h5p(self) {
        let height_px = self.height_px();
        if height_px <= 0.0 {
            return;
        }
        self.post(&H5pMessage::from(H5p::PrepareResize { scroll_height: height_px, client_height: height_px }));
    }

    fn height_px(self) -> f64 {
        self.0.with_value(|inside| inside.height_px)
    }
}

/// What a learning platform answers to a new height.
fn is_lti(message: &Received) -> bool {
    message.field("subject").text().is_some_and(|subject| subject.starts_with("lti."))
}
