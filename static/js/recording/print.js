// The print layout of a handout, with each section's text and its diagram split across pages, followed by an answer
// key. It is rendered only while printing.

import { h, patch } from '../components/vdom.js'
import { Component, defineComponent } from '../components/component.js'
import { renderInline, renderMarkdown } from '../components/markdown.js'
import { getSectionStatuses } from '../app/teaching/scenario-progress.js'
import { drawPages, printWidth } from '../export/pagination.js'
import { renderPuzzleLogs } from '../components/puzzle-logs.js'
import { describeAnswer, planHandout } from './print-plan.js'
import { listScriptBranches } from '../app/teaching/script-branches.js'

/** @import { Branch } from '../app/session/branches.js' */
/** @import { MarkdownSource } from '../components/markdown.js' */
/** @import { Exercise, Part } from './print-plan.js' */
/** @typedef {Part & {branch: Branch}} RunPart  A part, with the run that it shows. */

/** The printable area that fits on both A4 and Letter paper, in CSS pixels. */
const PAGE_SIZE = { width: 710, height: 935 }
/** The maximum number of diagram pages to print. */
const MAX_PAGES = 100

class PrintView extends Component {
  connectedCallback() {
    super.connectedCallback()
    addEventListener('beforeprint', () => this.#renderForPrint())
    addEventListener('afterprint', () => patch(this, []))
  }

  /** Renders the handout's text, and then the diagrams, whose page breaks depend on the text's height. */
  #renderForPrint() {
    const { scenario, config, heading } = this.state
    const { goal, followsLesson } = scenario?.challenge ?? {}
    const goalLine = goal && h('p', null, h('strong', null, 'Goal: '), renderInline(goal, scenario))
    const { pages, answers } = this.#plan()
    const answerSections = answers.map((part, i) => this.#renderAnswer(part, i === 0))

    patch(this, []) // Removes the pictures of an earlier call, which are not virtual nodes.
    patch(this, [
      h('h1', null, this.app.store.title || `A run with ${config.nodes ?? 3} nodes`),
      heading?.note && h('p', null, heading.note),
      renderMarkdown(scenario?.description ?? '', scenario),
      !followsLesson && goalLine,
      pages.map(page => renderPage(page, scenario)),
      followsLesson && [h('h2', null, 'Challenge'), goalLine],
      answers.length > 0 && h('div', { class: 'answer-key' }, answerSections),
    ])
    this.#appendDiagrams([...pages, ...answers])
  }

  /**
   * Appends the pages of each part's diagram to its section, whose text must already be laid out.
   * @param {RunPart[]} parts  One for each section element, in order.
   */
  #appendDiagrams(parts) {
    // The first section shares its page with the title and the description.
    const { top } = this.getBoundingClientRect()
    const sections = [...this.querySelectorAll('section')]
    const textHeights = sections.map((section, i) => {
      const box = section.getBoundingClientRect()
      return box.bottom - (i === 0 ? top : box.top)
    })

    let pagesLeft = MAX_PAGES
    for (const [i, section] of sections.entries()) {
      const pictures = this.#renderDiagramPages(parts[i], textHeights[i], pagesLeft)
      section.append(...pictures)
      pagesLeft -= pictures.length
    }
    if (pagesLeft <= 0) this.append('The rest of this run is too long to print. Open the HTML file to see it.')
  }

