// Renders one run of a fix with its logs, the responses that differ, and its verdict.

import '../cluster/log-grid.js'
import { icon } from '../components/icons.js'
import { noWrapNames } from '../components/nowrap.js'
import { h } from '../components/vdom.js'
import { capitalize } from '../model/text/format.js'
import { nodeName, pluralize } from '../model/text/names.js'
import { limitResponses } from '../playground/compared-results.js'

/** @import { DiagramModel } from '../diagram/diagram.js' */
/** @import { ShownResponse, SideVerdict } from '../playground/compared-results.js' */
/** @import { ComparedStory } from '../playground/compared-story.js' */

/** @param {ShownResponse} shown */
const renderResponse = ({ client, command, response, isViolated }) =>
  h(
    'li',
    null,
    h('span', { class: 'compare-client' }, capitalize(nodeName(client))),
    ' ',
    h('code', null, command),
    ' ',
    h('b', { class: isViolated ? 'violated' : null }, noWrapNames(response)),
    isViolated && h('span', { class: 'visually-hidden' }, ', part of a violation'),
  )

/** @param {ShownResponse[]} responses */
function renderResponses(responses) {
  const { shown, omitted } = limitResponses(responses)
  return h(
    'ul',
    { class: 'compare-responses', key: 'responses', 'aria-label': 'Responses' },
    omitted > 0 && h('li', { class: 'muted' }, `Not shown: ${pluralize(omitted, 'earlier request')}`),
    shown.map(renderResponse),
  )
}

/**
 * Renders the logs, the responses and the verdict of one run.
 * @param {DiagramModel} model
 * @param {{responses: ShownResponse[], verdict: SideVerdict, stopReason?: string}} results
 */
export const renderComparedLogs = (model, { responses, verdict, stopReason }) => [
  h('rp-logs', { key: 'logs', '.model': model }),
  responses.length > 0 && renderResponses(responses),
  h(
    'div',
    { class: `compare-result ${verdict.tone}`, key: 'verdict' },
    verdict.tone && icon(verdict.tone === 'good' ? 'check' : 'deviation'),
    h('h3', null, verdict.title),
    h('p', null, noWrapNames(verdict.detail), stopReason && ` ${stopReason}`),
  ),
]

/**
 * Says what run `side` does where the two runs first differ, if they do.
 * @param {ComparedStory['differences']} differences
 * @param {number} side
 */
export const renderFirstDifference = (differences, side) =>
  differences.length > 0 &&
  h(
    'div',
    { class: 'compare-fork', key: 'fork', 'data-other': `Where the runs differ: ${differences[1 - side].text}` },
    h('p', null, 'Where the runs differ: ', noWrapNames(differences[side].text)),
  )
