// The Teach page, from which a teacher creates a class, returns to one, or presents a run without a class.

import { h } from '../components/vdom.js'
import { Component, defineComponent } from '../components/component.js'
import { renderGuideLink, renderGuideLinks } from '../components/guide-links.js'
import { loadAllClassKeys } from '../app/teaching/class-keys.js'
import { listDrafts, openInEditor, recordNewScenario, saveDraft } from '../app/teaching/drafts.js'
import { serverHref, site } from '../net/site.js'
import { formatClassCode } from './class-code.js'
import { formatMoment } from './deadline.js'
import { renderTeacherSignIn } from './teacher-link.js'

/** @param {string} title */
const renderPresentCard = title =>
  h(
    'section',
    { class: 'surface-card', key: 'present' },
    h('h2', null, title),
    h('p', { class: 'muted' }, 'Show a run in large type and step through it with a clicker.'),
    h('rp-run-selector'),
  )

/** The card that leads to the editor and lists its drafts. */
class DraftList extends Component {
  /** The text of the draft whose deletion awaits confirmation. */
  #pendingDeletion = ''

  render() {
    return [
      h('h2', null, 'Your lessons'),
      h('p', { class: 'muted' }, 'Record a run, and add text, questions and a challenge with forms.'),
      h(
        'p',
        { class: 'row' },
        h('button', { class: 'btn', onclick: recordNewScenario }, 'Record a new lesson'),
        h('a', { class: 'link', href: '#/write' }, 'Open the editor'),
      ),
      listDrafts().map(draft => this.#renderDraft(draft)),
      h(
        'p',
        { class: 'small muted', key: 'use' },
        'Drafts stay in this browser, and you can present them like any run.',
        !site.static && ' To assign one, open it and choose “Assign to my class…”.',
      ),
    ]
  }

  /**
   * Renders a draft's row. Deleting the draft takes two clicks, of which the second confirms the first.
   * @param {ReturnType<typeof listDrafts>[number]} draft
   */
  #renderDraft({ title, text, savedAt }) {
    const askToConfirm = () => {
      this.#pendingDeletion = text
      this.refresh()
    }
    const deleteDraft = () => {
      saveDraft(text, '')
      this.#pendingDeletion = ''
      this.refresh()
      this.querySelector('button')?.focus() // The focused row is gone.
    }
    const { label, className, onclick } =
      text === this.#pendingDeletion
        ? { label: 'Delete permanently', className: 'btn ghost small warn', onclick: deleteDraft }
        : { label: 'Delete', className: 'btn ghost small', onclick: askToConfirm }

    return h(
      'p',
      { class: 'row' },
      h('span', { class: 'grow' }, h('button', { class: 'link', onclick: () => openInEditor(text) }, title)),
      savedAt && h('span', { class: 'small muted' }, formatMoment(savedAt)),
      h('button', { class: className, 'aria-label': `${label} “${title}”`, onclick }, label),
    )
  }
}
defineComponent('rp-draft-list', DraftList)

const renderDraftsCard = () => h('rp-draft-list', { class: 'surface-card', key: 'drafts' })

/** Renders the card that lists the classes whose keys this browser has, most recently saved first. */
function renderClassesCard() {
  const classes = Object.entries(loadAllClassKeys()).reverse()
  const rows = classes.map(([code, { title }]) =>
    h(
      'p',
      { class: 'row', key: code },
      h('a', { class: 'link grow', href: `#/class/${code}` }, title || code),
      h('span', { class: 'small muted' }, formatClassCode(code)),
    ),
  )
  const signIn = renderTeacherSignIn('Open a class with its teacher link')
  return h('section', { class: 'surface-card' }, h('h2', null, 'Your classes'), rows, signIn)
}

/** Renders the Teach page of a server, which can hold classes. */
export function renderTeachPage() {
  const header = h(
    'header',
    null,
    h('h2', null, 'Teach Raft live'),
    h(
      'p',
      null,
      'Students follow your cluster on their phones, answer questions and solve challenges. No accounts are needed.',
    ),
    renderGuideLinks({
      firstClass: 'Your first class',
      grading: 'Grading',
      writingLessons: 'Writing lessons',
      selfHosting: 'Self-hosting',
    }),
  )

  const newClassCard = h('rp-new-class', { class: 'surface-card' })
  const otherCards = h(
    'div',
    { class: 'teach-others' },
    renderClassesCard(),
    renderDraftsCard(),
    renderPresentCard('Present without a class'),
    h('rp-class-code-form', { class: 'surface-card', key: 'join', secondary: true }),
  )
  return h('div', { class: 'teach-page', key: 'teach' }, header, newClassCard, otherCards)
}

/** Renders a static site's card about classes. It links to the site's server, or else to the installation guide. */
function renderServerCard() {
  const href = serverHref(location.hash)
  const installLink = renderGuideLink('install', 'install Raftplay')
  const nextStep = href
    ? h('p', null, h('a', { class: 'btn', href }, `Create a class on ${new URL(href).host}`))
    : h('p', { class: 'muted' }, 'Classes need a server. To teach one, ', installLink, ' on your computer.')

  const summary = 'In a class, students follow your cluster on their phones, answer questions and solve challenges.'
  return h(
    'section',
    { class: 'surface-card' },
    h('h2', null, 'Run a class'),
    h('p', { class: 'muted' }, summary),
    nextStep,
  )
}

/** The Teach page of a static site, which can present a run but cannot hold a class. */
class SiteTeachPage extends Component {
  render() {
    const header = h(
      'header',
      null,
      h('h2', null, 'Teach Raft live'),
      h('p', null, 'Present a lesson on a projector, and let your students predict what happens next.'),
      renderGuideLinks({
        teaching: 'Teaching',
        writingLessons: 'Writing lessons',
        staticSite: 'Publishing a static site',
      }),
    )
    const cards = [renderPresentCard('Present a lesson'), renderDraftsCard(), renderServerCard()]
    return [h('div', { class: 'teach-page' }, header, cards)]
  }
}
defineComponent('rp-site-teach-page', SiteTeachPage)
