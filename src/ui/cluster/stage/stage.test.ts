import { describe, expect, test } from 'vitest'
import { logIndex, type Micros, micros, NEVER, serverId, term } from '#core/base/ids.ts'
import type { LogEntry } from '#core/raft/model/log.ts'
import type { InstallSnapshot, Message } from '#core/raft/model/messages.ts'
import type { InFlightMessage } from '#core/simulation/network.ts'
import { BASIC_CLUSTER_SETTINGS } from '#core/simulation/settings.ts'
import type { LeaderViewModel, ServerViewModel } from '#engine/protocol/protocol.ts'
import {
  encodeMessageGlyphData,
  getCandidateIdFromMessage,
  getMessageGlyphKind,
  MESSAGE_GLYPH_DATA_RADIX,
} from './canvas/message-glyphs.ts'
import { PACKED_TIMER_STRIDE, packServerTimers, STAGE_TIMER_KINDS } from './canvas/packed-scene.ts'
import { messageGlyphColor, type StagePalette } from './canvas/palette.ts'
import { findVoteInUndecidedElection } from './diagram/ClusterDiagram.tsx'
import {
  MIN_FONT_SIZE_PX,
  roleLabelBaseline,
  roleLabelFontSize,
  SERVER_DISC_RADIUS,
} from './layout/glyph-metrics.ts'
import {
  computeStageLayout,
  defaultStageInsets,
  interpolateStageLayout,
  presentationStageInsets,
} from './layout/stage-layout.ts'

const insets = { top: 50, bottom: 78 }
/** Minimum gap between a label and another server's disc, in pixels. */
const MIN_GAP_PX = 6

describe('layout interpolation', () => {
  const [five, six] = [computeStageLayout(5, 900, 600, insets), computeStageLayout(6, 900, 600, insets)]

  test('moves existing servers and starts a new one at its final position', () => {
    expect(interpolateStageLayout(five, six, 0).servers.slice(0, 5)).toEqual(five.servers)
    expect(interpolateStageLayout(five, six, 0).servers[5]).toEqual(six.servers[5])
    expect(interpolateStageLayout(five, six, 1)).toEqual(six)
  })

  test('drops a removed server immediately', () => {
    expect(interpolateStageLayout(six, five, 0.5).servers).toHaveLength(5)
    expect(interpolateStageLayout(six, five, 0.5).scale).toBeCloseTo((five.scale + six.scale) / 2)
  })
})

test.for([
  [688, 540],
  [1032, 810],
  [550, 614],
  [2064, 1620],
] as const)(
  'in presentation mode, servers stay in bounds and clear of the chips: %i×%i',
  ([width, height]) => {
    for (const count of [1, 2, 3, 4, 5, 6, 7, 8, 9]) {
      const insets = presentationStageInsets(count, 1, width / 36)
      const { servers, scale } = computeStageLayout(count, width, height, insets)
      for (const { x, y } of servers) {
        expect(x + (SERVER_DISC_RADIUS + 20) * scale).toBeLessThanOrEqual(width)
        expect(x - SERVER_DISC_RADIUS * scale).toBeGreaterThan(0)
        expect(y - SERVER_DISC_RADIUS * scale).toBeGreaterThan(insets.top)
      }
    }
  },
)

test.for([
  // The smallest heights that stage.css allows.
  [320, 484, 9],
  [390, 484, 9],
  [640, 338, 5],
  [640, 380, 9],
  [844, 338, 5],
  [560, 330, 5],
  [782, 376, 9],
  [782, 449, 9],
  [1024, 700, 9],
] as const)('no server overlaps the label of the one above it: %i×%i', ([width, height, maxServers]) => {
  for (let count = 2; count <= maxServers; count++) {
    const { servers, scale, radius } = computeStageLayout(count, width, height, defaultStageInsets())
    const size = roleLabelFontSize(scale, MIN_FONT_SIZE_PX)
    const halfLabel = 2.4 * size * scale // half the width of “Candidate”
    for (const { x, y } of servers) {
      const foot = y + (roleLabelBaseline(size) + 2) * scale
      const under = servers.filter((other) => other.y > y && Math.abs(other.x - x) < radius + halfLabel)
      for (const other of under) expect(other.y - radius).toBeGreaterThanOrEqual(foot + MIN_GAP_PX)
    }
  }
})

test('an extra row of chips moves the ring down', () => {
  for (const width of [782, 390]) {
    const [top, lower] = [0, 1].map(
      (rows) => computeStageLayout(9, width, 449, defaultStageInsets(rows)).servers[0]?.y,
    )
    expect(lower).toBeGreaterThan(top ?? Infinity)
  }
})

const [s1, s2] = [serverId(1), serverId(2)]
const envelope = { from: s1, to: s2, leader: s1, term: term(2) }
const chunk = (offset: number, bytes: number): InstallSnapshot => ({
  ...envelope,
  kind: 'InstallSnapshot',
  leaderId: s1,
  lastIncludedIndex: logIndex(9),
  lastIncludedTerm: term(2),
  offset,
  bytes,
  done: offset + bytes === 100,
  snapshot: {
    lastIncludedIndex: logIndex(9),
    lastIncludedTerm: term(2),
    store: new Map(),
    sessions: new Map(),
    configuration: { index: logIndex(0), configuration: { voters: [s1, s2], next: null } },
    bytes: 100,
  },
  rpcId: 1,
})

