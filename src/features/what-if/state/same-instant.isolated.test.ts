// @module-tag long/stepping

// Drives a comparison with random controls, while its workers answer late. At every pause, each side must show what its
// run shows alone at that instant.

import * as fc from 'fast-check'
import { expect, onTestFinished, test, vi } from 'vitest'
import { findRunDifferences } from '#analysis/compare/run-diff.ts'
import { summarizeSafetyChecks } from '#analysis/queries/safety.ts'
import { SCENARIO_LIBRARY } from '#content/library/library.ts'
import { type Micros, millis } from '#core/base/ids.ts'
import { byTestSize, FUZZ_SEED } from '#core/base/testing/test-size.ts'
import { createSafetyCheckedHistory } from '#core/check/checked-history.ts'
import { FRESH_SCENARIO, type Scenario } from '#core/scenario/scenario.ts'
import type { StoredPosition } from '#core/simulation/history/position.ts'
import { scriptItemAt } from '#core/simulation/testing/observed-run.ts'
import { Run } from '#engine/client/run/run.ts'
import { createDirectPort } from '#engine/client/run/testing/direct-port.ts'
import { addIntervention } from '#services/actions/edit.ts'
import {
  pauseAtTime,
  pausePlayback,
  resumePlayback,
  seekToAdjacentEventOfKind,
  seekToViewingTime,
  stepPlayback,
  stepPlaybackByEvent,
} from '#services/actions/playback.ts'
import { goToNextDifference } from './actions.ts'
import { isComparisonOver, type RunComparison, startRunComparison } from './comparison.ts'

vi.stubGlobal('requestAnimationFrame', () => undefined)
vi.stubGlobal('cancelAnimationFrame', () => undefined)
// The search for differences runs on an interval, and `open` takes its place.
vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })

/** The requests that the workers have yet to answer. */
let unanswered: (() => void)[] = []

function createLatePort() {
  const port = createDirectPort()
  const { postMessage } = port
  port.postMessage = (request) => void unanswered.push(() => postMessage(request))
  return port
}

async function answer(): Promise<void> {
  unanswered.shift()?.()
  await new Promise((resolve) => setImmediate(resolve))
}

async function settle(): Promise<void> {
  await answer()
  for (let count = 0; unanswered.length > 0; count++) {
    if (count > 500) expect.unreachable('The players keep asking for frames.')
    await answer()
  }
}

async function open(first: Scenario, second: Scenario, position: StoredPosition): Promise<RunComparison> {
  unanswered = []
  const original = new Run({ ...first, view: { ...FRESH_SCENARIO.view, ...position } })
  original.player.pause()
  original.start(createLatePort)
  await settle()
  const comparison = startRunComparison(original, { scenario: second }, createLatePort)
  onTestFinished(() => {
    comparison.close()
    original.close()
  })
  comparison.differences.setState(findRunDifferences(first, second, millis(1000)))
  await settle()
  return comparison
}

const getNow = ({ original }: RunComparison) => Math.floor(original.player.now) as Micros

/** Checks both sides against simulations of their own, which have run every event up to the shared time. */
function expectSameInstant(comparison: RunComparison): void {
  const runs = [comparison.original, comparison.variant]
  const at = getNow(comparison)
  const isBeforeAllEvents = at === 0 && runs.every(({ state }) => state.getState().frame?.eventCount === 0)
  for (const { player, state } of runs) {
    const { frame, scenario } = state.getState()
    const alone = createSafetyCheckedHistory(scenario)
    if (!isBeforeAllEvents) alone.goTo({ kind: 'time', at })
    expect([Math.floor(player.now), frame?.eventCount, frame?.safety, frame?.end !== null]).toEqual([
      at,
      alone.world.eventCount,
      summarizeSafetyChecks(alone),
      alone.hasEnded(),
    ])
  }
}

/** Plays up to a pause, or for a number of animation frames. Each gets only one answer from the workers. */
async function watch({ original }: RunComparison, frameCount = 2000, frameMs = 300): Promise<void> {
  for (let i = 0; i < frameCount && original.state.getState().playing; i++) {
    original.player.tick(frameMs)
    await answer()
  }
  pausePlayback(original)
  await settle()
}

async function step(comparison: RunComparison, direction: 1 | -1): Promise<void> {
  let hasBegun = false
  void stepPlayback(comparison.original, direction, comparison.variant).then(() => {
    hasBegun = true
  })
  while (!hasBegun) await answer()
  await watch(comparison)
}

/** What the user can do, each with a number from 0 to 99 that it may use. */
const MOVES = {
  play(comparison: RunComparison, n: number) {
    resumePlayback(comparison.original)
    return watch(comparison, 1 + n, 50 + 5 * n)
  },
  step: (comparison: RunComparison) => isComparisonOver(comparison) || step(comparison, 1),
  nextEvent: ({ original }: RunComparison) => stepPlaybackByEvent(original, 1),
  nextDifference: (comparison: RunComparison) => goToNextDifference(comparison),
  stepBack: (comparison: RunComparison) => step(comparison, -1),
  previousEvent: ({ original }: RunComparison) => stepPlaybackByEvent(original, -1),
  seek: ({ original }: RunComparison, n: number) => pauseAtTime(original, millis(5 * n)),
  // At the very start, a change comes before the other events of time 0.
  heal: ({ variant }: RunComparison) => variant.player.now > 0 && addIntervention(variant, { kind: 'Heal' }),
  scrub: ({ original }: RunComparison, n: number) => void seekToViewingTime(original, 300 * n),
}
type Move = keyof typeof MOVES
const DIRECTIONS: Partial<Record<Move, 1 | -1>> = {
  step: 1,
  nextEvent: 1,
  nextDifference: 1,
  stepBack: -1,
  previousEvent: -1,
}

