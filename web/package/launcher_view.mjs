// Fills in launcher.html.
import * as words from "./words.mjs";

/** @import { Item, LearnerRecord } from "./record.mjs" */

/** @param {string} selector */
export const find = (selector) => /** @type {HTMLElement} */ (document.querySelector(selector));

/** @type {(tag: string, ...children: (string | Node)[]) => HTMLElement} */
function element(tag, ...children) {
  const created = document.createElement(tag);
  created.append(...children);
  return created;
}

/** @type {(selector: string, text: string) => void} Unchanged text isn't read out again. */
export function announce(selector, text) {
  if (find(selector).textContent !== text) find(selector).textContent = text;
}

/** @type {Map<string, string>} */
const notices = new Map();

/** @type {(topic: string, text: string | false) => void} Replaces or removes the notice on a topic. */
export function notify(topic, text) {
  if (text) notices.set(topic, text);
  else notices.delete(topic);
  announce("[role=alert]", [...notices.values()].join(" "));
  find("#download-now").hidden = !notices.has("tooLong");
  find("#load-now").hidden = !notices.has("missing");
}

/** @type {(name: keyof typeof words.WARNINGS, applies: boolean) => void} */
export const warn = (name, applies) => notify(name, applies && words.WARNINGS[name]);

/** @type {(record: LearnerRecord, open: (item: Item) => void) => void} */
export function renderOverview(record, open) {
  const { title, items } = record.course;
  document.title = find("h1").textContent = title;
  find("#rules").replaceChildren(...words.rules(record.course).map((rule) => element("li", rule)));
  find("#items").replaceChildren(...items.map((item) => {
    const result = element("span", words.result(record.percent(item), record.grade(item).complete));
    const button = element("button", element("span", words.KINDS[item.kind]), item.title, result);
    button.onclick = () => open(item);
    return element("li", button);
  }));
  const unfinished = items.filter((item) => !record.grade(item).complete);
  const next = unfinished.find(({ id }) => id === record.position) ?? unfinished[0];
  const textContent = record.position ? words.CONTINUE : words.START;
  Object.assign(find("#start"), { textContent, hidden: !next, onclick: () => open(next) });
}

/** @type {(name: string, text: string) => void} */
export function download(name, text) {
  const href = `data:text/plain;charset=utf-8,${encodeURIComponent(text)}`;
  Object.assign(element("a"), { href, download: name }).click();
}
