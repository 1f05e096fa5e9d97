// @module-tag long/ask

import { expect, it } from 'vitest'
import { byTestSize } from '#core/base/testing/test-size.ts'
import { createSafetyCheckedHistory } from '#core/check/checked-history.ts'
import { runRandomEdits } from '#core/check/testing/fuzz-plans.ts'
import { entriesBetween, lastIndex } from '#core/raft/model/log.ts'
import { findEventCauses } from '../causes/event-causes.ts'
import { findRecordedEpisodes } from '../episodes/testing/recorded-episodes.ts'
import { analyzeClusterProgress } from './ask.ts'
import { forecastElections } from './elections.ts'
import { SimulationForkPoint } from './forked-simulation.ts'
import { analyzeEntryLoss } from './loss.ts'

const SEEDS = Array.from({ length: byTestSize({ full: 25, long: 50 }) }, (_, i) => i + 1)

it.for(SEEDS)(
  'every question has an answer after random edits with seed %i',
  { tags: 'slow' },
  async (seed) => {
    const { setup, world: end } = await runRandomEdits(seed)
    const history = createSafetyCheckedHistory(setup)
    history.goTo({ kind: 'time', at: end.now })
    const { world, recording } = history
    const last = world.event
    for (const { start } of findRecordedEpisodes(recording, setup.settings))
      expect(start.event).toBeLessThanOrEqual(last)

    const state = world.snapshot()
    const fork = new SimulationForkPoint(setup, state)
    expect(forecastElections(setup, state)).toHaveLength(state.hosts.length)
    expect(analyzeClusterProgress(fork)).toHaveProperty('recoveryPlan')
    const [entry] = state.hosts.flatMap(({ server: { log } }) =>
      entriesBetween(log, lastIndex(log), lastIndex(log)),
    )
    if (entry !== undefined) expect(analyzeEntryLoss(fork, entry)).toHaveProperty('lossExample')

    for (const { event } of recording.facts.slice(-3))
      expect(findEventCauses(history, event)[0]?.event).toBe(event)
  },
)
