// The outline view of the editor: form fields for the scenario's title and description, and a card for each section
// with its steps. Every change is applied to the YAML text.

import { h } from '../components/vdom.js'
import { labeledField } from '../components/labeled-field.js'
import { icon } from '../components/icons.js'
import { openMenu } from '../components/menu.js'
import { findNeighbor, getSection, getStep, spliceSteps } from './document.js'
import { addItem, editItem } from './item-form.js'
import { recordSteps } from './record-steps.js'
import { describeStep, spellOut } from './sentences.js'
import { stepKey } from './outline.js'

/** @import { EditableText, Outline, OutlineEdit, OutlineSection, OutlineStep } from '../net/wire.js' */
/** @import { Editor } from './editor.js' */
/** @import { StepPosition } from './outline.js' */
/** @import { StepStatus } from './step-status.js' */

const MARKDOWN_HINT = 'Markdown: **strong**, *emphasis*, `code`'

/**
 * Renders the scenario's texts, sections and challenge, or a note if there is no outline.
 * @param {Editor} editor
 */
export function renderOutlineForm(editor) {
  const { outline, outlineIsCurrent } = editor.scenarioText
  if (!outline) {
    const syntaxErrorNote =
      'The outline is unavailable because the YAML has a syntax error. Fix the errors listed below in the YAML tab.'
    return h('p', { class: 'note', key: 'none' }, outlineIsCurrent ? syntaxErrorNote : 'Loading…')
  }
  return [
    h(
      'div',
      { class: 'outline-metadata', key: 'text' },
      renderTextField(editor, 'title', 'Title', outline.title, { do: 'title' }),
      renderTextField(editor, 'summary', 'Summary', outline.summary, { do: 'summary' }),
      renderTextField(
        editor,
        'about',
        'Description',
        outline.description,
        { do: 'description' },
        `What the scenario demonstrates. ${MARKDOWN_HINT}`,
      ),
      renderTextField(editor, 'takeaway', 'Takeaway', outline.takeaway, { do: 'takeaway' }),
    ),
    outline.sections.length === 0 && renderAddSectionButton(editor, -1),
    outline.sections.map((section, number) => [
      renderSectionCard(editor, outline, section, number),
      renderAddSectionButton(editor, number, sectionName(outline, number)),
    ]),
    renderChallengeCard(editor, outline.document.challenge),
    h(
      'p',
      { class: 'note small', key: 'use' },
      'This draft is saved in your browser, and you can present it from the ',
      h('a', { class: 'link', href: '#/class/new' }, 'Teach page'),
      '.',
    ),
  ]
}

/**
 * @param {string} label
 * @param {() => unknown} onclick
 * @param {Record<string, unknown>} [props]
 */
const renderButton = (label, onclick, props) => h('button', { class: 'btn', key: label, onclick, ...props }, label)

/**
 * @param {Editor} editor
 * @param {string} place
 */
const renderProblems = (editor, place) =>
  editor.problems.map(
    problem => problem.place === place && h('p', { class: 'small warn outline-problem' }, problem.text),
  )

/**
 * Renders the scenario's challenge with the buttons that edit and remove it, or else a button that adds one.
 * @param {Editor} editor
 * @param {any} challenge
 */
function renderChallengeCard(editor, challenge) {
  const remove = async () => {
    const isApplied = await editor.changeDocument(doc => delete doc.challenge)
    if (isApplied) editor.focusElement('.outline-challenge .btn')
  }
  const description = challenge
    ? spellOut(challenge.goal)
    : 'After the last step, students can earn stars by reaching a goal in as few moves as possible.'
  const buttons = challenge
    ? [renderButton('Edit the challenge', () => editItem(editor, null)), renderButton('Remove the challenge', remove)]
    : renderButton('Add a challenge', () => addItem(editor, 'challenge', null))

  return h(
    'section',
    { class: 'outline-section outline-challenge', key: 'challenge', 'aria-label': 'Challenge' },
    h('h3', null, 'Challenge'),
    h('p', null, description),
    renderProblems(editor, 'challenge'),
    h('div', { class: 'row', key: 'buttons' }, buttons),
  )
}

/**
 * Renders the buttons that insert items at a position.
 * @param {Editor} editor
 * @param {StepPosition} position
 * @param {string} where  As in "after this step".
 */
function renderAddButtons(editor, position, where) {
  const props = { class: 'btn ghost small outline-add' }
  return h(
    'div',
    { class: 'row outline-adds', key: 'add', role: 'group', 'aria-label': `Add ${where}` },
    renderButton('+ Record steps', () => recordSteps(editor, position), props),
    renderButton('+ Question', () => addItem(editor, 'question', position), props),
    renderButton('+ Task', () => addItem(editor, 'task', position), props),
    renderButton('+ Step from a list', () => addItem(editor, 'step', position), props),
  )
}

