import { expect, test } from 'vitest'
import { SAFETY_PROPERTY_TEXT } from '#content/narration/safety/safety.ts'
import { serverId, term } from '#core/base/ids.ts'
import type { Role } from '#core/raft/model/server.ts'
import { formatLeaders, SAFETY_PROPERTY_COUNT } from './ClusterStatusChips.tsx'

const server = (id: number, role: Role, currentTerm: number) => ({
  id: serverId(id),
  state: 'up' as const,
  role,
  currentTerm: term(currentTerm),
})

test.for<[string, number, ReturnType<typeof server>[], string]>([
  ['there is none', 2, [server(1, 'follower', 2), server(2, 'candidate', 2)], 'none'],
  ['one leads the latest term', 2, [server(1, 'follower', 2), server(2, 'leader', 2)], 'S2'],
  ['a candidate is a term ahead', 2, [server(1, 'leader', 1), server(5, 'candidate', 2)], 'S1 (term 1)'],
  ['one is stale', 3, [server(1, 'leader', 1), server(5, 'leader', 3)], 'S5, S1 (term 1)'],
])('formats the leaders when %s', ([, latest, servers, text]) => {
  expect(formatLeaders(servers, latest)).toBe(text)
})

test('the safety property count matches Figure 3', () => {
  const all = Object.values(SAFETY_PROPERTY_TEXT).filter(({ section }) => section === 'Fig. 3')
  expect(SAFETY_PROPERTY_COUNT).toBe(all.length)
})
