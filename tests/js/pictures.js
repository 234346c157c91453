// Helpers for testing exported images: running the raftplay binary, parsing SVG strictly and checking text for
// overlaps.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { Journal } from '../../static/js/model/journal/journal.js'
import { binaryPath } from './journals.js'
import { estimateTextWidth } from '../../static/js/export/text-width.js'

/**
 * @typedef {{name: string, attributes: Record<string, string>, text: string, ancestors: Element[], at: {x: number, y: number, scale: number}}} Element
 */

export const root = fileURLToPath(new URL('../..', import.meta.url))
/** @param {...string} args  The command-line arguments for raftplay. @returns {string} */
export const runRaftplay = (...args) =>
  execFileSync(binaryPath('raftplay'), args, { cwd: root, encoding: 'utf8', stdio: 'pipe', maxBuffer: 1 << 28 })

/** @param {string} scenario @param {number} [run] */
export function loadScenarioRun(scenario, run = 1) {
  const { config, events } = JSON.parse(runRaftplay('export', '--format', 'json', '--run', String(run), scenario))
  const journal = new Journal(config.nodes ?? 3)
  journal.append(events)
  return { config, journal }
}

const XML_ENTITIES = /** @type {Record<string, string>} */ ({
  '&amp;': '&',
  '&lt;': '<',
  '&gt;': '>',
  '&quot;': '"',
  '&#39;': "'",
})
/** @param {string} text */
const unescapeXml = text => text.replace(/&(amp|lt|gt|quot|#39);/g, entity => XML_ENTITIES[entity])

/**
 * Parses an SVG document into a flat list of elements, accepting only a strict subset of XML.
 * @param {string} svg
 * @returns {Element[]}
 */
function parseSvg(svg) {
  /** @type {Element[]} */
  const elements = []
  /** @type {Element[]} */
  const open = []
  for (const [whole, tag, text] of svg.trimEnd().matchAll(/<([^<>]*)>|([^<>]+)/g)) {
    if (text !== undefined) {
      assert.doesNotMatch(text, /&(?!(amp|lt|gt|quot|#39);)/, text)
      if (text.trim()) open[open.length - 1].text += unescapeXml(text)
      continue
    }
    if (tag.startsWith('/')) {
      assert.equal(open.pop()?.name, tag.slice(1), whole)
      continue
    }
    const match = /^(\w+)((?: [\w-]+="[^"<]*")*)(\/?)$/.exec(tag)
    assert.ok(match, whole)
    const attributes = Object.fromEntries(
      [...match[2].matchAll(/ ([\w-]+)="([^"]*)"/g)].map(([, key, value]) => [key, unescapeXml(value)]),
    )
    const outer = open[open.length - 1]?.at ?? { x: 0, y: 0, scale: 1 }
    const [, x = '0', y = '0', scale = '1'] =
      /^translate\(([-\d.]+) ([-\d.]+)\)(?: scale\(([\d.]+)\))?$/.exec(attributes.transform ?? '') ?? []
    const at = {
      x: outer.x + Number(x) * outer.scale,
      y: outer.y + Number(y) * outer.scale,
      scale: outer.scale * Number(scale),
    }
    const element = { name: match[1], attributes, text: '', ancestors: [...open], at }
    elements.push(element)
    if (!match[3]) open.push(element)
  }
  assert.deepEqual(open, [])
  return elements
}

const ALLOWED_ELEMENTS = ['svg', 'title', 'desc', 'g', 'rect', 'path', 'circle', 'text']
const ALLOWED_ATTRIBUTES = [
  'xmlns',
  'width',
  'height',
  'viewBox',
  'role',
  'font-family',
  'transform',
  'x',
  'y',
  'cx',
  'cy',
  'r',
  'rx',
  'd',
  'fill',
  'fill-opacity',
  'stroke',
  'stroke-width',
  'stroke-opacity',
  'stroke-dasharray',
  'stroke-linecap',
  'stroke-linejoin',
  'pathLength',
  'font-size',
  'font-weight',
  'text-anchor',
]

/**
 * @param {string} svg
 * @returns {Element[]}
 */
export function parseAndValidate(svg) {
  const elements = parseSvg(svg)
  for (const { name, attributes } of elements) {
    assert.ok(ALLOWED_ELEMENTS.includes(name), name)
    for (const key in attributes) assert.ok(ALLOWED_ATTRIBUTES.includes(key), `${name} ${key}`)
    for (const key of ['fill', 'stroke']) assert.match(attributes[key] ?? 'none', /^(none|#[0-9a-f]{6})$/)
    for (const key of ['x', 'y', 'cx', 'cy', 'width', 'height'])
      assert.match(attributes[key] ?? '0', /^-?\d+(\.\d+)?$/, `${name} ${key}`)
    assert.doesNotMatch(attributes.d ?? '', /NaN|undefined/)
  }
  return elements
}

/** Returns an upper bound on the bounding box of each text element. @param {Element[]} elements */
export function textBoxes(elements) {
  return elements
    .filter(e => e.name === 'text')
    .map(({ text, attributes, at }) => {
      const size = Number(attributes['font-size']) * at.scale
      const width = estimateTextWidth(text, size, Number(attributes['font-weight'] ?? 400))
      const before =
        attributes['text-anchor'] === 'middle' ? width / 2 : attributes['text-anchor'] === 'end' ? width : 0
      return {
        text,
        x: at.x + Number(attributes.x ?? 0) * at.scale - before,
        width,
        y: at.y + Number(attributes.y ?? 0) * at.scale - 0.7 * size,
        height: 0.8 * size,
      }
    })
}

/** @param {Element[]} elements @param {string} label */
export function assertNoOverlaps(elements, label) {
  const { width, height } = elements[0].attributes
  const sorted = textBoxes(elements).sort((a, b) => a.y - b.y)
  sorted.forEach((a, i) => {
    assert.ok(a.x >= -0.5 && a.x + a.width <= Number(width) + 0.5, `${label}: "${a.text}" is clipped`)
    assert.ok(a.y + a.height <= Number(height), `${label}: "${a.text}" is below the image`)
    for (let k = i + 1; k < sorted.length && sorted[k].y < a.y + a.height; k++) {
      const b = sorted[k]
      assert.ok(
        a.x >= b.x + b.width || b.x >= a.x + a.width,
        `${label}: "${a.text}" and "${b.text}" overlap at ${Math.round(a.x)} ${Math.round(a.y)}`,
      )
    }
  })
}
