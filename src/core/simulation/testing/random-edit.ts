import { unreachable } from '../../base/assert.ts'
import { logIndex, micros, type ServerId, term } from '../../base/ids.ts'
import type { KeyValueCommand } from '../../raft/model/commands.ts'
import type { Message } from '../../raft/model/messages.ts'
import {
  EDITABLE_MESSAGE_FIELDS,
  EDITABLE_VARIABLES,
  type EditedEntry,
  isBooleanField,
  isLeaderVariable,
  MAX_EDITED_NUMBER,
  MAX_EDITED_TIMEOUT,
  MESSAGE_FIELDS,
  readMessageField,
} from '../model/edit.ts'
import type { Edit, MessageId } from '../model/script.ts'

/** What a random edit is made from. */
export interface EditIngredients {
  readonly server: ServerId
  readonly peer: ServerId
  /** The server's term and last index. Most values are close to them. */
  readonly currentTerm: number
  readonly lastIndex: number
  readonly flight: { readonly id: MessageId; readonly message?: Message } | undefined
  /** A random non-negative integer that decides the rest. */
  readonly choice: number
}

/** Builds an edit that passes validation, now and then with an extreme value. `undefined` if it lacks a target. */
export function buildRandomEdit(kind: Edit['kind'], ingredients: EditIngredients): Edit | undefined {
  const { server, peer, currentTerm, lastIndex, flight } = ingredients
  let state = 1 + ingredients.choice
  const pick = <T>(items: readonly T[]): T => {
    state = (state * 48_271) % 2_147_483_647
    return items[(state >> 4) % items.length] as T
  }
  const near = (value: number, min = 0) => {
    const picked = pick([
      0,
      1,
      value - 3,
      value - 1,
      value - 1,
      value,
      value + 1,
      value + 1,
      value + 5,
      Infinity,
    ])
    return Math.min(MAX_EDITED_NUMBER, Math.max(min, picked))
  }
  const command: KeyValueCommand = { kind: 'Put', key: 'x', value: 'edited' }
  const entries = (): EditedEntry[] =>
    Array.from({ length: pick([0, 0, 1, 1, 2, 5]) }, () => ({
      term: term(near(currentTerm, 1)),
      ...pick([{}, { command }]),
    }))
  switch (kind) {
    case 'SetVariable': {
      const name = pick(EDITABLE_VARIABLES)
      if (name === 'votedFor') return { kind, server, name, value: pick([null, server, peer]) }
      if (!isLeaderVariable(name))
        return { kind, server, name, value: near(name === 'currentTerm' ? currentTerm : lastIndex) }
      return server === peer
        ? undefined
        : { kind, server, name, peer, value: near(lastIndex, Number(name === 'nextIndex')) }
    }
    case 'SetLog':
      return { kind, server, from: logIndex(near(lastIndex, 1)), entries: entries() }
    case 'SetTimer':
      return { kind, server, remaining: micros(pick([0, 1, 20_000, 400_000, MAX_EDITED_TIMEOUT])) }
    case 'SetMessageField': {
      if (flight === undefined) return undefined
      const own = flight.message ? EDITABLE_MESSAGE_FIELDS[flight.message.kind] : []
      const field = pick(own.length > 0 ? own : MESSAGE_FIELDS)
      const old = flight.message && readMessageField(flight.message, field)
      return {
        kind,
        message: flight.id,
        field,
        value: isBooleanField(field) ? !old : near(Number(old ?? 0)),
      }
    }
    case 'SetMessageEntries':
      return flight && { kind, message: flight.id, entries: entries() }
    default:
      return unreachable(kind)
  }
}
