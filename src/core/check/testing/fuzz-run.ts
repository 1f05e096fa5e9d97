import { MANUAL_CLIENT_ID, type Micros, type ServerId, serverId, WORKLOAD_CLIENT_ID } from '../../base/ids.ts'
import { isKeyValueCommand, type KeyValueCommand } from '../../raft/model/commands.ts'
import { isLearner } from '../../raft/model/configuration.ts'
import { currentConfiguration } from '../../raft/model/server.ts'
import type { SimulationObserver } from '../../simulation/cluster/event-context.ts'
import type { Host } from '../../simulation/cluster/host.ts'
import type { InFlightMessage } from '../../simulation/cluster/network.ts'
import { hasUnsafeEdit } from '../../simulation/interventions/intervention-traits.ts'
import { isEditKind } from '../../simulation/model/intervention-schemas.ts'
import type {
  InitialServerState,
  Intervention,
  ScriptItem,
  SimulationConfig,
} from '../../simulation/model/script.ts'
import type { NetworkLinkSettings, Settings } from '../../simulation/model/settings.ts'
import { buildIntervention, createSiteFieldFactories } from '../../simulation/testing/observed-run.ts'
import { buildRandomEdit } from '../../simulation/testing/random-edit.ts'
import { World } from '../../simulation/world.ts'
import type { NonFatalCheckerFinding, SafetyViolation } from '../properties.ts'
import { RunChecker } from '../run-checker.ts'

/**
 * One step of a fuzz plan: a number of events to run (`gap`), followed by an intervention. The random numbers
 * `a`, `b` and `c` choose its details, such as which server to crash.
 */
export interface FuzzPlanStep {
  readonly gap: number
  readonly kind: Intervention['kind']
  readonly a: number
  readonly b: number
  readonly c: number
  readonly command: KeyValueCommand
  readonly settings: Partial<Settings>
  readonly link: NetworkLinkSettings | null
}

/** The input to one fuzz test run: a cluster and a sequence of random interventions. */
export interface FuzzPlan {
  readonly seed: number
  readonly servers: number
  readonly settings: Settings
  /** How many events to simulate beforehand to fill the servers' disks. With 0, the disks start empty. */
  readonly before: number
  readonly moves: readonly FuzzPlanStep[]
  /** How many events to run after the last intervention. */
  readonly after: number
}

/** A simulation for fuzz tests that checks safety after every event. Interventions can be added while it runs. */
export class FuzzRun {
  readonly setup: SimulationConfig
  readonly world: World
  /** The first fatal violation, if any. */
  violation: SafetyViolation | null = null
  private readonly script: ScriptItem[] = []
  private readonly checker: RunChecker
  private readonly mayBreak: boolean
  /** True once the run has used a feature that does not guarantee linearizability. */
  private mayBeNonLinearizable = false
  private leased = false
  private drifted = false

  /** Sets up the plan's cluster. With `mayBreak`, safety violations are recorded instead of thrown. */
  constructor({ seed, servers, settings, before }: FuzzPlan, mayBreak = false) {
    this.mayBreak = mayBreak
    const initial = before === 0 ? null : disksAfter(before, { seed: seed ^ 1, servers, settings })
    this.setup = { seed, servers, settings, initial, script: this.script }
    this.world = new World(this.setup)
    this.checker = new RunChecker(this.world)
    this.recordViolation(this.checker.initialViolation)
  }

  run(eventCount: number): void {
    const { world } = this
    const goal = world.eventCount + eventCount
    try {
      while (world.eventCount < goal && world.advance()) this.check()
    } catch (error) {
      this.fail(error instanceof Error ? error.message : error)
    }
    if (world.halted !== null && !this.hitMessageLimit() && !this.mayBreak) this.fail(world.halted)
  }

  private check(): void {
    const { world, checker } = this
    if (this.violation !== null) return
    this.recordViolation(checker.afterEvent(world))
    const { reads, followerReads } = world.settings
    this.leased ||= reads === 'lease'
    this.mayBeNonLinearizable ||=
      reads === 'local' || followerReads === 'stale' || (this.leased && this.drifted)
    for (const note of checker.findings) if (!this.isExcused(note) && !this.mayBreak) this.fail(note)
  }

  /**
   * Whether a problem found by the checker is expected, and so must not fail the test. Linearizability is not
   * guaranteed in three cases:
   * - A command without a session was applied twice (§8).
   * - Reads are served from local state (Thesis §6.4).
   * - Leases are used while clocks drift (Thesis §6.4.1).
   */
  private isExcused(note: NonFatalCheckerFinding): boolean {
    if (note.kind === 'ExactlyOnce') {
      this.mayBeNonLinearizable = true
      return !note.isGuaranteed
    }
    return note.kind === 'UndecidedKey' || (note.kind === 'Linearizability' && this.mayBeNonLinearizable)
  }

  private recordViolation(violation: SafetyViolation | null): void {
    if (violation !== null && !this.mayBreak) this.fail(violation)
    this.violation = violation
  }

  /** Whether the run halted because too many messages were in flight, which is not a violation. */
  hitMessageLimit(): boolean {
    return this.world.halted?.fact.kind === 'TooManyMessages'
  }

  /** Appends an intervention to the script at the current position and executes it. Unless the run may break, it skips an edit that Raft does not tolerate. */
  intervene(intervention: Intervention): void {
    // A change at time 0 is an initial condition, which a world that has already started cannot take.
    if (intervention.kind === 'Change' && this.world.now === 0) return
    if (this.world.halted !== null) return
    const item = { at: this.world.now, skip: this.world.eventCountAtTime, act: intervention }
    if (!this.mayBreak && isEditKind(intervention.kind) && !this.isTolerated(item)) return
    this.drifted ||= intervention.kind === 'SetClock' && intervention.rate !== 1000
    this.script.push(item)
    this.run(1)
  }

