import { expect, test } from 'vitest'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import type { ScenarioStep } from '#core/scenario/step.ts'
import type { SimulationConfig } from '#core/simulation/model/script.ts'
import { crash, ELECT_S1, get, put, shortRun } from '#core/simulation/testing/short-scripts.ts'
import { playTo } from '#engine/client/schedule/testing/play-moments.ts'
import { buildCloseUp, type StepCloseUpId } from './build-close-up.ts'
import { replayToStep } from './replay.ts'
import { link, stepAt } from './testing/close-up-lesson.ts'

function draw(id: StepCloseUpId, setup: SimulationConfig, step: ScenarioStep, ms: number) {
  const moment = playTo(ms, setup)
  const { servers } = moment.frame
  const subject = { step, replay: replayToStep({ ...DEFAULT_SCENARIO, ...setup }, step), earlierStages: [] }
  const pane = { width: 930, height: 540, minFontSize: 10, hasOpenQuestion: false }
  return buildCloseUp(id, moment, subject, {
    ...pane,
    targets: step.targets,
    servers,
    serversAtStep: servers,
  })
}

test('a history has a bar from each request to its reply, or to the present', () => {
  const setup = shortRun({}, ELECT_S1, [50, put()], [100, get()])
  const { shapes, description } = draw('history', setup, stepAt(150, []), 110)
  expect(description).toEqual([expect.stringMatching(/x←1 → done/), expect.stringMatching(/no reply/)])
  const bars = shapes.filter((shape) => shape.kind === 'rect')
  expect(bars.map(({ style }) => style)).toEqual(['solid', 'unwritten'])
  const [write = expect.unreachable(), read = expect.unreachable()] = bars.map(({ box }) => box)
  const pixelsPerMs = (read.x - write.x) / 50
  expect(write.width / pixelsPerMs).toBeCloseTo(40)
  expect(read.width / pixelsPerMs).toBeCloseTo(10)
})

test('a message has no fields before it is sent, and is not called lost before it is', () => {
  const setup = shortRun({}, ELECT_S1, [2, crash(2)])
  const readAt = (ms: number) => draw('message', setup, stepAt(5, [], link(1, 2)), ms).description.join()
  expect(readAt(0)).not.toMatch(/candidateId/)
  expect(readAt(5)).toMatch(/candidateId = S1/)
  expect(readAt(5)).not.toMatch(/S2, lost/)
  expect(readAt(12)).toMatch(/S2, lost/)
})
