// The content's side of the SCORM 1.2 run-time API.
import { MAX_SUSPEND_DATA } from "./record.mjs";

/**
 * @typedef {Record<"LMSInitialize" | "LMSGetValue" | "LMSSetValue" | "LMSCommit" | "LMSFinish",
 *   (...values: string[]) => unknown>} Api
 */

/** From worst to best. Any other status, such as "not attempted", ranks below them. */
const STATUSES = ["incomplete", "failed", "completed", "passed"];

/**
 * Searches a window, its ancestors and their openers. Windows from other origins are skipped.
 * @param {Window} start
 * @returns {Api | undefined}
 */
export function findApi(start) {
  const candidates = new Set([start]);
  for (const candidate of candidates) {
    try {
      const api = Reflect.get(candidate, "API");
      if (api?.LMSInitialize) return api;
    } catch {
      // Its parent and opener can still be read.
    }
    for (const next of [candidate.parent, candidate.opener]) if (next) candidates.add(next);
  }
  return undefined;
}

/**
 * A CMITimespan, which has room for 9,999 hours.
 * @param {number} milliseconds
 */
export function timespan(milliseconds) {
  const seconds = Math.min(Math.round(milliseconds / 1000), 10_000 * 3600 - 1);
  const parts = [Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60, seconds % 60];
  return parts.map((part) => String(part).padStart(2, "0")).join(":");
}

/**
 * Some platforms return booleans instead of strings, and some throw once their window or connection is gone.
 * @param {() => unknown} call
 */
function succeeds(call) {
  try {
    return String(call()) === "true";
  } catch {
    return false;
  }
}

/** One visit to a package. It never lowers the score or status that the platform already has. */
export class Session {
  #api;
  #startedAt = performance.now();
  #isFinished = false;
  #interactionCount;
  /** @type {Record<string, string>} The values of the interactions that haven't been committed. */
  #interactions = {};

  /** @param {Api | undefined} api */
  static start(api) {
    return api && succeeds(() => api.LMSInitialize("")) ? new Session(api) : undefined;
  }

  /** @param {Api} api An initialised API. */
  constructor(api) {
    /** @param {string} name */
    const get = (name) => String(api.LMSGetValue(`cmi.${name}`) ?? "");
    this.#api = api;
    this.masteryScore = parseFloat(get("student_data.mastery_score"));
    // Interactions are optional in SCORM 1.2. A platform without them has no count.
    this.#interactionCount = parseInt(get("interactions._count"));
    this.isForCredit = get("core.credit") !== "no-credit" && !["browse", "review"].includes(get("core.lesson_mode"));
    this.suspendData = get("suspend_data");
    this.score = Number(get("core.score.raw")) || 0;
    this.status = get("core.lesson_status");
    this.#raiseStatus("incomplete");
  }

  /** @param {string} status */
  #raiseStatus(status) {
    if (STATUSES.indexOf(status) > STATUSES.indexOf(this.status)) this.status = status;
  }

  /** @type {(name: string, response: string, result: "correct" | "wrong" | "neutral") => void} */
  addInteraction(name, response, result) {
    if (!this.isForCredit || Number.isNaN(this.#interactionCount)) return;
    const [id, time] = [name.replace("/", "_"), new Date().toTimeString().slice(0, 8)];
    const values = { id, type: "fill-in", time, student_response: response.slice(0, 255), result };
    const prefix = `interactions.${this.#interactionCount++}`;
    for (const [field, value] of Object.entries(values)) this.#interactions[`${prefix}.${field}`] = value;
  }

  /** @param {{ suspendData: string, score: number, complete: boolean }} progress */
  update({ suspendData, score, complete }) {
    // Truncated data couldn't be restored.
    if (suspendData.length <= MAX_SUSPEND_DATA) this.suspendData = suspendData;
    this.score = Math.max(this.score, score);
    // Work that was handed in too early can still pass.
    if (complete || (this.status === "failed" && this.score >= this.masteryScore)) this.handIn();
  }

  /** Reports the work as finished, with the score that it has. Some platforms only record a score then. */
  handIn() {
    if (Number.isNaN(this.masteryScore)) this.#raiseStatus("completed");
    else this.#raiseStatus(this.score >= this.masteryScore ? "passed" : "failed");
  }

  /** Writes everything each time, because a closing window may not get to. Returns whether the platform accepted it. */
  commit() {
    if (this.#isFinished) return false;
    // Just opening a package shouldn't put a zero in the gradebook.
    const hasScore = this.isForCredit && (this.score > 0 || this.status !== "incomplete");
    const values = {
      ...(hasScore && { "core.score.min": 0, "core.score.max": 100, "core.score.raw": this.score }),
      ...(this.isForCredit && { "core.lesson_status": this.status, suspend_data: this.suspendData }),
      "core.session_time": timespan(performance.now() - this.#startedAt),
      // Also when finished: otherwise some platforms discard the answers, and the questions could be taken again.
      "core.exit": "suspend",
    };
    /** @param {[string, unknown]} entry */
    const set = ([name, value]) => succeeds(() => this.#api.LMSSetValue(`cmi.${name}`, String(value)));
    // The learner loses nothing if one of these is refused.
    Object.entries(this.#interactions).forEach(set);
    const accepted = Object.entries(values).map(set);
    const isSaved = succeeds(() => this.#api.LMSCommit("")) && accepted.every(Boolean);
    if (isSaved) this.#interactions = {};
    return isSaved;
  }

  finish() {
    if (this.#isFinished) return;
    this.commit();
    this.#isFinished = true;
    succeeds(() => this.#api.LMSFinish(""));
  }
}
