//! The part of the `wasm-bindgen` program that the development build and Trunk use, with the same flags.
//!
//! The official program comes with a test runner and an HTTP server, which take minutes to compile. This one doesn't
//! depend on the core either, so an edit never rebuilds it.

use std::error::Error;
use std::mem::ManuallyDrop;

use wasm_bindgen_cli_support::Bindgen;

fn main() -> Result<(), Box<dyn Error>> {
    let mut bindgen = Bindgen::new();
    bindgen.typescript(false).omit_default_module_path(false).web(true)?;
    let mut out_dir = None;
    for argument in std::env::args().skip(1) {
        match argument.split_once('=').unwrap_or((&argument, "")) {
            ("--version", _) => {
                println!("wasm-bindgen {}", wasm_bindgen_shared::version());
                return Ok(());
            }
            ("--target", "web") | ("--no-typescript", _) => {}
            ("--no-demangle", _) => _ = bindgen.demangle(false),
            ("--out-dir", folder) => out_dir = Some(folder.to_owned()),
            ("--out-name", name) => _ = bindgen.out_name(name),
            _ if argument.starts_with('-') => return Err(format!("{argument} isn't supported").into()),
            _ => _ = bindgen.input_path(&argument),
        }
    }
    let out_dir = out_dir.ok_or("usage: kafka-lab-bindgen --out-dir=FOLDER WASM")?;
    // Exiting frees the module's millions of allocations faster than dropping it does.
    Ok(ManuallyDrop::new(bindgen.generate_output()?).emit(out_dir)?)
}
