// Tests Markdown from end to end: the raftplay binary parses a scenario, and the page's renderer displays the trees.

import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { test } from 'node:test'
import { renderInline, renderMarkdown } from '../../static/js/components/markdown.js'
import { h } from '../../static/js/components/vdom.js'
import { binaryPath } from './journals.js'

/** @import { Child } from '../../static/js/components/vdom.js' */

/** Serializes elements like HTML. A `<` in text becomes `&lt;`, so text and elements can be told apart. @param {Child} child @returns {string} */
function serialize(child) {
  if (Array.isArray(child)) return child.map(serialize).join('')
  if (!child || typeof child !== 'object') return String(child || '').replaceAll('<', '&lt;')
  const attribute = child.props.href || child.props.start
  return `<${child.tag}${attribute ? ` ${attribute}` : ''}>${serialize(child.children)}</${child.tag}>`
}

/** Each case is a Markdown text and the elements that it should produce. */
const CASES = {
  emphasis: [
    'One *em*, _em_ and **strong**\non `code`.',
    '<p>One <em>em</em>, <em>em</em> and <strong>strong</strong> on <code>code</code>.</p>',
  ],
  'plain text': ['Two\nlines.\n', '<p>Two lines.</p>'],
  headings: ['## Heading\ntext', '<h3>Heading</h3><p>text</p>'],
  'code blocks': ['```\nset *x* 1\n\nget x\n```', '<pre><code>set *x* 1\n\nget x</code></pre>'],
  'underscores in names': [
    '`a` next_index_of and match_index_ too',
    '<p><code>a</code> next_index_of and match_index_ too</p>',
  ],
  links: [
    '[the *paper*](http://raft.github.io/raft.pdf)',
    '<p><a http://raft.github.io/raft.pdf>the <em>paper</em></a><span> (raft.github.io)</span></p>',
  ],
  'the real host of a misleading link': [
    '<https://raft.github.io@b.org/> [a](https://r\u0430ft.io) [b](mailto:c@d.org) [c](https://)',
    '<p><a https://raft.github.io@b.org/>https://raft.github.io@b.org/</a><span> (b.org)</span> ' +
      '<a https://r%D0%B0ft.io>a</a><span> (xn--rft-6cd.io)</span> <a mailto:c@d.org>b</a><span> (c@d.org)</span> c</p>',
  ],
  'nested lists': ['- a\n- b\n  more\n\n  3. c', '<ul><li>a</li><li>b more<ol 3><li>c</li></ol></li></ul>'],
  quotes: ['> a\\\n> b\n\n---', '<blockquote><p>a<br></br>b</p></blockquote><hr></hr>'],
  tables: [
    '| a |\n|---|\n| b |',
    '<table><thead><tr><th>a</th></tr></thead><tbody><tr><td>b</td></tr></tbody></table>',
  ],
  'HTML and script links': ['<b>x</b> <img src=x> [y](javascript:alert(1))', '<p>&lt;b>x&lt;/b> &lt;img src=x> y</p>'],
  images: ['![a](https://b.org/c.png)', '<p><a https://b.org/c.png>a</a><span> (b.org)</span></p>'],
  'names of object properties': ['constructor', '<p>constructor</p>'],
}
const DEEP_QUOTE = `${'>'.repeat(10_000)} a`

const texts = [...Object.values(CASES).map(([text]) => text), DEEP_QUOTE]
const source = `title: Markdown\nsections:\n${texts.map(text => `  - title: S\n    text: ${JSON.stringify(text)}\n    steps: [drain]\n`).join('')}`
const handout = execFileSync(binaryPath('raftplay'), ['export', '--format', 'html', '-'], {
  stdio: 'pipe',
  input: source,
  encoding: 'utf8',
  maxBuffer: 1 << 28,
})
const { scenario } = JSON.parse(/id="run">(.*?)<\/script>/s.exec(handout)?.[1] ?? '')

Object.entries(CASES).forEach(([name, [, want]], i) =>
  test(`the page renders ${name}`, () => {
    assert.equal(serialize(renderMarkdown(scenario.sections[i].text, scenario)), want)
  }),
)

test('hostile nesting produces a shallow tree', () => {
  const depth = serialize(renderMarkdown(DEEP_QUOTE, scenario)).split('<blockquote>').length - 1
  assert.ok(depth > 0 && depth <= 12, `the quotes are nested ${depth} deep`)
})

test('inline rendering joins blocks with spaces', () => {
  assert.equal(serialize(renderInline(CASES.headings[0], scenario)), 'Heading text')
  assert.equal(serialize(renderInline(CASES['nested lists'][0], scenario)), 'a b more c')
  assert.equal(serialize(renderInline(CASES['code blocks'][0], scenario)), '<code>set *x* 1\n\nget x</code>')
})

test('inline rendering keeps the rows and cells of a table apart', () => {
  const row = (/** @type {string[]} */ ...cells) => ({
    kind: 'row',
    children: cells.map(text => ({ kind: 'cell', children: [{ kind: 'text', text }] })),
  })
  const markdown = { x: [{ kind: 'table', children: [row('a', 'b'), row('1', '2')] }] }
  assert.equal(serialize(renderInline('x', { markdown })), 'a | b; 1 | 2')
})

test('glossary terms are linked in text, but not in code or link labels', () => {
  const mark = (/** @type {string} */ text) => [h('button', null, text)]
  assert.match(serialize(renderMarkdown(CASES.emphasis[0], scenario, mark)), /<em><button>em<.*<code>code</)
  assert.doesNotMatch(serialize(renderMarkdown(CASES.links[0], scenario, mark)), /button/)
})

test('the page refuses a script link even if the server sends it', () => {
  const link = { kind: 'link', url: 'javascript:alert(1)', children: [{ kind: 'text', text: 'a' }] }
  assert.equal(serialize(renderInline('x', { markdown: { x: [{ kind: 'paragraph', children: [link] }] } })), 'a')
})
