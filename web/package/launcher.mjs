// A SCORM launch page: states the rules, embeds one item at a time, and keeps the learner's record on the platform.
import { workOf } from "./attempt.mjs";
import { announce, download, find, notify, renderOverview, warn } from "./launcher_view.mjs";
import { LearnerRecord, MAX_SUSPEND_DATA, attemptKey } from "./record.mjs";
import { Session, findApi } from "./scorm.mjs";
import * as words from "./words.mjs";
import { readWork, writeWork } from "./work_file.mjs";

/** @import { Course, Item, Report } from "./record.mjs" */

/** Many platforms commit with a blocking request, so changes that don't affect the grade are batched. */
const SAVE_DELAY_MS = 2000;
const RETRY_DELAY_MS = 15_000;

/** @type {Course} */
const course = JSON.parse(document.body.dataset.course ?? "");
const session = Session.start(findApi(window));
const restored = session && LearnerRecord.restore(course, session);
const record = restored ?? new LearnerRecord(course);
/** @type {{ item: Item, frame: HTMLIFrameElement } | undefined} It stays loaded behind the overview. */
let current;
let saveTimer = 0;

/** @type {(keys: Iterable<string>) => Item[]} One item for each attempt. Code belongs to its exercise. */
const itemsOf = (keys) => [...keys].flatMap((key) => {
  const items = course.items.filter((item) => attemptKey(item) === key);
  return items.find(({ kind }) => kind === "part") ?? items.slice(0, 1);
});
const nextItem = () => current && course.items.at(course.items.indexOf(current.item) + 1);

/**
 * With the `attempt` option, the embed ignores the browser's storage, which the next student may share.
 * @param {Item} item
 */
function loadFrame(item) {
  const options = new URLSearchParams({
    ...(item.kind === "lesson" ? { panels: "prose", experiments: "1" } : { beat: item.id.split("/")[1], only: "1" }),
    ...(item.kind === "drill" && { params: `seed=${course.seed}` }),
    fit: "1",
    attempt: record.attempt(item),
  });
  const src = `index.html#/embed/v1/${item.scene}?${options}`;
  const hidden = !find("#overview").hidden;
  const frame = Object.assign(document.createElement("iframe"), { src, title: item.title, hidden });
  let loads = 0;
  // A reloaded frame would return to the attempt in its address, and overwrite the newer one.
  frame.addEventListener("load", () => ++loads > 1 && loadFrame(item));
  current?.frame.remove();
  current = { item, frame };
  find("main").append(frame);
  notify("missing", record.missing.has(attemptKey(item)) && words.missing(itemsOf([attemptKey(item)])));
}

/** @param {Item} [item] Without one, the overview is shown. */
function show(item) {
  find("#overview").hidden = Boolean(item);
  if (item) record.position = item.id;
  if (item && item !== current?.item) loadFrame(item);
  if (current) current.frame.hidden = !item;
  find("#contents").hidden = !item;
  find("#next").hidden = !item || !nextItem();
  renderOverview(record, navigate);
}

/** @param {Item} [item] */
function navigate(item) {
  for (const topic of ["loaded", "badFile", "damaged", "damagedWork"]) notify(topic, false);
  show(item);
  find(item ? "iframe" : "h1").focus();
}

function save() {
  if (!session?.isForCredit) return;
  clearTimeout(saveTimer);
  const isSaved = session.commit();
  saveTimer = isSaved ? 0 : window.setTimeout(save, RETRY_DELAY_MS);
  warn("notSaved", !isSaved);
  find("#unfinished").hidden = session.status !== "incomplete";
  if (isSaved) announce("[role=status]", words.saved(session));
}

function recordChanged() {
  if (!session?.isForCredit) return;
  const { score, status } = session;
  const { suspendData, unsaved } = record.suspend();
  session.update({ ...record.total(), suspendData });
  const tooLong = itemsOf(unsaved);
  notify("tooLong", tooLong.length > 0 && words.tooLong(tooLong));
  warn("full", suspendData.length > MAX_SUSPEND_DATA);
  if (session.score !== score || session.status !== status) save();
  else saveTimer ||= window.setTimeout(save, SAVE_DELAY_MS);
}

