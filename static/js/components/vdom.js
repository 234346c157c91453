// A minimal virtual DOM. Patching reuses existing elements, which preserves their focus, scroll position and
// selection.
//
// A browser's translator replaces, edits, merges and reorders the nodes of a sentence. Patching therefore compares the
// new children with a record of the previous ones, not with the DOM. It leaves an unchanged sentence alone, and it
// restores a changed sentence as a whole, which the browser then translates again.

import { isLiteral } from '../model/text/literals.js'

/** @typedef {Record<string, unknown>} Props */
/** @typedef {{tag: string, props: Props, children: Child[], key: string|number|undefined}} VNode */
/** @typedef {VNode|string|number|boolean|null|undefined|Child[]} Child */

const SVG_NAMESPACE = 'http://www.w3.org/2000/svg'
const TEXT_NODE = 3

/**
 * Maps each DOM element to the virtual node that it was last rendered from.
 * @type {WeakMap<Node, VNode>}
 */
const renderedNodes = new WeakMap()

/**
 * Maps each patched element to its children and to the DOM nodes that were rendered from them.
 * @type {WeakMap<Element, {children: (VNode|string)[], nodes: ChildNode[]}>}
 */
const renderedChildren = new WeakMap()

const CODE_TAGS = new Set(['code', 'kbd', 'pre'])

/**
 * Creates a virtual node. In `props`, `on…` keys are event handlers, `.name` sets a DOM property, `style` is a
 * record of CSS properties, and `key` identifies the node within a list. All other keys are attributes, which are
 * omitted when false, null or undefined. Patching skips a node that is the same object as in the previous render.
 * The handler `onpatch` receives the element whenever it is rendered.
 * Code, and an element that contains only a literal such as "N-1", get translate="no".
 * @param {string} tag
 * @param {Props|null} [props]
 * @param {...Child} children
 * @returns {VNode}
 */
export function h(tag, props, ...children) {
  const { key, ...rest } = props ?? {}
  if (tag === 'button') rest.type ??= 'button' // Submit buttons must set their type explicitly.
  if (CODE_TAGS.has(tag) || isLiteral(children)) rest.translate ??= 'no'
  return { tag, props: rest, children, key: /** @type {string|number|undefined} */ (key) }
}

/**
 * Updates the DOM children of `parent` to match `children`.
 * @param {Element} parent
 * @param {Child[]} children
 */
export function patch(parent, children) {
  const newChildren = flattenChildren(children, [])
  const last = renderedChildren.get(parent)

  // If the texts and the elements' tags and keys are unchanged, no node moves, so a translation stays intact.
  /** @type {(child: VNode|string, i: number) => boolean} */
  const isInPlace = (child, i) => {
    const old = last?.children[i]
    if (typeof child === 'string' || typeof old !== 'object') return child === old
    return child.tag === old.tag && child.key === old.key && parent.contains(last?.nodes[i] ?? null)
  }
  if (last?.children.length === newChildren.length && newChildren.every(isInPlace)) {
    last.children = newChildren
    newChildren.forEach((child, i) => {
      if (typeof child !== 'string') patchNode(last.nodes[i], child, parent)
    })
    return
  }

  const isTranslated = last && (isAltered(parent) || [...parent.children].some(isAltered))
  if (isTranslated) restoreSentence(parent)

  renderedChildren.delete(parent) // A descendant that restores its sentence must not undo the changes in progress.
  const nodes = reconcile(parent, newChildren)
  renderedChildren.set(parent, { children: newChildren, nodes })
}

/**
 * Reports whether the child nodes of `element` have changed since it was patched.
 * @param {Element} element
 */
function isAltered(element) {
  const last = renderedChildren.get(element)
  if (!last) return false
  let node = element.firstChild
  for (const [i, child] of last.children.entries()) {
    if (node !== last.nodes[i] || (typeof child === 'string' && node.nodeValue !== child)) return true
    node = node.nextSibling
  }
  return node !== null
}

/** @param {Element} element */
const isInline = element => getComputedStyle(element).display === 'inline'

