// The experiment screen: a form with the settings, and a chart and a table that fill in as the runs finish. The address
// holds the settings of the results, and opening an address plays its experiment.

import { h } from '../components/vdom.js'
import { Component, defineComponent } from '../components/component.js'
import { icon } from '../components/icons.js'
import { openDialog } from '../components/lazy.js'
import { renderBrand } from '../components/site-header.js'
import { download } from '../app/sharing/exports.js'
import { navigate, parseRoute } from '../app/navigation/route.js'
import { drawMarker, drawSample } from '../experiment/experiment-chart.js'
import { addTypedValue, renderFields } from '../experiment/experiment-form.js'
import { ExperimentResults, formatValue } from '../experiment/experiment-results.js'
import { toSentence } from '../model/text/format.js'
import { errorMessage } from '../net/api.js'
import { fetchExperiments, fetchRunLink, playBatch } from '../net/experiments.js'
import '../share/link-dialog.js'

/** @import { Child } from '../components/vdom.js' */
/** @import { Shape } from '../diagram/elements.js' */
/** @import { FormState } from '../experiment/experiment-form.js' */
/** @import { Experiment } from '../net/experiments.js' */

/**
 * The latest results of each experiment. They outlive the screen, so that Back returns to them.
 * @type {Map<string, ExperimentResults>}
 */
const latestResults = new Map()

const WIDE_ONLY = { class: 'experiment-wide' }

/**
 * The percentile that the curves mark for each of the table's first columns, which are the mean, the median and the
 * 99th percentile. The mean has no marker.
 */
const MARKED_PERCENTILES = [0, 50, 99]

/** The widths of the symbols in the table, in pixels. */
const MARKER_WIDTH = 12
const SAMPLE_WIDTH = 28
/** Where the sample of a curve starts within its symbol, in pixels. */
const SAMPLE_START = { x: 1, y: 6 }

/**
 * Converts a shape to virtual DOM. An attribute value such as "--muted" refers to a CSS variable.
 * @param {Shape|string} shape
 * @returns {Child}
 */
function renderShape(shape) {
  if (typeof shape === 'string') return shape
  const props = Object.entries(shape.attributes).map(([key, value]) => [key, `${value}`.replace(/^--.*/, 'var($&)')])
  return h(shape.name, Object.fromEntries(props), shape.children.map(renderShape))
}

/**
 * @param {number} width
 * @param {Shape} shape
 */
const renderSymbol = (width, shape) => h('svg', { width, height: 12, 'aria-hidden': 'true' }, renderShape(shape))

/**
 * Returns the text of each field of the form, by the name of its setting.
 * @param {ExperimentResults} results
 * @returns {FormState['texts']}
 */
function formatFormTexts({ experiment, settings }) {
  const texts = experiment.settings.map(({ name, kind }, i) => {
    // The first setting is the varied one, which holds a list of values.
    if (i === 0 || kind === 'choice') return [name, settings[name]]

    // A range such as "50-50" appears as a single number.
    const distinctBounds = [...new Set(settings[name].split('-'))]
    return [name, formatValue(distinctBounds.join('-'))]
  })
  return Object.fromEntries(texts)
}

/**
 * Renders a button that downloads the results. It is disabled until a run has been played.
 * @param {ExperimentResults} results
 * @param {string} format  The name of the format, which is also the file's extension.
 * @param {string} type  The MIME type.
 * @param {() => string} getContent
 */
function renderExportButton(results, format, type, getContent) {
  const fileName = `${results.experiment.name}.${format.toLowerCase()}`
  const onclick = () => download(new Blob([getContent()], { type }), fileName)
  return h(
    'button',
    { class: 'btn ghost', 'aria-label': `Export ${format}`, disabled: !results.count, onclick },
    icon('download'),
    h('span', null, h('span', WIDE_ONLY, 'Export '), format),
  )
}

/**
 * Renders the row of column headings. The table is also the legend of the curves, so it shows their markers.
 * @param {ExperimentResults} results
 */
