/**
 * The editor's form for what the player draws: the keys `show`, `hide` and `highlight` of the scenario, a section or a fix.
 *
 * @typedef {object} DisplayDraft  The three keys as the form edits them. A list is undefined if its key is absent.
 * @property {string[]} [show]
 * @property {string[]} [hide]
 * @property {HighlightDraft[]} [highlight]
 * @property {Record<string, any>} original  The keys as the file has them. A list that is not edited keeps its notation.
 *
 * @typedef {object} HighlightDraft
 * @property {keyof typeof HIGHLIGHT_KINDS} kind
 * @property {string} node
 * @property {string} index
 * @property {string} from  '' matches any sender.
 * @property {string} to  '' matches any receiver.
 */
import { h } from '../components/vdom.js'
import { HIDE_ITEMS, SHOW_ITEMS } from '../model/schema/schema-steps.js'

/** @import { DisplayItem } from '../model/schema/schema-steps.js' */
/** @import { ScenarioFields } from './scenario-fields.js' */

const LOG_HIGHLIGHT_KINDS = { node: 'A node', entry: 'An entry in a node’s log' }
const HIGHLIGHT_KINDS = { ...LOG_HIGHLIGHT_KINDS, messages: 'Pending messages' }
const LEGENDS = { show: 'Add to the picture', hide: 'Leave out' }

/** Returns the items of a list, which a file may write as a single item. @param {any} value @returns {any[]|undefined} */
const readList = value => (value === undefined ? undefined : [value ?? []].flat())

/** @param {any} item @returns {HighlightDraft} */
function draftHighlight(item) {
  const { node = 'N-1', index, from, to } = typeof item === 'string' ? { node: item } : (item ?? {})
  const kindInLog = index === undefined ? 'node' : 'entry'
  return { kind: from || to ? 'messages' : kindInLog, node, index: index ?? '1', from: from ?? '', to: to ?? '' }
}

/** @param {HighlightDraft} draft */
function finishHighlight({ kind, node, index, from, to }) {
  if (kind === 'messages') return { ...(from && { from }), ...(to && { to }) }
  return kind === 'entry' ? { node, index } : node
}

/** Converts the keys of a scenario, a section or a fix, which may be malformed, for the form. @param {any} owner @returns {DisplayDraft} */
export function draftDisplay(owner) {
  const { show, hide, highlight } = owner ?? {}
  return {
    show: readList(show),
    hide: readList(hide),
    highlight: readList(highlight)?.map(draftHighlight),
    original: { show, hide, highlight },
  }
}

/** Converts a draft to the three keys. The value of a key that must be absent is undefined. @param {DisplayDraft} draft */
export function finishDisplay(draft) {
  const unedited = draftDisplay(draft.original)
  /** @param {'show'|'hide'|'highlight'} key @param {unknown} value */
  const ifEdited = (key, value) =>
    JSON.stringify(draft[key]) === JSON.stringify(unedited[key]) ? draft.original[key] : value
  return {
    show: ifEdited('show', draft.show),
    hide: ifEdited('hide', draft.hide),
    highlight: ifEdited('highlight', draft.highlight?.map(finishHighlight)),
  }
}

/** @param {ScenarioFields} fields @param {DisplayDraft} draft */
export function renderScenarioDisplayFields(fields, draft) {
  return [
    h('p', { class: 'small muted' }, 'These choices apply to the challenge, and to each section without its own.'),
    renderItems(fields, draft, 'show', SHOW_ITEMS, 'Use the default'),
    renderItems(fields, draft, 'hide', HIDE_ITEMS, ''),
  ]
}

/**
 * @param {ScenarioFields} fields @param {DisplayDraft} draft @param {any} doc  The scenario's document.
 * @param {number} clients  The number of clients in the section's run.
 */
export function renderSectionDisplayFields(fields, draft, doc, clients) {
  const endpoints = [...fields.nodeNames, ...Array.from({ length: clients }, (_, i) => `C-${i + 1}`)]
  const hint = 'Mark what the text mentions. It must exist at the section’s first question or task, if there is one.'
  return [
    renderItems(fields, draft, 'show', SHOW_ITEMS, 'Same as the whole lesson', doc.show),
    renderItems(fields, draft, 'hide', HIDE_ITEMS, 'Same as the whole lesson', doc.hide),
    fields.group(
      'Highlights',
      false,
      h('p', { class: 'small muted' }, hint),
      renderHighlights(fields, draft.highlight ?? [], endpoints, list => {
        draft.highlight = list.length > 0 ? list : undefined
      }),
    ),
  ]
}

