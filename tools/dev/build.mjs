// Makes the development build once. With step names, it runs only those steps.
// usage: node tools/dev/build.mjs SITE [STEP…]
import { resolve } from "node:path";

import { Builder } from "./builder.mjs";
import { createSteps } from "./steps.mjs";

const [site, ...names] = process.argv.slice(2);
const target = resolve(process.env.CARGO_TARGET_DIR || "target");
const steps = createSteps({ root: process.cwd(), target, site: resolve(site) });
const builder = new Builder(steps.filter((step) => names.length === 0 || names.includes(step.name)), () => {
  if (builder.status.error) process.exit(1);
});
await builder.buildAll();
