import { expect, test } from 'vitest'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import { sourceText } from '#dev/testing/source-text.ts'
import { InvalidExperimentError, resolveExperiment } from './definition.ts'
import {
  decodeExperimentLink,
  encodeExperimentLink,
  parseExperimentFile,
  serializeExperiment,
} from './experiment-file.ts'

const VALID = { scenario: 'fresh', metric: 'elections', vary: [{ label: 'a' }] }
const read = (change: object) =>
  parseExperimentFile(JSON.stringify({ ...VALID, ...change }), (id) =>
    id === 'fresh' ? DEFAULT_SCENARIO : undefined,
  )

const parse = (change: object) => resolveExperiment(read(change))

test('a series changes the size and settings of an inline scenario', () => {
  const scenario = { whitewater: 1, seed: 9, settings: { preVote: true } }
  const { series, runs } = parse({
    scenario,
    vary: [{ label: 'lossy', servers: 3, settings: { loss: 50_000 } }],
  })
  expect(runs).toBe(1000)
  expect(series).toMatchObject([
    { label: 'lossy', scenario: { seed: 9, servers: 3, settings: { preVote: true, loss: 50_000 } } },
  ])
})

const crashOf = (server: number, at: number) => ({
  whitewater: 1,
  seed: 1,
  script: [{ at, act: { kind: 'Crash', server } }],
})

test.for([
  [{ metric: 'toString' }, 'metric must be one of'],
  [{ seeds: 5 }, 'unknown field, "seeds"'],
  [{ runs: 0 }, 'runs must be a whole number'],
  [{ runs: 100_000, limitMs: 600_000 }, 'Lower the number of runs'],
  [{ vary: [] }, '"vary" must list'],
  [{ vary: [{}] }, 'label is missing'],
  [{ vary: [{ label: 'a', servers: 10 }] }, 'Series 1 is invalid'],
  [{ vary: [{ label: 'a', settings: { lose: 1 } }] }, 'lose'],
  [{ vary: [{ label: 'a', servers: 3, leader: 4 }] }, 'S4 cannot be the leader'],
  [{ vary: [{ label: 'a', settings: [] }] }, 'must be a JSON object'],
  [{ scenario: crashOf(5, 0), vary: [{ label: 'a', servers: 3 }] }, 'The series “a” is invalid'],
  [{ scenario: 'nothing' }, 'no built-in scenario named "nothing"'],
  [{ scenario: { seed: 1 } }, 'The scenario is invalid'],
  [{ scenario: crashOf(1, 20_000_000) }, 'reached before the last intervention'],
  [{ metric: 'commit-latency' }, 'sends no commands'],
] as const)('%j is rejected', ([change, message]) => {
  expect(() => parse(change)).toThrow(InvalidExperimentError)
  expect(() => parse(change)).toThrow(message)
})

test('a series can resize a cluster that has initial logs and cut links, and choose its leader', () => {
  const follower = { currentTerm: 2, votedFor: 1, log: [] }
  const scenario = {
    whitewater: 1,
    seed: 1,
    initial: [{ ...follower, isLeader: true }, follower, follower, follower, follower],
    script: [2, 5].map((from) => ({ at: 0, act: { kind: 'Cut', from, to: 1 } })),
  }
  const vary = [
    { label: 'smaller', servers: 3 },
    { label: 'larger', servers: 7, leader: 6 },
  ]
  const described = parse({ scenario, vary }).series.map(({ scenario: { initial, script } }) => ({
    roles: initial?.map(({ isLeader }) => (isLeader ? 'L' : 'f')).join(''),
    cuts: script.length,
  }))
  expect(described).toEqual([
    { roles: 'Lff', cuts: 1 },
    { roles: 'fffffLf', cuts: 2 },
  ])
})

test('an experiment survives its file and its link', async () => {
  const definition = read({ title: 'Größe 大小', runs: 7, vary: [{ label: 'a', settings: { loss: 1 } }] })
  expect(parseExperimentFile(serializeExperiment(definition))).toEqual(definition)
  expect(await decodeExperimentLink((await encodeExperimentLink(definition)) ?? '')).toEqual(definition)
})

test('a truncated or mistyped link is rejected', async () => {
  const link = (await encodeExperimentLink(read({}))) ?? ''
  await expect(decodeExperimentLink(link.slice(0, -9))).rejects.toThrow(
    sourceText('experimentLinkIncomplete'),
  )
  await expect(decodeExperimentLink('figure-61')).rejects.toThrow(sourceText('noSuchExperiment'))
})

test('an experiment that is too large for a link gets none', async () => {
  const script = Array.from({ length: 2000 }, (_, at) => ({ at, act: { kind: 'TimeOut', server: 1 } }))
  expect(await encodeExperimentLink(read({ scenario: { whitewater: 1, seed: 1, script } }))).toBeNull()
})
