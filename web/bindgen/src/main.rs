//! The part of the `wasm-bindgen` program that our builds and Trunk use, with the same flags.
//!
//! The official program comes with a test runner and an HTTP server, which take minutes to compile. This one doesn't
//! depend on the core either, so an edit never rebuilds it. It works on a [skeleton] of the module, unless
//! `--whole-module` asks for exactly the official program's output.

mod body;
mod module;
mod skeleton;

use std::fs;
use std::mem::ManuallyDrop;
use std::path::{Path, PathBuf};

use wasm_bindgen_cli_support::Bindgen;

use crate::module::Result;
use crate::skeleton::Skeleton;

fn main() -> Result<()> {
    let mut bindgen = Bindgen::new();
    bindgen.typescript(false).omit_default_module_path(false).web(true)?;
    let (mut input, mut out_dir, mut out_name, mut is_whole) = (None, None, None, false);
    for argument in std::env::args().skip(1) {
        match argument.split_once('=').unwrap_or((&argument, "")) {
            ("--version", _) => {
                println!("wasm-bindgen {}", wasm_bindgen_shared::version());
                return Ok(());
            }
            ("--target", "web") | ("--no-typescript", _) => {}
            ("--no-demangle", _) => _ = bindgen.demangle(false),
            ("--keep-lld-exports", _) => _ = bindgen.keep_lld_exports(true),
            ("--omit-default-module-path", _) => _ = bindgen.omit_default_module_path(true),
            ("--whole-module", _) => is_whole = true,
            ("--out-dir", folder) => out_dir = Some(PathBuf::from(folder)),
            ("--out-name", name) => out_name = Some(name.to_owned()),
            _ if argument.starts_with('-') => return Err(format!("{argument} isn't supported").into()),
            _ => input = Some(PathBuf::from(&argument)),
        }
    }
    let (input, out_dir) = input.zip(out_dir).ok_or("usage: kafka-lab-bindgen --out-dir=FOLDER WASM")?;
    let name = out_name.unwrap_or_else(|| input.file_stem().unwrap_or_default().to_string_lossy().into_owned());
    let wasm = fs::read(&input).map_err(|error| format!("{}: {error}", input.display()))?;
    let skeleton = if is_whole { None } else { Skeleton::of(&wasm)? };
    let Some(skeleton) = skeleton else { return bind(bindgen, wasm, &name, &out_dir) };

    bind(bindgen, skeleton.encode(), &name, &out_dir)?;
    let output = out_dir.join(format!("{name}_bg.wasm"));
    let bound = fs::read(&output)?;
    // If splicing fails, the skeleton must not pass for a finished build.
    fs::remove_file(&output)?;
    Ok(fs::write(output, skeleton.splice(&bound)?)?)
}

fn bind(mut bindgen: Bindgen, wasm: Vec<u8>, name: &str, out_dir: &Path) -> Result<()> {
    // Exiting frees the module's many allocations faster than dropping it does.
    Ok(ManuallyDrop::new(bindgen.input_bytes(name, wasm).generate_output()?).emit(out_dir)?)
}
