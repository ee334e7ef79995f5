// Firefox, driven over WebDriver BiDi.
import puppeteer from "puppeteer-core";

import { findFirefox } from "../../../tools/browsers.mjs";
import { TIMEOUT_MS } from "../harness.mjs";

const executablePath = findFirefox();

/** A test's `skip` option. */
export const skip = !executablePath && "not installed: Firefox";

/** Firefox's default, which Puppeteer turns off. Without it, file:// pages could do more than they can for readers. */
const extraPrefsFirefox = { "security.fileuri.strict_origin_policy": true };

export const launchFirefox = () =>
  puppeteer.launch({ browser: "firefox", executablePath, extraPrefsFirefox, headless: true, timeout: TIMEOUT_MS });
