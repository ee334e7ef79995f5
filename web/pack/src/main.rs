//! The packer as wasm. `tools/dev/packer_thread.mjs` runs it in Node, so the development build compiles the core once.

#[cfg(target_family = "wasm")]
mod exports {
    use std::path::Path;

    use js_sys::{Map, Uint8Array};
    use kafka_lab_pack::Cache;
    use wasm_bindgen::prelude::*;

    /// Returns the bytes of each content file, by name. `cache` and `build_id` are those of [`Cache::in_folder`].
    #[wasm_bindgen]
    #[expect(unreachable_pub, reason = "JavaScript calls it")]
    pub fn pack(root: &str, cache: &str, build_id: &str) -> Result<Map, JsError> {
        console_error_panic_hook::set_once();
        let cache = Cache::in_folder(Path::new(cache), build_id);
        let files = kafka_lab_pack::pack(Path::new(root), &cache).map_err(|error| JsError::new(&error))?;
        Ok(files.iter().fold(Map::new(), |map, (name, bytes)| map.set(&name.into(), &Uint8Array::from(&bytes[..]))))
    }
}

fn main() {}
