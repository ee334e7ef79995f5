// Drives "Break my settings".

export const search = (page) => page.getByRole("button", { name: "Search", exact: true }).click();
export const searchResult = (page) => page.locator(".checker-answer");
export const headline = async (page) => {
  await searchResult(page).locator("h2").waitFor();
  return searchResult(page).locator("h2").innerText();
};
/** Everything has been said: what would have saved it, whether it stops. */
export const searchFinished = (page) => page.getByRole("button", { name: "Cancel" }).waitFor({ state: "detached" });

/** Loses nothing, but has to check a great many states to know that. */
export const LONG_SEARCH = "#/checker?eligible.leader.replicas.version=1&records=3&epochs=5";
