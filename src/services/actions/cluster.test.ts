import { describe, expect, it } from 'vitest'
import { type ServerId, serverId } from '#core/base/ids.ts'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import type { Settings } from '#core/simulation/model/settings.ts'
import type { Frame, ServerViewModel } from '#engine/protocol/protocol.ts'
import { buildInitialFrame } from '#engine/worker/testing/in-process-worker.ts'
import { getNextServerId } from './cluster.ts'
import {
  diffMembership,
  listLeadershipTransferTargets,
  whyCannotChangeMembers,
  whyCannotTransferLeadership,
} from './leader-requests.ts'

const ids = (...all: number[]): ServerId[] => all.map(serverId)

function frameOf(servers: number, membership: Settings['membership'] = 'single'): Frame {
  const frame = buildInitialFrame({ ...DEFAULT_SCENARIO, servers })
  return { ...frame, settings: { ...frame.settings, membership } }
}

/** Returns S1 as leader, with optional overrides. */
function leaderFrame(changed: Partial<ServerViewModel> = {}): ServerViewModel {
  const [server] = frameOf(3).servers
  if (server === undefined) throw new Error('there is no S1')
  const none = {
    change: null,
    reads: [],
    hasCommittedInTerm: true,
    leaseUntil: null,
    quorumDue: Infinity,
    batchDue: Infinity,
  }
  const leaderState = { transfer: null, ...none } as unknown as ServerViewModel['leaderState']
  return { ...server, role: 'leader', leaderState, ...changed }
}

describe('getNextServerId', () => {
  it('returns the next id, up to nine', () => {
    expect([getNextServerId(frameOf(5)), getNextServerId(frameOf(8)), getNextServerId(frameOf(9))]).toEqual([
      6,
      9,
      null,
    ])
  })
})

describe('a membership change', () => {
  it('lists the servers to add and remove', () => {
    expect(diffMembership(ids(1, 3, 4), ids(1, 2, 3))).toEqual({ add: [4], remove: [2] })
  })

  it.each<[readonly ServerId[], Settings['membership'], RegExp | null]>([
    [ids(1, 2, 3, 4), 'single', null],
    [ids(1, 2), 'single', null],
    [ids(1, 2, 3), 'single', /already/],
    [ids(), 'joint', /at least one/],
    [ids(1, 2, 4), 'single', /one server at a time/],
    [ids(1, 2, 4), 'joint', null],
    [ids(4, 5), 'jump', null],
  ])('to %j, %s', (wanted, membership, expected) => {
    const message = whyCannotChangeMembers(wanted, ids(1, 2, 3), frameOf(5, membership))
    if (expected === null) expect(message).toBeNull()
    else expect(message).toMatch(expected)
  })

  it('is refused if the servers are already being added', () => {
    const frame = frameOf(5)
    const change = { target: ids(1, 2, 3, 4), learners: ids(4), round: 1, upTo: 0, due: 0 }
    const { leaderState } = leaderFrame()
    const catchingUp = {
      ...frame,
      servers: [leaderFrame({ leaderState: { ...leaderState, change } as never })],
    }
    expect(whyCannotChangeMembers(ids(1, 2, 3, 4), ids(1, 2, 3), catchingUp)).toBe(
      'S4 is already being added.',
    )
    expect(whyCannotChangeMembers(ids(1, 2, 3, 5), ids(1, 2, 3), catchingUp)).toBeNull()
    expect(whyCannotChangeMembers(ids(1, 2), ids(1, 2, 3), catchingUp)).toBeNull()
    const command = { kind: 'ChangeMembers', add: ids(4, 5), remove: [] }
    const asking = { ...frame, clients: [{ pending: [{ command }] } as never] }
    expect(whyCannotChangeMembers(ids(1, 2, 3, 4, 5), ids(1, 2, 3), asking)).toBe(
      'S4 and S5 are already being added.',
    )
  })
})

describe('leadership', () => {
  it('can be transferred to any other voter', () => {
    const members = { index: 0 as never, voters: ids(1, 2), next: ids(2, 4), committed: false }
    expect(listLeadershipTransferTargets(leaderFrame())).toEqual([2, 3])
    expect(listLeadershipTransferTargets(leaderFrame({ members }))).toEqual([2, 4])
  })

  it('can be transferred only by a running leader with no transfer in progress', () => {
    const transfer = { to: serverId(2), due: 0 as never, told: false }
    const { leaderState } = leaderFrame()
    expect(whyCannotTransferLeadership(leaderFrame())).toBeNull()
    expect(whyCannotTransferLeadership(leaderFrame({ state: 'paused' }))).toBe('S1 is paused.')
    expect(whyCannotTransferLeadership(leaderFrame({ role: 'follower', leaderState: null }))).toBe(
      'S1 is not the leader.',
    )
    expect(
      whyCannotTransferLeadership(leaderFrame({ leaderState: leaderState && { ...leaderState, transfer } })),
    ).toBe('S1 is already transferring leadership to S2.')
  })
})
