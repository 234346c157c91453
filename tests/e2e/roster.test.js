// Tests importing a roster, joining by name and ID, previewing the class, and exporting the roster's columns.

import assert from 'node:assert/strict'
import { assertAccessible } from './axe.js'
import { PHONE, createClass, download, waitForStudent } from './class-actions.js'
import { serverTest } from './harness.js'

/** A Canvas gradebook after Excel has saved it in Windows-1252. */
const CANVAS_FILE = Buffer.from(
  `Student;ID;SIS User ID;SIS Login ID;Section;Midterm (41)
    Points Possible;;;;;100,00
Byron, Ada;71;020001;abyron;A;87,50
Chen, Chloé;72;020002;cchen;B;
Student, Test;99;;t;A;
`,
  'latin1',
)

serverTest(
  'students claim the rows of a roster, and the export leaves out everyone else',
  async (openPage, { url }) => {
    const teacher = await openPage({}, `${url}/#/class/new`)
    const code = await createClass(teacher, { asksForId: true })
    const eve = await openPage({}, `${url}/c/${code}`)
    await eve.page.getByLabel('Your full name').fill('Chen, Chloé')
    await eve.page.getByLabel('Student ID').fill('999')
    await eve.button('Join').press('Enter')
    await eve.waitForText('Following the teacher')

    await teacher.page.getByRole('tab', { name: 'Gradebook' }).click()
    await teacher.button('Roster…').click()
    await teacher.dialog.getByLabel('Paste the roster').fill('1 Ada Byron\n1 Ben Ng')
    await teacher.button('Preview').click()
    await teacher.waitForAlert(/^Line 2: "ID" is 1, as on line 1/)
    await assertAccessible(teacher, 'roster with an error')
    await teacher.dialog
      .getByLabel('Upload the gradebook')
      .setInputFiles({ name: 'grades.csv', mimeType: 'text/csv', buffer: CANVAS_FILE })
    await teacher.dialog.getByRole('heading', { name: 'Import a roster of 2 students?' }).waitFor()
    await teacher.dialog.getByText('Chen, Chloé (999)').waitFor()
    await teacher.dialog.getByLabel('Students join with their').selectOption('SIS Login ID')
    await teacher.dialog.getByText('Byron, Ada (abyron)').waitFor({ state: 'attached' })
    await assertAccessible(teacher, 'preview of a roster')
    await teacher.button('Import roster').click()
    await teacher.waitForText('3 students, 2 not joined')

    const ada = await openPage(PHONE, `${url}/c/${code}`)
    await ada.page.getByLabel('Student ID').fill('020001')
    await ada.page.getByLabel('Your full name').fill('Ada Byron')
    await ada.button('Join').press('Enter')
    await ada.waitForAlert(/^This ID is not on the class's roster/)
    await ada.page.getByLabel('Student ID').fill('ABYRON')
    await ada.button('Join').press('Enter')
    await ada.waitForText('You joined as “Byron, Ada”.')
    await teacher.waitForText('3 students, 1 not joined')

    // Ada gives back her row, which has no work, and claims it again.
    await ada.button('Class menu').click()
    await ada.menuItem('Leave class…').click()
    await ada.button('Give back this ID').click()
    await ada.page.waitForURL(/#\/learn/) // Her page keeps the old key until the server responds.
    await teacher.waitForText('3 students, 2 not joined')
    await ada.page.goto(`${url}/c/${code}`)
    await ada.page.getByLabel('Your full name').fill('Ada Byron')
    await ada.page.getByLabel('Student ID').fill('abyron')
    await ada.button('Join').press('Enter')
    await waitForStudent(ada, 'Byron, Ada')

    // The preview shares the teacher's browser, but takes neither a row nor the teacher's key.
    await teacher.button('Class menu').click()
    await teacher.menuItem('Preview as a student…').click()
    const [preview] = await Promise.all([
      teacher.page.context().waitForEvent('page'),
      teacher.page.getByRole('link', { name: 'Open the preview in a new tab' }).click(),
    ])
    await preview.getByRole('heading', { name: /^Student preview/ }).waitFor()
    await preview.reload()
    await preview.getByText('Following the teacher').waitFor()
    await preview.getByRole('button', { name: 'My work' }).click()
    await preview.getByText('Nothing is graded yet.').waitFor()
    await preview.close()
    await teacher.page.reload()
    await teacher.waitForText('3 students, 1 not joined')
    await teacher.page.getByRole('gridcell', { name: 'not joined cchen' }).waitFor()
    await teacher.page.getByRole('gridcell', { name: 'not on roster 999' }).waitFor()
    await assertAccessible(teacher, 'gradebook with a roster')

    await teacher.button('Export CSV').click()
    await teacher.dialog.getByText('Chen, Chloé (999)').waitFor()
    assert.equal(
      await download(teacher, 'Export the others'),
      '\ufeffStudent,ID,SIS User ID,SIS Login ID,Section\n"Byron, Ada",71,020001,abyron,A\n"Chen, Chloé",72,020002,cchen,B\n',
    )
  },
  { expected: /status of 422/ },
)
