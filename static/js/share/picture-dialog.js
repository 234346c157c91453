// The dialog for exporting a run as an SVG or PNG image, with a live preview.

import { h } from '../components/vdom.js'
import { labeledField } from '../components/labeled-field.js'
import { Dialog } from '../components/dialog.js'
import { defineComponent } from '../components/component.js'
import { download } from '../app/sharing/exports.js'
import { WIDTH_LIMITS, drawPicture, defaultWidth } from '../export/picture.js'
import { convertToPng, choosePngScale, parseSvgSize } from '../export/png.js'
import { SLIDE_WIDTH, drawSlide } from '../export/slide.js'
import { errorMessage } from '../net/api.js'
import { capitalize } from '../model/text/format.js'

/** @import { Branch } from '../app/session/branches.js' */
/** @import { PictureOptions } from '../export/picture.js' */

/** For a run with more events than this, the dialog exports only the visible events by default. */
const LARGE_RUN_EVENTS = 300

class ImageExportDialog extends Dialog {
  /** The part of the run to export: 'whole', 'sight' (the visible events), or a section number. */
  range = 'whole'
  /** The part that a slide shows, or '' for an image with all parts. */
  only = /** @type {''|import('../export/slide.js').SlideOptions['only']} */ ('')
  format = /** @type {'svg'|'png'} */ ('svg')
  theme = /** @type {'light'|'dark'} */ ('light')
  legend = true
  allHeartbeats = false
  nameMessages = false
  width = 0
  slideWidth = SLIDE_WIDTH
  /** The last rendered image: its cache key, SVG source, error message, object URL and last omitted event. */
  #cachedImage = { key: '', svg: '', why: '', url: '', omittedTo: 0 }
  /** The result of the last clipboard copy, and the cache key of the image that it applies to. */
  #copyStatus = { key: '', words: '' }
  /** The range of events that was visible in the diagram when the dialog opened. */
  #visibleEvents = { from: 1, to: 1 }

  connectedCallback() {
    const { branch } = this.app.store
    const diagram = /** @type {import('../diagram/diagram.js').Diagram|null} */ (document.getElementById('diagram'))
    this.theme = getComputedStyle(document.documentElement).colorScheme === 'dark' ? 'dark' : 'light'
    if (branch) this.width = defaultWidth(branch.journal.nodes)
    if (diagram) this.#visibleEvents = diagram.visibleEvents
    if (branch && branch.journal.length > LARGE_RUN_EVENTS) this.range = 'sight'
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
    return 'large'
  }

  get disabledReason() {
    return this.#renderImage().why
  }

  /** Returns the image for the current options. The image is cached until an option changes. */
  #renderImage() {
    const { branch } = this.app.store
    const { range, theme, legend, allHeartbeats, nameMessages, width, slideWidth, format, only } = this
    const key = JSON.stringify([range, theme, legend, allHeartbeats, nameMessages, width, slideWidth, format, only])
    if (!branch || this.#cachedImage.key === key) return this.#cachedImage
    URL.revokeObjectURL(this.#cachedImage.url)
    this.#cachedImage = { key, svg: '', why: '', url: '', omittedTo: 0 }
    try {
      const options = this.#buildExportOptions(branch)
      const { svg, omittedTo } = only
        ? drawSlide(branch.journal, { ...options, only, width: slideWidth })
        : { svg: drawPicture(branch.journal, options), omittedTo: 0 }
      if (format === 'png' && !choosePngScale(parseSvgSize(svg)))
        throw new RangeError('the image is too large for PNG. Choose part of the run, or use SVG')
      Object.assign(this.#cachedImage, {
        svg,
        omittedTo,
        url: URL.createObjectURL(new Blob([svg], { type: 'image/svg+xml' })),
      })
    } catch (error) {
      if (!(error instanceof RangeError)) throw error
      this.#cachedImage.why = capitalize(error.message)
    }
    return this.#cachedImage
  }