/** Renders the fields for a fix, whose runs have no ring and no messages. @param {ScenarioFields} fields @param {DisplayDraft} draft */
export function renderFixDisplayFields(fields, draft) {
  const items = SHOW_ITEMS.filter(item => !item.needsRing)
  return [
    renderItems(fields, draft, 'show', items, 'Same as the section'),
    fields.group(
      'Highlights',
      false,
      fields.check('Same as the section', !draft.highlight, isSame => (draft.highlight = isSame ? undefined : [])),
      draft.highlight && renderHighlights(fields, draft.highlight, null, list => (draft.highlight = list)),
    ),
  ]
}

/**
 * Renders a checkbox for each item of `show` or `hide`.
 * @param {ScenarioFields} fields @param {DisplayDraft} draft @param {'show'|'hide'} key @param {DisplayItem[]} items
 * @param {string} absentLabel  The label of the checkbox that omits the key, or '' if omitting it equals an empty list.
 * @param {any} [inherited]  The list that applies without the key. A new list starts as a copy of it.
 */
function renderItems(fields, draft, key, items, absentLabel, inherited) {
  const chosen = (draft[key] ?? []).filter(name => items.some(item => item.name === name))
  /** @param {string} name @param {boolean} isChecked */
  const toggle = (name, isChecked) => {
    const list = isChecked ? [...chosen, name] : chosen.filter(other => other !== name)
    draft[key] = absentLabel || list.length > 0 ? list : undefined
  }
  const setAbsent = (/** @type {boolean} */ isAbsent) =>
    (draft[key] = isAbsent ? undefined : (readList(draft.original[key] ?? inherited) ?? []))
  const checkboxes = items.map(({ name, label }) =>
    fields.check(label, chosen.includes(name), isChecked => toggle(name, isChecked)),
  )
  return fields.group(
    LEGENDS[key],
    false,
    absentLabel !== '' && fields.check(absentLabel, !draft[key], setAbsent),
    (absentLabel === '' || draft[key]) && h('div', { class: 'check-grid', key: 'items' }, checkboxes),
  )
}

/**
 * @param {ScenarioFields} fields @param {HighlightDraft[]} list
 * @param {string[]|null} endpoints  The senders and receivers of messages, or null if messages cannot be marked.
 * @param {(list: HighlightDraft[]) => unknown} change  Receives the list after an item is added or removed.
 */
function renderHighlights(fields, list, endpoints, change) {
  return [
    list.map((item, i) => {
      const isMessages = item.kind === 'messages'
      const hasNoEndpoint = !item.from && !item.to
      const kinds = endpoints || isMessages ? HIGHLIGHT_KINDS : LOG_HIGHLIGHT_KINDS
      return fields.group(
        `Highlight ${i + 1}`,
        isMessages && hasNoEndpoint && 'Choose a sender, a receiver or both.',
        h(
          'div',
          { class: 'highlight-fields' },
          fields.select('What to mark', kinds, item.kind, kind => (item.kind = kind)),
          renderTarget(fields, item, endpoints ?? fields.nodeNames),
          fields.button('Remove', () => change(list.toSpliced(i, 1)), `Remove highlight ${i + 1}`),
        ),
      )
    }),
    fields.button('Add a highlight', () => change([...list, draftHighlight({})])),
  ]
}

/** Renders the fields that say which node, entry or messages to mark. @param {ScenarioFields} fields @param {HighlightDraft} item @param {string[]} endpoints */
function renderTarget(fields, item, endpoints) {
  /** @param {string} label @param {'node'|'from'|'to'} key @param {string[]} names */
  const menu = (label, key, names) => {
    const options = Object.fromEntries([...names, item[key]].map(name => [name, name || 'Anyone']))
    return fields.select(label, options, item[key], name => (item[key] = name))
  }
  if (item.kind === 'messages') return [menu('From', 'from', ['', ...endpoints]), menu('To', 'to', ['', ...endpoints])]
  const oninput = fields.handle(({ value }) => (item.index = value))
  const error = !/^[1-9]\d*$/.test(item.index) && 'Enter a positive integer.'
  return [
    menu('Node', 'node', fields.nodeNames),
    item.kind === 'entry' &&
      fields.control('Index', 'input', { type: 'number', min: 1, '.value': item.index, oninput }, error),
  ]
}
