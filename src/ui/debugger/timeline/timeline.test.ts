import { describe, expect, test } from 'vitest'
import { micros, type ServerId, serverId } from '#core/base/ids.ts'
import type { MessageRecord, ServerStatusChange } from '#core/simulation/history/records.ts'
import { TimelineCamera } from './camera.ts'
import { computeAxisTicks } from './canvas/draw-annotations.ts'
import { findMessageLineAt, formatTimelineTooltip } from './hover.ts'
import { assignTimelineLabelsToRows } from './intervention-marks.ts'
import { findLastIndexAtOrBeforeTime, ServerStatusHistory } from './model/lane-indexes.ts'
import { computeTimelineLayout, serverLaneY } from './model/layout.ts'
import { MessageIntervalIndex } from './model/message-index.ts'
import {
  computeMessageLine,
  distanceToMessageLine,
  getCandidateIdFromMessageRecord,
  getMessageLineStyle,
  listMessageLines,
} from './model/message-lines.ts'
import {
  getVisibleTimelineTileRange,
  TIMELINE_TILE_WIDTH_PX,
  timelineTileOverlapsTimeRange,
} from './model/tiles.ts'

const message = (sentAt: number, endsAt: number, more: Partial<MessageRecord> = {}): MessageRecord => ({
  serial: sentAt,
  plannedEndsAt: endsAt as MessageRecord['endsAt'],
  n: 1,
  copy: 0,
  routine: false,
  from: serverId(1),
  to: serverId(2),
  kind: 'AppendEntries',
  tone: 'plain',
  sentAt: micros(sentAt),
  endsAt: micros(endsAt),
  lossReason: null,
  place: 1_000_000,
  event: 0,
  ...more,
})

const records = (messages: MessageRecord[], rewriteCount = 0, evicted = 0) => ({
  messages,
  rewriteCount,
  evicted: { messages: evicted },
})

describe('camera', () => {
  const at = (start: number, microsPerPixel: number, width: number) =>
    Object.assign(new TimelineCamera(), { start, microsPerPixel, width })

  test('xOf and timeAt are inverses', () => {
    const camera = at(5000, 250, 800)
    expect(camera.xOf(camera.timeAt(333))).toBeCloseTo(333)
    expect(camera.timeAt(0)).toBe(5000)
    expect(camera.xOf(5000 + 800 * 250)).toBe(800)
  })

  test('zooming keeps the time under the pointer fixed', () => {
    const camera = at(1_000_000, 1600, 1000)
    const time = camera.timeAt(700)
    camera.zoom(1.5, 700)
    expect(camera.microsPerPixel).toBeCloseTo(1600 / 1.5)
    expect(camera.xOf(time)).toBeCloseTo(700)
  })

  test('fit places the run between the left edge and the playhead anchor', () => {
    const camera = at(1_000_000, 1600, 1000)
    camera.fit(330_000)
    expect([camera.xOf(0), camera.xOf(330_000)].map(Math.round)).toEqual([12, 800])
    camera.fit(0)
    expect(camera.microsPerPixel).toBe(10)
  })

  test('zoom is limited in both directions', () => {
    const camera = at(0, 1600, 1000)
    for (let i = 0; i < 50; i++) camera.zoomStep(1)
    expect(camera.microsPerPixel).toBe(10)
    for (let i = 0; i < 50; i++) camera.zoomStep(-1)
    expect(camera.microsPerPixel).toBe(20_000)
  })

  test('stays at the start until the playhead reaches 80% of the width, then follows it', () => {
    const camera = at(0, 1000, 1000)
    let now = 0
    for (let i = 0; i < 300; i++) {
      now += 2000
      camera.advance(now, 16, true, false)
    }
    expect(camera.xOf(0)).toBeCloseTo(12)
    for (let i = 0; i < 1000; i++) {
      now += 2000
      camera.advance(now, 16, true, false)
    }
    expect(camera.xOf(now)).toBeCloseTo(800)
  })

  test('eases after a short seek during playback', () => {
    const camera = at(0, 1000, 1000)
    for (let now = 0; now < 5_000_000; now += 2000) camera.advance(now, 16, true, false)
    const before = camera.start
    camera.advance(4_400_000, 16, true, false)
    expect(Math.abs(camera.start - before)).toBeLessThan(100_000)
    for (let i = 0; i < 200; i++) camera.advance(4_400_000 + i, 16, true, false)
    expect(camera.xOf(4_400_200)).toBeCloseTo(800, 0)
  })

  test('jumps after a long seek', () => {
    const camera = at(0, 10, 1000)
    camera.advance(0, 16, true, false)
    camera.advance(90_000_000, 16, true, false)
    expect(camera.xOf(90_000_000)).toBeCloseTo(800)
  })

  test('does not move while a paused playhead is visible', () => {
    const camera = at(1_000_000, 1000, 1000)
    camera.advance(1_500_000, 16, false, false)
    camera.advance(1_600_000, 16, false, false)
    expect(camera.start).toBe(1_000_000)
    for (let i = 0; i < 300; i++) camera.advance(2_100_000, 16, false, false)
    expect(camera.xOf(2_100_000)).toBeCloseTo(800, 0)
  })

  test('scrolls a page at a time with reduced motion', () => {
    const camera = at(0, 1000, 1000)
    camera.advance(900_000, 16, true, true)
    expect(camera.start).toBe(0)
    camera.advance(970_000, 16, true, true)
    expect(camera.xOf(970_000)).toBeCloseTo(250)
  })

  test('panning stops following, and a step resumes it', () => {
    const camera = at(0, 1000, 1000)
    camera.advance(500_000, 16, true, false)
    camera.pan(200, 2_000_000)
    expect(camera.following).toBe(false)
    const { start } = camera
    camera.advance(510_000, 16, true, false)
    expect(camera.start).toBe(start)
    camera.advance(520_000, 16, false, false)
    expect(camera.following).toBe(true)
  })
})

