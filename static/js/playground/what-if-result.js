// Renders the verdict of a what-if below the comparison, with the buttons that discard or keep it.

import { discardWhatIf, keepWhatIf } from '../actions/what-if.js'
import { noWrapNames } from '../components/nowrap.js'
import { h } from '../components/vdom.js'
import { describeWhatIf } from './shown-what-if.js'

/** @import { App } from '../app/app.js' */
/** @import { ShownWhatIf } from './shown-what-if.js' */

/** The maximum length of a branch name, in characters. */
const MAX_BRANCH_NAME = 60

/**
 * @param {App} app @param {ShownWhatIf} whatIf
 * @param {{label: string, run: () => void}|null} jump  Scrolls to the change or the result, if one of them is out of view.
 */
export function renderWhatIfResult(app, whatIf, jump) {
  const { changed, question, name } = whatIf
  const { id } = changed.branch.info
  const { sessionDisabledReason, view } = app.store
  /** @param {string} label @param {() => unknown} onclick */
  const renderButton = (label, onclick) => h('button', { class: 'btn', key: label, onclick }, label)
  const buttons = sessionDisabledReason
    ? renderButton('Close the comparison', () => app.compareWith(0))
    : [
        renderButton(view.isSharedComparison ? 'Back to the original' : 'Back to my run', () => discardWhatIf(app, id)),
        renderButton('Keep this change', () => keepWhatIf(app, id, name.slice(0, MAX_BRANCH_NAME))),
      ]
  return h(
    'section',
    {
      class: 'what-if-result',
      key: 'what-if',
      tabindex: -1,
      'aria-label': question,
      'aria-describedby': 'what-if-verdict',
    },
    h('p', { id: 'what-if-verdict', key: 'verdict' }, noWrapNames(describeWhatIf(whatIf))),
    jump && h('button', { class: 'btn what-if-jump', key: 'jump', onclick: jump.run }, jump.label),
    buttons,
  )
}
