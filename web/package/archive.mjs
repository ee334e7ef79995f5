// Writes a SCORM 1.2 zip. The teachers' page and `./lab package` both use this.
import { strFromU8, strToU8, zipSync } from "../../tools/package/compression.mjs";
import { DEFAULT_BRIEF, LearnerRecord, MAX_SUSPEND_DATA, attemptKey } from "./record.mjs";

/** @import { Course, Item } from "./record.mjs" */

export const LAUNCH_PAGE = "launch.html";
const MANIFEST = "imsmanifest.xml";
/** A fixed date makes the zip reproducible. */
const MODIFIED = new Date(2000, 0, 1);
/** For what `hasRoom` can't foresee, such as solved exercises that aren't items. */
const SPARE_CHARACTERS = 700;

/** @type {(text: string) => string} For HTML and XML, which can't hold control characters. */
const escape = (text) =>
  text.replace(/[\p{Cc}\ufffe\uffff]/gu, " ").replace(/[&<>"]/g, (sign) => `&#${sign.charCodeAt(0)};`);

/** @type {(title: string) => string} Within SCORM's limit of 200 characters. */
const titleElement = (title) => `<title>${escape([...title].slice(0, 200).join(""))}</title>`;

/**
 * Platforms store records by identifier, so a lone scene keeps the one that it had in earlier releases.
 * @param {Course} course
 */
function identify({ items }) {
  if (items.length > 1) return { id: "course", page: LAUNCH_PAGE };
  const id = items[0].id.replace(DEFAULT_BRIEF, "09").replace("/", "_");
  return { id, page: `scene-${id}.html` };
}

/** @type {(title: string, courses: Course[], sharedFiles: string[]) => string} */
function manifest(title, courses, sharedFiles) {
  const units = courses.map((course) => ({ ...identify(course), title: course.title }));
  const items = units.map(({ id, title }) => `
      <item identifier="item-${id}" identifierref="scene-${id}">${titleElement(title)}</item>`);
  const resources = units.map(({ id, page }) => `
    <resource identifier="scene-${id}" type="webcontent" adlcp:scormtype="sco" href="${page}">
      <file href="${page}"/>
      <dependency identifierref="lab"/>
    </resource>`);
  return `<?xml version="1.0" encoding="UTF-8"?>
<manifest identifier="kafka-lab-${units.map(({ id }) => id).join("-")}" version="1"
  xmlns="http://www.imsproject.org/xsd/imscp_rootv1p1p2"
  xmlns:adlcp="http://www.adlnet.org/xsd/adlcp_rootv1p2">
  <metadata>
    <schema>ADL SCORM</schema>
    <schemaversion>1.2</schemaversion>
  </metadata>
  <organizations default="course">
    <organization identifier="course">
      ${titleElement(title)}${items.join("")}
    </organization>
  </organizations>
  <resources>${resources.join("")}
    <resource identifier="lab" type="webcontent" adlcp:scormtype="asset">
      ${sharedFiles.map((name) => `<file href="${name}"/>`).join("\n      ")}
    </resource>
  </resources>
</manifest>
`;
}

/**
 * The record of a learner who has done everything, with varied answers, because those compress worst.
 * @param {Course} course
 */
export function finishedRecord(course) {
  const record = new LearnerRecord(course);
  let state = 1;
  /** @param {number} limit */
  const draw = (limit) => (state = (state * 48_271) % 0x7fff_ffff) % limit;
  /** @param {Item} item */
  const marks = ({ id, kind, questions }) => (kind === "lesson"
    ? questions.map((question) => `${"rw"[draw(2)]}:${question}:${draw(100)}`)
    : [`c:${id.split("/")[1].replace(/^challenge-/, "")}`]);
  for (const item of course.items) {
    const all = course.items.filter((other) => attemptKey(other) === attemptKey(item)).flatMap(marks);
    const attempt = `1;${item.id.split("/")[0]};card;${draw(256).toString(2)};${all};`;
    record.update(item, { attempt, full: attempt, score: draw(10), max: 10 + draw(10), complete: true });
  }
  return record;
}

/** @type {(course: Course) => boolean} Whether a platform can store every answer. */
export const hasRoom = (course) =>
  finishedRecord(course).suspend().suspendData.length + SPARE_CHARACTERS <= MAX_SUSPEND_DATA;

/**
 * @param {Record<string, Uint8Array>} app The app's files and a launch page, such as another package's files.
 * @param {string} title
 * @param {Course[]} courses Each reports a score of its own.
 */
export function archive(app, title, courses) {
  const { [LAUNCH_PAGE]: template, [MANIFEST]: _replaced, ...shared } = app;
  const pages = courses.map((course) => {
    const html = strFromU8(template).replace(/(?<=data-course=")[^"]*/, () => escape(JSON.stringify(course)));
    return [identify(course).page, strToU8(html)];
  });
  const listing = strToU8(manifest(title, courses, Object.keys(shared)));
  return zipSync({ [MANIFEST]: listing, ...Object.fromEntries(pages), ...shared }, { mtime: MODIFIED });
}
