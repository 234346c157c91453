// The dialog that previews and imports a roster, and the warning about students whom an export leaves out.

import { defineComponent } from '../components/component.js'
import { labeledField } from '../components/labeled-field.js'
import { h } from '../components/vdom.js'
import { markWaiting } from '../components/waiting.js'
import { toSentence } from '../model/text/format.js'
import { errorMessage } from '../net/api.js'
import { importRoster } from '../net/classes.js'
import { ClassDialog } from './class-dialogs.js'
import { describeChanges, describeExportRemedy } from './roster-model.js'
import { pluralize } from '../model/text/names.js'

/** @import { RosterChanges } from '../net/classes.js' */

/** @param {string[]} names */
const renderNames = names =>
  h(
    'ul',
    { class: 'roster-names', tabindex: 0, 'aria-label': 'Students', translate: 'no' },
    names.map(name => h('li', null, name)),
  )

/**
 * Renders one effect of an import. Its names are collapsed unless it is a warning.
 * @param {ReturnType<typeof describeChanges>[number]} change
 */
function renderChange({ text, names, isWarning }) {
  if (names.length === 0) return h('p', null, text)
  return h('details', { open: isWarning }, h('summary', { class: isWarning ? 'warn' : '' }, text), renderNames(names))
}

class RosterDialog extends ClassDialog {
  text = ''
  /** The file or the pasted text that was sent last. */
  #file = new Blob()
  /**
   * The preview, or null while the teacher is entering the roster.
   * @type {RosterChanges|null}
   */
  #changes = null
  #error = ''
  /** Counts the previews that were requested, so that a slow response cannot replace a newer one. */
  #previews = 0
  #isLoading = false

