// The header of the screens that show no run, and the parts that the other screens' headers share with it.

import { h } from './vdom.js'
import { serverHref } from '../net/site.js'

/** @typedef {keyof typeof SITE_SECTIONS} SiteSection */

const SITE_SECTIONS = {
  Learn: '#/learn',
  Playground: '#/playground',
  'Debug your Raft': '#/debug',
  Teach: '#/class/new',
}

/** Renders the logo and the product name, which link to the home page. */
export function renderBrand() {
  const logo = /** @type {HTMLLinkElement} */ (document.querySelector('link[rel="icon"]'))
  return h(
    'a',
    { class: 'brand', href: '#/', key: 'brand' },
    h('img', { src: logo.href, alt: '', width: 24, height: 24 }),
    h('span', { class: 'brand-name' }, 'Raftplay'),
  )
}

/**
 * Renders the brand, the site navigation and the link to join a class.
 * @param {SiteSection} [current]
 */
export function renderSiteHeader(current) {
  const joinHref = serverHref('#/class')
  return h(
    'header',
    { class: 'screen-header site-header', key: 'header' },
    renderBrand(),
    h(
      'nav',
      { class: 'site-nav', 'aria-label': 'Site' },
      Object.entries(SITE_SECTIONS).map(([name, href]) =>
        h('a', { href, 'aria-current': name === current ? 'page' : null }, name),
      ),
    ),
    joinHref && h('a', { class: 'btn join-class', href: joinHref }, 'Join a class'),
  )
}
