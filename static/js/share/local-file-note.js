// The warning in the share dialogs of a single-file site that was opened from disk.

import { h } from '../components/vdom.js'
import { sharesLocalFile } from '../app/sharing/share-urls.js'

/** Renders a warning if links point to a file on this computer, and otherwise nothing. */
export const renderLocalFileNote = () =>
  sharesLocalFile() &&
  h(
    'p',
    { class: 'rp-share-note warn', key: 'local-file' },
    'This link points to a file on your computer, so it opens only here. To open it elsewhere, replace the part before the # with the address of any Raftplay site, server or file.',
  )
