//! From cargo's wasm to what a browser fetches, in five steps:
//!
//! 1. **split** (`wasm_split_cli_support`): functions behind `#[wasm_split]`, with all that only they need, become
//!    wasms of their own (chunks); a script, the loader, fetches a chunk when a function of it is first called;
//! 2. **bind** (`wasm-bindgen`): the glue between the rest, the main wasm, and JavaScript;
//! 3. **pack** (`packs`, `link`): the split modules become a few downloads;
//! 4. **shrink** (`wasm-opt`, `compact`): each wasm by itself;
//! 5. **name**: glue and loader import each other, so no piece can carry the hash of its own content alone. All carry
//!    one hash, made of all pieces.

use std::path::{Path, PathBuf};
use std::process::Command;

use wasm_split_cli_support::SplitWasm;
use xxhash_rust::xxh3::Xxh3;

use crate::Problem;
use crate::compact::{Compacted, compact};
use crate::files::{self, Site};
use crate::link::{link, payload_bytes};
use crate::minify::{Language, minified};
use crate::packs::{self, Pack};
use crate::wasm_opt::{FAST, shrink, shrink_all};

/// What glue and main wasm are called, before the hash.
const NAME: &str = "kafka-lab-web";
/// What the loader is called, before the hash; the main wasm imports from it under this name.
const LOADER: &str = "later";
const PACK_LOADER: &str = include_str!("../packs.mjs");

/// Names of the pieces that the first load needs, in the site's root.
#[derive(Debug)]
pub(crate) struct Bundle {
    pub(crate) glue: String,
    pub(crate) loader: String,
    pub(crate) wasm: String,
    /// Pairs of a chunk and one of its packs.
    pub(crate) packs: Vec<(String, String)>,
}

/// Takes all five steps; the pieces are in the site's root then.
pub(crate) fn bundle(site: &mut Site, raw: &Path) -> Result<Bundle, Problem> {
    let workshop = site.workshop()?;
    let (unbound, split) = split(raw, &workshop)?;
    bind(&unbound, NAME, true, &workshop)?;
    let main = workshop.join(format!("{NAME}_bg.wasm"));
    let mut chunks: Vec<String> = split.prefetch_map.keys().cloned().collect();
    chunks.sort();
    let packs = pack(&split, &chunks)?;
    let paths: Vec<_> = (0..packs.len()).map(|index| workshop.join(format!("pack_{index}.wasm"))).collect();
    packs.iter().zip(&paths).try_for_each(|(pack, path)| write_linked(pack, path))?;
    shrink_all(&main, &paths)?;
    let packs_of = |chunk| (0..packs.len()).filter(|&index| packs[index].is_for(chunk)).collect();
    let Compacted { wasm, renamed_imports } = read_compacted(&main)?;
    let glue = files::text(&workshop.join(format!("{NAME}.js")))?;
    let pieces = Pieces {
        glue: renamed_imports.iter().try_fold(glue, |glue, (old, new)| renamed(&glue, old, new))?,
        loader: files::text(&workshop.join(format!("{LOADER}.js")))?,
        wasm,
        chunks: chunks.into_iter().zip((0..).map(packs_of)).collect(),
        packs: paths.iter().map(|path| read_compacted(path).map(|pack| pack.wasm)).collect::<Result<_, _>>()?,
    };
    let hash = pieces.hash();
    let packs = pieces.chunks.iter().flat_map(|(chunk, packs)| std::iter::repeat(chunk).zip(packs));
    let bundle = Bundle {
        glue: format!("{NAME}-{hash}.js"),
        loader: format!("{LOADER}-{hash}.js"),
        wasm: format!("{NAME}-{hash}_bg.wasm"),
        packs: packs.map(|(chunk, index)| (chunk.clone(), pack_name(*index, &hash))).collect(),
    };
    let glue = minified(&pieces.glue_naming(&bundle)?, Language::Js)?;
    site.write(&bundle.glue, glue.as_bytes())?;
    let loader = minified(&pieces.loader_naming(&bundle, &hash)?, Language::Js)?;
    site.write(&bundle.loader, loader.as_bytes())?;
    site.write(&bundle.wasm, &pieces.wasm)?;
    for (index, pack) in pieces.packs.iter().enumerate() {
        site.write(&pack_name(index, &hash), pack)?;
    }
    site.copy_snippets(&workshop)?;
    site.close_workshop()?;
    Ok(bundle)
}