describe('message index', () => {
  const found = (index: MessageIntervalIndex, from: number, to: number) => {
    const all: number[] = []
    index.forEachBetween(from, to, ({ serial }) => all.push(serial))
    return all
  }

  test('finds the messages in flight during a range, including slow ones', () => {
    const messages = Array.from({ length: 500 }, (_, i) => message(i * 100, i * 100 + 50))
    messages[3] = message(300, 40_000)
    const index = new MessageIntervalIndex()
    index.update(records(messages), () => undefined)
    expect(found(index, 20_000, 20_120)).toEqual([300, 20_000, 20_100])
    expect(found(index, 45_060, 45_090)).toEqual([])
  })

  test('agrees with a linear search', () => {
    const messages = Array.from({ length: 300 }, (_, i) => message(i * 10, i * 10 + ((i * 7919) % 997)))
    const index = new MessageIntervalIndex()
    index.update(records(messages), () => undefined)
    for (const [from, to] of [
      [0, 0],
      [500, 700],
      [2990, 9000],
    ] as const) {
      const plain = messages.flatMap(({ sentAt, endsAt }) => (sentAt <= to && endsAt >= from ? [sentAt] : []))
      expect(found(index, from, to)).toEqual(plain)
    }
  })

  test('invalidates only the ranges that changed', () => {
    const messages = [message(0, 10), message(5, 30), message(40, 60)]
    const index = new MessageIntervalIndex()
    const touched: number[][] = []
    const touch = (from: number, to: number) => touched.push([from, to])
    index.update(records(messages), touch)
    touched.length = 0
    index.update(records(messages, 1), touch)
    expect(touched).toEqual([])
    messages[1] = message(5, 90)
    messages.push(message(70, 80))
    index.update(records(messages, 2), touch)
    expect(touched).toEqual([
      [5, 30],
      [5, 90],
      [70, 80],
    ])
    expect(found(index, 85, 86)).toEqual([5])
  })

  test('drops messages that a rewrite truncated', () => {
    const messages = [message(0, 10), message(20, 30)]
    const index = new MessageIntervalIndex()
    index.update(records(messages), () => undefined)
    const touched: number[][] = []
    index.update(records(messages.slice(0, 1), 1), (from, to) => touched.push([from, to]))
    expect(touched).toEqual([[20, 30]])
    expect(found(index, 0, 100)).toEqual([0])
  })

  test('drops evicted messages without invalidating them', () => {
    const messages = Array.from({ length: 300 }, (_, i) => message(i * 10, i * 10 + 25))
    const index = new MessageIntervalIndex()
    index.update(records(messages), () => undefined)
    const touched: number[][] = []
    const left = [...messages.slice(100), message(3000, 3025)]
    index.update(records(left, 0, 100), (from, to) => touched.push([from, to]))
    expect(touched).toEqual([[3000, 3025]])
    expect(found(index, 0, 1001)).toEqual([1000])
    expect(found(index, 2999, 3001)).toEqual([2980, 2990, 3000])
  })
})

