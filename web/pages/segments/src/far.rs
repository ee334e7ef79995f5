//! How far a reading is, and the way to cancel it.

use kafka_lab_analysis::words::counted;
use leptos::prelude::*;

use super::words;

/// `read`: how many bytes have been read, and how many there are.
#[component]
pub(super) fn Far(
    read: impl Fn() -> (u64, u64) + Copy + Send + Sync + 'static,
    cancel: impl Fn() + 'static,
) -> impl IntoView {
    let far = move || {
        let (read, size) = read();
        format!("{} {} {} {}", words::READING, counted(read), words::OF, counted(size))
    };
    view! {
        <p class="segments-paging">
            <progress aria-label=words::READING max=move || read().1.max(1).to_string()
                value=move || read().0.to_string()></progress>
            <span class="data">{move || far()}</span>
            <button class="button" type="button" on:click=move |_| cancel()>{words::CANCEL}</button>
        </p>
    }
}
