// @module-tag long/liveness

import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { SCENARIO_LIBRARY } from '#content/library/library.ts'
import { type Micros, millis, type ServerId, serverId } from '../base/ids.ts'
import { byTestSize, FUZZ_SEED } from '../base/testing/test-size.ts'
import { majoritySize } from '../raft/model/configuration.ts'
import type { Server } from '../raft/model/server.ts'
import { hasCommittedInCurrentTerm } from '../raft/replication/commit.ts'
import type { ScriptItem, SimulationConfig } from '../simulation/model/script.ts'
import { DEFAULT_SETTINGS, type Settings } from '../simulation/model/settings.ts'
import { World } from '../simulation/world.ts'

const RUNS = byTestSize({ quick: 15, full: 150, long: 15_000 })

/** Elections take a random time. In 10,000 runs, the slowest took seven election timeouts. */
const ELECTION_DEADLINE_MICROS = 12 * DEFAULT_SETTINGS.electionTimeoutMax

/** Returns each leader with its term. A server wins a term only once, so equal results mean no leader changed. */
const leadersOf = ({ hosts }: World): [ServerId, number][] =>
  hosts.filter(({ server }) => isEstablishedLeader(server)).map(({ id, server }) => [id, server.currentTerm])

const isEstablishedLeader = (server: Server): boolean =>
  server.role === 'leader' && hasCommittedInCurrentTerm(server)

function runUntil(world: World, time: number): void {
  while (world.nextAt() <= time && world.advance());
}

/** Asserts that one leader emerges within the deadline after the last intervention, and remains leader. */
function expectLeader(setup: SimulationConfig): void {
  const world = new World(setup)
  const last = setup.script.at(-1)?.at ?? 0
  runUntil(world, last + ELECTION_DEADLINE_MICROS)
  const elected = leadersOf(world)
  expect(elected, JSON.stringify(setup)).toHaveLength(1)
  runUntil(world, last + 2 * ELECTION_DEADLINE_MICROS)
  expect(leadersOf(world), JSON.stringify(setup)).toEqual(elected)
}

const at = (time: Micros, act: ScriptItem['act']): ScriptItem => ({ at: time, skip: 0, act })
const idsOf = (servers: number) => Array.from({ length: servers }, (_, i) => serverId(i + 1))

interface Cuts {
  readonly time: Micros
  /** For each link, whether it is cut. */
  readonly cut: readonly boolean[]
}

/** Returns interventions that heal the network and then cut the given links, except among `connected` servers. */
function cutLinks({ time, cut }: Cuts, servers: number, connected: readonly ServerId[]): ScriptItem[] {
  const ids = idsOf(servers)
  const links = ids.flatMap((from) => ids.filter((to) => to !== from).map((to) => ({ from, to })))
  return [
    at(time, { kind: 'Heal' }),
    ...links
      .filter(({ from, to }, i) => cut[i] && !(connected.includes(from) && connected.includes(to)))
      .map((link) => at(time, { kind: 'Cut', ...link })),
  ]
}

const settings: fc.Arbitrary<Partial<Settings>> = fc.record({
  reads: fc.constantFrom('log', 'lease'),
  pipeline: fc.constantFrom(0, 4),
  snapshotAt: fc.constantFrom(0, 5),
  diskLatency: fc.constantFrom(millis(0), millis(5)),
  clientRate: fc.constantFrom(0, 20),
})

/** Cuts random links several times so that the logs diverge. The last round leaves a majority connected. */
const setups: fc.Arbitrary<SimulationConfig> = fc.integer({ min: 3, max: 7 }).chain((servers) => {
  const cut = fc.array(fc.boolean(), { minLength: servers ** 2, maxLength: servers ** 2 })
  const time = fc.integer({ min: 0, max: 3_000_000 }) as fc.Arbitrary<Micros>
  const majority = fc.shuffledSubarray(idsOf(servers), { minLength: majoritySize(idsOf(servers)) })
  return fc
    .record({
      seed: fc.nat(),
      settings,
      majority,
      cuts: fc.array(fc.record({ time, cut }), { minLength: 1, maxLength: 5 }),
    })
    .map(({ seed, settings, majority, cuts }) => {
      const inOrder = cuts.toSorted((a, b) => a.time - b.time)
      const script = inOrder.flatMap((round, i) =>
        cutLinks(round, servers, i === cuts.length - 1 ? majority : []),
      )
      const all = { ...DEFAULT_SETTINGS, ...settings, preVote: true, checkQuorum: true }
      return { seed, servers, settings: all, initial: null, script }
    })
})

describe('a stable leader is elected within the deadline', () => {
  it('whenever a majority is connected, with PreVote and CheckQuorum (Thesis §6.2, §9.6)', {
    tags: 'sized',
  }, async () => {
    await fc.assert(fc.property(setups, expectLeader), { numRuns: RUNS, seed: FUZZ_SEED })
  })

  it.each([18, 30, 36, 45, 77, 142, 151, 175])(
    'with CheckQuorum alone, although S1 keeps requesting votes it cannot receive (seed %i)',
    (seed) => {
      const entry = SCENARIO_LIBRARY.find(({ id }) => id === 'one-way-cut-check-quorum')
      if (entry === undefined) throw new Error('it is in the library')
      const { scenario } = entry
      const script = scenario.script.filter(({ act }) => act.kind !== 'Heal')
      expectLeader({ ...scenario, settings: { ...scenario.settings, noOp: true }, seed, script })
    },
  )
})
