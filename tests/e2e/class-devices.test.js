// Tests that a student keeps one row in the gradebook, whichever devices use their student ID.

import assert from 'node:assert/strict'
import { assertAccessible } from './axe.js'
import { PHONE, createClass, readDeviceCode, waitForStudent } from './class-actions.js'
import { serverTest } from './harness.js'

serverTest('devices are approved, an impostor is ousted and a mistyped ID is merged', async (openPage, server) => {
  const teacher = await openPage({}, `${server.url}/#/class/new`)
  const code = await createClass(teacher, { asksForId: true })
  /** @param {string} name @param {string} schoolId */
  const join = async (name, schoolId, options = {}) => {
    const device = await openPage(options, `${server.url}/#/c/${code}`)
    await device.page.getByLabel('Your full name').fill(name)
    await device.page.getByLabel('Student ID').fill(schoolId)
    await device.button('Join').click()
    return device
  }
  const rows = teacher.page.locator('tbody').getByRole('rowheader')
  const waitForRows = (/** @type {string[]} */ ...names) =>
    teacher.eventually(async () => assert.deepEqual(await rows.allInnerTexts(), names))

  // An impostor claims Ada's ID first and rejects her request, which survives a reload.
  const impostor = await join('Mallory', 'A1')
  await waitForStudent(impostor, 'Mallory')
  const phone = await join('Ada', 'a1', PHONE)
  const phoneCode = await readDeviceCode(phone)
  await assertAccessible(phone, 'pending device')
  await impostor.button(`Reject ${phoneCode}`).click()
  await phone.page.reload()
  await phone.waitForText('The other device rejected this request')
  await teacher.button('Review devices…').waitFor()
  await teacher.button('Review devices…').click()
  await teacher.waitForText('A device that is signed in with this ID rejected the request.')
  await teacher.button(`Move to this device… ${phoneCode}`).click()
  await teacher.page.getByLabel('Delete the work').check()
  await assertAccessible(teacher, 'moving a row')
  await teacher.button('Move').click()
  await waitForStudent(phone, 'Ada')
  await impostor.waitForText(/^The teacher has moved/)
  await impostor.page.reload()
  await impostor.waitForText(/^The teacher has moved/)

  // Ada approves her laptop on her phone while she follows the teacher.
  await phone.waitForText('Following')
  const laptop = await join('Ada', 'A1')
  const approve = phone.button(`Approve ${await readDeviceCode(laptop)}`)
  await approve.waitFor()
  await assertAccessible(phone, 'new device')
  await approve.click()
  await waitForStudent(laptop, 'Ada')
  await laptop.waitForText('Following')

  // "Approve all" admits Ben, whose first device is offline, and skips a request for Ada's row.
  const post = (/** @type {string} */ name, /** @type {string} */ schoolId) =>
    teacher.page.request.post(`${server.url}/api/classes/${code}/students`, { data: { name, schoolId } })
  await post('Ben', 'B2')
  await post('Mallory', 'A1')
  const ben = await join('Ben', 'B2')
  await teacher.page.getByRole('tab', { name: 'Gradebook' }).click()
  await teacher.page.getByRole('main').getByText('2 devices waiting for approval').waitFor()
  await teacher.button('Review devices…').click()
  await teacher.waitForText('Skips 1 request with a warning.')
  await assertAccessible(teacher, 'pending devices')
  await teacher.button('Approve all').click()
  await waitForStudent(ben, 'Ben')
  await teacher.button('Approve all').waitFor({ state: 'detached' })
  await teacher.button(/^Reject \d/).click()
  await teacher.waitForText('No device is waiting.')
  await teacher.page.keyboard.press('Escape')

  // Ben mistypes his ID on another device. Later he loses both, and gets a new link.
  const typo = await join('Benn', 'B22')
  await waitForRows('Ada', 'Ben', 'Benn')
  await rows.last().click()
  await teacher.menuItem('Merge with another student…').click()
  await teacher.page.getByLabel('Merge into').selectOption({ label: 'Ben (B2)' })
  await teacher.button('Merge').click()
  await waitForRows('Ada', 'Ben')
  await waitForStudent(typo, 'Ben\\b')
  await rows.last().click()
  await teacher.menuItem('Move to another device…').click()
  await teacher.page.getByLabel('Keep the work').check()
  await teacher.button('Move').click()
  const link = await teacher.page.getByLabel('Personal link', { exact: true }).inputValue()
  for (const device of [ben, typo]) await device.waitForText(/^The teacher has moved/)
  await waitForStudent(await openPage(PHONE, link), 'Ben')
})

serverTest('the teacher rejects all mismatched names and approves the rest', async (openPage, server) => {
  const teacher = await openPage({}, `${server.url}/#/class/new`)
  const { request } = teacher.page
  const created = teacher.page.waitForResponse(`${server.url}/api/classes`)
  const classUrl = `${server.url}/api/classes/${await createClass(teacher)}`
  const { key } = await (await created).json()
  const ids = ['20001', '20002']
  await request.post(`${classUrl}/roster`, {
    headers: { Authorization: `Bearer ${key}` },
    data: { file: btoa(ids.map(id => `${id} Das, Priya Kumari`).join('\n')) },
    failOnStatusCode: true,
  })
  for (const name of [...Array(5).fill('Eve Stone'), 'Priya Das']) {
    await Promise.all(ids.map(schoolId => request.post(`${classUrl}/students`, { data: { name, schoolId } })))
  }
  const notice = `${ids.length * 6} devices waiting for approval`
  await teacher.page.getByText(notice).filter({ visible: true }).first().waitFor()
  await teacher.button('Review devices…').click()
  await teacher.button('Reject all mismatched names').click()
  await teacher.button('Approve all').click()
  await teacher.waitForText('No device is waiting.')
  assert.equal((await (await request.get(classUrl)).json()).students, ids.length)
})
