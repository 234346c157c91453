// Renders the state of the invariants in the displayed run, at the top of the model checker's panel.

import { findProblem } from '../app/diagnosis/finding.js'
import { listViolationsThrough } from '../app/diagnosis/violations.js'
import { icon } from '../components/icons.js'
import { noWrapNames } from '../components/nowrap.js'
import { h } from '../components/vdom.js'
import { toSentence } from '../model/text/format.js'
import { isForeignRun } from '../model/journal/reported-state.js'
import { INVARIANTS, LEMMAS } from '../model/schema/schema-rules.js'
import { WARNING_TITLES } from '../model/schema/schema.js'

/** @import { App } from '../app/app.js' */
/** @import { Branch } from '../app/session/branches.js' */

/**
 * Renders the violations and warnings up to the cursor, and the list of everything that is checked.
 * @param {App} app
 */
export function renderInvariantReport(app) {
  const { branch, view } = app.store
  const violations = branch ? listViolationsThrough(branch, view.cursor) : []
  const violationLinks = violations.map(({ invariant }) =>
    renderProblemLink(invariant, `${invariant} is violated in this run`, () => app.explainViolation(invariant)),
  )
  const otherProblem = violations.length === 0 && findProblem(app)
  const hasProblem = violations.length > 0 || Boolean(otherProblem)

  const definitions = h(
    'details',
    { key: 'list' },
    hasProblem ? h('summary', { class: 'muted' }, 'What Raftplay checks') : renderNoViolationSummary(branch),
    renderDefinitions(INVARIANTS),
    h('p', null, 'The invariants depend on these lemmas. Raftplay warns you when one fails.'),
    renderDefinitions(LEMMAS),
  )

  const warnings = branch?.info.warnings?.filter(({ event }) => event <= view.cursor) ?? []
  return h(
    'div',
    { class: 'invariant-report', key: 'invariants' },
    violationLinks,
    otherProblem && renderProblemLink('problem', otherProblem.label, otherProblem.show),
    definitions,
    warnings.map(warning => renderWarning(app, warning)),
  )
}

/**
 * @param {string} key
 * @param {string} label
 * @param {() => unknown} onclick
 */
const renderProblemLink = (key, label, onclick) =>
  h('button', { class: 'link warn', key, onclick }, icon('deviation'), ` ${label}`)

/**
 * Renders the verdict on a run without problems. Another implementation is checked only as far as its nodes report.
 * @param {App['store']['branch']} branch
 */
function renderNoViolationSummary(branch) {
  if (branch && isForeignRun(branch.journal)) {
    return h('summary', { class: 'muted' }, 'No violation is visible in what the nodes do and report')
  }
  return h('summary', { class: 'success' }, `All ${INVARIANTS.length} invariants hold in this run`)
}

/**
 * Renders the warning about a failed lemma, with a link to its event.
 * @param {App} app
 * @param {NonNullable<Branch['info']['warnings']>[number]} warning
 */
const renderWarning = (app, { lemma, event, text }) =>
  h(
    'p',
    { class: 'lemma-warning', key: lemma },
    h('strong', null, `Warning: ${WARNING_TITLES[lemma]}`),
    '. ',
    noWrapNames(toSentence(text)),
    ' ',
    h('button', { class: 'link', onclick: () => app.seek(event) }, 'Go to the event'),
  )

/** @param {typeof INVARIANTS} properties */
const renderDefinitions = properties =>
  h(
    'dl',
    null,
    properties.map(({ name, section, statement }) => [h('dt', null, `${name} (${section})`), h('dd', null, statement)]),
  )
