// The fields in which a sender gives a run a title and says what it shows. The share dialog and the
// image dialog both have them.

import { HEADING_LIMITS } from '../app/sharing/sharing.js'
import { labeledField } from '../components/labeled-field.js'
import { h } from '../components/vdom.js'

/** @import { View } from '../app/store.js' */

/** @typedef {{title: string, note: string}} TypedHeading */

/** @type {[keyof TypedHeading, string][]} */
const FIELDS = [
  ['title', 'Title (optional)'],
  ['note', 'What does this run show? (optional)'],
]

/**
 * Returns the text that the fields start with.
 * @param {View} view
 * @returns {TypedHeading}
 */
export const readTypedHeading = ({ heading }) => ({ title: heading?.title ?? '', note: heading?.note ?? '' })

/**
 * Returns the fields' text as the store keeps it.
 * @param {TypedHeading} typed
 */
export function toHeading(typed) {
  const [title, note] = [typed.title, typed.note].map(text => text.replace(/\s+/g, ' ').trim() || undefined)
  return { title, note }
}

/**
 * Renders the text fields for the title and the note.
 * @param {TypedHeading} typed
 * @param {(part: keyof TypedHeading, text: string) => void} onInput  Called for each keystroke.
 * @param {() => void} onChange  Called when the user leaves a changed field, or presses Enter in it.
 */
export function renderHeadingFields(typed, onInput, onChange) {
  const fields = FIELDS.map(([part, label]) =>
    labeledField(
      label,
      h('input', {
        type: 'text',
        maxlength: HEADING_LIMITS[part],
        '.value': typed[part],
        oninput: (/** @type {any} */ event) => onInput(part, event.currentTarget.value),
        onchange: onChange,
      }),
    ),
  )
  return h('div', { class: 'rp-share-heading', key: 'heading' }, fields)
}
