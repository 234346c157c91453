// The dialog that shares a finding of "raftplay check" as a link or an HTML file.

import { h } from '../components/vdom.js'
import { defineComponent } from '../components/component.js'
import { Dialog } from '../components/dialog.js'
import { copyLink } from '../app/sharing/clipboard.js'
import { download } from '../app/sharing/exports.js'
import { runUrl, shareBase } from '../app/sharing/share-urls.js'
import { apiFetch, authorization, createSession, errorMessage, exportRun } from '../net/api.js'

/**
 * Its arguments are `link`, the payload of the finding's share link, and `cursor`, the event at which the file opens.
 */
class ShareFindingDialog extends Dialog {
  #status = ''

  get heading() {
    return 'Share this finding'
  }

  renderBody() {
    const url = runUrl(shareBase(), this.args.link)
    const copy = async () => this.#showStatus(await copyLink(url))
    return [
      h(
        'p',
        null,
        'The link and the file play the run without your program. They contain its messages, its Raft state, the likely cause and the rule, but no source code, stack traces or debug output. Nothing is uploaded.',
      ),
      h(
        'label',
        { class: 'field' },
        h('span', null, 'To open the link on another Raftplay server, replace the part before the #.'),
        h('input', { type: 'text', readonly: true, value: url }),
      ),
      h(
        'div',
        { class: 'row' },
        h('button', { class: 'btn primary', onclick: () => this.#downloadFile() }, 'Download an HTML file'),
        h('button', { class: 'btn', onclick: copy }, 'Copy the link'),
        h('span', { class: 'small muted', role: 'status' }, this.#status),
      ),
    ]
  }

  /** @param {string} text */
  #showStatus(text) {
    this.#status = text
    this.refresh()
  }

  /** Exports the run through a temporary session, so that the file contains only what the link contains. */
  async #downloadFile() {
    try {
      const { session, key } = await createSession({ link: this.args.link })
      download(await exportRun(session, key, { format: 'html', branch: 1, cursor: this.args.cursor }), 'finding.html')
      await apiFetch(`api/sessions/${session}`, { method: 'DELETE', headers: authorization(key) })
    } catch (error) {
      this.#showStatus(errorMessage(error))
    }
  }
}
defineComponent('rp-share-finding-dialog', ShareFindingDialog)
