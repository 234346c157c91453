/**
 * Computes, places and draws the vote tally beside each candidate and leader in the playground's ring.
 *
 * @typedef {object} RingTally
 * @property {number} node
 * @property {string} text  A phrase such as "2 of 5 votes" or "Won with 3 of 5".
 * @property {VoterResponse[][]} rows  The voters' responses. There are two rows during joint consensus.
 *
 * @typedef {RingTally & Box} PlacedTally
 */
import { drawText, roundToTenth } from '../diagram/draw-shapes.js'
import { findWin } from '../model/history/election-history.js'
import { electionTallies } from '../model/quorum/majorities.js'
import { FOLLOWER, LEADER } from '../model/journal/types.js'
import { placeBox } from './annotations.js'
import { drawVoterIndicator } from './draw-voters.js'
import { LINE_HEIGHT } from './ring-layout.js'
import { candidateTallies } from './tallies.js'

/** @import { ElementFactory } from '../diagram/draw-shapes.js' */
/** @import { Journal } from '../model/journal/journal.js' */
/** @import { NodeState, State } from '../model/journal/types.js' */
/** @import { Surroundings } from './annotations.js' */
/** @import { Box } from './occupancy.js' */
/** @import { VoterResponse } from './tallies.js' */

/** The size of a tally's text, and the distance between its circles, in pixels at scale 1. */
const [FONT_SIZE, PIP_SPACING] = [11.5, 15]

/**
 * Returns the votes with which a leader won its term. There are no rows if it did not win that term, which can follow
 * from a manual edit or a disabled rule.
 * @param {Journal} journal
 * @param {State} state
 * @param {NodeState} node
 * @returns {VoterResponse[][]}
 */
function listWinningVotes(journal, state, node) {
  const won = findWin(journal, state.seq, node)
  return won ? electionTallies(journal, won).map(({ voters }) => voters.map(({ status }) => status)) : []
}

/**
 * @param {VoterResponse[][]} rows
 * @returns {string} text such as "3 of 5", or "2 of 3 and 3 of 4" during joint consensus
 */
const formatCounts = rows =>
  rows.map(row => `${row.filter(vote => vote === 'yes').length} of ${row.length}`).join(' and ')

/**
 * Returns the tallies of the nodes that are collecting votes, or have won them and not yet committed an entry. Another
 * implementation has none, because it does not report which votes it has counted.
 * @param {Journal} journal
 * @param {State} state
 * @returns {RingTally[]}
 */
export function listRingTallies(journal, state) {
  return state.nodes
    .filter(node => node.up && node.role !== FOLLOWER && !node.foreign)
    .filter(node => node.role !== LEADER || node.log.term(node.commitIndex) !== node.term)
    .map(node => {
      if (node.role === LEADER) {
        const rows = listWinningVotes(journal, state, node)
        return { node: node.id, rows, text: `Won with ${formatCounts(rows)}` }
      }

      const tallies = candidateTallies(state, node)
      const rows = tallies.map(({ pips }) => pips.map(pip => pip.state))
      // A subject is "votes" or "pre-votes", which a comma and the set of voters may follow.
      const noun = tallies[0]?.subject.split(', ')[0]
      return { node: node.id, rows, text: `${formatCounts(rows)} ${noun}` }
    })
    .filter(({ rows }) => rows.length > 0)
}

/**
 * Places a tally beside its node. It gives up its text or its circles before it moves inside the ring, where
 * messages cross it.
 * @param {RingTally} tally
 * @param {Surroundings} surroundings
 * @returns {PlacedTally[]} one tally, or none if there is no space
 */
export function placeTally(tally, surroundings) {
  const { ring, measure } = surroundings
  for (const area of /** @type {const} */ (['outside', 'inside'])) {
    for (const shown of [tally, { ...tally, text: '' }, { ...tally, rows: [] }]) {
      const { rows, text } = shown
      const pipWidths = rows.map(row => row.length * PIP_SPACING * ring.scale)
      const width = Math.max(measure(text, FONT_SIZE * ring.scale, /* weight */ 600), ...pipWidths)
      const height = (rows.length + (text ? 1 : 0)) * LINE_HEIGHT * ring.scale
      const box = placeBox(area, width, height, ring.nodes[tally.node - 1], surroundings)
      if (box) return [{ ...shown, ...box }]
    }
  }
  return []
}

/**
 * Draws a tally as rows of circles above its text.
 * @template T
 * @param {ElementFactory<T>} make
 * @param {PlacedTally} tally
 * @param {number} scale
 * @returns {T}
 */
export function drawRingTally(make, { rows, text, x, y, width, height }, scale) {
  const left = x - width / 2
  /** @param {number} line */
  const lineY = line => roundToTenth(y - height / 2 + (line + 0.5) * LINE_HEIGHT * scale)

  const pipRadius = 5.6 * scale
  const pips = rows.flatMap((row, line) =>
    row.flatMap((vote, i) => {
      const pipX = roundToTenth(left + (i + 0.5) * PIP_SPACING * scale)
      return drawVoterIndicator(make, vote, '--vote', pipX, lineY(line), pipRadius)
    }),
  )
  const label = drawText(make, text, left, lineY(rows.length), FONT_SIZE * scale, {
    fill: '--vote',
    'font-weight': 600,
  })
  return make('g', { class: 'ring-tally' }, ...pips, label)
}