/**
 * Renders the button that adds a section after section `after`, which is -1 for the first.
 * @param {Editor} editor
 * @param {number} after
 * @param {string} [name]
 */
function renderAddSectionButton(editor, after, name) {
  const add = async () => {
    const isApplied = await editor.applyEdit({ do: 'section', section: Math.max(0, after), text: 'New section' })
    if (isApplied) editor.focusTitle(after + 1)
  }
  return renderButton('+ Add section', add, {
    class: 'btn ghost small outline-add between',
    key: `add ${after}`,
    'aria-label': name ? `Add section after “${name}”` : 'Add section',
  })
}

/**
 * Renders an input for one of the scenario's text values. The server trims trailing whitespace, so the input keeps
 * showing the raw value while the user types.
 * @param {Editor} editor
 * @param {string} name
 * @param {string} label
 * @param {EditableText|null|undefined} source
 * @param {OutlineEdit} edit  the edit to send, without its `text`
 * @param {string} [hint]  placeholder text, which also makes
 *   the input multiline
 */
function renderTextField(editor, name, label, source, edit, hint) {
  const { value = '', locked = '' } = source ?? {}
  const { edits } = editor.scenarioText
  const disabledReason = locked ? `${locked}. Edit it in the YAML tab` : editor.editBlockedReason
  const isMultiline = Boolean(hint)
  const isTitle = name.startsWith('title')
  // Only screen readers get the whole of a label such as "Text of section 2".
  const [visibleLabel] = label.split(' of section')

  const typed = editor.lastInput.name === name ? editor.lastInput.text : ''
  const showsTyped = edits.hasPendingEditFor(name) || typed.trim() === value || trimTrailingWhitespace(typed) === value

  const maxRows = 8
  const maxLineLength = 200
  const input = h(isMultiline ? 'textarea' : 'input', {
    type: isMultiline ? null : 'text',
    rows: isMultiline ? Math.min(maxRows, value.split('\n').length + 1) : null,
    name,
    'aria-label': visibleLabel === label ? null : label,
    placeholder: hint ?? (isTitle ? 'Enter a title' : null),
    'aria-invalid': isTitle && !value ? 'true' : null,
    maxlength: isMultiline ? null : maxLineLength,
    readonly: disabledReason !== '',
    title: disabledReason || null,
    '.value': showsTyped ? typed : value,
    oninput: (/** @type {any} */ event) => editor.onFieldInput(name, { ...edit, text: event.currentTarget.value }),
  })
  return labeledField(visibleLabel, input)
}

/**
 * Trims trailing whitespace from each line and from the whole text, as the server does when it writes the YAML.
 * @param {string} text
 */
const trimTrailingWhitespace = text =>
  text
    .split('\n')
    .map(line => line.trimEnd())
    .join('\n')
    .trimEnd()

/**
 * Returns the 1-based number to display for the section at index `number`. The untitled group of steps that may
 * precede the first section is skipped in the numbering.
 * @param {Outline} outline
 * @param {number} number
 */
const sectionNumber = ({ sections }, number) => sections.filter((section, i) => !section.topLevel && i <= number).length

/**
 * @param {Outline} outline
 * @param {number} number
 */
export function sectionName(outline, number) {
  const { title, topLevel } = outline.sections[number]
  return title?.value || (topLevel ? 'Before the first section' : `Section ${sectionNumber(outline, number)}`)
}

/**
 * Renders the title, stage, menu and text of a section, or a note for the steps before the first section.
 * @param {Editor} editor
 * @param {Outline} outline
 * @param {number} index
 */
function renderSectionHeader(editor, outline, index) {
  const section = outline.sections[index]
  if (section.topLevel) {
    return h(
      'p',
      { class: 'small muted' },
      'These steps come before the first section. To add a title and text, select a step and choose “Start a section here”.',
    )
  }

  const displayedNumber = sectionNumber(outline, index)
  const title = renderTextField(editor, `title ${index}`, `Section ${displayedNumber}`, section.title, {
    do: 'sectionTitle',
    section: index,
  })
  const stage = renderStageSelector(editor, section, index, displayedNumber)
  const menu = renderSectionMenu(editor, outline, index)
  const text = renderTextField(
    editor,
    `prose ${index}`,
    `Text of section ${displayedNumber}`,
    section.text,
    { do: 'sectionText', section: index },
    `What the reader should watch for. ${MARKDOWN_HINT}`,
  )
  return [h('div', { class: 'outline-heading' }, title, stage, menu), text]
}

/**
 * Renders the section at index `number` of the outline, with its steps.
 * @param {Editor} editor
 * @param {Outline} outline
 * @param {OutlineSection} section
 * @param {number} number
 */
