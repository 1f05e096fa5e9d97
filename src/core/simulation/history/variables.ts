// Finds out which of the servers' Figure 2 variables and stored values an event has changed, so that the UI can show
// the old values. The variables are copied before each event, and compared with the current ones on request.

import { isServer, type LogIndex, type ServerId } from '../../base/ids.ts'
import type { Server } from '../../raft/model/server.ts'
import type { SimulationEventTrigger } from '../cluster/event-context.ts'
import type { Host } from '../cluster/host.ts'

/** The variables that every server has, apart from its log (Figure 2). */
export type ServerVariableName = 'currentTerm' | 'votedFor' | 'commitIndex' | 'lastApplied'
/** The variables that a leader keeps for each follower (Figure 2). */
export type LeaderVariableName = 'nextIndex' | 'matchIndex'

/**
 * A value on `server` that an event changed. `before` is `null` if there was no value: the server had not
 * voted, was down, was not yet leader, or had no such key.
 */
export type VariableChange = { readonly server: ServerId } & (
  | { readonly name: ServerVariableName; readonly before: number | null }
  | { readonly name: LeaderVariableName; readonly peer: ServerId; readonly before: number | null }
  | { readonly name: 'store'; readonly key: string; readonly before: string | null }
)

/** An immutable copy of a server's variables and key-value store. A crashed server has no volatile ones. */
export interface ServerVariables extends Readonly<Record<ServerVariableName, number | null>> {
  readonly id: ServerId
  /** Empty unless the server is a leader. */
  readonly followers: readonly (Readonly<Record<LeaderVariableName, LogIndex>> & { readonly id: ServerId })[]
  readonly store: ReadonlyMap<string, string>
  /** What any request from a leader changes, even one that is rejected. The times are on the server's own clock. */
  readonly contact: Pick<Server, 'leaderId' | 'electionSetAt' | 'electionDue'>
}

const SERVER_VARIABLES = ['currentTerm', 'votedFor', 'commitIndex', 'lastApplied'] as const
const LEADER_VARIABLES = ['nextIndex', 'matchIndex'] as const
const NONE: readonly never[] = []
const EMPTY_STORE: ReadonlyMap<string, string> = new Map()

/** Copies the variables of the servers that an event can change. Call it before the event runs. */
export function copyVariablesBeforeEvent(
  hosts: readonly Host[],
  trigger: SimulationEventTrigger,
): readonly ServerVariables[] {
  // An intervention, such as a change of settings, can affect any server. Other events affect at most one.
  if (trigger.kind === 'Act') return hosts.map(copyVariables)
  if (trigger.kind === 'Loss' || trigger.kind === 'Client') return NONE
  const id = trigger.kind === 'Arrival' ? trigger.flight.message.to : trigger.server
  return isServer(id) ? [copyVariables(hosts[id - 1] as Host)] : NONE
}

/** Lists the values in `hosts` that differ from the earlier copies in `before`. */
export function listVariableChanges(
  before: readonly ServerVariables[],
  hosts: readonly Host[],
): VariableChange[] {
  return before.flatMap((old) => diffVariables(old, copyVariables(hosts[old.id - 1] as Host)))
}

function diffVariables(old: ServerVariables, current: ServerVariables): VariableChange[] {
  const { id: server } = old
  const changes: VariableChange[] = []
  for (const name of SERVER_VARIABLES)
    if (old[name] !== current[name]) changes.push({ server, name, before: old[name] })
  for (const follower of current.followers)
    for (const name of LEADER_VARIABLES) {
      const before = old.followers.find(({ id }) => id === follower.id)?.[name] ?? null
      if (before !== follower[name]) changes.push({ server, name, peer: follower.id, before })
    }
  if (old.store === current.store) return changes
  for (const key of new Set([...old.store.keys(), ...current.store.keys()])) {
    const before = old.store.get(key)
    if (before !== current.store.get(key))
      changes.push({ server, name: 'store', key, before: before ?? null })
  }
  return changes
}

function copyVariables({ id, server, up }: Host): ServerVariables {
  return {
    id,
    currentTerm: server.currentTerm,
    votedFor: server.votedFor,
    commitIndex: up ? server.commitIndex : null,
    lastApplied: up ? server.lastApplied : null,
    followers:
      server.role === 'leader'
        ? server.peers.map(({ id: peer, nextIndex, matchIndex }) => ({ id: peer, nextIndex, matchIndex }))
        : NONE,
    store: up ? copyStore(server) : EMPTY_STORE,
    contact: {
      leaderId: server.leaderId,
      electionSetAt: server.electionSetAt,
      electionDue: server.electionDue,
    },
  }
}

/** The latest copy of each key-value store, and the lastApplied at which it was made. */
const storeCopies = new WeakMap<
  Server['store'],
  { readonly lastApplied: LogIndex; readonly copy: ReadonlyMap<string, string> }
>()

/** Copies a server's store. It changes only when lastApplied advances, so most events can reuse the previous copy. */
function copyStore({ store, lastApplied }: Server): ReadonlyMap<string, string> {
  const cached = storeCopies.get(store)
  if (cached?.lastApplied === lastApplied) return cached.copy
  const copy = new Map(store)
  storeCopies.set(store, { lastApplied, copy })
  return copy
}
