// The line below the caption, which suggests the next action or explains why the cluster cannot make progress.

import { announceChanges } from '../components/announcements.js'
import { h } from '../components/vdom.js'
import { Component, defineComponent, stateKeys } from '../components/component.js'
import { icon } from '../components/icons.js'
import { renderInline } from '../components/inline-markdown.js'
import { renderRemedyButtons } from '../actions/remedy-buttons.js'
import { whyNotButton } from '../inspector/why.js'
import { chooseHint, isStalled } from '../app/diagnosis/hints.js'

class HintLine extends Component {
  static watchedKeys = stateKeys(
    'waitingInputs',
    'cursor',
    'revision',
    'branch',
    'config',
    'access',
    'connection',
    'playing',
    'hints',
    'tried',
    'viewMode',
    'breakpoint',
    'captions',
    'scenario',
    'openedFromLink',
  )

  #coarsePointer = matchMedia('(pointer: coarse)')

  render() {
    const { app } = this
    const hint = chooseHint(app.store, this.#coarsePointer.matches)
    if (!hint) return []

    const { prefix, text, isStall, isOptional, suggestion, quickFix, rule } = hint
    const needsWhy = this.state.captions === 'off' && isStalled(app.store) // Otherwise the caption has the button.
    const paragraph = h(
      'p',
      { class: 'grow' },
      prefix && h('strong', null, `${prefix} `),
      renderInline(text, this.state.scenario),
      needsWhy && [' ', whyNotButton(app, { topic: 'leader' }, 'Why is there no progress?', 'Why?')],
    )

    const body = h(
      'div',
      {
        class: isStall ? 'hint-body stall' : 'hint-body',
        'data-optional': isOptional ? '' : null,
        'data-suggestion': suggestion,
      },
      isStall && icon('deviation'),
      suggestion === 'banner' && icon('bulb'),
      paragraph,
      renderRemedyButtons(app, { fix: quickFix, rule }),
    )
    return [announceChanges(body)]
  }
}
defineComponent('rp-hint', HintLine)
