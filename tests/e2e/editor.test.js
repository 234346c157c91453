// Tests the scenario editor: error markers, keyboard use, malicious input and the phone layout.

import assert from 'node:assert/strict'
import { assertAccessible } from './axe.js'
import { chromiumTest, crossBrowserTest, serverTest } from './harness.js'
import { ScenarioEditor } from './scenario-editor.js'

/** @import { AppPage } from './app-page.js' */

/** @param {AppPage} app */
async function openEditor(app) {
  const editor = new ScenarioEditor(app)
  await editor.waitForStatus('34 events; all 3 expectations passed')
  return editor
}

/** Returns the caret position in the YAML as "line:column". @param {ScenarioEditor} editor */
function caretPosition(editor) {
  return editor.textarea.evaluate(element => {
    const area = /** @type {HTMLTextAreaElement} */ (element)
    const before = area.value.slice(0, area.selectionStart).split('\n')
    return `${before.length}:${(before.at(-1) ?? '').length + 1}`
  })
}

chromiumTest(
  'an error is marked in the YAML, the error list jumps to it, and fixing it clears both',
  async (openPage, server) => {
    const app = await openPage({}, `${server.url}/#/write`)
    const editor = await openEditor(app)
    await editor.showYaml()
    const validText = await editor.text()
    await editor.textarea.fill(validText.replace('timeout: N-1', 'timeot: N-1').replace('term: 1', 'term: one'))
    await editor.waitForStatus('2 errors')
    assert.equal(await editor.textarea.getAttribute('aria-invalid'), 'true')
    assert.deepEqual(await app.page.locator('.source-error').allInnerTexts(), ['timeot', 'one'])
    assert.deepEqual(await app.page.locator('.source-line.invalid .source-line-number').allInnerTexts(), ['10', '14'])
    const first = app.button(/^10:9 unknown step "timeot"/)
    await first.click()
    assert.ok(await app.isFocused(editor.textarea))
    assert.equal(await caretPosition(editor), '10:9')
    await app.waitForText('showing the last valid version')
    await app.page.keyboard.press('Shift+Control+ArrowRight')
    await app.page.keyboard.type('timeout')
    await editor.waitForStatus('1 error')
    await first.waitFor({ state: 'detached' })
    await editor.textarea.fill(validText)
    await editor.waitForStatus('34 events; all 3 expectations passed')
    assert.equal(await editor.textarea.getAttribute('aria-invalid'), 'false')
    assert.equal(await app.page.locator('.source-error').count(), 0)
  },
)

chromiumTest(
  'a step that cannot run is marked, and the preview shows the run up to that step',
  async (openPage, server) => {
    const app = await openPage({}, `${server.url}/#/write`)
    const editor = await openEditor(app)
    await editor.showYaml()
    await editor.textarea.fill('title: T\nsteps:\n  - timeout: N-2\n  - restart: N-1\n  - drain\n')
    await editor.waitForStatus('1 error')
    await app.button(/^4:5 .*already running/).waitFor()
    await app.waitForRole(2, 'candidate', 1)
    await app.waitForText('showing the run up to the error')
    await editor.showOutline()
    await editor.steps.filter({ hasText: 'restarts' }).getByText('error:').waitFor({ state: 'attached' })
  },
)

crossBrowserTest('a failed expectation is shown with the actual value', async (openPage, server) => {
  const app = await openPage({}, `${server.url}/#/write`)
  const editor = await openEditor(app)
  await editor.showYaml()
  await editor.textarea.fill((await editor.text()).replace('leaders: N-1', 'leaders: N-3'))
  await editor.waitForStatus('1 of 3 expectations failed')
  await app.button('Expectations').click()
  await app.page.locator('.expectation.failed').getByText('(leaders: N-1)').waitFor()
  await app.page.locator('.expectation.failed').getByRole('button', { name: 'Go to the event' }).click()
  await app.waitForRole(1, 'leader', 1)
})

