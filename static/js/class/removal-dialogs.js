// Confirmation dialogs for removing students and deleting a class.

import { errorMessage } from '../net/api.js'
import { deleteClass } from '../net/classes.js'
import { deleteClassKeys } from '../app/teaching/class-keys.js'
import { defineComponent } from '../components/component.js'
import { h } from '../components/vdom.js'
import { ClassDialog } from './class-dialogs.js'
import { renderExportButton } from './grades-page.js'

/**
 * Renders a warning that grades will be lost, with a way to save them.
 * @param {ClassDialog} dialog
 * @param {string} text
 */
const renderGradesWarning = ({ classroom }, text) => [
  h('p', null, h('strong', null, text), ' This cannot be undone, so export the gradebook first if you need it.'),
  h('p', null, renderExportButton(classroom)),
]

class RemoveStudentsDialog extends ClassDialog {
  requireApproval = false

  /** @returns {number[]} */
  get #studentIds() {
    return this.args.who
  }

  get heading() {
    const [first, ...others] = this.#studentIds
    return others.length
      ? `Remove ${others.length + 1} students?`
      : `Remove ${this.classroom.students.get(first)?.name}?`
  }

  get submitLabel() {
    return 'Remove'
  }

  renderBody() {
    const { frame, students } = this.classroom
    const areAllWaiting = this.#studentIds.every(id => students.get(id)?.waiting)
    const isAnyOnRoster = this.#studentIds.some(id => students.get(id)?.onRoster)
    const canRejoin = frame?.joinPolicy === 'open' && !frame.hasRoster

    return [
      areAllWaiting
        ? h('p', null, 'They have not been admitted, so they have no grades.')
        : renderGradesWarning(this, 'Their grades, answers and submissions will be deleted.'),
      isAnyOnRoster &&
        h('p', { class: 'muted' }, 'They are also removed from the roster, and cannot join until you import it again.'),
      canRejoin && this.#renderApprovalOffer(),
    ]
  }

  /** Warns that the students can join again, and offers to require approval. */
  #renderApprovalOffer() {
    const onchange = (/** @type {any} */ event) => (this.requireApproval = event.currentTarget.checked)
    const checkbox = h('input', { type: 'checkbox', '.checked': this.requireApproval, onchange })
    return [
      h('p', { class: 'muted' }, 'Removed students can join again, because anyone with the class code can join.'),
      h('label', { class: 'check' }, checkbox, h('span', null, 'Require my approval for new students')),
    ]
  }

  async submit() {
    const { classroom } = this
    if (this.requireApproval && !(await classroom.request({ do: 'join-policy', joinPolicy: 'approval' }))) return false
    return Boolean(await classroom.request({ do: 'remove', studentIds: this.#studentIds }))
  }
}
defineComponent('rp-remove-students-dialog', RemoveStudentsDialog)

class DeleteClassDialog extends ClassDialog {
  get heading() {
    return 'Delete the class?'
  }

  get submitLabel() {
    return 'Delete class'
  }

  renderBody() {
    return [
      renderGradesWarning(this, 'The class, its code and all its grades will be deleted immediately.'),
      h(
        'p',
        { class: 'muted' },
        'If you want to use the class again, just close this tab. Your teacher link will bring you back.',
      ),
    ]
  }

  async submit() {
    const { code, keys } = this.classroom
    try {
      await deleteClass(code, keys.key)
    } catch (error) {
      this.app.showToast(errorMessage(error), 'warn')
      return false
    }
    deleteClassKeys(code)
    location.hash = '#/learn'
    return true
  }
}
defineComponent('rp-delete-class-dialog', DeleteClassDialog)
