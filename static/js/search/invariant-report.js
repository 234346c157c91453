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

/**
 * Renders the violations and warnings up to the cursor, and the list of everything that is checked.
 * @param {App} app
 */
export function renderInvariantReport(app) {
  const { branch, view } = app.store
  const violations = branch ? listViolationsThrough(branch, view.cursor) : []
  const warnings = branch?.info.warnings?.filter(({ event }) => event <= view.cursor) ?? []
  const problem = violations.length === 0 && findProblem(app)
  return h(
    'div',
    { class: 'invariant-report', key: 'invariants' },
    violations.map(({ invariant }) =>
      h(
        'button',
        { class: 'link warn', key: invariant, onclick: () => app.explainViolation(invariant) },
        icon('deviation'),
        ` ${invariant} is violated in this run`,
      ),
    ),
    problem &&
      h(
        'button',
        { class: 'link warn', key: 'problem', onclick: problem.show },
        icon('deviation'),
        ` ${problem.label}`,
      ),
    h(
      'details',
      { key: 'list' },
      violations.length > 0 || problem
        ? h('summary', { class: 'muted' }, 'What Raftplay checks')
        : branch && isForeignRun(branch.journal)
          ? h('summary', { class: 'muted' }, 'No violation is visible in what the nodes do and report')
          : h('summary', { class: 'success' }, `All ${INVARIANTS.length} invariants hold in this run`),
      renderDefinitions(INVARIANTS),
      h('p', null, 'The invariants depend on these lemmas. Raftplay warns you when one fails.'),
      renderDefinitions(LEMMAS),
    ),
    warnings.map(({ lemma, event, text }) =>
      h(
        'p',
        { class: 'lemma-warning', key: lemma },
        h('strong', null, `Warning: ${WARNING_TITLES[lemma]}`),
        '. ',
        noWrapNames(toSentence(text)),
        ' ',
        h('button', { class: 'link', onclick: () => app.seek(event) }, 'Go to the event'),
      ),
    ),
  )
}

/** @param {typeof INVARIANTS} properties */
const renderDefinitions = properties =>
  h(
    'dl',
    null,
    properties.map(({ name, section, statement }) => [h('dt', null, `${name} (${section})`), h('dd', null, statement)]),
  )
