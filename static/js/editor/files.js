// The editor's file operations: opening files, templates and catalog scenarios, and downloading
// or assigning the scenario.

import { pageUrl } from '../app/sharing/share-urls.js'
import * as api from '../net/api.js'
import { site } from '../net/site.js'
import { openMenu } from '../components/menu.js'
import { openDialog } from '../components/lazy.js'
import { download } from '../app/sharing/exports.js'
import { SCENARIO_TEMPLATE, listDrafts, recordNewScenario } from '../app/teaching/drafts.js'
import { LARGEST } from '../model/schema/schema-steps.js'
import { fileName, tooLargeMessage, withSchemaComment } from './scenario-file.js'

/** @import { MenuItem } from '../components/menu.js' */
/** @import { Editor } from './editor.js' */

export const ASSIGN_LABEL = 'Assign to my class…'

/**
 * Opens the menu of scenarios to open. On a narrow screen, the menu also has the commands that assign and download.
 * @param {Editor} editor
 * @param {HTMLElement} opener
 * @param {boolean} narrow
 */
export async function openFileMenu(editor, opener, narrow) {
  const cards = await api.fetchScenarios().catch(() => [])
  const drafts = listDrafts().filter(({ text }) => text !== editor.scenarioText.text)

  /** @type {MenuItem[]} */
  const items = []
  if (narrow) {
    if (!site.static) items.push({ label: ASSIGN_LABEL, run: () => void assignScenario(editor) })
    items.push({ label: 'Download scenario', run: () => void downloadScenario(editor) })
  }
  items.push(
    {
      label: 'Open a file…',
      separatorBefore: narrow,
      note: 'You can also drop a file on the editor',
      run: () => openFilePicker(editor),
    },
    { label: 'New scenario', note: 'Starts from a template', run: () => editor.open(SCENARIO_TEMPLATE) },
    { label: 'Record a new lesson', note: 'Starts from a run in the playground', run: recordNewScenario },
  )

  for (const [i, { title, text }] of drafts.entries()) {
    items.push({ label: `Draft “${title}”`, separatorBefore: i === 0, run: () => editor.open(text) })
  }
  for (const [i, { title, name }] of cards.entries()) {
    items.push({ label: `Copy of “${title}”`, separatorBefore: i === 0, run: () => void openCatalogCopy(editor, name) })
  }
  openMenu({ title: narrow ? 'File' : 'Open', opener, items })
}

/**
 * @param {Editor} editor
 * @param {string} name  the name of a scenario in the catalog
 */
async function openCatalogCopy(editor, name) {
  await api.fetchScenarioSource(name).then(
    text => editor.open(text),
    error => editor.app.showToast(error.message, 'warn'),
  )
}

/** @param {Editor} editor */
function openFilePicker(editor) {
  const input = document.createElement('input')
  input.type = 'file'
  input.accept = '.yaml,.yml,text/yaml,text/plain'
  input.onchange = () => input.files?.[0] && void readFile(editor, input.files[0])
  input.click()
}

/**
 * Makes the editor open a file that is dropped on it.
 * @param {Editor} editor
 */
export function acceptDroppedFiles(editor) {
  editor.addEventListener('dragover', event => event.dataTransfer?.types.includes('Files') && event.preventDefault())
  editor.addEventListener('drop', event => {
    const file = event.dataTransfer?.files[0]
    if (!file) return
    event.preventDefault()
    void readFile(editor, file)
  })
}

/**
 * Loads a local file into the editor, or shows a warning if the file is too large.
 * @param {Editor} editor
 * @param {File} file
 */
async function readFile(editor, file) {
  if (file.size > LARGEST) editor.app.showToast(tooLargeMessage(file.name, file.size), 'warn')
  else editor.open(await file.text())
}

/**
 * Opens the dialog that assigns the scenario. The server reports any error in it.
 * @param {Editor} editor
 */
export async function assignScenario(editor) {
  if (editor.form) return editor.app.showToast('Save or cancel the form first', 'warn')
  if (!(await editor.flushEdits())) return
  const { text, outline, outlineIsCurrent } = editor.scenarioText
  const title = outlineIsCurrent ? outline?.title?.value : listDrafts().find(draft => draft.text === text)?.title
  await openDialog('rp-assign-draft-dialog', { text, title: title || 'Untitled' })
}

/** @param {Editor} editor */
export async function downloadScenario(editor) {
  if (!(await editor.flushEdits())) return
  const { text, outline } = editor.scenarioText
  const saved = site.static?.singleFile ? text : withSchemaComment(text, pageUrl('schema/scenario.json'))
  download(new Blob([saved]), `${fileName(outline?.title?.value ?? '')}.yaml`)
}
