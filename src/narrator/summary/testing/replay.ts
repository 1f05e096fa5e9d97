// What the oracles know about a run. It comes from a simulation of its own, and mostly from states and messages, so it
// shares nothing with the code that chooses the sentences.

import { cross } from 'd3-array'
import type { Links } from '#content/narration/link-list.ts'
import type { ClientId, ServerId } from '#core/base/ids.ts'
import { quorumSize } from '#core/bugs/bugs.ts'
import { handleInputWithBugs } from '#core/bugs/handle-input-with-bugs.ts'
import { type SafetyViolation, violatesRaftGuarantee } from '#core/check/properties.ts'
import { RunChecker } from '#core/check/run-checker.ts'
import { type Configuration, highestValueReachedByQuorum } from '#core/raft/model/configuration.ts'
import type { LogEntry } from '#core/raft/model/log.ts'
import type { Message, ServerMessage } from '#core/raft/model/messages.ts'
import { currentConfiguration, type Role, type Server } from '#core/raft/model/server.ts'
import type { Snapshot } from '#core/raft/model/state-machine.ts'
import type { ClientOperation } from '#core/simulation/cluster/clients.ts'
import type { SimulationEventTrigger } from '#core/simulation/cluster/event-context.ts'
import type { Host } from '#core/simulation/cluster/host.ts'
import { hasRunAllEventsBefore, type RunPosition } from '#core/simulation/history/position.ts'
import type { Fact } from '#core/simulation/model/facts.ts'
import type { SimulationConfig } from '#core/simulation/model/script.ts'
import type { Settings } from '#core/simulation/model/settings.ts'
import { World } from '#core/simulation/world.ts'

export interface ServerState {
  readonly id: ServerId
  readonly state: 'up' | 'down' | 'paused'
  readonly role: Role
  readonly term: number
  readonly votedFor: ServerId | null
  /** The whole log, with the entries that the snapshot has replaced. */
  readonly log: readonly LogEntry[]
  readonly lastCompactedIndex: number
  readonly snapshot: Snapshot | null
  readonly commitIndex: number
  readonly configuration: Configuration
  /** For a candidate, the others whose votes it has counted. */
  readonly voters: readonly ServerId[]
  /** For a leader, the highest index that it knows to be on what it takes for a majority. */
  readonly majorityIndex: number
}

/** An event, and the state after it. Step 0 is the initial state. */
export interface Step {
  readonly eventCount: number
  readonly at: number
  readonly trigger: SimulationEventTrigger | null
  /** The message that a server handled, and whether that server led or had heard from a leader lately. */
  readonly received: { readonly message: ServerMessage; readonly hadLeader: boolean } | null
  /** Includes the messages that have yet to wait for their sender's disk. */
  readonly sent: readonly Message[]
  readonly facts: readonly Fact[]
  /** Those that break a guarantee of Raft. */
  readonly violations: readonly SafetyViolation[]
  readonly servers: readonly ServerState[]
  /** The cut links between servers, as `[from, to]` in ID order. */
  readonly cuts: Links
  /** Likewise, those that are cut or lose every message. */
  readonly deadLinks: Links
}

export interface Replay {
  /** Indexed by their `eventCount`. */
  readonly steps: readonly Step[]
  /** Every operation of the clients, in its last state and in the order of issue. */
  readonly operations: readonly (ClientOperation & { readonly client: ClientId })[]
  /** The simulation after the last step. */
  readonly world: World
}

type Observations = { -readonly [Key in 'trigger' | 'received']: Step[Key] } & {
  sent: Message[]
  facts: Fact[]
}

