// Tests that no selector slows down playback. If a selector can match any element after `:has()`, Chromium restyles
// whole subtrees whenever a view inserts an element.

import assert from 'node:assert/strict'
import { readFileSync, readdirSync } from 'node:fs'
import { test } from 'node:test'

const DIRECTORY = new URL('../../static/css/', import.meta.url)

/** Splits `text` at each match of `separator` outside parentheses and brackets. @param {string} text @param {RegExp} separator */
function splitTopLevel(text, separator) {
  const parts = ['']
  let depth = 0
  for (const character of text) {
    if ('(['.includes(character)) depth++
    if (')]'.includes(character)) depth--
    if (depth === 0 && separator.test(character)) parts.push('')
    else parts[parts.length - 1] += character
  }
  return parts.map(part => part.trim()).filter(Boolean)
}

/** @param {string} selector */
const listCompounds = selector => splitTopLevel(selector, /[\s>+~]/)

/** Returns the selector lists in the `:is()` and `:where()` of a compound selector. @param {string} compound */
const listAlternatives = compound =>
  splitTopLevel(compound, /:/).flatMap(part => {
    const list = /^(?:is|where)\((.*)\)/s.exec(part)?.[1]
    return list ? [splitTopLevel(list, /,/)] : []
  })

/** Reports whether a selector's subject needs no tag, class, ID or attribute. @param {string} selector @returns {boolean} */
function isUniversal(selector) {
  const subject = listCompounds(selector).at(-1) ?? ''
  const isNamed = /^\w/.test(subject) || splitTopLevel(`*${subject}`, /[.#]/).length > 1 || /^[^(]*\[/.test(subject)
  return !isNamed && listAlternatives(subject).every(list => list.some(isUniversal))
}

/** @param {string} selector @returns {boolean} */
function isUniversalAfterHas(selector) {
  const compounds = listCompounds(selector)
  if (compounds.flatMap(listAlternatives).flat().some(isUniversalAfterHas)) return true
  return compounds.slice(0, -1).some(compound => compound.includes(':has(')) && isUniversal(selector)
}

/** Returns the selectors of a style sheet, except those that apply only in print. @param {string} css */
function listScreenSelectors(css) {
  /** @type {string[]} */
  const selectors = []
  /** @type {string[]} */
  const openBlocks = []
  for (const [, text, delimiter] of css.replace(/\/\*.*?\*\//gs, '').matchAll(/([^{};]*)([{};])/g)) {
    if (delimiter === '}') openBlocks.pop()
    if (delimiter !== '{') continue
    openBlocks.push(text.trim())
    if (!openBlocks.includes('@media print')) selectors.push(...splitTopLevel(text, /,/))
  }
  return selectors
}

test('no style sheet has a universal selector after :has()', () => {
  for (const file of readdirSync(DIRECTORY)) {
    const slow = listScreenSelectors(readFileSync(new URL(file, DIRECTORY), 'utf8')).filter(isUniversalAfterHas)
    assert.deepEqual(slow, [], `${file}: end each of these selectors with a tag or a class: ${slow.join(', ')}`)
  }
})

test('the check finds explicit and implied universal selectors', () => {
  const slow = ['> *', ':not(.c)', '+ :first-child', '.c>*::after', ':is(.c, :hover)', ':where(.c > *)']
  const fast = ['', '> .c', '> p:not(.c)', '[hidden]', ':is(.c, p)', ':hover.c', '> * > #c']
  const css = [...slow, ...fast].map(rest => `@media (width > 1px) { .a, .a:has(> .b, *) ${rest} { top: 0; } }`)
  assert.deepEqual(
    listScreenSelectors(`@media print { :has(a) * { top: 0 } } ${css.join('')}`).filter(isUniversalAfterHas),
    slow.map(rest => `.a:has(> .b, *) ${rest}`),
  )
  assert.ok(isUniversalAfterHas(':is(.a, .b:has(.c) > *)'))
})
