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
    },
  },
];
