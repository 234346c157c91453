// Class dialogs for showing the class code and links, renaming a class, editing a student, and presenting another run.

import { pageUrl } from '../app/sharing/share-urls.js'
import { Dialog } from '../components/dialog.js'
import { defineComponent } from '../components/component.js'
import { openDialog } from '../components/lazy.js'
import { h } from '../components/vdom.js'
import { labeledField } from '../components/labeled-field.js'
import { spellPhonetically } from './class-code.js'
import { currentClassroom } from './class-component.js'
import { normalizeSchoolId } from './class-membership.js'
import { renderInvitation } from './invitation.js'

/** @import { Classroom } from './classroom.js' */

/** ClassDialog is the base class for dialogs that operate on the current class. */
export class ClassDialog extends Dialog {
  classroom = /** @type {Classroom} */ (currentClassroom())
}

class ClassCodeDialog extends ClassDialog {
  get heading() {
    return this.classroom.frame?.title ?? 'Class'
  }

  get sizeCssClass() {
    return 'large class-code-dialog'
  }

  renderBody() {
    const { code } = this.classroom
    return [
      renderInvitation(code),
      h('p', { class: 'small muted' }, `Spelled out: ${spellPhonetically(code)}. The code gives no teacher access.`),
    ]
  }
}
defineComponent('rp-class-code-dialog', ClassCodeDialog)

/** PreviewDialog gives the teacher a link that opens the class as a student who has no row. */
class PreviewDialog extends ClassDialog {
  #key = ''

  get heading() {
    return 'Preview as a student'
  }

  async connectedCallback() {
    super.connectedCallback()
    this.#key = (await this.classroom.request({ do: 'preview' }))?.key ?? ''
    this.refresh()
  }

  renderBody() {
    const href = pageUrl(`?preview#/class/${this.classroom.code}/${this.#key}`)
    const link = { class: 'btn primary', href, target: '_blank', rel: 'noopener', onclick: () => this.close() }
    return [
      h(
        'p',
        null,
        'The preview shows the class as a student sees it. You can answer questions and do assignments there. None of that counts, and the preview has no row in the gradebook.',
      ),
      this.#key && h('p', null, h('a', link, 'Open the preview in a new tab')),
    ]
  }
}
defineComponent('rp-class-preview-dialog', PreviewDialog)

/**
 * NameDialog edits the name and student ID of the student `args.who`. If no student is given, a teacher uses it to
 * rename the class, and a student uses it to change their own name.
 */
class NameDialog extends ClassDialog {
  name = ''
  schoolId = ''

  get #student() {
    return this.classroom.students.get(this.args.who)
  }

  get heading() {
    if (this.#student) return `Edit ${this.#student.name}`
    return this.classroom.isTeacher ? 'Rename class' : 'Change my name'
  }

  get submitLabel() {
    return this.#student ? 'Save' : 'Rename'
  }

  connectedCallback() {
    const { frame } = this.classroom
    this.name = this.#student?.name ?? frame?.self?.name ?? frame?.title ?? ''
    this.schoolId = this.#student?.schoolId ?? ''
    super.connectedCallback()
  }

  renderBody() {
    return [
      labeledField(
        'Name',
        h('input', { type: 'text', maxlength: 80, '.value': this.name, oninput: this.bindField('name') }),
      ),
      this.#student &&
        labeledField(
          'Student ID',
          h('input', { type: 'text', maxlength: 64, '.value': this.schoolId, oninput: this.bindField('schoolId') }),
        ),
    ]
  }

  /**
   * Returns the other student who has the given school ID, if there is one.
   * @param {string} schoolId
   */
  #findOtherHolder(schoolId) {
    const sought = normalizeSchoolId(schoolId)
    const students = [...this.classroom.students.values()]
    return students.find(other => other !== this.#student && other.schoolId?.toLowerCase() === sought)
  }

  /** Saves the changes, and returns whether the dialog is done. If the ID is another student's, it offers a merge. */
  async submit() {
    const { classroom, name, schoolId } = this
    const holder = this.#findOtherHolder(schoolId)
    if (holder) {
      this.close()
      openDialog('rp-merge-students-dialog', { student: this.#student, into: holder.studentId })
      return true
    }

    const changesId = this.#student && schoolId !== (this.#student.schoolId ?? '')
    if (changesId) {
      const saved = await classroom.request({ do: 'set-school-id', studentId: this.args.who, schoolId })
      if (!saved) return false
    }

    if (name === this.#student?.name) return true
    return Boolean(await classroom.request(this.#buildRenameRequest(name)))
  }

  /** @param {string} name */
  #buildRenameRequest(name) {
    if (this.#student) return { do: 'rename', studentId: this.args.who, name }
    return this.classroom.isTeacher ? { do: 'title', title: name } : { do: 'name', name }
  }
}
defineComponent('rp-class-name-dialog', NameDialog)

class PresentRunDialog extends ClassDialog {
  get heading() {
    return 'Present another run'
  }

  connectedCallback() {
    super.connectedCallback()
    this.addEventListener('rp-run-selected', () => {
      this.classroom.selectTab('live')
      this.close()
    })
  }

  renderBody() {
    return [
      h(
        'p',
        { class: 'muted' },
        'The class sees the new run immediately. Students keep any copies they made of the previous run.',
      ),
      h('rp-run-selector'),
    ]
  }
}
defineComponent('rp-present-run-dialog', PresentRunDialog)
