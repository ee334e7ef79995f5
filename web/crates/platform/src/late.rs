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
use send_wrapper::SendWrapper;

use crate::build::IS_PRERENDER;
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
        #[$crate::late::wasm_split_helpers::wasm_split(
            $chunk, fallible, wasm_split_path = $crate::late::wasm_split_helpers
        )]
        #[allow(unused_braces, reason = "a body may be one short line")]
        $(#[$note])*
        $vis fn $name($($argument: $type),*) -> Result<$output, $crate::late::NotLoaded> {
            Ok($body)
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
