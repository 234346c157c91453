// The switch that collapses the sequence diagram to the key events of a violation, or expands it again.

import { Component, defineComponent, stateKeys } from '../components/component.js'
import { segmentedControl } from '../components/segmented-control.js'
import { getShownFinding, getShownKeyEvents } from '../app/diagnosis/violations.js'

class KeyEventsSwitch extends Component {
  static watchedKeys = stateKeys('violation', 'keyEvents')

  refresh() {
    this.toggleAttribute('collapsed', this.state.keyEvents !== null)
    super.refresh()
  }

  /** Renders the switch between a violation's key events and the whole run. */
  render() {
    const { store } = this.app
    const keyEvents = getShownKeyEvents(store)
    if (!keyEvents) return []

    // A finding of "raftplay check" calls its key events steps.
    const labels = getShownFinding(store)?.event
      ? { key: 'Steps', all: 'All events' }
      : { key: 'Key events', all: 'All steps' }
    return [
      segmentedControl('Events shown', labels, this.state.keyEvents ? 'key' : 'all', choice =>
        store.set({ keyEvents: choice === 'key' ? keyEvents : null }),
      ),
    ]
  }
}
defineComponent('rp-key-events-switch', KeyEventsSwitch)
