// Finds the browsers that the tests drive. LAB_CHROMIUM and LAB_FIREFOX choose one, by name or by path.
import { existsSync, mkdirSync, readFileSync, realpathSync, statSync } from "node:fs";
import { homedir } from "node:os";
import { basename, delimiter, join, resolve } from "node:path";

/** @param {string[]} names Each is a name on PATH or an absolute path. */
function installed(names) {
  const folders = (process.env.PATH ?? "").split(delimiter).filter(Boolean);
  return names.flatMap((name) => folders.map((folder) => resolve(folder, name))).filter((path) => existsSync(path));
}

/** @type {(...names: string[]) => string | undefined} The first of these programs that is installed. */
export const findProgram = (...names) => installed(names)[0];

/** @type {(app: string, program?: string) => string[]} Where macOS keeps an application's executable. */
const macPaths = (app, program = app) =>
  ["/", homedir()].map((root) => join(root, "Applications", `${app}.app`, "Contents/MacOS", program));

/** @param {string} path A snap starts through a link to `snap`, or through a short script that runs that link. */
const isSnap = (path) => basename(realpathSync(path)) === "snap"
  || (statSync(path).size < 16_384 && readFileSync(path, "utf8").includes("/snap/bin/"));

/**
 * A snap can't see the system's temporary folder, where profiles, downloads and uploads go. So it is the last choice,
 * and moves this process's temporary folder to one that it can see.
 * @param {string} snapName
 * @param {string | undefined} chosen
 * @param {string[]} names
 */
function findBrowser(snapName, chosen, names) {
  const paths = installed(chosen ? [chosen] : names);
  const unconfined = paths.find((path) => !isSnap(path));
  if (unconfined || paths.length === 0) return unconfined;
  process.env.TMPDIR = join(homedir(), "snap", snapName, "common/kafka-lab");
  mkdirSync(process.env.TMPDIR, { recursive: true });
  return paths[0];
}

/** @param {string[]} preferred Programs to try first. */
export const findChromium = (...preferred) => findBrowser("chromium", process.env.LAB_CHROMIUM, [
  ...preferred, "chromium", "chromium-browser", "google-chrome", "google-chrome-stable",
  ...macPaths("Google Chrome"), ...macPaths("Chromium"),
]);

export const findFirefox = () =>
  findBrowser("firefox", process.env.LAB_FIREFOX, ["firefox-esr", "firefox", ...macPaths("Firefox", "firefox")]);
