// The dialog that exports the current view as a PNG or SVG image, with a live preview.

import { h } from '../components/vdom.js'
import { labeledField } from '../components/labeled-field.js'
import { Dialog } from '../components/dialog.js'
import { defineComponent } from '../components/component.js'
import { download } from '../app/sharing/exports.js'
import { convertToPng, choosePngScale, parseSvgSize } from '../export/png.js'
import { errorMessage } from '../net/api.js'
import { capitalize } from '../model/text/format.js'
import { readTypedHeading, renderHeadingFields, toHeading } from './heading-fields.js'
import { readShownView } from './shown-view.js'
import { drawView, drawViewSummary, expandToWholeRun, hasOwnSubject } from './view-picture.js'

/** @import { ShownView } from './view-picture.js' */

/**
 * Returns the title and the description of an image as plain text.
 * @param {string} svg
 */
function readAltText(svg) {
  const [head = ''] = /<title>[^]*?<\/desc>/.exec(svg) ?? []
  const { children } = new DOMParser().parseFromString(`<svg>${head}</svg>`, 'image/svg+xml').documentElement
  return Array.from(children, child => child.textContent).join(': ')
}

/** The optional argument `panes` has the events that count as on screen. See `readPanes`. */
class ImageExportDialog extends Dialog {
  range = /** @type {'summary'|'view'|'whole'} */ ('view')
  #hasSummary = false
  format = /** @type {'svg'|'png'} */ ('png')
  theme = /** @type {'light'|'dark'} */ ('light')
  #typedHeading = readTypedHeading(this.state)
  /** The last rendered image: its cache key, SVG source, error message and object URL. */
  #cachedImage = { key: '', svg: '', error: '', url: '' }
  /** The result of the last clipboard copy, and the cache key of the image that it applies to. */
  #copyStatus = { key: '', message: '' }
  /**
   * What the page showed when the dialog opened.
   * @type {ShownView|null}
   */
  #shown = null

