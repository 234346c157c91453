// Tests the editor's outline view. An outline edit must change only the affected YAML and preserve all other
// formatting.

import assert from 'node:assert/strict'
import { withSchemaComment } from '../../static/js/editor/scenario-file.js'
import { assertAccessible } from './axe.js'
import { chromiumTest, serverTest } from './harness.js'
import { ScenarioEditor } from './scenario-editor.js'

/** @import { AppPage } from './app-page.js' */

const HAND_FORMATTED = `# by hand
title: 'Mine'   # its name
description: >-
  folded
  words
nodes: 3
sections:
    - title:   One
      steps: [ timeout: N-1, drain ]   # in brackets

    # the second
    - title: "Two"
      uses: [a,   b]
      steps:
      - crash: N-2 # down
      - restart: N-2
`

/**
 * Loads `text` into the editor as a file.
 * @param {AppPage} app
 * @param {string} text
 * @param {RegExp} status  the editor status to wait for
 */
async function openInEditor(app, text, status) {
  const editor = new ScenarioEditor(app)
  await editor.waitForStatus('34 events; all 3 expectations passed')
  await editor.openFile('own.yaml', text)
  await editor.waitForStatus(status)
  return editor
}

/** @param {AppPage} app @param {string} label */
const field = (app, label) => app.page.getByLabel(label, { exact: true })

chromiumTest(
  'special characters round-trip through the YAML, and the rest of the file is unchanged',
  async (openPage, server) => {
    const app = await openPage({}, `${server.url}/#/write`)
    const editor = await openInEditor(app, HAND_FORMATTED, /^\d+ events$/)
    await field(app, 'Title').fill('yes')
    await field(app, 'Description').fill('- a: #b\n\n  {c} é')
    await field(app, 'Section 1').fill('"One": it’s # 1')
    await field(app, 'Text of section 1').fill('words,\nin brackets?')
    await field(app, 'Summary').fill('In short')
    await field(app, 'Section 2').fill('null')
    await field(app, 'Text of section 2').fill('\ta tab')
    await editor.waitForStatus(/^\d+ events$/)
    await field(app, 'Stage of section 2').selectOption('Sequence diagram')
    await editor.waitForStatus(/^\d+ events$/)
    await editor.showYaml()
    const want = HAND_FORMATTED.replace("'Mine'", '"yes"')
      .replace('# its name\n', '# its name\nsummary: In short\n')
      .replace('>-\n  folded\n  words\n', '|\n  - a: #b\n\n    {c} é\n')
      .replace('One\n', '"\\"One\\": it’s # 1"\n      text: |\n        words,\n        in brackets?\n')
      .replace('"Two"\n', '"null"\n      stage: diagram\n      text: "\\ta tab"\n')
    await app.eventually(async () => assert.equal(await editor.text(), want))
    await editor.showOutline()
    assert.equal(await field(app, 'Description').inputValue(), '- a: #b\n\n  {c} é')
    assert.equal(await field(app, 'Section 1').inputValue(), '"One": it’s # 1')
    while (await app.button('Undo').isEnabled()) {
      if ((await app.button('Undo').getAttribute('aria-disabled')) === 'true') break
      await app.button('Undo').click()
    }
    await editor.showYaml()
    await app.eventually(async () => assert.equal(await editor.text(), HAND_FORMATTED))
  },
)

chromiumTest('steps in a flow sequence can be added and removed in place', async (openPage, server) => {
  const app = await openPage({}, `${server.url}/#/write`)
  const editor = await openInEditor(app, HAND_FORMATTED, /^\d+ events$/)
  await editor.steps.filter({ hasText: 'Deliver all' }).click()
  await app.button('Assert current state').click()
  await editor.waitForStatus(/all \d+ expectations passed$/)
  await editor.steps.filter({ hasText: 'election timer' }).click()
  await app.button('Remove').click()
  await editor.steps.filter({ hasText: 'election timer' }).waitFor({ state: 'detached' })
  await editor.showYaml()
  const text = await editor.text()
  assert.match(
    text,
    /\n {6}steps: \[ drain, \{expect: \{leaders: N-1, .*\}\} \] {3}# in brackets\n\n {4}# the second\n/,
  )
  assert.equal(
    text.slice(text.indexOf('\n\n')),
    HAND_FORMATTED.slice(HAND_FORMATTED.indexOf('\n\n')),
    'the rest of the file should be unchanged',
  )
})

