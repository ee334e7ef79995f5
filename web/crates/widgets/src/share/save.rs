//! Saves a picture as an SVG or PNG file.

use gloo_timers::callback::Timeout;
use js_sys::encode_uri_component;
use leptos::prelude::*;
use leptos::task::spawn_local;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{CanvasRenderingContext2d, HtmlAnchorElement, HtmlCanvasElement, HtmlImageElement, Response};

use super::picture::Picture;
use super::{download, fonts, words};
use web_platform::dropped::call;
use web_platform::worker::part;

const SVG_TYPE: &str = "image/svg+xml";
/// Keeps a PNG sharp on a slide.
const PNG_SCALE: u32 = 2;
/// How long the browser has to start a download.
const URL_LIFETIME_MS: u32 = 60_000;

#[derive(Clone, Copy)]
enum Format {
    Svg,
    Png,
}

#[component]
pub(super) fn SaveButtons(picture: Picture, title: String) -> impl IntoView {
    let (source, status) = (StoredValue::new((picture, title)), RwSignal::new(String::new()));
    let press = move |format| {
        let (picture, title) = source.get_value();
        spawn_local(async move {
            status.try_set(match save(&picture, &title, format).await {
                Ok(name) => format!("{}{name}", words::SAVED),
                Err(_) => words::NOT_SAVED.to_owned(),
            });
        });
    };
    view! {
        <section>
            <h3>{words::PICTURE}</h3>
            <div class="share-row">
                <button class="button" type="button" on:click=move |_| press(Format::Svg)>{words::SAVE_SVG}</button>
                <button class="button" type="button" on:click=move |_| press(Format::Png)>{words::SAVE_PNG}</button>
                <span role="status">{move || status.get()}</span>
            </div>
        </section>
    }
}

/// Returns the file's name.
async fn save(picture: &Picture, title: &str, format: Format) -> Result<String, JsValue> {
    let svg = picture.to_svg(title, &fonts::inlined().await?);
    let name = file_stem(title) + if matches!(format, Format::Svg) { ".svg" } else { ".png" };
    match format {
        Format::Svg => download(&name, SVG_TYPE, &svg),
        Format::Png => download_url(&name, &png_url(&svg).await?),
    }
    Ok(name)
}

pub fn file_stem(title: &str) -> String {
    let words = title.split(|c: char| !c.is_ascii_alphanumeric()).filter(|word| !word.is_empty());
    ["kafka-lab"].into_iter().chain(words.take(8)).collect::<Vec<_>>().join("-").to_ascii_lowercase()
}

/// A displayed picture as the contents of an SVG file and a PNG file.
pub async fn picture_files(selector: &str, title: &str) -> Result<[Vec<u8>; 2], JsValue> {
    let svg = Picture::of(selector).ok_or(JsValue::NULL)?.to_svg(title, &fonts::inlined().await?);
    let png = window().atob(png_url(&svg).await?.rsplit(',').next().unwrap_or_default())?;
    Ok([svg.into_bytes(), png.chars().map(|byte| byte as u8).collect()])
}

async fn png_url(svg: &str) -> Result<String, JsValue> {
    let image = HtmlImageElement::new()?;
    image.set_src(&data_url(SVG_TYPE, svg));
    JsFuture::from(image.decode()).await?;
    let canvas: HtmlCanvasElement = document().create_element("canvas")?.unchecked_into();
    canvas.set_width(image.natural_width() * PNG_SCALE);
    canvas.set_height(image.natural_height() * PNG_SCALE);
    let context: CanvasRenderingContext2d = canvas.get_context("2d")?.ok_or(JsValue::NULL)?.unchecked_into();
    let (width, height) = (canvas.width().into(), canvas.height().into());
    context.draw_image_with_html_image_element_and_dw_and_dh(&image, 0.0, 0.0, width, height)?;
    canvas.to_data_url()
}

pub(super) fn data_url(mime_type: &str, text: &str) -> String {
    format!("data:{mime_type};charset=utf-8,{}", encode_uri_component(text))
}

pub fn download_url(file_name: &str, url: &str) {
    if let Ok(link) = document().create_element("a").map(JsCast::unchecked_into::<HtmlAnchorElement>) {
        link.set_href(url);
        link.set_download(file_name);
        link.click();
    }
}

pub async fn download_bytes(file_name: &str, mut bytes: Vec<u8>) -> Result<(), JsValue> {
    let blob = JsFuture::from(Response::new_with_opt_u8_array(Some(&mut bytes))?.blob()?).await?;
    let urls = part(&window(), "URL");
    let url = call(&urls, "createObjectURL", &[&blob]);
    download_url(file_name, &url.as_string().unwrap_or_default());
    Timeout::new(URL_LIFETIME_MS, move || _ = call(&urls, "revokeObjectURL", &[&url])).forget();
    Ok(())
}
