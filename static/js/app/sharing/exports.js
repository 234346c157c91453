// Downloads a run in one of the server's export formats.

import { exportProgress } from '../teaching/progress.js'
import * as api from '../../net/api.js'

/** @import { App } from '../app.js' */

/** The export formats, each with its menu text and file extension. */
export const EXPORT_FORMATS = [
  { format: 'html', label: 'Handout (HTML)', note: 'plays offline and can be printed', extension: 'html' },
  { format: 'markdown', label: 'Markdown', note: 'text, trace tables and diagrams for GitHub', extension: 'md' },
  { format: 'rst', label: 'reStructuredText', note: 'the same document for Sphinx', extension: 'rst' },
  { format: 'puml', label: 'PlantUML', note: 'a sequence diagram for each section', extension: 'puml' },
  { format: 'mermaid', label: 'Mermaid', note: 'one sequence diagram of the whole run', extension: 'mmd' },
  { format: 'table', label: 'Trace table', note: 'plain text', extension: 'txt' },
  { format: 'csv', label: 'CSV', note: 'the trace table for a spreadsheet', extension: 'csv' },
  { format: 'json', label: 'JSON journal', note: 'every event', extension: 'json' },
  { format: 'scenario', label: 'Scenario (YAML)', note: 'every action, for replaying the run', extension: 'yaml' },
]

/**
 * Downloads the current branch in the given format.
 * @param {App} app
 * @param {string} format
 * @param {number} [cursor]  The event at which an HTML handout opens. The default is the first event.
 */
export async function downloadExport(app, format, cursor) {
  const { view } = app.store
  const { session, key, scenario, heading } = view
  const extension = EXPORT_FORMATS.find(entry => entry.format === format)?.extension ?? 'txt'
  try {
    const file = await app.withSavedRun('export', () =>
      api.exportRun(session, key, { format, branch: view.branch, cursor, ...heading }),
    )
    download(file, `${scenario?.name ?? 'raftplay'}.${extension}`)
  } catch (error) {
    app.showToast(api.errorMessage(error), 'warn')
  }
}

/**
 * Saves a blob as a downloaded file with the given name.
 * @param {Blob} content
 * @param {string} name
 */
export function download(content, name) {
  const url = URL.createObjectURL(content)
  const link = document.createElement('a')
  link.href = url
  link.download = name
  link.click()
  URL.revokeObjectURL(url)
}

/** Saves the student's progress as a file. */
export const downloadProgress = () =>
  download(new Blob([exportProgress()], { type: 'application/json' }), 'raftplay-progress.json')
