import assert from 'node:assert/strict'
import { readFileSync, readdirSync } from 'node:fs'
import { dirname, join, normalize } from 'node:path'
import { fileURLToPath } from 'node:url'
import { test } from 'node:test'

const ROOT = fileURLToPath(new URL('../../static/', import.meta.url))

/** @param {string} file */
const read = file => readFileSync(join(ROOT, file), 'utf8')

const PAGES = [
  { name: 'index.html', main: 'js/main.js' },
  { name: 'embed.html', main: 'js/embed.js' },
].map(page => ({ ...page, text: read(page.name) }))
const files = readdirSync(ROOT, { recursive: true, encoding: 'utf8' }).map(file => file.replaceAll('\\', '/'))
const modules = files.filter(file => file.startsWith('js/') && file.endsWith('.js')).sort()
const sheets = files.filter(file => file.endsWith('.css')).sort()

/**
 * Returns a module and all of its transitive static imports.
 * @param {string} file
 * @param {Set<string>} [found]
 * @returns {Set<string>}
 */
function staticImports(file, found = new Set()) {
  if (found.has(file)) return found
  found.add(file)
  for (const [, path] of read(file).matchAll(/^(?:import|(?:import|export) [^;'"]*?\bfrom) '(\.[^']+)'/gm)) {
    staticImports(normalize(join(dirname(file), path)), found)
  }
  return found
}

/** @param {string} text @param {RegExp} link @returns {string[]} */
const captureAll = (text, link) => [...text.matchAll(link)].map(found => found[1])

for (const { name, main, text } of PAGES) {
  test(`${name} loads exactly one entry module`, () => {
    assert.deepEqual(captureAll(text, /<script type="module" src="([^"]+)">/g), [main])
    assert.doesNotMatch(text, /modulepreload/, 'only the bundler should add modulepreload links')
  })

  test(`${name} has no inline code or styles and no external resources`, () => {
    // The policy allows the script of the loading hint by its hash, which a test of web/assets checks.
    const withoutHintScript = text.replace(/(loading-hint">.*?<\/p>)<script>[^<]*<\/script>/, '$1')
    assert.doesNotMatch(withoutHintScript, /<style|\sstyle=|\son\w+=|<script(?![^>]*\ssrc=)/)
    assert.doesNotMatch(text, /(src|href)="https?:/)
  })
}

/** The style sheets of embeds that the main page does not use. */
const EMBED_SHEETS = ['css/recorded-run.css', 'css/embed.css']
/** The style sheets that only handouts use. */
const HANDOUT_SHEETS = ['css/handout.css', 'css/print.css']

test('index.html links every shared style sheet, and embed.html adds only its own', () => {
  const [page, embed] = PAGES.map(({ text }) => captureAll(text, /<link rel="stylesheet" href="([^"]+)"/g))
  assert.deepEqual(
    page.toSorted(),
    sheets.filter(sheet => !EMBED_SHEETS.includes(sheet) && !HANDOUT_SHEETS.includes(sheet)),
  )
  assert.deepEqual(
    embed.filter(sheet => !page.includes(sheet)),
    EMBED_SHEETS,
  )
})

test('a handout uses the page’s style sheets plus those for recordings and printing', () => {
  const [page] = PAGES.map(({ text }) => captureAll(text, /<link rel="stylesheet" href="([^"]+)"/g))
  const imported = captureAll(read('css/handout.css'), /^@import '\.\/([^']+)'/gm).map(sheet => `css/${sheet}`)
  assert.ok(imported.length > 10)
  assert.deepEqual(
    imported.filter(sheet => !page.includes(sheet)),
    ['css/recorded-run.css', 'css/print.css'],
  )
})

test('every disabled style sheet belongs to a lazily loaded chunk', () => {
  const lazySheets = [
    ...PAGES[0].text.matchAll(/<link rel="stylesheet" href="css\/([^"]+)\.css" class="([^"]+)" disabled>/g),
  ]
  assert.ok(lazySheets.length > 4)
  const chunks = lazySheets.flatMap(([, , classes]) => classes.split(' '))
  assert.ok(chunks.every(name => modules.includes(`js/chunks/${name.replace(/-chunk$/, '.js')}`)))
  assert.equal(PAGES[0].text.match(/disabled/g)?.length, lazySheets.length)
})

test('an embed does not import session, dialog, menu, export or editor code', () => {
  const modules = [...staticImports('js/embed.js')]
  const branches = 'js/app/session/branches.js' // A recording has branches too.
  assert.deepEqual(
    modules.filter(module => module !== branches && /net\/live|session|dialog|menu|export|editor/.test(module)),
    [],
  )
})

test('custom elements are defined after module constants, because they may be upgraded immediately', () => {
  for (const file of modules)
    assert.doesNotMatch(read(file), /^(customElements\.)?define\([^]*^(export )?(const|let) /m, file)
})

test('the main bundle excludes the catalog, the model checker, the editor and classes', () => {
  const modules = [...staticImports('js/main.js')]
  assert.ok(modules.includes('js/diagram/diagram.js'))
  assert.deepEqual(
    modules.filter(module => /catalog|search\/|editor\/|class\//.test(module)),
    [],
  )
})

test('modules and style sheets comply with a strict Content Security Policy', () => {
  for (const file of [...modules, ...sheets]) {
    assert.doesNotMatch(
      read(file),
      /innerHTML|insertAdjacentHTML|document\.write|\beval\(|new Function|setAttribute\('style'/,
      file,
    )
    assert.doesNotMatch(read(file), /(src|href)="https?:|url\(|from 'https?:/, file)
    // Browsers fetch @import rules sequentially. The handout's style sheet is exempt because it is always bundled.
    if (file.endsWith('.css') && file !== 'css/handout.css') assert.doesNotMatch(read(file), /@import/, file)
  }
})

/** @param {string} file @returns {Map<string, string>} */
function readColors(file) {
  return new Map([...read(file).matchAll(/(--[\w-]+):\s*(#[0-9a-f]{6});/g)].map(found => [found[1], found[2]]))
}

/** Returns a color's relative luminance as defined by WCAG. @param {string} hex */
function luminance(hex) {
  const [r, g, b] = [1, 3, 5]
    .map(at => parseInt(hex.slice(at, at + 2), 16) / 255)
    .map(c => (c <= 0.04045 ? c / 12.92 : ((c + 0.055) / 1.055) ** 2.4))
  return 0.2126 * r + 0.7152 * g + 0.0722 * b
}

/** @param {string} a @param {string} b */
function contrast(a, b) {
  const [low, high] = [luminance(a), luminance(b)].sort((x, y) => x - y)
  return (high + 0.05) / (low + 0.05)
}

const TERMS = Array.from({ length: 9 }, (_, i) => `--term-${i}`)
const TEXTS = ['--text', '--muted', '--accent', '--success', '--warn', '--vote', '--append', '--client', ...TERMS]
const BACKGROUNDS = ['--bg', '--panel', '--surface', '--surface-subtle', '--pending-bg']
const PAIRS = [
  ...TEXTS.flatMap(text => BACKGROUNDS.map(ground => [text, ground])),
  ...TERMS.map(term => ['--on-term', term]),
  ['--on-accent', '--accent'],
  ['--text', '--accent-soft'],
  ['--accent', '--accent-soft'],
  ['--text', '--partition'],
  ['--warn', '--warn-soft'],
  ['--text', '--warn-soft'],
  ['--panel', '--success'],
]

for (const theme of ['light', 'dark']) {
  test(`text has a contrast ratio of at least 4.5 in the ${theme} theme`, () => {
    const values = theme === 'light' ? readColors('css/tokens.css') : readColors('css/dark.css')
    assert.deepEqual(
      [...values.keys()].sort(),
      [...readColors('css/tokens.css').keys()].sort(),
      'both themes should define the same colors',
    )
    const weak = PAIRS.filter(([text, ground]) => contrast(values.get(text) ?? '', values.get(ground) ?? '') < 4.5)
    assert.deepEqual(
      weak.map(
        ([text, ground]) =>
          `${text} on ${ground}: ${contrast(values.get(text) ?? '', values.get(ground) ?? '').toFixed(2)}`,
      ),
      [],
    )
  })
}
