// A SCORM 1.2 package: the app, a launch page for each scene, and the manifest that lists them.
import { zipSync } from "fflate";

import { bundle } from "./bundle.mjs";
import { UsageError, render, templatePath } from "./site.mjs";

/** @import { Site } from "./site.mjs" */

/** A fixed date makes the zip reproducible. */
const MODIFIED = new Date(2000, 0, 1);

/**
 * @param {Site} site
 * @param {string[]} scenes
 * @param {string[]} sharedFiles
 */
function manifest(site, scenes, sharedFiles) {
  /** @param {string} scene */
  const item = (scene) => `
      <item identifier="item-${scene}" identifierref="scene-${scene}">
        <title>${scene} · ${site.title(scene)}</title>
      </item>`;
  /** @param {string} scene */
  const resource = (scene) => `
    <resource identifier="scene-${scene}" type="webcontent" adlcp:scormtype="sco" href="scene-${scene}.html">
      <file href="scene-${scene}.html"/>
      <dependency identifierref="lab"/>
    </resource>`;
  return render("imsmanifest.xml", {
    identifier: ["kafka-lab", ...scenes].join("-"),
    title: site.title(scenes.length === 1 ? scenes[0] : ""),
    items: scenes.map(item).join("").trim(),
    resources: scenes.map(resource).join("").trim(),
    files: sharedFiles.map((name) => `<file href="${name}"/>`).join("\n      "),
  });
}

/**
 * @param {Site} site
 * @param {string[]} chosen The scenes to include, in order. None means the whole course.
 */
export function scormPackage(site, chosen) {
  const course = site.scenes();
  const unknown = chosen.find((scene) => !course.includes(scene));
  if (unknown !== undefined) throw new UsageError(`there is no scene '${unknown}'. Choose from: ${course.join(" ")}`);
  const scenes = chosen.length > 0 ? chosen : course;

  const copied = [...site.assets, ...site.snippets(), "recovery.js", "licences.txt"];
  /** @type {Record<string, string | Buffer>} */
  const shared = {
    ...Object.fromEntries(copied.map((name) => [name, site.read(name)])),
    "index.html": site.text("index.html").replace("<html ", '<html data-package="scorm" '),
    // Not a module, so that it can explain itself when someone unzips the package and opens a page.
    "launcher.js": bundle(templatePath("launcher.mjs"), "iife"),
    "launcher.css": render("launcher.css"),
  };
  const links = { style: site.hashed("style.css"), icon: site.hashed("icon.svg") };
  const pages = scenes.map((scene) =>
    [`scene-${scene}.html`, render("launcher.html", { ...links, scene, title: site.title(scene) })]);
  const files = [["imsmanifest.xml", manifest(site, scenes, Object.keys(shared))], ...pages, ...Object.entries(shared)];
  return zipSync(Object.fromEntries(files.map(([name, data]) => [name, Buffer.from(data)])), { mtime: MODIFIED });
}