/** Makes a move, and checks what it shows and that it has gone its way. */
async function move(comparison: RunComparison, name: Move, n = 0): Promise<void> {
  const before = getNow(comparison)
  const result = await MOVES[name](comparison, n)
  await settle()
  expectSameInstant(comparison)
  const moved = Math.sign(getNow(comparison) - before)
  const isAtEdge = before === 0 || isComparisonOver(comparison) || result === false
  const direction = DIRECTIONS[name]
  if (name === 'play') expect(moved).not.toBe(-1)
  if (direction !== undefined) expect(isAtEdge ? [0, direction] : [direction]).toContain(moved)
}

/** With a constant latency, the replies to a broadcast all arrive at one time. */
const BASE: Scenario = {
  ...FRESH_SCENARIO,
  settings: { ...FRESH_SCENARIO.settings, latencyMin: millis(10), latencyMax: millis(10) },
}

/** S1 and S2 campaign together. If votes are not remembered, both win at 20 ms after `ms`, which ends the run. */
const createRace = (ms: number, isBuggy: boolean): Scenario => ({
  ...BASE,
  settings: { ...BASE.settings, voteTwice: isBuggy },
  script: [1, 2].map((server, skip) => scriptItemAt(ms, { kind: 'TimeOut', server }, skip)),
})

const fromLibrary = (id: string): Scenario =>
  SCENARIO_LIBRARY.find((entry) => entry.id === id)?.scenario ?? expect.unreachable(id)

const START = { at: millis(0), skip: 0 }

test.for<[string, () => [Scenario, Scenario]]>([
  ['neither ends', () => [createRace(0, false), createRace(10, false)]],
  ['the original ends', () => [createRace(10, true), createRace(10, false)]],
  ['the variant ends', () => [createRace(10, false), createRace(0, true)]],
  ['the original ends first', () => [createRace(10, true), createRace(20, true)]],
  ['the variant ends first', () => [createRace(20, true), createRace(10, true)]],
  ['both end together', () => [createRace(10, true), { ...createRace(10, true), servers: 3 }]],
  [
    'a violation does not end its run',
    () => [fromLibrary('stale-read-read-index'), fromLibrary('stale-read')],
  ],
])(
  'at every pause, both sides show one whole instant, if %s',
  { tags: 'sized' },
  async ([, getScenarios]) => {
    const names = fc.constantFrom(...(Object.keys(MOVES) as Move[]), 'play')
    const moves = fc.array(fc.tuple(names, fc.nat(99)), { minLength: 12, maxLength: 12 })
    const property = fc.property(moves, async (chosen) => {
      const comparison = await open(...getScenarios(), START)
      for (const [name, n] of chosen) await move(comparison, name, n)
    })
    await fc.assert(property, {
      seed: FUZZ_SEED,
      numRuns: byTestSize({ quick: 2, full: 7, long: 20 }),
      endOnFailure: true,
    })
  },
)

const listVerdicts = ({ original, variant }: RunComparison) =>
  [original, variant].map(({ state }) => state.getState().frame?.violation?.kind)

test.for([16, 100, 300])(
  'runs that fail at one time are both shown to, with frames of %i ms',
  async (frameMs) => {
    const comparison = await open(
      createRace(10, true),
      { ...createRace(10, true), servers: 3 },
      { at: millis(29), skip: null },
    )
    resumePlayback(comparison.original)
    await watch(comparison, 5000, frameMs)
    expect([getNow(comparison), ...listVerdicts(comparison)]).toEqual([
      millis(30),
      'ElectionSafety',
      'ElectionSafety',
    ])
  },
)

test('the next difference lies past the original’s end, and there is none past the variant’s', async () => {
  const comparison = await open(createRace(10, true), createRace(50, true), START)
  const times: number[] = []
  while (times.length < 20 && goToNextDifference(comparison)) {
    await settle()
    times.push(getNow(comparison))
  }
  expect(times).toEqual([10, 20, 30, 50, 60, 70].map(millis))
  expect(isComparisonOver(comparison)).toBe(true)
})

test('going to the previous intervention passes all those of one instant', async () => {
  const race = createRace(10, false)
  const scenario = { ...race, script: [scriptItemAt(5, { kind: 'Crash', server: 5 }), ...race.script] }
  const comparison = await open(scenario, race, { at: millis(10), skip: null })
  void seekToAdjacentEventOfKind(comparison.original, 'act', -1)
  await settle()
  expect(getNow(comparison)).toBe(millis(5))
})

const BETWEEN_TIMEOUTS = { at: millis(10), skip: 1 }

test('a change applies between the events of one instant, if the comparison has opened there', async () => {
  const { original, variant } = await open(createRace(10, false), createRace(10, false), BETWEEN_TIMEOUTS)
  addIntervention(variant, { kind: 'Heal' })
  await settle()
  expect(variant.state.getState().scenario.script.map(({ act }) => act.kind)).toEqual([
    'TimeOut',
    'Heal',
    'TimeOut',
  ])
  expect([original, variant].map(({ state }) => state.getState().frame?.eventCount)).toEqual([1, 2])
})

test('runs that have diverged open on a whole instant', async () => {
  expectSameInstant(await open(createRace(10, false), createRace(0, false), BETWEEN_TIMEOUTS))
})

test('once both runs have ended, seeking further takes back neither end', async () => {
  const comparison = await open(createRace(10, true), createRace(50, true), START)
  for (const n of [20, 30]) await move(comparison, 'seek', n)
  expect([getNow(comparison), ...listVerdicts(comparison)]).toEqual([
    millis(150),
    'ElectionSafety',
    'ElectionSafety',
  ])
})
