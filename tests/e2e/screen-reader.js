// Imitates what a screen reader does with live regions.

import assert from 'node:assert/strict'

/** @import { AppPage } from './app-page.js' */

/**
 * Starts recording the text that is added to live regions, and each focused heading with its description.
 * @param {Pick<AppPage, 'page'>} app
 * @returns {Promise<() => Promise<string[]>>} A function that returns the announcements so far.
 */
export async function recordAnnouncements({ page }) {
  await page.evaluate(() => {
    /** @type {string[]} */
    const announcements = []
    Object.assign(window, { announcements })
    document.addEventListener('focusin', ({ target }) => {
      if (!(target instanceof HTMLHeadingElement)) return
      const ids = target.getAttribute('aria-describedby')?.split(' ') ?? []
      const description = ids.map(id => document.getElementById(id)?.textContent ?? '').join(' ')
      announcements.push(`Heading: ${target.textContent} ${description}`)
    })
    new MutationObserver(records => {
      for (const { target, addedNodes, type } of records) {
        const parent = target instanceof Element ? target : target.parentElement
        const region = parent?.closest('[aria-live], [role="status"], [role="alert"]')
        if (!region || region.getAttribute('aria-live') === 'off') continue
        // A screen reader reads all of an atomic region, and only the changed nodes of any other.
        const changed = region.ariaAtomic === 'true' ? [region] : type === 'childList' ? addedNodes : [target]
        for (const node of changed) announcements.push(node.textContent ?? '')
      }
    }).observe(document.body, { subtree: true, childList: true, characterData: true })
  })
  return () => page.evaluate(() => /** @type {any} */ (window).announcements)
}

/** @param {AppPage} app @param {() => Promise<string[]>} announcements @param {RegExp} pattern */
export const waitForAnnouncement = (app, announcements, pattern) =>
  app.eventually(async () => assert.match((await announcements()).join('\n'), pattern))

/**
 * Removes each announcement as soon as it is made, so that a test cannot mistake it for the text on screen. It runs in
 * the page, before the page's own scripts.
 */
export function discardAnnouncements() {
  const observer = new MutationObserver(discard)
  function discard() {
    const region = document.getElementById('announcements')
    region?.replaceChildren()
    observer.observe(region ?? document.body ?? document, { childList: true })
  }
  document.addEventListener('DOMContentLoaded', discard)
}

/**
 * Returns the live regions whose text is spread over several elements, which Orca would read in an arbitrary order.
 * It runs in the page.
 * @returns {string[]} The fragments of each such region.
 */
export function findFragmentedLiveRegions() {
  const liveSelector = '[aria-live], [role="status"], [role="alert"]'
  // Each paragraph of these regions is a message of its own.
  const messageSelector = ':is(rp-toasts, .simulator-notice, #announcements) p'

  /** Chromium exposes the text of these elements as part of their parent. @param {Element} element */
  const isMerged = element => element.matches('span, b') && getComputedStyle(element).display === 'inline'

  /** @type {Map<Element, Set<Element>>} */
  const fragmentsByMessage = new Map()
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT)
  while (walker.nextNode()) {
    let fragment = /** @type {Element} */ (walker.currentNode.parentElement)
    const region = fragment.closest(liveSelector)
    if (!region || region.ariaLive === 'off' || !walker.currentNode.nodeValue?.trim()) continue
    // The label of a control makes sense before or after the message.
    if (fragment.closest('[aria-hidden="true"], button, a')) continue

    while (fragment !== region && isMerged(fragment)) fragment = fragment.parentElement ?? region
    const message = fragment.closest(messageSelector) ?? region
    fragmentsByMessage.set(message, (fragmentsByMessage.get(message) ?? new Set()).add(fragment))
  }

  const fragmented = [...fragmentsByMessage.values()].filter(({ size }) => size > 1)
  return fragmented.map(fragments => [...fragments].map(({ textContent }) => textContent).join(' | '))
}
