// Reads what an author put inside the element: a link, a still picture, a script.

/**
 * When embed.js runs in the head, the parser connects an element before it has read the element's children.
 * @param {Element} element
 */
export function hasAllChildren(element) {
  if (document.readyState !== "loading") return true;
  for (let node = /** @type {Node | null} */ (element); node; node = node.parentNode) {
    if (node.nextSibling) return true;
  }
  return false;
}

/** @returns {Promise<unknown>} */
export const documentParsed = () =>
  new Promise((resolve) => document.addEventListener("readystatechange", resolve, { once: true }));

/**
 * The `label`, or else the text inside. Empty if there is neither.
 * @param {Element} element
 */
export function nameOf(element) {
  const visible = [...element.childNodes].filter((node) => !["SCRIPT", "#comment"].includes(node.nodeName));
  return element.getAttribute("label") || visible.map((node) => node.textContent).join("").trim();
}

/** @param {Element} element */
export const stillOf = (element) => element.querySelector("img");
