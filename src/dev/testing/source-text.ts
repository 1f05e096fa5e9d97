// Gives tests the English of a message without quoting it, so that rewording the message does not break them.
// A message gets an ID from a comment in front of it: t(/* id: linkTooLong */ 'The link is too long.').
// A caption's claim ID also works, unless several sentences share it.

import { type MessageFormatElement, parse, TYPE } from '@formatjs/icu-messageformat-parser'
import { IntlMessageFormat } from 'intl-messageformat'
import type { MessageValues } from '#core/i18n/translate.ts'
import { extractMessagesWithId, type MessageUse } from '../i18n/extract.ts'

/** Values for some of a message's placeholders. A regular expression stands for any text that it matches. */
export type PatternValues = Readonly<Record<string, MessageValues[string] | RegExp>>

const usesById = new Map<string, readonly MessageUse[]>()

/**
 * Returns the message with this ID as the reader sees it, without tags or `**`.
 * @throws If the ID is not that of exactly one message, or if a value is missing.
 */
export function sourceText(id: string, values: MessageValues = {}): string {
  return format(parseMessage(sourceMessage(id), values), values)
}

/**
 * Returns a pattern that finds the message with this ID in a text. A placeholder without a value matches anything.
 * @throws If the ID is not that of exactly one message, or if a value has no placeholder.
 */
export const sourcePattern = (id: string, values: PatternValues = {}): RegExp =>
  messageToPattern(sourceMessage(id), values)

/** Returns the message with this ID as it is written, which is also its key in a catalog. */
export function sourceMessage(id: string): string {
  const uses = usesById.get(id) ?? extractMessagesWithId(id)
  usesById.set(id, uses)
  const [message, ...others] = new Set(uses.map((use) => use.message))
  if (message === undefined) throw new Error(`No message has the ID “${id}”.`)
  if (others.length > 0) throw new Error(`Several messages have the ID “${id}”. Give one its own ID comment.`)
  return message
}

/** Like `sourcePattern`, but for a message in ICU syntax. */
export function messageToPattern(message: string, values: PatternValues = {}): RegExp {
  // A view may set a leading name apart, so the space after an unknown one is optional.
  return new RegExp(
    toPatternSource(parseMessage(message, values), values).replace(/^(\.\* ?)+|(\.\*)+$/g, ''),
  )
}

/** Returns a pattern that finds any one of the texts. */
export const anyOf = (...texts: readonly (string | RegExp)[]): RegExp =>
  new RegExp(texts.map(toGroup).join('|'))

/** Returns a pattern that finds all of the texts in this order, with anything between them. */
export const inOrder = (...texts: readonly (string | RegExp)[]): RegExp =>
  new RegExp(texts.map(toGroup).join('[^]*'))

const escapeRegExp = (text: string): string => text.replace(/[.*+?^${}()|[\]\\]/g, '\\$&')

const toGroup = (text: string | RegExp): string =>
  typeof text === 'string' ? escapeRegExp(text) : `(?:${text.source})`

const format = (elements: MessageFormatElement[], values: MessageValues): string =>
  `${new IntlMessageFormat(elements, 'en').format(values)}`

/** Parses a message without its markup. Rejects a stray value, which would otherwise go unchecked. */
function parseMessage(message: string, values: PatternValues): MessageFormatElement[] {
  const stray = Object.keys(values).find((name) => !new RegExp(`\\{${name}[,}]`).test(message))
  if (stray !== undefined) throw new Error(`There is no {${stray}} in “${message}”.`)
  return parse(message.replace(/\*\*|<\/?\w+>/g, ''))
}

/** @param count The pattern for `#`, inside a plural. */
function toPatternSource(elements: MessageFormatElement[], values: PatternValues, count = '.*'): string {
  const toSource = (element: MessageFormatElement): string => {
    if (element.type === TYPE.literal) return escapeRegExp(element.value)
    if (element.type === TYPE.pound) return count
    const value = values[element.value]
    const isExact = value !== undefined && !(value instanceof RegExp)
    const inexact = value instanceof RegExp ? toGroup(value) : '.*'
    if (!('options' in element)) {
      return isExact ? escapeRegExp(format([element], { [element.value]: `${value}` })) : inexact
    }
    const { options } = element
    if (!isExact) {
      const branches = Object.values(options).map((option) => toPatternSource(option.value, values, inexact))
      return `(?:${branches.join('|')})`
    }
    const keys = element.type === TYPE.plural ? [`=${value}`, value === 1 ? 'one' : 'other'] : [`${value}`]
    const branch = [...keys, 'other'].map((key) => options[key]).find(Boolean)
    return toPatternSource(branch?.value ?? [], values, escapeRegExp(value.toLocaleString('en')))
  }
  return elements.map(toSource).join('')
}
