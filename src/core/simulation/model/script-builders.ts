// Shorthand for writing scenarios in code: `scriptItemAtMs(500, crashServer(1))` crashes S1 after half a second. Times
// are in milliseconds, and servers are numbered from 1.

import { millis, type NodeId, type ServerId, serverId, term } from '../../base/ids.ts'
import type { KeyValueCommand } from '../../raft/model/commands.ts'
import type { InitialServerState, Intervention, ScriptItem } from './script.ts'

/** Builds a script item that applies an intervention `time` milliseconds into the run. */
export const scriptItemAtMs = (time: number, act: Intervention): ScriptItem => ({
  at: millis(time),
  skip: 0, // Before any other event in the same microsecond.
  act,
})

type SingleServerKind = Extract<Intervention, { kind: 'Crash' | 'Restart' | 'TimeOut' | 'Isolate' }>['kind']

const createBuilder =
  (kind: SingleServerKind) =>
  (server: number): Intervention => ({ kind, server: serverId(server) })

/** Builds an intervention that crashes a server. Its disk survives. */
export const crashServer = createBuilder('Crash')
/** Builds an intervention that restarts a crashed server from its disk. */
export const restartServer = createBuilder('Restart')
/** Builds an intervention that makes a server's election timer expire immediately. */
export const expireElectionTimer = createBuilder('TimeOut')
/** Builds an intervention that cuts a server off from all other servers. */
export const isolateServer = createBuilder('Isolate')
/** The intervention that restores all cut network links. */
export const HEAL_NETWORK: Intervention = { kind: 'Heal' }

/** Builds an intervention that cuts the link between two servers in one direction. */
export const cutLink = (from: number, to: number): Intervention => ({
  kind: 'Cut',
  from: serverId(from),
  to: serverId(to),
})

/** Builds an intervention that asks a leader to hand leadership to another server (Thesis §3.10). */
export const transferLeadershipTo = (server: number, to: number): Intervention => ({
  kind: 'Transfer',
  server: serverId(server),
  to: serverId(to),
})

/** Builds an intervention that requests adding and removing the given servers (§6). */
export const membershipChange = (add: readonly number[], remove: readonly number[]): Intervention => ({
  kind: 'ChangeMembers',
  add: toServerIds(add),
  remove: toServerIds(remove),
})

/** Builds an intervention that sets a server's clock rate. 1000 is normal speed, and 500 is half speed. */
export const setClockRate = (server: number, rate: number): Intervention => ({
  kind: 'SetClock',
  server: serverId(server),
  rate,
})

/** Builds an intervention that drops the nth message (counting from 1) sent from one node to another. */
export const dropNthMessage = (from: number, to: NodeId | number, n: number): Intervention => ({
  kind: 'Drop',
  message: { from, to, n, copy: 0 },
})

/** Builds an intervention that delays the nth message (counting from 1) from one server to another by `ms`. */
export const delayNthMessage = (from: number, to: number, n: number, ms: number): Intervention => ({
  kind: 'Delay',
  message: { from, to, n, copy: 0 },
  by: millis(ms),
})

/** Builds an intervention that splits the servers into groups. Unlisted servers form one more group. */
export const partitionNetwork = (...groups: readonly (readonly number[])[]): Intervention => ({
  kind: 'Partition',
  groups: groups.map(toServerIds),
})

/** Builds a key-value command that writes `value` to `key`. */
export const buildPutCommand = (key: string, value: string): KeyValueCommand => ({ kind: 'Put', key, value })
/** Builds a key-value command that reads `key`. */
export const buildGetCommand = (key: string): KeyValueCommand => ({ kind: 'Get', key })

/** Builds an intervention in which client C1 sends a command to the given server. */
export const clientRequest = (server: number, command: KeyValueCommand): Intervention => ({
  kind: 'Command',
  server: serverId(server),
  command,
})

/**
 * Builds a server's initial persistent state. `terms` has one digit per log entry, such as `1114`, as in the
 * paper's figures. Entries with the same index and term get the same command.
 */
export const initialDiskState = (
  currentTerm: number,
  votedFor: number | null,
  terms: string,
): InitialServerState => ({
  currentTerm: term(currentTerm),
  votedFor: votedFor === null ? null : serverId(votedFor),
  log: Array.from(terms, (digit, i) => ({
    term: term(Number(digit)),
    command: buildInitialCommand(i + 1, Number(digit)),
  })),
})

/**
 * Makes up a command for an initial log entry of which only the index and term are given, as in the paper's figures.
 * The key cycles through x, y and z, and the value is the term.
 */
export const buildInitialCommand = (index: number, entryTerm: number): KeyValueCommand =>
  buildPutCommand('xyz'[(index - 1) % 3] as string, String(entryTerm))

const toServerIds = (servers: readonly number[]): ServerId[] => servers.map(serverId)
