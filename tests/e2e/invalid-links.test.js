// Tests share links that are truncated, corrupted, malicious or from another release.

import assert from 'node:assert/strict'
import { assertAccessible } from './axe.js'
import { chromiumTest } from './harness.js'
import { encodeField, encodePayload } from './payload.js'
import { ON_SITE } from './server.js'

const INVALID_PAYLOADS = [
  { name: 'empty', payload: '', message: /empty|incomplete/ },
  { name: 'not a link', payload: 'nonsense', message: /unknown link format/i },
  { name: 'markup', payload: '<img src=x onerror=alert(1)>', message: /invalid link/i },
  { name: 'not a run', payload: encodePayload([]), message: /not contain a valid run/ },
  {
    name: 'too large when decompressed',
    payload: encodePayload([Buffer.alloc(50 << 20, ' ')]),
    message: /too large when decompressed/,
  },
  {
    name: 'unknown behavior version',
    payload: encodePayload([encodeField(1, '99'), encodeField(2, encodeField(2, 'magic'))]), // turns on an unknown rule
    message: /behavior version 99/,
  },
]

chromiumTest(
  'an invalid link shows an error, opens no run, and stays in the address bar',
  async (openPage, server) => {
    const app = await openPage()
    await app.elect(1)
    const link = await app.share()
    const [, validPayload] = link.split('#/r/')
    const middle = validPayload.length >> 1
    const altered =
      validPayload.slice(0, middle) + (validPayload[middle] === 'A' ? 'B' : 'A') + validPayload.slice(middle + 1)
    const cases = [
      { name: 'truncated', payload: validPayload.slice(0, -9), message: /incomplete/ },
      { name: 'altered', payload: altered, message: /corrupted/ },
      { name: 'newer release', payload: `4${validPayload.slice(1)}`, message: /unsupported version/ },
      ...INVALID_PAYLOADS,
    ]

    const other = await openPage({}, `${server.url}/#/learn`)
    for (const { name, payload, message } of cases) {
      const hash = `#/r/${payload}`
      await other.page.evaluate(to => {
        location.hash = to
      }, hash)
      await other.waitForText('Could not open this link')
      const alertText = await other.page.getByRole('main').getByRole('alert').innerText()
      assert.match(alertText, message, name)
      assert.equal(await other.diagram.count(), 0, name)
      assert.equal(decodeURIComponent(new URL(other.page.url()).hash), hash, name)
      await assertAccessible(other, `invalid link: ${name}`)
    }
    await other.page.evaluate(to => {
      location.hash = to
    }, `#/k/aaaaaaaaaaaaaaaa`)
    if (ON_SITE) await other.waitForText('This copy of Raftplay runs in your browser, without a server.')
    else
      await other.page
        .getByRole('main')
        .getByRole('alert')
        .getByText(/short link not found/i)
        .waitFor()

    await other.page.evaluate(to => {
      location.hash = to
    }, `#/r/${validPayload}`)
    await other.waitForRole(1, 'leader', 1)
  },
  { expected: /the server responded with a status of 4\d\d/ },
)
