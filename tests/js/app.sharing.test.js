import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  isLocalhost,
  embedUrl,
  iframeHtml,
  runUrl,
  sessionUrl,
  shortUrl,
} from '../../static/js/app/sharing/share-urls.js'
import {
  parseCaptions,
  formatRoute,
  parseEmbed,
  parseRoute,
  parseViewMode,
} from '../../static/js/app/navigation/route.js'
import { Sharing } from '../../static/js/app/sharing/sharing.js'

const ORIGIN = 'https://raft.example.org'

test('every route survives formatting and parsing', () => {
  for (const route of /** @type {import('../../static/js/app/navigation/route.js').Route[]} */ ([
    { page: 'session', session: 'abc', key: 'def' },
    { page: 'link', payload: '1aZ_-9' },
    { page: 'run', id: 'k7d2m4xaq5zt6wbn' },
    { page: 'scenario', name: 'commit-rule' },
    { page: 'learn' },
    { page: 'write' },
    { page: 'playground' },
    { page: 'home' },
  ]))
    assert.deepEqual(parseRoute(formatRoute(route)), route)
})

test('a malformed link is still parsed as a link, so that the server can report the error', () => {
  assert.deepEqual(parseRoute('#/r/'), { page: 'link', payload: '' })
  assert.deepEqual(parseRoute('#/r/1ab/cd'), { page: 'link', payload: '1ab/cd' })
  assert.deepEqual(parseRoute('#/k'), { page: 'run', id: '' })
  assert.deepEqual(parseRoute('#/s/only'), { page: 'home' })
  assert.deepEqual(parseRoute('#/scenario'), { page: 'learn' })
})

test('an embed URL contains the run or its id, the view, and the theme if one is set', () => {
  assert.equal(embedUrl(ORIGIN, { link: '1aZ' }), `${ORIGIN}/embed.html?view=diagram#1aZ`)
  assert.equal(
    embedUrl(ORIGIN, { run: 'k7d2' }, { theme: 'dark' }),
    `${ORIGIN}/embed.html?theme=dark&view=diagram#k/k7d2`,
  )
  for (const source of [{ link: '1aZ' }, { run: 'k7d2' }])
    assert.deepEqual(parseEmbed(new URL(embedUrl(ORIGIN, source, { theme: 'light' })).hash), source)
})

test('a URL can select the player or a view mode', () => {
  const link = runUrl(ORIGIN, '1aZ', true)
  assert.equal(link, `${ORIGIN}/#/r/1aZ?view=player`)
  assert.deepEqual(parseRoute(new URL(link).hash), { page: 'link', payload: '1aZ' })
  assert.equal(parseViewMode('#/r/1aZ?view=cluster'), 'cluster')
  assert.equal(parseViewMode(runUrl(ORIGIN, '1aZ')), undefined)
  assert.equal(parseViewMode('#/r/1aZ?view=nothing'), undefined)
  assert.equal(shortUrl(ORIGIN, 'k7d2', true), `${ORIGIN}/s/k7d2?view=player`)
  const embedOptions = /** @type {const} */ ({ theme: 'dark', viewMode: 'cluster', captions: 'off' })
  assert.equal(
    embedUrl(ORIGIN, { link: '1aZ' }, embedOptions),
    `${ORIGIN}/embed.html?theme=dark&view=cluster&captions=off#1aZ`,
  )
})

test('the iframe title is HTML-escaped', () => {
  const frame = iframeHtml(`${ORIGIN}/embed#1a`, '"><script>alert(1)</script>&', 400)
  assert.equal(
    frame,
    `<iframe src="${ORIGIN}/embed#1a" title="&#34;&#62;&#60;script&#62;alert(1)&#60;/script&#62;&#38;" width="800" height="400" style="border:0;max-width:100%" loading="lazy"></iframe>`,
  )
})

/**
 * Creates a Sharing for event 7 of branch 2, and records its requests to the server.
 * @param {(short: boolean) => Promise<import('../../static/js/net/wire.js').ShareLink>} respond
 */
function createSharing(respond, bases = { page: ORIGIN, share: ORIGIN }) {
  /** @type {unknown[]} */
  const requests = []
  const shared = {
    session: 's1',
    key: 'acting',
    viewKey: 'watching',
    branch: 2,
    comparedBranch: 0,
    heading: null,
    cursor: 7,
    scenario: null,
    viewMode: /** @type {const} */ ('both'),
    captions: /** @type {const} */ ('full'),
  }
  const sharing = new Sharing(shared, { start: 3, end: 20 }, bases, (session, key, options) => {
    requests.push({ session, key, ...options })
    return respond(options.short)
  })
  return { sharing, asked: requests }
}

