// Before the first paint: the paper and text that the reader chose, or in a frame the page around it.
// What the app writes: web/crates/app/src/shell/settings.rs.
// What a frame's address says: web/crates/embed/src/options.rs.
const embed = /^#\/embed\b[^?]*\??(.*)/.exec(location.hash);
let chosen = "";
try {
  chosen = localStorage.getItem("kafka-lab.settings") ?? "";
} catch {
  // No storage is allowed here: the system's choice holds.
}
if (embed) {
  document.documentElement.dataset.embed = "";
  if (new URLSearchParams(embed[1]).get("figure") === "1") document.documentElement.dataset.figure = "";
  chosen += `&theme=auto&text=&${embed[1]}`;
}
for (const [name, value] of new URLSearchParams(chosen)) {
  if (["theme", "text", "motion"].includes(name)) document.documentElement.dataset[name] = value;
}

// The wasm only asks for the page's code once it runs. A fragment can name another page, which needs other code.
const packs = !location.hash && document.currentScript?.dataset.packs;
for (const href of packs ? packs.split(" ") : []) {
  const attributes = { rel: "preload", as: "fetch", fetchPriority: "low", href };
  document.head.append(Object.assign(document.createElement("link"), attributes));
}

// On the hosted site, a file that fails to load calls in web/site/recovery.js.
const recovery = document.currentScript?.dataset.recovery;
if (recovery) {
  // Whether the reader has done anything since the address last changed. If so, reloading could discard it.
  let interacted = false;
  for (const type of ["pointerdown", "keydown", "hashchange"]) {
    addEventListener(type, () => { interacted = type !== "hashchange"; }, true);
  }
  /** @type {HTMLScriptElement | undefined} */
  let script;
  const recover = () => {
    if (script?.isConnected) return;
    script = Object.assign(document.createElement("script"), { src: recovery });
    script.dataset.interacted = String(interacted);
    script.onload = script.onerror = () => script?.remove();
    document.head.append(script);
  };
  addEventListener("kafka-lab-load-error", recover);
  addEventListener("error", ({ target }) => {
    if (target instanceof Element && target.matches("script[type=module], link[rel=stylesheet]")) recover();
  }, true);
  // The page's style sheets have already loaded or failed.
  const earlier = /** @type {PerformanceResourceTiming[]} */ (performance.getEntriesByType("resource"));
  if (earlier.some(({ responseStatus }) => responseStatus >= 400)) recover();
}
