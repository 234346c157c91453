// Tracks the class that this page has joined, and defines the base class for components that depend on it.

import { Component } from '../components/component.js'

/** @import { Classroom } from './classroom.js' */

/** @type {Classroom|null} */
let activeClassroom = null

/**
 * Sets the class that this page is in, or null after leaving it.
 * @param {Classroom|null} classroom
 */
export function setCurrentClassroom(classroom) {
  activeClassroom = classroom
}

/** @returns {Classroom|null} */
export const currentClassroom = () => activeClassroom

/**
 * ClassComponent is a component that redraws when its watched store fields change or when the class state changes.
 */
export class ClassComponent extends Component {
  /** @type {() => void} */
  #unsubscribe = () => {}

  /**
   * The current class. Throws if the page is not in a class.
   * @returns {Classroom}
   */
  get classroom() {
    if (!activeClassroom) throw new Error('the page is not in a class')
    return activeClassroom
  }

  connectedCallback() {
    super.connectedCallback()
    this.subscribeToClass()
  }

  /** Subscribes to the current class, replacing any earlier subscription. */
  subscribeToClass() {
    this.#unsubscribe()
    this.#unsubscribe = activeClassroom?.subscribe(() => this.refresh()) ?? (() => {})
  }

  /**
   * Redraws the component if it is still in the document. It may have been removed by an earlier listener if the user
   * just left the class.
   */
  refresh() {
    if (this.isConnected) super.refresh()
  }

  disconnectedCallback() {
    super.disconnectedCallback()
    this.#unsubscribe()
  }
}
