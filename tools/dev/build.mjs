// Makes the development build once.
// usage: node tools/dev/build.mjs TARGET SITE [SKIPPED-STEP…]
import { Builder } from "./builder.mjs";
import { createSteps } from "./steps.mjs";

const [target, site, ...skipped] = process.argv.slice(2);
const steps = createSteps({ root: process.cwd(), target, site }).filter((step) => !skipped.includes(step.name));
const builder = new Builder(steps, () => {
  if (builder.status.error) process.exit(1);
});
await builder.buildAll();
