/**
 * Determines what a scenario's `hide`, `show` and `highlight` keys ask for at the cursor.
 *
 * @typedef {Required<Pick<DiagramModel, 'show' | 'highlights' | 'lessonKey' | 'needsRing' | 'hidesValues' |
 *   'hidesUnset' | 'usesQuorums' | 'narratesCommits'>> & {hide: string[]}} Display
 */

import { isLesson } from './scenario-kind.js'
import { findScriptBranch, listBranchSections } from './script-branches.js'

/** @import { DiagramModel } from '../../diagram/diagram.js' */
/** @import { Scenario } from '../../net/wire.js' */
/** @import { Store } from '../store.js' */

/**
 * Returns the first key that a scenario's steps write, or x.
 * @param {Scenario} scenario
 */
const findFirstKey = ({ sections }) =>
  sections.flatMap(({ steps }) => steps.flatMap(({ text }) => /\bset (\w+) /.exec(text)?.[1] ?? []))[0] ?? 'x'

/** @param {Scenario['sections'][number]['steps'][number]} step */
const isAnsweredOnRing = ({ task, question }) => (question ? !question.choices && !question.puzzle : task)

/**
 * Reports whether a section's text, questions or goals mention a key other than as part of a
 * command, such as `set x 1`.
 * @param {Scenario['sections'][number] | undefined} section
 * @param {string} key
 */
function mentionsKey(section, key) {
  const prompts =
    section?.steps.flatMap(({ question, task }) => [
      question?.prompt,
      task?.goal,
      ...(question?.choices ?? []).map(({ text }) => text),
    ]) ?? []
  const keyOutsideCommand = new RegExp(`(?<!\\b(set|add|delete) )\\b${key}\\b`)
  return keyOutsideCommand.test([section?.text, ...prompts].join(' '))
}

/**
 * Reports whether a section or the next one has a puzzle, which asks what the logs alone prove.
 * @param {Scenario['sections']} sections
 * @param {number} index
 */
const leadsToPuzzle = (sections, index) =>
  sections.slice(index, index + 2).some(({ steps }) => steps.some(({ question }) => question?.puzzle))

/** The items that a run shows unless it is a lesson or has its own list. */
const DEFAULT_SHOW = ['quorums']

/** @type {Display} */
const PLAIN_DISPLAY = {
  hide: [],
  show: [],
  highlights: [],
  lessonKey: '',
  needsRing: false,
  hidesValues: false,
  hidesUnset: false,
  usesQuorums: false,
  narratesCommits: false,
}

/**
 * Returns what the views hide, show and highlight at the cursor. The playground ignores a scenario's keys for that.
 * @param {Store} store
 * @returns {Display}
 */
export function getDisplay({ view, branch, isRecording }) {
  const isPlayground = view.sessionScreen === 'playground' && !view.presenting && !isRecording
  const { scenario } = view
  if (isPlayground) return PLAIN_DISPLAY
  if (!scenario) return { ...PLAIN_DISPLAY, show: DEFAULT_SHOW, usesQuorums: true }

  // Only the sections with a title have a landmark.
  const sections = listBranchSections(scenario, findScriptBranch(view))
  const titledSections = sections.filter(({ title }) => title)
  const reachedIndex = branch?.landmarks.sections.findLastIndex(({ seq }) => seq <= view.cursor) ?? -1
  const reached = titledSections[reachedIndex]

  // Until the cursor reaches one of them, the run's first section applies, but highlights nothing.
  return getSectionDisplay(scenario, reached ?? sections[0], reached?.highlights ?? [])
}

/**
 * Returns the display for a section. Its `hide` and `show` lists replace those of the scenario.
 * @param {Scenario} scenario
 * @param {Scenario['sections'][number]} section  It is undefined if the run has no sections.
 * @param {Display['highlights']} highlights
 * @returns {Display}
 */
function getSectionDisplay(scenario, section, highlights) {
  // A lesson shows one key of the state machine from the start, but plays it down where the text does not mention it.
  const inLesson = isLesson(scenario)
  const lessonKey = inLesson ? findFirstKey(scenario) : ''
  const ignoresKey = inLesson && !mentionsKey(section, lessonKey)

  const defaultShow = scenario.show ?? (inLesson ? [] : DEFAULT_SHOW)
  const show = section?.show ?? defaultShow
  const showsQuorums = show.includes('quorums')
  const usesQuorums = showsQuorums || scenario.sections.some(other => (other.show ?? defaultShow).includes('quorums'))

  return {
    hide: section?.hide ?? scenario.hide ?? [],
    show,
    highlights,
    needsRing: Boolean(scenario.challenge || section?.steps.some(isAnsweredOnRing)),
    lessonKey,
    hidesValues: ignoresKey && showsQuorums,
    hidesUnset: ignoresKey,
    usesQuorums,
    narratesCommits: inLesson && !leadsToPuzzle(scenario.sections, scenario.sections.indexOf(section)),
  }
}

/**
 * Returns what both runs of a scenario's fix add to their logs. They have no ring, so they leave out its outlines.
 * @param {Scenario | null} scenario
 * @returns {Pick<Display, 'show'|'highlights'>}
 */
export function getFixDisplay(scenario) {
  const section = scenario?.sections.find(({ fix }) => fix)
  const show = section?.fix?.show ?? section?.show ?? scenario?.show ?? []
  return {
    show: show.filter(item => item !== 'quorums'),
    highlights: section?.fix?.highlights ?? section?.highlights ?? [],
  }
}
