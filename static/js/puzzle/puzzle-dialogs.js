// The dialogs that share a puzzle and export exam questions.

import { h } from '../components/vdom.js'
import { defineComponent } from '../components/component.js'
import { Dialog } from '../components/dialog.js'
import { labeledField } from '../components/labeled-field.js'
import { openDialog } from '../components/lazy.js'
import '../share/link-dialog.js'
import { renderPuzzleLogs } from '../components/puzzle-logs.js'
import { segmentedControl } from '../components/segmented-control.js'
import { download } from '../app/sharing/exports.js'
import { toSentence } from '../model/text/format.js'
import { PUZZLE_LIMITS, WORKSHEET_FORMATS } from '../model/schema/schema-puzzle.js'
import { errorMessage } from '../net/api.js'
import { exportPuzzles } from '../net/puzzles.js'
import { formatPuzzleAddress } from './puzzle-address.js'

/** Returns a seed that is short enough to write down. */
export const randomSeed = () => 1 + Math.floor(Math.random() * 999_999)

/**
 * @param {string} text  The puzzle.
 * @param {boolean} isChecked  Whether the link initially hides the answers.
 */
export const sharePuzzle = (text, isChecked) =>
  openDialog('rp-link-dialog', {
    subject: 'puzzle',
    label: 'The link holds the whole puzzle, so it never expires.',
    fragment: formatPuzzleAddress(text, false),
    variant: { label: 'Open with the answers hidden', fragment: formatPuzzleAddress(text, true), isChecked },
  })

/** Its argument is `text`, the puzzle. */
class ExportPuzzleDialog extends Dialog {
  /** @type {'current'|'random'} */
  source = 'current'
  format = WORKSHEET_FORMATS[0].name
  seed = randomSeed()
  count = 10
  nodes = 5
  #error = ''

  get heading() {
    return 'Export as an exam question'
  }

  get submitLabel() {
    return 'Download exam'
  }

  renderBody() {
    const sources = { current: 'This puzzle', random: 'Random puzzles' }
    const sourceSwitch = segmentedControl('Questions', sources, this.source, source => {
      this.source = source
      this.refresh()
    })

    const formatOptions = WORKSHEET_FORMATS.map(({ name, title }) => h('option', { value: name }, title))
    const formatSelect = h('select', { '.value': this.format, onchange: this.bindField('format') }, formatOptions)

    const answerKeyRow = h(
      'div',
      { class: 'row' },
      h('p', { class: 'small muted grow' }, 'The exam has no answers. Its key is a separate file.'),
      h('button', { class: 'btn', onclick: () => void this.#download(true) }, 'Download answer key'),
    )

    return [
      sourceSwitch,
      this.source === 'current' ? renderPuzzleLogs(this.args.text) : this.#renderRandomFields(),
      labeledField('Format', formatSelect),
      answerKeyRow,
      this.#error && h('p', { class: 'small warn', role: 'alert' }, this.#error),
    ]
  }

  /** Renders the fields that define a set of random puzzles. */
  #renderRandomFields() {
    /**
     * @param {string} label
     * @param {'count'|'nodes'|'seed'} field
     * @param {number} min
     * @param {number} max
     */
    const renderNumber = (label, field, min, max) =>
      labeledField(
        label,
        h('input', { type: 'number', required: true, min, max, value: this[field], oninput: this.bindField(field) }),
      )

    return h(
      'div',
      { class: 'puzzle-set', key: 'set' },
      renderNumber('Puzzles', 'count', 1, PUZZLE_LIMITS.exported),
      renderNumber('Nodes', 'nodes', PUZZLE_LIMITS.minRandomNodes, PUZZLE_LIMITS.nodes),
      renderNumber('Seed', 'seed', 0, Number.MAX_SAFE_INTEGER),
      h('p', { class: 'small muted' }, 'The same seed gives the same puzzles.'),
    )
  }

  async submit() {
    await this.#download(false)
    return false // The dialog stays open for the key, because it would open with another seed.
  }

  /**
   * Downloads the exam or its answer key. Only the key's name has the seed, which gives the answers.
   * @param {boolean} key  Whether to download the answer key.
   */
  async #download(key) {
    const { source, format, seed, count, nodes } = this
    const { extension } = WORKSHEET_FORMATS.find(({ name }) => name === format) ?? WORKSHEET_FORMATS[0]
    const isRandom = source === 'random'
    const keyName = isRandom ? `exam-key-seed-${seed}` : 'exam-key'
    const baseName = key ? keyName : 'exam'

    try {
      const file = await exportPuzzles({
        format,
        key,
        ...(isRandom ? { seed, count, nodes } : { puzzle: this.args.text }),
      })
      download(file, `${baseName}.${extension}`)
      this.#error = ''
    } catch (error) {
      this.#error = toSentence(errorMessage(error))
    }
    this.refresh()
  }
}
defineComponent('rp-export-puzzle-dialog', ExportPuzzleDialog)
