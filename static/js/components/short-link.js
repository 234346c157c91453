// Renders a short link for display on a projector, as a QR code and as text that is easy to type.

import { h } from './vdom.js'

/**
 * Renders a QR code. It is dark on white in every theme, because some cameras cannot read inverted codes.
 * @param {string} url
 */
export function qrCode(url) {
  return h('img', {
    class: 'qr',
    src: `/api/qr.svg?text=${encodeURIComponent(url)}`,
    alt: `QR code for ${url}`,
    width: 148,
    height: 148,
  })
}

/** @param {string} url */
export function shortLinkText(url) {
  const [host, id] = url.replace(/^https?:\/\//, '').split('/s/')
  return h('p', { class: 'short-link-url' }, h('span', null, `${host}/s/`), h('strong', null, id))
}
