// What axe finds wrong with a view, as assertions.

import assert from 'node:assert/strict'
import { readFile } from 'node:fs/promises'
import { createRequire } from 'node:module'

/** @typedef {import('./play.js').Play} Play */

const axe = await readFile(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8')

/** The rules that judge colours. The dark theme is dark.css: it changes nothing else. */
const OF_COLOURS = ['color-contrast', 'link-in-text-block']

/** Asserts that axe finds nothing wrong with what is on show, in either theme. @param {Play} play @param {string} view */
export async function isAccessible(play, view) {
  const { page } = play
  if (!page.emulateMedia) return // what axe finds is the same in every browser: Chromium tells
  if (!(await page.evaluate(() => 'axe' in window))) await page.evaluate(axe)
  const dark = await page.evaluate(() => matchMedia('(prefers-color-scheme: dark)').matches)
  const now = dark ? 'dark' : 'light'
  const other = dark ? 'light' : 'dark'
  assert.deepEqual(await mistakes(page), [], `axe, ${view}, ${now}`)
  await page.emulateMedia({ colorScheme: other })
  assert.deepEqual(await mistakes(page, OF_COLOURS), [], `axe, ${view}, ${other}`)
  await page.emulateMedia({ colorScheme: now })
}

/** What axe finds wrong. @param {import('playwright-core').Page} page @param {string[]} [rules]  all if there are none @returns {Promise<string[]>} */
function mistakes(page, rules) {
  return page.evaluate(async only => {
    const { violations } = await /** @type {any} */ (window).axe.run(document, {
      resultTypes: ['violations'],
      selectors: false, // to prepare them takes a tenth of the time, also where nothing is wrong
      ...(only && { runOnly: only }),
    })
    return violations.map(
      (/** @type {any} */ rule) =>
        `${rule.id}: ${rule.nodes
          .map(
            (/** @type {any} */ node) =>
              `${node.html} (${node.any
                .concat(node.all, node.none)
                .map((/** @type {any} */ check) => check.message)
                .join('; ')})`,
          )
          .join(', ')}`,
    )
  }, rules)
}

/** Opens a dialog, looks at it, and closes it: the focus goes back to where it was. @param {Play} play @param {string} name @param {() => Promise<void>} open */
export async function dialogIsAccessible(play, name, open) {
  await open()
  await play.dialog.waitFor()
  await isAccessible(play, name)
  await play.page.keyboard.press('Escape')
  await play.dialog.waitFor({ state: 'detached' })
  await play.page.waitForFunction(() => document.activeElement !== document.body)
}
