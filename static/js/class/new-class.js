// The form for creating a class, and the selector for the run that the teacher presents.

import { isPreviewTab } from '../app/settings/prefs.js'
import { ApiError, fetchScenarios, errorMessage } from '../net/api.js'
import { createClass } from '../net/classes.js'
import { site } from '../net/site.js'
import { h } from '../components/vdom.js'
import { labeledField } from '../components/labeled-field.js'
import { Component, defineComponent } from '../components/component.js'
import { groupCatalog } from '../catalog/catalog-groups.js'
import { saveClassKeys } from '../app/teaching/class-keys.js'
import { isStoredLesson, listDrafts } from '../app/teaching/drafts.js'
import { setPresenting } from '../app/playback/presentation.js'
import { parseRoute } from '../app/navigation/route.js'
import { toSentence } from '../model/text/format.js'
import { currentClassroom } from './class-component.js'
import { renderMemoryWarning } from './grades-page.js'

/** @import { AdmissionPolicy } from '../net/classes.js' */
/** @import { ScenarioCard, SessionRequest } from '../net/wire.js' */

/** @type {Record<AdmissionPolicy, [label: string, about: string]>} */
export const JOIN_POLICIES = {
  open: ['Open', 'Anyone with the code can join.'],
  approval: ['By approval', 'Students with the code wait until you admit them.'],
  closed: ['Stop new joins', 'No new students can join. Current students stay.'],
}

/** The start of an option's value that continues with the text of a draft. */
const DRAFT_PREFIX = 'draft:'

/**
 * Returns the options of the run selector: a new five-node cluster, the class's own lessons, the editor's drafts, and
 * the scenarios grouped as in the catalog.
 * @param {ScenarioCard[]} cards
 */
const renderRunOptions = cards => [
  h('option', { value: '' }, 'A new five-node cluster'),
  currentClassroom()
    ?.frame?.assignments?.filter(({ name }) => isStoredLesson(name))
    .map(({ name, title }) => h('option', { value: name }, `Assignment “${title}”`)),
  listDrafts().map(({ title, text }) => h('option', { value: DRAFT_PREFIX + text }, `Draft “${title}”`)),
  groupCatalog(cards.filter(card => !card.errorCount)).map(({ tab, title, cards: groupCards }) =>
    h(
      'optgroup',
      { label: tab.groups ? `${tab.title}: ${title}` : title },
      groupCards.map(({ name, title }) => h('option', { value: name }, title)),
    ),
  ),
]

/**
 * Returns the session request for the named scenario or draft, or for a five-node cluster if the name is empty.
 * @param {string} scenario
 * @returns {SessionRequest}
 */
function buildSessionRequest(scenario) {
  if (scenario.startsWith(DRAFT_PREFIX)) return { source: scenario.slice(DRAFT_PREFIX.length) }
  return scenario ? { scenario } : { config: { nodes: 5 }, startingPoint: 'fresh' }
}

const SHARED_RUN_OPTION = 'shared run'

/**
 * Returns the encoded run in the URL's `link` parameter, or '' if there is none. The share dialog sets this
 * parameter.
 */
const getSharedRunFromUrl = () => new URLSearchParams(location.hash.split('?')[1]).get('link') ?? ''

/**
 * Returns the field for the operator's secret. The page sends the secret once and does not store it.
 * @param {boolean} isRejected  whether the server has rejected the last value
 */
const renderSecretField = isRejected => [
  labeledField(
    'Operator’s secret',
    h('input', {
      type: 'password',
      name: 'secret',
      required: true,
      autocomplete: 'current-password',
      pattern: ' *[!-~]+ *', // An HTTP header cannot hold other characters.
      title: 'The secret has only ASCII letters, digits and punctuation.',
      'aria-invalid': isRejected ? 'true' : null,
      'aria-describedby': isRejected ? 'new-class-error' : 'new-class-secret-hint',
    }),
  ),
  h(
    'p',
    { id: 'new-class-secret-hint', class: 'small muted' },
    'Ask the person who runs this server. Students do not need the secret.',
  ),
]

class NewClassForm extends Component {
  /** @type {ScenarioCard[]} */
  #cards = []
  #errorMessage = ''
  #isSecretRejected = false
  #busy = false

  connectedCallback() {
    super.connectedCallback()
    // A preview's storage ends with its tab, and would take the new class's key with it.
    if (isPreviewTab()) location.replace(location.pathname + location.hash)
    void this.#loadScenarios()
  }

