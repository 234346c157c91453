// The top bar in a class. Students see their name and whether they are following the teacher; the teacher sees the
// tabs, the class code and class-wide controls.

import { pageUrl, withoutScheme } from '../app/sharing/share-urls.js'
import { openDialog } from '../components/lazy.js'
import { defineComponent, stateKeys } from '../components/component.js'
import { icon } from '../components/icons.js'
import { renderTabList } from '../components/tab-list.js'
import { h } from '../components/vdom.js'
import { renderBadge, describeBadge } from './badge.js'
import { renderMenuButton } from './class-menus.js'
import { formatClassCode } from './class-code.js'
import { ClassComponent, currentClassroom } from './class-component.js'
import { renderLinkReminder } from './teacher-link.js'

/** @import { CurrentStudent } from '../net/classes.js' */

const TABS = { live: 'Live', assignments: 'Assignments', gradebook: 'Gradebook' }

/** Renders the product's name, with the page's icon as its logo. */
function renderBrand() {
  const logo = /** @type {HTMLLinkElement} */ (document.querySelector('link[rel="icon"]')).href
  return h(
    'h1',
    { class: 'brand', key: 'brand' },
    h('img', { src: logo, alt: '', width: 24, height: 24 }),
    h('span', { class: 'brand-name' }, 'Raftplay'),
  )
}

class ClassBar extends ClassComponent {
  static watchedKeys = stateKeys('page', 'breakpoint', 'cursor', 'branch', 'connection', 'revision', 'sessionScreen')

  refresh() {
    super.refresh()
    const title = currentClassroom()?.frame?.title
    if (title) document.title = `${title} · Raftplay`
  }

  render() {
    const { frame, isTeacher, projector, connection } = this.classroom
    if (projector) return this.#renderProjectorBar()

    const title = h('p', { class: 'run-title', key: 'title' }, frame?.title)
    const brand = renderBrand()
    const hasNoAccess = connection === 'ended' || frame?.self?.ownRequest
    if (hasNoAccess) return [brand, title]
    if (isTeacher) {
      return [
        h('div', { class: 'class-bar-start' }, brand, h('span', { class: 'separator' }), title),
        renderTabList('Class', TABS, this.classroom.tab, tab => this.classroom.selectTab(tab)),
        h('div', { class: 'class-bar-end' }, this.#renderTeacherControls()),
      ]
    }

    const isAdmitted = frame?.self?.waiting === false
    return [
      frame?.self ? this.#renderIdentity(frame.self) : brand,
      title,
      h('span', { class: 'grow' }),
      this.#renderFollowStatus(),
      isAdmitted &&
        h('button', { class: 'btn', key: 'work', onclick: () => openDialog('rp-my-work-dialog') }, 'My work'),
      renderMenuButton(this.classroom),
    ]
  }

  /** Renders the bar of a projector window, which tells the room how to join. */
  #renderProjectorBar() {
    const { frame, code } = this.classroom
    return [
      h('h1', { class: 'grow' }, frame?.title),
      h('span', { class: 'muted' }, `Join at ${withoutScheme(pageUrl('c'))}`),
      h('strong', { class: 'class-code', translate: 'no' }, formatClassCode(code)),
      h('span', { class: 'chip' }, `${frame?.online ?? 0} online`),
    ]
  }

  /** @param {CurrentStudent} me */
  #renderIdentity(me) {
    return h(
      'h1',
      { class: 'class-student-name', key: 'me', tabindex: -1 },
      renderBadge(me),
      h('span', null, me.name),
      h('span', { class: 'visually-hidden' }, `, ${describeBadge(me)}`),
    )
  }

  /** Renders the indicator that shows whether the student is following the teacher's view. */
  #renderFollowStatus() {
    const { teacherView, connection } = this.classroom
    if (this.state.page !== 'session') return null
    if (connection !== 'open') {
      return h('span', { class: 'warn', key: 'lost', role: 'status' }, this.classroom.offlineStatus)
    }

    const isRunClosed = this.state.connection === 'ended'
    const isFollowing = teacherView.following && this.state.sessionScreen === 'follower' && !isRunClosed
    if (!isFollowing) {
      const follow = () => this.classroom.followTeacher()
      return h('button', { class: 'btn', key: 'back', onclick: follow }, 'Follow the teacher')
    }

    const owner = teacherView.state?.owner
    const followingLabel = h('span', null, 'Following', h('span', { class: 'class-status-detail' }, ' the teacher'))
    return h('span', { class: 'class-status', key: 'live' }, owner ? `Watching ${owner}’s run` : followingLabel)
  }

  /** Renders the right end of the teacher's bar. A phone has no link to the projector. */
  #renderTeacherControls() {
    const { classroom } = this
    const { frame, code } = classroom
    if (!frame) return null

    const codeButton = h(
      'button',
      {
        key: 'code',
        class: 'btn class-code',
        translate: 'no',
        title: 'Show the class code',
        onclick: () => openDialog('rp-class-code-dialog'),
      },
      h('span', { class: 'visually-hidden' }, 'Class code '),
      formatClassCode(code),
    )
    const projectorLink = h(
      'a',
      { class: 'btn ghost', key: 'projector', href: `#/class/${code}?projector`, target: '_blank', rel: 'noopener' },
      icon('present'),
      'Projector',
    )

    const isPhone = this.state.breakpoint === 'phone'
    return [renderLinkReminder(frame, isPhone), codeButton, !isPhone && projectorLink, renderMenuButton(classroom)]
  }
}
defineComponent('rp-class-bar', ClassBar)
