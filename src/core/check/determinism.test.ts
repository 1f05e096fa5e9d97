import { describe, expect, it } from 'vitest'
import { splitByTestSize } from '../base/testing/test-size.ts'
import { hashWorldState } from '../simulation/cluster/state-hash.ts'
import type { SimulationConfig } from '../simulation/model/script.ts'
import { World } from '../simulation/world.ts'
import { SafetyChecker } from './safety-checker.ts'
import {
  computeStateHashesDuringRun,
  DETERMINISM_CORPUS,
  EVENT_COUNTS_TO_HASH_AT,
  hashDeterminismCorpus,
} from './testing/corpus.ts'
import { EXPECTED_CORPUS_STATE_HASHES } from './testing/expected-hashes.ts'

const corpus = splitByTestSize(Object.entries(DETERMINISM_CORPUS), 10)
const END = EVENT_COUNTS_TO_HASH_AT.at(-1) as number
/** The number of events between state hashes, and between keyframes. */
const HASH_INTERVAL = 500

/** Returns the state hash after every `HASH_INTERVAL` events, keyed by event count. */
function hashesAlong(world: World, end = END): Map<number, number> {
  const hashes = new Map<number, number>()
  while (world.eventCount < end && world.advance())
    if (world.eventCount % HASH_INTERVAL === 0) hashes.set(world.eventCount, hashWorldState(world))
  return hashes
}

const straightRuns = new Map<SimulationConfig, Map<number, number>>()

/** Returns the cached hashes of an uninterrupted run, which the other runs are compared with. */
function straightHashes(setup: SimulationConfig): Map<number, number> {
  const hashes = straightRuns.get(setup) ?? hashesAlong(new World(setup))
  straightRuns.set(setup, hashes)
  return hashes
}

describe('a simulation', () => {
  it('matches the recorded state hashes', () => {
    // If the change is intentional, increment ENGINE_VERSION and regenerate EXPECTED_CORPUS_STATE_HASHES.
    expect(hashDeterminismCorpus()).toEqual(EXPECTED_CORPUS_STATE_HASHES)
  })

  it.each(corpus)('is deterministic: %s', { tags: 'sized' }, (name, setup) => {
    const first = straightHashes(setup)
    expect(first.size).toBe(END / HASH_INTERVAL)
    expect(hashesAlong(new World(setup))).toEqual(first)
    expect(first.get(END)).toBe(EXPECTED_CORPUS_STATE_HASHES[name]?.[EVENT_COUNTS_TO_HASH_AT.indexOf(END)])
  })

  it.each(corpus)('has the same history after a JSON round trip: %s', { tags: 'sized' }, (name, setup) => {
    const copy = JSON.parse(JSON.stringify(setup)) as SimulationConfig
    expect(computeStateHashesDuringRun(copy)).toEqual(EXPECTED_CORPUS_STATE_HASHES[name])
  })

  it.each(corpus)('has the same history from every keyframe: %s', { tags: 'sized' }, (_, setup) => {
    const straight = straightHashes(setup)
    const world = new World(setup)
    const keyframes = [world.snapshot()]
    while (world.eventCount < END && world.advance())
      if (world.eventCount % HASH_INTERVAL === 0) keyframes.push(world.snapshot())
    for (const keyframe of keyframes.reverse()) {
      world.restore(keyframe)
      if (keyframe.eventCount > 0) expect(hashWorldState(world)).toBe(straight.get(keyframe.eventCount))
      // Any state missing from a keyframe would show within two intervals.
      const again = hashesAlong(world, Math.min(END, keyframe.eventCount + 2 * HASH_INTERVAL))
      expect(again).toEqual(
        new Map([...again.keys()].map((eventCount) => [eventCount, straight.get(eventCount)])),
      )
    }
  })

  it.each(corpus)('satisfies all safety properties: %s', { tags: 'sized' }, (_, setup) => {
    const world = new World(setup)
    const checker = new SafetyChecker(world)
    expect(checker.initialViolation).toBeNull()
    let violation = null
    while (violation === null && world.eventCount < END && world.advance())
      violation = checker.afterEvent(world)
    expect(violation).toBeNull()
    expect(world.halted).toBeNull()
  })
})

it('different seeds produce different histories', () => {
  const hashes = [1, 2, 3, 4].map((seed) =>
    computeStateHashesDuringRun({ ...(DETERMINISM_CORPUS['quiet'] as SimulationConfig), seed }).at(-1),
  )
  expect(new Set(hashes).size).toBe(4)
})
