// The kinds of number that the simulator uses (terms, log indexes, node IDs and times), each with a type of its own,
// and the names under which nodes are displayed.

import { getDisplayFormat } from './display-format.ts'

/** The compile-time tag that makes numeric types distinct, so that a `Term` cannot be passed as a `LogIndex`. */
declare const brand: unique symbol
type Branded<Name extends string> = number & { readonly [brand]: Name }

/** A Raft term (§5.1). It is 0 before the first election and only increases. */
export type Term = Branded<'Term'>
/** A 1-based position in a Raft log (§5.3). 0 means "before the first entry". */
export type LogIndex = Branded<'LogIndex'>
/** Identifies a server: 1 for S1, up to 9 for S9. */
export type ServerId = Branded<'ServerId'>
/** Identifies a client: 11 for C1, 12 for C2. Client IDs never overlap with server IDs. */
export type ClientId = Branded<'ClientId'>
/** Identifies the sender or recipient of a message, which is either a server or a client. */
export type NodeId = ServerId | ClientId
/** A simulated timestamp or duration, in integer microseconds. */
export type Micros = Branded<'Micros'>

/** Casts a number to `Term` without validation. */
export const term = (n: number): Term => n as Term
/** Casts a number to `LogIndex` without validation. */
export const logIndex = (n: number): LogIndex => n as LogIndex
/** Casts a number to `ServerId` without validation. */
export const serverId = (n: number): ServerId => n as ServerId
/** Casts a number to `ClientId` without validation. */
export const clientId = (n: number): ClientId => n as ClientId
/** Casts a number of microseconds to `Micros` without rounding. */
export const micros = (n: number): Micros => n as Micros
/** Converts milliseconds to microseconds, rounded to the nearest integer. */
export const millis = (n: number): Micros => Math.round(n * 1000) as Micros

/** Maximum cluster size. Client IDs start above this value. */
export const MAX_SERVERS = 9
const FIRST_CLIENT_ID = 11
/** Maximum number of duplicates that the simulated network makes of one message, not counting the original. */
export const MAX_MESSAGE_COPIES = 31

/** Whether the ID belongs to a server rather than a client. */
export const isServer = (id: NodeId): id is ServerId => id <= MAX_SERVERS

/** The number of characters that fit on a server's icon. */
export const MAX_SERVER_NAME_LENGTH = 5

/** Returns a node's display name: `S3`, `C1`, or its name in the current `DisplayFormat`. */
export function formatNodeName(id: NodeId): string {
  const customName = isServer(id) ? getDisplayFormat().serverNames[id - 1] : undefined
  return customName ?? formatDefaultNodeName(id)
}

/** Returns `S3` or `C1`, even for a server that has a custom name. */
export const formatDefaultNodeName = (id: NodeId): string =>
  isServer(id) ? `S${id}` : `C${id - FIRST_CLIENT_ID + 1}`

/** The deadline of a timer that is not running: later than every real timestamp. */
export const NEVER = Infinity as Micros

/** Client C1, which sends the user's and the scenario's commands. */
export const MANUAL_CLIENT_ID = clientId(11)
/** Client C2, which sends random commands at the rate of the setting `clientRate`. */
export const WORKLOAD_CLIENT_ID = clientId(12)
