// The JSX runtime of the whole page (`jsxImportSource`). It is React's, except that text never has siblings.
//
// A browser's page translator replaces text nodes. Where text has siblings, React holds on to its node, so it would
// update a node that is no longer shown, and throw on removing it (https://github.com/facebook/react/issues/11538).
// Text that is an element's only child is safe: React updates it through the element, whatever a translator has put
// there. So this runtime joins children that are all text, and wraps any other text in an element of its own:
//
//   <p>Term {term}</p>          becomes   <p>{`Term ${term}`}</p>
//   <p>Term <b>{term}</b></p>   becomes   <p><plain-text>Term </plain-text><b>{term}</b></p>

import {
  type Attributes,
  createElement as createReactElement,
  type ElementType,
  Fragment,
  type Key,
  type ReactElement,
  type ReactNode,
} from 'react'
import * as runtime from 'react/jsx-runtime'

export { Fragment }

interface Props {
  readonly children?: ReactNode
}

/** The element that wraps text. A custom element is inline like a `span`, but no existing CSS selector matches it. */
const TEXT_ELEMENT = 'plain-text' as ElementType
/**
 * The style of a wrapper that holds only white space. `display: contents` keeps it from becoming a flex or grid item.
 * Without `pre-line`, Chromium and Firefox can drop such a space if it, or a word beside it, is added later.
 */
const SPACE_STYLE = { display: 'contents', whiteSpace: 'pre-line', textWrap: 'inherit' }

/** Creates an element with at most one child, which may be a list. */
export const jsx = (type: ElementType, props: Props, key?: Key): ReactElement =>
  runtime.jsx(type, isolateText(type, props), key)

/** Creates an element with several children. */
export function jsxs(type: ElementType, props: Props, key?: Key): ReactElement {
  const isolated = isolateText(type, props)
  return (Array.isArray(isolated.children) ? runtime.jsxs : runtime.jsx)(type, isolated, key)
}

/** What the development build calls instead of `jsx` and `jsxs`. */
export const jsxDEV = (
  type: ElementType,
  props: Props,
  key: Key | undefined,
  hasSeveralChildren: boolean,
): ReactElement => (hasSeveralChildren ? jsxs : jsx)(type, props, key)

/** React's `createElement` with the same treatment of text. JSX also calls it where a `key` follows a spread. */
export function createElement(
  type: ElementType,
  props: (Attributes & Props) | null,
  ...children: ReactNode[]
): ReactElement {
  if (children.length === 0) return createReactElement(type, isolateText(type, props ?? {}))
  const { key, ...otherProps } = props ?? {}
  return jsxs(type, { ...otherProps, children }, key ?? undefined)
}

/** Returns `props` with its children rearranged so that no text has siblings. */
function isolateText(type: ElementType, props: Props): Props {
  const { children } = props
  // Wrap a fragment's text even if it is the only child, because it becomes a sibling of whatever surrounds it.
  if (type === Fragment && isText(children)) return { children: wrapText(`${children}`, 0) }
  if (!Array.isArray(children) || !hasText(children)) return props
  const isAllText = type !== Fragment && children.every((child) => isText(child) || isEmpty(child))
  return { ...props, children: isAllText ? children.filter(isText).join('') : wrapTextRuns(children) }
}

/**
 * Wraps each sequence of adjacent texts in one element: `['a', 'b', <br />]` becomes `[null, wrapped 'ab', <br />]`.
 * The `null`s keep the other children at their indexes, by which React identifies them.
 * Call it in a component that returns a list with text in it, because that list passes through no JSX.
 */
export function wrapTextRuns(children: readonly ReactNode[]): ReactNode[] {
  let pendingText = ''
  return children.map((child, i) => {
    if (!isText(child)) return Array.isArray(child) && hasText(child) ? wrapTextRuns(child) : child
    pendingText += child
    // If the next child that renders anything is text too, it takes this text along.
    if (isText(children.find((next, j) => j > i && !isEmpty(next)))) return null
    const text = pendingText
    pendingText = ''
    return wrapText(text, i)
  })
}

const wrapText = (text: string, position: number): ReactElement =>
  runtime.jsx(
    TEXT_ELEMENT,
    { children: text, style: text.trim() === '' ? SPACE_STYLE : undefined },
    `text ${position}`,
  )

const isText = (node: ReactNode): node is string | number =>
  (typeof node === 'string' && node !== '') || typeof node === 'number'
const isEmpty = (node: ReactNode): boolean => node == null || node === '' || typeof node === 'boolean'
const hasText = (node: ReactNode): boolean => (Array.isArray(node) ? node.some(hasText) : isText(node))
