// The inspector's details of a client. It lists a client's requests and their outcomes.

import { h } from '../components/vdom.js'
import { Component, defineComponent, stateKeys } from '../components/component.js'
import { renderCommandButton } from '../actions/action-bar.js'
import { renderClientHistory } from './client-history.js'
import { activateCommand, clientRequests } from '../actions/context-menus.js'
import { whyButton, whyNotButton } from './why.js'
import { requestCommands } from '../app/commands/menu-commands.js'
import { describeRetryRisk } from '../model/history/requests.js'
import { formatClientReason, formatEventTime } from '../model/text/format.js'
import { nodeName, requestName } from '../model/text/names.js'
import { CLIENT, isClient } from '../model/journal/types.js'

/** @import { ClientRequest } from '../model/history/requests.js' */

class ClientDetails extends Component {
  static watchedKeys = stateKeys('cursor', 'revision', 'branch', 'selection', 'access', 'connection', 'config')

  render() {
    const { selection, config } = this.state
    const client = selection && isClient(selection.id) ? selection.id : CLIENT
    const all = clientRequests(this.app, client)
    const clients = config.clients?.count ?? 1
    const patience = config.clients?.timeout ?? 0
    return [
      h(
        'p',
        { class: 'small muted' },
        patience
          ? `This client follows redirects. While time passes, it retries with the next node after ${patience} ms without a response.`
          : 'You control this client. It can retry a request with any node, or abandon it.',
      ),
      renderClientHistory(this.app, clients, patience > 0),
      h('h3', null, clients > 1 ? `Requests from ${client === CLIENT ? 'the client' : nodeName(client)}` : 'Requests'),
      all.length
        ? h(
            'ol',
            { class: 'requests' },
            all.map(request => this.#renderRequest(client, request)),
          )
        : h('p', { class: 'small muted' }, 'No requests yet.'),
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
    const reason = formatClientReason(event)
    return [
      h('button', { class: 'link', onclick: () => this.app.seek(seq) }, `to ${receiver}${formatEventTime(event)}`),
      reason && ` (${reason})`,
    ]
  }

  /**
   * @param {number} client
   * @param {ClientRequest} request
   */
  #renderRequest(client, request) {
    const { serial, command, node, sentSeqs, endedSeq, response: answer, succeeded: done } = request
    const { state } = this.app.store
    const { rules } = this.state.config
    const risk = state && !done && describeRetryRisk(request, rules, state)
    const status = answer || (endedSeq ? 'abandoned' : `waiting for ${nodeName(node)}`)
    return h(
      'li',
      { key: serial },
      h('span', { class: 'muted tabular-nums' }, serial & 0xffffff),
      h(
        'div',
        null,
        h('samp', null, command),
        ' ',
        h('strong', { class: done ? 'success' : endedSeq ? 'muted' : 'warn' }, status),
        endedSeq > 0 && [
          ' ',
          whyButton(this.app, { event: endedSeq }, `Why did request ${requestName(serial)} end this way?`),
        ],
        !done && [
          ' ',
          whyNotButton(
            this.app,
            { topic: 'request', request: serial },
            `Request ${requestName(serial)}`,
            'Why no result?',
          ),
        ],
        h(
          'p',
          { class: 'small muted' },
          'sent ',
          sentSeqs.map((seq, i) => [i > 0 && ', ', this.#renderAttempt(seq)]),
        ),
        risk && h('p', { class: 'small muted' }, risk),
        h(
          'div',
          { class: 'row' },
          state &&
            requestCommands(state, request, rules).map(command =>
              renderCommandButton(this.app, command, opener =>
                activateCommand(this.app, () => command, { client }, opener),
              ),
            ),
        ),
      ),
    )
  }
}
defineComponent('rp-client', ClientDetails)
