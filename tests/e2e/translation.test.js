// Tests that the page keeps working while a browser's translator rewrites its text.

import assert from 'node:assert/strict'
import { installFakeTranslator } from './fake-translator.js'
import { chromiumTest } from './harness.js'

/** @import { AppPage } from './app-page.js' */

/** @type {(app: AppPage) => Promise<void>} */
const closeDialog = async app => {
  await app.page.keyboard.press('Escape')
  await app.dialog.waitFor({ state: 'detached' })
}

/** @type {(app: AppPage) => Promise<void>} */
const continueLesson = async app => {
  await app.primaryButton.click()
  await app.waitForStep()
}

/** @type {(app: AppPage) => Promise<void>} */
const deliverAll = async app => {
  await app.button('Deliver all').click()
  await app.waitForPending()
}

/** A visit to a lesson, the playground and some dialogs. @type {[name: string, act: (app: AppPage) => Promise<unknown>][]} */
const STEPS = [
  ['start the lesson', continueLesson],
  ['continue the lesson', continueLesson],
  [
    'finish the run in the playground',
    async app => {
      await app.openInPlayground()
      // The compared text includes the diagram's announcements, which start only after its first drawing.
      await app.waitForDrawing()
      await app.skipAll()
    },
  ],
  ['bring N-2 up to date, so that it can win', deliverAll],
  ['time out a node', app => app.chooseNodeAction(2, 'Time out')],
  ['deliver the messages', deliverAll],
  ['send a command', app => app.sendCommand(2, 'set x 7')],
  ['inspect a node', app => app.inspectNode(2)],
  ['replicate the command', deliverAll],
  ['step back', app => app.button('Step back').click()],
  ['open Settings', app => app.openSettings()],
  ['search the settings', app => app.dialog.getByRole('searchbox').fill('vote')],
  ['clear the search', app => app.dialog.getByRole('searchbox').fill('')],
  ['close Settings', closeDialog],
  ['open the palette', app => app.page.keyboard.press('Control+k')],
  ['search the palette', app => app.dialog.getByRole('combobox').fill('crash')],
]

/**
 * Returns the page's texts in the form that a translation preserves, which is how often each character occurs.
 * @param {AppPage} app
 */
const countCharacters = app =>
  app.page.evaluate(() => {
    /** @type {Record<string, number>} */
    const counts = {}
    for (const character of document.body.textContent.replace(/[\s\u200b]/g, ''))
      counts[character] = (counts[character] ?? 0) + 1
    return counts
  })

/**
 * Renders every component again without changing anything, and returns the texts that were translated again as a result.
 * @param {AppPage} app
 */
const listRetranslatedTexts = app =>
  app.page.evaluate(async () => {
    const translated = /** @type {string[]} */ (Reflect.get(globalThis, 'translated'))
    const before = translated.length
    for (const element of document.querySelectorAll('*')) {
      Reflect.get(element, 'refresh')?.call(element)
      if (element.scrollHeight > element.clientHeight) element.dispatchEvent(new Event('scroll'))
    }
    await new Promise(next => requestAnimationFrame(() => requestAnimationFrame(next)))
    return translated.slice(before)
  })

/**
 * Returns the HTML of the elements in which a node name, a command or a variable was translated.
 * @param {AppPage} app
 */
const listTranslatedLiterals = app =>
  app.page
    .locator('body :not(svg, svg *)')
    .evaluateAll(elements =>
      elements
        .filter(({ childNodes }) =>
          [...childNodes].some(node => /^(N-\d|x ?= ?7|commitIndex)\u200b$/.test(node.nodeValue ?? '')),
        )
        .map(element => element.closest(':not(font)')?.outerHTML),
    )

for (const style of /** @type {const} */ (['wrap', 'edit']))
  chromiumTest(
    `a page whose text a translator ${style}s stays up to date and does not flicker`,
    async (openPage, { url }) => {
      const open = async () => {
        const app = await openPage({ reducedMotion: 'reduce' }, `${url}/#/scenario/first-election`)
        await app.waitForStep()
        return app
      }
      const [original, app] = [await open(), await open()]
      await app.page.evaluate(installFakeTranslator, style)
      for (const [name, act] of STEPS) {
        await Promise.all([act(original), act(app)])
        await app.eventually(async () => {
          assert.deepEqual(await listRetranslatedTexts(app), [], `${name}: unchanged text should keep its translation`)
          assert.deepEqual(
            await countCharacters(app),
            await countCharacters(original),
            `${name}: no text should be stale`,
          )
        })
        assert.deepEqual(await listTranslatedLiterals(app), [], `${name}: literals should not be translated`)
      }
      const translated = await app.page.evaluate(() => /** @type {string[]} */ (Reflect.get(globalThis, 'translated')))
      assert.ok(translated.includes('Deliver all'), 'ordinary text should be translated')
    },
  )
