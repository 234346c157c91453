// Tests that no element looks like a social widget or an advertisement. The filter lists of content blockers hide
// thousands of generic classes and IDs, such as `.share-panel`, on every site.

import assert from 'node:assert/strict'
import { readFileSync, readdirSync } from 'node:fs'
import { test } from 'node:test'

const BLOCKED_NAME = /^(share|sharing|social|ads?|banner|promo|sponsor|cookie|consent|newsletter|subscribe)(-|$)/

/** Matches a class or an ID in a style sheet, and a list of them in a script. */
const NAME_PATTERNS = { css: /[.#]([a-z][\w-]*)/g, js: /\b(?:class|id): ['`]([^'`]*)/g }

for (const [language, pattern] of Object.entries(NAME_PATTERNS))
  test(`static/${language} has no class or ID that content blockers hide`, () => {
    const directory = new URL(`../../static/${language}/`, import.meta.url)
    const blocked = readdirSync(directory, { recursive: true, encoding: 'utf8' })
      .filter(file => file.endsWith(`.${language}`))
      .flatMap(file => [...readFileSync(new URL(file, directory), 'utf8').matchAll(pattern)])
      .flatMap(([, names]) => names.split(' '))
      .filter(name => BLOCKED_NAME.test(name))
    assert.deepEqual([...new Set(blocked)], [], 'start each of these names with "rp-"')
  })
