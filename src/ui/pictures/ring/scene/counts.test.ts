import { describe, expect, test } from 'vitest'
import { millis, serverId } from '#core/base/ids.ts'
import { DEFAULT_SCENARIO, FRESH_SCENARIO, type Scenario } from '#core/scenario/scenario.ts'
import type { Intervention } from '#core/simulation/model/script.ts'
import { playMoments } from '#engine/client/schedule/testing/play-moments.ts'
import { buildRingScene } from './ring-scene.ts'

const STEP_MS = 40
const [s1, s2] = [serverId(1), serverId(2)]
const PUT: Intervention = { kind: 'Command', server: s1, command: { kind: 'Put', key: 'x', value: '1' } }

/** Plays a run in which S1 is elected, takes a write, confirms a read that a server got, and takes another write. */
function play(reader: typeof s1) {
  const acts: [number, Intervention][] = [
    [1, { kind: 'TimeOut', server: s1 }],
    [30, PUT],
    [200, { kind: 'Command', server: reader, command: { kind: 'Get', key: 'x' } }],
    [500, PUT],
  ]
  const scenario: Scenario = {
    ...DEFAULT_SCENARIO,
    settings: { ...DEFAULT_SCENARIO.settings, reads: 'readIndex', followerReads: 'readIndex' },
    script: acts.map(([ms, act]) => ({ at: millis(ms), skip: 0, act })),
  }
  return Array.from(playMoments(scenario, { stepMs: STEP_MS, until: millis(520) }), (moment) => {
    const { servers, clients } = buildRingScene(moment, { width: 620, height: 480 })
    const { status, statusOpacity } = servers[0] ?? expect.unreachable()
    const parts = status?.label.rows.flat() ?? []
    return {
      isReading: moment.now > millis(200),
      granted: parts.find((part) => part.kind === 'tally')?.tally.granted ?? 0,
      statusOpacity,
      clientOpacity: clients[0] === undefined ? 0 : (clients[0].opacity ?? 1),
    }
  })
}

describe.for([s1, s2])('with a read sent to S%i', (reader) => {
  const frames = play(reader)

  test('the confirmations are counted for two seconds, and stay across the line for two more', () => {
    const counts = frames.flatMap(({ isReading, granted }) => (isReading && granted > 0 ? granted : []))
    expect([...new Set(counts)]).toEqual([1, 2, 3])
    expect(STEP_MS * counts.filter((granted) => granted < 3).length).toBeGreaterThan(2000)
    expect(STEP_MS * counts.filter((granted) => granted === 3).length).toBeGreaterThan(2000)
  })

  test('no tally comes or goes between two frames', () => {
    const shown = frames.map(({ granted, statusOpacity }) => (granted > 0 ? statusOpacity : 0))
    expect(getLargestStep(shown)).toBeLessThan(0.35)
  })

  test('the client fades in, once', () => {
    const shown = frames.map(({ clientOpacity }) => clientOpacity)
    expect(shown).toEqual(shown.toSorted((a, b) => a - b))
    expect([shown[0], shown.at(-1)]).toEqual([0, 1])
    expect(getLargestStep(shown)).toBeLessThan(0.35)
  })
})

test.for([3, 5, 9])('all %i votes of a first election join the tally, under the same words', (servers) => {
  const moments = playMoments({ ...FRESH_SCENARIO, servers }, { stepMs: 200, until: millis(300) })
  const victory = Array.from(moments).flatMap((moment) => {
    const leader = moment.frame.servers.findIndex(({ role }) => role === 'leader')
    const { status } = buildRingScene(moment, { width: 900, height: 700 }).servers[leader] ?? {}
    const [dots, words] = status?.label.rows.flat() ?? []
    return dots?.kind === 'tally' ? { granted: dots.tally.granted, words } : []
  })
  const majority = (servers + 1) / 2
  const words = { text: expect.stringContaining(`${majority}`) }
  expect(victory[0]).toMatchObject({ granted: majority, words })
  // The full tally is shown for at least a second.
  expect(victory.at(-5)).toMatchObject({ granted: servers, words })
})

const getLargestStep = (values: readonly number[]): number =>
  Math.max(...values.slice(1).map((value, i) => Math.abs(value - (values[i] ?? 0))))
