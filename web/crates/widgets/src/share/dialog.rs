//! The dialog's layout and controls.

use leptos::html::Textarea;
use leptos::prelude::*;
use leptos::task::spawn_local;

use super::embed_code::{EmbedCode, EmbedOptions, HEIGHT_PX_MAX, HEIGHT_PX_MIN, IFRAME_HEIGHT_PX};
use super::figure::figure_section;
use super::picture::Picture;
use super::save::SaveButtons;
use super::{ShareTarget, copy, words};
use crate::overlay::{modal, over_page};
use web_platform::links::{package, site_root, whole_address};

/// Call it only from a chunk.
pub fn share_dialog(targets: Vec<ShareTarget>, is_open: RwSignal<bool>) -> AnyView {
    over_page(move || (!targets.is_empty()).then(|| view! { <ShareDialog targets=targets.clone() is_open/> }))
}

#[component]
fn ShareDialog(targets: Vec<ShareTarget>, is_open: RwSignal<bool>) -> impl IntoView {
    let selected = RwSignal::new(0);
    let labels: Vec<_> = targets.iter().map(|target| target.label).collect();
    let choices = (labels.len() > 1).then(|| radio_group(words::WHAT, &labels, selected));
    // An embed may not be allowed to download files, and its readers have no use for more embeds.
    let is_embedded = document().document_element().is_some_and(|root| root.has_attribute("data-embed"));
    let picture = (!is_embedded).then(Picture::capture).flatten();
    let save = picture.map(|picture| view! { <SaveButtons picture title=targets[0].title.clone()/> });
    let section = targets[0].section.filter(|_| package().is_none()).map(|section| section(&targets[0].route));
    let target = Signal::derive(move || targets[selected.get()].clone());
    let embed = match package().as_deref() {
        Some("offline") => view! { <p class="note">{words::OFFLINE}</p> }.into_any(),
        Some(_) => view! { <p class="note">{words::PACKAGED}</p> }.into_any(),
        None => (!is_embedded).then(|| view! { <EmbedSection target/> }).into_any(),
    };
    let link = Signal::derive(move || whole_address(&target.get().route));
    let body = view! {
        {choices}
        <section>
            <h3>{words::LINK}</h3>
            <CopyField class="share-address" label=words::LINK button=words::COPY_LINK text=link/>
        </section>
        {embed}
        {section}
        {save}
    };
    modal("share-dialog", words::SHARE, is_open, body.into_any())
}

fn radio_group(name: &'static str, labels: &[&'static str], selected: RwSignal<usize>) -> AnyView {
    let options = labels.iter().enumerate().map(|(index, &label)| {
        view! {
            <label>
                <input type="radio" name=name prop:checked=move || selected.get() == index
                    on:change=move |_| selected.set(index)/>
                {label}
            </label>
        }
    });
    view! { <div class="share-row" role="radiogroup" aria-label=name>{options.collect_view()}</div> }.into_any()
}