describe('server status index', () => {
  const change = (at: number, server: number, term: number): ServerStatusChange => ({
    event: 0,
    at: micros(at),
    server: serverId(server),
    role: 'follower',
    term,
    state: 'up',
  })

  test('groups changes by server and tracks term starts', () => {
    const index = new ServerStatusHistory()
    index.update([change(0, 1, 0), change(0, 2, 0), change(5, 2, 1), change(9, 1, 1)])
    expect(index.forServer(2).map(({ at }) => at)).toEqual([0, 5])
    expect(index.termStarts).toMatchObject([
      { at: 0, term: 0 },
      { at: 5, term: 1 },
    ])
  })

  test('rebuilds after the records are truncated', () => {
    const all = [change(0, 1, 0), change(5, 1, 1)]
    const index = new ServerStatusHistory()
    index.update(all)
    index.update([...all.slice(0, 1), change(7, 1, 1)])
    expect(index.termStarts.at(-1)).toMatchObject({ at: 7, term: 1 })
    expect(index.forServer(1)).toHaveLength(2)
  })

  test('findLastIndexAtOrBeforeTime returns the item in effect at a time', () => {
    const list = [{ at: 0 }, { at: 10 }, { at: 20 }]
    expect([-5, 0, 9, 10, 99].map((time) => findLastIndexAtOrBeforeTime(list, time))).toEqual([0, 0, 0, 1, 2])
  })

  test('the lane count includes servers that join later', () => {
    const index = new ServerStatusHistory()
    const change = { event: 0, role: 'follower', term: 0, state: 'up' } as const
    index.update([1, 2, 6].map((id) => ({ ...change, at: micros(id), server: serverId(id) })))
    expect(index.servers).toBe(6)
  })
})

describe('tiles', () => {
  const span = TIMELINE_TILE_WIDTH_PX * 1000

  test('cover the viewport, including negative times', () => {
    expect(getVisibleTimelineTileRange(-12_000, 1000, 1000)).toEqual([-1, 1])
    expect(getVisibleTimelineTileRange(span * 3 + 1, 1000, 1000)).toEqual([3, 4])
  })

  test('are stale only where something changed', () => {
    const stale = (from: number, to: number) =>
      [0, 1, 2, 3].filter((tile) => timelineTileOverlapsTimeRange(tile, from, to, 1000))
    expect(stale(span + 9000, span + 20_000)).toEqual([1])
    expect(stale(span - 9000, 2 * span + 9000)).toEqual([0, 1, 2])
    expect(stale(span + 1000, span + 2000)).toEqual([0, 1])
  })
})

