//! The browser and the site: addresses, storage, focus, late loading, the worker and content.

pub(crate) mod animation;
pub mod content;
pub(crate) mod course;
pub(crate) mod dom;
pub(crate) mod drafts;
pub(crate) mod dropped;
pub(crate) mod events;
pub(crate) mod exercise;
pub(crate) mod fetch;
pub(crate) mod focus;
pub(crate) mod history;
pub(crate) mod late;
pub(crate) mod links;
pub(crate) mod lists;
pub mod panic;
pub(crate) mod parts;
pub(crate) mod progress;
pub(crate) mod query;
pub mod route;
pub(crate) mod signals;
pub(crate) mod slices;
pub(crate) mod storage;
#[path = "../../content/words.rs"]
pub(crate) mod words;
pub(crate) mod work;
pub(crate) mod worker;
