// The gradebook's button and labels for the roster, and its warnings about students whom an export leaves out.

import { openDialog } from '../components/lazy.js'
import { h } from '../components/vdom.js'
import { pluralize } from '../model/text/names.js'
import { errorMessage } from '../net/api.js'
import { fetchGradebook } from '../net/classes.js'
import {
  describeBlankExcusals,
  describeExportRemedy,
  describeOpenQuestion,
  describeRosterStatus,
  listOmittedStudents,
} from './roster-model.js'

/** @import { Gradebook } from '../net/classes.js' */
/** @import { Classroom } from './classroom.js' */

/**
 * Renders the label before a row's ID, if it has one.
 * @param {Parameters<typeof describeRosterStatus>[0]} row
 */
export function renderRosterStatus(row) {
  const status = describeRosterStatus(row)
  return status && [h('span', { class: `score-label ${row.exportProblem ? '' : 'unclaimed'}` }, status), ' ']
}

export const renderRosterButton = () =>
  h('button', { class: 'btn', onclick: () => openDialog('rp-roster-dialog') }, 'Roster…')

/**
 * Renders a warning if the exported gradebook would leave out any students.
 * @param {Classroom} classroom
 * @param {Gradebook} book
 */
export function renderOmissionNotice({ frame }, book) {
  const { length } = listOmittedStudents(book)
  return (
    length > 0 &&
    h(
      'p',
      { key: 'omitted', class: 'class-warning', role: 'note' },
      h('strong', null, `The export leaves out ${pluralize(length, 'student')}. `),
      describeExportRemedy(Boolean(frame?.hasRoster)),
    )
  )
}

/**
 * Calls `download`, but asks first if the file would leave out students. It also warns about an open question
 * and about excused scores that are blank.
 * It fetches the gradebook again, because the one on the screen can be several seconds old.
 * @param {Classroom} classroom
 * @param {() => Promise<boolean>} download Returns whether it succeeded.
 * @param {boolean} withDetails  Whether the file is the detailed one, which marks every excused score.
 */
export async function confirmOmissions({ app, code, keys }, download, withDetails) {
  try {
    const book = await fetchGradebook(code, keys.key)
    const names = listOmittedStudents(book)
    const warnings = [describeOpenQuestion(book), !withDetails && describeBlankExcusals(book)].filter(Boolean)
    const downloadAndWarn = async () => {
      const isDownloaded = await download()
      if (isDownloaded && warnings.length > 0) app.showToast(warnings.join(' '), 'warn')
    }

    if (names.length) await openDialog('rp-omitted-students-dialog', { names, download: downloadAndWarn })
    else await downloadAndWarn()
  } catch (error) {
    app.showToast(errorMessage(error), 'warn')
  }
}
