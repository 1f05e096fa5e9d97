import { expect, test } from 'vitest'
import { firstLeader, setupOf } from '../../../core/simulation/testing/test-kit.ts'
import { World } from '../../../core/simulation/world.ts'
import { flightAt, progress, stepped } from './flights.ts'
import { insetsOf, layOut, pointOnWay } from './geometry.ts'

test('with reduced motion, a message is picked where it is drawn', () => {
  const world = new World(setupOf({ script: firstLeader }))
  while ([...world.network.flights.all()].length === 0) world.advance()
  const flights = [...world.network.flights.all()]
  const layout = layOut(5, 900, 600, insetsOf(900, 0))
  const now = world.now + 7000
  for (const flight of flights) {
    const { x, y } = pointOnWay(
      layout,
      flight.message.from,
      flight.message.to,
      stepped(progress(flight, now)),
    )
    expect(flightAt(flights, layout, now, x, y, 1, true)).toBe(flight)
  }
})
