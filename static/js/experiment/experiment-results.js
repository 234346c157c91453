// Collects the results of an experiment in batches, and formats them as a table, a CSV file and an image.

import { createShape as shape } from '../diagram/elements.js'
import { serializePicture } from '../export/picture.js'
import { toSentence } from '../model/text/format.js'
import { errorMessage, isTransientError } from '../net/api.js'
import { drawBars } from './experiment-bars.js'
import { drawChart, drawSample, drawText } from './experiment-chart.js'
import { ABORTED, formatCount, summarizeRuns, toPercent } from './experiment-statistics.js'
import { pluralWord } from '../model/text/names.js'

/** @import { Experiment, RunResult, Setting } from '../net/experiments.js' */

/** The pauses before the retries of a batch, in milliseconds. */
const RETRY_DELAYS_MS = [1000, 2000, 4000, 8000]

/**
 * A batch doubles the runs of a curve, within these bounds, so that the chart appears early and the requests stay few.
 */
const [MIN_BATCH, MAX_BATCH] = [25, 250]

/** The scale of a panel of counts reaches at least this far, so that a single occurrence does not fill the panel. */
const MIN_COUNT_SCALE = 10

/**
 * Returns a value as the server spells it, such as "150-300". Invalid text is left for the server to reject.
 * @param {Setting} setting
 * @param {string} text
 */
export function normalizeValue({ kind }, text) {
  const withoutCommas = text.trim().replace(/,(?=\d{3}\b)/g, '')
  const [, low, high] = /^0*(\d+)(?:\s*[-–]\s*0*(\d+))?(?:\s*ms)?$/.exec(withoutCommas) ?? []
  if (!low) return text.trim()
  if (kind === 'range') return `${low}-${high ?? low}`
  return high ? text : low
}

/**
 * Formats a number or a range, such as "150–3,000".
 * @param {string} value
 */
export const formatValue = value => value.replace('-', '–').replace(/\B\d{3}\b/g, ',$&')

/**
 * Returns the label of a value, such as "150–300 ms".
 * @param {Setting} setting
 * @param {string} value
 */
export const labelValue = ({ choices, unit }, value) =>
  choices?.find(({ name }) => name === value)?.label ?? formatValue(value) + (unit === 'ms' ? ' ms' : (unit ?? ''))

/**
 * Splits the varied setting into its values.
 * @param {string} list
 */
export const splitValues = list => list.split(',').filter(value => value.trim())

export class ExperimentResults {
  /** @type {'running'|'stopped'|'finished'|'failed'} */
  state = 'stopped'
  /** The message of the request that failed or is being retried, or ''. */
  error = ''
  /** Counts the calls of `play`, so that an earlier call can tell that it has been replaced. */
  #generation = 0

  /**
   * @param {Experiment} experiment
   * @param {Record<string, string>} given  Missing settings get their defaults. The server reports unknown ones.
   */
  constructor(experiment, given) {
    const known = experiment.settings.map((setting, i) => {
      const text = given[setting.name] ?? setting.default
      const isVaried = i === 0
      const values = isVaried ? splitValues(text) : [text]
      return [setting.name, values.map(value => normalizeValue(setting, value)).join()]
    })

    // The address lists the known settings in the order of the form, and then the unknown ones.
    const knownNames = experiment.settings.map(({ name }) => name)
    const unknown = Object.entries(given).filter(([name]) => !knownNames.includes(name))
    /** @type {Record<string, string>} */
    const settings = Object.fromEntries([...known, ...unknown])

    this.experiment = experiment
    this.settings = settings
    /** The URL fragment that reproduces the results. */
    this.address = `#/experiment/${experiment.name}?${String(new URLSearchParams(settings)).replaceAll('%2C', ',')}`
    this.values = splitValues(settings[experiment.settings[0].name])
    /**
     * For each value, the results of seeds 1, 2 and so on.
     * @type {RunResult[][]}
     */
    this.runs = this.values.map(() => [])
    /** For each value, the reason why its timing cannot work, or ''. */
    this.warnings = this.values.map(() => '')
  }

  /** The number of runs that have been played. */
  get count() {
    return this.runs.reduce((sum, runs) => sum + runs.length, 0)
  }

  /** The number of runs in the whole experiment. */
  get total() {
    return this.values.length * Number(this.settings.runs)
  }

