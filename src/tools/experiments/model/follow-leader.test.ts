import { expect, test } from 'vitest'
import { millis } from '#core/base/ids.ts'
import type { ScriptItem } from '#core/simulation/model/script.ts'
import {
  scriptItemAt as at,
  createTestSimulationConfig,
  RecordingTestSimulation,
} from '#core/simulation/testing/observed-run.ts'
import { followLeader } from './follow-leader.ts'

type Options = NonNullable<Parameters<typeof createTestSimulationConfig>[0]>

const SEEDS = Array.from({ length: 20 }, (_, i) => i + 2)

function leaderAt(ms: number, options: Options): number {
  const run = new RecordingTestSimulation({ servers: 5, ...options }).until(ms - 0.001)
  return run.factsOfKind('BecameLeader').at(-1)?.server ?? 0
}

const adapt = (script: readonly ScriptItem[], options: Options) =>
  followLeader(
    createTestSimulationConfig({ servers: 5, script }),
    createTestSimulationConfig({ servers: 5, script, ...options }),
    millis(10_000),
  )

const FIRST = leaderAt(900, {})

test('two crashes of the leader and a restart reach the right servers with every seed', {
  tags: 'slow',
}, () => {
  const crash = at(900, { kind: 'Crash', server: FIRST })
  const second = at(2000, { kind: 'Crash', server: leaderAt(2000, { script: [crash] }) })
  const written = [crash, second, at(2500, { kind: 'Restart', server: FIRST })]
  expect(adapt(written, {})).toEqual(written)
  const victims = new Set<number>()
  for (const seed of SEEDS) {
    const script = adapt(written, { seed })
    const [first, next] = [900, 2000].map((ms) => leaderAt(ms, { seed, script }))
    expect(script.map(({ act }) => 'server' in act && act.server)).toEqual([first, next, first])
    victims.add(first ?? 0)
  }
  expect(victims.size).toBe(5)
})

test('a partition keeps the leader in the minority, and a crash of a follower spares the leader', () => {
  const follower = (FIRST % 5) + 1
  for (const seed of SEEDS) {
    const leader = leaderAt(900, { seed })
    const [split] = adapt([at(900, { kind: 'Partition', groups: [[FIRST, follower]] })], { seed })
    expect(split?.act).toEqual({ kind: 'Partition', groups: [expect.arrayContaining([leader])] })
    const [crash] = adapt([at(900, { kind: 'Crash', server: follower })], { seed })
    expect(crash?.act).not.toMatchObject({ server: leader })
  }
})

test('a client that is placed next to the leader is next to it with every seed', () => {
  const placeAt = (server: number) =>
    at(900, { kind: 'PlaceClient', client: 11, place: { kind: 'server', server } })
  for (const seed of SEEDS)
    expect(adapt([placeAt(FIRST)], { seed })).toEqual([placeAt(leaderAt(900, { seed }))])
})

test('the link that was cut is the one that is restored, whoever leads by then', () => {
  const link = { from: FIRST, to: (FIRST % 5) + 1 }
  for (const seed of SEEDS) {
    const [cut, restore] = adapt([at(900, { kind: 'Cut', ...link }), at(3000, { kind: 'Mend', ...link })], {
      seed,
    })
    expect(restore?.act).toEqual({ ...cut?.act, kind: 'Mend' })
  }
})

test('the script waits for a slow first election, unless it never ends', () => {
  const written = [at(900, { kind: 'Crash', server: FIRST }), at(1200, { kind: 'Restart', server: FIRST })]
  const settings = { electionTimeoutMin: 1_000_000, electionTimeoutMax: 2_000_000 }
  const script = adapt(written, { settings })
  const [crashMs = 0, restartMs] = script.map((item) => item.at / 1000)
  expect(script[0]?.act).toEqual({ kind: 'Crash', server: leaderAt(crashMs, { settings }) })
  expect(restartMs).toBeCloseTo(crashMs + 300)
  expect(adapt(written, { settings: { loss: 1_000_000 } })).toEqual(written)
})
