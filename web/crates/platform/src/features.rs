//! Loads the engine's code for share groups, tiered storage and reading from followers. Until it is there, a script's
//! lines for them are refused.

use std::cell::RefCell;

use kafka_lab_sim::features::is_installed;
use leptos::task::spawn_local;

use super::late::chunk;

type Action = Box<dyn FnOnce()>;

thread_local! {
    static WAITING: RefCell<Vec<Action>> = const { RefCell::new(Vec::new()) };
}

chunk! { features:
pub(crate) fn load() -> () {
    kafka_lab_view::words::install_features();
}
}

/// Starts the download, for a reader who is about to type commands.
pub fn prefetch() {
    spawn_local(async { _ = load().await });
}

/// Runs actions in the order of the calls, each as soon as it can. If the download fails, they run without it.
pub fn in_turn(needs_features: bool, action: impl FnOnce() + 'static) {
    if WAITING.with_borrow(Vec::is_empty) && (!needs_features || is_installed()) {
        return action();
    }
    WAITING.with_borrow_mut(|waiting| waiting.push(Box::new(action)));
    spawn_local(async {
        let _ = load().await;
        for action in WAITING.take() {
            action();
        }
    });
}