  async #loadScenarios() {
    try {
      this.#cards = await fetchScenarios()
    } catch (error) {
      this.#errorMessage = errorMessage(error)
    }
    this.refresh()
  }

  render() {
    const shared = getSharedRunFromUrl()
    return [
      h('h2', null, 'Create a class'),
      h(
        'form',
        { class: 'class-form', onsubmit: (/** @type {SubmitEvent} */ event) => void this.#createClass(event) },
        labeledField(
          'Title',
          h('input', {
            type: 'text',
            name: 'title',
            required: true,
            maxlength: 80,
            placeholder: 'Distributed systems, week 5',
          }),
        ),
        labeledField(
          'First run to present',
          h(
            'select',
            { name: 'scenario' },
            shared && h('option', { value: SHARED_RUN_OPTION }, 'The run you just shared'),
            renderRunOptions(this.#cards),
          ),
        ),
        h('label', { class: 'check' }, h('input', { type: 'checkbox', name: 'schoolId' }), 'Ask for a student ID'),
        h(
          'details',
          null,
          h('summary', null, 'Who can join'),
          h(
            'fieldset',
            { class: 'unstyled', 'aria-label': 'Who can join' },
            Object.entries(JOIN_POLICIES).map(([value, [label, description]]) =>
              h(
                'label',
                { class: 'check multiline' },
                h('input', { type: 'radio', name: 'joinPolicy', value, checked: value === 'open' }),
                h('span', null, h('strong', null, label), ' ', h('span', { class: 'muted' }, description)),
              ),
            ),
          ),
        ),
        site.needsOperatorSecret && renderSecretField(this.#isSecretRejected),
        !site.persistent && renderMemoryWarning(),
        h('p', { id: 'new-class-error', class: 'warn', role: 'alert' }, toSentence(this.#errorMessage)),
        h(
          'button',
          { type: 'submit', class: 'btn primary large', 'aria-disabled': this.#busy ? 'true' : null },
          'Create class',
        ),
      ),
    ]
  }

  /** @param {SubmitEvent} event */
  async #createClass(event) {
    event.preventDefault()
    if (this.#busy) return
    this.#busy = true
    this.#errorMessage = '' // A screen reader announces a repeated error only if the text changes in between.
    this.#isSecretRejected = false
    this.refresh()
    const form = new FormData(/** @type {HTMLFormElement} */ (event.target))
    const title = String(form.get('title')).trim()
    const chosen = String(form.get('scenario') ?? '')
    const begins = chosen === SHARED_RUN_OPTION ? { link: getSharedRunFromUrl() } : buildSessionRequest(chosen)
    const { scenario } = begins
    const joinPolicy = /** @type {AdmissionPolicy} */ (form.get('joinPolicy'))
    try {
      const requireSchoolId = form.has('schoolId')
      const secret = String(form.get('secret') ?? '').trim()
      const created = await createClass(
        { title, joinPolicy, requireSchoolId, ...(scenario ? { scenario } : {}) },
        secret,
      )
      saveClassKeys(created.class, { key: created.key, title, leads: true, begins })
      if (this.isConnected) location.replace(`#/class/${created.class}`)
    } catch (error) {
      this.#errorMessage = errorMessage(error)
      this.#isSecretRejected = error instanceof ApiError && error.status === 403
      this.#busy = false
      this.refresh()
      if (this.#isSecretRejected) this.#selectSecret()
    }
  }

  #selectSecret() {
    const field = /** @type {HTMLInputElement|null} */ (this.querySelector('[name=secret]'))
    field?.focus()
    field?.select()
  }
}
defineComponent('rp-new-class', NewClassForm)

/**
 * RunSelector lets the teacher choose a run and present it to the class, or in presentation mode if
 * the page is not in a class.
 */
class RunSelector extends Component {
  /** @type {ScenarioCard[]} */
  #cards = []
  #busy = false

  connectedCallback() {
    super.connectedCallback()
    void fetchScenarios().then(
      cards => {
        this.#cards = cards
        this.refresh()
      },
      error => this.app.showToast(error.message, 'warn'),
    )
  }

  render() {
    return [
      h(
        'form',
        {
          class: 'row',
          onsubmit: (/** @type {SubmitEvent} */ event) => {
            event.preventDefault()
            const chosen = new FormData(/** @type {HTMLFormElement} */ (event.target)).get('scenario')
            void this.#presentScenario(String(chosen ?? ''))
          },
        },
        h('select', { name: 'scenario', class: 'grow', 'aria-label': 'Run to present' }, renderRunOptions(this.#cards)),
        h(
          'button',
          {
            type: 'submit',
            class: currentClassroom() ? 'btn primary' : 'btn',
            'aria-disabled': this.#busy ? 'true' : null,
          },
          'Present',
        ),
      ),
    ]
  }

  /** @param {string} scenario */
  async #presentScenario(scenario) {
    if (this.#busy) return
    this.#busy = true
    this.refresh()
    const started = await this.app.startRun(buildSessionRequest(scenario))
    if (started && !currentClassroom() && parseRoute(location.hash).page === 'session') setPresenting(this.app, true)
    this.#busy = false
    this.refresh()
    this.dispatchEvent(new CustomEvent('rp-run-selected', { bubbles: true }))
  }
}
defineComponent('rp-run-selector', RunSelector)
