// Patterns are relative to the repository root, where .ci/lint runs ESLint.
import js from '@eslint/js';
import globals from 'globals';

const dashboard = ['coordinator/src/main/resources/io/slotkeeper/coordinator/dashboard/**'];

export default [
  js.configs.recommended,
  { files: dashboard, languageOptions: { globals: globals.browser } },
  { ignores: dashboard, languageOptions: { globals: globals.node } },
];
