// The Teach page, from which a teacher creates a class, returns to one, or presents a run without a class.

import { h } from '../components/vdom.js'
import { loadAllClassKeys } from '../app/class-keys.js'
import { formatClassCode } from './class-code.js'

export function renderTeachPage() {
  const classes = Object.entries(loadAllClassKeys()).reverse()
  return h(
    'div',
    { class: 'teach-page', key: 'teach' },
    h(
      'header',
      null,
      h('h2', null, 'Teach Raft live'),
      h(
        'p',
        null,
        'Students follow your cluster on their phones, answer questions and solve challenges. No accounts are needed.',
      ),
    ),
    h('rp-new-class', { class: 'surface-card' }),
    h(
      'div',
      { class: 'teach-others' },
      classes.length > 0 &&
        h(
          'section',
          { class: 'surface-card' },
          h('h2', null, 'Your classes'),
          classes.map(([code, { title }]) =>
            h(
              'p',
              { class: 'row', key: code },
              h('a', { class: 'link grow', href: `#/class/${code}` }, title || code),
              h('span', { class: 'small muted' }, formatClassCode(code)),
            ),
          ),
        ),
      h(
        'section',
        { class: 'surface-card', key: 'present' },
        h('h2', null, 'Present without a class'),
        h('p', { class: 'muted' }, 'Show a run in large type and step through it with a clicker.'),
        h('rp-run-selector'),
      ),
      h('rp-class-code-form', { class: 'surface-card', key: 'join', secondary: true }),
    ),
  )
}
