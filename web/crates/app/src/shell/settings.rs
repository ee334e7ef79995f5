//! How the reader wants the page: paper, size of text, motion. Attributes of `<html>`, kept in the browser.

use leptos::prelude::*;

use web_platform::late::{Late, chunk};
use web_platform::progress::Progress;
use web_platform::storage::Keep;
use web_platform::words::settings as words;
use web_widgets::contents::ProgressFileButton;
use web_widgets::dropdown::Dropdown;

/// Where the settings are kept; `web/assets/early.js` reads the same before the first paint.
const KEPT_AS: &str = "settings";

/// A choice: its attribute, its label, and its options as value and words.
type Choice = (&'static str, &'static str, &'static [(&'static str, &'static str)]);

/// The choices, by the name of their attribute. The first of each is the default and writes no attribute.
const CHOICES: [Choice; 3] = [
    ("theme", words::THEME, &words::THEMES),
    ("text", words::TEXT, &words::TEXTS),
    ("motion", words::MOTION, &words::MOTIONS),
];

/// What is chosen, in the order of [`CHOICES`]: the place of each choice.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Settings([usize; CHOICES.len()]);

impl Settings {
    /// Reads `theme=dark&text=larger`; what is not understood is the default.
    #[must_use]
    pub fn parse(text: &str) -> Settings {
        let mut settings = Settings::default();
        for pair in text.split('&') {
            let (name, value) = pair.split_once('=').unwrap_or((pair, ""));
            for ((attribute, _, options), chosen) in CHOICES.iter().zip(&mut settings.0) {
                if let (true, Some(at)) = (*attribute == name, options.iter().position(|(word, _)| *word == value)) {
                    *chosen = at;
                }
            }
        }
        settings
    }

    /// Attribute and value of each choice; no value for a default.
    fn attributes(self) -> impl Iterator<Item = (&'static str, Option<&'static str>)> {
        CHOICES.iter().zip(self.0).map(|((attribute, _, options), chosen)| {
            let value = options.get(chosen).filter(|_| chosen > 0).map(|(word, _)| *word);
            (*attribute, value)
        })
    }

    fn apply(self) {
        let Some(root) = document().document_element() else { return };
        for (attribute, value) in self.attributes() {
            let name = format!("data-{attribute}");
            // Setting or removing an attribute of <html> can't fail in a way that the reader could mend.
            let _ = match value {
                Some(value) => root.set_attribute(&name, value),
                None => root.remove_attribute(&name),
            };
        }
    }
}

impl std::fmt::Display for Settings {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let pairs = self.attributes().filter_map(|(name, value)| value.map(|value| format!("{name}={value}")));
        f.write_str(&pairs.collect::<Vec<_>>().join("&"))
    }
}

/// The menu behind "Aa".
#[component]
pub fn SettingsMenu() -> impl IntoView {
    let was_opened = RwSignal::new(false);
    view! {
        <Dropdown class="settings">
            <summary class="button-plain" aria-label=words::LABEL on:click=move |_| was_opened.set(true)>
                {words::BUTTON}
            </summary>
            <Show when=move || was_opened.get()><Late class="settings-panel" part=settings/></Show>
        </Dropdown>
    }
}

chunk! { menus:
fn settings() -> AnyView {
    view! { <Panel/> }.into_any()
}
}

#[component]
fn Panel() -> impl IntoView {
    let keep = Keep::use_context();
    let stored = move || Settings::parse(&keep.read(KEPT_AS).unwrap_or_default());
    let settings = RwSignal::new(stored());
    Effect::new(move |_| settings.get().apply());
    let choose = Callback::new(move |(at, option): (usize, usize)| {
        // Another tab may have changed the other choices.
        let mut chosen = stored();
        chosen.0[at] = option;
        keep.write(KEPT_AS, &chosen.to_string());
        settings.set(chosen);
    });
    view! {
        {(0..CHOICES.len()).map(|at| view! { <Group at settings choose/> }).collect_view()}
        <div class="settings-group"><ProgressFileButton/> <ForgetProgress/></div>
        <p class="note" hidden=move || keep.has_unsaved("")>{words::KEPT}</p>
    }
}

/// Begins the course anew, with a way back; nothing where nothing is finished.
#[component]
fn ForgetProgress() -> impl IntoView {
    let progress = Progress::use_context();
    view! {
        <Show when=move || progress.can_remember()>
            <p>
                <span role="status">{words::FORGOTTEN}</span>
                <button class="button-plain" type="button" on:click=move |_| progress.remember()>
                    {words::REMEMBER}
                </button>
            </p>
        </Show>
        <Show when=move || progress.is_begun()>
            <p>
                <button class="button-plain" type="button" on:click=move |_| progress.forget()>{words::FORGET}</button>
            </p>
        </Show>
    }
}

/// The options of one choice.
#[component]
fn Group(at: usize, settings: RwSignal<Settings>, choose: Callback<(usize, usize)>) -> impl IntoView {
    let (attribute, label, options) = CHOICES[at];
    let options = options.iter().enumerate().map(|(option, (word, text))| {
        view! {
            <label class="settings-option">
                <input type="radio" name=attribute value=*word
                    prop:checked=move || settings.get().0[at] == option
                    on:change=move |_| choose.run((at, option))/>
                {*text}
            </label>
        }
    });
    view! { <fieldset class="settings-group"><legend>{label}</legend>{options.collect_view()}</fieldset> }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_kept_is_read_again() {
        for text in ["", "theme=dark", "theme=light&text=larger&motion=reduced", "motion=reduced"] {
            assert_eq!(Settings::parse(text).to_string(), text);
        }
    }

    #[test]
    fn what_is_not_understood_is_the_default() {
        assert_eq!(Settings::parse("theme=neon&size=9&text"), Settings::default());
        assert_eq!(Settings::parse("theme=neon&text=larger").to_string(), "text=larger");
    }
}
