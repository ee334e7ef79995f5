//! The dialog's section for a figure: what its author can choose, its HTML, and a preview.

use kafka_lab_play::link;
use kafka_lab_play::link::RUN;
use leptos::html::Div;
use leptos::prelude::*;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::HtmlElement;

use super::dialog::CopyField;
use super::{Embedding, ShareTarget, words};
use crate::figure::{FigureCode, FigureOptions, FigureSource};
use web_drawing::sentence::with_code;
use web_platform::content::Content;
use web_platform::course::SceneId;
use web_platform::links::{gallery_address, site_root};
use web_platform::route::Route;

impl ShareTarget {
    /// `None` if it is neither a step nor a script.
    pub(super) fn figure_source(&self) -> Option<FigureSource> {
        let query = self.route.query().cloned().unwrap_or_default();
        let script = match &self.route {
            _ if self.embedding == Embedding::Unavailable => return None,
            _ if let Some(script) = &self.script => return Some(FigureSource::Script(script.clone())),
            Route::Scene { .. } | Route::Sandbox { .. } if let Some(link) = query.get(RUN) => link::read(link),
            Route::Sandbox { .. } => {
                let time = query.get(link::LIVE_TIME).unwrap_or_default();
                link::read_live(&format!(
                    "{}={}&{}={time}",
                    link::LIVE_SCRIPT,
                    query.get(link::LIVE_SCRIPT)?,
                    link::LIVE_TIME
                ))?
            }
            Route::Scene { scene, beat: Some(step), .. } if *scene != SceneId::CANVAS => {
                let text = untrack(|| Content::use_context().scene(*scene))?.ok()?;
                let is_step = text.beats.iter().any(|beat| beat.id == *step);
                return is_step.then(|| FigureSource::Step { scene: *scene, text, step: step.clone() });
            }
            _ => return None,
        };
        Some(FigureSource::Script(script.shared?.script.to_string()))
    }
}

pub(super) fn figure_section(source: FigureSource, options: RwSignal<FigureOptions>) -> AnyView {
    let code = Memo::new(move |_| FigureCode::new(&source, &options.read()));
    let html = Signal::derive(move || {
        code.read().as_ref().map(|code| code.html(&site_root(), &code.still.data_url())).unwrap_or_default()
    });
    let problem = move || code.read().as_ref().err().map(|error| with_code(&error.message));
    let text = move |[label, example]: [&'static str; 2], field: fn(&mut FigureOptions) -> &mut String| {
        view! {
            <label class="share-field">
                {label}
                <input type="text" placeholder=example value=field(&mut options.get_untracked()).clone()
                    on:change=move |event| options.update(|options| *field(options) = event_target_value(&event))/>
            </label>
        }
    };
    let switch = move |label: &'static str, field: fn(&mut FigureOptions) -> &mut bool| {
        view! {
            <label>
                <input type="checkbox" prop:checked=*field(&mut options.get_untracked())
                    on:change=move |event| options.update(|options| *field(options) = event_target_checked(&event))/>
                {label}
            </label>
        }
    };
    let gallery = gallery_address().map(|address| view! { <a href=address target="_blank">{words::GALLERY}</a> });
    let preview = NodeRef::<Div>::new();
    Effect::new(move |_| {
        let element = code.read().as_ref().ok().and_then(|code| element(code).ok());
        let Some(place) = preview.get() else { return };
        place.set_text_content(None);
        if let Some(element) = element {
            _ = place.append_child(&element);
        }
    });
    view! {
        <section>
            <p class="note">{words::FIGURE_NOTE} " " {gallery}</p>
            {text(words::NAMES, |options| &mut options.staging.names)}
            {text(words::HIDE, |options| &mut options.staging.hide)}
            {text(words::CAPTION, |options| &mut options.caption)}
            <div class="share-row">
                {switch(words::LOOP, |options| &mut options.loops)}
                {switch(words::EXPERIMENTS, |options| &mut options.has_experiments)}
            </div>
            <p class="share-problem" role="alert">{move || problem()}</p>
            <Show when=move || code.read().is_ok()>
                <CopyField class="share-html" label=words::HTML button=words::COPY_HTML text=html/>
            </Show>
        </section>
        <section class="share-preview">
            <h3>{words::PREVIEW}</h3>
            <script src=format!("{}embed.js", site_root())></script>
            <div class="share-figure" node_ref=preview></div>
        </section>
    }
    .into_any()
}

/// Built piece by piece, because the page's content security policy forbids the HTML's style attribute.
fn element(code: &FigureCode) -> Result<HtmlElement, JsValue> {
    let element: HtmlElement = document().create_element("kafka-lab")?.unchecked_into();
    // It names the file, because browsers may refuse a frame that has its parent's address.
    let own = [("src", format!("{}index.html", site_root())), ("label", code.title.clone())];
    for (name, value) in code.attributes.iter().chain(&own) {
        element.set_attribute(name, value)?;
    }
    HtmlElement::style(&element).set_css_text(&code.style);
    if let Some(text) = &code.script {
        let script = document().create_element("script")?;
        script.set_attribute("type", "text/plain")?;
        script.set_text_content(Some(text));
        element.append_child(&script)?;
    }
    Ok(element)
}
