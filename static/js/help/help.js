// The help dialog, with tabs for the legend, the keyboard shortcuts and the Raft glossary.

import { h } from '../components/vdom.js'
import { Dialog } from '../components/dialog.js'
import { defineComponent } from '../components/component.js'
import { renderGuideLinks } from '../components/guide-links.js'
import { openDialog } from '../components/lazy.js'
import { renderTabList } from '../components/tab-list.js'
import { fullLegend } from './legend-list.js'
import { listShortcuts } from '../app/commands/shortcuts.js'
import { CLIENT_KEYS, MENU_KEY, MESSAGE_KEYS, NODE_KEYS } from '../model/input/action-keys.js'
import { capitalize } from '../model/text/format.js'
import { GLOSSARY } from '../model/text/glossary.js'

/** @import { App } from '../app/app.js' */

const TABS = { legend: 'Legend', shortcuts: 'Shortcuts', glossary: 'Glossary' }

/**
 * @param {Record<string, {key: string, description: string}>} table
 * @returns {[string, string][]}
 */
const listKeys = table => Object.values(table).map(({ key, description }) => [capitalize(key), description])

/**
 * The keys that work while an element has the focus. app/commands/shortcuts.js defines the global shortcuts.
 * @type {{title: string, keys: [key: string, description: string][]}[]}
 */
const FOCUS_SHORTCUTS = [
  {
    title: 'In the sequence diagram',
    keys: [
      ['← →', 'previous or next node'],
      ['↑ ↓', 'previous or next pending message'],
      ['+ -', 'zoom in or out'],
    ],
  },
  {
    title: 'In the cluster view',
    keys: [
      ['← →', 'previous or next node'],
      ['Shift ← →', 'previous or next message'],
    ],
  },
  { title: 'On a node', keys: [['Enter', 'show its actions'], ...listKeys({ ...NODE_KEYS, MENU_KEY })] },
  { title: 'On a client', keys: [['Enter', 'show its actions'], ...listKeys({ ...CLIENT_KEYS, MENU_KEY })] },
  {
    title: 'On a pending message',
    keys: [['Enter', 'deliver'], ...listKeys(MESSAGE_KEYS), ['Tab', 'go to its actions']],
  },
  { title: 'At a question', keys: [['A B C', 'pick a choice']] },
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
      renderGuideLinks({ gettingStarted: 'Getting started', index: 'All guides' }),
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

/**
 * @param {App} app
 * @param {boolean} forPresentation
 */
const listGlobalKeys = (app, forPresentation) =>
  listShortcuts(app, openDialog)
    .filter(({ group }) => (group === 'Presentation') === forPresentation)
    .map(({ shortcut, label }) => [shortcut, label.toLowerCase()])

/** @param {{title: string, keys: string[][]}} group */
function renderShortcutGroup({ title, keys }) {
  const rows = keys.map(([shortcut, description]) => {
    const keyCaps = shortcut.split(' ').map(name => h('kbd', null, name))
    return [h('dt', null, keyCaps), h('dd', null, description)]
  })
  return h('section', null, h('h3', null, title), h('dl', { class: 'shortcuts' }, rows))
}

/** @param {App} app */
function renderShortcuts(app) {
  const groups = [
    { title: 'Anywhere', keys: listGlobalKeys(app, false) },
    ...FOCUS_SHORTCUTS,
    { title: 'While presenting', keys: listGlobalKeys(app, true) },
  ]
  return h('div', { class: 'shortcut-groups', key: 'keys' }, groups.map(renderShortcutGroup))
}

const renderGlossary = () =>
  h(
    'dl',
    { class: 'fields', key: 'text' },
    GLOSSARY.map(({ name, definition: says, section }) => [h('dt', null, name), h('dd', null, `${says} ${section}`)]),
  )

defineComponent('rp-help-dialog', HelpDialog)
