//! The open design as a document: what its author has written, and its links.

use leptos::prelude::*;

use super::{DESCRIPTION, DESIGN, HEADING, TITLE, words};
use crate::address::{OWN, Opened};
use crate::board::Board;
use web_platform::links::whole_address;
use web_platform::route::Route;
use web_widgets::share::{self, ShareTarget};

impl Board {
    pub(crate) fn is_own(self) -> bool {
        self.opened.read_value().name() == OWN
    }

    /// Saves a link's design, if it is new here.
    pub(crate) fn adopt_link(self) {
        let Opened { linked, heading, .. } = self.opened.get_value();
        if self.host.is_some() && self.is_own() && linked.is_some() {
            self.library.back_up();
        }
        if linked.is_some() && self.host.is_none() && self.stored(DESIGN).is_none() && !self.is_pasted() {
            self.editing.message.set(self.library.saved().first().map(|_| Ok(words::AS_NEW.to_owned())));
            self.save();
            heading.iter().for_each(|(what, text)| self.store(what, text));
        }
    }

    /// An answer or a part of the heading. Reactive.
    pub(crate) fn written(self, what: &str) -> String {
        self.library.keep.track();
        let linked = || {
            self.opened
                .read_value()
                .heading
                .iter()
                .find(|it| it.0 == what && self.host.is_some())
                .map(|it| it.1.clone())
        };
        self.stored(what).or_else(linked).filter(|_| !(HEADING.contains(&what) && self.is_pasted())).unwrap_or_default()
    }

    pub(crate) fn write(self, what: &str, text: &str) {
        self.save();
        self.store(what, text);
    }

    /// The title and the description, or else the brief's.
    pub(crate) fn heading(self) -> [String; 2] {
        let brief = &self.opened.read_value().brief;
        let or = |(what, given): (_, &String)| {
            Some(self.written(what)).filter(|it| !it.trim().is_empty()).unwrap_or_else(|| given.clone())
        };
        [(TITLE, &brief.title), (DESCRIPTION, &brief.lead)].map(or)
    }

    /// The same for other readers, who have no use for the example's instructions.
    pub(crate) fn exported_heading(self) -> [String; 2] {
        match self.is_own() {
            true if self.is_pasted() => [words::UNTITLED.to_owned(), String::new()],
            true if self.written(TITLE).trim().is_empty() => {
                [self.library.title_of(&self.library.open.get()), self.written(DESCRIPTION)]
            }
            true => HEADING.map(|what| self.written(what)),
            false => self.heading(),
        }
    }

    fn route(self) -> Route {
        let opened =
            Opened { heading: HEADING.map(|what| (what, self.written(what))).to_vec(), ..self.opened.get_value() };
        opened.route(Some(&self.system.get().topology), self.is_surprised.get())
    }

    pub(crate) fn share_targets(self) -> Vec<ShareTarget> {
        let routes =
            [(share::words::DESIGN, self.route()), (share::words::BRIEF, self.opened.read_value().route(None, false))];
        routes.map(|(label, route)| ShareTarget::new(label, &self.heading()[0], route)).to_vec()
    }

    /// The address that opens this design.
    pub(crate) fn link(self) -> String {
        whole_address(&self.route())
    }
}
