// Links to the guides, which every server and static site publishes.

import { h } from './vdom.js'
import { site } from '../net/site.js'

/** The pages and sections that the front end links to. A test in package guides checks that they exist. */
const GUIDES = {
  index: 'index.html',
  install: 'readme.html#install-the-raftplay-command',
  gettingStarted: 'getting-started.html',
  firstClass: 'teaching.html#your-first-class',
  teaching: 'teaching.html',
  grading: 'grading.html',
  writingLessons: 'writing-lessons.html',
  selfHosting: 'self-hosting.html',
  staticSite: 'static-site.html',
  debugging: 'debug-your-raft.html',
  nodeProtocol: 'node-protocol.html',
}

/** @typedef {keyof typeof GUIDES} Guide */

/**
 * The address of the page that has the guides. A single file has none of its own, so it uses the site or
 * server that it names, if any.
 */
const base = site.static?.singleFile ? (site.publicURL ?? site.serverURL) : './'

/**
 * Renders a link to a guide, or only its text if there are no guides. The guide opens in a new tab, so that the reader
 * can follow it beside the page.
 * @param {Guide} guide
 * @param {string} text
 */
export const renderGuideLink = (guide, text) =>
  base ? h('a', { href: `${base}docs/${GUIDES[guide]}`, target: '_blank', rel: 'noopener' }, text) : text

/**
 * Renders a row of links to guides, or nothing if there are no guides.
 * @param {Partial<Record<Guide, string>>} texts  the text of each link, in order
 */
export const renderGuideLinks = texts =>
  base &&
  h(
    'p',
    { class: 'guide-links', key: 'guides' },
    h('span', { class: 'muted' }, 'Guides:'),
    Object.entries(texts).map(([guide, text]) => renderGuideLink(/** @type {Guide} */ (guide), text)),
  )
