// What a SCORM package says.

/** @import { Course, Item } from "./record.mjs" */

/** @type {Record<string, string>} */
export const STATUS = { incomplete: "In progress", failed: "Not passed", completed: "Completed", passed: "Passed" };
export const KINDS = { lesson: "Lesson", part: "Code", challenge: "Challenge", brief: "Design", drill: "Drill" };
export const SHOWN = "Show me";
export const START = "Start";
export const CONTINUE = "Continue";
export const WARNINGS = {
  noPlatform: "No learning platform is connected, so your work won’t be saved or graded. Open this from your course.",
  noCredit: "This is a preview or review, so nothing more is saved or graded.",
  notSaved: "Your latest work couldn’t be saved. Keep this page open, and it will try again.",
  full: "The platform has no room for your latest answers. Your score is still saved.",
  damaged: "Your saved answers couldn’t be read, so they have been cleared. Your best score is kept.",
  damagedWork: "Your saved code or design couldn’t be read. Your answers and score are kept.",
  badFile: "That file is damaged, or has no work for this package. Choose a file from “Download my work”.",
};
export const WORK_FILE_HEADER =
  "Your code and designs. To continue, press “Load my work” in the course. Edits to this file aren’t loaded.";
export const TOO_MANY = "A SCORM package has no room for this many answers. Split the lessons between two packages.";

/** @param {Item[]} items */
const titles = ([first, ...others]) => `“${first.title}”${others.length > 0 ? ` and ${others.length} more` : ""}`;

/** @param {Item[]} items */
export const tooLong = (items) => `The platform has no room for all your work on ${titles(items)}. `
  + "Download it before you leave. Your score isn’t affected.";
/** @param {Item[]} items */
export const missing = (items) =>
  `Some of your earlier work on ${titles(items)} didn’t fit on the platform. If you downloaded it, load that file.`;
/** @param {Item[]} items */
export const replace = (items) =>
  `The file has a different version of your work on ${titles(items)}. Replace the one that is here?`;
/** @param {Item[]} items */
export const loaded = (items) => `Loaded your work on ${titles(items)}.`;
/** @param {{ status: string, score: number }} session */
export const saved = ({ status, score }) => `${STATUS[status]} · saved score: ${score} of 100`;
/** @param {{ score: number, masteryScore: number }} session */
export function handInWarning({ score, masteryScore }) {
  const outcome = score < masteryScore ? "Yours would be recorded as one." : "Yours passes.";
  const passing = Number.isNaN(masteryScore)
    ? "If your teacher has set a pass mark, a score below it is recorded as a fail."
    : `A score below the pass mark of ${masteryScore} is a fail. ${outcome}`;
  return `You are handing in ${score} of 100. The platform may make this final: Moodle, for example, can reopen a `
    + `finished attempt in review mode, where nothing more is saved. ${passing}`;
}
/** @type {(percent: number, isComplete: boolean) => string} */
export const result = (percent, isComplete) => `${isComplete ? "Done" : "To do"} · ${Math.round(percent)}%`;

/** @param {number} completion */
function lessonRule(completion) {
  const finishing = "finishing it: go through its main steps and respond to each question";
  if (completion === 100) return `A lesson earns full credit for ${finishing}. Wrong answers cost nothing.`;
  const answers = "In a lesson, only your first answer to each question counts, and “Show me” scores nothing. "
    + "Optional steps, and questions that ask you to guess, aren’t scored.";
  return completion > 0 ? `${answers} You get ${completion}% of a lesson’s credit for ${finishing}.` : answers;
}

/** @param {Course} course */
export function rules({ items, completion }) {
  const byKind = {
    lesson: `${lessonRule(completion)} Its exercises count only if they are listed below.`,
    part: "Your code counts once it survives the attack. Try as often as you like, but if you reveal the solution "
      + "first, that exercise scores nothing.",
    challenge: "A challenge counts once you reach its goal yourself. Try as often as you like.",
    brief: "A design earns points for each promise that it keeps. If its brief has a surprise, the points from before "
      + "and after that add up, so the first round alone earns only part of the credit. Your best result counts.",
    drill: "A drill counts once your fix passes. Hints are free, and you can start again.",
  };
  const weights = items.length > 1 ? ` The ${items.length} items count equally, in any order.` : "";
  const applicable = Object.entries(byKind).filter(([kind]) => items.some((item) => item.kind === kind));
  return [`You get one score out of 100, which never goes down.${weights}`, ...applicable.map(([, rule]) => rule)];
}
