// Keeps a press that comes before the app runs, and repeats it on the same control once the app has drawn that.
//
// Links work without the app. Of several presses only the last is kept, because it says what the reader wants now.
(() => {
  /** A control that hasn't appeared this long after the app started isn't coming. */
  const PATIENCE_MS = 10_000;
  const root = document.documentElement;
  /** @type {{ name: string, index: number } | undefined} */
  let kept;
  /** @type {Element | undefined} */
  let pressed;

  /** @param {Element} control */
  const nameOf = (control) => control.getAttribute("aria-label") ?? control.textContent.trim();
  /** @param {string} name */
  const controlsNamed = (name) =>
    [...document.querySelectorAll("#app :is(button, summary)")].filter((control) => nameOf(control) === name);

  /** @param {MouseEvent} event */
  function keep({ target }) {
    if (root.dataset.app) return forget();
    const control = target instanceof Element && target.closest("#app :is(button, summary)");
    if (!control) return;
    pressed?.removeAttribute("data-pressed");
    // A menu opens and closes by itself. The app draws it closed.
    const closesMenu = control.matches("details[open] > summary");
    kept = closesMenu ? undefined : { name: nameOf(control), index: controlsNamed(nameOf(control)).indexOf(control) };
    pressed = control;
    control.toggleAttribute("data-pressed", control.matches("button"));
  }

  function repeat() {
    if (root.dataset.app !== "running") return;
    if (!kept) return forget();
    const control = controlsNamed(kept.name)[kept.index];
    if (!(control instanceof HTMLElement)) return;
    forget();
    control.focus();
    control.click();
  }

  function forget() {
    kept = undefined;
    changes.disconnect();
    removeEventListener("click", keep, true);
    pressed?.removeAttribute("data-pressed");
  }

  // The app's effects run after it has drawn, so the press waits for the next frame.
  const changes = new MutationObserver(() => {
    if (root.dataset.app === "failed") return forget();
    if (root.dataset.app !== "running") return;
    changes.observe(document.body, { childList: true, subtree: true });
    setTimeout(forget, PATIENCE_MS);
    requestAnimationFrame(repeat);
  });
  changes.observe(root, { attributeFilter: ["data-app"] });
  addEventListener("click", keep, true);
})();