  /** Returns the request for the next batch, which goes to the value with the fewest runs. */
  #planBatch() {
    const { experiment, settings, runs } = this
    const value = runs.reduce((least, { length }, i) => (length < runs[least].length ? i : least), 0)
    const played = runs[value]?.length ?? 0
    const remaining = Number(settings.runs) - played
    const count = Math.min(Math.max(played, MIN_BATCH), MAX_BATCH, remaining || 1)
    return { experiment: experiment.name, settings, value, seed: played + 1, count }
  }

  /**
   * Plays the remaining runs until `stop` is called or a request fails. The curves grow at the same pace.
   * @param {typeof import('../net/experiments.js').playBatch} playBatch
   * @param {() => void} onChange
   * @param {(ms: number) => Promise<unknown>} [pause]
   */
  async play(playBatch, onChange, pause = ms => new Promise(resolve => setTimeout(resolve, ms))) {
    // During any await, `stop` or another call of `play` can supersede this call.
    const generation = ++this.#generation
    const isCurrent = () => this.state === 'running' && generation === this.#generation
    this.state = 'running'
    this.error = ''

    let failures = 0
    while (isCurrent()) {
      onChange()
      if (failures) await pause(RETRY_DELAYS_MS[failures - 1])
      if (!isCurrent()) return

      const request = this.#planBatch()
      try {
        const batch = await playBatch(request)
        if (!isCurrent()) return
        this.runs[request.value].push(...batch.results)
        this.warnings[request.value] ||= batch.warning ?? ''
        this.error = ''
        failures = 0
        if (this.count >= this.total) this.state = 'finished'
      } catch (error) {
        if (!isCurrent()) return
        this.error = errorMessage(error)
        failures++
        if (!isTransientError(error) || failures > RETRY_DELAYS_MS.length) this.state = 'failed'
      }
    }
    onChange()
  }

  stop() {
    if (this.state === 'running') this.state = 'stopped'
  }

  /** Says how many runs the results cover. */
  describeProgress() {
    const total = `${formatCount(this.total)} ${pluralWord(this.total, 'run')}`
    if (this.state === 'finished') return `Finished ${total}.`
    const start = this.state === 'running' ? 'Played' : 'Partial results: stopped after'
    return this.count ? `${start} ${formatCount(this.count)} of ${total}.` : 'No results yet.'
  }

  /** The text that defines the measure and explains the chart. */
  get caption() {
    const { definition, caption } = this.experiment
    return definition ? `${definition} ${caption}` : caption
  }

  /**
   * The headings of the statistics. The number of unfinished runs is the last, and is present only if there are any.
   */
  get headings() {
    const { details = [], unfinished } = this.experiment
    const headings = ['Mean', 'Median', '99th percentile', 'Worst', ...details.map(({ label }) => label)]
    const times = this.runs.flat().map(({ time }) => time)
    // The experiment's own heading, such as "No leader", may not be true of an aborted run.
    if (times.includes(ABORTED)) return [...headings, 'Unfinished']
    return times.includes(null) ? [...headings, unfinished] : headings
  }

  /** The setting that the server rejected and the reason, or else the reason without a setting. */
  get problem() {
    const setting = this.experiment.settings.find(({ name }) => this.error.startsWith(`${name}: `))
    const reason = toSentence(this.error.slice(setting ? setting.name.length + 2 : 0))
    return { name: setting?.name, text: setting && !this.settings[setting.name] ? 'A value is required.' : reason }
  }

  /** Returns a row for each value. Its `cells` hold a text for each of the headings. */
  summarize() {
    const columns = this.headings.length
    return this.runs.map((runs, i) => {
      const summary = summarizeRuns(this.experiment, runs)
      const { mean, median, p99, worst, details, sorted, aborted } = summary
      const unfinished = `${formatCount(runs.length - sorted.length)} of ${formatCount(runs.length)}`
      const detailTexts = details.map(({ text }) => text)
      // The order must match `headings`. The slice drops `unfinished`, which has no heading if every run has finished.
      const cells = [mean.text, median, p99, worst, ...detailTexts, unfinished].slice(0, columns)

      const abortedShare = `${formatCount(aborted)} of ${formatCount(runs.length)}`
      const stopped = `${abortedShare} runs reached the event limit. The time of such a run is unknown.`
      const warnings = [this.warnings[i], aborted ? stopped : ''].filter(Boolean)
      return { ...summary, label: labelValue(this.experiment.settings[0], this.values[i]), cells, warnings }
    })
  }

  /**
   * Returns the chart and its text alternative. Shares are drawn as bars, because they are often exactly 0% or 100%,
   * where curves would cover each other. Other times are drawn as curves.
   * @param {ReturnType<ExperimentResults['summarize']>} rows
   * @param {{width: number, height: number}} size
   */
  draw(rows, size) {
    const { isShare, measure, limit, details = [] } = this.experiment
    if (!isShare) {
      const shapes = drawChart(rows, { ...size, measure, limit })
      return { shapes, description: 'Chart of the results. The table lists the values.' }
    }

    // The first panel has the share, and each detail that is a mean gets another.
    const counts = details.flatMap(({ label, statistic }, i) => {
      if (statistic !== 'mean') return []
      const bars = rows.map(row => ({ value: row.details[i].mean, text: row.details[i].text }))
      return { title: label, max: Math.max(MIN_COUNT_SCALE, ...bars.map(({ value }) => value)), bars }
    })
    const panels = [{ title: measure, max: limit, bars: rows.map(({ mean }) => mean) }, ...counts]

    const labels = rows.map(({ label }) => label)
    const sentences = labels.map((label, i) => {
      const values = panels.map(({ title, bars }) => `${title.toLowerCase()} ${bars[i].text}`)
      return `${label}: ${values.join(', ')}.`
    })
    return { shapes: drawBars(labels, panels, size), description: `Bar chart of the means. ${sentences.join(' ')}` }
  }

  /** Returns one row for each run, as `raftplay experiment --format csv` does. */
  toCSV() {
    const { settings, isShare, details = [] } = this.experiment
    const measures = ['milliseconds', ...(isShare ? ['percent'] : []), ...details.map(({ name }) => name)]
    const formatRun = (/** @type {RunResult} */ { time, details: values }) => {
      if (time === null || time === ABORTED) return [false, ...measures.map(() => '')]
      /** @type {Record<string, number>} */
      const fields = { milliseconds: time, percent: toPercent(this.experiment, time), ...values }
      return [true, ...measures.map(name => fields[name])]
    }

    const header = [settings[0].name, 'seed', 'finished', ...measures]
    // The runs of each value are in the order of their seeds, which start at 1.
    const rows = this.runs.flatMap((runs, i) => runs.map((run, j) => [this.values[i], j + 1, ...formatRun(run)]))
    return [header, ...rows].map(row => `${row.join(',')}\n`).join('')
  }

  /**
   * Returns the lines below an exported chart: a row of statistics for each value, and the warnings and settings.
   * @param {ReturnType<ExperimentResults['summarize']>} curves
   */
  #writeLegend(curves) {
    const { isShare, settings } = this.experiment
    // Curves mark the median and the 99th percentile, which are the second and third headings.
    const markers = isShare ? [] : ['', ' (●)', ' (◆)']
    const names = this.headings.map((heading, i) => heading.toLowerCase() + (markers[i] ?? ''))
    const rows = curves.map(({ label, cells }) => {
      const statistics = cells.map((cell, i) => `${names[i]} ${cell}`)
      return `${label}: ${statistics.join(', ')}.`
    })

    const given = settings.map(setting => `${setting.label}: ${labelValue(setting, this.settings[setting.name])}.`)
    const facts = [...given.slice(1), 'Times are simulated.', this.describeProgress()]
    // Only the first sentence of a warning, which gives the cause, fits on a line.
    const causes = curves.flatMap(curve => curve.warnings.map(text => `${curve.label}: ${text.split(/(?<=\.) /)[0]}`))
    const factsPerLine = 5
    return { rows, notes: [...causes, facts.slice(0, factsPerLine).join(' '), facts.slice(factsPerLine).join(' ')] }
  }

  /** Returns a standalone image of the chart, with its legend and settings. */
  toSVG() {
    const { question, isShare } = this.experiment
    const curves = this.summarize()
    const { rows, notes } = this.#writeLegend(curves)

    const width = 1200
    const margin = 24
    const titleY = 34
    const captionY = 56
    const chartTop = 70
    const chart = this.draw(curves, { width, height: 350 })

    const legendTop = 440
    const sampleWidth = 38
    const sampleLift = 4
    const notesGap = 6
    const lineHeight = 22
    const lineY = (/** @type {number} */ line) => legendTop + lineHeight * line

    // Shares are drawn as bars, so their rows need no sample of a curve.
    const samples = isShare ? [] : rows.map((_, i) => drawSample(i, margin, lineY(i) - sampleLift))
    const rowX = isShare ? margin : margin + sampleWidth
    const elements = [
      drawText(question, margin, titleY, { 'font-size': 18, 'font-weight': 700, fill: '--text' }),
      drawText(this.caption, margin, captionY),
      shape('g', { transform: `translate(0 ${chartTop})` }, ...chart.shapes),
      ...samples,
      ...rows.map((row, i) => drawText(row, rowX, lineY(i), { fill: '--text' })),
      ...notes.map((note, i) => drawText(note, margin, lineY(rows.length + i) + notesGap)),
    ]

    const height = lineY(rows.length + notes.length)
    const description = [this.caption, ...rows].join(' ')
    return serializePicture(elements, { width, height, description }, { title: question })
  }
}
