// Takes the guides' pictures, by doing what the guides say. `./lab shots --manual` runs this.
import { execFileSync, spawn } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";

import gifenc from "gifenc";
import { PNG } from "pngjs";

import { Page } from "../../tools/manual/pages.mjs";
import { sandboxRoute } from "../../tools/manual/sandbox_link.mjs";
import { ROOT, SITE, launch, openPage, partsLoaded, startSite } from "./harness.mjs";
import { attack, button } from "./support/canvas.mjs";
import { TARGET } from "./support/measures.mjs";
import { layoutSettled } from "./support/waiting.mjs";

const [site, browser] = await Promise.all([startSite(), launch()]);
const children = [];

async function open(route, options) {
  const address = new URL(route, site.address).href;
  const page = await openPage(browser, address, { reducedMotion: true, inside: false, ...options });
  await page.setViewportSize({ width: 1200, height: 760 });
  return page;
}

const select = (page, name) => page.locator(`.cluster-button[data-entity="${name}"]`).first().click();
const idle = (page) => page.locator('.live[aria-busy="false"]').waitFor();

/** Each returns the page to capture. */
const PICTURES = {
  async front() {
    const page = await open("", { reducedMotion: false, clock: "fast" });
    await button(page, "Crash a broker").click();
    await page.getByText("Orders are flowing again").waitFor();
    return page;
  },
  async question() {
    const page = await open("#/04/majority");
    await button(page, "Check answer").waitFor();
    return page;
  },
  async replication() {
    const page = await open("#/04/slow");
    await button(page, "Check answer").waitFor();
    return page;
  },
  async "by-hand"() {
    const page = await open("#/06/by-hand?seed=3");
    await button(page, "← Left").click();
    return page;
  },
  async part() {
    const page = await open("#/03/build");
    await button(page, "Attack it").click();
    await page.getByText("must return a partition").first().waitFor();
    await layoutSettled(page);
    await page.evaluate(() => scrollTo(0, 0));
    return page;
  },
  async canvas() {
    const page = await open("#/09/payments");
    await attack(page);
    return page;
  },
  async lost() {
    const page = await open(sandboxRoute(new Page("docs/experiment.md").codeBlocks[0].text));
    await button(page, "1 lost").click();
    await page.getByRole("button", { name: "Try this" }).waitFor();
    return page;
  },
  async sandbox() {
    const page = await open("#/sandbox");
    await select(page, "broker 1");
    return page;
  },
  async present() {
    const page = await open("#/04/slow");
    await button(page, "Present").click();
    await partsLoaded(page);
    await page.keyboard.press("ArrowRight");
    return page;
  },
  async "lesson-editor"() {
    const page = await open("#/author");
    const field = (name) => page.getByRole("textbox", { name, exact: true });
    await field("Title").fill("When a broker dies");
    await idle(page);
    await select(page, "broker 1");
    for (const name of ["Crash", "+10 s", "+10 s", "Mark step"]) {
      await button(page, name).click();
      await idle(page);
    }
    await field("Heading").fill("Broker 1 crashes");
    await field("Text").fill("Its heartbeats stop, but the controller hasn't noticed yet.");
    await page.getByRole("combobox", { name: "Ask about" })
      .selectOption({ label: "Number of in-sync replicas of orders-0: 3 → 2" });
    await page.getByText("The simulator's answer: 2").waitFor();
    return page;
  },
  async attached() {
    const server = spawn(join(TARGET, "debug/kafka-lab"), ["serve", "--port", "0", "--site", SITE]);
    children.push(server);
    const lines = createInterface(server.stdout)[Symbol.asyncIterator]();
    const next = async () => (await lines.next()).value.replace(/^.*?=/, "");
    const [brokers, http, sandbox] = [await next(), await next(), await next()];
    await fetch(`${http}/v1/commands`, { method: "POST", body: "topic orders partitions=3 replication.factor=3" });
    await fetch(`${http}/v1/wait/settled`);
    const page = await open(sandbox);
    const input = ["ada", "bo", "cy", "dee", "eve", "fay"].map((key) => `${key}:+50\n`).join("").repeat(3);
    execFileSync("kcat", ["-b", brokers, "-P", "-t", "orders", "-K:", "-X", "client.id=shop"], { input });
    children.push(spawn("kcat", ["-b", brokers, "-X", "client.id=billing", "-G", "billing", "-o", "0", "orders"]));
    await page.locator(".cluster-description", { hasText: "18 fetched" }).waitFor({ state: "attached" });
    return page;
  },
};

/** Fewer colours make the file half as large. */
function shrink(screenshot) {
  const image = PNG.sync.read(screenshot);
  const pixels = new Uint8Array(image.data);
  const palette = gifenc.quantize(pixels, 128);
  gifenc.applyPalette(pixels, palette).forEach((colour, index) => image.data.set(palette[colour], index * 4));
  return PNG.sync.write(image, { colorType: 2, filterType: 0, deflateStrategy: 0 });
}

try {
  for (const name of process.argv.length > 2 ? process.argv.slice(2) : Object.keys(PICTURES)) {
    const page = await PICTURES[name]();
    await page.mouse.move(0, 0);
    await partsLoaded(page);
    if (name !== "front") await layoutSettled(page);
    const [path, bytes] = [`docs/images/${name}.png`, shrink(await page.screenshot())];
    writeFileSync(join(ROOT, path), bytes);
    console.log(`${path}: ${Math.round(bytes.length / 1000)} kB`);
    await page.context().close();
  }
} finally {
  for (const child of children) child.kill();
  await Promise.all([browser.close(), site.close()]);
}
