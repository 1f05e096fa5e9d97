import { clientId, millis, type NodeId, type ServerId, serverId, term } from '../base/ids.ts'
import type { KeyValueCommand } from '../raft/commands.ts'
import type { InitialServerState, Intervention, ScriptItem } from '../simulation/script.ts'
import type { Settings } from '../simulation/settings.ts'
import {
  ENGINE_VERSION,
  SCENARIO_FORMAT_DEFAULTS,
  type Scenario,
  type ScenarioViewState,
} from './scenario.ts'

/** The built-in scenarios are written with these functions. Times are in milliseconds. */
export const atMillis = (time: number, act: Intervention): ScriptItem => ({ at: millis(time), skip: 0, act })

type OnOneServer = Extract<Intervention, { kind: 'Crash' | 'Restart' | 'TimeOut' | 'Isolate' }>['kind']

const on =
  (kind: OnOneServer) =>
  (server: number): Intervention => ({ kind, server: serverId(server) })

export const crashServer = on('Crash')
export const restartServer = on('Restart')
export const forceElectionTimeout = on('TimeOut')
export const isolateServer = on('Isolate')
export const healNetwork: Intervention = { kind: 'Heal' }

/** The server starts without its vote, or with an empty disk. */
export const restartWithDataLoss = (server: number, loses: 'vote' | 'disk'): Intervention => ({
  kind: 'RestartWithout',
  server: serverId(server),
  loses,
})

/** One direction of one link. */
export const cutLink = (from: number, to: number): Intervention => ({
  kind: 'Cut',
  from: serverId(from),
  to: serverId(to),
})

export const transferLeadershipTo = (server: number, to: number): Intervention => ({
  kind: 'Transfer',
  server: serverId(server),
  to: serverId(to),
})

export const membershipChange = (add: readonly number[], remove: readonly number[]): Intervention => ({
  kind: 'ChangeMembers',
  add: ids(add),
  remove: ids(remove),
})

export const setDiskLatency = (server: number, latency: number): Intervention => ({
  kind: 'SetDisk',
  server: serverId(server),
  latency: millis(latency),
})

/** At `rate` thousandths of true speed. */
export const setClockRate = (server: number, rate: number): Intervention => ({
  kind: 'SetClock',
  server: serverId(server),
  rate,
})

export const settingsChange = (settings: Partial<Settings>): Intervention => ({ kind: 'Change', settings })

/** The nth message from one to another is lost. */
export const dropNthMessage = (from: number, to: NodeId | number, n: number): Intervention => ({
  kind: 'Drop',
  message: { from, to, n, copy: 0 },
})

export const partitionNetwork = (...groups: readonly (readonly number[])[]): Intervention => ({
  kind: 'Partition',
  groups: groups.map(ids),
})

export const putCommand = (key: string, value: string): KeyValueCommand => ({ kind: 'Put', key, value })
export const getCommand = (key: string): KeyValueCommand => ({ kind: 'Get', key })

/** A client's command to one server. */
export const clientRequest = (server: number, command: KeyValueCommand): Intervention => ({
  kind: 'Command',
  server: serverId(server),
  command,
})

/** C1 stops waiting for an answer to its nth request. */
export const forceClientTimeout = (serial: number): Intervention => ({
  kind: 'ClientTimeOut',
  client: clientId(11),
  serial,
})

/** A disk whose log is given by its terms, as in the paper's figures. The same index and term give the same entry. */
export const initialDiskState = (
  currentTerm: number,
  votedFor: number | null,
  terms: string,
): InitialServerState => ({
  currentTerm: term(currentTerm),
  votedFor: votedFor === null ? null : serverId(votedFor),
  log: Array.from(terms, (digit, i) => ({ term: term(Number(digit)), command: putCommand(keyAt(i), digit) })),
})

const keyAt = (i: number): string => 'xyz'[i % 3] as string
const ids = (servers: readonly number[]): ServerId[] => servers.map(serverId)

/** The moment a scenario opens at, how slowly it plays from there, and the server to watch. */
export const initialViewAt = (time: number, slowdown: number, server?: number): ScenarioViewState => ({
  at: millis(time),
  skip: null,
  selection: server === undefined ? null : { kind: 'server', server: serverId(server) },
  slowdown,
})

export interface ScenarioOptions {
  readonly name: string
  readonly seed: number
  readonly view: ScenarioViewState
  readonly servers?: number
  readonly settings?: Partial<Settings>
  readonly initial?: readonly InitialServerState[]
  readonly script?: readonly ScriptItem[]
}

/** A scenario with the usual values for all that is not given. */
export const buildScenario = (options: ScenarioOptions): Scenario => ({
  engine: ENGINE_VERSION,
  ...SCENARIO_FORMAT_DEFAULTS,
  ...options,
  settings: { ...SCENARIO_FORMAT_DEFAULTS.settings, ...options.settings },
})

/** Clients that wait long, so that no retry distracts from what the scenario shows. */
export const LONG_CLIENT_TIMEOUTS: Partial<Settings> = { clientTimeout: millis(10_000) }
