// Loads the split wasm's packs (src/packs.rs). This file is appended to the runtime of the splitter's loader.

/**
 * Doesn't stream, so the server's content type doesn't matter.
 * @param {string} name
 */
async function compilePack(name) {
  // A pack is next to this script unless the page's file table says otherwise, as in the offline file.
  const table = document.querySelector("meta[name=kafka-lab-files]")?.getAttribute("content") ?? "";
  const listed = table.split(" ").find((entry) => entry.startsWith(`${name}=`))?.slice(name.length + 1);
  // These options match the page's preloads (src/page.rs).
  const response = await (listed
    ? fetch(listed)
    : fetch(new URL(name, import.meta.url), { mode: "no-cors", credentials: "include" }));
  if (!response.ok) throw new Error(`Failed to fetch ${name}: HTTP ${response.status}`);
  return WebAssembly.compile(await response.arrayBuffer());
}

/**
 * Starts a download, and returns the function that instantiates it.
 * @param {string} name
 * @returns {(imports: WebAssembly.Imports) => Promise<void>}
 */
export function fetchPack(name) {
  const pack = compilePack(name);
  pack.catch(() => dispatchEvent(new Event("kafka-lab-load-error")));
  return async (imports) => {
    await WebAssembly.instantiate(await pack, imports);
  };
}
