// The bar above the run, which shows a caption for the current event and a hint about the next action.

import { h } from './vdom.js'
import { Component, defineComponent, stateKeys } from './component.js'
import { CaptionThrottle } from './caption-throttle.js'
import { renderInline } from './markdown.js'
import { getSectionStatuses } from '../app/scenario-progress.js'
import { whyButton } from './why.js'
import { setHints } from '../app/prefs.js'
import { formatTime } from '../model/format.js'

/** @typedef {import('../model/captions.js').Caption} Caption */
/** @typedef {import('../app/branches.js').Branch} Branch */

class CaptionBar extends Component {
  static watchedKeys = stateKeys(
    'cursor',
    'revision',
    'branch',
    'branches',
    'playing',
    'captions',
    'hints',
    'breakpoint',
    'access',
    'connection',
    'comparedBranch',
    'scenario',
    'openedFromLink',
  )

  #throttle = new CaptionThrottle(() => this.refresh())

  disconnectedCallback() {
    super.disconnectedCallback()
    this.#throttle.stop()
  }

  render() {
    const { branch, state } = this.app.store
    if (!branch || !state || this.state.comparedBranch) return []
    const { captions, cursor, playing } = this.state
    const caption = captions === 'off' ? null : this.#throttle.captionToShow(branch.journal, cursor, playing)
    const hint = this.#currentHint(branch)
    return [
      captions !== 'off' && this.#renderCaption(caption, captions === 'full'),
      hint &&
        h(
          'div',
          { class: 'caption-hint', key: 'next', role: 'status' },
          h(
            'p',
            { class: 'grow' },
            hint.prefix && h('strong', null, `${hint.prefix} `),
            renderInline(hint.text, this.state.scenario),
          ),
          h(
            'button',
            {
              class: 'btn ghost icon',
              'aria-label': hint.dismissLabel,
              title: hint.dismissLabel,
              onclick: hint.dismiss,
            },
            '✕',
          ),
        ),
    ]
  }

  /** @param {Caption|null} caption @param {boolean} full */
  #renderCaption(caption, full) {
    if (!caption) return h('p', { class: 'caption-body muted', key: 'caption' }, 'Nothing has happened yet.')
    const event = this.app.store.branch?.journal.event(caption.seq)
    if (event?.k === 'section')
      return h('p', { class: 'caption-body', key: 'caption' }, h('strong', null, event.text), h('rp-section-text'))
    const time = event?.t
    return h(
      'p',
      { class: 'caption-body', key: 'caption' },
      h(
        'button',
        { class: 'caption-event tabular-nums', title: 'Go to this event', onclick: () => this.app.seek(caption.seq) },
        time ? `${caption.seq} · ${formatTime(time)}` : caption.seq,
      ),
      ' ',
      h('span', { class: 'caption-text' }, caption.text),
      full && caption.details && h('span', { class: 'caption-details' }, ` ${caption.details}`),
      ' ',
      caption.section && h('span', { class: 'caption-section' }, `${caption.section} `),
      caption.target && whyButton(this.app, caption.target, `Why did event ${caption.seq} happen?`),
      h('rp-section-text'),
    )
  }

  /**
   * Returns the hint to show and the callback that dismisses it, or null if there is no hint.
   * @param {Branch} branch
   */
  #currentHint(branch) {
    const { openedFromLink, hints, playing, scenario } = this.state
    const { atEnd, followsScript } = this.app.store
    if (openedFromLink)
      return {
        prefix: 'Shared with you.',
        text: atEnd
          ? 'This is your own copy, so you can continue from here.'
          : 'This is your own copy. Step forward, or try something else from here.',
        dismissLabel: 'Dismiss',
        dismiss: () => this.app.store.set({ openedFromLink: false }),
      }
    if (!hints) return null
    if (atEnd && !followsScript && scenario?.challenge)
      return {
        prefix: 'Goal:',
        text: scenario.challenge.goal,
        dismissLabel: 'Hide hints',
        dismiss: () => setHints(this.app.store, false),
      }
    const text = followsScript && !playing ? buildSectionHint(this.app.store) : chooseHint(this.app.store, branch)
    const prefix = playing ? (atEnd ? 'Running.' : 'Playing.') : atEnd ? 'Next:' : 'Viewing history.'
    return text ? { prefix, text, dismissLabel: 'Hide hints', dismiss: () => setHints(this.app.store, false) } : null
  }
}
defineComponent('rp-caption', CaptionBar)

/** Returns a hint that names the section that Play will show next. @param {import('../app/store.js').Store} store */
function buildSectionHint(store) {
  const next = getSectionStatuses(store).find(({ state }) => state === 'current' || state === 'upcoming')
  return next ? `Press Play to watch ${next.title ? `“${next.title}”` : 'the next section'}.` : ''
}

/**
 * Returns the hint outside a scenario's script, or '' if there is none. Hints about the cluster come from the server,
 * and stop once the user has completed a client request and created a branch.
 * @param {import('../app/store.js').Store} store
 * @param {Branch} branch
 */
function chooseHint({ atEnd, view: { playing, access, branches } }, { info, landmarks }) {
  const watching = access !== 'act'
  if (playing && atEnd && !watching) return 'Press Pause to stop, or click a message to deliver it manually.'
  if (playing) return 'Press Pause to step through events.'
  if (watching) return 'This session is read-only. Use Share to get your own copy.'
  if (!atEnd) return 'Press Play to continue. Any action here creates a branch.'
  if (landmarks.responseCount > 0 && (branches?.list().length ?? 1) > 1) return ''
  return info.hint && !info.hint.rule ? info.hint.text : '' // The stuck notice shows a hint that offers a rule.
}
