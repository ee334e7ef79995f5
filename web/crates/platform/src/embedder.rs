//! Which site has embedded the lab. An embed reports the reader's work to that site, so each has a storage of its own.

use leptos::prelude::*;

use crate::history::is_framed;
use crate::route::Route;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Embedder {
    /// Nobody, or a page of the lab's own origin, which can read the reader's storage anyway.
    #[default]
    Lab,
    /// Another origin, such as `https://course.example`.
    Site(String),
    /// It hides its origin, so it can't be told from any other that does.
    Hidden,
}

impl Embedder {
    /// The address and the referrer may lie, which gains nothing: messages only go to the origin that they name.
    pub fn of(route: &Route) -> Self {
        let Route::Embed { query, .. } = route else { return Embedder::Lab };
        let is_readable = |parent: web_sys::Window| parent.location().href().is_ok();
        if !is_framed() || window().parent().ok().flatten().is_some_and(is_readable) {
            return Embedder::Lab;
        }
        let named = query.get("origin").filter(|origin| is_web_origin(origin)).map(str::to_owned);
        named.or_else(parent_origin).or_else(referrer_origin).map_or(Embedder::Hidden, Embedder::Site)
    }

    /// The only origin that may get messages, unless it is one that they can't be addressed to, such as a file's.
    pub fn web_origin(&self) -> Option<&str> {
        match self {
            Embedder::Site(origin) if is_web_origin(origin) => Some(origin),
            _ => None,
        }
    }
}

pub fn is_web_origin(text: &str) -> bool {
    let host = text.strip_prefix("https://").or_else(|| text.strip_prefix("http://"));
    let is_allowed = |letter: char| letter.is_ascii_alphanumeric() || "._-:[]".contains(letter);
    host.is_some_and(|host| !host.is_empty() && host.chars().all(is_allowed))
}

fn parent_origin() -> Option<String> {
    let origins = js_sys::Reflect::get(&window().location(), &"ancestorOrigins".into()).ok()?;
    js_sys::Reflect::get_u32(&origins, 0).ok()?.as_string().filter(|origin| origin != "null")
}

fn referrer_origin() -> Option<String> {
    let origin = document().referrer().split('/').take(3).collect::<Vec<_>>().join("/");
    Some(origin).filter(|origin| is_web_origin(origin))
}
