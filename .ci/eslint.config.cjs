// ESLint's recommended rules, for .ci/lint. The two packages are those beside the running eslint.
const besideEslint = require("node:module").createRequire(require.main.filename);
const { recommended } = besideEslint("@eslint/js").configs;
const globals = besideEslint("globals");

const webConsole = ["src/main/resources/console/**"];

module.exports = [
  { files: ["**/*.{js,mjs,cjs}", "**/!(*.*)"], ...recommended },
  { files: webConsole.map((folder) => `${folder}/*.js`), languageOptions: { globals: globals.browser } },
  { ignores: webConsole, languageOptions: { globals: globals.node } },
];
