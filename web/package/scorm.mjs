// The content's side of the SCORM 1.2 run-time API.

/**
 * @typedef {Record<"LMSInitialize" | "LMSGetValue" | "LMSSetValue" | "LMSCommit" | "LMSFinish",
 *   (...values: string[]) => unknown>} Api
 *
 * @typedef {object} Attempt The embed's `attempt` message (docs/embedding.md).
 * @property {string} attempt
 * @property {string} full The same, plus the learner's code and written answers.
 * @property {number} score
 * @property {number} max
 * @property {boolean} complete
 */

export const MAX_SUSPEND_DATA = 4096;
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

/** One visit to one scene. It never lowers the score or status that the platform already has. */
export class Session {
  #api;
  #masteryScore;
  #startedAt = performance.now();
  #isFinished = false;

  /** @param {Api | undefined} api */
  static start(api) {
    return api && succeeds(() => api.LMSInitialize("")) ? new Session(api) : undefined;
  }

  /** @param {Api} api An initialised API. */
  constructor(api) {
    /** @param {string} name */
    const get = (name) => String(api.LMSGetValue(`cmi.${name}`) ?? "");
    this.#api = api;
    this.#masteryScore = parseFloat(get("student_data.mastery_score"));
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

  /** @param {Attempt} message */
  update({ attempt, full, score, max, complete }) {
    // A truncated attempt couldn't be restored.
    this.suspendData = [full, attempt].find((data) => data.length <= MAX_SUSPEND_DATA) ?? this.suspendData;
    this.score = Math.max(this.score, Math.round(100 * (max > 0 ? score / max : Number(complete))));
    if (!complete) return;
    if (Number.isNaN(this.#masteryScore)) this.#raiseStatus("completed");
    else this.#raiseStatus(this.score >= this.#masteryScore ? "passed" : "failed");
  }

  /** Writes everything each time, because a closing window may not get to. Returns whether the platform accepted it. */
  commit() {
    if (this.#isFinished) return false;
    // Just opening a scene shouldn't put a zero in the gradebook.
    const hasScore = this.isForCredit && (this.score > 0 || this.status !== "incomplete");
    const values = {
      ...(hasScore && { "core.score.min": 0, "core.score.max": 100, "core.score.raw": this.score }),
      ...(this.isForCredit && { "core.lesson_status": this.status, suspend_data: this.suspendData }),
      "core.session_time": timespan(performance.now() - this.#startedAt),
      // Also when finished: otherwise some platforms discard the answers, and the questions could be taken again.
      "core.exit": "suspend",
    };
    const accepted = Object.entries(values)
      .map(([name, value]) => succeeds(() => this.#api.LMSSetValue(`cmi.${name}`, String(value))));
    return succeeds(() => this.#api.LMSCommit("")) && accepted.every(Boolean);
  }

  finish() {
    if (this.#isFinished) return;
    this.commit();
    this.#isFinished = true;
    succeeds(() => this.#api.LMSFinish(""));
  }
}
