// Limits the complexity of the front end's functions and conditions, and checks the layout that Prettier leaves
// open. Types and dead code have their own tools.

import stylistic from '@stylistic/eslint-plugin'
import jsdoc from 'eslint-plugin-jsdoc'

const logical = 'LogicalExpression[operator!="??"]'
const tooManyOperators = 'This condition has three or more && and || operators. Name its parts, or return early.'

export default [
  {
    files: ['static/js/**/*.js'],
    rules: {
      complexity: ['error', { max: 20, variant: 'modified' }],
      'no-restricted-syntax': [
        'error',
        { selector: `${logical} > ${logical} > ${logical}`, message: tooManyOperators },
        { selector: `${logical}[left.operator=/&&|\\|\\|/][right.operator=/&&|\\|\\|/]`, message: tooManyOperators },
      ],
    },
  },
  {
    files: ['static/js/**/*.js'],
    ignores: ['static/js/model/schema/**'], // These files are generated.
    plugins: { stylistic, jsdoc },
    rules: {
      curly: ['error', 'multi-line', 'consistent'],
      'no-nested-ternary': 'error',
      // This rule reports a tag that does not start its line.
      'jsdoc/escape-inline-tags': 'error',
      'jsdoc/prefer-import-tag': ['error', { enableFixer: false, exemptTypedefs: true }],
      'stylistic/max-len': [
        'error',
        { code: 120, ignoreStrings: true, ignoreTemplateLiterals: true, ignoreRegExpLiterals: true },
      ],
    },
  },
]