  /** @param {Branch} branch @returns {PictureOptions} */
  #buildExportOptions({ info }) {
    const { cursor } = this.state
    const { config, title } = this.app.store
    const { theme, legend, allHeartbeats, nameMessages, width, range, only } = this
    const common = {
      config,
      title: title || 'A Raft run',
      theme,
      legend: legend && !only,
      allHeartbeats,
      nameMessages,
      width,
      violations: info.violations ?? [],
      warnings: info.warnings ?? [],
    }
    if (range === 'whole') return common
    if (range === 'sight') return { ...common, ...(!only && this.#visibleEvents), cursor }
    return { ...common, section: Number(range) }
  }

  renderBody() {
    const { branch } = this.app.store
    const { key, url, svg, omittedTo } = this.#renderImage()
    const widthField = this.only ? 'slideWidth' : 'width'
    const sections = branch?.journal.events().filter(e => e.k === 'section') ?? []
    return [
      h(
        'div',
        { class: 'grid' },
        this.#renderSelect('range', 'Range', [
          ['whole', 'Whole run'],
          ['sight', this.only ? 'Up to the current event' : 'Visible events'],
          ...sections.map((e, i) => [String(i + 1), `${i + 1} · ${e.text ?? ''}`]),
        ]),
        this.#renderSelect('only', 'Show', [
          ['', 'Everything'],
          ['cluster', 'Cluster (16:9)'],
          ['logs', 'Logs (16:9)'],
          ['diagram', 'Diagram (16:9)'],
        ]),
        this.#renderSelect('format', 'Format', [
          ['svg', 'SVG'],
          ['png', 'PNG'],
        ]),
        this.#renderSelect('theme', 'Theme', [
          ['light', 'Light'],
          ['dark', 'Dark'],
        ]),
        labeledField(
          'Width (pixels)',
          h('input', {
            type: 'number',
            min: WIDTH_LIMITS.min,
            max: WIDTH_LIMITS.max,
            '.value': String(this[widthField]),
            onchange: this.bindField(widthField),
          }),
        ),
      ),
      h(
        'div',
        { class: 'row' },
        !this.only &&
          h(
            'label',
            { class: 'check', key: 'legend' },
            h('input', { type: 'checkbox', '.checked': this.legend, onchange: this.bindField('legend') }),
            'Legend',
          ),
        h(
          'label',
          { class: 'check' },
          h('input', { type: 'checkbox', '.checked': this.nameMessages, onchange: this.bindField('nameMessages') }),
          'Name every message',
        ),
        h(
          'label',
          { class: 'check grow' },
          h('input', { type: 'checkbox', '.checked': this.allHeartbeats, onchange: this.bindField('allHeartbeats') }),
          'Show all heartbeats',
        ),
        h('span', { class: 'small', role: 'status' }, this.#copyStatus.key === key && this.#copyStatus.words),
        svg && h('span', { class: 'small muted' }, this.#formatDimensions(svg)),
        svg &&
          'ClipboardItem' in window &&
          h('button', { class: 'btn', onclick: () => void this.#copyAsPng(key, svg) }, 'Copy as PNG'),
      ),
      omittedTo > 0 &&
        h(
          'p',
          { class: 'small warn', role: 'status' },
          `The diagram is too long for one slide, so it starts at event ${omittedTo + 1}. For earlier events, choose a section or go back in the run.`,
        ),
      h(
        'div',
        {
          key: 'preview',
          class: `image-preview${this.only && ' slide'}`,
          tabindex: 0,
          role: 'group',
          'aria-label': 'Preview',
        },
        url &&
          h('img', {
            key: url,
            src: url,
            decoding: 'async',
            alt: `Preview: ${this.#cachedImage.svg.match(/<desc>(.*?)<\/desc>/)?.[1] ?? ''}`,
          }),
      ),
    ]
  }

  /** @param {'range'|'only'|'format'|'theme'} field @param {string} label @param {string[][]} options */
  #renderSelect(field, label, options) {
    return labeledField(
      label,
      h(
        'select',
        { '.value': this[field], autofocus: field === 'range', onchange: this.bindField(field) },
        options.map(([value, text]) => h('option', { value }, text)),
      ),
    )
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
      this.#copyStatus = { key, words: message }
      this.refresh()
    }
    const scale = choosePngScale(parseSvgSize(svg))
    if (!scale) return showStatus('The image is too large to copy. Choose part of the run.')
    showStatus('Copying…')
    try {
      await navigator.clipboard.write([new ClipboardItem({ 'image/png': convertToPng(svg, scale) })])
      showStatus('✓ Image copied.')
    } catch {
      showStatus('The browser blocked clipboard access. Download the image instead.')
    }
  }

  async submit() {
    const { svg } = this.#renderImage()
    const name = `${this.state.scenario?.name ?? 'raftplay'}${Number(this.range) ? `-${this.range}` : ''}${this.only && `-${this.only}`}`
    try {
      if (this.format === 'png') download(await convertToPng(svg, choosePngScale(parseSvgSize(svg))), `${name}.png`)
      else download(new Blob([svg], { type: 'image/svg+xml' }), `${name}.svg`)
      return true
    } catch (error) {
      this.app.showToast(errorMessage(error), 'warn')
      return false
    }
  }
}
defineComponent('rp-image-export-dialog', ImageExportDialog)