chromiumTest(
  'in the YAML, Tab indents, Escape then Tab moves the focus, Enter keeps the indentation, and undo works',
  async (openPage, server) => {
    const app = await openPage({}, `${server.url}/#/write`)
    const editor = await openEditor(app)
    const { keyboard } = app.page
    await app.tabTo(app.button('YAML'))
    await keyboard.press('Enter')
    await app.tabTo(editor.textarea)
    await editor.textarea.fill('title: T\nsteps:\n')
    await keyboard.press('Control+End')
    await keyboard.press('Tab')
    await keyboard.type('- timeout: N-1')
    await keyboard.press('Enter')
    await keyboard.type('- drain')
    assert.equal(await editor.text(), 'title: T\nsteps:\n  - timeout: N-1\n  - drain')
    await keyboard.press('Shift+ArrowUp')
    await keyboard.press('Tab')
    assert.equal(await editor.text(), 'title: T\nsteps:\n    - timeout: N-1\n    - drain')
    await keyboard.press('Shift+Tab')
    assert.equal(await editor.text(), 'title: T\nsteps:\n  - timeout: N-1\n  - drain')
    await keyboard.press('Control+z')
    assert.equal(await editor.text(), 'title: T\nsteps:\n    - timeout: N-1\n    - drain')
    await keyboard.press('Control+y')
    await editor.waitForStatus(/^\d+ events$/)
    await keyboard.press('Escape')
    await keyboard.press('Tab')
    assert.ok(!(await app.isFocused(editor.textarea)), 'Tab should move the focus after Escape')

    await app.tabTo(app.button('Outline'))
    await keyboard.press('Enter')
    await app.tabTo(editor.steps.last())
    assert.equal(
      await editor.steps.last().getAttribute('aria-expanded'),
      'true',
      'the step at the caret should be selected',
    )
    await app.tabTo(app.button('Assert current state'))
    await keyboard.press('Enter')
    await editor.waitForStatus(/all 6 expectations passed$/)
    assert.ok(await app.isFocused(editor.steps.last()), 'the new step should have the focus')
  },
)

chromiumTest('malicious input is reported as an error and does not break the editor', async (openPage, server) => {
  const app = await openPage({}, `${server.url}/#/write`)
  const editor = await openEditor(app)
  await editor.openFile('huge.yaml', 'x'.repeat(600_000))
  await app.waitForAlert('huge.yaml is too large (600,000 bytes). The limit for a scenario is 262,144 bytes.')
  await editor.waitForStatus('34 events; all 3 expectations passed')
  await editor.showYaml()
  await editor.textarea.fill(`title: T\n${'#'.repeat(300_000)}`)
  await editor.waitForStatus(/^The scenario is too large \(300,009 bytes\)/)
  for (const [text, message] of /** @type {[string, RegExp][]} */ ([
    [`title: ${'['.repeat(5000)}`, /^1 error$/],
    [`${'- '.repeat(3000)}x`, /^1 error$/],
    ['title: T\0\x1b[31m\nsteps: []\n', /error/],
    ['&a [*a]', /error/],
    ['', /error/],
  ])) {
    await editor.textarea.fill(text)
    await editor.waitForStatus(message)
    await app.button('Outline').click()
    await app.page
      .getByLabel('Title', { exact: true })
      .or(app.page.getByText(/^The outline is unavailable/))
      .waitFor()
    await editor.showYaml()
  }
  const script = '<script>document.title = 1</script><img src=x onerror=alert(1)>'
  await editor.textarea.fill(
    `title: "${script}"\nsections:\n  - title: "${script}"\n    text: "${script}"\n    steps:\n      - expect: {leaders: none}\n`,
  )
  await editor.waitForStatus(/1 expectation passed; \d+ warnings?$/)
  await editor.showOutline()
  assert.equal(await app.page.getByLabel('Section 1', { exact: true }).inputValue(), script)
  await app.button('Expectations').click()
  await app.page.getByRole('heading', { name: script }).waitFor()
  assert.equal(await app.page.locator('rp-editor script, rp-editor img').count(), 0)
})

serverTest(
  'the editor reports an unreachable server and resumes validation when it is back',
  async (openPage, server) => {
    const app = await openPage({}, `${server.url}/#/write`)
    const editor = await openEditor(app)
    await editor.showYaml()
    await app.page.context().setOffline(true)
    await editor.textarea.fill((await editor.text()).replace('My scenario', 'Mine'))
    await editor.waitForStatus(/^Cannot reach the server/)
    await app.page.context().setOffline(false)
    await editor.waitForStatus('34 events; all 3 expectations passed')
  },
  { expected: /ERR_INTERNET_DISCONNECTED/ },
)

chromiumTest('dropping a file on the editor opens it', async (openPage, server) => {
  const app = await openPage({}, `${server.url}/#/write`)
  const editor = await openEditor(app)
  const files = await app.page.evaluateHandle(() => {
    const data = new DataTransfer()
    data.items.add(new File(['title: Dropped\r\nsteps:\r\n  - drain\r\n'], 'dropped.yaml'))
    return data
  })
  await app.page.locator('rp-editor').dispatchEvent('drop', { dataTransfer: files })
  await app.eventually(async () => assert.equal(await editor.text(), 'title: Dropped\nsteps:\n  - drain\n'))
})

