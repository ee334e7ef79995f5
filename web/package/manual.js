// The manual's search is the app's, which is only loaded when someone asks for it
// (web/crates/app/src/shell/search.rs).
(() => {
  const place = /** @type {HTMLElement} */ (document.getElementById("manual-search"));
  const button = /** @type {HTMLButtonElement} */ (place.querySelector("button"));
  const field = /** @type {HTMLInputElement} */ (place.querySelector("input"));
  const failure = /** @type {HTMLElement} */ (place.querySelector("[role=alert]"));

  function showFailure() {
    field.hidden = true;
    failure.hidden = false;
  }

  // The field keeps what is typed until the app takes its place.
  function start() {
    button.hidden = true;
    field.hidden = false;
    field.focus();
    addEventListener("kafka-lab-load-error", showFailure);
    import(new URL(place.dataset.boot ?? "", location.href).href).catch(showFailure);
  }

  button.hidden = false;
  button.addEventListener("click", start);
  addEventListener("keydown", (event) => {
    if (event.key !== "/" || event.ctrlKey || event.metaKey || event.altKey || button.hidden) return;
    event.preventDefault();
    start();
  });
})();
