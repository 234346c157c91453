/**
 * Condenses a run's key moments into a story, in which repeated moments are merged. A node that is cut off can start
 * any number of elections, which would otherwise push the partition out of the story strip.
 *
 * A story is a linked list of key moments, from the latest to the first. A merged moment has the last event of
 * its latest part, and the first event of its earliest part.
 */
import { isShown, listKeyMoments, findLatestMoment } from './key-moments.js'

/** @import { Journal } from '../journal/journal.js' */
/** @import { KeyMoment } from './key-moments.js' */

/** The kinds of moment that go on side by side, so that they are merged even if they alternate. */
const CONCURRENT_KINDS = new Set(['timeout', 'defeat', 'campaigns', 'commit', 'snapshot'])

/** @param {KeyMoment} moment */
const isSingleCampaign = ({ kind }) => kind === 'timeout' || kind === 'defeat'

/** @param {KeyMoment} moment */
const isCampaign = moment => isSingleCampaign(moment) || moment.kind === 'campaigns'

/**
 * Reports whether two moments are similar enough to be merged.
 * @param {KeyMoment} earlier
 * @param {KeyMoment} later
 * @param {Journal} journal
 */
function isAlike(earlier, later, journal) {
  if (isCampaign(later)) return isCampaign(earlier)
  if (earlier.kind !== later.kind) return false
  if (later.kind === 'loss' || later.kind === 'split') return true
  if (later.kind === 'snapshot') return earlier.node === later.node
  if (later.kind === 'commit') {
    const isNext = earlier.indexes?.last === (later.indexes?.first ?? 0) - 1
    return isNext && earlier.node === later.node
  }
  const { kind } = journal.event(later.seq)
  return (kind === 'delay' || kind === 'duplicate') && journal.event(earlier.seq).kind === kind
}

/**
 * Returns one moment that spans two, and that is otherwise like the later one.
 * @param {KeyMoment} later
 * @param {KeyMoment} earlier
 * @returns {KeyMoment}
 */
const merge = (later, earlier) => ({
  ...later,
  first: Math.min(earlier.first, later.first),
  count: earlier.count + later.count,
  candidates: [...new Set([...earlier.candidates, ...later.candidates])],
  indexes: earlier.indexes && later.indexes && { first: earlier.indexes.first, last: later.indexes.last },
})

/**
 * Removes the elections that a split vote consists of from the end of a story.
 * @param {KeyMoment | undefined} story
 * @param {KeyMoment} split
 */
function omitCampaigns(story, split) {
  /** @param {KeyMoment} moment */
  const isPart = moment => isSingleCampaign(moment) && split.candidates.includes(moment.node)
  while (story && isPart(story)) story = story.previous
  return story
}

/**
 * Returns a story with one more moment. It does not modify `story`.
 * @param {KeyMoment | undefined} story
 * @param {KeyMoment} moment
 * @param {Journal} journal
 * @returns {KeyMoment}
 */
function extendStory(story, moment, journal) {
  if (CONCURRENT_KINDS.has(moment.kind)) return addConcurrentMoment(story, moment, journal)

  const latest = moment.kind === 'split' ? omitCampaigns(story, moment) : story
  if (latest && isAlike(latest, moment, journal)) return { ...merge(moment, latest), previous: latest.previous }
  return { ...moment, previous: latest }
}

/**
 * Returns a story with one more moment, which is merged with all the similar ones among the concurrent moments at the
 * end of the story. It does not modify `story`.
 * @param {KeyMoment | undefined} story  The latest moment, which links to the earlier ones.
 * @param {KeyMoment} moment  A moment of one of the CONCURRENT_KINDS.
 * @param {Journal} journal
 * @returns {KeyMoment}
 */
function addConcurrentMoment(story, moment, journal) {
  const recent = []
  let rest = story
  while (rest && CONCURRENT_KINDS.has(rest.kind)) {
    recent.push(rest)
    rest = rest.previous
  }

  const alike = recent.filter(earlier => isAlike(earlier, moment, journal))
  const merged = alike.reduce(merge, moment)
  // The single elections of different nodes each have their own outcome.
  const isRepeat = isCampaign(moment) ? merged.count > merged.candidates.length : alike.length > 0
  if (!isRepeat) return { ...moment, previous: story }

  // Link copies of the other recent moments back in, oldest first.
  for (const other of recent.reverse()) {
    if (!alike.includes(other)) rest = { ...other, previous: rest }
  }
  return { ...merged, kind: isCampaign(moment) ? 'campaigns' : moment.kind, previous: rest }
}

/**
 * The story of the whole run through each key moment.
 * @type {WeakMap<KeyMoment, KeyMoment>}
 */
const storyCache = new WeakMap()

/**
 * Returns the story through event `to`. It takes constant time for each key moment that is new.
 * @param {Journal} journal
 * @param {number} to
 */
function getStory(journal, to) {
  const added = []
  let known = findLatestMoment(journal, to)
  for (; known && !storyCache.has(known); known = known.previous) added.push(known)

  let story = known && storyCache.get(known)
  for (const moment of added.reverse()) {
    story = extendStory(story, moment, journal)
    storyCache.set(moment, story)
  }
  return story
}

/**
 * Lists the moments of the story through event `to`, oldest first. The parameters are those of `listKeyMoments`.
 * @param {Journal} journal
 * @param {number} to
 * @param {{after?: number, limit?: number}} [options]
 * @returns {KeyMoment[]}
 */
export function listStoryMoments(journal, to, { after = 0, limit = Infinity } = {}) {
  let story
  if (after) {
    // The cached story of the whole run could merge in moments from before `after`.
    for (const moment of listKeyMoments(journal, to, { after })) story = extendStory(story, moment, journal)
  } else {
    story = getStory(journal, to)
  }

  const moments = []
  for (; story && moments.length < limit; story = story.previous) {
    if (isShown(story)) moments.push(story)
  }
  return moments.reverse()
}