function renderSectionCard(editor, outline, section, number) {
  const name = sectionName(outline, number)
  const rows = section.steps.map((outlineStep, step) => getStepRow(editor, outlineStep, { section: number, step }))
  const { startOver, fix } = getSection(outline.document, number) ?? {}

  // A selected last step already has buttons that add items at the end.
  const { selectedStep } = editor
  const last = section.steps.length - 1
  const addsAtEnd = last >= 0 && selectedStep?.section === number && selectedStep.step === last

  return h(
    'section',
    { class: 'outline-section', key: `section ${number}`, 'aria-label': name },
    renderSectionHeader(editor, outline, number),
    startOver !== undefined && renderYamlNote('This section starts over from a fresh position.'),
    h('p', { class: 'small muted', 'aria-hidden': 'true' }, 'Steps'),
    rows.length > 0 && h('ol', { class: 'outline-steps', 'aria-label': 'Steps', key: 'steps' }, rows),
    !addsAtEnd && renderAddButtons(editor, { section: number, step: last + 1 }, `at the end of “${name}”`),
    fix !== undefined && renderYamlNote('This section ends with a fix.'),
  )
}

/**
 * Renders a note about a part of a section that has no form.
 * @param {string} text
 */
const renderYamlNote = text => h('p', { class: 'small muted', key: text }, `${text} Edit it in the YAML tab.`)

const STAGE_LABELS = { '': 'Default', cluster: 'Cluster', diagram: 'Sequence diagram' }

/**
 * Renders the choice of the view that the lesson player shows beside a section's text.
 * @param {Editor} editor
 * @param {OutlineSection} section
 * @param {number} index
 * @param {number} displayedNumber
 */
function renderStageSelector(editor, { stage }, index, displayedNumber) {
  const selected = stage?.value ?? ''
  const options = Object.entries(STAGE_LABELS).map(([value, label]) =>
    h('option', { value, '.selected': value === selected }, label),
  )

  const props = {
    'aria-label': `Stage of section ${displayedNumber}`,
    disabled: Boolean(stage?.locked || editor.editBlockedReason),
    onchange: (/** @type {any} */ event) =>
      editor.applyEdit({ do: 'stage', section: index, text: event.currentTarget.value }),
  }
  return labeledField('Stage', h('select', props, options))
}

/**
 * Renders the button for the menu that moves, merges or removes the section at index `number` of the outline.
 * @param {Editor} editor
 * @param {Outline} outline
 * @param {number} number
 */
function renderSectionMenu(editor, outline, number) {
  // Unlike the outline, the document does not count the steps before the first section as a section.
  const index = sectionNumber(outline, number) - 1
  /**
   * Focuses the section at `offset` from this one, if the edit succeeds.
   * @param {Promise<boolean>} edit
   * @param {number} offset
   */
  const follow = async (edit, offset) => {
    if (await edit) editor.focusTitle(Math.max(0, number + offset))
  }
  const move = (/** @type {number} */ offset) => {
    const edit = editor.changeDocument(({ sections }) => {
      const moved = sections.splice(index, 1)
      sections.splice(index + offset, 0, ...moved)
    })
    return follow(edit, offset)
  }
  const remove = () => editor.changeDocument(doc => doc.sections.splice(index, 1))

  const startsOver = getSection(outline.document, number)?.startOver !== undefined
  const startOverReason = startsOver ? 'It starts over. Change that in the YAML tab first' : ''
  const items = [
    { label: 'Move up', disabledReason: index === 0 ? 'It is the first section' : '', run: () => move(-1) },
    {
      label: 'Move down',
      disabledReason: outline.sections[number + 1] ? '' : 'It is the last section',
      run: () => move(1),
    },
    {
      label: 'Merge with previous section',
      note: 'Keeps the steps and the fix, but not the title, text and picture',
      disabledReason: index === 0 ? 'It is the first section' : startOverReason,
      run: () => follow(editor.applyEdit({ do: 'merge', section: number }), -1),
    },
    { label: 'Remove with its steps', run: () => follow(remove(), -1) },
  ]

  const title = `Actions for section ${index + 1}`
  const onclick = (/** @type {any} */ event) => openMenu({ title, opener: event.currentTarget, items })
  return h('button', { class: 'btn ghost icon', 'aria-label': title, 'aria-haspopup': 'menu', onclick }, icon('more'))
}

/**
 * Returns the row for a step. A long scenario has hundreds of steps, so unchanged rows come from a cache.
 * @param {Editor} editor
 * @param {OutlineStep} outlineStep
 * @param {StepPosition} position
 */
