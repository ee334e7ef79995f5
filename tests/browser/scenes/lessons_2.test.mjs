// Half of the lessons that smoke.test.mjs doesn't walk. There are two files so that the runner can use two cores.
import { test } from "node:test";

import { useLab } from "../harness.mjs";
import { halfOfLessons, walkScene } from "./walk.mjs";

const lab = await useLab();

for (const scene of halfOfLessons(1)) test(`scene ${scene}, from its opening to its card`, () => walkScene(lab, scene));