function renderTableHeadings({ experiment, headings }) {
  const statistics = headings.map((name, column) => {
    const percentile = MARKED_PERCENTILES[column]
    const hasMarker = !experiment.isShare && percentile > 0 // Shares are drawn as bars.
    const center = MARKER_WIDTH / 2
    const marker = hasMarker && renderSymbol(MARKER_WIDTH, drawMarker(percentile, center, center, '--muted'))
    return h('th', { scope: 'col' }, marker, name)
  })

  const variedSetting = experiment.settings[0]
  return h('tr', null, h('th', { scope: 'col' }, variedSetting.label), statistics, h('td'))
}

class ExperimentScreen extends Component {
  /** @type {Experiment[]} */
  #experiments = []
  /** @type {ExperimentResults|undefined} */
  #results
  /** The reason why there is no experiment to show. */
  #error = ''
  /** @type {FormState} */
  #form = { texts: {}, added: '' }
  /**
   * The reason why the server rejected the form, while the previous results are shown.
   * @type {ExperimentResults['problem']|undefined}
   */
  #rejection
  #chartSize = { width: 956, height: 314 }
  #resizeObserver = new ResizeObserver(([{ target, contentRect }]) => {
    const scale = Number(getComputedStyle(target).getPropertyValue('--scale'))
    if (contentRect.width) this.#chartSize = { width: contentRect.width / scale, height: contentRect.height / scale }
    requestAnimationFrame(() => this.refresh())
  })

  connectedCallback() {
    super.connectedCallback()
    addEventListener('hashchange', this.#readAddress)
    void this.#readAddress()
  }

  disconnectedCallback() {
    super.disconnectedCallback()
    removeEventListener('hashchange', this.#readAddress)
    this.#resizeObserver.disconnect()
    this.#results?.stop()
  }

  /** Opens the experiment that the address names, or the first one if it names none. */
  #readAddress = async () => {
    try {
      if (!this.#experiments.length) this.#experiments = await fetchExperiments()
    } catch (error) {
      this.#error = toSentence(errorMessage(error))
      return this.refresh()
    }

    // The user may have left while the list was loading.
    const route = parseRoute(location.hash)
    if (route.page !== 'experiment' || !this.isConnected) return

    const interrupted = this.#results?.state === 'running' ? this.#results : undefined
    interrupted?.stop()
    this.#results = undefined

    const experiment = this.#experiments.find(({ name }) => name === route.name || !route.name)
    if (!experiment) {
      this.#error = `There is no experiment named “${route.name}”. Choose one at the top of the page.`
      return this.refresh()
    }
    this.#error = ''
    this.#openExperiment(experiment, interrupted)
  }

  /**
   * Shows an experiment with the settings in the address, or else with its latest settings. It reuses the latest
   * results if they are for the same settings.
   * @param {Experiment} experiment
   * @param {ExperimentResults} [interrupted]  The results that were playing when the address changed.
   */
  #openExperiment(experiment, interrupted) {
    const [, query] = location.hash.split('?')
    const latest = latestResults.get(experiment.name)
    const settings = query ? Object.fromEntries(new URLSearchParams(query)) : (latest?.settings ?? {})
    const requested = new ExperimentResults(experiment, settings)
    this.#form = { texts: formatFormTexts(requested), added: '' }

    const reusesLatest = latest?.address === requested.address && latest.count > 0
    const shouldPlay = !reusesLatest || latest === interrupted
    void this.#show(reusesLatest ? latest : requested, shouldPlay)

    // The chart exists by now, because #show renders before it waits for anything.
    this.#resizeObserver.observe(/** @type {Element} */ (this.querySelector('.experiment-chart')))
  }

  /**
   * Shows results, and writes their settings to the address.
   * @param {ExperimentResults} results
   * @param {boolean} shouldPlay  Whether to play the remaining runs.
   * @param {ExperimentResults['problem']} [rejection]  The reason why the server rejected the form's settings.
   */
  async #show(results, shouldPlay, rejection) {
    const previous = this.#results
    this.#results = results
    this.#rejection = rejection
    latestResults.set(results.experiment.name, results)
    history.replaceState(null, '', results.address)
    if (!shouldPlay) return this.refresh()

    await results.play(playBatch, () => this.refresh())

    // An invalid setting must not discard the previous results.
    const rejectedSetting = results.problem.name
    if (rejectedSetting && previous?.count) void this.#show(previous, false, results.problem)
    if (results.state === 'failed') {
      const invalidField = /** @type {HTMLElement|null} */ (this.querySelector('[aria-invalid]'))
      invalidField?.focus()
    }
  }

  /**
   * Stops the experiment, or runs the one in the form. A stopped one continues.
   * @param {MouseEvent} event
   * @param {ExperimentResults} shown
   */
  #submit(event, shown) {
    event.preventDefault()
    addTypedValue(this.#form, shown.experiment.settings[0])
    const requested = new ExperimentResults(shown.experiment, this.#form.texts)

    // Enter in a field also clicks the button, with a click count of 0, and always means Run.
    const isButtonPress = event.detail > 0 || !document.activeElement?.matches('input')
    const isStop = shown.state === 'running' && isButtonPress
    shown.stop()

    const canContinue = requested.address === shown.address && shown.state !== 'finished'
    const results = isStop || canContinue ? shown : requested
    void this.#show(results, !isStop)
  }

  /**
   * Opens one run of the experiment, unless the user has moved on before its link arrives.
   * @param {ExperimentResults} results
   * @param {number} value  The index of the run's value of the varied setting.
   * @param {number} seed
   * @param {string} summary  Says what the run shows.
   */
  async #openRun({ experiment, settings, address }, value, seed, summary) {
    try {
      const payload = await fetchRunLink({ experiment: experiment.name, settings, value, seed })
      if (!this.isConnected || address !== this.#results?.address) return
      navigate({ page: 'link', payload })
      this.app.showToast(summary)
    } catch (error) {
      this.app.showToast(toSentence(errorMessage(error)), 'warn')
    }
  }

  render() {
    const results = this.#results
    const header = this.#renderHeader(results)
    if (results) {
      return [header, h('main', { class: 'experiment-page' }, this.#renderForm(results), this.#renderResults(results))]
    }
    const title = h('h1', null, this.#error ? 'Could not open this experiment' : 'Opening the experiment…')
    const error = this.#error && h('p', { class: 'link-error', role: 'alert' }, this.#error)
    return [header, h('main', { class: 'empty' }, title, error)]
  }

  /**
   * Renders the links to all experiments, and the buttons that export and share the results, if there are any.
   * @param {ExperimentResults} [results]
   */
  #renderHeader(results) {
    const links = this.#experiments.map(({ name, title }) => {
      const isCurrent = name === results?.experiment.name
      return h('a', { href: `#/experiment/${name}`, 'aria-current': isCurrent && 'page' }, title)
    })

    const label = 'The link runs the experiment again, with the same results.'
    const share = () => openDialog('rp-link-dialog', { subject: 'experiment', label, fragment: results?.address })

    return h(
      'header',
      { class: 'screen-header' },
      renderBrand(),
      h('span', { class: 'separator experiment-wide' }),
      h('span', WIDE_ONLY, 'Experiment'),
      h('nav', { class: 'site-nav', 'aria-label': 'Experiments' }, links),
      results && [
        renderExportButton(results, 'CSV', 'text/csv', () => results.toCSV()),
        renderExportButton(results, 'SVG', 'image/svg+xml', () => results.toSVG()),
        h('button', { class: 'btn', onclick: share }, 'Share'),
      ],
    )
  }

  /**
   * Renders the experiment's description, its settings, and the button that runs or stops it.
   * @param {ExperimentResults} results
   */
  #renderForm(results) {
    const { name, title, description, settings } = results.experiment
    const problem = this.#rejection ?? results.problem
    const fields = renderFields(settings, this.#form, problem, () => this.refresh())
    const footnote = h(
      'p',
      { class: 'small muted' },
      'Times are simulated, so the same settings always give the same results.',
      name === 'failover' && ' Figure 16 of the Raft paper measured this on real machines.',
    )

    const submit = (/** @type {MouseEvent} */ event) => this.#submit(event, results)
    const submitLabel = results.state === 'running' ? 'Stop' : [icon('play'), 'Run experiment']

    return h(
      'form',
      { class: 'experiment-form', key: name },
      h('h1', null, title),
      h('p', null, description),
      h('div', { class: 'experiment-fields' }, fields),
      footnote,
      h('button', { class: 'btn primary large', type: 'submit', onclick: submit }, submitLabel),
    )
  }

  /**
   * Renders the progress, the chart, the table and the warnings.
   * @param {ExperimentResults} results
   */
  #renderResults(results) {
    const { experiment, state, problem } = results
    const curves = results.summarize()
    const chart = this.#renderChart(results, curves)
    const warnings = curves.flatMap(curve =>
      curve.warnings.map(text => h('p', { class: 'small' }, icon('deviation'), h('b', null, `${curve.label}: `), text)),
    )

    // A problem that names a setting appears in the form instead.
    const showsProblem = state === 'failed' && !problem.name
    return h(
      'section',
      { class: 'experiment-results', key: 'results', 'aria-label': 'Results' },
      h('h2', null, experiment.question),
      h('p', { class: 'muted' }, results.caption),
      this.#renderProgress(results),
      showsProblem && h('p', { class: 'link-error', role: 'alert' }, problem.text),
      h('div', { class: 'surface-card', key: 'card' }, chart, this.#renderTable(results, curves), warnings),
    )
  }

  /**
   * Renders the number of runs so far, and a warning if the form no longer matches the results.
   * @param {ExperimentResults} results
   */
  #renderProgress(results) {
    const { experiment, state, problem } = results
    const isRunning = state === 'running'
    const progress = results.describeProgress()
    const retryNotice = problem.text && `${problem.text} Retrying…`

    const formAddress = new ExperimentResults(experiment, this.#form.texts).address
    const isOutdated = formAddress !== results.address && results.count > 0

    // While the experiment runs, its progress changes too often to be announced, so it is outside the live region.
    const liveRegion = h(
      'span',
      { role: 'status', key: 'status' },
      isRunning ? retryNotice : progress,
      isOutdated && h('b', { class: 'warn' }, ' These results are for the previous settings.'),
    )
    return h('p', { class: 'small muted tabular-nums' }, isRunning && `${progress} `, liveRegion)
  }

  /**
   * @param {ExperimentResults} results
   * @param {ReturnType<ExperimentResults['summarize']>} curves
   */
  #renderChart(results, curves) {
    const { width, height } = this.#chartSize
    const { shapes, description } = results.draw(curves, { width, height })
    const props = { role: 'img', translate: 'no', 'aria-label': description, viewBox: `0 0 ${width} ${height}` }
    return h('div', { class: 'experiment-chart' }, h('svg', props, shapes.map(renderShape)))
  }

  /**
   * Renders a row of statistics for each value of the varied setting.
   * @param {ExperimentResults} results
   * @param {ReturnType<ExperimentResults['summarize']>} curves
   */
  #renderTable(results, curves) {
    const { measure, isShare } = results.experiment
    const { headings } = results

    const rows = curves.map(({ label, cells, worst, warnings, worstSeed }, index) => {
      const lineSample = !isShare && renderSymbol(SAMPLE_WIDTH, drawSample(index, SAMPLE_START.x, SAMPLE_START.y))
      const rowHeading = h('th', { scope: 'row' }, lineSample, label, warnings.length > 0 && icon('deviation'))
      const statistics = cells.map((cell, column) => h('td', { 'data-heading': headings[column] }, cell))

      const hasWorstRun = worstSeed > 0 // Seeds start at 1.
      const summary = `Worst run for “${label}” (seed ${worstSeed}). ${measure}: ${worst}.`
      const onclick = () => void this.#openRun(results, index, worstSeed, summary)
      const openButton = h(
        'button',
        { class: 'link', 'aria-label': `Open the worst run: ${label}`, onclick },
        'Open the worst run',
      )

      return h('tr', null, rowHeading, statistics, h('td', { key: 'open' }, hasWorstRun && openButton))
    })

    return h('table', { 'aria-label': measure }, h('thead', null, renderTableHeadings(results)), h('tbody', null, rows))
  }
}
defineComponent('rp-experiment', ExperimentScreen)
