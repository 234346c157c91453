// The placeholders that are shown while a shared link or a session loads, or after it has failed to open.

import { h } from '../components/vdom.js'
import { toSentence } from '../model/text/format.js'
import { serverHref, site } from '../net/site.js'

/** @import { View } from '../app/store.js' */

/** @typedef {View['heading']} Heading */

/**
 * Renders the placeholder of a run that is opening. A static site shows the simulator's progress below it.
 * @param {string} text
 * @param {Heading} heading  The sender's title and note, if they are known yet.
 */
const renderOpening = (text, heading) =>
  h(
    'div',
    { class: 'empty opening', key: 'empty' },
    heading?.title && h('h2', { key: 'title' }, heading.title),
    heading?.note && h('p', { key: 'note' }, heading.note),
    h('p', { class: 'muted', key: 'status', role: 'status' }, text),
  )

/**
 * Renders the loading message, or the error with ways to continue.
 * @param {string} error  The server's error message, or '' while the link is loading.
 * @param {Heading} [heading]
 */
export function renderLinkStatus(error, heading = null) {
  if (!error) return renderOpening('Opening the link…', heading)
  return h(
    'div',
    { class: 'empty', key: 'error' },
    h('h2', null, 'Could not open this link'),
    h('p', { class: 'link-error', role: 'alert' }, toSentence(error)),
    h('p', { class: 'muted' }, 'Check the URL in the address bar, or ask the sender for the link again.'),
    h(
      'div',
      { class: 'row' },
      h('a', { class: 'btn primary', href: '#/new' }, 'Start a cluster'),
      h('a', { class: 'btn', href: '#/learn' }, 'Browse lessons'),
      h('button', { class: 'btn', onclick: () => location.reload() }, 'Try again'),
    ),
  )
}

/**
 * Renders the connecting message, or the error with ways to continue.
 * @param {string} error  The reason why the connection ended, or '' while the page is connecting.
 * @param {boolean} isMissing  Whether the session does not exist.
 * @param {Heading} [heading]
 */
export function renderConnectionStatus(error, isMissing, heading = null) {
  if (!error) return renderOpening(site.static ? 'Opening the run…' : 'Connecting…', heading)
  if (site.static && isMissing) {
    return renderServerRequired(
      'This run is not in this browser',
      'The link names a session, which exists only in the browser or on the server that created it. Ask the sender to choose Share and send you that link, which contains the whole run.',
    )
  }
  return h(
    'div',
    { class: 'empty', key: 'ended' },
    h('h2', null, 'This session is not available'),
    h('p', null, toSentence(error)),
    h(
      'div',
      { class: 'row' },
      h('a', { class: 'btn primary', href: '#/new' }, 'Start a cluster'),
      h('a', { class: 'btn', href: '#/learn' }, 'Browse lessons'),
    ),
  )
}

/**
 * Renders the reason why the playground could not start a new cluster.
 * @param {string} error
 */
export function renderStartError(error) {
  return h(
    'div',
    { class: 'empty', key: 'start' },
    h('h2', null, 'Could not start a cluster'),
    h('p', { role: 'alert' }, toSentence(error)),
    h('button', { class: 'btn primary', onclick: () => location.reload() }, 'Try again'),
  )
}

/**
 * Explains why a static site cannot open the current address, and offers to open it on the site's server if it has one.
 * @param {string} title
 * @param {string} text
 */
export function renderServerRequired(title, text) {
  const href = serverHref(location.hash)
  return h(
    'div',
    { class: 'empty', key: 'server' },
    h('h2', null, title),
    h('p', null, `This copy of Raftplay runs in your browser, without a server. ${text}`),
    h(
      'div',
      { class: 'row' },
      href && h('a', { class: 'btn primary', href }, `Open on ${new URL(href).host}`),
      h('a', { class: href ? 'btn' : 'btn primary', href: '#/new' }, 'Start a cluster'),
      h('a', { class: 'btn', href: '#/learn' }, 'Browse lessons'),
    ),
  )
}

/** Renders the error for a screen whose code could not be downloaded. Browsers retry a module only after a reload. */
export function renderDownloadError() {
  return h(
    'div',
    { class: 'empty', key: 'download' },
    h('h2', null, 'Could not load this page'),
    h('p', { class: 'muted' }, 'The connection was lost, or Raftplay has been updated.'),
    h('button', { class: 'btn primary', onclick: () => location.reload() }, 'Try again'),
  )
}
