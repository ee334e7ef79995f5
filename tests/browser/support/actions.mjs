// Acts on the things in a picture.

/** A button on the picture, once the story has come to rest. */
export const handle = (page, name) =>
  page.getByRole("button", { name }).and(page.locator(".handle:not(.is-in-motion, [data-pressed])"));

/** A button on the open card. */
export const onCard = (page, name) => page.locator(".explanation").getByRole("button", { name }).first();

/** Selects a shape by keyboard, and presses a button on its card. */
export async function actOn(page, key, name) {
  await page.locator(`.stage [data-key="${key}"]`).press("Enter");
  await onCard(page, name).click();
}

/** Makes a move from the list under "More", which keeps the rest of the run. */
export async function move(page, thing, name) {
  const folded = page.locator("details.acts:not([open]) > summary");
  await page.locator(".acts").waitFor();
  if (await folded.count() > 0) await folded.click();
  await page.getByRole("button", { name: "More…" }).click();
  await onCard(page, thing).click();
  await onCard(page, name).click();
}

/** The picture is there before its challenge, whose saved moves would close a card. */
export async function actInChallenge(page, key, name) {
  await page.locator(".acts-at-hand").waitFor();
  await actOn(page, key, name);
}
