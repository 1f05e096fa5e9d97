// Page translators replace, merge and reorder text nodes. React keeps the originals, so it would write to nodes that
// are no longer shown, and throw when it removes one (https://github.com/facebook/react/issues/11538).
// This module records each element's children as they were before translation, and puts them back just before React
// changes one of them. The translator then sees new text and translates it again.

/** An element's content before the browser's page translator changed it. */
interface Original {
  readonly children: Node[]
  /** The original text of each text node that the browser's page translator rewrote. */
  readonly texts: Map<CharacterData, string>
}

const originals = new WeakMap<Node, Original>()
const originalParents = new WeakMap<Node, Node>()
/** The nodes that React itself moved or removed since `recordOriginals` last ran. */
let movedByPage = new WeakSet<Node>()
/** Whether the browser's page translator is changing the DOM, as detected by the `<font>` tags it inserts. */
let isTranslating = false
let observer: MutationObserver | undefined

/**
 * Patches DOM methods so that React keeps working when the browser translates the page. Call once, before
 * rendering.
 */
export function supportPageTranslation(): void {
  observer = new MutationObserver(recordOriginals)
  observer.observe(document.body, { subtree: true, childList: true, characterDataOldValue: true })

  const { appendChild, insertBefore, removeChild } = Node.prototype
  Object.assign(Node.prototype, {
    appendChild(this: Node, child: Node) {
      beforeChildChange(this, child)
      return appendChild.call(this, child)
    },
    insertBefore(this: Node, child: Node, next: Node | null) {
      if (next && next.parentNode !== this) flushRecords()
      beforeChildChange(this, child)
      return insertBefore.call(this, child, next)
    },
    removeChild(this: Node, child: Node) {
      if (child.parentNode !== this) flushRecords()
      beforeChildChange(this, child)
      return removeChild.call(this, child)
    },
  })
  for (const property of ['nodeValue', 'textContent']) {
    const write = Object.getOwnPropertyDescriptor(Node.prototype, property)?.set
    Object.defineProperty(Node.prototype, property, {
      set(this: Node, value: string | null) {
        if (this instanceof Text && this.parentNode === null) flushRecords()
        if (!isTranslating) restoreAround(this)
        write?.call(this, value)
      },
    })
  }
}

/** Whether React keeps a reference to `node`. False for a text node that is an element's only child. */
const isReactNode = (node: Node): boolean => Object.keys(node).some((key) => key.startsWith('__reactFiber$'))

function beforeChildChange(parent: Node, child: Node): void {
  if (child.nodeName === 'FONT' && document.body.contains(parent)) isTranslating = true
  if (isTranslating || parent.nodeName === 'FONT' || !isReactNode(child)) return
  restoreAround(parent)
  if (child.parentNode !== null) movedByPage.add(child)
}

function flushRecords(): void {
  recordOriginals(observer?.takeRecords() ?? [])
}

/** Reconstructs and saves what each translated element contained before the browser translated it. */
function recordOriginals(records: readonly MutationRecord[]): void {
  const found = new Map<Node, Original>()
  for (const { target, removedNodes } of records)
    for (const node of removedNodes) {
      const isForeign = node instanceof Text && (isTranslating || !movedByPage.has(node)) && isReactNode(node)
      if (isForeign && target.nodeName !== 'FONT' && !originals.has(target))
        found.set(target, { children: [...target.childNodes], texts: new Map() })
    }
  movedByPage = new WeakSet()
  isTranslating = false
  if (found.size === 0) return

  const newestFirst = records.toReversed()
  for (const { target, previousSibling, addedNodes, removedNodes } of newestFirst) {
    const children = found.get(target)?.children
    if (children === undefined) continue
    const start = previousSibling === null ? 0 : children.indexOf(previousSibling) + 1
    children.splice(start, addedNodes.length, ...removedNodes)
  }
  for (const [parent, original] of found) {
    originals.set(parent, original)
    for (const child of original.children) originalParents.set(child, parent)
  }
  for (const { target, oldValue } of newestFirst) {
    const parent = originalParents.get(target)
    if (parent && target instanceof Text && oldValue !== null) found.get(parent)?.texts.set(target, oldValue)
  }
}

/**
 * Undoes the browser's page translation of `node`. For a text node, or a node that the translator removed, it
 * also restores the parent element.
 */
function restoreAround(node: Node): void {
  restoreChildren(node)
  if (node.isConnected && !(node instanceof Text)) return
  const parent = originalParents.get(node) ?? node.parentNode
  if (parent !== null) restoreAround(parent)
}

function restoreChildren(parent: Node): void {
  const original = originals.get(parent)
  if (original === undefined || !(parent instanceof Element)) return
  flushRecords()
  originals.delete(parent)
  const { children, texts } = original
  for (const [node, text] of texts) node.data = text
  for (const child of [...parent.childNodes]) if (!children.includes(child)) child.remove()
  // Children that are already in place are not moved, so that they keep the focus.
  for (const [i, child] of children.entries()) {
    originalParents.delete(child)
    const current = parent.childNodes[i]
    if (current === undefined) parent.append(child)
    else if (current !== child) current.before(child)
  }
  // Discard the mutations made above, so that they are not mistaken for a translator's.
  observer?.takeRecords()
}
