// Dialogs for class challenges. The teacher assigns challenges and reviews the results, and students start challenges
// and submit solutions.

import { download } from '../app/exports.js'
import { fetchScenarios, createShareLink, errorMessage } from '../net/api.js'
import { fetchSubmissionsCSV } from '../net/classes.js'
import { defineComponent } from '../components/component.js'
import { starRating } from '../components/stars.js'
import { h } from '../components/vdom.js'
import { toSentence } from '../model/format.js'
import { renderBadge } from './badge.js'
import { ClassDialog } from './class-dialogs.js'
import { challengeChecklist } from './challenge-checklist.js'
import { countMatchingSubmissions } from './roster.js'

/** @typedef {import('../net/wire.js').ScenarioCard} ScenarioCard */

class ChallengeListDialog extends ClassDialog {
  /** @type {ScenarioCard[]} */
  cards = []
  #unsubscribe = this.classroom.subscribe(() => this.refresh())

  get sizeCssClass() {
    return 'large'
  }

  connectedCallback() {
    super.connectedCallback()
    void fetchScenarios().then(
      cards => {
        this.cards = cards
        this.refresh()
      },
      error => this.app.showToast(error.message, 'warn'),
    )
  }

  disconnectedCallback() {
    super.disconnectedCallback()
    this.#unsubscribe()
  }

  /** The names of the challenges assigned to the class. @returns {string[]} */
  get assigned() {
    return this.classroom.frame?.challenges ?? []
  }

  /** @param {string} name */
  getChallengeTitle(name) {
    return this.cards.find(card => card.name === name)?.title ?? name
  }
}

class AssignChallengesDialog extends ChallengeListDialog {
  get heading() {
    return 'Challenges and submissions'
  }

  get submitLabel() {
    return 'Assign'
  }

  renderBody() {
    const { classroom, assigned } = this
    const submitters = [...classroom.students.values()].filter(student => student.handIns?.length)
    return [
      assigned.length > 0 &&
        h(
          'section',
          { class: 'submissions' },
          h(
            'table',
            null,
            h(
              'caption',
              { class: 'small muted' },
              submitters.length
                ? 'Best verified result per student (stars and number of actions)'
                : 'No submissions yet.',
            ),
            submitters.length > 0 &&
              h(
                'thead',
                null,
                h(
                  'tr',
                  null,
                  h('th', { scope: 'col' }, 'Student'),
                  assigned.map(name => h('th', { scope: 'col' }, this.getChallengeTitle(name))),
                ),
              ),
            h(
              'tbody',
              null,
              submitters.map(student =>
                h(
                  'tr',
                  { key: student.who },
                  h('th', { scope: 'row' }, renderBadge(student), ' ', student.name),
                  assigned.map(name => {
                    const submission = student.handIns?.find(({ challenge }) => challenge === name)
                    return h(
                      'td',
                      null,
                      submission
                        ? submission.solved
                          ? [starRating(submission.stars ?? 0), ` ${submission.actions ?? 0}`]
                          : 'not solved'
                        : '',
                      submission?.note && h('p', { class: 'small muted submission-note' }, submission.note),
                    )
                  }),
                ),
              ),
            ),
          ),
          countMatchingSubmissions(submitters) > 0 &&
            h('p', { class: 'small muted' }, 'Short solutions often coincide, so the same steps do not prove copying.'),
          h('button', { class: 'btn', onclick: () => void this.#downloadCsv() }, 'Download all submissions (CSV)'),
        ),
      h('h3', null, 'Assigned challenges'),
      challengeChecklist(this.cards, assigned),
    ]
  }

  async #downloadCsv() {
    const { code, keys, frame } = this.classroom
    try {
      download(await fetchSubmissionsCSV(code, keys.key), `${frame?.title ?? code}.csv`)
    } catch (error) {
      this.app.showToast(errorMessage(error), 'warn')
    }
  }

  async submit() {
    const form = new FormData(/** @type {HTMLFormElement} */ (this.querySelector('form')))
    return Boolean(await this.classroom.request({ do: 'assign', challenges: form.getAll('challenge').map(String) }))
  }
}
defineComponent('rp-assign-challenges-dialog', AssignChallengesDialog)

class SubmitChallengeDialog extends ChallengeListDialog {
  #resultMessage = ''
  #busy = false

  get heading() {
    return 'Assigned challenges'
  }

  /** The name of the assigned challenge that the student has open, or '' if none is open. */
  get #currentChallengeName() {
    const { scenario } = this.state
    return this.classroom.inOwnRun && scenario?.challenge && this.assigned.includes(scenario.name) ? scenario.name : ''
  }

  renderBody() {
    const { handIns = [] } = this.classroom.frame?.me ?? {}
    return [
      h('p', { role: 'status' }, this.#resultMessage),
      this.assigned.length === 0 && h('p', null, 'Your teacher has not assigned any challenges.'),
      h(
        'ul',
        { class: 'stack' },
        this.assigned.map(name => {
          const best = handIns.find(submission => submission.challenge === name)
          const isOpen = name === this.#currentChallengeName
          return h(
            'li',
            { class: 'share-row', key: name },
            h(
              'div',
              { class: 'grow' },
              h('strong', null, this.getChallengeTitle(name)),
              h(
                'p',
                { class: 'small muted' },
                best
                  ? best.solved
                    ? ['submitted ', starRating(best.stars ?? 0)]
                    : 'submitted, not solved'
                  : 'not submitted yet',
              ),
            ),
            isOpen
              ? h(
                  'button',
                  {
                    class: 'btn primary',
                    'aria-disabled': this.#busy ? 'true' : null,
                    onclick: () => void this.#submitRun(name),
                  },
                  'Submit this run',
                )
              : h(
                  'button',
                  { class: 'btn', onclick: () => void this.#startChallenge(name) },
                  best ? 'Try again' : 'Start',
                ),
          )
        }),
      ),
    ]
  }

  /** @param {string} name */
  async #startChallenge(name) {
    this.close()
    await this.classroom.startChallenge(name)
  }

  /** @param {string} challenge */
  async #submitRun(challenge) {
    if (this.#busy) return
    this.#busy = true
    this.refresh()
    const { session, key, branch, cursor } = this.state
    try {
      const { link } = await createShareLink(session, key, { branch, cursor, short: false })
      const result = await this.classroom.request({ do: 'hand-in', challenge, link })
      if (result)
        this.#resultMessage = result.solved
          ? `Submitted. You solved it in ${result.actions} actions and earned ${result.stars} of 3 stars.`
          : `Submitted. ${toSentence(result.why ?? 'the challenge is not solved')}`
    } catch (error) {
      this.#resultMessage = errorMessage(error)
    }
    this.#busy = false
    this.refresh()
  }
}
defineComponent('rp-submit-challenge-dialog', SubmitChallengeDialog)
