import js from '@eslint/js';

export default [
  js.configs.recommended,
  {
    rules: {
      // tsc knows the browser's globals, and checks this.
      'no-undef': 'off',
      'eqeqeq': 'error',
      'prefer-const': 'error',
      'no-shadow': 'error',
      'no-restricted-imports': ['error', { patterns: [{ regex: '^[.][.]/(?!shared/)', message: 'Move what both pages use to web/shared.' }] }],
    },
  },
];
