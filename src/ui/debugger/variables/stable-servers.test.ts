import { expect, test } from 'vitest'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'
import { areServersEqualIgnoringTimers } from './stable-servers.ts'

const peer = { id: 2, matchIndex: 3, heartbeatDue: 10 }
const server = { id: 1, commitIndex: 3, electionDue: 10, tailTerms: [1], peers: [peer] }
const alone = (changes: object) => [{ ...server, ...changes } as unknown as ServerViewModel]

test.each([
  [{ electionDue: 20 }, true],
  [{ peers: [{ ...peer, heartbeatDue: 20 }] }, true],
  [{ commitIndex: 4 }, false],
  [{ tailTerms: [2] }, false],
  [{ peers: [{ ...peer, matchIndex: 4 }] }, false],
  [{ peers: [] }, false],
])('after the change %j, equality ignoring timers is %s', (changes, isAlike) => {
  expect(areServersEqualIgnoringTimers(alone({}), alone(changes))).toBe(isAlike)
})