serverTest(
  'outline edits that are made offline are applied when the server is reachable again',
  async (openPage, server) => {
    const app = await openPage({}, `${server.url}/#/write`)
    const editor = await openInEditor(app, HAND_FORMATTED, /^\d+ events$/)
    await app.page.context().setOffline(true)
    await field(app, 'Title').press('End')
    await app.page.keyboard.type(' and more')
    await editor.waitForStatus(/^Cannot reach the server/)
    assert.equal(await field(app, 'Title').inputValue(), 'Mine and more')
    await app.button('Download').click()
    await app.waitForAlert('has not been applied because the connection was lost')
    await editor.steps.filter({ hasText: 'restart' }).click()
    await app.button('Remove').click()
    await app.waitForAlert('Cannot reach the server')
    assert.equal(await editor.steps.filter({ hasText: 'restart' }).count(), 1)
    await app.page.context().setOffline(false)
    await editor.waitForStatus(/^\d+ events$/)
    const { name, text } = await editor.download('Download')
    assert.equal(name, 'mine-and-more.yaml')
    assert.equal(
      text,
      withSchemaComment(HAND_FORMATTED.replace("'Mine'", 'Mine and more'), `${server.url}/schema/scenario.json`),
    )
  },
  { expected: /ERR_INTERNET_DISCONNECTED/ },
)

serverTest(
  'an outline edit is discarded with a warning if the YAML changes before it is applied',
  async (openPage, server) => {
    const app = await openPage({}, `${server.url}/#/write`)
    const editor = await openInEditor(app, HAND_FORMATTED, /^\d+ events$/)
    /** @type {(() => void)|undefined} */
    let releaseRequest
    await app.page.route('**/api/edit', async route => {
      if (route.request().postDataJSON().edit?.do === 'remove')
        await new Promise(done => (releaseRequest = () => done(undefined)))
      await route.continue()
    })
    await editor.steps.filter({ hasText: 'restart' }).click()
    await app.button('Remove').click()
    await editor.showYaml()
    await editor.textarea.press('Control+End')
    await app.page.keyboard.type('# typed')
    await app.waitForAlert('was discarded because the YAML changed in the meantime')
    releaseRequest?.()
    await editor.waitForStatus(/^\d+ events$/)
    assert.equal(await editor.text(), `${HAND_FORMATTED}# typed`)
    await editor.showOutline()
    assert.equal(await editor.steps.filter({ hasText: 'restart' }).count(), 1)
  },
)

chromiumTest('keys and comments are highlighted, and invalid YAML has no outline', async (openPage, server) => {
  const app = await openPage({}, `${server.url}/#/write`)
  const editor = await openInEditor(app, HAND_FORMATTED, /^\d+ events$/)
  await editor.showYaml()
  const highlighted = (/** @type {string} */ name) => app.page.locator(`.source-${name}`).allInnerTexts()
  await app.eventually(async () =>
    assert.deepEqual(await highlighted('comment'), [
      '# by hand',
      '# its name',
      '# in brackets',
      '# the second',
      '# down',
    ]),
  )
  assert.ok((await highlighted('key')).includes('timeout'), 'keys in a flow sequence should be highlighted')
  await editor.textarea.fill(HAND_FORMATTED.replace('folded', 'title: # folded'))
  await editor.waitForStatus(/^\d+ events$/)
  assert.equal((await highlighted('comment')).length, 5, 'a # in a block scalar should not be highlighted')
  await editor.textarea.fill(`${HAND_FORMATTED}]`)
  await editor.waitForStatus('1 error')
  await app.button('Outline').click()
  await app.waitForText(/^The outline is unavailable because the YAML has a syntax error/)
})

/**
 * Waits until the step with the given description is selected and focused.
 * @param {ScenarioEditor} editor
 * @param {string} text
 */
async function waitForSelectedStep(editor, text) {
  const { app, page } = editor
  const selected = page.locator('.outline-step[aria-expanded="true"]')
  await selected.getByText(text, { exact: true }).waitFor()
  await app.eventually(async () => assert.ok(await app.isFocused(selected)))
}

