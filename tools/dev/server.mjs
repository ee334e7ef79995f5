// The development server: watches the sources, rebuilds, and streams the build's status to open pages.
import { once } from "node:events";
import { existsSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";

import { watch } from "chokidar";

import { serve } from "../server.mjs";
import { Builder } from "./builder.mjs";
import { WORKER_LOADER } from "./page.mjs";
import { SOURCES, createSteps, isFirstBuild, sceneSteps } from "./steps.mjs";

/** @import { ServerResponse } from "node:http" */

/** @param {string} path */
const isEditorFile = (path) => /^[.#]|~$/.test(basename(path));

/**
 * Starts watching and serving. The caller starts the first build, with `builder.buildAll()`.
 * @param {import("./steps.mjs").Paths} paths
 * @param {number} port
 */
export async function startDevServer(paths, port) {
  /** @type {Set<ServerResponse>} */
  const subscribers = new Set();
  /** @param {ServerResponse} response */
  const sendStatus = (response) => response.write(`data: ${JSON.stringify(builder.status)}\n\n`);
  const hasCourseFirst = isFirstBuild(paths.target);
  /** @type {Builder} */
  const builder = new Builder(createSteps(paths, { hasCourseFirst }), () => subscribers.forEach(sendStatus));

  /** @param {ServerResponse} response */
  function subscribe(response) {
    response.setHeader("content-type", "text/event-stream");
    subscribers.add(response);
    response.on("close", () => subscribers.delete(response));
    sendStatus(response);
  }

  /**
   * The page is told which build it belongs to, so that it can't miss one that finishes while it loads.
   * @param {ServerResponse} response
   */
  function sendPage(response) {
    const file = join(paths.site, "index.html");
    const html = existsSync(file) ? readFileSync(file, "utf8") : "<!doctype html><head></head>";
    const { page, style } = builder.status;
    const client = `<script type="module" src="/dev/reload.js?page=${page}&style=${style}"></script>`;
    response.setHeader("content-type", "text/html; charset=utf-8");
    response.end(html.replace("</head>", `<link rel="stylesheet" href="/dev/reload.css">${client}</head>`));
  }

  /** @type {(name: string, type: string) => (response: ServerResponse) => void} */
  const sendFile = (name, type) => (response) =>
    response.setHeader("content-type", type).end(readFileSync(new URL(name, import.meta.url)));

  /**
   * The lab is shown before its worker is built, so a search that starts early waits here.
   * @param {ServerResponse} response
   */
  async function sendWorkerLoader(response) {
    await builder.settled(["worker"]);
    response.setHeader("content-type", "text/javascript").end(WORKER_LOADER.script);
  }

  const routes = {
    "/": sendPage,
    "/index.html": sendPage,
    "/dev/reload.js": sendFile("reload.js", "text/javascript"),
    "/dev/reload.css": sendFile("reload.css", "text/css"),
    "/dev/status": subscribe,
    [`/${WORKER_LOADER.name}`]: sendWorkerLoader,
  };
  const server = await serve(paths.site, { port, routes });
  const watcher = watch(SOURCES, {
    cwd: paths.root,
    ignoreInitial: true,
    // Many editors truncate a file before they write it.
    awaitWriteFinish: { stabilityThreshold: 50, pollInterval: 25 },
  });
  watcher.on("all", (_, path) => isEditorFile(path) || builder.invalidate(path));
  await once(watcher, "ready");
  return {
    address: server.address,
    builder,
    scenesReady: () => builder.settled(sceneSteps(hasCourseFirst)),
    close: () => Promise.all([watcher.close(), server.close()]),
  };
}