describe('message glyphs', () => {
  const glyphKind = (message: Message) => getMessageGlyphKind({ message } as InFlightMessage)
  const reply = { ...envelope, requestTerm: term(3), voteGranted: true }

  test('pre-votes and votes have different glyphs (Thesis §9.6)', () => {
    const preVoteGlyphs = [
      glyphKind({ ...reply, kind: 'PreVoteReply' }),
      glyphKind({ ...reply, kind: 'PreVoteReply', voteGranted: false }),
    ]
    expect(preVoteGlyphs).toEqual(['preAccept', 'preRefuse'])
    expect(glyphKind({ ...reply, kind: 'RequestVoteReply' })).toBe('accept')
    expect(glyphKind({ ...envelope, kind: 'TimeoutNow' })).toBe('timeoutNow')
  })

  test('a snapshot glyph encodes its progress and last included term (§7)', () => {
    const layers = [chunk(0, 20), chunk(20, 40), chunk(60, 40)].map((message) =>
      Math.floor(encodeMessageGlyphData(message) / MESSAGE_GLYPH_DATA_RADIX),
    )
    expect(layers).toEqual([0, 2, 4])
    expect(encodeMessageGlyphData(chunk(0, 100)) % MESSAGE_GLYPH_DATA_RADIX).toBe(2)
  })

  test('vote requests and grants use the candidate’s color, but refusals do not (§5.2)', () => {
    const request = { candidateId: s1, lastLogIndex: logIndex(0), lastLogTerm: term(0), transfer: false }
    const vote: Message = { ...reply, from: s2, to: s1, kind: 'RequestVoteReply' }
    expect(getCandidateIdFromMessage({ ...envelope, ...request, kind: 'RequestVote' })).toBe(1)
    expect(getCandidateIdFromMessage(vote)).toBe(1)
    expect(getCandidateIdFromMessage({ ...vote, voteGranted: false })).toBeNull()
    const palette = {
      terms: ['teal', 'orange'],
      glyphs: { accept: 'green', refuse: 'red' },
    } as unknown as StagePalette
    const color = (message: Message) =>
      messageGlyphColor(palette, glyphKind(message), encodeMessageGlyphData(message))
    expect(color(vote)).toBe('teal')
    expect(color({ ...vote, to: s2 })).toBe('orange')
    expect(color({ ...vote, voteGranted: false })).toBe('red')
  })

  test('the highest terms of Figure 7 are encoded without wrapping', () => {
    const entries = [7, 8].map((entryTerm) => ({ index: logIndex(1), term: term(entryTerm) }) as LogEntry)
    const sent = { ...envelope, kind: 'AppendEntries', entries } as unknown as Message
    expect([
      encodeMessageGlyphData(sent) % MESSAGE_GLYPH_DATA_RADIX,
      Math.floor(encodeMessageGlyphData(sent) / MESSAGE_GLYPH_DATA_RADIX),
    ]).toEqual([7, 8])
  })
})

test('a follower shows whom it voted for until that election is decided (§5.2)', () => {
  const server = (id: number, role: string, votedFor: number, currentTerm = 1) =>
    ({ id, role, state: 'up', votedFor, currentTerm }) as unknown as ServerViewModel
  const voter = server(2, 'follower', 1)
  expect(findVoteInUndecidedElection(voter, [server(1, 'candidate', 1), voter])).toBe(1)
  expect(findVoteInUndecidedElection(voter, [server(1, 'leader', 1), voter])).toBeNull()
  expect(findVoteInUndecidedElection(voter, [server(1, 'candidate', 1, 2), voter])).toBeNull()
})

describe('timers', () => {
  const leaderState: LeaderViewModel = {
    transfer: null,
    change: null,
    reads: [],
    leaseUntil: micros(400_000),
    quorumDue: micros(450_000),
    batchDue: NEVER,
    batchFrom: logIndex(0),
  }
  const writing = {
    until: micros(310_000),
    durableIndex: logIndex(3),
    durableTerm: term(1),
    durableVote: null,
    held: 0,
  }
  const server = (overrides: Partial<ServerViewModel>) =>
    ({
      id: s1,
      state: 'up',
      currentTerm: term(1),
      electionSetAt: 0 as Micros,
      electionDue: NEVER,
      clockRate: 1000,
      leaderState: null,
      writing: null,
      diskLatency: null,
      ...overrides,
    }) as ServerViewModel
  const timersOf = (frame: ServerViewModel) => {
    const packed = packServerTimers([frame], { ...BASIC_CLUSTER_SETTINGS, diskLatency: micros(20_000) })
    return Array.from({ length: packed.length / PACKED_TIMER_STRIDE }, (_, i) => {
      const [which = 0, , , , from, to] = packed.subarray(
        i * PACKED_TIMER_STRIDE,
        (i + 1) * PACKED_TIMER_STRIDE,
      )
      return [STAGE_TIMER_KINDS[which], from, to]
    })
  }

  test('lease and CheckQuorum timers last for the minimum election timeout', () => {
    expect(timersOf(server({ leaderState }))).toEqual([
      ['lease', 250_000, 400_000],
      ['quorum', 300_000, 450_000],
    ])
  })

  test('timers last twice as long with a clock at half speed', () => {
    expect(timersOf(server({ leaderState, clockRate: 500 }))[0]).toEqual(['lease', 100_000, 400_000])
  })

  test('a write lasts for the disk latency and is omitted on a stopped server', () => {
    expect(timersOf(server({ writing }))).toEqual([['write', 290_000, 310_000]])
    expect(timersOf(server({ writing, diskLatency: micros(5000) }))).toEqual([['write', 305_000, 310_000]])
    expect(timersOf(server({ writing: { ...writing, until: NEVER } }))).toEqual([])
    expect(timersOf(server({ writing, state: 'down' }))).toEqual([])
  })
})
