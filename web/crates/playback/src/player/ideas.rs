//! Loads the code that illustrates a lesson's frames. Until it arrives, the stage shows them plain.

use std::hint::black_box;

use kafka_lab_picture::ideas::{Illustrate, illustrate};
use leptos::prelude::*;
use leptos::task::spawn_local;

use web_platform::build::IS_HOSTED;
use web_platform::late::chunk;

chunk! { ideas:
fn fetch() -> Illustrate {
    // Otherwise the compiler calls it directly, which moves it into the main wasm.
    black_box(illustrate as Illustrate)
}
}

pub(super) fn load(into: RwSignal<Option<Illustrate>>) {
    if !IS_HOSTED {
        return into.set(Some(illustrate));
    }
    spawn_local(async move {
        if let Ok(loaded) = fetch().await {
            into.try_set(Some(loaded));
        }
    });
}
