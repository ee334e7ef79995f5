// A SCORM 1.2 package from a hosted build and the arguments of `./lab package scorm`.
import { LAUNCH_PAGE, archive } from "../../web/package/archive.mjs";
import { DEFAULT_BRIEF } from "../../web/package/record.mjs";
import { bundle } from "./bundle.mjs";
import { UsageError, render, templatePath } from "./site.mjs";

/**
 * @import { Item } from "../../web/package/record.mjs"
 * @import { Site } from "./site.mjs"
 */

/** @param {Site} site */
function appFiles(site) {
  const copied = [...site.assets, ...site.snippets(), "recovery.js", "licences.txt"];
  const values = { style: site.hashed("style.css"), icon: site.hashed("icon.svg"), title: site.title() };
  return {
    ...Object.fromEntries(copied.map((name) => [name, site.read(name)])),
    "index.html": Buffer.from(site.text("index.html").replace("<html ", '<html data-package="scorm" ')),
    // Not a module, so that it can explain itself when someone unzips the package and opens a page.
    "launcher.js": Buffer.from(bundle(templatePath("launcher.mjs"), "iife")),
    "launcher.css": Buffer.from(render("launcher.css")),
    [LAUNCH_PAGE]: Buffer.from(render("launcher.html", values)),
  };
}

/** @type {(catalogue: Item[], name: string) => Item[]} */
function itemsNamed(catalogue, name) {
  const found = catalogue.filter(({ id }) => name === "all" || id === (name === "09" ? DEFAULT_BRIEF : name));
  if (found.length > 0) return found;
  const related = catalogue.filter(({ scene }) => scene === name.split("/")[0]);
  const choices = (related.length > 0 ? related : catalogue).map(({ id }) => id);
  throw new UsageError(`there is no item '${name}'. Choose from: ${choices.join(" ")}`);
}

/**
 * @param {Site} site
 * @param {string[]} names The items to include, in order. None means the whole course.
 * @param {{ title?: string, completion?: string, seed?: string, separate?: boolean }} options
 */
export function scormPackage(site, names, { title, completion = "0", seed = "1", separate }) {
  /** @type {Item[]} */
  const catalogue = JSON.parse(site.text(site.hashed("catalogue.json")));
  const items = names.length > 0
    ? [...new Set(names.flatMap((name) => itemsNamed(catalogue, name)))]
    : catalogue.filter(({ id, kind, optional }) =>
      (kind === "lesson" && !optional) || id === DEFAULT_BRIEF || (kind === "part" && !separate));
  title ??= items.length === 1 ? items[0].title : site.title();
  const course = { title, completion: Number(completion), seed: Number(seed), items };
  const courses = separate ? items.map((item) => ({ ...course, title: item.title, items: [item] })) : [course];
  return archive(appFiles(site), title, courses);
}
