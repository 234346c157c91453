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
  return new RegExp(`(?<!\\b(set|add|delete) )\\b${key}\\b`).test([section?.text, ...prompts].join(' '))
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
 * @param {Store} store
 * @returns {Display} a display with empty lists in the playground, which ignores these keys
 */
export function getDisplay({ view, branch, isRecording }) {
  const isPlayground = view.sessionScreen === 'playground' && !view.presenting && !isRecording
  const { scenario } = view
  if (isPlayground) return PLAIN_DISPLAY
  if (!scenario) return { ...PLAIN_DISPLAY, show: DEFAULT_SHOW, usesQuorums: true }
  const reached = branch?.landmarks.sections.findLastIndex(({ seq }) => seq <= view.cursor) ?? -1
  const inRun = listBranchSections(scenario, findScriptBranch(view))
  const current = inRun.filter(({ title }) => title)[reached]
  const section = current ?? inRun[0]
  const lessonKey = isLesson(scenario) ? findFirstKey(scenario) : ''
  /** @param {typeof current} any */
  const listShown = any => any?.show ?? scenario.show ?? (lessonKey ? [] : DEFAULT_SHOW)
  const show = listShown(section)
  const ignoresKey = lessonKey !== '' && !mentionsKey(section, lessonKey)
  return {
    hide: section?.hide ?? scenario.hide ?? [],
    show,
    highlights: current?.highlights ?? [],
    needsRing: Boolean(scenario.challenge) || (section?.steps.some(isAnsweredOnRing) ?? false),
    lessonKey,
    hidesValues: ignoresKey && show.includes('quorums'),
    hidesUnset: ignoresKey,
    usesQuorums: [section, ...scenario.sections].some(any => listShown(any).includes('quorums')),
    narratesCommits: lessonKey !== '' && !leadsToPuzzle(scenario.sections, scenario.sections.indexOf(section)),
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
