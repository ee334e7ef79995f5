// Runs in the development server's page: reloads it after a build, and shows the build's progress and errors.
const loaded = new URL(import.meta.url).searchParams;
const banner = Object.assign(document.createElement("pre"), { id: "build-status", role: "status" });
/** @type {EventSource | undefined} */
let events;
let isAppBuilt = false;

/** @param {import("./builder.mjs").Status} status */
function show({ page, style, building, progress, error }) {
  if (String(page) !== loaded.get("page")) {
    events?.close();
    location.reload();
  } else if (String(style) !== loaded.get("style")) {
    loaded.set("style", String(style));
    for (const link of document.querySelectorAll("link")) {
      if (link.rel === "stylesheet") link.href = new URL(`?${style}`, link.href).href;
    }
  }
  const steps = building.map((name) => (progress[name] ? `${name} (${progress[name]})` : name));
  const doing = steps.length > 0 && `Building the ${steps.join(" and the ")}…`;
  banner.textContent = [doing, error].filter(Boolean).join("\n\n");
  isAppBuilt = !building.includes("app") && !error;
  reloadMissingPage();
}

/** During the first build, the course stands in for the app, and has a notice in place of each other page. */
function reloadMissingPage() {
  if (isAppBuilt && document.getElementById("still-building")) location.reload();
}

// A browser opens only six connections to a server, so hidden tabs and frames don't hold one.
function connectIfVisible() {
  events?.close();
  if (document.hidden || window !== window.top) return;
  events = new EventSource("/dev/status");
  events.onmessage = (event) => show(JSON.parse(event.data));
}

document.body.append(banner);
document.addEventListener("visibilitychange", connectIfVisible);
addEventListener("hashchange", () => requestAnimationFrame(reloadMissingPage));
connectIfVisible();