describe('labels', () => {
  const label = (x: number, width: number, rank = 1) => ({ x, width, rank })

  test('take the bottommost free row, or are dropped if there is none', () => {
    expect(
      assignTimelineLabelsToRows([label(0, 50), label(20, 50), label(30, 50), label(60, 50)], 2),
    ).toEqual([1, 0, null, 1])
  })

  test('faults take priority over client commands', () => {
    expect(assignTimelineLabelsToRows([label(0, 50, 2), label(20, 50)], 1)).toEqual([null, 0])
  })

  test('storage loss takes priority over everything else', () => {
    expect(assignTimelineLabelsToRows([label(0, 50), label(20, 50), label(40, 50, 0)], 1)).toEqual([
      null,
      null,
      0,
    ])
  })

  test('keep their rows when scrolled', () => {
    const labels = [label(0, 80), label(40, 30), label(90, 60), label(100, 10)]
    const moved = labels.map(({ x, ...rest }) => ({ ...rest, x: x - 7321 }))
    expect(assignTimelineLabelsToRows(moved, 2)).toEqual(assignTimelineLabelsToRows(labels, 2))
  })
})

describe('layout', () => {
  test.each([
    [190, 1],
    [190, 5],
    [190, 9],
    [150, 9],
    [150, 3],
  ])('at %i px, %i lanes keep clear of labels and band', (height, servers) => {
    const layout = computeTimelineLayout(height, servers)
    const last = serverLaneY(layout, servers)
    expect(serverLaneY(layout, 1)).toBeGreaterThanOrEqual(15)
    expect(last).toBeLessThanOrEqual((layout.labelRows[0] ?? 0) - 14)
    expect(layout.bandTop + layout.bandHeight).toBeLessThan((layout.axis ?? 0) - 8)
    if (servers > 1) expect(layout.gap).toBeGreaterThan(8)
  })
})

describe('message lines', () => {
  const layout = computeTimelineLayout(190, 5)

  test.for<[MessageRecord['kind'], MessageRecord['tone'], string]>([
    ['RequestVote', 'plain', 'vote'],
    ['PreVote', 'plain', 'preVote'],
    ['PreVoteReply', 'accepted', 'preAccept'],
    ['PreVoteReply', 'refused', 'refuse'],
    ['InstallSnapshot', 'plain', 'snapshot'],
    ['InstallSnapshotReply', 'accepted', 'accept'],
    ['TimeoutNow', 'plain', 'timeoutNow'],
  ])('%s, %s, is drawn as %s', ([kind, tone, style]) => {
    expect(getMessageLineStyle(message(0, 10, { kind, tone }))).toBe(style)
  })

  test('vote requests and grants have a candidate, but other replies do not', () => {
    const candidate = (kind: MessageRecord['kind'], tone: MessageRecord['tone'] = 'plain') =>
      getCandidateIdFromMessageRecord(message(0, 10, { kind, tone, from: 3 as ServerId, to: 4 as ServerId }))
    expect([candidate('RequestVote'), candidate('RequestVoteReply', 'accepted')]).toEqual([3, 4])
    expect([candidate('RequestVoteReply', 'refused'), candidate('AppendEntriesReply', 'accepted')]).toEqual([
      null,
      null,
    ])
  })

  test('a lost message ends where it is lost', () => {
    const line = computeMessageLine(message(0, 1000, { lossReason: 'Cut', place: 500_000 }), layout)
    expect(line.y2).toBeCloseTo((serverLaneY(layout, 1) + serverLaneY(layout, 2)) / 2)
  })

  test('draws half a line if a trace has only the send or only the arrival', () => {
    const middle = (serverLaneY(layout, 1) + serverLaneY(layout, 2)) / 2
    const unsent = message(0, 1000, { unseen: 'sending' })
    expect(computeMessageLine(unsent, layout)).toMatchObject({ y1: middle, y2: serverLaneY(layout, 2) })
    expect(computeMessageLine(message(0, 1000, { unseen: 'arrival', place: 500_000 }), layout)).toMatchObject(
      {
        y1: serverLaneY(layout, 1),
        y2: middle,
      },
    )
    expect(formatTimelineTooltip(0, null, unsent)).toContain('the trace does not show it being sent')
  })

  test('a client’s message is a stub at the server’s lane', () => {
    const line = computeMessageLine(message(0, 1000, { kind: 'ClientRequest', from: 11 as ServerId }), layout)
    expect(line).toMatchObject({ t2: 1000, y2: serverLaneY(layout, 2) })
    expect(line.y1).toBeLessThan(line.y2)
    expect(line.t1).toBeGreaterThan(0)
  })

  test('distance is measured to the segment, not its extension', () => {
    const line = { t1: 0, y1: 0, t2: 1000, y2: 10 }
    expect(distanceToMessageLine(line, 500, 5, 100)).toBeCloseTo(0)
    expect(distanceToMessageLine(line, 2000, 10, 100)).toBeCloseTo(10)
  })

  test('picks the nearest message within the hit radius', () => {
    const index = new MessageIntervalIndex()
    index.update(records([message(0, 10_000), message(8000, 18_000)]), () => undefined)
    const y = (serverLaneY(layout, 1) + serverLaneY(layout, 2)) / 2
    expect(findMessageLineAt(index, layout, 13_000, y, 500)).toBe(8000)
    expect(findMessageLineAt(index, layout, 40_000, y, 500)).toBe(null)
  })

  test('narrowed to a server, draws and picks only the messages from or to it', () => {
    const index = new MessageIntervalIndex()
    const [s2, s3] = [serverId(2), serverId(3)]
    const sent = [
      message(0, 10_000),
      message(1, 10_000, { to: s3 }),
      message(2, 10_000, { from: s3, to: s2 }),
    ]
    index.update(records(sent), () => undefined)
    const lines = listMessageLines(index, layout, { start: 0, microsPerPixel: 100, width: 200 }, s3)
    expect(lines.map(({ record }) => record.serial)).toEqual([1, 2])
    const pickAtS2 = (server: ServerId) =>
      findMessageLineAt(index, layout, 10_000, serverLaneY(layout, 2), 100, server)
    expect([pickAtS2(serverId(1)), pickAtS2(s3), pickAtS2(serverId(4))]).toEqual([0, 2, null])
  })
})

