//! Parts of a page whose code is fetched when they are first shown.
//!
//! `chunk!` marks where such a part begins; all that only it needs becomes a wasm of its own (`web/site`). [`Late`]
//! is the place on the page that waits for it.
//!
//! Unlike Leptos's `#[lazy]`, it survives a failed download.

use std::pin::{Pin, pin};
use std::task::{Context, Poll, Waker};

use gloo_timers::callback::Timeout;
use leptos::prelude::*;
use leptos::task::spawn_local;
use send_wrapper::SendWrapper;

use crate::animation::after_paint;
use crate::build::{IS_HOSTED, IS_PRERENDER};
use crate::fetch::late_address;
use crate::signals::set_if_changed;
use crate::words::notices as words;

/// `chunk! { drawer: fn metrics(lab: Lab) -> AnyView { … } }` makes an `async fn` that gives `Result<AnyView,
/// NotLoaded>`: it fetches the chunk `drawer` first, with all functions of that chunk. A build that splits nothing
/// (`trunk serve`) has them there.
///
/// The `split` feature is read here rather than in the expansion, where it would be the calling crate's.
#[cfg(feature = "split")]
#[macro_export]
macro_rules! chunk {
    ($chunk:ident: $(#[$note:meta])*
     $vis:vis fn $name:ident($($argument:ident: $type:ty),* $(,)?) -> $output:ty $body:block) => {
        $(#[$note])*
        $vis async fn $name($($argument: $type),*) -> Result<$output, $crate::late::NotLoaded> {
            #[$crate::late::wasm_split_helpers::wasm_split(
                $chunk, fallible, preload(fetch_chunk), wasm_split_path = $crate::late::wasm_split_helpers
            )]
            #[allow(unused_braces, reason = "a body may be one short line")]
            fn $name($($argument: $type),*) -> Result<$output, $crate::late::NotLoaded> {
                Ok($body)
            }
            $crate::late::fetch_with_handlers(stringify!($chunk), Box::pin(fetch_chunk())).await?;
            $name($($argument),*).await
        }
    };
}

