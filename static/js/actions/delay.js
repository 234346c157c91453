// The dialog for delaying a message by a fixed simulated time.

import { h } from '../components/vdom.js'
import { labeledField } from '../components/labeled-field.js'
import { Dialog } from '../components/dialog.js'
import { defineComponent, stateKeys } from '../components/component.js'
import { listPendingMessages } from '../model/messages/pending.js'

class DelayDialog extends Dialog {
  static watchedKeys = stateKeys('cursor', 'revision', 'branch')

  delayMs = 50

  get heading() {
    return 'Delay for a fixed time'
  }

  get submitLabel() {
    return 'Delay'
  }

  get disabledReason() {
    const { state } = this.app.store
    if (!state || !listPendingMessages(state).some(({ message }) => message.id === this.args.message)) {
      return 'This message is no longer pending'
    }
    return this.delayMs >= 1 && this.delayMs <= 600000 ? '' : 'Enter a delay of 1 to 600,000 ms'
  }

  renderBody() {
    return [
      labeledField(
        'Delay (simulated ms)',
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
    return this.app.act({ do: 'delay', message: this.args.message, ms: this.delayMs }).then(done => done !== null)
  }
}
defineComponent('rp-delay-dialog', DelayDialog)
