import { expect, test } from 'vitest'
import { SCENARIO_LIBRARY } from '#content/library/library.ts'
import { micros, millis } from '#core/base/ids.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { advanceWorldTo } from '#core/simulation/history/position.ts'
import { World } from '#core/simulation/world.ts'
import { figure16Variation } from './model/built-in.ts'
import { resolveExperiment } from './model/definition.ts'
import { buildRunScenario } from './model/experiment.ts'
import { parseExperimentFile, serializeExperiment } from './model/experiment-file.ts'
import { withOriginalSettings, withSettings } from './state/edits.ts'

const scenario = SCENARIO_LIBRARY.find(({ id }) => id === 'leader-crash')?.scenario as Scenario

test('"The leader crashes" crashes the leader in every run, also after a slider has moved', () => {
  const created = parseExperimentFile(
    JSON.stringify({
      scenario: 'leader-crash',
      metric: 'time-without-leader',
      vary: [figure16Variation(150, 300), figure16Variation(300, 600)],
    }),
    () => scenario,
  )
  const slower = withSettings(created, { latencyMin: millis(30), latencyMax: millis(40) })
  for (const definition of [created, parseExperimentFile(serializeExperiment(slower))]) {
    const experiment = resolveExperiment(definition)
    for (const series of experiment.series)
      for (let run = 0; run < 20; run++) {
        const opened = buildRunScenario(experiment, series, run)
        const crash = opened.script.find(({ act }) => act.kind === 'Crash')
        const world = new World(opened)
        advanceWorldTo(world, micros((crash?.at ?? 0) - 1))
        const leader = world.hosts.find(({ server }) => server.role === 'leader')
        expect(crash?.act).toEqual({ kind: 'Crash', server: leader?.id })
      }
  }
  expect(withOriginalSettings(slower)).toEqual(created)
})
