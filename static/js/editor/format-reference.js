// Loads the scenario format reference that the editor shows in its Reference tab.

import { renderBlocks } from '../components/markdown.js'
import * as api from '../net/api.js'

/** @import { Editor } from './editor.js' */

/**
 * Fetches the format reference and renders it in the editor. Shows a warning if the request fails.
 * @param {Editor} editor
 */
export async function loadFormatReference(editor) {
  try {
    editor.formatReference = renderBlocks(await api.fetchScenarioFormat(), undefined, 2)
    editor.refresh()
  } catch (error) {
    editor.app.showToast(api.errorMessage(error), 'warn')
  }
}
