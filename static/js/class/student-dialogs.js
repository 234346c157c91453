// A student's dialogs for their own scores, for continuing on another device and for leaving the class.

import { deleteClassKeys } from '../app/teaching/class-keys.js'
import { defineComponent } from '../components/component.js'
import { h } from '../components/vdom.js'
import { pluralize } from '../model/text/names.js'
import { ClassDialog } from './class-dialogs.js'
import { formatPoints, stripMarkup } from './gradebook-model.js'
import { renderPersonalLink } from './personal-link.js'
import { renderAssignments, renderOwnScore } from './student-controls.js'

/** @import { Assignments } from './assignments.js' */

/**
 * Renders the score for a lecture, with the points for each answer, or for a former assignment.
 * @param {Assignments['scores'][0]} item
 */
function renderOtherScore(item) {
  const { column, score } = item
  const answers = score?.answers?.map(({ prompt, answer, points }) => {
    const resultText = answer ? `${pluralize(points, 'point')}: ${stripMarkup(answer)}` : 'Not answered'
    const result = h('span', { class: 'muted' }, resultText)
    return h('p', { class: 'small score-answer' }, stripMarkup(prompt), h('br'), result)
  })

  const title = h('strong', null, column.title)
  const total = h('p', { class: 'small' }, renderOwnScore(item, Boolean(score)))
  const details = answers && h('details', null, h('summary', { class: 'small' }, 'My answers'), answers)
  return h('li', { key: column.id }, h('div', { class: 'grow' }, title, total, details))
}

class MyWorkDialog extends ClassDialog {
  get heading() {
    return 'My work'
  }

  connectedCallback() {
    super.connectedCallback()
    const unsubscribe = this.classroom.subscribe(() => (this.isConnected ? this.refresh() : unsubscribe()))
    this.addEventListener('click', async event => {
      const opensAssignment = /** @type {Element} */ (event.target).matches('li > button')
      if (!opensAssignment) return
      await this.classroom.getWaiting('run')?.result // Until then, the button shows that it waits.
      this.close()
    })
  }

  renderBody() {
    const { assignments, frame } = this.classroom
    const { scores, grades } = assignments
    const { points = 0, maxPoints = 0 } = grades?.rows[0] ?? {}
    const total = maxPoints > 0 ? `Total: ${formatPoints(points, maxPoints)}` : 'Nothing is graded yet.'
    const { name, schoolId } = frame?.self ?? {}
    const identity = h('span', { class: 'muted' }, name, schoolId && ` · ${schoolId}`)
    const summary = h('p', null, h('strong', null, grades ? total : 'Loading…'), h('br'), identity)

    // These are the scores for lectures and former assignments.
    const otherScores = scores.filter(({ column }) => !assignments.find(column.name)).map(renderOtherScore)
    const otherSection = h(
      'section',
      { class: 'assignments' },
      h('h2', null, 'Other scores'),
      h('ul', null, otherScores),
    )

    return [summary, renderAssignments(this.classroom), otherScores.length > 0 && otherSection]
  }
}
defineComponent('rp-my-work-dialog', MyWorkDialog)

class OtherDeviceDialog extends ClassDialog {
  get heading() {
    return 'Your personal link'
  }

  renderBody() {
    return [
      h(
        'p',
        null,
        'To continue on another device, scan this code or open the link there. Both devices stay signed in.',
      ),
      renderPersonalLink(this.classroom.code, this.classroom.keys.key),
      h(
        'p',
        null,
        'Also save the link outside this browser, such as in a note. It signs you back in if the browser forgets you, as Safari does after seven days without a visit.',
      ),
      h('p', { class: 'muted' }, 'Keep the link private, because anyone who has it can answer in your name.'),
    ]
  }
}
defineComponent('rp-other-device-dialog', OtherDeviceDialog)

class LeaveClassDialog extends ClassDialog {
  get heading() {
    return 'Leave the class?'
  }

  get submitLabel() {
    const { mustStay, onRoster } = this.classroom.frame?.self ?? {}
    if (mustStay) return ''
    return onRoster ? 'Give back this ID' : 'Leave'
  }

  /** The text that says what leaving the class does, or why the student cannot leave. */
  get #explanation() {
    const { mustStay, onRoster, name, schoolId } = this.classroom.frame?.self ?? {}
    if (onRoster && mustStay) {
      return 'You can no longer give back this ID, because it has work or was given back too often. If it is not yours, tell your teacher.'
    }
    if (onRoster) {
      return `You are signed in as ${name} (${schoolId}). Giving back this ID signs out all of its devices. It stays on the roster, so its owner can join with it.`
    }
    return mustStay
      ? 'You have a graded answer or an adjusted score, so only your teacher can remove you. That deletes your scores.'
      : 'Your name, student ID, answers and scores will be deleted, including those in your teacher’s gradebook. This cannot be undone.'
  }

  renderBody() {
    return [
      h('p', null, this.#explanation),
      h('p', { class: 'muted' }, 'To stay in the class, save your personal link and close this page.'),
    ]
  }

  async submit() {
    const { classroom } = this
    if (!(await classroom.request({ do: 'leave' })) && classroom.connection !== 'ended') return false
    deleteClassKeys(classroom.code)
    location.hash = '#/learn'
    return true
  }
}
defineComponent('rp-leave-class-dialog', LeaveClassDialog)