test('a link is created for the current position, and a short link only on request', async () => {
  const { sharing, asked: requests } = createSharing(async short => ({
    link: '1aZ',
    ...(short ? { run: 'k7d2' } : {}),
  }))
  assert.equal(sharing.text('link'), '')
  await sharing.createLink(false)
  assert.deepEqual(requests, [{ session: 's1', key: 'acting', branch: 2, cursor: 7, short: false }])
  assert.equal(sharing.text('link'), runUrl(ORIGIN, '1aZ'))
  assert.equal(sharing.text('short'), '')
  assert.match(sharing.text('embed'), /\/embed\.html\?view=diagram&#38;captions=full#1aZ"/)

  await sharing.createLink(true)
  assert.equal(sharing.text('short'), shortUrl(ORIGIN, 'k7d2'))
  assert.match(
    sharing.text('embed'),
    /\/embed\.html\?view=diagram&#38;captions=full#1aZ"/,
    'a short run’s embed should not depend on server storage',
  )
})

test('an embed inherits the page’s caption level unless the user changes it', async () => {
  const { sharing } = createSharing(async () => ({ link: '1aZ' }))
  await sharing.createLink(false)
  assert.equal(parseCaptions(new URL(sharing.embed).search), 'full')
  sharing.embedOptions.captions = 'off'
  assert.equal(parseCaptions(new URL(sharing.embed).search), 'off')
  assert.equal(parseCaptions('?captions=loud'), undefined)
})

test('a link opens at the start, the current event or the end', async () => {
  const { sharing, asked: requests } = createSharing(async () => ({ link: '1aZ' }))
  for (const opens of /** @type {const} */ (['start', 'here', 'end'])) {
    sharing.startPosition = opens
    await sharing.createLink(false)
  }
  assert.deepEqual(
    requests.map(options => /** @type {any} */ (options).cursor),
    [3, 7, 20],
  )
})

test('only a link to the current event has the panel and the selection', async () => {
  const { sharing, asked: requests } = createSharing(async () => ({ link: '1aZ' }))
  sharing.view = { viewMode: 'cluster', panel: 'inspector', selection: { kind: 'event', id: 7 } }
  for (const opens of /** @type {const} */ (['here', 'end'])) {
    sharing.startPosition = opens
    await sharing.createLink(false)
  }
  assert.deepEqual(
    requests.map(options => JSON.parse(/** @type {any} */ (options).view)),
    [sharing.view, { viewMode: 'cluster' }],
  )
})

test('a link with an outdated title is never offered', async () => {
  /** @type {((link: {link: string}) => void)[]} */
  const responders = []
  const { sharing } = createSharing(() => new Promise(respond => responders.push(respond)))
  const outdated = sharing.createLink(false)
  sharing.setHeading({ title: 'New' })
  const current = sharing.createLink(false)
  responders[1]({ link: 'new' })
  responders[0]({ link: 'old' })
  await Promise.all([current, outdated])
  assert.equal(sharing.payload, 'new')
})

test('an embed refers to a long run by its id once the run is stored', async () => {
  const { sharing } = createSharing(async short => ({
    link: `1${'a'.repeat(2000)}`,
    ...(short ? { run: 'k7d2' } : {}),
  }))
  await sharing.createLink(false)
  assert.match(sharing.text('embed'), /#1a+"/)
  await sharing.createLink(true)
  assert.match(sharing.text('embed'), /#k\/k7d2"/)
})

test('links to what a server stores never lead to the public URL', async () => {
  const [page, share] = ['http://127.0.0.1:8080/', 'https://example.edu/raft/']
  const link = `1${'a'.repeat(2000)}`
  const { sharing } = createSharing(async () => ({ link, run: 'k7d2' }), { page, share })
  await sharing.createLink(true)
  assert.equal(sharing.text('link'), `${share}#/r/${link}`)
  assert.equal(sharing.embed, `${share}embed.html?view=diagram&captions=full#${link}`)
  assert.equal(sharing.text('short'), `${page}s/k7d2`)
  assert.equal(sharing.text('watch'), `${page}#/s/s1/watching?branch=2`)
  assert.equal(sharing.text('act'), `${page}#/s/s1/acting?branch=2`)
  assert.deepEqual([sharing.isLocal('link'), sharing.isLocal('watch'), sharing.offersShortLink], [false, true, false])
})

test('live session links carry the read-only key or the edit key', () => {
  const { sharing } = createSharing(async () => ({ link: '1' }))
  assert.equal(sharing.text('watch'), sessionUrl(ORIGIN, 's1', 'watching', { branch: 2, comparedBranch: 0 }))
  assert.equal(sharing.text('act'), sessionUrl(ORIGIN, 's1', 'acting', { branch: 2, comparedBranch: 0 }))
})

test('a run that is too long for a link reports an error but can still get a short link', async () => {
  const { sharing } = createSharing(async short => {
    if (!short) throw new Error('the run is too long for a link')
    return { link: '1aZ', run: 'k7d2' }
  })
  await assert.rejects(sharing.createLink(false))
  assert.equal(sharing.error, 'the run is too long for a link')
  assert.equal(sharing.loading, '')
  await sharing.createLink(true)
  assert.equal(sharing.error, '')
  assert.equal(sharing.text('short'), shortUrl(ORIGIN, 'k7d2'))
})

test('an invalid embed height falls back to the default', () => {
  const { sharing } = createSharing(async () => ({ link: '1' }))
  for (const [typed, height] of /** @type {[string, number][]} */ ([
    ['420', 420],
    ['', 580],
    ['-3', 580],
    ['1e9', 580],
    ['400.6', 401],
  ])) {
    sharing.embedOptions.height = typed
    assert.equal(sharing.height, height)
  }
})

test('isLocalhost accepts only loopback host names', () => {
  for (const name of ['localhost', 'raft.localhost', '127.0.0.1', '127.1.2.3', '[::1]'])
    assert.ok(isLocalhost(name), name)
  for (const name of [
    'raft.example.org',
    'localhost.example.org',
    '192.168.1.5',
    '[2001:db8::1]',
    '127.0.0.1.example.org',
  ])
    assert.ok(!isLocalhost(name), name)
})
