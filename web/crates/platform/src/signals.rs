//! Changes to signals. By itself, a signal notifies on every write, even of the value that it has.

use leptos::prelude::*;

pub fn set_if_changed<T: PartialEq + Send + Sync + 'static>(signal: RwSignal<T>, value: T) {
    if signal.try_with_untracked(|old| *old != value) == Some(true) {
        signal.set(value);
    }
}

/// Calls `act` with each new value of `source`, but not with the first.
pub fn on_change<T: Copy + PartialEq + 'static>(source: impl Fn() -> T + 'static, act: impl Fn(T) + 'static) {
    Effect::new(move |before: Option<T>| {
        let now = source();
        if before.is_some_and(|before| before != now) {
            act(now);
        }
        now
    });
}
