// The dialog for delaying a message, either for a fixed time or until the user releases it.

import { h } from '../vdom.js'
import { labeledField } from '../labeled-field.js'
import { Dialog } from '../dialog.js'
import { defineComponent } from '../component.js'

class DelayDialog extends Dialog {
  delayMs = 50
  untilReleased = !this.app.store.state?.run

  get heading() {
    return 'Delay message'
  }

  get submitLabel() {
    return 'Delay'
  }

  get disabledReason() {
    return this.untilReleased || (this.delayMs >= 1 && this.delayMs <= 600000) ? '' : 'Enter a delay of 1 to 600,000 ms'
  }

  renderBody() {
    return [
      h(
        'label',
        { class: 'check' },
        h('input', {
          type: 'radio',
          name: 'until',
          '.checked': this.untilReleased,
          onchange: () => {
            this.untilReleased = true
            this.refresh()
          },
        }),
        'Until I release it',
      ),
      h(
        'label',
        { class: 'check' },
        h('input', {
          type: 'radio',
          name: 'until',
          '.checked': !this.untilReleased,
          onchange: () => {
            this.untilReleased = false
            this.refresh()
          },
        }),
        'For a fixed simulated time',
      ),
      !this.untilReleased &&
        labeledField(
          'Delay (ms)',
          h('input', {
            type: 'number',
            min: 1,
            max: 600000,
            '.value': String(this.delayMs),
            oninput: this.bindField('delayMs'),
          }),
        ),
    ]
  }

  submit() {
    return this.app
      .act({ do: 'delay', message: this.args.message, ...(this.untilReleased ? {} : { ms: this.delayMs }) })
      .then(done => done !== null)
  }
}
defineComponent('rp-delay-dialog', DelayDialog)
