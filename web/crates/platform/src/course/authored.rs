//! Teachers' lessons as scenes. A lesson's slug contains its whole text, so addresses, embeds and links need no special
//! case for it. Slugs are interned here, which keeps a `SceneId` a small value.

use std::cell::RefCell;

use super::Entry;

const PREFIX: &str = "lesson-";
/// Until the lesson has been compiled.
const UNKNOWN_TITLE: &str = "Lesson";

thread_local! {
    static LESSONS: RefCell<Vec<&'static Entry>> = const { RefCell::new(Vec::new()) };
}

/// A damaged lesson gets an index too, so that its page can say what is wrong.
pub(super) fn intern(slug: &str) -> Option<usize> {
    slug.starts_with(PREFIX).then(|| {
        LESSONS.with_borrow_mut(|lessons| {
            lessons.iter().position(|entry| entry.slug == slug).unwrap_or_else(|| {
                lessons.push(Box::leak(Box::new(Entry { slug: slug.to_owned().leak(), title: UNKNOWN_TITLE })));
                lessons.len() - 1
            })
        })
    })
}

pub(super) fn entry(index: usize) -> &'static Entry {
    LESSONS.with_borrow(|lessons| lessons[index])
}

pub(super) fn set_title(index: usize, title: &str) {
    let titled = Box::leak(Box::new(Entry { title: title.to_owned().leak(), ..*entry(index) }));
    LESSONS.with_borrow_mut(|lessons| lessons[index] = titled);
}
