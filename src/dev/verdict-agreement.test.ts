// @module-tag slow
// The command line and the page may not import each other, so they are compared here.

import { expect, test } from 'vitest'
import * as cases from '#analysis/causes/testing/cases.ts'
import { buildRunVerdict } from '#cli/run-verdict.ts'
import { getOutageRuns, OUTAGES } from '#content/lessons/course/course.ts'
import { SCENARIO_LIBRARY } from '#content/library/library.ts'
import type { Micros } from '#core/base/ids.ts'
import { createSafetyCheckedHistory } from '#core/check/checked-history.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { SimulationWorkerSession } from '#engine/worker/session.ts'
import { measureRun } from '#tools/experiments/model/testing/measure.ts'

test.for<{ id: string; scenario: Scenario }>([
  ...SCENARIO_LIBRARY,
  ...OUTAGES.map((lesson) => ({ id: lesson.id, scenario: getOutageRuns(lesson).outage })),
  ...Object.entries(cases).map(([id, scenario]) => ({ id, scenario })),
])('the page, `sim` and experiments agree about $id', ({ scenario }) => {
  const at = (Math.max(scenario.view.at, scenario.steps.at(-1)?.at ?? 0) + 1_000_000) as Micros
  const position = { kind: 'time', at } as const
  const session = new SimulationWorkerSession(() => 0)
  session.load({ scenario, epoch: 1 })
  const { safety, end } = session.frame({ position, window: { first: 'head', columns: 1 }, lastDelta: 0 })

  const history = createSafetyCheckedHistory(scenario)
  history.goTo(position)
  const { verdict, findings } = buildRunVerdict(history)
  const shown = [...safety.findings, ...(end?.fact ? [{ kind: end.fact.kind, event: end.event }] : [])]
  expect(findings).toMatchObject(shown.map(({ kind, event }) => ({ kind, event })))
  expect(verdict).toBe(end !== null || safety.violatedProperties.length > 0 ? 'violated' : 'safe')
  expect(measureRun('elections', scenario, at).isFinished).toBe(end === null)
})
