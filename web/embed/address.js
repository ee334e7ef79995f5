// Turns an element's attributes into the address of its frame.

/** What every frame takes as it stands. */
const STAGING = ["beat", "lang", "text", "run", "at", "experiments", "view", "partition", "hide", "names"];
export const FIGURE_OPTIONS = [...STAGING, "from", "to"];
export const EMBED_OPTIONS = [...STAGING, "panels", "controls", "autoplay", "brief", "design", "surprise", "params",
  "only", "storage", "attempt", "pass", "activity"];
const SWITCHES = ["controls", "autoplay", "only", "storage", "experiments"];

const OWN_SCRIPT = /** @type {HTMLScriptElement | null} */ (
  document.currentScript ?? document.querySelector('script[src$="/embed.js"]')
)?.src;

/**
 * A switch is on unless its value is `0` or `false`.
 * @param {Element} element
 * @param {string} name
 */
export function isOn(element, name, byDefault = false) {
  const value = element.getAttribute(name);
  return value === null ? byDefault : value !== "0" && value !== "false";
}

/**
 * @param {Element} element
 * @param {string[]} names
 * @returns {Record<string, string>}
 */
export function optionsOf(element, names) {
  /** @param {string} name */
  const valueOf = (name) => (SWITCHES.includes(name) ? Number(isOn(element, name)) : element.getAttribute(name));
  const given = names.filter((name) => element.hasAttribute(name));
  return Object.fromEntries(given.map((name) => [name, String(valueOf(name))]));
}

/**
 * The lab's page, if it can be found. `src` may name this script, that page, or its folder with or without a slash.
 * @param {Element} element
 */
export function labAddress(element) {
  const src = element.getAttribute("src") ?? OWN_SCRIPT;
  if (src === undefined) return undefined;
  try {
    const address = new URL(src, document.baseURI);
    if (/\.html?$/.test(address.pathname)) return address;
    if (src !== OWN_SCRIPT && !/(\/|\.js)$/.test(address.pathname)) address.pathname += "/";
    return new URL(".", address);
  } catch {
    return undefined;
  }
}

/**
 * @param {URL} lab
 * @param {string} scene
 * @param {Record<string, string>} options
 */
export function frameAddress(lab, scene, options) {
  const query = new URLSearchParams(options);
  // A page from a file has no origin to be known by.
  if (/^https?:/.test(location.origin)) query.set("origin", location.origin);
  // The lab reads a plus sign as itself.
  return new URL(`#/embed/v1/${encodeURIComponent(scene)}?${String(query).replaceAll("+", "%20")}`, lab).href;
}