/// Without the `split` feature, a chunk's function is an ordinary `async fn`.
#[cfg(not(feature = "split"))]
#[macro_export]
macro_rules! chunk {
    ($chunk:ident: $(#[$note:meta])*
     $vis:vis fn $name:ident($($argument:ident: $type:ty),* $(,)?) -> $output:ty $body:block) => {
        #[allow(unused_braces, reason = "a body may be one short line")]
        $(#[$note])*
        $vis async fn $name($($argument: $type),*) -> Result<$output, $crate::late::NotLoaded> {
            Ok($body)
        }
    };
}

pub use chunk;
#[cfg(feature = "split")]
pub use wasm_split_helpers;

/// A part's code could not be fetched.
#[derive(Clone, Copy, Debug)]
pub struct NotLoaded;

#[cfg(feature = "split")]
impl From<wasm_split_helpers::SplitLoaderError> for NotLoaded {
    fn from(_: wasm_split_helpers::SplitLoaderError) -> Self {
        NotLoaded
    }
}

/// These play no script, or only the lab's own, for which they load the [features](install_features) if need be. Any
/// other chunk may be given any script, so it waits for all of the engine's handlers.
pub const OWN_SCRIPT_CHUNKS: &[&str] = &[
    "answers",
    "close_up",
    "conformance",
    "course",
    "features",
    "front",
    "ideas",
    "incidents",
    "lesson",
    "menus",
    "outcomes",
    "progress_file",
    "search",
    "segments",
    "sizing",
];

chunk! { features:
/// The engine's handlers for share groups, tiered storage and the other optional features.
pub fn install_features() -> () {
    kafka_lab_sim::world::install_feature_handlers();
}
}

#[cfg(feature = "split")]
chunk! { external:
fn install_external() -> () {
    kafka_lab_sim::world::install_external_handlers();
}
}

#[cfg(feature = "split")]
type Fetching = Pin<Box<dyn Future<Output = Result<(), wasm_split_helpers::SplitLoaderError>>>>;

/// What `chunk!` waits for. The downloads run side by side.
#[cfg(feature = "split")]
pub fn fetch_with_handlers(chunk: &str, own: Fetching) -> Pin<Box<dyn Future<Output = Result<(), NotLoaded>>>> {
    let needs_features = !OWN_SCRIPT_CHUNKS.contains(&chunk);
    let needs_external = needs_features && chunk != "external";
    Box::pin(async move {
        let features = async { if needs_features { install_features().await } else { Ok(()) } };
        let external = async { if needs_external { install_external().await } else { Ok(()) } };
        futures::try_join!(async { Ok(own.await?) }, features, external).map(|_| ())
    })
}

type Loading = Pin<Box<dyn Future<Output = Result<AnyView, NotLoaded>>>>;

/// The place of a part: empty until its code is there. If that can't be fetched it says so, and offers to try again.
#[component]
pub fn Late<F>(class: &'static str, part: impl Fn() -> F + Send + 'static) -> impl IntoView
where
    F: Future<Output = Result<AnyView, NotLoaded>> + 'static,
{
    place(class, Box::new(move || Box::pin(part())))
}

/// Compiled once, not once for each part.
fn place(class: &'static str, part: Box<dyn Fn() -> Loading + Send>) -> AnyView {
    // A page that is rendered at build time has what is there at once.
    if IS_PRERENDER {
        return view! { <div class=class></div> }.into_any();
    }
    LateStyle::want();
    view! { <div class=class>{when_loaded(part)}</div> }.into_any()
}

/// Like [`Late`], but prerendered and without a wrapper. The chunk's styles must be in the main sheet.
pub fn prerendered<F>(part: impl Fn() -> F + Send + 'static) -> AnyView
where
    F: Future<Output = Result<AnyView, NotLoaded>> + 'static,
{
    if IS_PRERENDER && let Poll::Ready(Ok(view)) = pin!(part()).poll(&mut Context::from_waker(Waker::noop())) {
        return view;
    }
    when_loaded(Box::new(move || Box::pin(part())))
}

/// Like [`Late`], but a prerendered page has the part itself in its place.
pub fn late_or_prerendered<F>(class: &'static str, part: impl Fn() -> F + Send + 'static) -> AnyView
where
    F: Future<Output = Result<AnyView, NotLoaded>> + 'static,
{
    if IS_PRERENDER { prerendered(part) } else { view! { <Late class part/> }.into_any() }
}

/// What a chunk's function returns, or `None` for as long as its code is missing. A page that can do without it for a
/// moment asks for it once it has been painted.
pub fn use_late_value<T: Send + Sync + 'static>(
    loading: impl Future<Output = Result<T, NotLoaded>> + 'static,
) -> RwSignal<Option<T>> {
    let value = RwSignal::new(None);
    if IS_HOSTED {
        after_paint(move || spawn_local(async move { _ = value.try_set(loading.await.ok()) }));
    } else if let Poll::Ready(loaded) = pin!(loading).poll(&mut Context::from_waker(Waker::noop())) {
        value.set(loaded.ok());
    }
    value
}

fn when_loaded(part: Box<dyn Fn() -> Loading + Send>) -> AnyView {
    let again = Trigger::new();
    let is_slow = RwSignal::new(false);
    let shown = move || {
        again.track();
        // The browser has one thread.
        let loading = SendWrapper::new(part());
        let patience = SendWrapper::new(Timeout::new(PATIENCE_MS, move || is_slow.set(true)));
        Suspend::new(async move {
            let view = loading.await;
            // Dropped, it does not go off any more.
            drop(patience);
            is_slow.set(false);
            view.unwrap_or_else(|NotLoaded| {
                retry_note("note", words::PART_NOT_LOADED.into(), Box::new(move || again.notify()))
            })
        })
    };
    view! {
        {move || is_slow.get().then(|| view! { <p class="note" role="status">{words::PART_LOADING}</p> })}
        {move || shown()}
    }
    .into_any()
}

/// A part that takes longer says that it is on its way.
const PATIENCE_MS: u32 = 1_000;

pub fn retry_note(class: &'static str, problem: String, retry: Box<dyn Fn()>) -> AnyView {
    view! {
        <p class=class role="alert">
            {problem}
            <button class="button" type="button" on:click=move |_| retry()>{words::AGAIN}</button>
        </p>
    }
    .into_any()
}

/// Whether a late part was wanted, in context: they share one style sheet, which is small and comes before their code.
#[derive(Clone, Copy, Debug)]
pub struct LateStyle(RwSignal<bool>);

impl LateStyle {
    /// As `web/site` names it.
    const FILE: &str = "late.css";

    /// The link to the sheet, once it is wanted by something below the current component.
    pub fn provide() -> impl IntoView {
        let wanted = RwSignal::new(false);
        provide_context(LateStyle(wanted));
        move || {
            wanted
                .get()
                .then(|| late_address(Self::FILE))
                .flatten()
                .map(|sheet| view! { <link rel="stylesheet" href=sheet/> })
        }
    }

    fn want() {
        // Once: a link that is made anew is fetched anew, and until then the page has no style.
        use_context::<LateStyle>().inspect(|style| set_if_changed(style.0, true));
    }
}
