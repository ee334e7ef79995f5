// Runs in the development server's page: reloads it after a build, and shows the build's progress and errors.
const loaded = new URL(import.meta.url).searchParams;
const banner = Object.assign(document.createElement("pre"), { id: "build-status", role: "status" });
/** @type {EventSource | undefined} */
let events;

/** @param {import("./builder.mjs").Status} status */
function show({ page, style, building, error }) {
  if (String(page) !== loaded.get("page")) {
    events?.close();
    location.reload();
  } else if (String(style) !== loaded.get("style")) {
    loaded.set("style", String(style));
    for (const link of document.querySelectorAll("link")) {
      if (link.rel === "stylesheet") link.href = new URL(`?${style}`, link.href).href;
    }
  }
  const progress = building.length > 0 && `Building the ${building.join(" and the ")}…`;
  banner.textContent = [progress, error].filter(Boolean).join("\n\n");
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
connectIfVisible();
