// Renders the invitation to a class: the QR code, the address and the class code. It also renders the warnings about a
// server that was started without the flags that a class needs.

import { pageUrl, withoutScheme } from '../app/sharing/share-urls.js'
import { qrCode } from '../share/short-link.js'
import { h } from '../components/vdom.js'
import { site } from '../net/site.js'
import { formatClassCode, getAddressScope } from './class-code.js'

/**
 * Renders the ways to join a class, with a warning if phones cannot reach this address.
 * @param {string} code
 */
export function renderInvitation(code) {
  const scope = getAddressScope(location.hostname)
  return h(
    'section',
    { class: 'class-invite', key: 'invitation', 'aria-label': 'Invitation' },
    qrCode(pageUrl(`c/${code}`)),
    h(
      'div',
      null,
      h('p', { class: 'muted' }, 'Join at ', h('strong', null, withoutScheme(pageUrl('c')))),
      h('p', { class: 'class-code-large', translate: 'no' }, formatClassCode(code)),
      scope === 'network' && h('p', { class: 'small muted' }, 'Phones must be on the same network as this server.'),
    ),
    scope === 'machine' && renderUnreachableWarning(),
  )
}

const renderMemoryProblem = () => [
  h('strong', null, 'This server holds classes only in memory. '),
  'Grades are lost when it stops. ',
]

/** Renders the warning for a server that has no storage. It names all missing flags, so that one restart is enough. */
export function renderMemoryWarning() {
  if (getAddressScope(location.hostname) === 'machine') return renderUnreachableWarning()
  return h(
    'p',
    { class: 'class-warning', role: 'note' },
    renderMemoryProblem(),
    'To keep a class, create it on a server that you start with ',
    h('code', null, '--data\u00a0~/raftplay'),
    '.',
  )
}

/** Explains how to restart a server whose address works only on its own computer. */
function renderUnreachableWarning() {
  const port = location.port || '8080'
  return h(
    'div',
    { class: 'class-warning', role: 'note' },
    h(
      'p',
      null,
      !site.persistent && renderMemoryProblem(),
      h('strong', null, `Phones cannot reach ${location.hostname}. `),
      'Restart “raftplay serve” with these flags, replacing IP with this computer’s network address. ',
      'Keep your files and your other flags, except --exec and --lab.',
    ),
    h('code', null, `--addr :${port} --host IP:${port}${site.persistent ? '' : ' --data ~/raftplay'}`),
    h('p', null, `Then open http://IP:${port} and create the class there.`),
  )
}

/**
 * Renders the QR code and its address as a tile of the dashboard, for students who join later.
 * @param {string} code
 */
export function renderInvitationTile(code) {
  const url = pageUrl(`c/${code}`)
  const isReachable = getAddressScope(location.hostname) !== 'machine'
  return h(
    'li',
    { class: 'invitation-tile', key: 'invitation' },
    qrCode(url),
    isReachable
      ? h('p', { class: 'muted', translate: 'no' }, withoutScheme(url))
      : h('p', { class: 'warn' }, `Phones cannot reach ${location.hostname}.`),
  )
}
