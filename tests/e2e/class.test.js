// A class: a teacher leads on a stage, students follow, answer, try for themselves and hand in.

import assert from 'node:assert/strict'
import { isAccessible } from './axe.js'
import { journey, main } from './site.js'

const PHONE = { viewport: { width: 390, height: 844 } }

/** @typedef {import('./play.js').Play} Play */
/** @typedef {Parameters<Parameters<typeof journey>[1]>[0]} Visit */

/** Opens a class as its teacher. @param {Visit} visit @param {string} url @param {(teacher: Play) => Promise<void>} [choose] */
async function opened(visit, url, choose = async () => {}) {
  const teacher = await visit({}, `${url}/#/class/new`)
  await teacher.page.getByLabel('Title').fill('Week 5')
  await choose(teacher)
  await teacher.button('Open the class').press('Enter')
  const code = (await teacher.button(/^Code /).innerText()).replace(/^Code|\s/g, '')
  return { teacher, code }
}

/** Comes in by the door. @param {Play} student @param {string} name @param {string} [verb] */
async function comesIn(student, name, verb = 'Come in') {
  await student.page.getByLabel('Your nickname').fill(name)
  await student.button(verb).press('Enter')
}

journey(
  'a class follows its teacher, answers a lesson’s question, and one tries from there',
  async (visit, site) => {
    const { teacher, code } = await opened(visit, site.url, async ({ page }) => {
      await page.getByLabel('On the stage at first').selectOption('first-election')
    })
    assert.ok(!teacher.page.url().includes('/class/new'), 'the page is at the class')
    const lynx = await visit(PHONE, `${site.url}/c/${code.toLowerCase()}`)
    await lynx.says('It is kept until this server is stopped')
    await isAccessible(lynx, 'the door')
    await comesIn(lynx, 'Lynx')
    await lynx.says('live, as on the stage')
    const other = await visit({}, `${site.url}/#/c/${code}`)
    await comesIn(other, 'Lynx')
    await other.page.getByRole('heading', { name: /^Lynx 2/ }).waitFor()

    // Each section is played, and the run waits behind it, until the lesson asks.
    while (!(await teacher.button('Ask the class').isVisible())) {
      await teacher.button('Play').click()
      await teacher.button('Play').waitFor()
    }
    await teacher.button('Ask the class').press('Enter')
    const question = lynx.page.getByRole('region', { name: /\?$/ })
    await question.getByRole('button').first().click()
    await lynx.says('✓ Answered.')
    await other.page.getByRole('region', { name: /\?$/ }).getByRole('button').last().click()
    await teacher.says('2 of 2 answered')
    await isAccessible(teacher, 'the desk')
    await teacher.button('Show the answer').press('Enter')
    await lynx.says('· right')
    await isAccessible(lynx, 'an answer on a phone')

    await lynx.button('Try it myself from here').click()
    await lynx.says('your own run')
    const crashed = lynx.button(/^N-3, down/).first()
    await lynx.choose(3, 'Crash')
    await crashed.waitFor()
    await lynx.page.goBack()
    await lynx.says('live, as on the stage')
    await lynx.button('Try it myself from here').click()
    await lynx.says('your own run')
    await lynx.button('Back to the stage').click()
    await lynx.button('My runs').click()
    await lynx.page.getByRole('menuitem', { name: 'First election' }).last().click() // the older one
    await crashed.waitFor()
    await lynx.page.reload()
    await crashed.waitFor()
    await other.button('Raise my hand').press('Enter')
    await teacher.says('1 hand')
    await teacher.button(/^Lynx$/).press('Enter')
    await teacher.item('Show it to all').press('Enter')
    await other.says('live: Lynx’s run')
    await teacher.button('Back to mine').press('Enter')
    await other.says('live, as on the stage')
    await teacher.button('Lock acting').press('Enter')
    await lynx.says('Eyes on the stage')
    await lynx.says('live, as on the stage')
  },
  { expected: /closed before the connection/ },
)

main(
  'a class in short: in by its code, one step on the stage, a question, and a challenge to hand in',
  async (visit, site) => {
    const { teacher, code } = await opened(visit, site.url, async ({ page }) => {
      await page.getByText('Challenges to hand in').click()
      await page.getByRole('checkbox', { name: /^Elect N-2/ }).press(' ')
    })
    const otter = await visit({}, `${site.url}/c`)
    await otter.page.getByLabel('The code on the wall').fill(code.toLowerCase())
    await otter.button('To the door').press('Enter')
    await comesIn(otter, 'Otter')
    await otter.says('live, as on the stage')

    await teacher.choose(3, 'Time out')
    await otter.becomes(3, 'candidate', 1)
    await teacher.button('Ask about a message…').click()
    await teacher.dialog.getByRole('button', { name: 'Ask', exact: true }).click()
    await otter.page.getByRole('region', { name: /\?$/ }).getByRole('button').first().click()
    await otter.says('✓ Answered.')
    await teacher.says('1 of 1 answered')

    await otter.button('More').press('Enter')
    await otter.item('Challenges…').press('Enter')
    await otter.button('Try it').press('Enter')
    await otter.says('your own run')
    await otter.choose(2, 'Time out')
    await otter.handle('vote request from N-2 to N-1, waiting').click()
    await otter.handle('vote reply from N-1 to N-2, waiting').click()
    await otter.button('Hand in…').press('Enter')
    await otter.button('Hand in this run').press('Enter')
    await otter.says(/^Solved with \d+ actions/)
    await teacher.button('Hand-ins: 1').click()
    const [table] = await Promise.all([
      teacher.page.waitForEvent('download'),
      teacher.button('All hand-ins as a table (CSV)').click(),
    ])
    assert.equal(table.suggestedFilename(), 'Week 5.csv')
    await isAccessible(teacher, 'hand-ins')
  },
)

journey(
  'who asks to come in is let in, and sent away; then the class is over',
  async (visit, site) => {
    const { teacher, code } = await opened(visit, site.url, async ({ page }) => {
      await page.getByRole('radio', { name: /^Ask/ }).press(' ')
    })
    const otter = await visit({}, `${site.url}/c`)
    await otter.page.getByLabel('The code on the wall').fill('no code')
    await otter.button('To the door').press('Enter')
    await otter.warns(/six letters/)
    await otter.page.getByLabel('The code on the wall').fill(code)
    await otter.button('To the door').press('Enter')
    await comesIn(otter, 'Otter', 'Ask to come in')
    await otter.says('You are at the door')
    await teacher.button('Let in Otter').press('Enter')
    await otter.says('live, as on the stage')
    await teacher.button('Let in Otter').waitFor({ state: 'detached' })

    await teacher.button(/^Otter$/).press('Enter')
    await teacher.item('Remove from the class…').press('Enter')
    await teacher.dialog.getByRole('button', { name: 'Remove', exact: true }).press('Enter')
    await otter.says('You are not in this class any more')
    await teacher.button('More').press('Enter')
    await teacher.item('Close the class…').press('Enter')
    await teacher.button('Close and delete').press('Enter')
    await teacher.says('Learn Raft')
    await otter.page.getByRole('link', { name: 'To the door' }).click()
    await otter.says('This code opens no class')
  },
  { expected: /404/ },
)