  connectedCallback() {
    this.app.playback.pause() // An image shows one moment.
    this.theme = getComputedStyle(document.documentElement).colorScheme === 'dark' ? 'dark' : 'light'

    // The summary is the default, unless the page is about something that a summary would not show.
    const shown = readShownView(this.app.store, this.args.panes)
    this.#shown = shown
    this.#hasSummary = Boolean(shown && drawViewSummary(shown, {}))
    if (shown && this.#hasSummary && !hasOwnSubject(shown)) this.range = 'summary'

    super.connectedCallback()
  }

  disconnectedCallback() {
    URL.revokeObjectURL(this.#cachedImage.url)
    super.disconnectedCallback()
  }

  get heading() {
    return 'Export as image'
  }

  get submitLabel() {
    return 'Download'
  }

  get sizeCssClass() {
    return 'large image-export'
  }

  get disabledReason() {
    return this.#renderImage().error
  }

  /** Returns the image for the current options, or the reason why there is none. It is cached until they change. */
  #renderImage() {
    const heading = toHeading(this.#typedHeading)
    const key = JSON.stringify([this.range, this.theme, this.format, heading])
    if (this.#cachedImage.key === key) return this.#cachedImage

    URL.revokeObjectURL(this.#cachedImage.url)
    this.#cachedImage = { key, svg: '', error: '', url: '' }

    try {
      const svg = this.#drawSvg(heading)
      this.#cachedImage.url = URL.createObjectURL(new Blob([svg], { type: 'image/svg+xml' }))
      this.#cachedImage.svg = svg
    } catch (error) {
      // Only a RangeError has a message for the user.
      if (!(error instanceof RangeError)) throw error
      this.#cachedImage.error = capitalize(error.message)
    }
    return this.#cachedImage
  }

  /**
   * Draws the chosen range as an SVG document. It throws a RangeError if the image cannot be exported.
   * @param {ReturnType<typeof toHeading>} heading
   */
  #drawSvg(heading) {
    const { range, theme, format } = this
    if (!this.#shown) throw new RangeError('the run is still loading. Close this dialog and try again')

    const title = heading.title ?? this.state.scenario?.title ?? ''
    const titled = { ...this.#shown, note: heading.note, title }
    const view = range === 'whole' ? expandToWholeRun(titled) : titled
    const svg = range === 'summary' ? drawViewSummary(view, { theme }) : drawView(view, { theme })

    if (format === 'png' && !choosePngScale(parseSvgSize(svg))) {
      throw new RangeError('the image is too large for PNG. Choose a shorter range, or use SVG')
    }
    return svg
  }

  renderBody() {
    const { key, url, svg } = this.#renderImage() // `url` and `svg` are empty if there is no image.

    const headingFields = renderHeadingFields(
      this.#typedHeading,
      (part, text) => {
        this.#typedHeading[part] = text
        this.refresh()
      },
      () => this.app.store.set({ heading: toHeading(this.#typedHeading) }),
    )

    const preview = h(
      'div',
      { key: 'preview', class: `image-preview ${this.range}`, tabindex: 0, role: 'group', 'aria-label': 'Preview' },
      url && h('img', { key: url, src: url, decoding: 'async', alt: `Preview of ${readAltText(svg)}` }),
    )

    const canCopy = svg && 'ClipboardItem' in window
    const isStatusCurrent = this.#copyStatus.key === key
    const copyRow = h(
      'div',
      { class: 'row', key: 'copy' },
      svg && h('span', { class: 'small muted' }, this.#formatDimensions(svg)),
      h('span', { class: 'small grow', role: 'status' }, isStatusCurrent && this.#copyStatus.message),
      canCopy && h('button', { class: 'btn', onclick: () => void this.#copyAsPng(key, svg) }, 'Copy as PNG'),
    )

    return [headingFields, this.#renderOptions(), preview, copyRow]
  }

  /** Renders the lists that choose the image's range, format and theme. */
  #renderOptions() {
    const eventRanges = { view: 'On screen', whole: 'Whole run' }
    const ranges = this.#hasSummary ? { summary: 'Summary', ...eventRanges } : eventRanges
    return h(
      'div',
      { class: 'image-options' },
      this.#renderSelect('range', 'Range', ranges),
      this.#renderSelect('format', 'Format', { png: 'PNG', svg: 'SVG' }),
      this.#renderSelect('theme', 'Theme', { light: 'Light', dark: 'Dark' }),
    )
  }

  /**
   * @param {'range'|'format'|'theme'} field
   * @param {string} label
   * @param {Record<string, string>} choices  The label of each value.
   */
  #renderSelect(field, label, choices) {
    const options = Object.entries(choices).map(([value, text]) => h('option', { value }, text))
    const props = { '.value': this[field], autofocus: field === 'range', onchange: this.bindField(field) }
    return labeledField(label, h('select', props, options))
  }

  /** @param {string} svg */
  #formatDimensions(svg) {
    const size = parseSvgSize(svg)
    const scale = this.format === 'png' ? choosePngScale(size) : 1
    return `${size.width * scale} × ${size.height * scale} pixels`
  }

  /**
   * Copies the image to the clipboard as a PNG. The result appears next to the button, because a toast would cover
   * the dialog.
   * @param {string} key
   * @param {string} svg
   */
  async #copyAsPng(key, svg) {
    /** @param {string} message */
    const showStatus = message => {
      this.#copyStatus = { key, message }
      this.refresh()
    }

    const scale = choosePngScale(parseSvgSize(svg))
    if (!scale) return showStatus('The image is too large to copy. Choose a shorter range.')

    showStatus('Copying…')
    try {
      await navigator.clipboard.write([new ClipboardItem({ 'image/png': convertToPng(svg, scale) })])
      showStatus('✓ Image copied.')
    } catch {
      showStatus('The browser blocked clipboard access. Download the image instead.')
    }
  }

  /** Downloads the image, and resolves to whether that succeeded. */
  async submit() {
    const { svg } = this.#renderImage()
    const name = this.state.scenario?.name ?? 'raftplay'
    try {
      if (this.format === 'png') {
        const scale = choosePngScale(parseSvgSize(svg))
        download(await convertToPng(svg, scale), `${name}.png`)
      } else {
        download(new Blob([svg], { type: 'image/svg+xml' }), `${name}.svg`)
      }
      return true
    } catch (error) {
      this.app.showToast(errorMessage(error), 'warn')
      return false
    }
  }
}
defineComponent('rp-image-export-dialog', ImageExportDialog)
