// @module-tag long/stages

import { range } from 'd3-array'
import { expect, test } from 'vitest'
import { findRuleOfBeat } from '#analysis/story/rules.ts'
import { SCENARIO_LIBRARY } from '#content/library/library.ts'
import { micros, millis } from '#core/base/ids.ts'
import { byTestSize, FUZZ_SEED, splitByTestSize } from '#core/base/testing/test-size.ts'
import { FRESH_SCENARIO, type Scenario } from '#core/scenario/scenario.ts'
import { HeadlessPlayback } from '#engine/client/schedule/testing/play-moments.ts'
import { createEventfulRun } from '../testing/stage-situations.ts'
import { toCaptionSubject } from './caption-subject.ts'
import { createRandomRun } from './testing/fault-runs.ts'

const RUN_COUNT = byTestSize({ full: 10, long: 200 })

/** Lists the beats, of stepping and of Auto speed, whose rule no server has evaluated in any of their events. */
function listUnevaluatedRules(scenario: Scenario): string[] {
  return (['detail', 'main'] as const).flatMap((level) => {
    const playback = new HeadlessPlayback(scenario, { level })
    const at = micros((scenario.script.at(-1)?.at ?? 0) + millis(400))
    playback.frameAt({ kind: 'time', at })
    const beats = playback.schedule.beats.filter((beat) => beat.position.at <= at).slice(0, 150)
    expect(beats).not.toEqual([])
    return beats.flatMap((beat) => {
      const { fact } = toCaptionSubject(beat, playback.momentAt(beat.viewingMs)).record
      const rule = findRuleOfBeat(
        beat.stage,
        fact,
        beat.facts.map((record) => record.fact),
      )
      const evaluated = beat.changes
        .flatMap(({ eventCount }) => playback.frameAt({ kind: 'events', eventCount }).lastEvent?.inputs ?? [])
        .flatMap(({ evaluations }) => evaluations.map((evaluation) => evaluation.rule))
      return rule === null || evaluated.includes(rule) ? [] : `${rule} for ${fact.kind} at ${beat.stage}`
    })
  })
}

test.for(splitByTestSize(SCENARIO_LIBRARY, 20))(
  'the rule of each beat of $id was evaluated in it',
  { tags: 'sized' },
  ({ scenario }) => {
    expect(listUnevaluatedRules(scenario)).toEqual([])
  },
)

test.for(range((FUZZ_SEED - 1) * RUN_COUNT, FUZZ_SEED * RUN_COUNT))(
  'so it was in the random runs %i',
  { tags: 'slow' },
  (seed) => {
    for (const setup of [createRandomRun(seed), createEventfulRun(seed)])
      expect(listUnevaluatedRules({ ...FRESH_SCENARIO, ...setup })).toEqual([])
  },
)
