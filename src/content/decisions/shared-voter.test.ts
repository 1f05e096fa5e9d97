import { expect, test } from 'vitest'
import {
  arePicksComplete,
  completePicks,
  splitPicks,
  togglePick,
} from '#analysis/decisions/majority-picks.ts'
import { advanceWorldTo } from '#core/simulation/history/position.ts'
import type { Fact } from '#core/simulation/model/facts.ts'
import { World } from '#core/simulation/world.ts'
import { buildSharedVoterScenario } from './shared-voter.ts'

function listMajorities(servers: number): number[][] {
  const ids = Array.from({ length: servers }, (_, i) => i + 1)
  return Array.from({ length: 2 ** servers }, (_, bits) => ids.filter((id) => (bits >> (id - 1)) & 1)).filter(
    ({ length }) => length === Math.floor(servers / 2) + 1,
  )
}

test.each([3, 4, 5, 6])(
  '§5.4.3: every step is true for any two majorities of %i servers',
  { tags: 'slow' },
  (servers) => {
    for (const holders of listMajorities(servers))
      for (const voters of listMajorities(servers)) {
        const scenario = buildSharedVoterScenario({ serverCount: servers, holders, voters })
        const [shared] = splitPicks([...holders, ...voters], servers).shared
        const world = new World(scenario)
        const facts: Fact[] = []
        world.observer = {
          fact: (fact) => facts.push(fact),
        }
        const all = () => world.hosts.map(({ server }) => server)
        const visit = (step: number) => advanceWorldTo(world, scenario.steps.at(step)?.at ?? world.now)

        visit(0)
        expect(all().flatMap(({ id, log }) => (log.length === 2 ? id : []))).toEqual(holders)
        const leader = all().find(({ role }) => role === 'leader')
        expect([leader?.commitIndex, leader?.log.buffer[1]?.term]).toEqual([2, leader?.currentTerm])

        const isSame = holders.join() === voters.join()
        expect(scenario.steps).toHaveLength(isSame ? 2 : 3)
        if (!isSame) {
          visit(1)
          expect(all().find(({ role }) => role === 'candidate')?.log.length).toBe(1)
          expect(facts).toContainEqual(
            expect.objectContaining({ server: shared, why: expect.objectContaining({ kind: 'LogBehind' }) }),
          )
        }

        visit(-1)
        const winner = all().find(({ id }) => id === shared)
        expect([winner?.role, winner?.log.length]).toEqual(['leader', 2])
        const supporters = all().filter(
          ({ currentTerm, votedFor }) => currentTerm === winner?.currentTerm && votedFor === shared,
        )
        expect(supporters.map(({ id }) => id)).toEqual(voters)
      }
  },
)

test('a second pick of a server takes it out of the group being picked, but not out of a finished one', () => {
  expect(togglePick([1, 2], 1, 5)).toEqual([2])
  expect(togglePick([1, 2, 3], 1, 5)).toEqual([1, 2, 3, 1])
  expect(togglePick([1, 2, 3, 1], 1, 5)).toEqual([1, 2, 3])
})

test.each([[[]], [[4]], [[5, 1, 2]], [[1, 2, 3, 3]]])(
  'the picks %j are completed with one shared server',
  (picks) => {
    const completed = completePicks(picks, 5)
    expect(arePicksComplete(completed, 5)).toBe(true)
    expect(completed.slice(0, picks.length)).toEqual(picks)
    expect(splitPicks(completed, 5).shared).toHaveLength(1)
  },
)
