// Appended to the worker's glue. The fragment of this script's URL names the wasm, which is in the same folder. The
// offline file sets `wasmUrl` instead. Errors are reported in the format of `src/message/`.
const failed = (problem) => postMessage({ Failed: String(problem) });
self.onunhandledrejection = (event) => failed(event.reason);
__wbg_init({ module_or_path: self.wasmUrl ?? new URL(self.location.hash.slice(1), self.location.href) }).catch(failed);
