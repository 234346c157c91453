// Stores the scenario editor's drafts in localStorage, and opens runs and catalog scenarios in the editor.

import * as api from '../../net/api.js'
import { saveItem, loadJSON } from '../settings/prefs.js'
import { isInCatalog } from './progress.js'
import { currentHash, navigate } from '../navigation/route.js'

/** @import { App } from '../app.js' */

const DRAFTS_KEY = 'raftplay.drafts'
const RECORDER_KEY = 'raftplay.recorder'

export const SCENARIO_TEMPLATE = `title: My scenario
description: |
  Describe what this scenario shows and what to watch for.
nodes: 3
sections:
  - title: An election
    text: |
      N-1's election timer expires, so it requests votes from the other nodes.
    steps:
      - timeout: N-1
      - drain
      - expect:
          leaders: N-1
          term: 1
  - title: A command
    text: |
      The leader replicates the command to its followers. Once a majority has
      stored it, it is *committed* and the client gets a response.
    steps:
      - request: {node: N-1, command: set x 1}
      - drain
      - expect: {responses: result x = 1}
`

/**
 * @typedef {{text: string, savedAt?: number, lessons?: string[]}} Draft  `savedAt` is in milliseconds since the Unix
 *   epoch. `lessons` names the lessons of classes that the draft was assigned as.
 */

/**
 * Reports whether a scenario is stored with a class instead of being in the catalog.
 * @param {string} name
 */
export const isStoredLesson = name => name.startsWith('class-lesson-')

/**
 * Returns the drafts, starting with the one that was used last.
 * @returns {Draft[]}
 */
const loadDrafts = () => loadJSON(DRAFTS_KEY) ?? []

/** Returns the drafts that hold the author's work, with their titles. */
export const listDrafts = () =>
  loadDrafts()
    .filter(({ text }) => text && text !== SCENARIO_TEMPLATE)
    .map(draft => ({
      ...draft,
      title: /^title: *(["']?)(.*?)\1( +#.*)?$/m.exec(draft.text)?.[2].replace(/\\(.)/g, '$1') || 'Untitled',
    }))

/** Returns the draft that was used last, or the template if there is none. */
export const loadDraft = () => loadDrafts()[0]?.text || SCENARIO_TEMPLATE

/**
 * Replaces the draft `old` with `text`, or deletes it if `text` is ''. A draft is identified by its text, so if another
 * tab has changed `old` in the meantime, both versions are kept.
 * @param {string} old
 * @param {string} text
 * @param {Partial<Draft>} [changes]  other fields to set
 */
export function saveDraft(old, text, changes) {
  const drafts = loadDrafts()
  const index = drafts.findIndex(draft => draft.text === old)
  const [replaced] = index < 0 ? [] : drafts.splice(index, 1)
  const savedAt = replaced?.text === text ? replaced.savedAt : Date.now()
  if (text) drafts.unshift({ ...replaced, text, savedAt, ...changes })
  saveItem(DRAFTS_KEY, JSON.stringify(drafts))
}

/**
 * Opens `text` in the editor, and adds it to the drafts unless it is one of them.
 * @param {string} text
 */
export function openInEditor(text) {
  saveDraft(text, text)
  navigate({ page: 'write' })
}

/**
 * The state of a recording in the playground. A recording without a session makes a new scenario from any run.
 * @typedef {object} Recorder
 * @property {string} [draft]  The text of the draft that receives the steps.
 * @property {string} [session]
 * @property {{section: number, step: number}|null} [position]  Where the steps belong.
 * @property {any} [form]  The editor's open form, if the steps are a solution.
 * @property {string} [run]  The finished run, as a scenario.
 */

/**
 * Returns the saved state of the recording, or null if there is none.
 * @returns {Recorder|null}
 */
export const loadRecorder = () => loadJSON(RECORDER_KEY)

/**
 * Saves the state of the recording. Null ends the recording.
 * @param {Recorder|null} recorder
 */
export const saveRecorder = recorder => saveItem(RECORDER_KEY, JSON.stringify(recorder))

/**
 * Returns the recorder that the open run belongs to, if any.
 * @param {App} app
 */
export function findRecorder({ store: { view }, startClassRun }) {
  const recorder = loadRecorder()
  if (!recorder) return null
  const isPlainRun = !view.scenario && !startClassRun
  const ownsRun = recorder.session ? recorder.session === view.session : isPlainRun
  return ownsRun ? recorder : null
}

/** Opens a new cluster in the playground, whose run becomes a new draft. */
export function recordNewScenario() {
  saveRecorder({})
  navigate({ page: 'new' })
}

/**
 * Returns to the editor with the current branch.
 * @param {App} app
 * @param {Recorder} recorder
 */
export const finishRecorder = (app, recorder) =>
  fetchAndOpenInEditor(app, async () => {
    const run = await exportScenario(app)
    const { draft = run } = recorder
    saveRecorder({ ...recorder, draft, run })
    return draft
  })

/** @param {App} app */
async function exportScenario(app) {
  const { view } = app.store
  app.playback.pause()
  const file = await app.withSavedRun('export', () =>
    api.exportRun(view.session, view.key, { format: 'scenario', branch: view.branch }),
  )
  return file.text()
}

/**
 * Converts the current branch to a scenario and opens it in the editor.
 * @param {App} app
 */
export async function saveAsScenario(app) {
  if (app.store.view.scenario) {
    app.showToast('The new scenario contains this run’s actions, but not the original scenario’s expectations.')
  }
  await fetchAndOpenInEditor(app, () => exportScenario(app))
}

/**
 * Opens a copy of a catalog scenario in the editor.
 * @param {App} app
 * @param {string} name
 */
export async function editScenarioCopy(app, name) {
  await fetchAndOpenInEditor(app, () => api.fetchScenarioSource(name))
}

/**
 * Opens the fetched text in the editor, unless the user has navigated in the meantime. A failure shows a toast.
 * @param {App} app
 * @param {() => Promise<string>} fetchSource
 */
async function fetchAndOpenInEditor(app, fetchSource) {
  const originalHash = currentHash()
  try {
    const source = await fetchSource()
    if (currentHash() === originalHash) openInEditor(source)
  } catch (error) {
    app.showToast(api.errorMessage(error), 'warn')
  }
}

/**
 * Reports whether the open scenario is in the catalog, and the user can switch to the editor.
 * @param {App} app
 */
export function canEditScenarioCopy({ store: { view }, playerHost }) {
  if (!view.scenario || playerHost) return false
  return isInCatalog(view) && !isStoredLesson(view.scenario.name)
}
