// What PlantUML and Mermaid say of the diagrams of every scenario, and of one whose words are full of their own signs.

import { execFileSync, spawnSync } from 'node:child_process'
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { after, test } from 'node:test'
import { fileURLToPath } from 'node:url'
import assert from 'node:assert/strict'
import { chromium } from 'playwright-core'
import { BINARY, BROWSER } from '../e2e/server.js'

const root = fileURLToPath(new URL('../..', import.meta.url))
/** Mermaid's own build in one file, without mind maps, architecture diagrams and formulas. */
const MERMAID = join(root, 'node_modules/@mermaid-js/tiny/dist/mermaid.tiny.js')
const HOSTILE = 'tests/diagrams/hostile.yaml'
const scenarios = [
  ...['scenarios/lessons', 'scenarios/examples', 'scenarios/reference', 'scenarios/bugs'].flatMap(folder =>
    readdirSync(join(root, folder))
      .filter(file => file.endsWith('.yaml'))
      .map(file => `${folder}/${file}`),
  ),
  HOSTILE,
]
const folder = mkdtempSync(join(tmpdir(), 'diagrams-'))
after(() => rmSync(folder, { recursive: true }))

/** @param {string} file @param {string} format */
const exported = (file, format) =>
  execFileSync(BINARY, ['export', '-format', format, file], { cwd: root, encoding: 'utf8', maxBuffer: 1 << 28 })

/** @param {string[]} options */
function plantUML(...options) {
  const { status, stdout, stderr, error } = spawnSync('plantuml', ['-charset', 'UTF-8', ...options], {
    encoding: 'utf8',
    env: { ...process.env, JAVA_TOOL_OPTIONS: '-XX:TieredStopAtLevel=1 -XX:+UseSerialGC' }, // it ends before optimising pays
  })
  if (error) throw error
  return { status, said: stdout + stderr }
}

/** What PlantUML has against these files, '' if nothing; it names file and line only when it draws. @param {string[]} files */
const mistakes = files =>
  plantUML('-checkonly', ...files).status === 0 ? '' : plantUML('-tsvg', '-o', folder, ...files).said

test('PlantUML reads the diagrams of every scenario', () => {
  assert.ok(scenarios.length > 30, `${scenarios.length} scenarios`)
  const files = scenarios.map(scenario => {
    const file = join(folder, `${basename(scenario, '.yaml')}.puml`)
    writeFileSync(file, exported(scenario, 'puml'))
    return file
  })
  assert.equal(mistakes(files), '')
})

test('a mistake in a diagram is noticed by PlantUML, with its file', () => {
  const file = join(folder, 'mistaken.puml')
  writeFileSync(file, exported('scenarios/lessons/first-election.yaml', 'puml').replace(/^N1 -> N2.*$/m, 'N1 ((( N2'))
  assert.match(mistakes([file]), /mistaken\.puml/)
})

/** @param {string} text  of an export @returns {string[]} its diagrams */
function diagrams(text) {
  const fenced = [...text.matchAll(/^```mermaid\n(.*?)^```$/gms)].map(found => found[1])
  return fenced.length ? fenced : [text]
}

/** What a line is, whoever it is about and whatever it says. @param {string} line */
const formOf = line => line.replace(/:.*/, ':').replace(/\bN\d+/g, 'N')

/**
 * Reads diagrams with Mermaid's own limits and strictest safety, and draws those that have a form of line which none before them
 * had: drawing takes ten times as long.
 * @param {Record<string, string[]>} all  by name
 * @returns {Promise<string[]>} what went wrong
 */
async function mermaid(all) {
  const browser = await chromium.launch(BROWSER)
  try {
    const page = await browser.newPage()
    await page.addScriptTag({ path: MERMAID })
    const drawn = new Set()
    const sources = Object.entries(all).map(([name, sources]) => ({
      name,
      sources: sources.map(source => {
        const fresh = source
          .split('\n')
          .map(formOf)
          .filter(form => !drawn.has(form))
        for (const form of fresh) drawn.add(form)
        return { source, draw: fresh.length > 0 || name === HOSTILE }
      }),
    }))
    return await page.evaluate(async named => {
      const { mermaid } = /** @type {any} */ (window)
      mermaid.initialize({ startOnLoad: false, securityLevel: 'strict' })
      /** @type {string[]} */
      const wrong = []
      for (const { name, sources } of named) {
        for (const [i, { source, draw }] of sources.entries()) {
          try {
            await mermaid.parse(source)
            if (!draw) continue
            const { svg } = await mermaid.render('diagram', source)
            const drawn = new DOMParser().parseFromString(svg, 'image/svg+xml')
            if (drawn.querySelector('script, img, [onerror], [onload], a[href^=javascript]'))
              wrong.push(`${name}, diagram ${i + 1}: markup got in`)
            if (svg.includes('Katex is not supported')) wrong.push(`${name}, diagram ${i + 1}: a formula got in`)
          } catch (error) {
            wrong.push(
              `${name}, diagram ${i + 1}: ${error instanceof Error ? error.message.split('\n').slice(0, 4).join(' / ') : error}`,
            )
          }
        }
      }
      return wrong
    }, sources)
  } finally {
    await browser.close()
  }
}

test('Mermaid reads the diagrams of every scenario, and draws every form of line', { timeout: 300_000 }, async () => {
  assert.deepEqual(
    await mermaid(Object.fromEntries(scenarios.map(scenario => [scenario, diagrams(exported(scenario, 'mermaid'))]))),
    [],
  )
})

test('a mistake in a diagram is noticed by Mermaid, with its scenario', async () => {
  const [first] = diagrams(exported('scenarios/lessons/first-election.yaml', 'mermaid'))
  const wrong = await mermaid({ mistaken: [`${first}\nN1 ((( N2`, 'sequenceDiagram\nA->>B: $$x$$'] })
  assert.match(wrong.join(), /mistaken, diagram 1: .*mistaken, diagram 2: a formula/)
})
