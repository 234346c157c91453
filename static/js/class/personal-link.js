// A student's personal link, which holds the student's key and so opens the class as that student on any device.

import { copyLink } from '../app/sharing/clipboard.js'
import { pageUrl } from '../app/sharing/share-urls.js'
import { Component, defineComponent } from '../components/component.js'
import { h } from '../components/vdom.js'
import { post } from '../net/api.js'

/**
 * Renders a personal link as a QR code and as text to copy.
 * @param {string} code
 * @param {string} key
 */
export const renderPersonalLink = (code, key) =>
  h('rp-personal-link', { key, class: 'personal-link', url: pageUrl(`#/class/${code}/${key}`) })

class PersonalLink extends Component {
  #image = ''
  #status = ''

  get #link() {
    return this.getAttribute('url') ?? ''
  }

  async connectedCallback() {
    super.connectedCallback()
    // The link travels in the body, because proxies log the address of a request.
    this.#image = await post('api/qr.svg', { text: this.#link })
      .then(async response => `data:image/svg+xml,${encodeURIComponent(await response.text())}`)
      .catch(() => '') // The text still works without the QR code.
    this.refresh()
  }

  render() {
    const copy = async () => {
      this.#status = await copyLink(this.#link)
      this.refresh()
    }
    const onfocus = (/** @type {any} */ event) => event.currentTarget.select()
    return [
      this.#image && h('img', { src: this.#image, alt: 'QR code for the personal link', width: 200, height: 200 }),
      h('input', { type: 'text', readonly: true, 'aria-label': 'Personal link', '.value': this.#link, onfocus }),
      h('button', { class: 'btn', type: 'button', onclick: copy }, 'Copy link'),
      h('p', { class: 'small', role: 'status' }, this.#status),
    ]
  }
}
defineComponent('rp-personal-link', PersonalLink)
