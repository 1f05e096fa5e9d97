import { expect, test } from 'vitest'
import { logIndex, serverId, term } from '#core/base/ids.ts'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'
import { findCatchUpLeaderFor } from './ServerStateSections.tsx'

const leader = (id: number, leaderTerm: number, learner: number, state: ServerViewModel['state'] = 'up') =>
  ({
    id: serverId(id),
    role: 'leader',
    state,
    currentTerm: term(leaderTerm),
    leaderState: { change: { learners: [serverId(learner)], round: leaderTerm, upTo: logIndex(7) } },
  }) as unknown as ServerViewModel

test('finds the live leader with the highest term that is catching up a learner (Thesis §4.2.1)', () => {
  const servers = [leader(1, 1, 4), leader(2, 3, 4), leader(3, 4, 4, 'down')]
  expect(findCatchUpLeaderFor({ servers }, serverId(4))).toEqual({ id: 2, round: 3, upTo: 7 })
  expect(findCatchUpLeaderFor({ servers }, serverId(5))).toBe(null)
})