  /** Plans the sections that have started in each run. A run without sections is one part. */
  #plan() {
    const { view } = this.app.store
    /** @type {{pages: RunPart[], answers: RunPart[]}} */
    const all = { pages: [], answers: [] }
    for (const branch of listScriptBranches(view)) {
      const begun = getSectionStatuses({ branch, view }).filter(({ first }) => first > 0)
      const { pages, answers } =
        view.scenario && begun.length > 0
          ? planHandout(view.scenario, branch.info.script, begun)
          : { pages: [{ first: 1, last: branch.journal.length }], answers: [] }
      all.pages.push(...pages.map(page => ({ ...page, branch })))
      all.answers.push(...answers.map(answer => ({ ...answer, branch })))
    }
    return all
  }

  /**
   * Renders the text of an entry in the answer key.
   * @param {RunPart} part
   * @param {boolean} isFirst
   */
  #renderAnswer({ exercise, fix, first, last, branch }, isFirst) {
    const { view } = this.app.store
    const answer = exercise && describeAnswer(exercise, branch.journal)
    const hasSolution = exercise?.task && first <= last
    const note = hasSolution ? 'The diagram shows one solution.' : 'This handout does not include the answer.'
    return h(
      'section',
      null,
      isFirst && h('h2', null, 'Answer key'),
      exercise && renderPrompt(exercise, view.scenario),
      answer ? renderCorrectAnswer(answer, view.scenario) : h('p', null, note),
      renderFix(fix, view.scenario),
    )
  }

  /**
   * Draws a part's diagram as one SVG element for each page.
   * @param {RunPart} part
   * @param {number} textHeight  The height that the text takes on the first page, in CSS pixels.
   * @param {number} maxPages
   * @returns {Node[]}
   */
  #renderDiagramPages({ first: from, last: to, conceals, branch }, textHeight, maxPages) {
    const config = branch.info.config ?? this.state.config
    if (from > to) return []

    // A diagram also marks what its events lead to, such as a message that is lost later.
    const journal = conceals ? branch.journal.prefix(to) : branch.journal
    const hasHappened = (/** @type {{event: number}} */ { event }) => event <= journal.length
    const violations = branch.info.violations?.filter(hasHappened)
    const warnings = branch.info.warnings?.filter(hasHappened)

    // The diagram is drawn at its own width and then scaled to the page, so the heights are in the diagram's units.
    const width = printWidth(journal.nodes)
    const scale = PAGE_SIZE.width / width
    const options = { config, from, to, violations, warnings, width, conceals }
    const pageHeight = PAGE_SIZE.height / scale
    const firstPageHeight = (PAGE_SIZE.height - textHeight) / scale
    const sheets = drawPages(journal, options, pageHeight, firstPageHeight, maxPages)

    return sheets.map(({ svg, availableHeight: room }) => {
      const drawn = new DOMParser().parseFromString(svg, 'image/svg+xml').documentElement
      const picture = document.importNode(drawn, true)
      picture.style.maxHeight = `${room * scale}px`
      return picture
    })
  }
}

/**
 * @param {Part} part
 * @param {MarkdownSource} scenario
 */
const renderPage = ({ title, prose = '', exercise, fix }, scenario) =>
  h(
    'section',
    null,
    title && h('h2', null, title),
    renderMarkdown(prose, scenario),
    exercise && renderExercise(exercise, scenario),
    renderFix(fix, scenario),
  )

/**
 * @param {string|undefined} fix
 * @param {MarkdownSource} scenario
 */
const renderFix = (fix, scenario) => fix && [h('h3', null, 'The fix'), renderMarkdown(fix, scenario)]

/**
 * @param {Exercise} exercise
 * @param {MarkdownSource} scenario
 */
const renderPrompt = ({ label, question, task }, scenario) =>
  h('p', { class: 'print-question' }, `${label}. `, renderInline(question?.prompt ?? task?.goal ?? '', scenario))

/**
 * Renders an exercise without revealing its answer.
 * @param {Exercise} exercise
 * @param {MarkdownSource} scenario
 */
function renderExercise(exercise, scenario) {
  const { puzzle, choices = [] } = exercise.question ?? {}
  return [
    renderPrompt(exercise, scenario),
    puzzle && renderPuzzleLogs(puzzle),
    choices.length > 0 &&
      h(
        'ol',
        { class: 'lettered-list' },
        choices.map(({ text }) => h('li', null, renderInline(text, scenario))),
      ),
  ]
}

/**
 * @param {{text: string, explanation: string}} answer
 * @param {MarkdownSource} scenario
 */
const renderCorrectAnswer = ({ text, explanation }, scenario) => [
  h('p', null, h('strong', null, 'Answer: '), renderInline(text, scenario)),
  explanation && h('p', null, renderInline(explanation, scenario)),
]

defineComponent('rp-print-view', PrintView)