test('the presentation layout fits the height and scales its text', () => {
  const [small, large] = [computeTimelineLayout(150, 5, true), computeTimelineLayout(300, 5, true)]
  expect(small.fontSize).toBeGreaterThanOrEqual(20)
  expect(small.gap).toBeGreaterThanOrEqual(small.fontSize)
  expect(small.bandTop + small.bandHeight).toBeLessThanOrEqual(150)
  expect(large.fontSize).toBe(2 * small.fontSize)
})

test('auto-fit keeps the whole run visible and restores the zoom afterward', () => {
  const camera = new TimelineCamera()
  const { microsPerPixel } = camera
  camera.startAutoFit(900_000)
  for (const now of [0, 900_000, 2_000_000, 5_000_000]) {
    camera.advance(now, 16, true, false)
    expect(camera.xOf(0)).toBeGreaterThanOrEqual(0)
    expect(camera.xOf(now)).toBeLessThan(camera.width)
  }
  camera.stopAutoFit()
  expect(camera.microsPerPixel).toBe(microsPerPixel)
  expect(camera.xOf(5_000_000)).toBeLessThan(camera.width)
})

test('a fit requested before the timeline is measured applies once it is', () => {
  const camera = new TimelineCamera()
  camera.fit(900_000)
  camera.resize(0)
  camera.resize(350)
  expect(camera.xOf(900_000)).toBeCloseTo(0.8 * 350)
})

test('axis ticks are round and independent of the scroll position', () => {
  const ticks = computeAxisTicks({ start: 50_000, microsPerPixel: 1000, width: 500 })
  expect(ticks).toEqual([100_000, 200_000, 300_000, 400_000, 500_000])
  expect(computeAxisTicks({ start: 99_999.7, microsPerPixel: 1000, width: 500 })[0]).toBe(100_000)
})
