// Links that are not what they should be: cut, altered, foreign or hostile.

import assert from 'node:assert/strict'
import { deflateSync } from 'node:zlib'
import { isAccessible } from './axe.js'
import { journey } from './site.js'

/** A payload of any text, with or without a run in it. @param {string|Buffer} text */
const packed = text => `1${deflateSync(text).toString('base64url')}`

/** @param {object} more */
const run = more =>
  packed(JSON.stringify({ engine: '1', config: {}, actions: [], at: 0, hash: 'AAAAAAAAAAAAAAAA', ...more }))

const HOSTILE = [
  { name: 'empty', payload: '', says: /empty|incomplete/ },
  { name: 'not a link', payload: 'nonsense', says: /unknown link format/i },
  { name: 'markup', payload: '<img src=x onerror=alert(1)>', says: /invalid link/i },
  { name: 'not a run', payload: packed('{}'), says: /not contain a valid run/ },
  { name: 'deep', payload: packed('['.repeat(100_000)), says: /not contain a valid run/ },
  { name: 'huge when unpacked', payload: packed(Buffer.alloc(50 << 20, ' ')), says: /too large when decompressed/ },
  {
    name: 'of another engine',
    payload: run({ engine: '99', config: { rules: { magic: true } } }),
    says: /behavior version 99/,
  },
]

journey(
  'a link that is cut, altered, foreign or hostile says so, opens nothing, and keeps its address',
  async (visit, site) => {
    const play = await visit()
    await play.elect(1)
    const link = await play.share()
    const [, whole] = link.split('#/r/')
    const middle = whole.length >> 1
    const altered = whole.slice(0, middle) + (whole[middle] === 'A' ? 'B' : 'A') + whole.slice(middle + 1)
    const { engine } = await (await fetch(`${site.url}/api/vocabulary`)).json()
    const bad = [
      { name: 'cut', payload: whole.slice(0, -9), says: /incomplete/ },
      { name: 'altered', payload: altered, says: /corrupted/ },
      { name: 'of wrong types', payload: run({ engine, actions: 'all' }), says: /not contain a valid run/ },
      ...HOSTILE,
    ]

    const other = await visit({}, `${site.url}/#/gallery`)
    for (const { name, payload, says } of bad) {
      const hash = `#/r/${payload}`
      await other.page.evaluate(to => {
        location.hash = to
      }, hash)
      await other.says('This link cannot be opened')
      const words = await other.page.getByRole('main').getByRole('alert').innerText()
      assert.match(words, says, name)
      assert.equal(await other.diagram.count(), 0, name)
      assert.equal(decodeURIComponent(new URL(other.page.url()).hash), hash, name)
      await isAccessible(other, `a link that is ${name}`)
    }
    await other.page.evaluate(to => {
      location.hash = to
    }, `#/k/aaaaaaaaaaaaaaaa`)
    await other.page
      .getByRole('main')
      .getByRole('alert')
      .getByText(/no run is kept here/i)
      .waitFor()

    await other.page.evaluate(to => {
      location.hash = to
    }, `#/r/${whole}`)
    await other.becomes(1, 'leader', 1)
  },
  { expected: /the server responded with a status of 4\d\d/ },
)
