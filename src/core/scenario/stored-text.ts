// Built-in scenarios and experiments store their text in English, marked with `msg`. Their links and files are
// therefore the same in every language, and can be recognized by name. These functions translate that text when it is
// shown. Text that a user wrote passes through, unless all of it happens to match a message.

import { joinSentences } from '../i18n/join.ts'
import { t } from '../i18n/translate.ts'

/** Returns the stored name of a scenario, site, experiment or series in the active language. */
export const translateStoredName = (name: string): string => t(name)

/** Builds the stored text of a step from two messages, of which the second is shown in bold. */
export const withBoldEnding = (text: string, ending: string): string => `${text} **${ending}**`

/** Returns the stored text of a tour step in the active language. */
export function translateStepText(text: string): string {
  const [, start, ending] = /^(.+) \*\*([^*]+)\*\*$/.exec(text) ?? []
  if (start === undefined || ending === undefined || t(start) === start) return t(text)
  return joinSentences(t(start), `**${t(ending)}**`)
}
