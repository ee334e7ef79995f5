// The list of saved designs.
import { configure, openCanvas, readSetting } from "./canvas.mjs";

export const partitions = async (page) => parseInt(await readSetting(page, "topic-0", "partitions"));
export const hasTitle = (page, title) => page.locator(`.canvas-title:text-is("${title}")`).waitFor();

export async function designs(page, count) {
  await page.getByText(`Your designs (${count})`).waitFor();
  if (await page.locator(".canvas-designs[open]").count() === 0) await page.locator(".canvas-designs summary").click();
  return page.locator(".canvas-designs");
}

export async function draw(lab, title, count) {
  const page = await openCanvas(lab, "#/09/own");
  await configure(page, "topic-0", { partitions: count });
  await (await designs(page, 1)).getByLabel("Title").fill(title);
  return page;
}
