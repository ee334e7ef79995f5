//! Which build of the app this is. Other crates read these constants, so they need no Cargo features of their own.

/// The app is running in a browser.
pub const IS_BROWSER: bool = cfg!(target_family = "wasm");

/// The app is running natively, to render pages at build time or in a test.
pub const IS_PRERENDER: bool = !IS_BROWSER;

/// The wasm is split into chunks and its files have hashed names, as `./lab build` makes it.
pub const IS_HOSTED: bool = cfg!(feature = "split");
