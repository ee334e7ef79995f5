// Makes the development build once.
// usage: node tools/dev/build.mjs TARGET SITE [CONTENT-COMPILER]
import { Builder } from "./builder.mjs";
import { createSteps } from "./steps.mjs";

const [target, site, prebuiltPacker] = process.argv.slice(2);
const steps = createSteps({ root: process.cwd(), target, site, prebuiltPacker });
const builder = new Builder(steps, () => {
  if (builder.status.error) process.exit(1);
});
await builder.buildAll();
