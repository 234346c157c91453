// The teacher's dialogs that decide which devices use a student's row: approving devices, moving a row and merging two.

import { defineComponent } from '../components/component.js'
import { labeledField } from '../components/labeled-field.js'
import { openDialog } from '../components/lazy.js'
import { h } from '../components/vdom.js'
import { pluralize } from '../model/text/names.js'
import { ClassDialog } from './class-dialogs.js'
import { renderDecisionButtons, renderDeviceCode } from './device-notices.js'
import { listDeviceRequests } from './device-requests.js'
import { renderPersonalLink } from './personal-link.js'

/** @import { Student } from '../net/classes.js' */
/** @import { DeviceRequest } from './device-requests.js' */

/** @param {Student} student */
const describeStudent = ({ name, schoolId }) => (schoolId ? `${name} (${schoolId})` : name)

class DeviceRequestsDialog extends ClassDialog {
  get heading() {
    return 'Devices waiting for approval'
  }

  connectedCallback() {
    super.connectedCallback()
    const unsubscribe = this.classroom.subscribe(() => (this.isConnected ? this.refresh() : unsubscribe()))
  }

  /** Redraws the dialog, and keeps the focus in it if the focused request has disappeared. */
  refresh() {
    const hadFocus = this.contains(document.activeElement)
    super.refresh()
    if (hadFocus && !this.contains(document.activeElement)) this.querySelector('h2')?.focus()
  }

  renderBody() {
    const { classroom } = this
    const requests = listDeviceRequests(classroom.students.values())
    if (requests.length === 0) return [h('p', { role: 'status' }, 'No device is waiting.')]

    const hasMismatch = requests.some(({ rowHasMismatch }) => rowHasMismatch)
    const items = requests.map(request => this.#renderRequest(request))
    return [
      h(
        'p',
        null,
        'An approved device can see the student’s scores and answer in their name. Anyone who knows an ID can ask, so compare the code with the student’s screen. If someone else has taken the ID, choose “Move to this device…”, which signs out the other devices.',
      ),
      hasMismatch && this.#renderRejectMismatches(),
      requests.length > 1 && this.#renderApproveAll(requests),
      h('ul', { class: 'device-requests', key: 'list' }, items),
    ]
  }

  #renderRejectMismatches() {
    const reject = this.classroom.bindRequest('mismatches', { do: 'reject-mismatches' })
    return h(
      'p',
      { class: 'row', key: 'mismatches' },
      h('button', { class: 'btn', ...reject }, 'Reject all mismatched names'),
      h('span', { class: 'small' }, 'You can then approve the rest.'),
    )
  }

  /**
   * Renders the button that approves the requests without a conflict, if there are any.
   * @param {DeviceRequest[]} requests
   */
  #renderApproveAll(requests) {
    const devices = requests.filter(({ conflict }) => !conflict).map(({ device }) => device)
    if (devices.length === 0) return null

    const skipped = requests.length - devices.length
    const approve = this.classroom.bindRequest('all devices', { do: 'approve-devices', devices })
    return h(
      'p',
      { class: 'row', key: 'all' },
      h('button', { class: 'btn primary', ...approve }, 'Approve all'),
      skipped > 0 && h('span', { class: 'small' }, `Skips ${pluralize(skipped, 'request')} with a warning.`),
    )
  }

  /**
   * Renders a device's request to use a student's ID, with the teacher's choices.
   * @param {DeviceRequest} request
   */
  #renderRequest(request) {
    const { device, code, name, student, conflict } = request
    const move = () => {
      this.close()
      openDialog('rp-move-student-dialog', { student, request })
    }
    const spokenCode = h('span', { class: 'visually-hidden' }, ` ${code}`)
    const moveButton = h('button', { class: 'btn', onclick: move }, 'Move to this device…', spokenCode)

    return h(
      'li',
      { key: device },
      h('p', { class: 'row' }, h('strong', { class: 'grow' }, describeStudent(student)), renderDeviceCode(code)),
      name && name !== student.name && h('p', { class: 'small muted' }, `The device entered the name “${name}”.`),
      conflict && h('p', { class: 'small warn' }, conflict),
      h('div', { class: 'row', key: 'actions' }, renderDecisionButtons(this.classroom, request), moveButton),
    )
  }
}
defineComponent('rp-device-requests-dialog', DeviceRequestsDialog)

/** StudentLinkDialog shows the teacher the personal link of `args.student`, whose key is `args.key` if it is known. */
class StudentLinkDialog extends ClassDialog {
  #key = ''

