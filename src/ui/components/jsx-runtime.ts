// The JSX runtime of the whole page (`jsxImportSource`). It is React's, except that text never has siblings.
//
// A browser's page translator replaces text nodes. Where text has siblings, React holds on to its node, so it would
// update a node that is no longer shown, and throw on removing it (https://github.com/facebook/react/issues/11538).
// Text that is an element's only child is written through that element, whatever a translator has put there.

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

/** A custom element, because it is inline and no style sheet selects it. */
const TEXT_ELEMENT = 'plain-text' as ElementType
/**
 * Keeps a space between flex or grid items from becoming an item. Without `pre-line`, Chromium and Firefox can drop
 * such a space between words when one of the three is added later.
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
  hasSeveral: boolean,
): ReactElement => (hasSeveral ? jsxs : jsx)(type, props, key)

/** React's `createElement` with the same treatment of text. JSX also calls it where a `key` follows a spread. */
export function createElement(
  type: ElementType,
  props: (Attributes & Props) | null,
  ...children: ReactNode[]
): ReactElement {
  if (children.length === 0) return createReactElement(type, isolateText(type, props ?? {}))
  const { key, ...rest } = props ?? {}
  return jsxs(type, { ...rest, children }, key ?? undefined)
}

function isolateText(type: ElementType, props: Props): Props {
  const { children } = props
  // A fragment's children become siblings of whatever surrounds it.
  if (type === Fragment && isText(children)) return { children: wrapText(`${children}`, 0) }
  if (!Array.isArray(children) || !hasText(children)) return props
  const isAllText = type !== Fragment && children.every((child) => isText(child) || isEmpty(child))
  return { ...props, children: isAllText ? children.filter(isText).join('') : wrapTextRuns(children) }
}

/**
 * Wraps each run of text in one element. Every other child keeps its position, which is its identity to React.
 * Call it in a component that returns a list with text in it, because that list passes through no JSX.
 */
export function wrapTextRuns(children: readonly ReactNode[]): ReactNode[] {
  let run = ''
  return children.map((child, i) => {
    if (!isText(child)) return Array.isArray(child) && hasText(child) ? wrapTextRuns(child) : child
    run += child
    if (isText(children.find((next, j) => j > i && !isEmpty(next)))) return null
    const text = run
    run = ''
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
