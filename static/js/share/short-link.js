// Renders a short link for display on a projector, as a QR code and as text that is easy to type.

import { withoutScheme } from '../app/sharing/share-urls.js'
import { h } from '../components/vdom.js'

/**
 * Renders a QR code. It is dark on white in every theme, because some cameras cannot read inverted codes.
 * @param {string} url
 */
export function qrCode(url) {
  return h('img', {
    class: 'qr',
    src: `api/qr.svg?text=${encodeURIComponent(url)}`,
    alt: `QR code for ${url}`,
    width: 148,
    height: 148,
  })
}

/**
 * Renders a short link without its scheme, and with the run's ID in bold.
 * @param {string} url
 */
export function shortLinkText(url) {
  const text = withoutScheme(url)
  const idStart = text.lastIndexOf('/') + 1
  return h(
    'p',
    { class: 'short-link-url', translate: 'no' },
    h('span', null, text.slice(0, idStart)),
    h('strong', null, text.slice(idStart)),
  )
}
