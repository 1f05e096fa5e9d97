import { MOST_SERVERS, type Term } from '../base/ids.ts'
import type { InitialServer, ScriptItem } from '../simulation/script.ts'
import { Unreadable } from './bytes.ts'
import { command, count, intervention, longMessage, message, moment, server } from './intervention.ts'
import { type Fields, list, orNull, type Part, record, text, union, whole, wholeOrNull } from './part.ts'
import {
  ENGINE,
  LONGEST_NAME,
  MOST_SCRIPT_LINES,
  type Scenario,
  type Selection,
  type View,
} from './scenario.ts'
import { allSettings } from './settings-part.ts'
import { stops } from './stops-part.ts'

const HIGHEST_TERM = 1_000_000
const MOST_INITIAL_ENTRIES = 1000

const engine: Part<number> = {
  ...whole(1, ENGINE),
  read(from) {
    const value = from.varint()
    if (value > ENGINE) throw new Unreadable('newer')
    return value
  },
}

const name = text(
  (value) => value.length <= LONGEST_NAME,
  `must be a text of at most ${LONGEST_NAME} characters`,
)

const seed: Part<number> = {
  ...whole(0, 0xffff_ffff),
  write: (to, value) => void to.uint32(value),
  read: (from) => from.uint32(),
}

const logs = list(
  record<InitialServer>({
    currentTerm: whole<Term>(0, HIGHEST_TERM),
    votedFor: wholeOrNull(server),
    log: list(record({ term: whole<Term>(1, HIGHEST_TERM), command }), MOST_INITIAL_ENTRIES),
  }),
  MOST_SERVERS,
)

/** Times as what lies between them. Most lines have no `skip`; the lowest bit says which have. */
const script: Part<readonly ScriptItem[]> = {
  ...list(record<ScriptItem>({ at: moment, skip: count, act: intervention }), MOST_SCRIPT_LINES),
  write(to, items) {
    to.varint(items.length)
    let last = 0
    for (const { at, skip, act } of items) {
      to.varint((at - last) * 2 + (skip > 0 ? 1 : 0))
      if (skip > 0) to.varint(skip)
      intervention.write(to, act)
      last = at
    }
  },
  read(from) {
    const items: unknown[] = []
    let at = 0
    for (let left = from.varint(); left > 0; left--) {
      const head = from.varint()
      at += Math.floor(head / 2)
      items.push({ at, skip: head % 2 === 1 ? from.varint() : 0, act: intervention.read(from) })
    }
    return items
  },
}

const selection = union<Selection>(
  'selection',
  { server: [1, { server }], message: [3, { message }] },
  { message: [2, { message: longMessage }] },
)

const view = record<View>({
  at: moment,
  skip: wholeOrNull(count),
  selection: orNull(selection),
  slowdown: wholeOrNull(whole(1, 10_000)),
})

/** What each field of a scenario may be, and how links hold it. */
export const SCENARIO: Fields<Scenario> = {
  engine,
  name,
  seed,
  servers: whole(1, MOST_SERVERS),
  settings: allSettings,
  // Links leave it out where it is `null`.
  initial: { ...orNull(logs), write: (to, value) => logs.write(to, value ?? []), read: logs.read },
  script,
  view,
  stops,
}
