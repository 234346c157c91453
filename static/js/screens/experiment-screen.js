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

  #readAddress = async () => {
    try {
      if (!this.#experiments.length) this.#experiments = await fetchExperiments()
    } catch (error) {
      this.#error = toSentence(errorMessage(error))
      return this.refresh()
    }
    const route = parseRoute(location.hash)
    if (route.page !== 'experiment' || !this.isConnected) return
    const experiment = this.#experiments.find(({ name }) => name === route.name || !route.name)
    const running = this.#results?.state === 'running' ? this.#results : undefined
    running?.stop()
    this.#results = undefined
    this.#error = experiment ? '' : `There is no experiment named “${route.name}”. Choose one at the top of the page.`
    if (!experiment) return this.refresh()
    const query = location.hash.split('?')[1]
    const latest = latestResults.get(experiment.name)
    const given = query ? Object.fromEntries(new URLSearchParams(query)) : (latest?.settings ?? {})
    const results = new ExperimentResults(experiment, given)
    const texts = experiment.settings.map(({ name, kind }, i) => {
      const text = results.settings[name]
      return [name, i === 0 || kind === 'choice' ? text : formatValue([...new Set(text.split('-'))].join('-'))]
    })
    this.#form = { texts: Object.fromEntries(texts), added: '' }
    const isKnown = latest?.address === results.address && latest.count > 0
    void this.#show(isKnown ? latest : results, !isKnown || latest === running)
    this.#resizeObserver.observe(/** @type {Element} */ (this.querySelector('.experiment-chart')))
  }

  /**
   * @param {ExperimentResults} results
   * @param {boolean} shouldPlay
   * @param {ExperimentResults['problem']} [rejection]
   */
  async #show(results, shouldPlay, rejection) {
    const previous = this.#results
    this.#results = results
    this.#rejection = rejection
    latestResults.set(results.experiment.name, results)
    history.replaceState(null, '', results.address)
    if (!shouldPlay) return this.refresh()
    await results.play(playBatch, () => this.refresh())
    if (results.problem.name && previous?.count) void this.#show(previous, false, results.problem)
    if (results.state === 'failed') /** @type {HTMLElement|null} */ (this.querySelector('[aria-invalid]'))?.focus()
  }

  /**
   * Stops the experiment, or runs the one in the form. A stopped one continues.
   * @param {MouseEvent} event
   * @param {ExperimentResults} shown
   */
  #submit(event, shown) {
    event.preventDefault()
    addTypedValue(this.#form, shown.experiment.settings[0])
    const results = new ExperimentResults(shown.experiment, this.#form.texts)
    // Enter in a field also clicks the button, and always means Run.
    const isStop = shown.state === 'running' && (event.detail > 0 || !document.activeElement?.matches('input'))
    shown.stop()
    const isSame = results.address === shown.address && shown.state !== 'finished'
    void this.#show(isStop || isSame ? shown : results, !isStop)
  }

  /**
   * @param {ExperimentResults} results
   * @param {number} value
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

  /** @param {ExperimentResults} [results] */
  #renderHeader(results) {
    const links = this.#experiments.map(({ name, title }) =>
      h('a', { href: `#/experiment/${name}`, 'aria-current': name === results?.experiment.name && 'page' }, title),
    )
    /**
     * @param {string} format
     * @param {string} type
     * @param {() => string} content
     */
    const renderExport = (format, type, content) => {
      const name = `${results?.experiment.name}.${format.toLowerCase()}`
      const onclick = () => download(new Blob([content()], { type }), name)
      const props = { class: 'btn ghost', 'aria-label': `Export ${format}`, disabled: !results?.count, onclick }
      return h('button', props, icon('download'), h('span', null, h('span', WIDE_ONLY, 'Export '), format))
    }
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
        renderExport('CSV', 'text/csv', () => results.toCSV()),
        renderExport('SVG', 'image/svg+xml', () => results.toSVG()),
        h('button', { class: 'btn', onclick: share }, 'Share'),
      ],
    )
  }

  /** @param {ExperimentResults} results */
  #renderForm(results) {
    const { name, title, description, settings } = results.experiment
    const fields = renderFields(settings, this.#form, this.#rejection ?? results.problem, () => this.refresh())
    const source = name === 'failover' && ' Figure 16 of the Raft paper measured this on real machines.'
    const onclick = (/** @type {MouseEvent} */ event) => this.#submit(event, results)
    const action = results.state === 'running' ? 'Stop' : [icon('play'), 'Run experiment']
    return h(
      'form',
      { class: 'experiment-form', key: name },
      h('h1', null, title),
      h('p', null, description),
      h('div', { class: 'experiment-fields' }, fields),
      h(
        'p',
        { class: 'small muted' },
        'Times are simulated, so the same settings always give the same results.',
        source,
      ),
      h('button', { class: 'btn primary large', type: 'submit', onclick }, action),
    )
  }

  /** @param {ExperimentResults} results */
  #renderResults(results) {
    const { experiment, state, problem } = results
    const curves = results.summarize()
    const { width, height } = this.#chartSize
    const isRunning = state === 'running'
    const isOutdated = new ExperimentResults(experiment, this.#form.texts).address !== results.address
    const status = [
      isRunning ? problem.text && `${problem.text} Retrying…` : results.describeProgress(),
      isOutdated && results.count > 0 && h('b', { class: 'warn' }, ' These results are for the previous settings.'),
    ]
    const count = isRunning && `${results.describeProgress()} ` // It changes too often to be announced.
    const { shapes, description } = results.draw(curves, { width, height })
    const props = { role: 'img', translate: 'no', 'aria-label': description }
    const svg = h('svg', { ...props, viewBox: `0 0 ${width} ${height}` }, shapes.map(renderShape))
    const chart = h('div', { class: 'experiment-chart' }, svg)
    const warnings = curves.flatMap(({ label, warnings }) =>
      warnings.map(text => h('p', { class: 'small' }, icon('deviation'), h('b', null, `${label}: `), text)),
    )
    return h(
      'section',
      { class: 'experiment-results', key: 'results', 'aria-label': 'Results' },
      h('h2', null, experiment.question),
      h('p', { class: 'muted' }, results.caption),
      h('p', { class: 'small muted tabular-nums' }, count, h('span', { role: 'status', key: 'status' }, status)),
      state === 'failed' && !problem.name && h('p', { class: 'link-error', role: 'alert' }, problem.text),
      h('div', { class: 'surface-card', key: 'card' }, chart, this.#renderTable(results, curves), warnings),
    )
  }

  /**
   * @param {ExperimentResults} results
   * @param {ReturnType<ExperimentResults['summarize']>} curves
   */
  #renderTable(results, curves) {
    const { settings, measure, isShare } = results.experiment
    const names = results.headings
    /** The table is also the legend of the curves, which mark the median and the 99th percentile. */
    const markedPercents = isShare ? [] : [0, 50, 99]
    const marker = (/** @type {number} */ i) =>
      markedPercents[i] > 0 && renderSymbol(12, drawMarker(markedPercents[i], 6, 6, '--muted'))
    const headings = [settings[0].label, ...names.map((name, i) => [marker(i), name])]
    const head = h('tr', null, ...headings.map(heading => h('th', { scope: 'col' }, heading)), h('td'))
    const rows = curves.map(({ label, cells, worst, warnings, worstSeed }, value) => {
      const summary = `Worst run for “${label}” (seed ${worstSeed}). ${measure}: ${worst}.`
      const onclick = () => void this.#openRun(results, value, worstSeed, summary)
      const open = { class: 'link', 'aria-label': `Open the worst run: ${label}`, onclick }
      const mark = warnings.length > 0 && icon('deviation')
      return h(
        'tr',
        null,
        h('th', { scope: 'row' }, !isShare && renderSymbol(28, drawSample(value, 1, 6)), label, mark),
        cells.map((cell, i) => h('td', { 'data-heading': names[i] }, cell)),
        h('td', { key: 'open' }, worstSeed > 0 && h('button', open, 'Open the worst run')),
      )
    })
    return h('table', { 'aria-label': measure }, h('thead', null, head), h('tbody', null, rows))
  }
}
defineComponent('rp-experiment', ExperimentScreen)