/** @type {(opened: Item, report: Report) => void} */
function onAttempt(opened, report) {
  const tasks = course.items.filter(({ kind }) => kind !== "lesson").map((item) => ({ item, was: record.grade(item) }));
  record.update(opened, report);
  for (const { item, was } of tasks) {
    const { score, max, complete } = record.grade(item);
    if (score === was.score && complete === was.complete) continue;
    session?.addInteraction(item.id, `${score} of ${max}`, score === max ? "correct" : "wrong");
  }
  find("#next").classList.toggle("primary", record.grade(opened).complete);
  if (!find("#overview").hidden) renderOverview(record, navigate);
  recordChanged();
}

/** @param {Item} item */
function onDamagedAttempt(item) {
  if (!workOf(record.attempt(item))) return warn("damaged", true);
  // The answers may be intact.
  warn("damagedWork", true);
  record.setWork(item, "");
  loadFrame(item);
}

/** @param {File} file */
async function loadWork(file) {
  const works = readWork(await file.text().catch(() => ""));
  const found = itemsOf(works.keys());
  const conflicts = found.filter((item) => !record.missing.has(attemptKey(item))
    && !["", works.get(attemptKey(item))].includes(workOf(record.attempt(item))));
  const kept = conflicts.length > 0 && !confirm(words.replace(conflicts)) ? conflicts : [];
  const items = found.filter((item) => !kept.includes(item));
  for (const item of items) record.setWork(item, works.get(attemptKey(item)) ?? "");
  if (current && items.map(attemptKey).includes(attemptKey(current.item))) loadFrame(current.item);
  warn("badFile", found.length === 0);
  notify("loaded", items.length > 0 && words.loaded(items));
  recordChanged();
}

addEventListener("message", ({ source, origin: sender, data: message }) => {
  if (!current || source !== current.frame.contentWindow || sender !== origin || message?.ns !== "kafka-lab") return;
  if (message.type === "attempt") onAttempt(current.item, message);
  if (message.type === "error" && message.place === "?attempt") onDamagedAttempt(current.item);
  if (message.type === "answer") {
    const result = message.right ? "correct" : "wrong";
    const id = `${message.scene}/${message.beat}`;
    session?.addInteraction(id, message.response ?? words.SHOWN, message.scored ? result : "neutral");
  }
});
// A phone may discard a hidden page without another event.
document.addEventListener("visibilitychange", () => document.hidden && save());
addEventListener("pagehide", () => session?.finish());
// A page restored by Back has already finished its session.
addEventListener("pageshow", ({ persisted }) => persisted && location.reload());

const picker = /** @type {HTMLInputElement} */ (find("[type=file]"));
picker.onchange = () => picker.files?.[0] && loadWork(picker.files[0]).finally(() => { picker.value = ""; });
find("#load").onclick = find("#load-now").onclick = () => picker.click();
find("#download").onclick = find("#download-now").onclick =
  () => download("kafka-lab-work.txt", writeWork(record.attempts));
const dialog = /** @type {HTMLDialogElement} */ (find("dialog"));
find("#hand-in").onclick = () => {
  find("#hand-in-warning").textContent = session ? words.handInWarning(session) : "";
  dialog.showModal();
};
find("#keep-working").onclick = () => dialog.close();
find("#confirm-hand-in").onclick = () => {
  dialog.close();
  session?.handIn();
  save();
  find("h1").focus();
};
find("#contents").onclick = () => navigate();
find("#next").onclick = () => navigate(nextItem());

show(course.items.find(({ id }) => id === record.position));
warn("noPlatform", !session);
warn("noCredit", session?.isForCredit === false);
save();
warn("damaged", Boolean(session && !restored));
