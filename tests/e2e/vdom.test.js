// Tests the virtual DOM in a browser, because only a browser has focus and scroll positions.

import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { installFakeTranslator } from './fake-translator.js'
import { crossBrowserTest } from './harness.js'

/** Returns a data URL of a module and its imports. @param {URL} file @returns {string} */
function toDataUrl(file) {
  const source = readFileSync(file, 'utf8').replace(
    / from '(.+)'$/gm,
    (_, path) => ` from "${toDataUrl(new URL(path, file))}"`,
  )
  return `data:text/javascript,${encodeURIComponent(source)}`
}

crossBrowserTest('a keyed element keeps its focus and scroll position however its siblings change', async openPage => {
  const { page } = await openPage()
  await page.goto('about:blank')
  const failures = await page.evaluate(
    async url => {
      /** @type {typeof import('../../static/js/components/vdom.js')} */
      const { h, patch } = await import(url)
      // Each letter is a child. A and B are keyed, p is an unkeyed element and t is text.
      /** @type {(letters: string) => string[]} */
      const arrange = letters => [
        '',
        ...[...letters].flatMap(first => arrange(letters.replace(first, '')).map(rest => first + rest)),
      ]
      const lists = arrange('ABpt').filter(list => list.includes('A'))
      const style = { height: '20px', overflow: 'auto' }
      /** @param {string} name */
      const render = name => {
        if (name === 't') return name
        if (name === 'p') return h('p', null, name)
        return h('div', { key: name, id: name, style }, h('button', { style: { height: '99px' } }, name))
      }
      const failures = []
      for (const before of lists)
        for (const after of lists)
          for (const focused of before.includes('B') && after.includes('B') ? [true] : [true, false]) {
            const parent = document.body.appendChild(document.createElement('div'))
            patch(parent, [...before].map(render))
            const element = /** @type {HTMLElement} */ (parent.querySelector('#A'))
            if (focused) element.querySelector('button')?.focus()
            element.scrollTop = 30
            patch(parent, [...after].map(render))
            const keptState = element.scrollTop === 30 && element.contains(document.activeElement) === focused
            if (parent.textContent !== after || !keptState) failures.push(`${before} to ${after}, focused: ${focused}`)
            parent.remove()
          }
      return failures
    },
    toDataUrl(new URL('../../static/js/components/vdom.js', import.meta.url)),
  )
  assert.deepEqual(failures.slice(0, 5), [])
})

crossBrowserTest('patching SVG shapes gives the same elements as creating them', async openPage => {
  const { page } = await openPage()
  await page.goto('about:blank')
  const failures = await page.evaluate(
    async url => {
      /** @type {typeof import('../../static/js/diagram/elements.js')} */
      const { createShape, patchShapes, svg } = await import(url)
      /** @template T @param {import('../../static/js/diagram/draw-shapes.js').ElementFactory<T>} make */
      const draw = make => [
        [],
        ['text', make('rect', { x: 1, fill: '--warn' })],
        [make('rect', { x: 2 }), make('rect', { y: 1 }), make('text', {}, 'a')],
        [make('g', {}, make('title', {}, 'a'), make('rect')), 'text', make('text', {}, 'b')],
        [make('g', { class: 'tag' }, make('rect'))],
      ]
      const failures = []
      for (const [i, before] of draw(createShape).entries())
        for (const [j, after] of draw(createShape).entries()) {
          const parent = svg('svg')
          patchShapes(parent, before)
          patchShapes(parent, after)
          if (!parent.isEqualNode(svg('svg', {}, ...draw(svg)[j]))) failures.push(`from ${i} to ${j}`)
        }
      return failures
    },
    toDataUrl(new URL('../../static/js/diagram/elements.js', import.meta.url)),
  )
  assert.deepEqual(failures, [])
})

