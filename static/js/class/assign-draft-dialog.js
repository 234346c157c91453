// The editor's dialog that assigns the open draft to one of the classes that this browser teaches.

import { loadAllClassKeys } from '../app/teaching/class-keys.js'
import { listDrafts } from '../app/teaching/drafts.js'
import { defineComponent } from '../components/component.js'
import { labeledField } from '../components/labeled-field.js'
import { h } from '../components/vdom.js'
import { AssignDialog } from './assignments-page.js'
import { formatClassCode } from './class-code.js'

/** AssignDraftDialog assigns the draft whose YAML is `args.text` and whose title is `args.title`. */
class AssignDraftDialog extends AssignDialog {
  /** The classes that this browser teaches, starting with the one that it used last. */
  #classes = Object.entries(loadAllClassKeys())
    .filter(([, keys]) => keys.leads)
    .reverse()
  #code = this.#classes[0]?.[0] ?? ''

  loadChoices() {
    if (!this.#code) return
    const { text, title } = this.args
    this.own.selectDraft({ ...listDrafts().find(draft => draft.text === text), text, title })
    void this.own.selectClass(this.#code)
  }

  get heading() {
    return `Assign “${this.args.title}”`
  }

  get submitLabel() {
    return this.#code ? this.own.submitLabel : ''
  }

  renderBody() {
    if (this.#code) return super.renderBody()
    return [
      h(
        'p',
        null,
        'This browser does not teach a class yet. Create one, or open your teacher link. This draft is then listed under “Assign…” on the class’s Assignments tab.',
      ),
      h(
        'p',
        null,
        h('a', { class: 'btn primary', href: '#/class/new', onclick: () => this.close() }, 'Create a class'),
      ),
    ]
  }

  renderChoice() {
    const onchange = (/** @type {any} */ event) => {
      this.#code = event.currentTarget.value
      void this.own.selectClass(this.#code)
    }
    const options = this.#classes.map(([code, { title }]) =>
      h('option', { value: code }, `${title} (${formatClassCode(code)})`),
    )
    return [labeledField('Class', h('select', { onchange }, options))]
  }

  async submit() {
    const verb = this.submitLabel === 'Update' ? 'updated' : 'assigned'
    if (!(await super.submit())) return false
    this.app.showToast(`“${this.args.title}” is ${verb} in “${loadAllClassKeys()[this.#code]?.title}”.`)
    return true
  }
}
defineComponent('rp-assign-draft-dialog', AssignDraftDialog)
