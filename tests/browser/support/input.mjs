// The three ways to press a control.
import assert from "node:assert/strict";

export const click = (element, options) => element.click(options);

export const tap = (element, options) => element.tap(options);

/** Reaches the element with Tab or Shift+Tab, then presses Enter. */
export async function tabAndEnter(element) {
  const nextKey = () => element.evaluate((target) => {
    if (target === document.activeElement) return null;
    const isAhead = document.activeElement.compareDocumentPosition(target) & Node.DOCUMENT_POSITION_FOLLOWING;
    return isAhead ? "Tab" : "Shift+Tab";
  });
  for (let tabs = 0, key = await nextKey(); key; tabs += 1, key = await nextKey()) {
    assert.ok(tabs < 160, `Tab doesn't reach ${element}`);
    await element.page().keyboard.press(key);
  }
  await element.press("Enter");
}
