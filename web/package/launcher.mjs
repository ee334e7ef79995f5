// A SCORM launch page: embeds one scene, and keeps the learner's attempt on the learning platform.
import { MAX_SUSPEND_DATA, Session, findApi } from "./scorm.mjs";

/** Many platforms commit with a blocking request, so changes that don't affect the grade are batched. */
const SAVE_DELAY_MS = 2000;
const RETRY_DELAY_MS = 15_000;

/** @type {Record<string, string>} */
const STATUS_LABELS = { incomplete: "In progress", failed: "Not passed", completed: "Completed", passed: "Passed" };
const WARNINGS = {
  noPlatform: "No learning platform is connected, so your work won’t be saved or graded. Open this from your course.",
  noCredit: "This is a preview or review, so your work won’t be saved or graded.",
  notSaved: "Your latest work couldn’t be saved. Keep this page open, and it will try again.",
  tooLong: "Your code and notes are too long for the platform to save, so keep a copy. Your score isn’t affected.",
  damaged: "Your saved answers couldn’t be read, so this scene has started again. Your best score is kept.",
};

/** @type {Set<keyof typeof WARNINGS>} */
const warnings = new Set();
const session = Session.start(findApi(window));
let attempt = session?.suspendData ?? "";
let frame = openScene();
let saveTimer = 0;

/** With the `attempt` option, the scene ignores the browser's storage, which the next student may share. */
function openScene() {
  const options = new URLSearchParams({ panels: "prose", fit: "1", attempt });
  const src = `index.html#/embed/v1/${document.body.dataset.scene}?${options}`;
  const opened = Object.assign(document.createElement("iframe"), { src, title: document.title });
  let loads = 0;
  opened.addEventListener("load", () => {
    // A reloaded frame would return to the attempt in its address, and overwrite the newer one.
    if (++loads > 1) frame = openScene();
  });
  document.querySelector("main")?.replaceChildren(opened);
  return opened;
}

/** @type {(selector: string, text: string) => void} */
function announce(selector, text) {
  const element = document.querySelector(selector);
  if (element && element.textContent !== text) element.textContent = text;
}

/** @type {(name: keyof typeof WARNINGS, applies: boolean) => void} */
function warn(name, applies) {
  if (applies) warnings.add(name);
  else warnings.delete(name);
  announce("[role=alert]", [...warnings].map((warning) => WARNINGS[warning]).join(" "));
}

function save() {
  if (!session?.isForCredit) return;
  clearTimeout(saveTimer);
  const isSaved = session.commit();
  saveTimer = isSaved ? 0 : window.setTimeout(save, RETRY_DELAY_MS);
  warn("notSaved", !isSaved);
  if (isSaved) announce("[role=status]", `${STATUS_LABELS[session.status]} · saved score: ${session.score} of 100`);
}

/** @param {import("./scorm.mjs").Attempt} message */
function record(message) {
  attempt = message.full;
  if (!session?.isForCredit) return;
  const { score, status } = session;
  session.update(message);
  warn("tooLong", message.full.length > MAX_SUSPEND_DATA);
  if (session.score !== score || session.status !== status) save();
  else saveTimer ||= window.setTimeout(save, SAVE_DELAY_MS);
}

addEventListener("message", (event) => {
  const message = event.data;
  if (event.source !== frame.contentWindow || event.origin !== origin || message?.ns !== "kafka-lab") return;
  if (message.type === "attempt" && message.scene === document.body.dataset.scene) record(message);
  if (message.type === "error" && message.place === "?attempt") warn("damaged", true);
});
// A phone may discard a hidden page without another event.
document.addEventListener("visibilitychange", () => document.hidden && save());
addEventListener("pagehide", () => session?.finish());
// A page restored by Back has already finished its session.
addEventListener("pageshow", ({ persisted }) => persisted && location.reload());

warn("noPlatform", !session);
warn("noCredit", session?.isForCredit === false);
save();
