// All that the oracle sees of a run. It has no facts, so it cannot share a mistake with the captions.

import { formatNodeName, MANUAL_CLIENT_ID, type ServerId } from '#core/base/ids.ts'
import { formatCommandAsInLog, formatEntryPayload } from '#core/raft/model/format-command.ts'
import { currentConfiguration, type Server } from '#core/raft/model/server.ts'
import type { Host } from '#core/simulation/cluster/host.ts'
import type { SimulationConfig } from '#core/simulation/model/script.ts'
import { World } from '#core/simulation/world.ts'

/** The servers and the user's client after an event. Servers and commands are named as in captions: `S1`, `x←1`. */
export interface ClusterState {
  /** The index of the event, or -1 at the start. */
  readonly event: number
  /** The simulated time in µs. */
  readonly at: number
  readonly servers: readonly ServerState[]
  /** The entries that some server has known to be committed, even if it has crashed since. */
  readonly committed: readonly Entry[]
  /** The user's requests, oldest first. *Retry* makes a new one for the same command. */
  readonly requests: readonly Request[]
}

export interface ServerState {
  readonly name: string
  readonly role: Server['role'] | 'down'
  readonly term: number
  readonly votedFor: string | null
  readonly log: readonly Entry[]
  readonly commitIndex: number
  /** The number of votes that make a majority of its configuration. */
  readonly majority: number
  /** The running voters on its side of the network, including itself. Empty while it is down. */
  readonly reachable: readonly string[]
}

export interface Entry {
  readonly index: number
  readonly term: number
  readonly command: string
  readonly isWrite: boolean
  /** The serial number of the request that it was appended for. */
  readonly serial: number | undefined
}

interface Request {
  readonly serial: number
  readonly command: string
  readonly isSentOnce: boolean
  readonly isAnswered: boolean
}

/**
 * Simulates a scenario, and returns its state at the start and after each of its first `eventCount` events.
 * The scenario must have no snapshots, and change its members one at a time.
 */
export function listClusterStates(scenario: SimulationConfig, eventCount: number): ClusterState[] {
  const world = new World(scenario)
  const states = [readCluster(world)]
  while (world.eventCount < eventCount && world.advance()) states.push(readCluster(world, states.at(-1)))
  return states
}

/** Whether a log has an entry. Its index and term identify it (§5.3). */
export const hasEntry = (log: readonly Entry[], { index, term }: Entry): boolean =>
  log[index - 1]?.term === term

export const canReachMajority = ({ reachable, majority }: ServerState): boolean =>
  reachable.length >= majority

function readCluster(world: World, before?: ClusterState): ClusterState {
  const servers = world.hosts.map((host) => readServer(world, host))
  const committed = before?.committed ?? []
  const committer = servers.find(({ commitIndex }) => commitIndex > committed.length)
  return {
    event: world.event,
    at: world.now,
    servers,
    committed: committer?.log.slice(0, committer.commitIndex) ?? committed,
    requests: readRequests(world),
  }
}

function readServer({ hosts, network, settings }: World, { id, up, server }: Host): ServerState {
  const { voters } = currentConfiguration(server)
  const isOpen = (from: ServerId, to: ServerId) =>
    from === to || (!network.isCut(from, to) && network.effectiveSettings(from, to, settings).loss < 1e6)
  const isConnected = (other: ServerId) =>
    up && voters.includes(other) && isOpen(id, other) && isOpen(other, id)
  return {
    name: formatNodeName(id),
    role: up ? server.role : 'down',
    term: server.currentTerm,
    votedFor: server.votedFor === null ? null : formatNodeName(server.votedFor),
    log: server.log.buffer.slice(0, server.log.length).map(({ index, term, command, request }) => ({
      index,
      term,
      command: formatEntryPayload(command),
      isWrite: command.kind === 'Put',
      serial: request?.serial,
    })),
    commitIndex: server.commitIndex,
    majority: Math.floor(voters.length / 2) + 1,
    reachable: hosts
      .filter((other) => other.up && !other.paused && isConnected(other.id))
      .map((other) => formatNodeName(other.id)),
  }
}

function readRequests(world: World): Request[] {
  const { pending, done } = world.client(MANUAL_CLIENT_ID)
  return [...done, ...pending]
    .sort((a, b) => a.serial - b.serial)
    .map(({ serial, command, once, state }) => ({
      serial,
      command: formatCommandAsInLog(command),
      isSentOnce: once === true,
      isAnswered: state === 'answered',
    }))
}
