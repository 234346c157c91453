// The teacher link: the reminder and the dialog for saving it, and the form that opens a class with it at any address.

import { copyLink } from '../app/sharing/clipboard.js'
import { loadClassKeys } from '../app/teaching/class-keys.js'
import { download } from '../app/sharing/exports.js'
import { pageUrl } from '../app/sharing/share-urls.js'
import { Component, defineComponent } from '../components/component.js'
import { icon } from '../components/icons.js'
import { labeledField } from '../components/labeled-field.js'
import { openDialog } from '../components/lazy.js'
import { h } from '../components/vdom.js'
import { ApiError } from '../net/api.js'
import { fetchGradebook } from '../net/classes.js'
import { parsePastedLink } from './class-code.js'
import { ClassDialog } from './class-dialogs.js'
import { formatLinkFile, listLinkAdvice } from './teacher-link-text.js'

/** @import { Child } from '../components/vdom.js' */
/** @import { ClassFrame } from '../net/classes.js' */

/**
 * Renders the button that stays in the class bar until the teacher link is saved.
 * @param {ClassFrame} frame
 * @param {boolean} isNarrow
 */
export function renderLinkReminder(frame, isNarrow) {
  if (!frame.linkUnsaved || frame.corruption) return null // A corrupted class cannot store the confirmation.
  return h(
    'button',
    {
      key: 'reminder',
      class: 'btn teacher-link-reminder',
      title: 'You need this link to open the class in another browser or at another address',
      onclick: () => openDialog('rp-teacher-link-dialog'),
    },
    isNarrow ? 'Save link' : 'Save teacher link',
  )
}

/**
 * TeacherLinkDialog asks for a confirmation, because a page cannot tell whether a download or a printout was canceled.
 */
class TeacherLinkDialog extends ClassDialog {
  #hasTakenLink = false
  #copyStatus = ''
  #isReminder = Boolean(this.classroom.frame?.linkUnsaved)

  get heading() {
    return 'Your teacher link'
  }

  get sizeCssClass() {
    return 'large teacher-link-dialog'
  }

  get submitLabel() {
    return this.#isReminder ? 'I have saved it' : ''
  }

  get disabledReason() {
    return this.#hasTakenLink ? '' : 'Download, copy or print the link first.'
  }

  renderBody() {
    const { code, keys, frame } = this.classroom
    const link = pageUrl(`#/class/${code}/${keys.key}`)
    const details = { code, link, title: keys.title, persistent: Boolean(frame?.persistent) }
    const text = formatLinkFile(details)
    const saveFile = () => download(new Blob([text], { type: 'text/plain' }), `raftplay-teacher-link-${code}.txt`)

    /** @type {(take: () => unknown, ...label: Child[]) => Child} */
    const button = (take, ...label) =>
      h('button', { class: 'btn', type: 'button', onclick: () => void this.#takeLink(take) }, ...label)
    const waysToSave = h(
      'div',
      { class: 'row' },
      button(saveFile, icon('download'), 'Download'),
      button(() => this.#copy(link), 'Copy link'),
      button(() => print(), 'Print…'),
      h('span', { class: 'small', role: 'status' }, this.#copyStatus),
    )

    return [
      h('p', null, 'This link is your password for the class and its grades. Save it outside this browser.'),
      waysToSave,
      this.#renderLinkField(link),
      listLinkAdvice(details).map(([topic, advice]) =>
        h('p', { class: 'small muted' }, h('strong', null, topic), ` ${advice}`),
      ),
      h('pre', { class: 'teacher-link-printed', translate: 'no' }, text),
    ]
  }

  /**
   * Renders the link for copying by hand. It is hidden at first, because this screen may be on a projector.
   * @param {string} link
   */
  #renderLinkField(link) {
    const onfocus = (/** @type {any} */ event) => {
      event.currentTarget.select()
      void this.#takeLink(() => {}) // Selecting the link counts as taking a copy.
    }
    const input = h('input', {
      type: 'text',
      class: 'teacher-link-field',
      readonly: true,
      'aria-label': 'Teacher link',
      '.value': link,
      onfocus,
    })
    return h('details', null, h('summary', null, 'Show the link'), input)
  }

  /**
   * Runs `take`, which gives the teacher a copy of the link, and allows the confirmation.
   * @param {() => unknown} take
   */
  async #takeLink(take) {
    await take()
    this.#hasTakenLink = true
    this.refresh()
  }

  /** @param {string} link */
  async #copy(link) {
    this.#copyStatus = await copyLink(link)
    if (isSecureContext) return
    // A page at a laptop's plain HTTP address has no clipboard access.
    this.querySelector('details')?.setAttribute('open', '')
    this.querySelector('input')?.focus()
  }

  async submit() {
    if (!(await this.classroom.request({ do: 'link-saved' }))) return false
    this.close() // The reminder is about to disappear, so the focus cannot return to it.
    ;/** @type {HTMLElement|null} */ (document.querySelector('.class-bar .class-code'))?.focus()
    return true
  }
}
defineComponent('rp-teacher-link-dialog', TeacherLinkDialog)

/**
 * Renders a collapsed form for a teacher whose browser has no valid key.
 * @param {string} summary
 */
export const renderTeacherSignIn = summary =>
  h(
    'details',
    { class: 'teacher-sign-in', key: 'teacher-sign-in' },
    h('summary', null, summary),
    h('rp-teacher-link-form'),
  )

/** TeacherLinkForm opens a class on this server with a pasted teacher link, whichever address the link has. */
class TeacherLinkForm extends Component {
  #errorMessage = ''

  render() {
    return [
      h(
        'form',
        { class: 'class-form', onsubmit: (/** @type {SubmitEvent} */ event) => this.#openClass(event) },
        labeledField(
          'Paste your teacher link',
          h('input', { type: 'text', name: 'link', required: true, autocomplete: 'off', spellcheck: 'false' }),
        ),
        this.#errorMessage && h('p', { class: 'warn', role: 'alert' }, this.#errorMessage),
        h('button', { type: 'submit', class: 'btn', key: 'open' }, 'Open class'),
      ),
      h(
        'p',
        { class: 'small muted' },
        'A link with an old address works here too. If the link is lost, run ',
        h('code', null, 'raftplay classes list --data DIR'),
        ' and ',
        h('code', null, 'raftplay classes new-link CODE --data DIR'),
        ' on the server’s computer, or ask its operator to. DIR is the server’s data directory.',
      ),
    ]
  }

  /** @param {SubmitEvent} event */
  #openClass(event) {
    event.preventDefault()
    const hash = parsePastedLink(String(new FormData(/** @type {HTMLFormElement} */ (event.target)).get('link')))
    this.#errorMessage = hash ? '' : 'Paste the whole link. It ends with /class/, the class code and a long key.'
    this.refresh()
    if (hash) location.hash = hash
  }
}
defineComponent('rp-teacher-link-form', TeacherLinkForm)

/**
 * Reports whether this browser has a teacher's key for the class that the server rejects.
 * @param {string} code
 */
export async function hasRejectedTeacherKey(code) {
  const keys = loadClassKeys(code)
  if (!keys?.leads) return false
  try {
    await fetchGradebook(code, keys.key)
    return false
  } catch (error) {
    return error instanceof ApiError && error.status === 403
  }
}
