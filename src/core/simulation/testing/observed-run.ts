import { type Micros, micros, millis, type ServerId, serverId, type Term } from '../../base/ids.ts'
import type { Unbranded } from '../../raft/testing/server-test-bench.ts'
import type { SimulationEventTrigger, SimulationObserver } from '../cluster/event-context.ts'
import type { InFlightMessage } from '../cluster/network.ts'
import type { Fact, MessageLossReason } from '../model/facts.ts'
import {
  INTERVENTION_SCHEMAS,
  type InterventionFieldTypes,
  isEditKind,
} from '../model/intervention-schemas.ts'
import type { Edit, InitialServerState, Intervention, ScriptItem, SimulationConfig } from '../model/script.ts'
import { BASIC_CLUSTER_SETTINGS, type Settings } from '../model/settings.ts'
import { World } from '../world.ts'

interface TestRunOptions {
  readonly seed?: number
  readonly servers?: number
  readonly settings?: Partial<Unbranded<Settings>>
  /** The log of each server, written as the terms of its entries. */
  readonly logs?: readonly string[]
  readonly script?: readonly ScriptItem[]
}

/** Builds a simulation config, by default for three servers running basic Raft with seed 1. */
export function createTestSimulationConfig({
  seed = 1,
  servers = 3,
  settings,
  logs,
  script = [],
}: TestRunOptions = {}): SimulationConfig {
  const initial = logs === undefined ? null : logs.map(diskOf)
  return {
    seed,
    servers,
    settings: { ...BASIC_CLUSTER_SETTINGS, ...(settings as Partial<Settings>) },
    initial,
    script,
  }
}

function diskOf(terms: string): InitialServerState {
  const log = [...terms].map((digit, i) => ({
    term: Number(digit) as Term,
    command: { kind: 'Put', key: 'x', value: `${digit}.${i + 1}` } as const,
  }))
  return { currentTerm: Number(terms.at(-1) ?? 0) as Term, votedFor: null, log }
}

/** Builds a script item that runs an intervention at `time` milliseconds. */
export const scriptItemAt = (time: number, act: Unbranded<Intervention>, skip = 0): ScriptItem => ({
  at: millis(time),
  skip,
  act: act as Intervention,
})

/** A script that makes S1 the leader of term 1 right after the start, regardless of the seed. */
export const ELECT_S1_SCRIPT: readonly ScriptItem[] = [scriptItemAt(1, { kind: 'TimeOut', server: 1 })]

/** Builds an intervention in which C1 sends `put x <value>` to `server`. */
export const clientPutIntervention = (value: string, server: number | null = 1): Unbranded<Intervention> => ({
  kind: 'Command',
  server,
  command: { kind: 'Put', key: 'x', value },
})

/** Returns factories for the fields of site interventions, on three sites. `a` and `b` are random integers. */
export function createSiteFieldFactories(server: ServerId, a: number, b: number) {
  const names = ['East', 'West', 'North']
  const sites = [a, b].map((n) => names[n % names.length] as string)
  const latency = micros(1 + 40 * (b % 1000))
  const places = [null, { kind: 'server', server }, { kind: 'site', site: sites[0] as string }] as const
  return {
    site: () => sites.shift(),
    sites: () => names.map((name) => ({ name, servers: name === sites[0] ? [server] : [] })),
    siteLatency: () => latency,
    siteLatencies: () => names.map((from) => names.map((to) => (from === to ? micros(500) : latency))),
    clientPlace: () => places[b % places.length],
  } satisfies Partial<InterventionFieldFactories>
}

/** Every kind of intervention, in the order of `INTERVENTION_SCHEMAS`. */
export const ALL_INTERVENTION_KINDS = Object.keys(INTERVENTION_SCHEMAS) as Intervention['kind'][]

/** One value factory per intervention field type. A factory returns `undefined` if no valid value exists. */
export type InterventionFieldFactories = {
  readonly [Type in IndependentFieldType]: () => InterventionFieldTypes[Type] | undefined
} & { readonly edit: (kind: Edit['kind']) => Edit | undefined }

/** The fields of an edit depend on each other, so an edit is built as a whole. */
type IndependentFieldType = {
  [Kind in keyof Schemas]: Schemas[Kind][1][keyof Schemas[Kind][1]]
}[Exclude<keyof Schemas, Edit['kind']>]
type Schemas = typeof INTERVENTION_SCHEMAS

/** Builds an intervention by calling the factory for each field. Returns `undefined` if any factory does. */
export function buildIntervention(
  kind: Intervention['kind'],
  make: InterventionFieldFactories,
): Intervention | undefined {
  if (isEditKind(kind)) return make.edit(kind)
  const fields = Object.entries(INTERVENTION_SCHEMAS[kind][1]).map(([name, type]) => [name, make[type]()])
  if (fields.some(([, value]) => value === undefined)) return undefined
  return { kind, ...Object.fromEntries(fields) }
}

/** A simulation for tests that collects every event, fact and message. */
export class RecordingTestSimulation implements SimulationObserver {
  readonly world: World
  readonly facts: { readonly at: Micros; readonly fact: Fact }[] = []
  readonly flights: InFlightMessage[] = []
  readonly ends: {
    readonly at: Micros
    readonly flight: InFlightMessage
    readonly how: 'arrived' | 'lost'
  }[] = []
  readonly events: { readonly at: Micros; readonly cause: number; readonly what: SimulationEventTrigger }[] =
    []

  constructor(given: TestRunOptions | SimulationConfig = {}) {
    this.world = new World('initial' in given ? given : createTestSimulationConfig(given))
    this.world.observer = this
  }

  /** Runs everything up to and including a time in milliseconds. */
  until(time: number): this {
    while (this.world.nextAt() <= millis(time)) this.world.advance()
    return this
  }

  factsOfKind<Kind extends Fact['kind']>(kind: Kind): (Fact & { kind: Kind })[] {
    return this.facts.flatMap(({ fact }) => (isOf(fact, kind) ? [fact] : []))
  }

  server(id: number) {
    return this.host(id).server
  }

  host(id: number) {
    const host = this.world.hostOf(serverId(id))
    if (host === undefined) throw new Error(`no S${id}`)
    return host
  }

  /**
   * Returns whether and when the `n`th message (1-based) on a link arrived or was lost; `undefined` if
   * neither yet.
   */
  end(from: number, to: number, n: number, copy = 0) {
    return this.ends.find(({ flight: { id } }) => {
      return id.from === from && id.to === to && id.n === n && id.copy === copy
    })
  }

  leaders(): ServerId[] {
    return this.world.hosts.filter(({ server, up }) => up && server.role === 'leader').map(({ id }) => id)
  }

  event(_: number, when: Micros, cause: number, what: SimulationEventTrigger): void {
    this.events.push({ at: when, cause, what })
  }

  fact(fact: Fact): void {
    this.facts.push({ at: this.world.now, fact })
  }

  sent(flight: InFlightMessage): void {
    this.flights.push(flight)
  }

  ended(flight: InFlightMessage, lost: MessageLossReason | null): void {
    this.ends.push({ at: micros(this.world.now), flight, how: lost === null ? 'arrived' : 'lost' })
  }
}

function isOf<Kind extends Fact['kind']>(fact: Fact, kind: Kind): fact is Fact & { kind: Kind } {
  return fact.kind === kind
}
