// How long a large group takes to rebalance, and how long “Break my pipeline” takes to answer. Both run on the page's
// own thread, so they are judged by its CPU time, which a busy machine changes far less than the time on the clock.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { launch, openPage, startSite } from "../harness.mjs";
import { startMeasures } from "../support/measures.mjs";

const REBALANCE_MS_MAX = 1_000;
const SEARCH_MS_MAX = 2_000;

let browser, site, bare;
before(async () => { [browser, site, bare] = await Promise.all([launch(), startSite(), startMeasures()]); });
after(() => Promise.all([browser.close(), site.close(), bare.close()]));

async function assertTakesUnder(t, page, mostMs, work) {
  const session = await page.context().newCDPSession(page);
  await session.send("Performance.enable");
  const cpuMs = async () => {
    const { metrics } = await session.send("Performance.getMetrics");
    return 1000 * metrics.find(({ name }) => name === "ThreadTime").value;
  };
  const [cpuBefore, clockBefore] = [await cpuMs(), performance.now()];
  await work();
  const [cpu, clock] = [await cpuMs() - cpuBefore, performance.now() - clockBefore].map(Math.round);
  t.diagnostic(`${cpu} ms of CPU time, ${clock} ms on the clock`);
  assert.ok(cpu < mostMs, `${cpu} ms`);
}

for (const way of ["eager", "cooperative", "consumer"]) {
  test(`100 members with 1,000 partitions, ${way}`, async (t) => {
    const page = await browser.newPage();
    await page.goto(bare.address);
    await page.evaluate(async () => {
      window.lab = await import("./kafka_lab_measures.js");
      await window.lab.default();
    });
    await assertTakesUnder(t, page, REBALANCE_MS_MAX, async () => {
      assert.ok(await page.evaluate((way) => window.lab.rebalance_large_group(way), way));
    });
  });
}

test("all five pipelines with one failure, from the click to the last answer", async (t) => {
  const page = await openPage(browser, `${site.address}#/08/pipeline`);
  const button = page.getByRole("button", { name: "Search", exact: true });
  await button.waitFor();
  await assertTakesUnder(t, page, SEARCH_MS_MAX, () => button.evaluate((button) => new Promise((done) => {
    const seen = new MutationObserver(() => {
      if (document.querySelector('[aria-busy="false"] > .pipeline-attacks')) done();
    });
    seen.observe(button.parentElement, { attributes: true, childList: true, subtree: true });
    button.click();
  })));
});
