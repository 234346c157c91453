// Accessibility assertions based on axe-core.

import assert from 'node:assert/strict'
import { readFile } from 'node:fs/promises'
import { createRequire } from 'node:module'
import { findFragmentedLiveRegions } from './screen-reader.js'

/** @import { AppPage } from './app-page.js' */

const axe = await readFile(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8')

/**
 * The axe rules that check colors. The dark theme changes only colors, so the second theme needs only these rules.
 */
const COLOR_RULES = ['color-contrast', 'link-in-text-block']

/**
 * Asserts that axe finds no violations on the current page in either theme, and that its live regions would be
 * read in order. `view` names the page in failure messages.
 * @param {AppPage} app
 * @param {string} view
 */
export async function assertAccessible(app, view) {
  const { page } = app
  if (!page.emulateMedia) return // axe results do not depend on the browser, so only Chromium runs it

  const fragmented = await page.evaluate(findFragmentedLiveRegions)
  assert.deepEqual(fragmented, [], `${view}: use announceChanges instead of a live region for ${fragmented.join('\n')}`)

  if (!(await page.evaluate(() => 'axe' in window))) await page.evaluate(axe)
  const dark = await page.evaluate(() => matchMedia('(prefers-color-scheme: dark)').matches)
  const currentTheme = dark ? 'dark' : 'light'
  const otherTheme = dark ? 'light' : 'dark'
  assert.deepEqual(await findViolations(page), [], `axe, ${view}, ${currentTheme}`)
  await page.emulateMedia({ colorScheme: otherTheme })
  assert.deepEqual(await findViolations(page, COLOR_RULES), [], `axe, ${view}, ${otherTheme}`)
  await page.emulateMedia({ colorScheme: currentTheme })
}

/**
 * Runs axe on the page and returns a description of each violation.
 * @param {import('playwright-core').Page} page
 * @param {string[]} [rules]  the IDs of the rules to run, or undefined to run all rules
 * @returns {Promise<string[]>}
 */
function findViolations(page, rules) {
  return page.evaluate(async only => {
    const { violations } = await /** @type {any} */ (window).axe.run(document, {
      resultTypes: ['violations'],
      selectors: false, // computing selectors adds about 10% to the run time, even without violations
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

/**
 * Asserts that the page does not scroll sideways, and that every button is at least 44 px high and wide. The rule
 * does not apply to links within text, or to the parts of a drawing, whose size depends on the run.
 * @param {AppPage} app
 * @param {string} view
 */
export async function assertFitsPhone({ page }, view) {
  const problems = await page.evaluate(() => {
    const controls = (document.querySelector('dialog:modal') ?? document).querySelectorAll(
      'button, select, summary, a.btn, nav a, [role="option"], label:has([type="radio"])',
    )
    const exempt =
      '.link, .glossary-link, .visually-hidden *, [data-node], [data-message], .cluster-pill, .diagram-fold, .diagram-history, .diagram-later-events, [role="grid"] *'
    const small = [...controls].flatMap(control => {
      const { width, height } = control.getBoundingClientRect()
      if (!control.checkVisibility() || control.matches(exempt) || Math.min(width, height) > 43.5) return []
      return `${control.ariaLabel ?? control.textContent} (.${control.className}) is ${width.toFixed()}×${height.toFixed()}`
    })
    return document.documentElement.scrollWidth > innerWidth ? ['the page scrolls sideways', ...small] : small
  })
  assert.deepEqual(problems, [], `phone layout, ${view}`)
}

/**
 * Opens a dialog, checks it with axe, closes it, and waits for the focus to return to the page.
 * @param {AppPage} app
 * @param {string} name
 * @param {() => Promise<void>} open
 */
export async function assertDialogAccessible(app, name, open) {
  await open()
  await app.dialog.waitFor()
  await assertAccessible(app, name)
  await app.page.keyboard.press('Escape')
  await app.dialog.waitFor({ state: 'detached' })
  await app.page.waitForFunction(() => document.activeElement !== document.body)
}