/// Writes the main wasm, the chunks and the loader into the folder; returns the main wasm's path and the rest.
fn split(raw: &Path, folder: &Path) -> Result<(PathBuf, SplitWasm), Problem> {
    let bytes = files::bytes(raw)?;
    let main = folder.join("unbound.wasm");
    let (link_name, main_module) = (format!("./{LOADER}.js"), format!("./{NAME}.js"));
    let mut options = wasm_split_cli_support::Options::new(&bytes);
    options.output_dir = folder;
    options.main_out_path = &main;
    options.link_name = &link_name;
    options.main_module = &main_module;
    let mut done = wasm_split_cli_support::transform(options).map_err(|problem| Problem::Wasm {
        doing: "splitting",
        file: raw.to_owned(),
        said: format!("{problem:#}"),
        advice: "it must be linked with --emit-relocs, as ./lab build does",
    })?;
    done.split_modules.sort();
    Ok((main, done))
}

fn pack(split: &SplitWasm, chunks: &[String]) -> Result<Vec<Pack>, Problem> {
    let read = |path: &PathBuf| {
        let (name, module) = (files::stem(path), files::bytes(path)?);
        let chunks = packs::chunk_set(chunks, |chunk| split.prefetch_map[chunk].contains(&name));
        Ok(Pack { chunks, size_bytes: payload_bytes(&module), modules: vec![module] })
    };
    split.split_modules.iter().map(read).collect::<Result<_, _>>().map(|modules| packs::merge(modules, chunks))
}

fn write_linked(pack: &Pack, path: &Path) -> Result<(), Problem> {
    let wasm = link(&pack.modules).map_err(|error| Problem::Wasm {
        doing: "linking",
        file: path.to_owned(),
        said: format!("{error:?}"),
        advice: "web/site/src/link.rs must support everything that the splitter emits",
    })?;
    std::fs::write(path, wasm).map_err(|error| Problem::Io(path.to_owned(), error))
}

fn read_compacted(path: &Path) -> Result<Compacted, Problem> {
    compact(&files::bytes(path)?).map_err(|error| Problem::Wasm {
        doing: "compacting",
        file: path.to_owned(),
        said: format!("{error:?}"),
        advice: "web/site/src/compact.rs must support everything that wasm-opt emits",
    })
}

fn pack_name(index: usize, hash: &str) -> String {
    format!("pack_{index}-{hash}.wasm")
}

/// Writes `<name>.js` and `<name>_bg.wasm` into the folder. What is split has chunks, which need what the linker
/// exported, and is told where its wasm is (`boot.js`); other glue expects it beside itself.
fn bind(wasm: &Path, name: &str, is_split: bool, folder: &Path) -> Result<(), Problem> {
    let failed = |said, advice| Problem::Wasm { doing: "making the glue of", file: wasm.to_owned(), said, advice };
    let mut bindgen = Command::new("wasm-bindgen");
    bindgen.args(["--target=web", "--no-typescript", "--whole-module", &format!("--out-name={name}")]);
    bindgen.arg(format!("--out-dir={}", folder.display())).arg(wasm);
    if is_split {
        bindgen.args(["--keep-lld-exports", "--omit-default-module-path"]);
    }
    let run = bindgen.output().map_err(|error| failed(error.to_string(), "./lab build puts wasm-bindgen on PATH"))?;
    if run.status.success() {
        return Ok(());
    }
    let said = String::from_utf8_lossy(&run.stderr).trim().to_owned();
    Err(failed(said, "wasm-bindgen-cli-support (web/bindgen/Cargo.toml) must have the version of wasm-bindgen"))
}

/// Writes `worker.wasm` and `worker.js` into the folder of late files. The script is the glue, and what starts it
/// behind it: it imports nothing, so each of the two may carry a hash of its own.
pub(crate) fn worker(wasm: &Path, late: &Path) -> Result<(), Problem> {
    let io = |problem| Problem::Io(late.to_owned(), problem);
    bind(wasm, "worker", false, late)?;
    let (bound, done) = (late.join("worker_bg.wasm"), late.join("worker.wasm"));
    shrink(&bound, FAST)?;
    std::fs::rename(&bound, &done).map_err(io)?;
    let glue = files::text(&late.join("worker.js"))?;
    let start = include_str!("../../worker/start.js");
    let script = minified(&format!("{glue}\n{start}"), Language::ClassicJs)?;
    std::fs::write(late.join("worker.js"), script).map_err(io)
}

/// What the steps made, still without hashes in its names.
struct Pieces {
    glue: String,
    loader: String,
    wasm: Vec<u8>,
    /// Each chunk's name, and the indices of its packs.
    chunks: Vec<(String, Vec<usize>)>,
    packs: Vec<Vec<u8>>,
}

impl Pieces {
    fn hash(&self) -> String {
        let mut hasher = Xxh3::new();
        for bytes in [self.glue.as_bytes(), self.loader.as_bytes(), PACK_LOADER.as_bytes(), &self.wasm] {
            hasher.update(bytes);
        }
        for pack in &self.packs {
            hasher.update(pack);
        }
        format!("{:016x}", hasher.digest())
    }