chromiumTest('the editor is accessible', async (openPage, server) => {
  const app = await openPage({}, `${server.url}/#/write`)
  const editor = await openEditor(app)
  await editor.steps.first().click()
  await assertAccessible(app, 'the outline')
  await editor.showYaml()
  await assertAccessible(app, 'YAML view')
  await editor.textarea.fill((await editor.text()).replace('term: 1', 'term: one'))
  await editor.waitForStatus('1 error')
  await assertAccessible(app, 'error in the YAML view')
  await editor.showOutline()
  await assertAccessible(app, 'error in the outline')
  await app.button('Expectations').click()
  await assertAccessible(app, 'Expectations')
})

chromiumTest('on a phone, the outline, YAML and preview are separate views', async (openPage, server) => {
  const app = await openPage(
    { viewport: { width: 393, height: 659 }, hasTouch: true, isMobile: true },
    `${server.url}/#/write`,
  )
  const editor = await openEditor(app)
  await assertAccessible(app, 'the outline')
  const [undo, play] = await Promise.all(['Undo', 'Try it'].map(name => app.button(name).boundingBox()))
  assert.equal(play?.y, undo?.y, 'the buttons should share a row')
  await app.button('YAML').tap()
  await assertAccessible(app, 'YAML view')
  await app.button('Preview').tap()
  await app.waitForRole(1, 'leader', 1)
  await assertAccessible(app, 'preview')
  await app.button('File').tap()
  const [file] = await Promise.all([app.page.waitForEvent('download'), app.menuItem('Download scenario').tap()])
  assert.equal(file.suggestedFilename(), 'my-scenario.yaml')
  assert.ok(
    await app.page.evaluate(() => document.documentElement.scrollWidth <= innerWidth),
    'the page should not scroll horizontally',
  )
  await editor.waitForStatus('34 events; all 3 expectations passed')
})

chromiumTest(
  'the format reference is shown next to the YAML, with its tables and examples',
  async (openPage, server) => {
    const app = await openPage({}, `${server.url}/#/write`)
    await openEditor(app)
    await app.button('Reference').click()
    const reference = app.page.getByLabel('Scenario format reference')
    await reference.getByRole('row', { name: 'timeout node Expires the node' }).waitFor()
    assert.match(await reference.locator('pre').first().innerText(), /^title: My first scenario\n/)
    assert.doesNotMatch(await reference.innerText(), /```|^\||^#/m, 'no raw Markdown should be visible')
    await app.button('Diagram').click()
    assert.equal(await reference.count(), 0)
    await app.button('Reference').click()
    await assertAccessible(app, 'format reference')
  },
)

chromiumTest('the editor lists warnings and answers that contradict the run', async (openPage, server) => {
  const app = await openPage({}, `${server.url}/#/write`)
  const editor = await openEditor(app)
  await editor.showYaml()
  await editor.textarea.fill(`title: T
steps:
  - drain
  - question: {prompt: P, node: N-2, outcome: {leaders: answer}, explanation: E, incorrect: I}
  - repeat: {count: 3, until: {leaders: one}, steps: [timeout: follower, drain]}
`)
  await editor.waitForStatus('2 other checks failed; 1 warning')
  await app.button(/^3:5 Warning: drain has no effect/).click()
  assert.equal(await caretPosition(editor), '3:5')
  await app.button('Expectations').click()
  await app.waitForText(/Line 4: the answer N-2 is marked as correct/)
  await assertAccessible(app, 'warnings')

  await editor.textarea.fill(
    'title: T\nsteps:\n  - repeat: {count: 2, steps: [timeout: follower, drain, expect: {leaders: one}]}\n',
  )
  await editor.waitForStatus(/1 expectation passed$/)
  await app.button('Try as a student').click()
  await app.skipCaptions()
  await app.openInPlayground()
  await app.waitForRole(2, 'leader', 2)
})

const WRONG_HIGHLIGHT = `title: Pictures
sections:
  - title: A timeout
    highlight: [{node: N-3, index: 9}]
    steps: [{timeout: N-1}]
`

serverTest('a problem in a key that has no form leads from the outline to its line', async (openPage, server) => {
  const app = await openPage({}, `${server.url}/#/write`)
  const editor = await openEditor(app)
  await editor.showYaml()
  await editor.textarea.fill(WRONG_HIGHLIGHT)
  await editor.showOutline()
  await app.button(/^YAML line 4 nothing to highlight/).click()
  assert.ok(await app.isFocused(editor.textarea))
  assert.equal(await caretPosition(editor), '4:1')
})
