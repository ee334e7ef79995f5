//! The page's `@font-face` rules with their files inlined, so that a saved picture needs nothing else.

use js_sys::Array;
use leptos::prelude::{document, window};
use wasm_bindgen::JsValue;
use web_sys::Url;

use web_platform::fetch::{NotFetched, fetch_address};
use web_platform::worker::part;

pub(super) async fn inlined() -> Result<String, JsValue> {
    let mut css = String::new();
    for sheet in list(&document(), "styleSheets") {
        let base = part(&sheet, "href").as_string().unwrap_or(document().url()?);
        for rule in list(&sheet, "cssRules").iter().filter_map(|rule| part(&rule, "cssText").as_string()) {
            if rule.starts_with("@font-face")
                && let Some((before, rest)) = rule.split_once("url(")
                && let Some((address, after)) = rest.split_once(')')
            {
                let font = data_url(&Url::new_with_base(address.trim_matches('"'), &base)?.href()).await?;
                css += &format!("{before}url({font}){after}\n");
            }
        }
    }
    Ok(css)
}

async fn data_url(address: &str) -> Result<String, JsValue> {
    if address.starts_with("data:") {
        return Ok(address.to_owned());
    }
    let bytes = fetch_address("font", address).await.map_err(|NotFetched(reason)| reason)?;
    let latin1: String = bytes.into_iter().map(char::from).collect();
    Ok(format!("data:font/woff2;base64,{}", window().btoa(&latin1)?))
}

/// Empty if it can't be read, like the rules of a browser extension's sheet.
fn list(object: &JsValue, property: &str) -> Array {
    Some(part(object, property)).filter(JsValue::is_object).map(|list| Array::from(&list)).unwrap_or_default()
}
