//! `kafka-lab-bindgen WASM OUT` does what `wasm-bindgen --target web` does.
//!
//! The official program comes with a test runner and an HTTP server, which take minutes to compile. This one doesn't
//! depend on the core either, so an edit never rebuilds it.

use std::process::ExitCode;

use wasm_bindgen_cli_support::Bindgen;

fn main() -> ExitCode {
    let arguments: Vec<_> = std::env::args_os().skip(1).collect();
    let [wasm, out] = arguments.as_slice() else {
        eprintln!("usage: kafka-lab-bindgen WASM OUT");
        return ExitCode::from(2);
    };
    let mut bindgen = Bindgen::new();
    bindgen.input_path(wasm).typescript(false).omit_default_module_path(false);
    match bindgen.web(true).and_then(|bindgen| bindgen.generate(out)) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("kafka-lab-bindgen: {}: {error:#}", wasm.display());
            ExitCode::FAILURE
        }
    }
}