/**
 * Undoes the translation of the block of text that contains `element`. A translator moves words between the inline
 * elements of a block, so no smaller part can be restored by itself.
 * @param {Element} element
 */
function restoreSentence(element) {
  const focused = document.activeElement
  while (element.parentElement && isInline(element)) element = element.parentElement
  restoreChildren(element)
  if (focused instanceof HTMLElement && focused !== document.activeElement) focused.focus({ preventScroll: true })
}

/**
 * Restores the rendered children of `element` and of its inline descendants.
 * @param {Element} element
 */
function restoreChildren(element) {
  const last = renderedChildren.get(element)
  if (last && isAltered(element)) {
    // The text nodes are new, because a translator that is turned off writes the old text back to
    // the nodes that it knows.
    last.nodes = last.children.map((child, i) => (typeof child === 'string' ? new Text(child) : last.nodes[i]))

    for (const node of [...element.childNodes]) {
      if (!last.nodes.includes(node)) node.remove()
    }
    for (const [i, node] of last.nodes.entries()) {
      const occupant = element.childNodes[i] ?? null
      if (node !== occupant) element.insertBefore(node, occupant)
    }
  }

  for (const child of element.children) {
    if (isInline(child)) restoreChildren(child)
  }
}

/** @param {VNode|string} child */
const keyOf = child => (typeof child === 'object' ? child.key : undefined)

/**
 * Removes the child nodes of `parent` that no new child can reuse, and returns the others.
 * @param {Element} parent
 * @param {(VNode|string)[]} newChildren
 */
function removeSurplusNodes(parent, newChildren) {
  /** @type {Map<string|number, Node>} */
  const keyed = new Map()
  /** @type {Node[]} */
  const unkeyed = []
  const newKeys = new Set(newChildren.map(keyOf))
  for (const node of [...parent.childNodes]) {
    const key = renderedNodes.get(node)?.key
    if (key === undefined) unkeyed.push(node)
    else if (newKeys.has(key)) keyed.set(key, node)
    else node.remove()
  }

  const unkeyedCount = newChildren.filter(child => keyOf(child) === undefined).length
  for (const node of unkeyed.splice(unkeyedCount)) node.parentNode?.removeChild(node)
  return { keyed, unkeyed }
}

/**
 * Creates, moves, updates and removes the child nodes of `parent`. A child with a key reuses the node that had that
 * key, and the other children reuse the unkeyed nodes in order.
 * @param {Element} parent
 * @param {(VNode|string)[]} newChildren
 * @returns {ChildNode[]} the node of each child
 */
function reconcile(parent, newChildren) {
  // Removing the surplus nodes first keeps the nodes after them in place. A node that is moved loses the focus.
  const { keyed, unkeyed } = removeSurplusNodes(parent, newChildren)

  let nextUnkeyed = 0
  /** @type {ChildNode|null} */
  let insertionPoint = parent.firstChild
  return newChildren.map(child => {
    const key = keyOf(child)
    let old
    if (key === undefined) {
      old = unkeyed[nextUnkeyed]
      nextUnkeyed++
    } else {
      old = keyed.get(key)
      keyed.delete(key)
    }

    const node = /** @type {ChildNode} */ (patchNode(old, child, parent))
    if (node === old && canStay(node, insertionPoint)) {
      insertionPoint = node.nextSibling
    } else {
      // The old node is about to be removed, so it cannot remain the insertion point.
      if (old === insertionPoint && insertionPoint) insertionPoint = insertionPoint.nextSibling
      parent.insertBefore(node, insertionPoint)
    }
    if (old && old !== node) old.parentNode?.removeChild(old)
    return node
  })
}

/**
 * Reports whether `node` keeps its place, so that the siblings from `insertionPoint` up to it are moved or removed
 * instead. Moving an element resets its focus and scroll position, so the focused element never moves, and a keyed
 * element does not move for the sake of unkeyed ones.
 * @param {ChildNode} node
 * @param {ChildNode|null} insertionPoint
 */