    /// The main wasm goes on asking for the loader by its old name, which the glue resolves; only the import changes.
    fn glue_naming(&self, bundle: &Bundle) -> Result<String, Problem> {
        renamed(&self.glue, &format!(r#"from "./{LOADER}.js""#), &format!(r#"from "./{}""#, bundle.loader))
    }

    /// Keeps the runtime of the splitter's loader, and replaces its table of modules with one of packs.
    fn loader_naming(&self, bundle: &Bundle, hash: &str) -> Result<String, Problem> {
        let table = ["const __chunk_", "export const "].iter().filter_map(|start| self.loader.find(start)).min();
        let runtime = &self.loader[..table.ok_or_else(|| Problem::NotNamed("export const".to_owned()))?];
        let runtime = renamed(runtime, &format!(r#""./{NAME}.js""#), &format!(r#""./{}""#, bundle.glue))?;
        let mut lines = vec![runtime, PACK_LOADER.to_owned()];
        for index in 0..self.packs.len() {
            lines.push(format!(r#"const pack{index} = makeLoad(() => fetchPack("{}"), []);"#, pack_name(index, hash)));
        }
        for (chunk, packs) in &self.chunks {
            let loads = packs.iter().map(|index| format!("pack{index}()")).collect::<Vec<_>>().join(", ");
            lines.push(format!("export const __wasm_split_load_{chunk} = wrapAsyncCb(() => Promise.all([{loads}]));"));
        }
        Ok(lines.join("\n"))
    }
}

/// Replaces what must be there: otherwise a browser would ask for a file that is not.
fn renamed(script: &str, old: &str, new: &str) -> Result<String, Problem> {
    if script.contains(old) { Ok(script.replace(old, new)) } else { Err(Problem::NotNamed(old.to_owned())) }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;

    fn pieces() -> Pieces {
        Pieces {
            glue: "import * as i from \"./later.js\"\n{ \"./later.js\": i }".into(),
            loader: r#"import { initSync } from "./kafka-lab-web.js"; export const old = fetch("./one.wasm")"#.into(),
            wasm: b"main".to_vec(),
            chunks: vec![("one".into(), vec![0, 1]), ("two".into(), vec![1])],
            packs: vec![b"1".to_vec(), b"2".to_vec()],
        }
    }

    fn names() -> Bundle {
        Bundle { glue: "glue-0.js".into(), loader: "later-0.js".into(), wasm: "main-0.wasm".into(), packs: Vec::new() }
    }

    #[test]
    fn glue_and_loader_import_each_other_under_their_new_names() {
        let glue = pieces().glue_naming(&names()).expect("it names both");
        assert_eq!(glue, "import * as i from \"./later-0.js\"\n{ \"./later.js\": i }");
        let loader = pieces().loader_naming(&names(), "0").expect("it names all");
        assert!(loader.contains(r#"from "./glue-0.js""#), "{loader}");
    }

    #[test]
    fn each_chunk_loads_only_its_packs() {
        let loader = pieces().loader_naming(&names(), "0").unwrap();
        assert!(loader.contains(r#"pack1 = makeLoad(() => fetchPack("pack_1-0.wasm")"#), "{loader}");
        assert!(loader.contains("load_one = wrapAsyncCb(() => Promise.all([pack0(), pack1()]))"), "{loader}");
        assert!(loader.contains("load_two = wrapAsyncCb(() => Promise.all([pack1()]))"), "{loader}");
        assert!(!loader.contains("one.wasm"), "{loader}");
    }

    #[test]
    fn the_hash_follows_every_piece() {
        let mut hashes = vec![pieces().hash()];
        hashes.push(Pieces { glue: String::new(), ..pieces() }.hash());
        hashes.push(Pieces { loader: String::new(), ..pieces() }.hash());
        hashes.push(Pieces { wasm: Vec::new(), ..pieces() }.hash());
        hashes.push(Pieces { packs: Vec::new(), ..pieces() }.hash());
        let different: BTreeSet<&String> = hashes.iter().collect();
        assert_eq!(different.len(), hashes.len(), "{hashes:?}");
        assert_eq!(hashes[0], pieces().hash());
    }

    #[test]
    fn what_makes_the_glue_is_of_the_version_that_the_app_is_built_with() {
        let lock = include_str!("../../../Cargo.lock");
        let version = |name: &str| {
            let package = lock.split("[[package]]").find(|package| package.contains(&format!("\nname = \"{name}\"\n")));
            package.and_then(|package| package.lines().find(|line| line.starts_with("version"))).map(str::to_owned)
        };
        assert!(version("wasm-bindgen").is_some(), "Cargo.lock names wasm-bindgen");
        assert_eq!(version("wasm-bindgen"), version("wasm-bindgen-cli-support"), "Cargo.toml, web/bindgen/Cargo.toml");
    }
}
