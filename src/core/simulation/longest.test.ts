import { expect, test } from 'vitest'
import { History } from './history.ts'
import { type Length, LONGEST } from './longest.ts'
import { stateHash } from './state-hash.ts'
import { firstLeader, setupOf } from './testing/test-kit.ts'
import { World } from './world.ts'

const busy = setupOf({ script: firstLeader, settings: { clientRate: 100 } })
/** All messages are lost, so there is one election after another. */
const leaderless = setupOf({ settings: { loss: 1_000_000 } })

test.each<[keyof Length, number, typeof busy]>([
  ['events', 5000, busy],
  ['entries', 70, busy],
  ['commands', 90, busy],
  ['terms', 20, leaderless],
])('a run stops when it has come to its last of the %s', (what, most, setup) => {
  const longest = { ...LONGEST, [what]: most }
  const world = new World(setup, longest)
  while (world.advance());
  const fact = { kind: 'TooLong', what, most }
  expect(world.halted).toMatchObject({ event: world.events - 1, fact })
  const { entries, terms, events, clients } = world
  const commands = clients.reduce((sum, { lastSerial }) => sum + lastSerial, 0)
  expect({ entries, terms, events, commands }[what]).toBe(most)
})

test('what a run has come to is the same where it is gone back and forth', () => {
  const straight = new World(busy)
  while (straight.events < 3000) straight.advance()
  const history = new History(busy, () => ({
    atStart: null,
    after: () => null,
    mark: () => null,
    backTo: () => undefined,
  }))
  for (const events of [2500, 300, 2800, 1, 3000]) history.seek(events)
  expect(stateHash(history.world)).toBe(stateHash(straight))
  const { entries, terms } = history.world
  expect([entries, terms]).toEqual([straight.entries, straight.terms])
  expect(entries).toBe(straight.hosts[0]?.server.log.length)
})
