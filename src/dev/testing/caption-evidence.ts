// Compares a presented caption with the picture beside it. Both are read from the page, as the audience reads them, so
// nothing here depends on how a slide chooses its panes.

import { readFileSync } from 'node:fs'
import type { Frame } from '#engine/protocol/protocol.ts'

const STYLE_SHEETS = ['src/ui/lesson/layout/lesson-layout.css', 'src/ui/lesson/slide/slide.css']

/** Returns a selector for all that a slide's styles hide on any screen. jsdom does not apply them. */
function readHidingSelector(): string {
  const sheet = new CSSStyleSheet()
  sheet.replaceSync(STYLE_SHEETS.map((path) => readFileSync(path, 'utf8')).join(''))
  return [...sheet.cssRules]
    .filter((rule) => rule instanceof CSSStyleRule)
    .filter(({ style }) => style.visibility === 'hidden' || style.display === 'none')
    .map(({ selectorText }) => selectorText)
    .join()
}

let hidingSelector: string | undefined

/** Returns a function that lists the visible elements of the picture, as it is now, that match a selector. */
export function readPicture(): (selector: string) => Element[] {
  hidingSelector ??= readHidingSelector()
  const hidden = [...document.querySelectorAll(hidingSelector)]
  const picture = document.querySelector('.slide-picture')
  return (selector) =>
    [...(picture?.querySelectorAll(selector) ?? [])].filter(
      (part) => !hidden.some((box) => box.contains(part)),
    )
}

/** Returns the caption that has replaced the slide's text, or an empty string. */
export function readCaption(): string {
  const detail = document.querySelector('.slide-replacement .live-caption-text')?.textContent
  return detail === undefined ? '' : `${document.querySelector('.slide-heading')?.textContent}${detail}`
}

const ABOUT_LOGS =
  /\b(entr(y|ies)|logs?|cop(y|ies)|index|(un)?commit\w*|snapshots?|stored|appl(y|ies|ied))\b|←/i
const COUNT_OF_COPIES =
  /\b(\d) of \d (?:servers |voters )?(?:confirmed|ha(?:ve|s)|stored?) (?:it|entry|the entry)/

/** Lists what a caption names or counts, but the picture does not show. `frame` tells which things exist by now. */
export function* findUnseen(caption: string, { servers }: Frame): Generator<string> {
  const see = readPicture()
  const says = (pattern: RegExp) => pattern.test(caption)
  const running = servers.filter(({ state }) => state !== 'down')

  for (const [name, id] of caption.matchAll(/\bS(\d)\b/g))
    if (Number(id) <= servers.length && see(`.ring-svg [data-server-id="${id}"]`).length === 0) yield name
  if (says(/\bterms?\b/i) && see('.server:not(.down) .server-term').length < running.length) yield 'terms'
  const hasTimer = running.some(
    ({ role, state, electionDue }) => role !== 'leader' && state === 'up' && electionDue < Infinity,
  )
  if (says(/\btim(er|eout|es out|ed out|ing out)/i) && hasTimer && see('.server-timer').length === 0)
    yield 'timers'
  const hasLeader = running.some(({ role }) => role === 'leader')
  if (says(/\blead(s|er)\b/i) && hasLeader && see('.server-crown').length === 0) yield 'the crown'
  if (says(/\b(vot(e|es|ed)|election)\b/i) && see('.server-role').length < servers.length) yield 'votes'
  if (says(/\b(messages?|heartbeats?|requests?|repl(y|ies))\b/i) && see('.ring-messages').length === 0)
    yield 'messages'
  if (says(/\bC\d (sends|asks|retries|is waiting)/) && see('.ring-svg .client').length === 0)
    yield 'the client'

  const hasEntries = servers.some(({ lastIndex }) => lastIndex > 0)
  if (!says(ABOUT_LOGS) && !says(COUNT_OF_COPIES)) return
  // While all logs are empty, “its log stays on disk” leaves nothing to show, but a command does.
  if (see('.logs-row').length < servers.length && (hasEntries || says(/←/))) return yield 'the logs'
  const listCopies = (index: number) => see(`.logs-cell[data-index="${index}"]`)
  const named = [...caption.matchAll(/\b(?:entry|index) (\d+)/gi)].map(([, index]) => Number(index))
  for (const index of named) {
    const holders = servers.filter(
      ({ lastIndex, snapshot }) => index <= lastIndex && index > (snapshot?.lastCompactedIndex ?? 0),
    )
    if (listCopies(index).length < holders.length) yield `a copy of entry ${index}`
  }
  const count = Number(caption.match(COUNT_OF_COPIES)?.[1] ?? 0)
  if (see('.logs-row:has(.logs-cell)').length < count) yield `${count} copies`
  const hasCommit = running.some(
    ({ commitIndex, snapshot }) => commitIndex > (snapshot?.lastCompactedIndex ?? 0),
  )
  if (says(/\bis committed/) && hasCommit && see('.logs-cell .scene-entry.committed').length === 0)
    yield 'commit marks'
  const snapshotCount = servers.filter(({ snapshot }) => snapshot !== null).length
  if (says(/\bsnapshot/i) && see('.logs-row [aria-label*="snapshot of"]').length < snapshotCount)
    yield 'a snapshot'
}
