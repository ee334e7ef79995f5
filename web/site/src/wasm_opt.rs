//! Runs `wasm-opt`. That is the slowest step after compiling, so the latest result for each file is cached.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::atomic::{AtomicUsize, Ordering};

use xxhash_rust::xxh3::xxh3_128;

use crate::{Problem, files};

/// As small as it gets once it is packed. What the pages download is packed, so functions that are alike stand beside
/// each other (by name: what one generic function became) and stay as they are: merged into one with more arguments
/// they are fewer bytes, but pack worse.
const SMALL: &[&str] = &[
    "-Oz",
    "--one-caller-inline-max-function-size=100",
    "--skip-pass=merge-similar-functions",
    "--reorder-functions-by-name",
];

/// Inlines the stubs through which a pack calls other modules. The main wasm has none, and would only grow.
const INLINE_STUBS: &[&str] = &["--always-inline-max-function-size=10"];

/// For the worker, which LLVM has already optimised for speed.
pub(crate) const FAST: &[&str] = &["-O1"];

/// In the features that Rust's wasm32 target uses by itself. Nothing lies in the first kilobyte of memory, where the
/// linker puts the far end of the stack.
const WASM_OPT: &[&str] = &[
    "--low-memory-unused",
    "--strip-producers",
    "--strip-target-features",
    "--enable-bulk-memory",
    "--enable-nontrapping-float-to-int",
    "--enable-sign-ext",
    "--enable-mutable-globals",
    "--enable-reference-types",
    "--enable-multivalue",
];

/// Optimises the files in place, two at a time.
pub(crate) fn shrink_all(main: &Path, chunks: &[PathBuf]) -> Result<(), Problem> {
    let queue: Vec<&Path> = [main].into_iter().chain(chunks.iter().map(PathBuf::as_path)).collect();
    let next = AtomicUsize::new(0);
    let pack_goal = [SMALL, INLINE_STUBS].concat();
    let shrink_one = |wasm: &&Path| shrink(wasm, if *wasm == main { SMALL } else { &pack_goal });
    let work = || std::iter::from_fn(|| queue.get(next.fetch_add(1, Ordering::Relaxed))).try_for_each(shrink_one);
    std::thread::scope(|scope| {
        let other = scope.spawn(work);
        work().and(other.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic)))
    })
}

/// Optimises the file in place. `WASM_OPT_CACHE` names the cache folder, which belongs to one version of `wasm-opt`.
pub(crate) fn shrink(wasm: &Path, goal: &[&str]) -> Result<(), Problem> {
    let Some(cache) = std::env::var_os("WASM_OPT_CACHE") else { return run(wasm, goal) };
    cached(Path::new(&cache), wasm, &[goal, WASM_OPT].concat().join(" "), || run(wasm, goal))
}

fn cached(
    cache: &Path,
    wasm: &Path,
    flags: &str,
    optimise: impl FnOnce() -> Result<(), Problem>,
) -> Result<(), Problem> {
    let key = xxh3_128(&[flags.as_bytes(), &files::bytes(wasm)?].concat()).to_le_bytes();
    let entry = cache.join(files::file_name(wasm));
    // The key comes last, so an entry that was only partly written never matches.
    if let Some(optimised) = fs::read(&entry).unwrap_or_default().strip_suffix(&key) {
        return fs::write(wasm, optimised).map_err(|error| Problem::Io(wasm.to_owned(), error));
    }
    optimise()?;
    let bytes = [files::bytes(wasm)?.as_slice(), &key].concat();
    fs::create_dir_all(cache).and_then(|()| fs::write(&entry, bytes)).map_err(|error| Problem::Io(entry, error))
}

fn run(wasm: &Path, goal: &[&str]) -> Result<(), Problem> {
    let failed = |said: String, advice| Problem::Wasm { doing: "wasm-opt on", file: wasm.to_owned(), said, advice };
    let run = Command::new("wasm-opt").args(goal).args(WASM_OPT).arg("-o").arg(wasm).arg(wasm).output();
    let run =
        run.map_err(|problem| failed(problem.to_string(), "./lab build installs wasm-opt, and puts it on PATH"))?;
    if run.status.success() {
        return Ok(());
    }
    let said = format!("{}: {}", run.status, String::from_utf8_lossy(&run.stderr).trim());
    Err(failed(said, "tools/lib/tools.sh names the version that is known to work"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_result_is_reused_only_for_the_same_input_and_flags() {
        let folder = tempfile::tempdir().unwrap();
        let (cache, wasm) = (folder.path().join("cache"), folder.path().join("app.wasm"));
        let shrink = |input: &str, flags: &str, fresh: &str| {
            fs::write(&wasm, input).unwrap();
            let optimise = || fs::write(&wasm, fresh).map_err(|error| Problem::Io(wasm.clone(), error));
            cached(&cache, &wasm, flags, optimise).unwrap();
            fs::read_to_string(&wasm).unwrap()
        };
        assert_eq!(shrink("a", "-Oz", "first"), "first");
        assert_eq!(shrink("a", "-Oz", "second"), "first");
        assert_eq!(shrink("a", "-O3", "third"), "third");
        assert_eq!(shrink("b", "-O3", "fourth"), "fourth");
    }
}
