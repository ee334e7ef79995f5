// The worker behind "Download the SCORM package". It takes the app's files from the site's ready-made package.
import { unzipSync } from "../../tools/package/compression.mjs";
import { archive, hasRoom } from "./archive.mjs";
import { TOO_MANY } from "./words.mjs";

/** @param {import("./record.mjs").Course} course */
async function build(course) {
  if (!hasRoom(course)) return { refusal: TOO_MANY };
  const response = await fetch("downloads/kafka-lab-scorm.zip", { cache: "no-cache" });
  if (!response.ok) throw new Error(`${response.url}: the server answered ${response.status}`);
  const bytes = archive(unzipSync(new Uint8Array(await response.arrayBuffer())), course.title, [course]);
  const words = course.title.slice(0, 60).toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];
  const zip = new Blob([new Uint8Array(bytes)], { type: "application/zip" });
  return { name: `${[...words, "scorm"].join("-")}.zip`, zip };
}

addEventListener("message", ({ data }) => build(JSON.parse(data)).then((reply) => postMessage(reply), reportError));
