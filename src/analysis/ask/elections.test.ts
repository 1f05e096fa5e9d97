import { expect, test } from 'vitest'
import { SCENARIO_LIBRARY } from '#content/library/library.ts'
import { type Micros, millis } from '#core/base/ids.ts'
import { advanceWorldTo } from '#core/simulation/history/position.ts'
import { World } from '#core/simulation/world.ts'
import { forecastElections } from './elections.ts'

function at(id: string, ms: number) {
  const scenario = SCENARIO_LIBRARY.find((entry) => entry.id === id)?.scenario
  if (scenario === undefined) throw new Error(`the library has no ${id}`)
  const world = new World(scenario)
  advanceWorldTo(world, millis(ms) as Micros)
  return forecastElections(scenario, world.snapshot())
}

const winners = (all: ReturnType<typeof at>) => all.filter(({ wins }) => wins).map(({ server }) => server)

test('Figure 8 (d): a server without the entry on a majority can still win (§5.4.2)', () => {
  const all = at('figure-8-overwritten', 386)
  expect(winners(all)).toEqual([2, 3, 5])
  expect(all[0]?.noElectionReason).toBe('down')
  const loser = all[3]
  expect(loser?.refusals.map(({ voter, why }) => [voter, why.kind])).toEqual(
    expect.arrayContaining([
      [2, 'LogBehind'],
      [3, 'LogBehind'],
      [5, 'LogBehind'],
    ]),
  )
})

test('Figure 7: who can win is decided by the last term, then the length (§5.4.1)', () => {
  const all = at('figure-7', 1)
  expect(winners(all)).toEqual([1, 2, 4, 5])
})

test('Figure 7: a loser hears from every server with a newer log, not only from the quickest', () => {
  const refusers = at('figure-7', 1)[6]?.refusals.map(({ voter }) => voter)
  expect(refusers?.sort()).toEqual([1, 2, 3, 4, 5, 6])
})

test('the current leader is reported as already leading', () => {
  expect(
    at('first-election', 900).filter(({ noElectionReason }) => noElectionReason === 'leads'),
  ).toHaveLength(1)
})
