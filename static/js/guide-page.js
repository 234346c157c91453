// The script of the guides' pages, which package guides renders. The pages also work without it. It runs before the
// body is parsed, so that a page never flashes in the wrong theme.

import { DARK_MEDIA, loadTheme } from './app/settings/prefs.js'

/** Makes the style sheet and the images follow the theme that the reader has chosen in Raftplay. */
function followTheme() {
  for (const element of document.querySelectorAll(`[media="${DARK_MEDIA.auto}"]`)) {
    element.setAttribute('media', DARK_MEDIA[loadTheme()])
  }
}

/** Opens the table of contents if it is beside the text. */
function openContents() {
  const list = document.querySelector('.contents details')
  if (list && getComputedStyle(list).position === 'sticky') list.setAttribute('open', '')
}

/** Scrolls the menu to the current page. */
function revealCurrentPage() {
  const menu = document.querySelector('.menu')
  const link = menu?.querySelector('[aria-current]')
  if (!menu || !(link instanceof HTMLElement)) return
  const isHidden = link.offsetTop + link.offsetHeight > menu.clientHeight
  if (isHidden) menu.scrollTop = link.offsetTop - menu.clientHeight / 2
}

followTheme()
document.addEventListener('DOMContentLoaded', () => {
  followTheme()
  openContents()
  revealCurrentPage()
})