/** Simulates a run up to a position, or up to a fatal violation if that comes first. */
export function replayRun(setup: SimulationConfig, end: RunPosition): Replay {
  const observeNothing = (): Observations => ({ trigger: null, received: null, sent: [], facts: [] })
  let observed = observeNothing()
  const world = createObservedWorld(setup, () => observed)
  const checker = new RunChecker(world)
  const steps: Step[] = []
  const operations = new Map<string, Replay['operations'][number]>()
  const snapshots = new Map<Snapshot, readonly LogEntry[]>()
  for (let fatal = checker.initialViolation; ; fatal = checker.afterEvent(world)) {
    const last = steps.at(-1)
    noteSnapshots(world, observed, last, snapshots)
    const findings = [...checker.findings, ...(fatal === null ? [] : [fatal])]
    steps.push({
      ...observed,
      eventCount: world.eventCount,
      at: world.now,
      violations: findings.filter((found) => found.kind !== 'UndecidedKey').filter(violatesRaftGuarantee),
      servers: world.hosts.map((host) =>
        readServer(host, world.settings, last?.servers[host.id - 1]?.log ?? [], snapshots),
      ),
      ...(last === undefined || observed.trigger?.kind === 'Act'
        ? readLinks(world)
        : { cuts: last.cuts, deadLinks: last.deadLinks }),
    })
    if (observed.received === null)
      for (const { id: client, pending, done } of world.clients)
        for (const operation of [...done, ...pending])
          operations.set(`${client}/${operation.serial}`, { ...operation, client })
    observed = observeNothing()
    if (fatal !== null || hasRunAllEventsBefore(world, end) || !world.advance()) break
  }
  return { steps, operations: [...operations.values()], world }
}

function createObservedWorld(setup: SimulationConfig, getObserved: () => Observations): World {
  const world = new World(setup, undefined, (server, input, context) => {
    const hadLeader =
      server.role === 'leader' || context.now - server.heardAt < context.settings.electionTimeoutMin
    if (input.kind === 'Message') getObserved().received = { message: input.message, hadLeader }
    handleInputWithBugs(server, input, context)
  })
  world.send = (message) => {
    getObserved().sent.push(message)
    World.prototype.send.call(world, message)
  }
  world.observer = {
    event(_index, _at, _cause, trigger) {
      getObserved().trigger = trigger
    },
    fact: (fact) => getObserved().facts.push(fact),
  }
  return world
}

/** Notes the log that each new snapshot stands for: the server's own, or that of the snapshot that it was sent. */
function noteSnapshots(
  { hosts }: World,
  { received }: Observations,
  last: Step | undefined,
  snapshots: Map<Snapshot, readonly LogEntry[]>,
): void {
  const original = received?.message.kind === 'InstallSnapshot' && snapshots.get(received.message.snapshot)
  for (const {
    id,
    server: { snapshot },
  } of hosts)
    if (snapshot !== null && !snapshots.has(snapshot))
      snapshots.set(snapshot, original || (last?.servers[id - 1]?.log ?? []))
}

function readServer(
  { id, up, paused, server }: Host,
  settings: Settings,
  oldLog: readonly LogEntry[],
  snapshots: ReadonlyMap<Snapshot, readonly LogEntry[]>,
): ServerState {
  const { role, votedFor, snapshot, commitIndex } = server
  const { buffer, length, lastCompactedIndex } = server.log

  const compacted = (snapshot && snapshots.get(snapshot)) ?? []
  const readEntry = (i: number) => (i < lastCompactedIndex ? compacted[i] : buffer[i - lastCompactedIndex])
  const isUnchanged = oldLog.length === length && oldLog.every((entry, i) => entry === readEntry(i))
  const state = paused ? 'paused' : 'up'
  return {
    id,
    state: up ? state : 'down',
    role,
    term: server.currentTerm,
    votedFor,
    log: isUnchanged ? oldLog : Array.from({ length }, (_, i) => readEntry(i) as LogEntry),
    lastCompactedIndex,
    snapshot,
    commitIndex,
    configuration: currentConfiguration(server),
    voters:
      role === 'candidate' ? server.peers.filter(({ vote }) => vote === 'granted').map(({ id }) => id) : [],
    majorityIndex: role === 'leader' ? findMajorityIndex(server, settings) : 0,
  }
}

const findMajorityIndex = (leader: Server, settings: Settings): number =>
  highestValueReachedByQuorum(
    currentConfiguration(leader),
    (voter) =>
      voter === leader.id
        ? leader.durableIndex
        : (leader.peers.find(({ id }) => id === voter)?.matchIndex ?? 0),
    (voters) => quorumSize(voters, settings),
  )

/** In parts per million. */
const TOTAL_LOSS = 1_000_000

function readLinks(world: World): Pick<Step, 'cuts' | 'deadLinks'> {
  const { network, settings } = world
  const links = cross(world.ids(), world.ids()).filter(([from, to]) => from !== to)
  return {
    cuts: links.filter((link) => network.isCut(...link)),
    deadLinks: links.filter(
      (link) => network.isCut(...link) || network.effectiveSettings(...link, settings).loss >= TOTAL_LOSS,
    ),
  }
}
