/**
 * Wasm memory never shrinks, so its size is also its peak.
 * @param {import("playwright-core").Page} page
 * @returns {Promise<number>}
 */
export const wasmBytes = (page) => page.evaluate(async () => {
  const address = document.querySelector('link[rel=modulepreload][href*="kafka-lab-web"]')?.getAttribute("href");
  return (await import(new URL(address ?? "", document.baseURI).href)).initSync().memory.buffer.byteLength;
});
