// Lets the links and buttons in an author's text drive a figure.
import { isOn } from "./address.js";
import { KafkaLab } from "./element.js";
import { reducedMotion } from "./figure/motion.js";

const CONTROL = "[data-kafka-play], [data-kafka-pause], [data-kafka-do], [data-kafka-from]";

/** @param {MouseEvent} event */
export function followProseLink(event) {
  const control = event.composedPath().find((node) => node instanceof HTMLElement && node.matches(CONTROL));
  if (!(control instanceof HTMLElement)) return;
  const isModified = event.button !== 0 || event.ctrlKey || event.metaKey || event.shiftKey || event.altKey;
  if (isModified && control instanceof HTMLAnchorElement) return;
  const figure = figureOf(control);
  if (!figure) return console.warn("kafka-lab: can't find the figure for", control);
  event.preventDefault();
  bringIntoView(figure);
  const { kafkaFrom, kafkaDo, kafkaPlay, kafkaPause } = control.dataset;
  if (kafkaFrom) figure.seek({ beat: kafkaFrom });
  // Commands play by themselves.
  if (kafkaDo) figure.do(kafkaDo);
  else if (kafkaPlay !== undefined) figure.play({ to: kafkaPlay });
  if (kafkaPause !== undefined) figure.pause();
}

/** @param {HTMLElement} control */
function figureOf(control) {
  const root = /** @type {Document | ShadowRoot} */ (control.getRootNode());
  const id = control.getAttribute("aria-controls") || fragmentOf(control);
  const named = id ? root.getElementById(id) : undefined;
  // Site generators often put the id on a <figure> around the element.
  const found = id ? named?.querySelector("kafka-lab") ?? named : [...root.querySelectorAll("kafka-lab")].find(
    (element) => isOn(element, "figure") && control.compareDocumentPosition(element) & Node.DOCUMENT_POSITION_FOLLOWING,
  );
  return found instanceof KafkaLab ? found : undefined;
}

/** @param {HTMLElement} control */
function fragmentOf(control) {
  const fragment = control instanceof HTMLAnchorElement ? control.hash.slice(1) : "";
  try {
    return decodeURIComponent(fragment);
  } catch {
    return fragment;
  }
}

/** @param {HTMLElement} figure */
function bringIntoView(figure) {
  for (let details; (details = figure.closest("details:not([open])")); ) details.setAttribute("open", "");
  // Scrolling down no further than needed keeps the sentence in view. At the top, a site's header may cover the figure.
  const block = figure.getBoundingClientRect().top < 0 ? "center" : "nearest";
  figure.scrollIntoView({ block, behavior: reducedMotion.matches ? "instant" : "smooth" });
}