#[component]
pub(super) fn CopyField(
    class: &'static str,
    label: &'static str,
    button: &'static str,
    text: Signal<String>,
) -> impl IntoView {
    let field = NodeRef::<Textarea>::new();
    // The text that was last copied, and the outcome.
    let attempt = RwSignal::new(None::<(String, &'static str)>);
    let select = move || field.try_get_untracked().flatten().inspect(|field| field.select());
    let press = move |_| {
        let text = text.get_untracked();
        spawn_local(async move {
            let is_copied = copy(&text).await;
            if !is_copied && let Some(field) = select() {
                _ = field.focus();
            }
            attempt.try_set(Some((text, if is_copied { words::COPIED } else { words::NOT_COPIED })));
        });
    };
    let outcome = move || attempt.get().filter(|(copied, _)| *copied == text.get()).map(|(_, outcome)| outcome);
    view! {
        <textarea class=class readonly aria-label=label node_ref=field prop:value=move || text.get()
            on:focus=move |_| _ = select()></textarea>
        <div class="share-row">
            <button class="button primary" type="button" on:click=press>{button}</button>
            <span role="status">{move || outcome()}</span>
        </div>
    }
}

/// The places of the kinds of HTML in [`words::FORMATS`].
const IFRAME: usize = 1;
const FIGURE: usize = 2;

#[component]
fn EmbedSection(target: Signal<ShareTarget>) -> impl IntoView {
    let (format, frame, figure) = (RwSignal::new(0), FrameChoices::new(), RwSignal::default());
    let source = Memo::new(move |_| target.read().figure_source());
    let has_figure = Memo::new(move |_| source.read().is_some());
    let formats = move || {
        let offered = &words::FORMATS[..if has_figure.get() { FIGURE + 1 } else { FIGURE }];
        if format.get_untracked() >= offered.len() {
            format.set(0);
        }
        radio_group(words::FORMAT, offered, format)
    };
    let chosen_figure = Memo::new(move |_| source.get().filter(|_| format.get() == FIGURE));
    let details = move || match chosen_figure.get() {
        Some(source) => figure_section(source, figure),
        None => frame_section(target, format, frame),
    };
    view! {
        <Show when=move || target.read().is_embeddable()>
            <section class="share-formats"><h3>{words::EMBED}</h3>{move || formats()}</section>
            {move || details()}
        </Show>
    }
}

/// They stay while the author looks at a figure.
#[derive(Clone, Copy)]
struct FrameChoices {
    height_px: RwSignal<Option<u32>>,
    with_text: RwSignal<bool>,
}

impl FrameChoices {
    fn new() -> Self {
        FrameChoices { height_px: RwSignal::new(None), with_text: RwSignal::new(true) }
    }
}

fn frame_section(target: Signal<ShareTarget>, format: RwSignal<usize>, choices: FrameChoices) -> AnyView {
    let FrameChoices { height_px, with_text } = choices;
    let is_iframe = move || format.get() == IFRAME;
    let default_px = move || (is_iframe() || target.read().needs_height()).then_some(IFRAME_HEIGHT_PX);
    let code = Memo::new(move |_| {
        let height_px = height_px.get().or(default_px());
        EmbedCode::new(&site_root(), &target.get(), EmbedOptions { height_px, with_text: with_text.get() })
    });
    let html = Signal::derive(move || {
        code.get().map(|code| if is_iframe() { code.iframe() } else { code.element() }).unwrap_or_default()
    });
    let set_height = move |event| {
        let typed = event_target_value(&event).parse::<u32>().ok();
        let clamped = typed.map(|px| px.clamp(HEIGHT_PX_MIN, HEIGHT_PX_MAX));
        let text = clamped.map(|px| px.to_string()).unwrap_or_default();
        event_target::<web_sys::HtmlInputElement>(&event).set_value(&text);
        height_px.set(clamped);
    };
    let placeholder = move || default_px().map_or(words::AUTOMATIC.to_owned(), |px| px.to_string());
    view! {
        <section>
            <p class="note">{move || if is_iframe() { words::IFRAME_NOTE } else { words::ELEMENT_NOTE }}</p>
            <div class="share-row">
                <label>
                    {words::HEIGHT}
                    <input type="number" min=HEIGHT_PX_MIN max=HEIGHT_PX_MAX placeholder=move || placeholder()
                        value=height_px.get_untracked() on:change=set_height/>
                </label>
                <label hidden=move || !target.get().has_optional_text()>
                    <input type="checkbox" prop:checked=move || with_text.get()
                        on:change=move |event| with_text.set(event_target_checked(&event))/>
                    {words::WITH_TEXT}
                </label>
            </div>
            <CopyField class="share-html" label=words::HTML button=words::COPY_HTML text=html/>
        </section>
        <Preview code/>
    }
    .into_any()
}

/// Each address gets a new frame, because navigating a frame would add to the page's history.
#[component]
fn Preview(code: Memo<Option<EmbedCode>>) -> impl IntoView {
    let theme = document().document_element().and_then(|root| root.get_attribute("data-theme"));
    let theme = theme.filter(|theme| ["light", "dark"].contains(&theme.as_str()));
    let frames = move || code.get().map(|code| (code.preview_address(theme.as_deref()), code.frame_height_px()));
    view! {
        <section class="share-preview">
            <h3>{words::PREVIEW}</h3>
            <For each=frames key=|frame| frame.clone()
                children=|(src, height)| view! { <iframe title=words::PREVIEW src=src height=height></iframe> }/>
        </section>
    }
}
