// The help dialog, with tabs for the legend, the keyboard shortcuts and the Raft glossary.

import { h } from '../vdom.js'
import { Dialog } from '../dialog.js'
import { defineComponent } from '../component.js'
import { segmentedControl } from '../segmented-control.js'
import { setHints } from '../../app/prefs.js'
import { fullLegend } from '../legend-list.js'
import { SHORTCUTS } from '../../app/keys.js'
import { GLOSSARY } from '../../model/glossary.js'

const TABS = { signs: 'Legend', keys: 'Shortcuts', words: 'Glossary' }

class HelpDialog extends Dialog {
  static watchedKeys = /** @type {(keyof import('../../app/store.js').View)[]} */ (['hints'])

  /** The selected tab. @type {keyof typeof TABS} */
  tab = 'signs'

  get heading() {
    return 'Help and shortcuts'
  }

  get sizeCssClass() {
    return 'large'
  }

  renderBody() {
    const { hints } = this.state
    return [
      h(
        'p',
        null,
        'Time flows from top to bottom. Each node is a vertical line, and messages are arrows between the lines. Everything below the ',
        h('strong', null, 'now'),
        ' line is pending, and you choose what happens next. You can always step back, and any action in the past creates a branch.',
      ),
      segmentedControl('Help topic', TABS, this.tab, part => {
        this.tab = part
        this.refresh()
      }),
      { signs: fullLegend, keys: renderShortcuts, words: renderGlossary }[this.tab](),
      h(
        'label',
        { class: 'check' },
        h('input', {
          type: 'checkbox',
          '.checked': hints,
          onchange: (/** @type {any} */ event) => setHints(this.app.store, event.currentTarget.checked),
        }),
        'Show hints for beginners',
      ),
    ]
  }
}

const renderShortcuts = () =>
  h(
    'div',
    { class: 'shortcut-groups', key: 'keys' },
    SHORTCUTS.map(group =>
      h(
        'section',
        null,
        h('h3', null, group.title),
        h(
          'dl',
          { class: 'shortcuts' },
          group.keys.map(([key, description]) => [
            h(
              'dt',
              null,
              key.split(' ').map(keyName => h('kbd', null, keyName)),
            ),
            h('dd', null, description),
          ]),
        ),
      ),
    ),
  )

const renderGlossary = () =>
  h(
    'dl',
    { class: 'fields', key: 'text' },
    GLOSSARY.map(({ name, definition: says, section }) => [h('dt', null, name), h('dd', null, `${says} ${section}`)]),
  )

defineComponent('rp-help-dialog', HelpDialog)
