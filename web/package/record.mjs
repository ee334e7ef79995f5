// One learner's record in a package: the grades, the attempts and the open item, and their form as suspend data.
import { marksOf, pack, unpack, withWork, workOf } from "./attempt.mjs";

/**
 * @typedef {object} Item See web/compiler/src/catalogue.rs.
 * @property {string} id
 * @property {"lesson" | "part" | "challenge" | "brief" | "drill"} kind
 * @property {string} title
 * @property {string} scene
 * @property {string[]} questions
 * @property {boolean} [optional]
 *
 * @typedef {object} Course What a teacher chose.
 * @property {string} title
 * @property {number} completion The percentage of a lesson's score that is given for finishing it.
 * @property {number} seed For every drill.
 * @property {Item[]} items
 *
 * @typedef {{ score: number, max: number, complete: boolean }} Grade
 * @typedef {Grade & { attempt: string, full: string }} Report The embed's `attempt` message (docs/embedding.md).
 */

export const MAX_SUSPEND_DATA = 4096;
/** Version 1 was one scene's attempt. */
const VERSION = "2";
/** What scene 09 stands for, as in an embed. */
export const DEFAULT_BRIEF = "09/payments";

/** @param {Item} item */
const isExercise = ({ kind }) => kind === "part" || kind === "challenge";

/**
 * Names an item's attempt. A lesson shares one with its exercises, so it doesn't matter where they are opened.
 * @param {Item} item
 */
export const attemptKey = (item) => (isExercise(item) ? item.id.split("/")[0] : item.id);

/** @param {Grade} grade */
const fraction = ({ score, max, complete }) => (max > 0 ? score / max : Number(complete));

export class LearnerRecord {
  /** The id of the open item. Empty until the learner has seen the rules. */
  position = "";
  /** @type {Map<string, string>} By key, with the most recently changed last. */
  attempts = new Map();
  /** @type {Set<string>} The keys of the attempts whose work didn't fit on an earlier visit. */
  missing = new Set();
  /** @type {Map<string, string>} Shorter forms of this visit's attempts, such as a design without its notes. */
  #compact = new Map();
  /** @type {Map<string, Grade>} Exercises have none here, because their attempts say whether they are solved. */
  #grades = new Map();

  /** @param {Course} course */
  constructor(course) {
    this.course = course;
  }

  /**
   * Returns nothing if the data is damaged or has an unknown version.
   * @param {Course} course
   * @param {{ suspendData: string, score: number, status: string }} stored
   */
  static restore(course, { suspendData, score, status }) {
    const record = new LearnerRecord(course);
    const [version, body] = suspendData.split(";");
    if (version === "1") {
      const id = body === "09" ? DEFAULT_BRIEF : body;
      record.attempts.set(id, suspendData);
      record.#grades.set(id, { score, max: 100, complete: status !== "incomplete" });
      record.position = id;
      return record;
    }
    if (version !== VERSION) return suspendData ? undefined : record;
    try {
      const [position, attempts, grades, missing] = JSON.parse(unpack(body));
      record.#grades = new Map(grades);
      return Object.assign(record, { position, attempts: new Map(attempts), missing: new Set(missing) });
    } catch {
      return undefined;
    }
  }

  /** @param {Item} item */
  attempt(item) {
    return this.attempts.get(attemptKey(item)) ?? "";
  }

  /** @type {(item: Item, report: Report) => void} */
  update(item, { attempt, full, score, max, complete }) {
    const key = attemptKey(item);
    // The first report of a visit only repeats what was restored.
    if (this.#compact.has(key) && workOf(full) !== workOf(this.attempt(item))) this.missing.delete(key);
    this.attempts.delete(key);
    this.attempts.set(key, full);
    this.#compact.set(key, attempt);
    if (isExercise(item)) return;
    const [before, now] = [this.grade(item), { score, max, complete }];
    // A question that the teacher has edited is asked again, and has to earn its point again.
    if (item.scene.startsWith("lesson-")) return void this.#grades.set(key, now);
    const best = fraction(now) >= fraction(before) ? now : before;
    this.#grades.set(key, { ...best, complete: complete || before.complete });
  }

  /** @type {(item: Item, work: string) => void} Replaces the code or design, and keeps the answers. */
  setWork(item, work) {
    const key = attemptKey(item);
    this.attempts.set(key, withWork(this.attempt(item) || `1;${key.split("/")[0]};;;;`, work));
    this.#compact.delete(key);
    this.missing.delete(key);
  }

  /** @type {(item: Item) => Grade} */
  grade(item) {
    if (!isExercise(item)) return this.#grades.get(item.id) ?? { score: 0, max: 1, complete: false };
    const [marks, name] = [marksOf(this.attempt(item)), item.id.split("/")[1].replace(/^challenge-/, "")];
    const isSolved = marks.includes(`c:${name}`);
    const isRevealed = item.kind === "part" && marks.includes(`s:${name}`);
    return { score: Number(isSolved), max: 1, complete: isSolved || isRevealed };
  }

  /** @type {(item: Item) => number} From 0 to 100. */
  percent(item) {
    const [grade, completion] = [this.grade(item), item.kind === "lesson" ? this.course.completion : 0];
    return (100 - completion) * fraction(grade) + completion * Number(grade.complete);
  }

  /** Unopened items count as 0, so starting one can't lower the score. */
  total() {
    const { items } = this.course;
    const score = Math.round(items.reduce((sum, item) => sum + this.percent(item), 0) / items.length);
    return { score, complete: items.every((item) => this.grade(item).complete) };
  }

  /** The grades, answers and position, plus as much work as fits, newest first. `unsaved` has the keys of the rest. */
  suspend() {
    const kept = new Map([...this.attempts].map(([key, attempt]) => [key, withWork(attempt, "")]));
    const unsaved = () => [...kept.keys()].filter((key) => kept.get(key) !== this.attempts.get(key));
    const encode = () => {
      const missing = new Set([...this.missing, ...unsaved()]);
      return `${VERSION};${pack(JSON.stringify([this.position, [...kept], [...this.#grades], [...missing]]))}`;
    };
    for (const [key, full] of [...this.attempts].reverse().filter(([, attempt]) => workOf(attempt))) {
      for (const candidate of new Set([full, this.#compact.get(key) ?? full, withWork(full, "")])) {
        kept.set(key, candidate);
        if (encode().length <= MAX_SUSPEND_DATA) break;
      }
    }
    return { suspendData: encode(), unsaved: unsaved() };
  }
}
