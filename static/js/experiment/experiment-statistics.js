// Summarizes the runs of one value as text. The rounding and wording match those of raft/experiment/summary.go.

import { formatClock } from '../model/text/format.js'
import { percentile } from './experiment-chart.js'

/** @import { Detail, Experiment, RunResult } from '../net/experiments.js' */

/**
 * The time of a run that had too many events to finish. It sorts before all other times, so the
 * percentiles are lower bounds.
 */
export const ABORTED = -1

/** @param {number} count */
export const formatCount = count => count.toLocaleString('en-US')

/**
 * Rounds to one decimal place, but does not round a positive number to 0.
 * @param {number} x
 */
const formatTenths = x => String(x > 0 ? Math.round(Math.max(x, 0.1) * 10) / 10 : 0)

/** @param {number[]} numbers */
const sum = numbers => numbers.reduce((total, n) => total + n, 0)

/**
 * Returns a time as a percentage of the experiment's limit.
 * @param {Experiment} experiment
 * @param {number} ms
 */
export const toPercent = ({ limit }, ms) => (100 * ms) / limit

/**
 * @param {Experiment} experiment
 * @param {number} ms
 */
const formatTime = (experiment, ms) =>
  experiment.isShare ? `${formatTenths(toPercent(experiment, ms))}%` : formatClock(Math.round(ms))

/** @type {Record<Detail['statistic'], (values: number[]) => string>} */
const DETAIL_FORMATS = {
  mean: values => formatTenths(sum(values) / values.length),
  longest: values => formatClock(Math.max(0, ...values)),
  count: values => `${formatCount(sum(values))} of ${formatCount(values.length)}`,
}

/**
 * Returns the statistics of the time and of each detail. One that depends on an unfinished or aborted run is worded as
 * a lower bound. A mean counts an unfinished run as the experiment's limit, and an aborted run as 0.
 * @param {Experiment} experiment
 * @param {RunResult[]} runs
 */
export function summarizeRuns(experiment, runs) {
  const { limit, details = [] } = experiment

  // An unfinished run has the time null. ABORTED sorts before all other times.
  const times = runs.map(({ time }) => time)
  const ranked = { sorted: times.filter(time => time !== null).sort((a, b) => a - b), runs: runs.length }
  const aborted = ranked.sorted.lastIndexOf(ABORTED) + 1

  const qualify = (/** @type {string} */ text) => {
    if (!runs.length) return '–'
    if (aborted === runs.length) return 'unknown'
    return aborted ? `at least ${text}` : text
  }
  const formatPercentile = (/** @type {number} */ percent) => {
    if (!runs.length) return '–'
    const time = percentile(ranked, percent)
    if (time === undefined) return `more than ${formatTime(experiment, limit)}`
    return time === ABORTED ? 'unknown' : qualify(formatTime(experiment, time))
  }

  const meanOf = (/** @type {number[]} */ values) => sum(values) / Math.max(runs.length, 1)
  const mean = meanOf(times.map(time => Math.max(time ?? limit, 0)))
  const meanText = formatTime(experiment, mean)
  return {
    sorted: ranked.sorted.slice(aborted),
    runs: runs.length,
    aborted,
    mean: { value: mean, text: times.includes(null) ? `more than ${meanText}` : qualify(meanText) },
    median: formatPercentile(50),
    p99: formatPercentile(99),
    worst: formatPercentile(100),
    worstSeed: times.indexOf(percentile(ranked, 100) ?? null) + 1,
    details: details.map(({ name, statistic }) => {
      const values = runs.map(run => run.details?.[name] ?? 0)
      return { mean: meanOf(values), text: qualify(DETAIL_FORMATS[statistic](values)) }
    }),
  }
}
