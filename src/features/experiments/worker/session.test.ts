import { expect, test } from 'vitest'
import type { Micros } from '#core/base/ids.ts'
import { createTestSimulationConfig, ELECT_S1_SCRIPT } from '#core/simulation/testing/observed-run.ts'
import { TrialWorkerSession } from './session.ts'

test('two sessions give identical responses to the same requests', () => {
  const setup = createTestSimulationConfig({ settings: { noOp: true }, script: ELECT_S1_SCRIPT })
  const responses = [new TrialWorkerSession(), new TrialWorkerSession()].map((session) => [
    session.handle({ kind: 'load', setup, outcome: 'two leaders', until: 300_000 as Micros }),
    session.handle({ kind: 'sample', batch: { events: 5, first: 10, count: 7 } }),
  ])
  expect(responses[0]).toMatchObject([
    { kind: 'plan', plan: { outcomePosition: null, horizon: 1_300_000 } },
    { kind: 'result', result: { batch: { events: 5, first: 10, count: 7 }, hits: 0 } },
  ])
  expect(responses[1]).toEqual(responses[0])
})

test('running trials before a scenario is loaded throws', () => {
  const job = { kind: 'sample', batch: { events: 0, first: 0, count: 1 } } as const
  expect(() => new TrialWorkerSession().handle(job)).toThrow('a scenario is loaded before trials run')
})