for (const style of /** @type {const} */ (['wrap', 'edit']))
  crossBrowserTest(
    `patching a sentence that a translator ${style}s keeps its elements and leaves no old words`,
    async openPage => {
      const { page } = await openPage()
      await page.goto('about:blank')
      await page.evaluate(installFakeTranslator, style)
      const failures = await page.evaluate(
        async url => {
          /** @type {typeof import('../../static/js/components/vdom.js')} */
          const { h, patch } = await import(url)
          const button = () => h('button', { key: 'button' }, 'go')
          const sentences = () => [
            ['one ', h('b', null, 'two'), ' three ', button()],
            ['one ', h('b', null, 'four'), ' three ', button()],
            ['five ', h('b', null, 'two'), ' three ', button()],
            ['one ', h('b', null), ' three ', button()],
            [button(), ' one ', h('em', null, 'two'), ' ', h('span', null, 'N-1')],
            [button(), ' one ', h('em', null, 'two'), ' ', h('span', null, 'six')],
            [button()],
          ]
          const words = (/** @type {Element} */ element) =>
            element.textContent
              .match(/one|two|three|four|five|six|go|N-1/g)
              ?.sort()
              .join()
          const failures = []
          for (const [i, before] of sentences().entries())
            for (const [j, after] of sentences().entries()) {
              const parent = document.body.appendChild(document.createElement('div'))
              await patch(parent, [h('p', null, before)]) // The translator runs in a microtask.
              const [element, translation] = [parent.querySelector('button'), parent.innerHTML]
              element?.focus()
              patch(parent, [h('p', null, after)])
              const expected = document.createElement('div')
              patch(expected, after)
              if (words(parent) !== words(expected)) failures.push(`${i} to ${j}: the text is ${parent.textContent}`)
              if (document.activeElement !== element) failures.push(`${i} to ${j}: the focus is lost`)
              if (i === j && parent.innerHTML !== translation) failures.push(`${i}: the translation is lost`)
              parent.remove()
            }
          return failures
        },
        toDataUrl(new URL('../../static/js/components/vdom.js', import.meta.url)),
      )
      assert.deepEqual(failures, [])
    },
  )

crossBrowserTest('new text that stays on screen is announced once, in document order', async openPage => {
  const { page } = await openPage()
  await page.goto('about:blank')
  const announced = await page.evaluate(
    async ([vdomUrl, announcementsUrl]) => {
      /** @type {typeof import('../../static/js/components/vdom.js')} */
      const { h, patch } = await import(vdomUrl)
      /** @type {typeof import('../../static/js/components/announcements.js')} */
      const { announceChanges } = await import(announcementsUrl)

      /** @type {(() => void)[]} */
      const timers = []
      Object.assign(window, { setTimeout: (/** @type {() => void} */ callback) => timers.push(callback) })
      const listen = () => {
        for (const callback of timers.splice(0)) callback()
        return document.getElementById('announcements')?.textContent
      }

      const [first, second, hidden] = [1, 2, 3].map(() => document.body.appendChild(document.createElement('div')))
      hidden.hidden = true
      /** @type {(parent: Element, ...content: Parameters<typeof patch>[1]) => void} */
      const render = (parent, ...content) => patch(parent, [announceChanges(h('div', null, content))])

      const heading = h('h2', null, h('span', { 'aria-hidden': 'true' }, '★'), 'Send ', h('code', null, 'set x 1'))
      render(second, 'Second.', h('details', null, 'Collapsed.'))
      render(hidden, 'Hidden.')
      render(first, 'Loading…')
      render(first, heading, h('p', null, 'Why?'))
      const initial = listen()
      render(first, heading, h('p', null, 'Because.'))
      const changed = listen()
      render(first, heading, h('p', null, 'Because.'))
      const unchanged = listen()

      const dialog = document.body.appendChild(document.createElement('dialog'))
      dialog.showModal()
      hidden.hidden = false
      render(hidden, 'Hidden.')
      const behindDialog = listen()
      dialog.remove()
      const uncovered = listen()

      const atomic = ['One', 'Two'].map(title => {
        render(first, h('div', { 'aria-atomic': 'true' }, h('h2', null, title), h('button', { class: 'btn' }, 'Go')))
        return listen()
      })
      return { initial, changed, unchanged, behindDialog, uncovered, atomic }
    },
    ['vdom', 'announcements'].map(name => toDataUrl(new URL(`../../static/js/components/${name}.js`, import.meta.url))),
  )
  assert.deepEqual(announced, {
    initial: 'Send set x 1. Why? Second.',
    changed: 'Because.',
    unchanged: '',
    behindDialog: '',
    uncovered: 'Hidden.',
    atomic: ['One. Button: Go.', 'Two. Button: Go.'],
  })
})
