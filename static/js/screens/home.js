// The home page, which says what Raft is for and leads to the lessons, the playground and classes.

import { h } from '../components/vdom.js'
import { Component, defineComponent } from '../components/component.js'
import { icon } from '../components/icons.js'
import { loadComponent, openDialog } from '../components/lazy.js'
import { renderBrand } from '../components/site-header.js'
import { listStudentClasses } from '../app/teaching/class-keys.js'
import { readProgress } from '../app/teaching/progress.js'
import { formatRoute } from '../app/navigation/route.js'
import { FINAL_TEST, LESSONS } from '../model/teaching/course.js'
import { serverHref, site } from '../net/site.js'
import './home-cluster.js'

/** @import { IconName } from '../components/icons.js' */

/**
 * The cards that link to the other screens. Phones show the `short` text instead of the `long` one.
 * @type {{name: string, href: string, symbol: IconName, long: string, short: string}[]}
 */
const ENTRIES = [
  {
    name: 'Learn',
    href: '#/learn',
    symbol: 'book',
    long: `Work through ${LESSONS.length} short lessons, from one node to a running service.`,
    short: `Take ${LESSONS.length} short lessons.`,
    ...(site.static?.noLibrary && { long: 'Work through the lessons of this course.', short: 'Take the lessons.' }),
  },
  {
    name: 'Playground',
    href: '#/playground',
    symbol: 'diagram',
    long: 'Deliver, delay, or drop any message, and see how the cluster reacts.',
    short: 'Control every message.',
  },
  {
    name: 'Teach',
    href: '#/class/new',
    symbol: 'people',
    long: 'Present live, poll your students, and assign challenges.',
    short: 'Run a live class.',
    ...(!serverHref('#/class') && {
      long: 'Present a lesson on a projector, one step at a time.',
      short: 'Present a lesson.',
    }),
  },
  {
    name: 'Debug your Raft',
    href: '#/debug',
    symbol: 'search',
    long: 'Run your own code, and get a short counterexample for each bug.',
    short: 'Check your code.',
  },
]

class Home extends Component {
  render() {
    const joinHref = serverHref('#/class')
    const header = h(
      'header',
      { class: 'home-header' },
      renderBrand(),
      h('button', { class: 'btn ghost muted', onclick: () => openDialog('rp-help-dialog') }, 'Help'),
      joinHref && h('a', { class: 'btn', href: joinHref }, 'Join a class'),
    )

    const pitch = h(
      'div',
      { class: 'home-pitch' },
      h('h1', null, h('span', null, 'See how Raft works,'), ' ', h('span', null, 'one message at a time.')),
      h(
        'p',
        null,
        'Raft is a consensus algorithm that keeps a cluster of nodes in agreement, so your service still works when some of them fail.',
      ),
    )

    const entries = h('nav', { class: 'home-entries', 'aria-label': 'Site' }, ENTRIES.map(renderEntry))
    return [header, h('main', null, pitch, renderNextStep(), h('rp-home-cluster'), entries)]
  }
}
defineComponent('rp-home', Home)

/** Renders the primary button, and the student's classes, whose code loads only if there are any. */
function renderNextStep() {
  const { label, href, note } = chooseNextStep()
  const hasClass = listStudentClasses().length > 0
  if (hasClass) void loadComponent('rp-home-classes')

  return h(
    'div',
    { class: 'home-start' },
    h('a', { class: 'btn primary large', href }, label, icon('arrowRight')),
    h('span', { class: 'muted' }, note),
    hasClass && h('rp-home-classes', { role: 'region', 'aria-label': 'Your classes' }),
  )
}

/** Chooses the primary button, which opens the first lesson that the student has not finished. */
function chooseNextStep() {
  if (site.static?.noLibrary) return { label: 'Browse the lessons', href: '#/learn', note: '' }

  const { progress } = readProgress()
  const next = LESSONS.findIndex(name => !progress[name]?.done)
  if (next < 0) {
    const note = `You have finished all ${LESSONS.length} lessons.`
    return progress[FINAL_TEST]?.done
      ? { label: 'Find a challenge', href: '#/learn/challenges', note }
      : { label: 'Finish the course', href: '#/learn', note }
  }

  const href = formatRoute({ page: 'scenario', name: LESSONS[next] })
  const hasStarted = LESSONS.some(name => progress[name])
  if (!hasStarted) return { label: 'Start the first lesson', href, note: 'It takes about five minutes.' }

  const finished = LESSONS.filter(name => progress[name]?.done).length
  return { label: `Continue with lesson ${next + 1}`, href, note: `${finished} of ${LESSONS.length} finished` }
}

/** @param {(typeof ENTRIES)[number]} entry */
const renderEntry = ({ name, href, symbol, long, short }) =>
  h(
    'a',
    { class: 'surface-card home-entry', href },
    icon(symbol),
    h('b', null, name),
    icon('on'),
    h('span', { class: 'home-entry-long' }, long),
    h('span', { class: 'home-entry-short' }, short),
  )
