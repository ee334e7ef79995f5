// Constructed style sheets, which a page's content security policy leaves alone.
import figureCss from "./figure.css";
import stillCss from "./still.css";

/** @type {CSSStyleSheet[] | undefined} */
let sheets;

/** @param {string} css */
function construct(css) {
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(css);
  return sheet;
}

/** @param {ShadowRoot} shadow */
export function adoptStyles(shadow) {
  const [figure, still] = (sheets ??= [figureCss, stillCss].map(construct));
  shadow.adoptedStyleSheets = [figure];
  const page = /** @type {Document | ShadowRoot} */ (shadow.host.getRootNode());
  if (!page.adoptedStyleSheets.includes(still)) page.adoptedStyleSheets = [...page.adoptedStyleSheets, still];
}
