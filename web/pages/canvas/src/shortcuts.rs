//! Which of the canvas's shortcuts a key press is, if it isn't the browser's.

use leptos::ev::KeyboardEvent;
use wasm_bindgen::prelude::wasm_bindgen;

use web_platform::events::closest;

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_name = getSelection)]
    fn text_selection() -> Option<js_sys::Object>;
}

pub(super) fn is_typing(event: &KeyboardEvent) -> bool {
    closest(event, "input:not([type=range]), textarea, dialog").is_some()
}

/// The lower-case letter that is pressed with Ctrl or ⌘. In another alphabet, the key's place decides.
pub(super) fn shortcut(event: &KeyboardEvent) -> Option<char> {
    if !(event.ctrl_key() || event.meta_key()) || event.alt_key() || is_typing(event) {
        return None;
    }
    let typed = event.key().parse().ok().filter(char::is_ascii);
    let letter = typed.or_else(|| event.code().strip_prefix("Key")?.parse().ok())?.to_ascii_lowercase();
    let copies_text = matches!(letter, 'c' | 'x') && text_selection().is_some_and(|it| it.to_string().length() > 0);
    (!copies_text && (letter == 'z' || !event.shift_key())).then_some(letter)
}
