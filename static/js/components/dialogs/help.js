// The help dialog, with tabs for the legend, the keyboard shortcuts and the Raft glossary.

import { h } from '../vdom.js'
import { Dialog } from '../dialog.js'
import { defineComponent } from '../component.js'
import { openDialog } from '../lazy.js'
import { renderTabList } from '../tab-list.js'
import { fullLegend } from '../legend-list.js'
import { listShortcuts } from '../../app/keys.js'
import { GLOSSARY } from '../../model/glossary.js'

const TABS = { legend: 'Legend', shortcuts: 'Shortcuts', glossary: 'Glossary' }

/**
 * The keys that work while an element has the focus. app/keys.js defines the global shortcuts.
 * @type {{title: string, keys: [key: string, description: string][]}[]}
 */
const FOCUS_SHORTCUTS = [
  {
    title: 'In the cluster view',
    keys: [
      ['← →', 'previous or next node'],
      ['Shift ← →', 'previous or next message'],
      ['Enter', 'inspect the node, or deliver the message'],
    ],
  },
  {
    title: 'On a node',
    keys: [
      ['Enter', 'show its actions'],
      ['T', 'time out'],
      ['N', 'start an election now'],
      ['H', 'send heartbeat'],
      ['C', 'send a command'],
      ['F', 'flush to disk'],
      ['X', 'crash or restart'],
      ['P', 'pause or resume'],
      ['I', 'isolate or reconnect'],
      ['M', 'list all commands'],
      ['O', 'transfer leadership'],
      ['D', 'step down'],
      ['K', 'take a snapshot'],
      ['R', 'remove from the cluster'],
      ['S', 'override settings'],
      ['E', 'edit state'],
    ],
  },
  {
    title: 'On a client',
    keys: [
      ['Enter', 'show its actions'],
      ['C', 'send a command'],
      ['R', 'retry the last request'],
      ['X', 'abandon the last request'],
    ],
  },
  {
    title: 'On a pending message',
    keys: [
      ['Enter', 'deliver'],
      ['D', 'deliver'],
      ['L', 'delay or release'],
      ['X', 'drop'],
      ['U', 'duplicate'],
      ['Alt ↓', 'move behind the next message'],
      ['I', 'inspect'],
      ['Tab', 'go to its actions'],
    ],
  },
]

/** The dialog's optional argument `tab` selects the first tab to show. */
class HelpDialog extends Dialog {
  get heading() {
    return 'Help and shortcuts'
  }

  get sizeCssClass() {
    return 'large tabbed'
  }

  renderBody() {
    /** @type {keyof typeof TABS} */
    const tab = this.args.tab ?? 'legend'
    const render = { legend: renderLegend, shortcuts: () => renderShortcuts(this.app), glossary: renderGlossary }[tab]
    return [
      renderTabList('Help topics', TABS, tab, selected => {
        this.args.tab = selected
        this.refresh()
      }),
      h('div', { class: 'stack', key: tab, role: 'tabpanel', tabindex: 0, 'aria-label': TABS[tab] }, render()),
    ]
  }
}

const renderLegend = () => [
  h(
    'p',
    null,
    'Time flows from top to bottom. Each node is a vertical line, and messages are arrows between the lines. Messages below the blue line are in flight, and you choose what happens to them. You can always step back, and any action in the past creates a branch.',
  ),
  fullLegend(),
]

/** @param {import('../../app/app.js').App} app @param {boolean} forPresentation */
const listGlobalKeys = (app, forPresentation) =>
  listShortcuts(app, openDialog)
    .filter(({ group }) => (group === 'Presentation') === forPresentation)
    .map(({ shortcut, label }) => [shortcut, label.toLowerCase()])

/** @param {import('../../app/app.js').App} app */
const renderShortcuts = app =>
  h(
    'div',
    { class: 'shortcut-groups', key: 'keys' },
    [
      { title: 'Anywhere', keys: listGlobalKeys(app, false) },
      ...FOCUS_SHORTCUTS,
      { title: 'While presenting', keys: listGlobalKeys(app, true) },
    ].map(group =>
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
