// Adds the package builder, which the teachers' page loads, to a hosted build.
// usage: node tools/package/teachers.mjs SITE
import { writeFileSync } from "node:fs";

import { bundle } from "./bundle.mjs";
import { Site, templatePath } from "./site.mjs";

writeFileSync(new Site(process.argv[2]).path("scorm-builder.js"), bundle(templatePath("builder.mjs"), "iife"));
