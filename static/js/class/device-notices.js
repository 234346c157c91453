// What the new device, the student's other devices and the teacher see while a device waits for approval.

import { deleteClassKeys } from '../app/teaching/class-keys.js'
import { defineComponent } from '../components/component.js'
import { openDialog } from '../components/lazy.js'
import { h } from '../components/vdom.js'
import { markWaiting } from '../components/waiting.js'
import { pluralize } from '../model/text/names.js'
import { ClassComponent } from './class-component.js'
import { listDeviceRequests } from './device-requests.js'

/** @import { Classroom } from './classroom.js' */
/** @import { PendingDevice } from '../net/classes.js' */

/**
 * Renders the code that identifies a pending device on every screen.
 * @param {string} code
 */
export const renderDeviceCode = code => h('b', { class: 'device-code', translate: 'no' }, code)

/**
 * Renders the buttons that decide a request.
 * @param {Classroom} classroom
 * @param {PendingDevice} request
 */
export const renderDecisionButtons = (classroom, { device, code }) =>
  Object.entries({ 'approve-device': 'Approve', 'reject-device': 'Reject' }).map(([action, label]) =>
    h(
      'button',
      { class: 'btn', ...classroom.bindRequest(`device ${device}`, { do: action, device }) },
      label,
      h('span', { class: 'visually-hidden' }, ` ${code}`),
    ),
  )

/**
 * Returns the heading and the advice for a device that waits.
 * @param {PendingDevice} request
 */
function describeOwnRequest({ rejected, mismatch, unclaimed }) {
  if (mismatch) {
    return [
      'The ID and the name do not match',
      'Check your student ID, and enter your first and last name as your school has them. If both are right, show this code to your teacher.',
    ]
  }
  if (rejected) {
    return [
      'The other device rejected this request',
      'If the student ID is yours, someone else may be using it. Show this code to your teacher, who can move the ID to this device.',
    ]
  }
  if (unclaimed) {
    return ['Waiting for approval', 'Your teacher needs to approve this device, and may ask for this code.']
  }
  return [
    'Approve this device',
    'Another device has joined with this student ID. If it is yours, open the class there and approve this code. If it is not yours, or the class no longer opens there, show this code to your teacher.',
  ]
}

/**
 * Renders the waiting screen of a pending device.
 * @param {Classroom} classroom
 * @param {PendingDevice} request
 */
export function renderOwnRequest(classroom, request) {
  const [heading, advice] = describeOwnRequest(request)
  const cancel = async () => {
    const done = await classroom.performRequest('membership', { do: 'leave' })
    const hasLeft = done || classroom.connection === 'ended'
    if (!hasLeft) return
    deleteClassKeys(classroom.code)
    location.hash = `#/c/${classroom.code}`
  }
  const mark = markWaiting(classroom.isWaiting('membership'))
  return [
    h('h2', null, heading),
    h('p', null, advice),
    renderDeviceCode(request.code),
    h(
      'p',
      { class: 'muted' },
      'You can close this page and come back. The class opens here once the device is approved. The request expires after 24 hours.',
    ),
    h('button', { class: request.mismatch ? 'btn primary' : 'btn', ...mark, onclick: cancel }, 'Change ID or name'),
  ]
}

/**
 * Renders the screen of a pending device whose request has ended.
 * @param {string} classCode
 */
export const renderEndedRequest = classCode => [
  h('h2', null, 'This device was not approved'),
  h(
    'p',
    null,
    'The request was rejected or has expired. If the student ID is yours, try again, or ask your teacher for your personal link.',
  ),
  h('a', { class: 'btn', href: `#/c/${classCode}`, onclick: () => deleteClassKeys(classCode) }, 'Try again'),
]

/**
 * Renders the teacher's notice of pending devices, if there are any.
 * @param {Classroom} classroom
 */
export function renderPendingDevicesNotice({ students }) {
  const count = listDeviceRequests(students.values()).length
  return (
    count > 0 &&
    h(
      'p',
      { class: 'class-warning pending-devices', key: 'devices' },
      h('span', { class: 'grow' }, `${pluralize(count, 'device')} waiting for approval`),
      h('button', { class: 'btn', onclick: () => openDialog('rp-device-requests-dialog') }, 'Review devices…'),
    )
  )
}

/** NewDeviceNotice asks a student to approve or reject the devices that have joined with their ID. */
class NewDeviceNotice extends ClassComponent {
  render() {
    const { classroom } = this
    const requests = classroom.connection === 'ended' ? [] : (classroom.frame?.self?.pendingDevices ?? [])
    this.hidden = requests.length === 0
    return requests.map(request =>
      h(
        'div',
        { class: 'row', key: request.device },
        h(
          'p',
          { role: 'alert' },
          'A new device wants to use your student ID. Approve it only if it is yours and shows ',
          renderDeviceCode(request.code),
          '.',
        ),
        renderDecisionButtons(classroom, request),
      ),
    )
  }
}
defineComponent('rp-new-device-notice', NewDeviceNotice)