function canStay(node, insertionPoint) {
  const hasFocus = (/** @type {Node} */ node) => node.contains(document.activeElement)
  const isKeyed = (/** @type {Node} */ node) => renderedNodes.get(node)?.key !== undefined
  if (node === insertionPoint || hasFocus(node)) return true

  if (!isKeyed(node)) return false

  let sibling = insertionPoint
  while (sibling && !isKeyed(sibling) && !hasFocus(sibling)) sibling = sibling.nextSibling
  return sibling === node
}

/**
 * Appends the children to `out` and returns it. Nested arrays are flattened, and values that render nothing are
 * skipped.
 * @param {Child[]} children
 * @param {(VNode|string)[]} out
 * @returns {(VNode|string)[]}
 */
function flattenChildren(children, out) {
  for (const child of children) {
    if (child === null || child === undefined) continue
    if (typeof child === 'boolean' || child === '') continue
    if (Array.isArray(child)) flattenChildren(child, out)
    else if (typeof child === 'object') out.push(child)
    else out.push(String(child))
  }
  return out
}

/**
 * Updates `old` to match `child` and returns it. If it cannot be reused, it returns a new node for the caller to
 * insert.
 * @param {Node|undefined} old
 * @param {VNode|string} child
 * @param {Element} parent
 * @returns {Node}
 */
function patchNode(old, child, parent) {
  if (typeof child === 'string') {
    if (old?.nodeType !== TEXT_NODE) return document.createTextNode(child)
    if (old.nodeValue !== child) old.nodeValue = child
    return old
  }

  const before = old && renderedNodes.get(old)
  if (old && before === child) return old // The same virtual node needs no update.

  const canReuse = before && before.tag === child.tag && before.key === child.key
  const element = canReuse ? /** @type {HTMLElement} */ (old) : createElement(child.tag, parent)
  renderedNodes.set(element, child)

  const { onpatch } = child.props
  if (typeof onpatch === 'function') onpatch(element)

  // A <select> needs its options before its value can be set. Custom elements render their own children.
  const isSelect = child.tag === 'select'
  const isCustom = child.tag.includes('-')
  if (isSelect) patch(element, child.children)
  patchProps(element, child.props, canReuse ? before.props : {})
  if (!isSelect && !isCustom) patch(element, child.children)
  return element
}

/**
 * @param {HTMLElement} element
 * @param {Props} current
 * @param {Props} previous
 */
function patchProps(element, current, previous) {
  for (const name in previous) {
    if (!(name in current)) setProp(element, name, undefined, previous[name])
  }
  for (const name in current) setProp(element, name, current[name], previous[name])
}

/**
 * @param {string} tag
 * @param {Element} parent
 * @returns {HTMLElement}
 */
function createElement(tag, parent) {
  const insideSvg = parent.namespaceURI === SVG_NAMESPACE && parent.localName !== 'foreignObject'
  if (tag === 'svg' || insideSvg) return /** @type {any} */ (document.createElementNS(SVG_NAMESPACE, tag))
  return document.createElement(tag)
}

/**
 * Applies one prop, which is a DOM property (`.name`), an event handler (`on…`), the style or an attribute.
 * @param {any} element
 * @param {string} name
 * @param {unknown} value
 * @param {unknown} previous
 */
function setProp(element, name, value, previous) {
  if (name[0] === '.') {
    const property = name.slice(1)
    if (element[property] !== value) element[property] = value
  } else if (name.startsWith('on')) {
    element[name] = value ?? null
  } else if (name === 'style') {
    patchStyle(element, /** @type {any} */ (value ?? {}), /** @type {any} */ (previous ?? {}))
  } else if (value === previous) {
    return
  } else if (value === false || value === null || value === undefined) {
    element.removeAttribute(name)
  } else {
    element.setAttribute(name, value === true ? '' : String(value))
  }
}

/**
 * @param {HTMLElement} element
 * @param {Record<string, string>} current
 * @param {Record<string, string>} previous
 */
function patchStyle(element, current, previous) {
  for (const name in previous) if (!(name in current)) element.style.removeProperty(name)
  for (const name in current) if (current[name] !== previous[name]) element.style.setProperty(name, current[name])
}