  get heading() {
    if (this.#changes) return `Import a roster of ${pluralize(this.#changes.students, 'student')}?`
    return this.classroom.frame?.hasRoster ? 'Replace the roster' : 'Import a roster'
  }

  get submitLabel() {
    return this.#changes ? 'Import roster' : 'Preview'
  }

  get disabledReason() {
    if (this.#isLoading) return 'Reading the roster…'
    return this.#changes || this.text.trim() ? '' : 'Choose a file or paste a list.'
  }

  renderBody() {
    return [
      this.#changes ? this.#renderPreview(this.#changes) : this.#renderInput(),
      h('p', { key: 'error', class: 'warn roster-error', role: 'alert' }, this.#error),
    ]
  }

  /** Renders the first step, in which the teacher uploads or pastes the roster. */
  #renderInput() {
    const onchange = async (/** @type {any} */ { currentTarget: input }) => {
      const [file] = input.files
      if (file) await this.#preview(file)
      input.value = '' // Choosing the file again after correcting it must read it again.
    }
    const fileInput = h('input', { type: 'file', accept: '.csv,.tsv,.txt,text/csv,text/plain', onchange })
    const textArea = h('textarea', {
      rows: 6,
      wrap: 'off',
      spellcheck: 'false',
      placeholder: '20001 Ada Byron\n20002 Ben Ng',
      '.value': this.text,
      oninput: this.bindField('text'),
    })

    return h(
      'div',
      { key: 'input', class: 'roster-form' },
      h(
        'p',
        null,
        'With a roster, students join with their name and ID, and nobody else can join. Grades in the file are not stored.',
      ),
      labeledField('Upload the gradebook CSV from Canvas or Moodle', fileInput),
      labeledField('Paste the roster instead, one student per line', textArea),
      this.classroom.frame?.hasRoster && this.#renderReplacementNote(),
    )
  }

  #renderReplacementNote() {
    const mark = markWaiting(this.classroom.isWaiting('roster'))
    return h(
      'p',
      { class: 'small muted' },
      'Include all current students. Those who have joined keep their scores, even if you ',
      h('button', { class: 'link', ...mark, onclick: () => void this.#removeRoster() }, 'stop using a roster'),
      '.',
    )
  }

  /**
   * Renders the choice of the column that has the IDs, and says why any other column cannot be used.
   * @param {RosterChanges} changes
   */
  #renderIdColumnField({ idColumn, idColumns }) {
    const onchange = (/** @type {any} */ event) => void this.#preview(this.#file, event.currentTarget.value)
    const options = idColumns
      .filter(({ problem }) => !problem)
      .map(({ heading, example }) =>
        h('option', { value: heading, '.selected': heading === idColumn }, `${heading}, such as ${example}`),
      )
    const problems = idColumns
      .filter(({ problem }) => problem)
      .map(({ heading, problem }) => h('p', { class: 'small muted' }, `${heading} cannot be used (${problem}).`))
    return [labeledField('Students join with their', h('select', { onchange }, options)), problems]
  }

  /**
   * Renders the second step, which shows what the import would change.
   * @param {RosterChanges} changes
   */
  #renderPreview(changes) {
    const storageNote = changes.headings
      ? `Only these columns are stored, and the export starts with them: ${changes.headings.join(', ')}.`
      : 'Only the names and IDs are stored.'
    return h(
      'div',
      { key: 'preview', class: 'roster-form' },
      this.#renderIdColumnField(changes),
      describeChanges(changes).map(renderChange),
      h('p', { class: 'small muted' }, storageNote),
      h('p', null, h('button', { class: 'link', onclick: () => this.#startOver() }, 'Use another file or list')),
    )
  }

  #startOver() {
    this.#changes = null
    this.#error = ''
    this.refresh()
    this.querySelector('textarea')?.focus()
  }

  /**
   * Asks the server what importing a file would change, and shows the changes or the error.
   * @param {Blob} file
   * @param {string} idColumn  a heading, or '' to let the server choose
   */
  async #preview(file, idColumn = '') {
    const { code, keys } = this.classroom
    const requestNumber = ++this.#previews
    this.#isLoading = true
    this.#error = ''
    this.refresh()

    const result = await importRoster(code, keys.key, file, { idColumn, preview: true }).then(
      changes => ({ changes, error: '' }),
      error => ({ changes: null, error: toSentence(errorMessage(error)) }),
    )
    if (requestNumber !== this.#previews) return // A later preview has replaced this one.

    this.#file = file
    this.#changes = result.changes
    this.#error = result.error
    this.#isLoading = false
    this.refresh()
    this.querySelector('select')?.focus()
  }

  async #removeRoster() {
    const removal = this.classroom.performRequest('roster', { do: 'remove-roster' })
    this.refresh()
    if (await removal) this.close()
    else this.refresh()
  }

  /** Previews the pasted roster, or imports the roster that was previewed. It returns whether the dialog is done. */
  async submit() {
    if (!this.#changes) {
      await this.#preview(new Blob([this.text]))
      return false
    }

    const { code, keys } = this.classroom
    try {
      const { students } = await importRoster(code, keys.key, this.#file, { idColumn: this.#changes.idColumn })
      this.app.showToast(`Imported a roster of ${pluralize(students, 'student')}.`)
      return true
    } catch (error) {
      this.#error = toSentence(errorMessage(error))
      this.refresh()
      return false
    }
  }
}
defineComponent('rp-roster-dialog', RosterDialog)

/** OmittedStudentsDialog asks before it calls `args.download` for a file that leaves out the students `args.names`. */
class OmittedStudentsDialog extends ClassDialog {
  get heading() {
    return `Export without ${pluralize(this.args.names.length, 'student')}?`
  }

  get submitLabel() {
    return 'Export the others'
  }

  renderBody() {
    const hasRoster = Boolean(this.classroom.frame?.hasRoster)
    return [
      h(
        'p',
        null,
        `The file leaves out students who ${hasRoster ? 'are not on the roster' : 'have no ID of their own'}, `,
        'because Canvas could give their scores to someone else, and Moodle could reject the file.',
      ),
      renderNames(this.args.names),
      h('p', null, describeExportRemedy(hasRoster)),
    ]
  }

  submit() {
    this.args.download()
    return true
  }
}
defineComponent('rp-omitted-students-dialog', OmittedStudentsDialog)
