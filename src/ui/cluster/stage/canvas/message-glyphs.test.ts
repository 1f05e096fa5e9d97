import { expect, test } from 'vitest'
import { createTestSimulationConfig, ELECT_S1_SCRIPT } from '#core/simulation/testing/observed-run.ts'
import { World } from '#core/simulation/world.ts'
import { computeStageLayout, defaultStageInsets, pointOnMessagePath } from '../layout/stage-layout.ts'
import { findMessageAtPoint, messageProgressFraction, quantizeMessageProgress } from './message-glyphs.ts'

test('with reduced motion, a message is picked where it is drawn', () => {
  const world = new World(createTestSimulationConfig({ script: ELECT_S1_SCRIPT }))
  while ([...world.network.inFlight.all()].length === 0) world.advance()
  const flights = [...world.network.inFlight.all()]
  const layout = computeStageLayout(5, 900, 600, defaultStageInsets(0))
  const now = world.now + 7000
  for (const flight of flights) {
    const { x, y } = pointOnMessagePath(
      layout,
      flight.message.from,
      flight.message.to,
      quantizeMessageProgress(messageProgressFraction(flight, now)),
    )
    expect(findMessageAtPoint(flights, layout, now, x, y, 1, true)).toBe(flight)
  }
})
