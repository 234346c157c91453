// The instructions that the "Debug your Raft" screen shows when the server has no report.

import { h } from '../components/vdom.js'
import { renderGuideLink, renderGuideLinks } from '../components/guide-links.js'
import { renderSiteHeader } from '../components/site-header.js'

/** @import { Child } from '../components/vdom.js' */

/**
 * @param {string} title
 * @param {Child} text
 * @param {string} command
 */
const renderCommand = (title, text, command) => [h('h2', null, title), h('p', null, text), h('pre', null, command)]

const CAVEATS = [
  'Nothing is uploaded. Your code stays on your computer.',
  'Raftplay is not a sandbox. It runs the code with your permissions, so check only code that you trust.',
  'Raftplay is not affiliated with MIT or the course. Check your course’s policy on outside tools.',
  'A check that finds nothing does not prove that your code is correct.',
]

/** Renders the page that explains how to run "raftplay check" on the user's own code. */
export function renderInstructions() {
  const introduction = h(
    'p',
    { class: 'muted' },
    'Raftplay runs your own Raft code under message loss, partitions and crashes. It reduces each failure to a few steps that you can replay, names the likely mistake and the function that ran, and says what to fix first. ',
    renderGuideLink('install', 'Install Raftplay'),
    ' on your computer, and run one of these commands.',
  )

  const labCommand = renderCommand(
    'The MIT 6.5840 (6.824) lab, or TinyKV (experimental)',
    'Pass the directory of your solution. Raftplay builds a copy with your Go toolchain and does not modify your files.',
    'raftplay check --open ~/6.5840',
  )

  const protocolLink = renderGuideLink('nodeProtocol', 'Raftplay’s JSON protocol')
  const otherLanguageCommand = renderCommand(
    'Any other language',
    ['Write a node that speaks ', protocolLink, ', and pass the command that starts it.'],
    "raftplay check --open --exec 'python3 node.py'",
  )

  const caveats = CAVEATS.map(text => h('li', null, text))
  const content = h(
    'div',
    { class: 'debug-instructions' },
    h('h1', null, 'Debug your Raft'),
    introduction,
    renderGuideLinks({ debugging: 'Debug your Raft', nodeProtocol: 'The node protocol' }),
    labCommand,
    otherLanguageCommand,
    h('h2', null, 'Before you start'),
    h('ul', null, caveats),
  )
  return [
    renderSiteHeader('Debug your Raft'),
    h('main', { class: 'site-page', key: 'instructions', tabindex: 0 }, content),
  ]
}