  get heading() {
    return `Personal link for ${this.args.student.name}`
  }

  async connectedCallback() {
    super.connectedCallback()
    const { key, student } = this.args
    this.#key = key ?? (await this.classroom.request({ do: 'student-key', studentId: student.studentId }))?.key
    this.refresh()
  }

  renderBody() {
    return [
      h('p', null, 'Give this link only to this student, because anyone who has it can answer in their name.'),
      this.#key && renderPersonalLink(this.classroom.code, this.#key),
    ]
  }
}
defineComponent('rp-student-link-dialog', StudentLinkDialog)

const WORK_CHOICES = {
  keep: ['Keep the work', 'The student did it, for example on a phone that is now lost.'],
  discard: ['Delete the work', 'Someone else did it. This cannot be undone.'],
}

/** MoveStudentDialog gives the row of `args.student` to the pending device `args.request`, or else to a new link. */
class MoveStudentDialog extends ClassDialog {
  /** @type {''|'keep'|'discard'} */
  work = ''

  get heading() {
    return `Move ${this.args.student.name} to another device?`
  }

  get submitLabel() {
    return 'Move'
  }

  get disabledReason() {
    return this.work ? '' : 'Choose what happens to the work.'
  }

  renderBody() {
    const { student, request } = this.args
    const successor = request
      ? ['The device that shows ', renderDeviceCode(request.code), ' takes over.']
      : 'You get a new link to give to the student.'
    const workChoices = Object.entries(WORK_CHOICES).map(([value, [label, note]]) => {
      const radio = h('input', { type: 'radio', name: 'work', value, onchange: this.bindField('work') })
      const text = h('span', null, label, h('br'), h('span', { class: 'small muted' }, note))
      return h('label', { class: 'check' }, radio, text)
    })

    return [
      h(
        'p',
        null,
        `Every device that is signed in as ${describeStudent(student)} loses access to the class and its runs, and the personal link stops working. `,
        successor,
      ),
      h('fieldset', { class: 'field-group' }, h('legend', null, 'Answers and submissions so far'), workChoices),
      h('p', { class: 'small muted' }, 'Your overrides, excusals and extensions stay in either case.'),
    ]
  }

  async submit() {
    const { student, request } = this.args
    const done = await this.classroom.request({
      do: 'move',
      studentId: student.studentId,
      device: request?.device,
      discardWork: this.work === 'discard',
    })
    if (!done) return false
    this.close()
    if (done.key) openDialog('rp-student-link-dialog', { student, key: done.key })
    return true
  }
}
defineComponent('rp-move-student-dialog', MoveStudentDialog)

/** MergeStudentsDialog merges the row of `args.student` into another. `args.into` is the ID of the one to suggest. */
class MergeStudentsDialog extends ClassDialog {
  into = ''

  get heading() {
    return `Merge ${this.args.student.name} with another student`
  }

  get submitLabel() {
    return 'Merge'
  }

  get disabledReason() {
    return this.into ? '' : 'Choose a student.'
  }

  connectedCallback() {
    this.into = String(this.args.into ?? '')
    super.connectedCallback()
  }

  renderBody() {
    const { student } = this.args
    const others = [...this.classroom.students.values()]
      .filter(({ studentId }) => studentId !== student.studentId)
      .filter(({ onRoster }) => !onRoster || !student.onRoster) // Each line of the roster needs its own row.
      .sort((a, b) => a.name.localeCompare(b.name))
    const keptIdentity = student.onRoster
      ? 'The name and ID from the roster stay.'
      : 'The student that you choose keeps their name and ID.'
    const renderOption = (/** @type {Student} */ other) =>
      h('option', { value: other.studentId, selected: String(other.studentId) === this.into }, describeStudent(other))
    const placeholder = h('option', { value: '' }, 'Choose a student')
    const select = h('select', { onchange: this.bindField('into') }, placeholder, others.map(renderOption))

    return [
      h(
        'p',
        null,
        this.args.into && 'Another student already has that ID. ',
        `If ${describeStudent(student)} has joined twice, merge the two rows. `,
        'The result has the better work for each item, and the devices of both rows can use it.',
      ),
      labeledField('Merge into', select),
      h('p', { class: 'muted' }, `${keptIdentity} This cannot be undone.`),
    ]
  }

  async submit() {
    const { studentId } = this.args.student
    return Boolean(await this.classroom.request({ do: 'merge', studentId, into: Number(this.into) }))
  }
}
defineComponent('rp-merge-students-dialog', MergeStudentsDialog)
