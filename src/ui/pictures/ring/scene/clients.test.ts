import { expect, test } from 'vitest'
import { millis, serverId } from '#core/base/ids.ts'
import { scenarioFromJson } from '#core/scenario/from-json.ts'
import { FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import {
  expireElectionTimer,
  HEAL_NETWORK,
  isolateServer,
  scriptItemAtMs,
} from '#core/simulation/model/script-builders.ts'
import { playTo } from '#engine/client/schedule/testing/play-moments.ts'
import { BUILT_IN_LESSONS, listRestingPictures } from '../../testing/resting-pictures.ts'
import { getLibraryScenario, stepThrough } from '../testing/ring-runs.ts'
import { layOutLabel } from './label.ts'
import { formatCommand } from './message-labels.ts'
import { buildRingScene } from './ring-scene.ts'

test('a client names or counts every command that has had no reply', () => {
  let mostOpen = 0
  for (const moment of stepThrough(getLibraryScenario('minority-leader'), 200)) {
    const open = moment.frame.clients[0]?.pending ?? []
    const [client] = buildRingScene(moment, { width: 620, height: 480 }).clients
    const texts = (client?.label.rows.flat() ?? []).flatMap((part) => ('text' in part ? part.text : []))
    const named = open.filter(({ command }) => texts.some((text) => text.includes(formatCommand(command))))
    const counted = Number(/^\+?(\d+) /.exec(texts.at(-1) ?? '')?.[1] ?? 0)
    expect(named.length + counted, texts.join()).toBe(open.length)
    mostOpen = Math.max(mostOpen, open.length)
  }
  expect(mostOpen).toBe(3)
})

test('a client’s name stays beside its command, instead of being pushed against the frame', () => {
  const [moment] = [...stepThrough(getLibraryScenario('minority-leader'), 260)].slice(-1)
  const [client] = buildRingScene(moment ?? expect.unreachable(), { width: 620, height: 480 }).clients
  const [name] = layOutLabel(client?.label ?? expect.unreachable(), 14).parts
  expect(name?.part).toMatchObject({ text: 'C1' })
  expect(name?.x).toBeGreaterThan(0)
})

test('writes to a leader that was deposed are shown to have had no reply', () => {
  const [moment] = [...stepThrough(getLibraryScenario('minority-leader'), 260)].slice(-1)
  const [client] = buildRingScene(moment ?? expect.unreachable(), { width: 620, height: 480 }).clients
  expect(moment?.frame.servers[0]?.role).toBe('follower')
  expect(client?.label.rows[1]).toMatchObject([{ text: '2 earlier: no reply', color: 'warning' }])
  expect(client?.tether).toBeNull()
})

test('a retry does not hide the other writes that have had no reply', () => {
  const put = (ms: number, key: string) =>
    scriptItemAtMs(ms, {
      kind: 'Command',
      server: serverId(3),
      command: { kind: 'Put', key, value: '1' },
      once: true,
    })
  const scenario = {
    ...FRESH_SCENARIO,
    settings: { ...FRESH_SCENARIO.settings, clientPatience: millis(100) },
    script: [scriptItemAtMs(200, isolateServer(3)), put(210, 'a'), put(220, 'b'), put(400, 'a')],
  }
  const moment = playTo(450, scenario)
  const parts = buildRingScene(moment, { width: 620, height: 480 }).clients[0]?.label.rows.flat() ?? []
  expect(parts).toContainEqual(expect.objectContaining({ text: 'b←1: no reply' }))
})

test('a lost write is no longer counted once it has been retried', () => {
  const send = (ms: number, server: number, key: string) =>
    scriptItemAtMs(ms, {
      kind: 'Command',
      server: serverId(server),
      command: { kind: 'Put', key, value: '1' },
      once: true,
    })
  const script = [
    scriptItemAtMs(200, isolateServer(3)),
    send(210, 3, 'a'),
    send(220, 3, 'b'),
    scriptItemAtMs(230, expireElectionTimer(1)),
    send(300, 1, 'c'),
    scriptItemAtMs(400, HEAL_NETWORK),
    send(700, 1, 'a'),
  ]
  const { clients } = buildRingScene(playTo(800, { ...FRESH_SCENARIO, script }), { width: 620, height: 480 })
  const texts = clients[0]?.label.rows.flat().map((part) => 'text' in part && part.text)
  expect(texts).toEqual(expect.arrayContaining(['a←1: done', 'b←1: no reply']))
  expect(clients[0]?.accessibleName).toContain('1 command pending')
})

test('a lost write that was never acknowledged is only a warning, below the write that was', () => {
  const send = (ms: number, key: string) =>
    scriptItemAtMs(ms, {
      kind: 'Command',
      server: serverId(3),
      command: { kind: 'Put', key, value: '1' },
      once: true,
    })
  const script = [
    send(200, 'x'),
    scriptItemAtMs(300, isolateServer(3)),
    send(310, 'y'),
    scriptItemAtMs(330, expireElectionTimer(1)),
    scriptItemAtMs(500, HEAL_NETWORK),
  ]
  const settings = { ...FRESH_SCENARIO.settings, noOp: true }
  const moment = playTo(800, { ...FRESH_SCENARIO, settings, script })
  expect(moment.frame.clients[0]?.pending).toMatchObject([{ lostIn: expect.any(Number) }])
  const parts = buildRingScene(moment, { width: 620, height: 480 }).clients[0]?.label.rows.flat()
  expect(parts?.slice(-2)).toMatchObject([
    { text: 'x←1: done', color: 'granted' },
    { text: 'y←1: no reply', color: 'warning' },
  ])
})

test('a write that its client has given up is shown beside a later one, until the next is issued', () => {
  const put = (server: number, key: string) => ({
    kind: 'Command',
    server,
    command: { kind: 'Put', key, value: '1' },
    once: true,
  })
  const acts = [
    [1, { kind: 'TimeOut', server: 1 }],
    [70, { kind: 'Isolate', server: 1 }],
    [80, put(1, 'a')],
    [130, { kind: 'TimeOut', server: 2 }],
    [200, put(2, 'b')],
    [500, { kind: 'Heal' }],
    [800, put(2, 'c')],
  ] as const
  const script = acts.map(([ms, act]) => ({ at: millis(ms), act }))
  const parsed = scenarioFromJson({
    whitewater: 1,
    seed: 11,
    servers: 3,
    settings: { clientPatience: millis(300) },
    script,
  })
  const labels = new Set<string>()
  for (const moment of stepThrough(parsed.ok ? parsed.scenario : expect.unreachable(parsed.sentence), 250)) {
    const [client] = buildRingScene(moment, { width: 620, height: 480 }).clients
    const parts = client?.label.rows.flat() ?? []
    labels.add(parts.flatMap((part) => ('text' in part && part.text) || []).join(' | '))
  }
  expect([...labels].slice(-3)).toEqual([
    'C1 | a←1: no reply | b←1: done',
    'Client C1 | waits for c←1',
    'Client C1 | c←1: done',
  ])
})

test.for([
  { width: 620, height: 480 },
  { width: 390, height: 300 },
  { width: 560, height: 470, minFontSize: 20 },
])('at $width×$height, a later "done" does not seem to cover writes that still wait', (pane) => {
  const put = (server: number, key: string) => ({
    kind: 'Command',
    server,
    command: { kind: 'Put', key, value: '1' },
  })
  const acts = [
    [1, { kind: 'TimeOut', server: 1 }],
    [70, { kind: 'Partition', groups: [[1, 2, 3]] }],
    [80, put(1, 'a')],
    [82, put(1, 'b')],
    [130, { kind: 'TimeOut', server: 6 }],
    [200, put(6, 'c')],
  ] as const
  const script = acts.map(([ms, act]) => ({ at: millis(ms), act }))
  const parsed = scenarioFromJson({
    whitewater: 1,
    seed: 11,
    servers: 7,
    settings: { clientTimeout: millis(10_000) },
    script,
  })
  const moment = [...stepThrough(parsed.ok ? parsed.scenario : expect.unreachable(), 1000)].at(-1)
  const [client] = buildRingScene(moment ?? expect.unreachable(), pane).clients
  const parts = [client?.label, client?.status?.label].flatMap((label) => label?.rows.flat() ?? [])
  const text = parts.flatMap((part) => ('text' in part ? part.text : [])).join(' ')
  expect(text).toMatch(/done.*(2 more|\+2) waiting/)
})

test.for([
  ['carried-out-twice', 'Client C1, waits for x+1'],
  ['carried-out-twice', 'Client C1, x+1: expired'],
  ['stale-follower-read', 'Client C1, x not found: stale'],
])('in %s, a step shows "%s"', ([lesson, text]) => {
  const { steps } = BUILT_IN_LESSONS.find(({ id }) => id === lesson) ?? expect.unreachable()
  const texts = listRestingPictures(steps).map(({ moment }) => {
    const [client] = buildRingScene(moment, { width: 935, height: 600 }).clients
    return client?.label.rows
      .flat()
      .flatMap((part) => ('text' in part ? part.text : []))
      .join(', ')
  })
  expect(texts).toContain(text)
  expect(texts.join()).not.toMatch(/, done/)
})

test.for([
  [350, '+39 unanswered'],
  [900, '11+ unanswered'],
] as const)('of 40 writes without a reply, the client says at %d ms “%s”', ([ms, text]) => {
  const writes = Array.from({ length: 40 }, (_, i) =>
    scriptItemAtMs(210, {
      kind: 'Command',
      server: serverId(3),
      command: { kind: 'Put', key: 'x', value: String(i) },
      once: true,
    }),
  )
  const settings = { ...FRESH_SCENARIO.settings, clientTimeout: millis(50), clientPatience: millis(500) }
  const script = [scriptItemAtMs(200, isolateServer(3)), ...writes]
  const moment = playTo(ms, { ...FRESH_SCENARIO, settings, script })
  const [client] = buildRingScene(moment, { width: 620, height: 480 }).clients
  expect(client?.label.rows[1]).toMatchObject([{ text }])
})
