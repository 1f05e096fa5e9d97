/**
 * Branded numbers. They cost nothing at run time and keep a term from being passed as an index.
 */
declare const brand: unique symbol
type Branded<Name extends string> = number & { readonly [brand]: Name }

/** A Raft term (§5.1): 0 before the first election, then rising. */
export type Term = Branded<'Term'>
/** A place in a log (§5.3): the first entry has index 1; 0 means "before the first". */
export type LogIndex = Branded<'LogIndex'>
/** A server: 1 for S1 … 9 for S9. */
export type ServerId = Branded<'ServerId'>
/** A client: 11 for C1, 12 for C2: clients and servers share one space of addresses. */
export type ClientId = Branded<'ClientId'>
/** A server or a client: both send and receive messages. */
export type NodeId = ServerId | ClientId
/** Simulated time or a length of it, in whole microseconds. */
export type Micros = Branded<'Micros'>

export const term = (n: number): Term => n as Term
export const logIndex = (n: number): LogIndex => n as LogIndex
export const serverId = (n: number): ServerId => n as ServerId
export const clientId = (n: number): ClientId => n as ClientId
export const micros = (n: number): Micros => n as Micros
/** Milliseconds as microseconds, rounded to whole ones. */
export const millis = (n: number): Micros => Math.round(n * 1000) as Micros

/** The largest cluster; clients' addresses begin above it. */
export const MAX_SERVERS = 9
const FIRST_CLIENT_ID = 11
/** The most copies a message can have beside itself. */
export const MAX_MESSAGE_COPIES = 31

export const isServer = (address: NodeId): address is ServerId => address <= MAX_SERVERS

/**
 * Where servers have names of their own: those of another program, while its run is looked at. All sentences, labels and
 * drawings ask `nameOf`, in some 300 places. Only one such run is on the page at a time, so none of them has to be handed
 * the names.
 */
let customServerNames: readonly string[] = []

/** From now on the first server has the first of these names, and so on. Those without one are `S1`, `S2` … again. */
export function setServerNames(names: readonly string[]): void {
  customServerNames = names
}

/** `S3` or `C1`. */
export function formatNodeName(address: NodeId): string {
  return isServer(address)
    ? (customServerNames[address - 1] ?? `S${address}`)
    : `C${address - FIRST_CLIENT_ID + 1}`
}

/** A time that never comes. */
export const NEVER = Infinity as Micros
