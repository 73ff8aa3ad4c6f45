// SPDX-License-Identifier: GPL-3.0-or-later
// The rules of ESLint for script/check.
"use strict";
module.exports = [
  require("@eslint/js").configs.recommended,
  {
    languageOptions: { ecmaVersion: 2022 },
    rules: { "no-unused-vars": ["error", { argsIgnorePattern: "^_" }] },
  },
  // The scripts of a page are joined into one, and tsc knows which names the others and the browser define.
  { files: ["resources/**/*.js"], languageOptions: { sourceType: "script" }, rules: { "no-undef": "off" } },
  {
    files: ["{script,tests}/**/*.js"],
    languageOptions: { sourceType: "commonjs", globals: { Buffer: "readonly", process: "readonly", WebAssembly: "readonly" } },
  },
];