chromiumTest(
  'a scenario can be written from scratch with the keyboard, without knowing the format',
  async (openPage, server) => {
    const app = await openPage({}, `${server.url}/#/write`)
    const editor = await openInEditor(app, 'title: Mine # still empty\n', /^1 error$/)
    const { keyboard } = app.page
    const submitStep = async (/** @type {string} */ sentence) => {
      await app.tabTo(app.button('+ Step from a list'))
      await keyboard.press('Enter')
      assert.ok(await app.isFocused(editor.menu('What happens')))
      await editor.menu('What happens').selectOption(sentence)
      await app.tabTo(app.button('Save'))
      await keyboard.press('Enter')
      await waitForSelectedStep(editor, sentence.replace('…', 'N-1'))
    }
    await app.button('Add section').press('Enter')
    await app.eventually(async () => assert.ok(await app.isFocused(field(app, 'Section 1'))))
    await keyboard.type('An election')
    await submitStep('The election timer of … expires')
    await submitStep('Deliver all messages')
    await submitStep('Check that there is exactly one leader')
    await editor.waitForStatus(/; 1 expectation passed$/)
    await editor.showYaml()
    assert.equal(
      await editor.text(),
      `title: Mine # still empty
sections:
  - title: An election
    steps:
      - timeout: N-1
      - drain
      - expect: {leaders: one}
`,
    )
  },
)

chromiumTest('a step can be given a list of nodes', async (openPage, server) => {
  const app = await openPage({}, `${server.url}/#/write`)
  const editor = await openInEditor(app, 'title: Mine\nsteps:\n  - timeout: N-1\n', /^\d+ events$/)
  await editor.steps.click()
  await editor.addButton('Step from a list').click()
  await editor.menu('What happens').selectOption('… crashes')
  await editor.menu('Add node').selectOption('N-3')
  await editor.menu('Add node').selectOption('N-2')
  await assertAccessible(app, 'a list of nodes')
  await app.page.getByRole('form').getByLabel('Node', { exact: true }).selectOption('Remove')
  await app.button('Save').click()
  await waitForSelectedStep(editor, 'N-3 and N-2 crash')
  await editor.showYaml()
  assert.match(await editor.text(), /- crash: \[N-3, N-2\]\n$/)
})

chromiumTest('a missing or impossible step is rejected with an error', async (openPage, server) => {
  const app = await openPage({}, `${server.url}/#/write`)
  const editor = await openInEditor(app, HAND_FORMATTED, /^\d+ events$/)
  await editor.steps.filter({ hasText: 'crash' }).click()
  await editor.addButton('Step from a list').click()
  await app.button('Save').click()
  await app.waitForText('Choose one.')
  await editor.menu('What happens').selectOption('… restarts')
  await app.button('Save').click()
  await app.waitForAlert('N-1 is already running.')
  await editor.menu('What happens').selectOption('Drop the oldest message from … to …')
  await app.button('Save').click()
  await app.waitForAlert('This step needs a message that is not pending here.')
  await app.button('Cancel').click()
  await editor.showYaml()
  assert.equal(await editor.text(), HAND_FORMATTED)
})

for (const colorScheme of /** @type {const} */ (['light', 'dark']))
  chromiumTest(
    `on a phone, a step is chosen from the menu and its fields are filled in, ${colorScheme}`,
    async (openPage, server) => {
      const phone = { colorScheme, viewport: { width: 393, height: 659 }, hasTouch: true, isMobile: true }
      const app = await openPage(phone, `${server.url}/#/write`)
      const editor = new ScenarioEditor(app)
      await editor.waitForStatus('34 events; all 3 expectations passed')
      await editor.addButton('Step from a list', 'at the end of “A command”').tap()
      await editor.menu('What happens').selectOption('A client sends … the command …')
      await field(app, 'Command').fill('add x 4')
      await assertAccessible(app, 'step fields')
      await app.button('Save').tap()
      await waitForSelectedStep(editor, 'A client sends N-1 the command add x 4')
      await assertAccessible(app, 'added step')
      await app.button('Undo').tap()
      await editor.steps.filter({ hasText: 'add x 4' }).waitFor({ state: 'detached' })
    },
  )
