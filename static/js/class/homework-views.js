// Shows homework outside the class's pages: what is due on the home page, and whether finished work was submitted.

import { isInCatalog } from '../app/teaching/progress.js'
import { Component, defineComponent } from '../components/component.js'
import { icon } from '../components/icons.js'
import { h } from '../components/vdom.js'
import { site } from '../net/site.js'
import { currentClassroom } from './class-component.js'
import { describeDueWork, describeSubmission, getDueTime, listOwed } from './homework-status.js'
import { getHomeworkReporter } from './homework-reporter.js'
import { getAssignmentName, loadOutbox } from './outbox.js'

/** The number of classes that fit on a phone's home page. The Learn page links to more. */
const MAX_HOME_CLASSES = 2

/** @param {string} code @param {string} name */
const formatAssignmentHref = (code, name) => `#/class/${code}?open=${encodeURIComponent(name)}`

/** A component that asks the student's classes for their current state when it appears. */
class HomeworkComponent extends Component {
  #onChange = () => this.refresh()

  connectedCallback() {
    getHomeworkReporter().sync()
    getHomeworkReporter().addEventListener('change', this.#onChange)
    super.connectedCallback()
  }

  disconnectedCallback() {
    super.disconnectedCallback()
    getHomeworkReporter().removeEventListener('change', this.#onChange)
  }
}

class HomeClasses extends HomeworkComponent {
  render() {
    const classes = getHomeworkReporter().classes.map(({ code, keys, report }) => {
      const owed = report.state === 'current' ? listOwed(report.homework) : []
      return { code, title: keys?.title || code, report, owed }
    })
    const rank = (/** @type {(typeof classes)[0]} */ { report, owed }) =>
      report.state === 'refused' ? 2 : Number(owed.length === 0)
    classes.reverse().sort((a, b) => rank(a) - rank(b) || getDueTime(a.owed[0]) - getDueTime(b.owed[0]))
    return classes
      .slice(0, MAX_HOME_CLASSES)
      .map(({ code, title, report, owed }) =>
        h(
          'div',
          { class: 'surface-card home-class', key: code },
          h(
            'a',
            { href: `#/class/${code}` },
            h('b', null, title, owed.length > 1 && ` · ${owed.length} to do`),
            h('span', { class: 'small muted' }, describeDueWork(report, Date.now())),
          ),
          owed.length > 0 &&
            h(
              'a',
              { class: 'btn', href: formatAssignmentHref(code, owed[0].name), 'aria-label': `Open ${owed[0].title}` },
              'Open',
            ),
        ),
      )
  }
}
defineComponent('rp-home-classes', HomeClasses)

class SubmissionStatus extends HomeworkComponent {
  refresh() {
    const before = this.textContent
    super.refresh()
    // On a phone, a long text can push the status out of view.
    const hasNews = this.textContent !== before && getHomeworkReporter().classes.length > 0
    if (hasNews) this.scrollIntoView({ block: 'nearest' })
  }

  render() {
    const name = this.state.scenario?.name
    if (!name || site.static || !isInCatalog(this.state)) return []
    const { classes } = getHomeworkReporter()
    // A browser that has lost its storage looks like any other visitor's.
    if (classes.length === 0 && !currentClassroom())
      return [
        h(
          'p',
          { class: 'small muted' },
          'Not submitted to a class. If you have one, join it from the home page and come back here.',
        ),
      ]
    const concerned = classes.filter(
      ({ report, keys }) => report.homework.some(other => other.name === name) || keys?.unfinished?.includes(name),
    )
    // The bar of the entered class has its own status, and unrelated classes would only distract from it.
    const isExplained = concerned.length > 0 || currentClassroom()
    const mayAssign = classes.filter(({ report }) => ['checking', 'unreachable', 'waiting'].includes(report.state))
    const shown = new Set([...concerned, ...mayAssign, ...(isExplained ? [] : classes.slice(-MAX_HOME_CLASSES))])
    return [...shown].map(({ code, keys, report, rejections }) => {
      const isPending = loadOutbox(code).some(item => getAssignmentName(item) === name)
      const work = { name, classTitle: keys?.title || code, isPending, rejection: rejections.get(name) }
      const { text, isSubmitted, link } = describeSubmission(report, work)
      const href = report.state === 'refused' ? `#/class/${code}` : formatAssignmentHref(code, name)
      return h(
        'p',
        { key: code, class: isSubmitted ? 'success' : 'small' },
        isSubmitted && [icon('check'), ' '],
        text,
        link && [' ', h('a', { href }, link)],
      )
    })
  }
}
defineComponent('rp-submission-status', SubmissionStatus)
