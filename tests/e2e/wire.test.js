// What goes over the wire, headers and all, in both directions, until a run stands and after it.

import assert from 'node:assert/strict'
import { after } from 'node:test'
import { begun, journey } from './site.js'
import { serve } from './server.js'
import { Wire } from './wire.js'

/** @typedef {import('playwright-core').Page} Page */

/** Answers to any port of 127.0.0.1. */
const site = await serve('-host', '127.0.0.1:*')
after(() => site.stop())

/** @param {(address: string, wire: Wire) => Promise<void>} walk */
async function counted(walk) {
  const wire = new Wire(Number(new URL(site.url).port))
  try {
    await walk(await wire.open(), wire)
  } finally {
    await wire.close()
  }
}

/**
 * @param {{requests: string[], bytes: number}} wire
 * @param {{requests: number, bytes: number}} most
 * @param {string} when
 */
function atMost({ requests, bytes }, most, when) {
  const words = `${when}: ${bytes} bytes, ${requests.length} requests:\n${requests.join('\n')}`
  assert.ok(requests.length > 3 && bytes > 10_000, `${words}\nThe wrong wire was looked at.`)
  assert.ok(requests.length <= most.requests && bytes <= most.bytes, words)
}

/** A page whose time can be made to pass. @param {Page} page */
const timed = page => page.clock.install()

/** Lets ten seconds pass in the page, and what it then asks for arrive. @param {Page} page */
async function idle(page) {
  await page.clock.fastForward(10_000)
  await page.waitForLoadState('networkidle')
}

/** The limit for the first load of the main page, including headers and the session's first events. */
const FIRST_LOAD = { requests: 20, bytes: 200_000 }

journey('the first page load takes at most 20 requests and 200 KB, even after ten seconds', visit =>
  counted(async (address, wire) => {
    const play = await visit({}, `${address}/#/new?view=both`, timed)
    await play.becomes(1, 'follower', 0)
    await idle(play.page)
    assert.ok(
      wire.requests.some(path => path.endsWith('/live')),
      'the page should have connected to its session',
    )
    atMost(wire, FIRST_LOAD, 'after ten seconds')
  }),
)

journey('a click works as soon as the diagram stands, and asks for no file', visit =>
  counted(async (address, wire) => {
    const play = await visit({}, `${address}/#/new`)
    await play.becomes(1, 'follower', 0)
    const assets = () => wire.requests.filter(path => path.startsWith('/v/'))
    const loaded = assets()
    await play.choose(1, 'Time out')
    await play.handle('vote request from N-1 to N-2, waiting').waitFor()
    assert.deepEqual(assets(), loaded)
    atMost(wire, FIRST_LOAD, 'after the first click')
  }),
)

journey('a second visit asks for the document and the run, and for no file again', visit =>
  counted(async (address, wire) => {
    const play = await visit({}, `${address}/#/new`)
    await play.becomes(1, 'follower', 0)
    await play.page.waitForLoadState('networkidle')
    const { bytes, requests } = { bytes: wire.bytes, requests: wire.requests.length }
    await play.page.goto(`${address}/?again#/new`)
    await play.becomes(1, 'follower', 0)
    assert.deepEqual(
      wire.requests.slice(requests).filter(path => path.startsWith('/v/')),
      [],
    )
    assert.ok(wire.bytes - bytes < 15_000, `${wire.bytes - bytes} bytes`)
  }),
)

journey('an embed: 10 requests and 80 KB until the run stands, and nothing after it', visit =>
  counted(async (address, wire) => {
    const outer = await visit({}, `${site.url}/#/new`)
    await outer.elect(1)
    const src = /src="([^"]+)"/.exec(await outer.share('Embed'))?.[1] ?? ''
    const play = await visit({}, src.replace(site.url, address), timed)
    await play.becomes(1, 'leader', 1)
    await play.page.waitForLoadState('networkidle')
    atMost(wire, { requests: 10, bytes: 80_000 }, 'until the run stands')
    const { bytes } = wire
    await idle(play.page)
    assert.equal(wire.bytes, bytes, 'an embed asks for nothing more')
  }),
)

journey(
  'on a slow line, a panel that is opened before its code has come is the same as when it is opened after',
  async (visit, own) => {
    const address = await begun(own, { scenario: 'first-election' })
    for (const name of ['Table', 'Rules', 'Search']) {
      let letThrough = () => {}
      const held = new Promise(resolve => (letThrough = () => resolve(null)))
      const play = await visit({ viewport: { width: 390, height: 844 } }, address, async page => {
        await page.route(/\/v\/tools-.*\.js/, route => held.then(() => route.continue()))
      })
      const panel = play.page.getByRole('tabpanel', { name })
      const shown = async () => {
        await panel.locator('h2.unseen + :not(:empty)').waitFor()
        return panel.ariaSnapshot()
      }
      await play.becomes(1, 'follower', 0)
      await play.openPanel(name)
      await panel.locator(':not(:defined)').waitFor({ state: 'attached' })
      letThrough()
      const early = await shown()
      await play.button('Close the panel').click()
      await play.openPanel(name)
      assert.equal(early, await shown())
    }
  },
)
