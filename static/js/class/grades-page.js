// What the Assignments and Gradebook tabs share: the current gradebook, its export, and the notice of how it is stored.

import { download } from '../app/sharing/exports.js'
import { icon } from '../components/icons.js'
import { h } from '../components/vdom.js'
import { toSentence } from '../model/text/format.js'
import { errorMessage } from '../net/api.js'
import { fetchGradebook, fetchGradebookCSV } from '../net/classes.js'
import { confirmOmissions } from './roster-notices.js'
import { ClassComponent } from './class-component.js'
import { renderPendingDevicesNotice } from './device-notices.js'
import { getLifetime } from './gradebook-model.js'
import { renderMemoryWarning } from './invitation.js'

/** @import { Gradebook } from '../net/classes.js' */
/** @import { Classroom } from './classroom.js' */

/** The pause after fetching the gradebook, in milliseconds per student. It limits the traffic of a large class. */
const PAUSE_PER_ROW_MS = 10
const RETRY_DELAY_MS = 3000

/**
 * Renders the warning for a class that has lost changes, with the only export that it still allows.
 * @param {Classroom} classroom
 */
const renderIncompleteWarning = classroom =>
  h(
    'p',
    { class: 'class-warning', role: 'note' },
    h('strong', null, 'These grades are incomplete. '),
    `${classroom.frame?.corruption} `,
    h(
      'button',
      { class: 'link', onclick: () => exportGradebook(classroom, /* withDetails */ true) },
      'Save a detailed export',
    ),
  )

/**
 * Downloads the gradebook, and returns whether that succeeded.
 * @param {Classroom} classroom
 * @param {boolean} withDetails
 */
async function downloadGradebook({ app, code, keys, frame }, withDetails) {
  try {
    const table = await fetchGradebookCSV(code, keys.key, withDetails ? 'gradebook-details' : 'gradebook')
    download(table, `${frame?.title ?? code}${withDetails ? ' details' : ''}.csv`)
    return true
  } catch (error) {
    app.showToast(errorMessage(error), 'warn')
    return false
  }
}

/**
 * Downloads the file for Canvas and Moodle, or the one with details.
 * @param {Classroom} classroom
 */
export function exportGradebook(classroom, withDetails = false) {
  void confirmOmissions(classroom, () => downloadGradebook(classroom, withDetails), withDetails)
}

/**
 * Renders the button that downloads the gradebook.
 * @param {Classroom} classroom
 */
export const renderExportButton = (classroom, className = 'btn') =>
  h('button', { class: className, onclick: () => exportGradebook(classroom) }, icon('download'), 'Export CSV')

/**
 * GradesPage is the base class of a tab that shows the gradebook, which it fetches again whenever the grades change.
 */
export class GradesPage extends ClassComponent {
  /** The name of the tab. */
  tab = ''
  /** @type {Gradebook|null} */
  book = null
  /**
   * The revision of the grades that was last requested, or null if the gradebook must be fetched in any case.
   * @type {unknown}
   */
  #revision = null
  #isFetching = false
  #error = ''
  #expiryTimer = 0

  disconnectedCallback() {
    super.disconnectedCallback()
    clearTimeout(this.#expiryTimer)
  }

  refresh() {
    if (!this.isConnected) return
    const { tab, connection, gradesRevision } = this.classroom
    this.hidden = tab !== this.tab
    if (connection !== 'open') this.#revision = null
    else if (!this.hidden && !this.#isFetching && this.#revision !== gradesRevision) void this.#fetch()
    super.refresh()
  }

  /** Fetches the gradebook. When it expires or the request fails, clearing #revision makes `refresh` fetch it again. */
  async #fetch() {
    const { code, keys, gradesRevision } = this.classroom
    this.#isFetching = true
    this.#revision = gradesRevision
    try {
      this.book = await fetchGradebook(code, keys.key)
      this.#error = ''
      clearTimeout(this.#expiryTimer)
      this.#expiryTimer = window.setTimeout(() => {
        this.#revision = null
        this.refresh()
      }, getLifetime(this.book))
    } catch (error) {
      this.#revision = null
      this.#error = toSentence(errorMessage(error))
    }
    this.refresh()

    // #isFetching stays set during the pause, which limits the rate of requests.
    const pause = this.#error ? RETRY_DELAY_MS : PAUSE_PER_ROW_MS * (this.book?.rows.length ?? 0)
    await new Promise(resolve => setTimeout(resolve, pause))
    this.#isFetching = false
    this.refresh()
  }

  /** Renders the warnings that the grades are incomplete, out of date or not stored, or that devices are waiting. */
  renderWarnings() {
    const { frame, connection } = this.classroom
    const problem = connection === 'open' ? this.#error : this.classroom.offlineStatus
    return h(
      'div',
      { key: 'warnings' },
      frame?.persistent === false && renderMemoryWarning(),
      this.book?.incomplete && frame?.corruption && renderIncompleteWarning(this.classroom),
      renderPendingDevicesNotice(this.classroom),
      problem && h('p', { class: 'class-warning', role: 'alert' }, `The scores may be out of date. ${problem}`),
    )
  }

  /** The sentences that say how long a stored class is kept, or '' for a class in memory. */
  get storageNotice() {
    if (!this.classroom.frame?.persistent) return ''
    return ' This class is kept until you delete it. It holds students’ names, so delete it when the course is over.'
  }
}
