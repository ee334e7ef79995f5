// Puts the site's address into each figure's HTML, and copies it.
const PLACEHOLDER = "https://LAB/";
const COPIED_MS = 2000;
const root = new URL("..", location.href).href;
const announcement = document.querySelector("[role=status]");

/**
 * @param {HTMLButtonElement} button
 * @param {HTMLTextAreaElement} field
 */
function offerCopy(button, field) {
  const label = button.textContent;
  button.hidden = false;
  button.addEventListener("click", async () => {
    try {
      await navigator.clipboard.writeText(field.value);
      button.textContent = "Copied";
      setTimeout(() => { button.textContent = label; }, COPIED_MS);
      announcement?.replaceChildren("Copied.");
    } catch {
      // Pages served over plain HTTP have no clipboard.
      field.closest("details")?.toggleAttribute("open", true);
      field.focus();
      field.select();
      announcement?.replaceChildren("The browser blocked copying. The text is selected, so you can copy it yourself.");
    }
  });
}

for (const entry of document.querySelectorAll("article")) {
  const [button, field] = [entry.querySelector("button"), entry.querySelector("textarea")];
  if (!button || !field) continue;
  field.value = field.value.replaceAll(PLACEHOLDER, root);
  offerCopy(button, field);
}
