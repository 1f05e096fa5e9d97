// Almost any word can be a server's label, so a line such as `Figure 7` or `nextIndex: 3 3 2` looks like a log. This
// file rejects such lines, because reading one as a log would change the size of the cluster, and with it every answer.

import { t } from '#core/i18n/translate.ts'
import { type BoardTextContext, fail } from './board-error.ts'
import type { BoardLine } from './board-line.ts'

/** The variables and RPC fields of Figures 2 and 13 that the board has no use for. */
const VARIABLE = /^(?:(?:next|match)_?index|(?:last_?)?applied|(?:last|prev)\w*(?:index|term)|snapshot)\b/i
const HEADING = /^(?:fig|figure|question|exercise|problem|example|case|scenario)\b/i
/** `S1-3`, `S1 S2`, `S1 and S2`, `S1 to S3` */
const SEVERAL_SERVERS = /^S\d(?:\s*-\s*S?\d|(?:\s+(?:and\s+|to\s+)?S\d)+)$/i
/** The start of a line such as `follower 1 1 2`. Captures the word and the first number. */
const NUMBERED_FOLLOWER = /^([ \t]*follower)[ \t]+(\d+)(?=[ \t]+\d)/gim

/**
 * Checks that each line is the log of exactly one server.
 * @throws BoardTextError for a heading, one of Raft's other variables, or a label that names several servers.
 * Also asks the user what is meant if the numbers after "follower" count up from line to line.
 */
export function rejectStrayLines(lines: readonly BoardLine[], { text }: BoardTextContext): void {
  for (const [s, { label, hasColon, entries, text: line }] of lines.entries()) {
    if (label === null) continue
    const isHeading = s === 0 && HEADING.test(label) && entries.length <= (hasColon ? 0 : 1)
    if (isHeading || VARIABLE.test(label))
      fail(t('“{line}” is not a server’s log. Remove this line.', { line: line.trim() }))
    if (SEVERAL_SERVERS.test(label))
      fail(t('“{label}” names several servers. Give each server a line of its own.', { label }))
  }
  const numbers = [...text.matchAll(NUMBERED_FOLLOWER)].map(([, , number]) => Number(number))
  const areConsecutive = numbers.every((number, i) => number - i === numbers[0])
  if (numbers.length > 1 && areConsecutive)
    fail(t('Is the number after “follower” part of the label, or the first entry?'), [
      { label: t('Part of the label'), text: text.replace(NUMBERED_FOLLOWER, '$1 $2:') },
      { label: t('The first entry'), text: text.replace(NUMBERED_FOLLOWER, '$1: $2') },
    ])
}
