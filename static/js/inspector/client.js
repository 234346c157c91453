// The inspector's details of a client. It lists a client's requests and their outcomes.

import { h } from '../components/vdom.js'
import { Component, defineComponent, stateKeys } from '../components/component.js'
import { renderCommandButton } from '../actions/action-bar.js'
import { renderClientHistory } from './client-history.js'
import { activateCommand, clientRequests } from '../actions/context-menus.js'
import { whyButton, whyNotButton } from './why.js'
import { requestCommands } from '../app/commands/menu-commands.js'
import { describeRetryRisk } from '../model/history/requests.js'
import { formatEventTime } from '../model/text/format.js'
import { nodeName, requestName } from '../model/text/names.js'
import { CLIENT, isClient } from '../model/journal/types.js'

/** @import { ClientRequest } from '../model/history/requests.js' */

/** Selects a request's number from its serial, whose top 8 bits are the client's index. */
const REQUEST_NUMBER_MASK = 0xffffff

class ClientDetails extends Component {
  static watchedKeys = stateKeys('cursor', 'revision', 'branch', 'selection', 'access', 'connection', 'config')

  render() {
    const { selection, config } = this.state
    const client = selection && isClient(selection.id) ? selection.id : CLIENT
    const clientCount = config.clients?.count ?? 1
    const timeoutMs = config.clients?.timeout ?? 0

    const introduction = timeoutMs
      ? `This client follows redirects. While time passes, it retries with the next node after ${timeoutMs} ms without a response.`
      : 'You control this client. It can retry a request with any node, or abandon it.'
    const name = client === CLIENT ? 'the client' : nodeName(client)
    const items = clientRequests(this.app, client).map(request => this.#renderRequest(client, request))

    return [
      h('p', { class: 'small muted' }, introduction),
      renderClientHistory(this.app, clientCount, timeoutMs > 0),
      h('h3', null, clientCount > 1 ? `Requests from ${name}` : 'Requests'),
      items.length > 0 ? h('ol', { class: 'requests' }, items) : h('p', { class: 'small muted' }, 'No requests yet.'),
    ]
  }

  /**
   * Renders a link to the event in which the client sent a request.
   * @param {number} seq
   */
  #renderAttempt(seq) {
    const journal = this.app.store.branch?.journal
    if (!journal) return null
    const event = journal.event(seq)
    const receiver = nodeName(journal.message(event.messageId ?? 0).message.to)
    return [
      h('button', { class: 'link', onclick: () => this.app.seek(seq) }, `to ${receiver}${formatEventTime(event)}`),
      event.text && ` (${event.text})`,
    ]
  }

  /**
   * Renders a request with its outcome, its attempts and the buttons that act on it.
   * @param {number} client
   * @param {ClientRequest} request
   */
  #renderRequest(client, request) {
    const { app } = this
    const { state } = app.store
    const { rules } = this.state.config
    const { serial, sentSeqs, succeeded } = request

    const attempts = sentSeqs.map((seq, i) => [i > 0 && ', ', this.#renderAttempt(seq)])
    const risk = state && !succeeded && describeRetryRisk(request, rules, state)
    const commands = state ? requestCommands(state, request, rules) : []
    const buttons = commands.map(command =>
      renderCommandButton(app, command, opener => activateCommand(app, () => command, { client }, opener)),
    )

    const number = h('span', { class: 'muted tabular-nums' }, serial & REQUEST_NUMBER_MASK)
    const details = h(
      'div',
      null,
      h('samp', null, request.command),
      ' ',
      this.#renderOutcome(request),
      h('p', { class: 'small muted' }, 'sent ', attempts),
      risk && h('p', { class: 'small muted' }, risk),
      h('div', { class: 'row' }, buttons),
    )
    return h('li', { key: serial }, number, details)
  }

  /**
   * Renders the status of a request, and the buttons that explain it.
   * @param {ClientRequest} request
   */
  #renderOutcome({ serial, node, endedSeq, response, succeeded }) {
    const hasEnded = endedSeq > 0
    const status = response || (hasEnded ? 'abandoned' : `waiting for ${nodeName(node)}`)
    const classWithoutResult = hasEnded ? 'muted' : 'warn'

    const name = requestName(serial)
    const question = /** @type {const} */ ({ topic: 'request', request: serial })
    return [
      h('strong', { class: succeeded ? 'success' : classWithoutResult }, status),
      hasEnded && [' ', whyButton(this.app, { event: endedSeq }, `Why did request ${name} end this way?`)],
      !succeeded && [' ', whyNotButton(this.app, question, `Request ${name}`, 'Why no result?')],
    ]
  }
}
defineComponent('rp-client', ClientDetails)