  /** Tries an edit on a copy of the world, and returns how the simulator classifies it. */
  private isTolerated(item: ScriptItem): boolean {
    const trial = new World({ ...this.setup, script: [...this.script, item] })
    trial.restore(this.world)
    trial.advance()
    return !hasUnsafeEdit(trial)
  }

  fail(reason: unknown): never {
    throw new Error(`${JSON.stringify(reason)}\nin the run of ${JSON.stringify(this.setup)}`)
  }
}

function disksAfter(
  eventCount: number,
  setup: Pick<SimulationConfig, 'seed' | 'servers' | 'settings'>,
): InitialServerState[] {
  // Initial logs can contain only client commands.
  const settings = { ...setup.settings, noOp: false, sessions: false, snapshotAt: 0 }
  const world = new World({ ...setup, settings, initial: null, script: [] })
  while (world.eventCount < eventCount && world.advance());
  return world.hosts.map(({ disk: { currentTerm, votedFor, log } }) => ({
    currentTerm,
    votedFor,
    log: log.buffer
      .slice(0, log.length)
      .flatMap(({ term, command }) => (isKeyValueCommand(command) ? [{ term, command }] : [])),
  }))
}

interface FuzzOptions {
  readonly mayBreak?: boolean
  /** Creates an observer to attach to the world. */
  readonly trace?: (world: World) => SimulationObserver
}

/**
 * Executes a fuzz plan and returns the finished run.
 * @throws Error on a safety violation, unless `mayBreak` is set. The message includes the reproducing script.
 */
export function runFuzzPlan(plan: FuzzPlan, { mayBreak = false, trace }: FuzzOptions = {}): FuzzRun {
  const run = new FuzzRun(plan, mayBreak)
  if (trace !== undefined) run.world.observer = trace(run.world)
  for (const move of plan.moves) {
    run.run(move.gap)
    const intervention = resolveFuzzPlanStep(move, run.world)
    if (intervention !== undefined) run.intervene(intervention)
  }
  run.run(plan.after)
  return run
}

function resolveFuzzPlanStep(
  { kind, a, b, c, command, settings, link }: FuzzPlanStep,
  world: World,
): Intervention | undefined {
  const server = pick(world, kind, a)
  const peer = serverId((b % world.hosts.length) + 1)
  const client = a % 2 === 0 ? MANUAL_CLIENT_ID : WORKLOAD_CLIENT_ID
  const { pending } = world.client(client)
  const servers = [server, peer]
  const members = membershipChange(world, servers, c)
  return buildIntervention(kind, {
    server: () => servers.shift(),
    anyServer: () => (b % 2 === 0 ? null : server),
    servers: () => members.shift(),
    survivors: () => (c % 2 === 0 ? [server] : [...new Set([server, peer])]),
    groups: () => (c % 4 === 0 ? [[server]] : groupsOf(world, a)),
    client: () => client,
    serial: () => pending[b % Math.max(1, pending.length)]?.serial ?? 1,
    command: () => command,
    message: () => pickFlight(world, b)?.id,
    time: () => (c * (c % 2 === 0 ? 100 : 2000)) as Micros,
    clockRate: () => (b % 3 === 0 ? 1 + c * 20 : 500 + c),
    diskLatency: () => (c % 4 === 0 ? null : ((c * 40) as Micros)),
    storage: () => (c % 2 === 0 ? 'vote' : 'disk'),
    entryCount: () => 1 + (c % 4),
    stallDuration: () => (c % 5 === 0 ? 0 : c * 500) as Micros,
    settings: () => settings,
    linkSettings: () => link,
    ...createSiteFieldFactories(server, a, b),
    edit(editKind) {
      const { currentTerm, log } = (world.hostOf(server) as Host).server
      const flight = pickFlight(world, b)
      const choice = a + 1001 * c
      return buildRandomEdit(editKind, { server, peer, currentTerm, lastIndex: log.length, flight, choice })
    },
  })
}

/** Picks a random membership change and returns it as `[servers to add, servers to remove]`. */
function membershipChange({ hosts }: World, servers: readonly ServerId[], c: number): ServerId[][] {
  const next = serverId(Math.min(9, hosts.length + 1))
  const some = [...new Set([...servers, next])]
  const adds = some.filter((_, i) => ((c >> i) & 1) === 1)
  return [adds, some.filter((id) => !adds.includes(id) && id <= hosts.length)]
}

function groupsOf({ hosts }: World, a: number): ServerId[][] {
  const groups: ServerId[][] = [[], [], []]
  for (const { id } of hosts) groups[(a >> (id - 1)) % 2]?.push(id)
  return groups
}

/**
 * Picks a random server for an intervention to act on. Restart prefers a crashed server and Resume a paused
 * one, and the learner commands a new server or a learner. Other kinds prefer a leader half the time.
 */
function pick(world: World, kind: Intervention['kind'], a: number): ServerId {
  if (kind === 'AddLearner' && a % 4 > 0) return serverId(Math.min(9, world.hosts.length + 1))
  const fit = world.hosts.filter(({ up, paused, server }) => {
    if (kind === 'PromoteLearner') return isLearner(currentConfiguration(server), server.id)
    if (kind === 'Restart') return !up
    if (kind === 'Resume') return paused
    return a % 2 === 0 && server.role === 'leader'
  })
  const among = fit.length > 0 ? fit : world.hosts
  return among[(a >> 1) % among.length]?.id ?? serverId(1)
}

function pickFlight(world: World, b: number): InFlightMessage | undefined {
  const flights = world.network.inFlight.all()
  return flights[b % Math.max(1, flights.length)]
}
