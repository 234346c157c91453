/**
 * Turns the support for a decision into groups of nodes, each with the text and the dots of its label.
 *
 * @typedef {'yes'|'unconfirmed'|'needed'|'spare'} Dot  One voter. The 'needed' dots complete a majority.
 *
 * @typedef {object} QuorumGroup
 * @property {number[]} members  The IDs of the nodes inside the outline.
 * @property {'majority'|'minority'|'none'} verdict  'none' means that the group makes no claim about a majority.
 * @property {Dot[]} dots
 * @property {[full: string, short: string]} titles
 * @property {[full: string, short: string]} statuses
 * @property {number} [candidate]  The node whose votes the group counts.
 * @property {{text: string, nodes: number[]}} [chip]  The mark on each member that counts, if the
 *   members are a set of voters.
 */
import { unlessHidden } from '../model/teaching/hidden.js'
import { tallyQuorums } from '../model/quorum/majorities.js'
import { countNodes } from '../model/quorum/membership.js'
import { nodeIdsInSet, nodeName, nodeNames, pluralize } from '../model/text/names.js'

/** @import { Support } from './quorum-support.js' */

/** The most nodes that a label names. */
const MAX_NAMES = 2

/**
 * @param {number} set
 * @returns {string} the names of the nodes, or their number if there are many
 */
const formatNodes = set => (countNodes(set) > MAX_NAMES ? `${countNodes(set)} nodes` : nodeNames(nodeIdsInSet(set)))

/**
 * Counts the support within one set of voters.
 * @param {Pick<Support, 'nodes'|'unconfirmed'>} support
 * @param {number} voters
 * @param {boolean} conceals  Whether to leave out the size of a majority.
 */
function countSupport({ nodes, unconfirmed }, voters, conceals) {
  const configuration = { voters, oldVoters: 0 }
  const [{ count, needed }] = tallyQuorums(configuration, nodes)
  const [{ count: confirmed }] = tallyQuorums(configuration, nodes & ~unconfirmed)

  /**
   * @param {number} position
   * @returns {Dot}
   */
  const dotAt = position => {
    if (position < confirmed) return 'yes'
    if (position < count) return 'unconfirmed'
    return position < needed && !conceals ? 'needed' : 'spare'
  }
  const dots = Array.from({ length: countNodes(voters) }, (_, position) => dotAt(position))

  /** @type {QuorumGroup['verdict']} */
  let verdict = 'none'
  if (!conceals) verdict = count < needed ? 'minority' : 'majority'
  return { count, needed, confirmed, dots, verdict }
}

/**
 * Says whether the support is a majority, and if it is, why it has not decided anything yet.
 * @param {Support} support
 * @param {ReturnType<typeof countSupport>} tally
 * @param {string} [scope]  Text such as " of the old voters".
 * @returns {QuorumGroup['statuses']}
 */
function formatVerdict({ election }, { count, needed, confirmed }, scope = '') {
  const isOver = election && !election.isOpen
  if (count < needed && isOver) return [`not a majority${scope}`, 'too few']
  if (count < needed) return [`needs ${needed - count} more${scope}`, `needs ${needed - count}`]
  if (isOver && !election.wonSeq) return [`a majority${scope}, but did not win`, 'did not win']
  if (confirmed >= needed) return [`a majority${scope}`, 'majority']
  const delayed = count - confirmed
  if (!election) return [`a majority${scope}, ${delayed} not on disk`, `${delayed} not on disk`]
  return [`a majority${scope}, ${pluralize(delayed, 'vote')} not received`, `${delayed} not received`]
}

/**
 * Returns a group's full title and its short one. An entry's term is named only if logs disagree about that index.
 * @param {Support} support
 * @returns {QuorumGroup['titles']}
 */
function formatTitles({ election, entry }) {
  if (election) {
    const title = `Voted for ${nodeName(election.candidate)}`
    return [title + unlessHidden('terms', ` in term ${election.term}`), title]
  }
  const { index, term, isContested } = /** @type {NonNullable<Support['entry']>} */ (entry)
  if (!isContested) return [`Stores entry ${index}`, `Stores #${index}`]

  const fullTerm = unlessHidden('terms', ` from term ${term}`)
  const shortTerm = unlessHidden('terms', `, term ${term}`)
  return [`Stores entry ${index}${fullTerm}`, `Stores #${index}${shortTerm}`]
}

/**
 * Returns the group of the nodes that support a decision, whose configuration must not be joint.
 * @param {Support} support
 * @param {boolean} conceals  Whether to give only the count, and not say whether it is a majority.
 * @param {string} [votersName]  Text such as "the old voters", if another set of voters is also in use.
 * @returns {QuorumGroup}
 */
export function buildSupportGroup(support, conceals, votersName) {
  const { voters } = support.configuration
  const tally = countSupport(support, voters, conceals)
  const { count, dots, verdict } = tally
  const group = {
    members: nodeIdsInSet(support.nodes),
    verdict,
    dots,
    titles: formatTitles(support),
    candidate: support.election?.candidate,
  }

  if (conceals) {
    const total = pluralize(dots.length, support.election ? 'voter' : 'node')
    return { ...group, statuses: [`${count} of ${total}`, `${count} of ${dots.length}`] }
  }

  const [full, short] = formatVerdict(support, tally, votersName && ` of ${votersName}`)
  const nonVoters = support.nodes & ~voters
  const caveat = nonVoters ? `, without ${formatNodes(nonVoters)}` : ''
  return { ...group, statuses: [full + caveat, short] }
}

/**
 * Returns the group of a set of voters, in which a chip marks the members that support a decision.
 * @param {string} title
 * @param {number} voters
 * @param {Support} support
 * @param {boolean} conceals  Whether to give only the count, and not say whether it is a majority.
 * @returns {QuorumGroup}
 */
export function buildVoterGroup(title, voters, support, conceals) {
  const tally = countSupport(support, voters, conceals)
  const { count, dots, verdict } = tally
  const { election, entry } = support
  const verb = count === 1 ? 'stores' : 'store'
  const action = election ? `${count} voted for ${nodeName(election.candidate)}` : `${count} ${verb} #${entry?.index}`
  const [full, short] = formatVerdict(support, tally)

  return {
    members: nodeIdsInSet(voters),
    verdict,
    dots,
    candidate: election?.candidate,
    titles: [title, title],
    statuses: conceals ? [action, `${count} of ${dots.length}`] : [`${action}, ${full}`, short],
    chip: { text: entry ? `#${entry.index}` : 'vote', nodes: nodeIdsInSet(support.nodes & voters) },
  }
}

/**
 * Returns the group of a set of voters in which nothing is being counted.
 * @param {string} title
 * @param {number} voters
 * @param {number} users  The nodes whose configuration has that set.
 * @returns {QuorumGroup} a group without dots, because empty ones would read as a count of zero
 */
export function buildIdleGroup(title, voters, users) {
  const names = formatNodes(users)
  const count = countNodes(users)
  return {
    members: nodeIdsInSet(voters),
    verdict: 'none',
    dots: [],
    titles: [title, title],
    statuses: [
      `${names} ${count > 1 ? 'use' : 'uses'} this set`,
      count > 1 ? `${count} nodes use it` : `${names} uses it`,
    ],
  }
}
