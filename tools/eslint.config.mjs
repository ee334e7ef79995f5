// Used by `./lab test lint`, from the root of the repository.
import js from "@eslint/js";
import globals from "globals";

export default [
  js.configs.recommended,
  { rules: { "no-unused-vars": ["error", { ignoreRestSiblings: true }] } },
  // Browser tests run in Node and pass functions to the page.
  { languageOptions: { globals: { ...globals.node, ...globals.browser } } },
  // Appended to wasm-bindgen's glue, which defines this function.
  { files: ["web/worker/start.js"], languageOptions: { globals: { __wbg_init: "readonly" } } },
];