function getStepRow(editor, outlineStep, position) {
  const key = stepKey(position)
  const isSelected = editor.selectedStep?.section === position.section && editor.selectedStep.step === position.step
  const mark = editor.stepStatuses.get(key)
  const step = getStep(editor.scenarioText.outline?.document, position)
  const problems = editor.problems.filter(({ place }) => place === key)

  const signature = JSON.stringify([mark, step, outlineStep.comment, problems])
  const cached = editor.rowCache.get(key)
  if (!isSelected && cached?.signature === signature) return cached.row

  // The selected row is not cached, because its buttons depend on more than the signature.
  const row = renderStepRow(editor, outlineStep, position, mark, isSelected)
  if (isSelected) editor.rowCache.delete(key)
  else editor.rowCache.set(key, { signature, row })
  return row
}

/**
 * Renders a step as a button that selects it, followed by its problems. The selected step also has its actions.
 * @param {Editor} editor
 * @param {OutlineStep} outlineStep
 * @param {StepPosition} position
 * @param {StepStatus|undefined} mark
 * @param {boolean} isSelected
 */
function renderStepRow(editor, outlineStep, position, mark, isSelected) {
  const { comment } = outlineStep
  const step = getStep(editor.scenarioText.outline?.document, position)
  const isInteractive = step?.question || step?.task

  const statusIcon = h(
    'span',
    { class: 'status-icon' },
    mark ? STATUS_ICONS[mark] : '·',
    mark && h('span', { class: 'visually-hidden' }, STATUS_LABELS[mark]),
  )
  const description = h(
    'span',
    null,
    h('span', { class: 'step-description' }, describeStep(step)),
    comment && h('span', { class: 'small muted' }, ` ${comment}`),
  )
  const toggleProps = {
    class: `outline-step ${mark ?? ''} ${isInteractive ? 'interactive' : ''}`,
    'aria-expanded': String(isSelected),
    onclick: () => editor.selectStep(isSelected ? null : position),
  }

  return h(
    'li',
    { key: stepKey(position) },
    h('button', toggleProps, statusIcon, description),
    renderProblems(editor, stepKey(position)),
    isSelected && renderStepActions(editor, position),
    isSelected && renderAddButtons(editor, { ...position, step: position.step + 1 }, 'after this step'),
  )
}

const STATUS_ICONS = { passed: '✓', failed: '✗', invalid: '!' }
const STATUS_LABELS = { passed: ' passed:', failed: ' failed:', invalid: ' error:' }

/**
 * Renders the button that moves a step up (-1) or down (1), unless the step can go no further.
 * @param {Editor} editor
 * @param {StepPosition} from
 * @param {1|-1} direction
 */
function renderMoveButton(editor, from, direction) {
  const to = findNeighbor(editor.scenarioText.outline?.document, from, direction)
  if (!to) return null

  return renderButton(direction < 0 ? 'Move up' : 'Move down', async () => {
    const isApplied = await editor.changeDocument(doc => {
      const moved = spliceSteps(doc, from, 1, [])
      spliceSteps(doc, to, 0, moved)
    })
    if (isApplied) editor.focusStep(to)
  })
}

/**
 * Renders the buttons for the selected step.
 * @param {Editor} editor
 * @param {StepPosition} position
 */
function renderStepActions(editor, { section, step }) {
  const { outline } = editor.scenarioText
  const { topLevel } = /** @type {Outline} */ (outline).sections[section]
  /**
   * @param {string} label
   * @param {string} disabledReason
   * @param {OutlineEdit} edit
   * @param {() => void} onApplied  moves the focus after the edit is applied
   */
  const action = (label, disabledReason, edit, onApplied) => {
    const onclick = async () => {
      if (disabledReason) return editor.app.showToast(disabledReason, 'warn')
      const isApplied = await editor.applyEdit({ ...edit, section, step })
      if (isApplied) onApplied()
    }
    const props = { class: 'btn', 'aria-disabled': disabledReason ? 'true' : null, title: disabledReason || null }
    return h('button', { ...props, onclick }, label)
  }

  const focusNewSection = () => editor.focusTitle(step > 0 ? section + 1 : section)
  const startBlockedReason = step === 0 && !topLevel ? 'A section already starts here' : ''
  return h(
    'div',
    { class: 'row outline-actions', key: 'actions' },
    renderButton('Edit', () => editItem(editor, { section, step })),
    renderMoveButton(editor, { section, step }, -1),
    renderMoveButton(editor, { section, step }, 1),
    action('Start a section here', startBlockedReason, { do: 'split', text: 'New section' }, focusNewSection),
    action('Assert current state', '', { do: 'expect' }, () => editor.focusStep({ section, step: step + 1 })),
    action('Remove', '', { do: 'remove' }, () => editor.focusStep({ section, step })),
  )
}
