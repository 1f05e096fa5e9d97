import { Children, Fragment, type ReactNode } from 'react'
import { tParts } from '#core/i18n/translate.ts'
import { createElement } from './jsx-runtime.ts'

/** Values for a message's placeholders, and a function for each of its tags that renders the tag's content. */
type Values = Readonly<Record<string, ReactNode | ((content: ReactNode) => ReactNode)>>

/** Tags that every message may use. Each becomes the HTML element of the same name. */
const HTML_TAGS = Object.fromEntries(
  (['b', 'i', 'code', 'kbd'] as const).map((tag) => [
    tag,
    (content: ReactNode) => createElement(tag, null, content),
  ]),
)

/**
 * Translates a message that contains markup or elements, so that the sentence stays whole for translators:
 * `tRich('Open the <link>course</link>.', { link: (text) => <a href="#/learn">{text}</a> })`.
 */
export function tRich(message: string, values: Values = {}): ReactNode {
  // A tag's content is an array of parts. `Children.toArray` gives each the key that React requires in an array.
  const keyedEntries = Object.entries({ ...HTML_TAGS, ...values }).map(([name, value]) => [
    name,
    typeof value === 'function' ? (content: ReactNode[]) => value(Children.toArray(content)) : value,
  ])
  const parts = tParts<ReactNode>(message, Object.fromEntries(keyedEntries))
  return createElement(Fragment, null, ...parts)
}
