// A language in which each message that has an ID is printed as that ID and its values: ⟦canWin¦winners=S2⟧.
// A test that decides what to check by what a text says reads this, so that rewording cannot turn a check off.

import { readFileSync } from 'node:fs'
import { activateCatalog } from '#core/i18n/translate.ts'
import { listPlaceholders } from '../i18n/catalog.ts'
import { extractMessages, type MessageUse } from '../i18n/extract.ts'

/**
 * Activates the language for the messages of some files, given relative to `src`. Call it in `vi.hoisted`, because
 * modules translate their constants when they load. A message has one translation, so its first ID stands for it.
 */
export function activateIdCatalog(files: readonly string[]): void {
  const uses = files.flatMap(listMessagesInFile).filter(({ id }) => id !== null)
  const entries = uses.toReversed().map(({ key, id, message }) => {
    const values = (listPlaceholders(message) ?? []).map((name) => `¦${name}={${name}}`)
    return [key, `⟦${id}${values.join('')}⟧`]
  })
  activateCatalog({ locale: 'en', messages: Object.fromEntries(entries) })
}

/** Lists the messages of a file, given relative to `src`. */
export const listMessagesInFile = (file: string): MessageUse[] =>
  extractMessages(file, readFileSync(`src/${file}`, 'utf8'))

/** A message that a text contains. A value is text, which may contain messages of its own. */
export interface PrintedMessage {
  readonly id: string
  readonly values: Readonly<Record<string, string>>
}

/** Lists the messages in a text of that language. One that is within another comes before it. */
export function listPrintedMessages(text: string): PrintedMessage[] {
  const messages: PrintedMessage[] = []
  // For each message that has begun, the positions of its opening bracket and its separators.
  const open: number[][] = []
  for (const { 0: mark, index } of text.matchAll(/[⟦¦⟧]/g)) {
    if (mark === '⟦') open.push([])
    open.at(-1)?.push(index)
    if (mark !== '⟧') continue
    const marks = open.pop() ?? []
    const [id = '', ...fields] = marks.slice(1).map((end, i) => text.slice((marks[i] ?? 0) + 1, end))
    messages.push({ id, values: Object.fromEntries(fields.map((field) => field.split(/=(.*)/s, 2))) })
  }
  return messages
}
