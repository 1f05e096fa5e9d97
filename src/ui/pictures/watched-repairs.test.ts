// What someone sees of a repair who only watches, at Auto speed.

import { range } from 'd3-array'
import { expect, test } from 'vitest'
import type { Level } from '#analysis/story/beat.ts'
import { micros, millis } from '#core/base/ids.ts'
import { byTestSize } from '#core/base/testing/test-size.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { isElectionStage, isRepairStage } from '#core/scenario/stages.ts'
import { findRecord } from '#core/simulation/history/records.ts'
import { scriptItemAt } from '#core/simulation/testing/observed-run.ts'
import { crash } from '#core/simulation/testing/short-scripts.ts'
import { TRANSITION_MS } from '#engine/client/schedule/holds.ts'
import { HeadlessPlayback } from '#engine/client/schedule/testing/play-moments.ts'
import { chooseCaption } from '#narrator/caption-text.ts'
import { findCaptionSubject } from '#narrator/subject/caption-subject.ts'
import { createDeposedLeaderRun } from '#narrator/testing/deposed-leader.ts'
import { loadReportedRun } from '#narrator/testing/reported-runs.ts'
import { findEntry, watchEvents } from '#narrator/testing/stages/stage-oracle.ts'
import { buildLogsScene } from './logs/scene/logs-scene.ts'
import { buildRingScene } from './ring/scene/ring-scene.ts'

const PANE = { width: 620, height: 490 }

/** Returns each stage that playback shows, as it is once its transition has run. */
function watchStages(scenario: Scenario, level: Level = 'main') {
  const playback = new HeadlessPlayback(scenario, { level })
  const { schedule } = playback
  playback.frameAt({ kind: 'time', at: micros((scenario.script.at(-1)?.at ?? 0) + millis(400)) })
  return schedule.beats.flatMap(({ stage, event, viewingMs }) => {
    if (stage === undefined || isElectionStage(stage)) return []
    const moment = playback.momentAt(viewingMs + TRANSITION_MS - 1)
    const subject = findCaptionSubject(moment) ?? expect.unreachable()
    return { stage, event, moment, headline: chooseCaption(subject, moment).claims[0] }
  })
}

const watchRepairs = (scenario: Scenario, level?: Level) =>
  watchStages(scenario, level).filter(({ stage }) => isRepairStage(stage) && stage !== 'otherRepair')

test.for([
  ['split-write-heal', 'S4: request delete copy apply'],
  ['nine-servers', 'S6: request delete copy apply'],
  ['catch-up-first', 'S3: request copy apply S4: request stepDown match delete copy apply'],
  ['three-followers', 'S3: request stepDown reject backUp match delete copy apply'],
] as const)('%s shows %s', async ([name, expected]) => {
  const told = watchRepairs(await loadReportedRun(name)).map(({ stage, headline }, i, all) => {
    const server = headline?.values.server
    return server === all[i - 1]?.headline?.values.server ? stage : `S${server}: ${stage}`
  })
  expect(told.join(' ')).toBe(expected)
})

test('the only arrow into a follower is the request that it is handling, which stays in place', async () => {
  const rings = watchRepairs(await loadReportedRun('nine-servers')).map(({ moment }) =>
    buildRingScene(moment, PANE),
  )
  for (const { request, messages } of rings) {
    expect(request).toMatchObject({ flight: { id: { from: 8, to: 6 } }, box: rings[0]?.request?.box })
    expect(messages.filter(({ trail }) => trail !== null)).toEqual([])
  }
  expect(rings.map(({ decisions }) => decisions.map(({ server }) => server))).toEqual([[6], [], [], []])
})

test('a deposed leader keeps its crown and its term until it steps down', () => {
  const [request, stepDown] = watchRepairs(createDeposedLeaderRun()).map(
    ({ moment }) => moment.frame.servers[0],
  )
  expect([request, stepDown]).toMatchObject([
    { role: 'leader', currentTerm: 1 },
    { role: 'follower', currentTerm: 3 },
  ])
})

test('a request that is delivered by hand is shown like any other', async () => {
  const scenario = await loadReportedRun('split-write-heal')
  const { id, endsAt } = watchRepairs(scenario)[0]?.moment.request ?? expect.unreachable()
  const delivery = { at: micros(endsAt - millis(5)), skip: 0, act: { kind: 'Deliver', message: id } } as const
  expect(watchRepairs({ ...scenario, script: [...scenario.script, delivery] })[0]).toMatchObject({
    headline: { id: 'leaderSendsEntries' },
    moment: { now: delivery.at, request: { id } },
  })
})

test('writes that are clicked straight through a partition go without their middle stages', async () => {
  const stages = watchStages(await loadReportedRun('split-write-heal')).map(({ stage }) => stage)
  expect(stages.slice(0, 4).join(' ')).toBe('append append commit request')
})

test('of several commands at once, the logs count the one that the caption is about', async () => {
  const counted = watchStages(await loadReportedRun('quick-commands'), 'detail')
    .filter(({ stage }) => stage !== 'learn')
    .map(({ stage, moment }) => `${stage} ${buildLogsScene(moment, PANE).tallies[0]?.index}`)
  expect(counted.join()).toBe(
    'append 1,send 1,append 2,send 2,append 3,send 3,store 1,store 2,store 3,commit 1,commit 2,commit 3',
  )
})

test('a snapshot that replaces a conflicting log says so', () => {
  const run = createDeposedLeaderRun(3)
  const playback = new HeadlessPlayback({ ...run, settings: { ...run.settings, snapshotAt: 3 } })
  const { schedule } = playback
  playback.frameAt({ kind: 'time', at: millis(1800) })
  const { viewingMs, facts } =
    schedule.beats.find(({ facts }) => findRecord(facts, 'SnapshotInstalled')) ?? expect.unreachable()
  const moment = playback.momentAt(viewingMs)
  const subject = findCaptionSubject(moment) ?? expect.unreachable()
  expect(chooseCaption(subject, moment).claims.map(({ id }) => id)).toEqual([
    'installedSnapshot',
    'discardedLog',
    'commandsWereLost',
  ])
  expect(facts.flatMap((record) => schedule.story.findRepairOf(record) ?? [])).toMatchObject([
    { deletes: true },
  ])
})

test('if the follower crashes in mid-repair, the story follows the first that does delete', async () => {
  const run = await loadReportedRun('three-followers')
  const told = watchRepairs({ ...run, script: [...run.script, scriptItemAt(3700, crash(3))] })
  expect(told.map(({ stage, headline }) => `${stage} ${headline?.values.server}`).join()).toBe(
    'request 5,reject 5,backUp 5,match 5,delete 5,copy 5,apply 5',
  )
})

test('no other stage interrupts a round of repairs', async () => {
  const stages = watchStages(await loadReportedRun('nine-servers'), 'detail').map(({ stage }) => stage)
  expect(stages.slice(stages.indexOf('request')).filter((stage) => !isRepairStage(stage))).toEqual([])
})

/** Like `createDeposedLeaderRun`, but the whole minority has conflicting entries, and the latencies vary. */
function createMinorityRun(seed: number): Scenario {
  const servers = 5 + 2 * (seed % 3)
  const run = createDeposedLeaderRun(servers)
  const firstCutOff = (servers + 5) / 2
  const groups = [[1, ...range(firstCutOff, servers + 1)], range(2, firstCutOff)]
  const script = run.script.map((item) => {
    if (item.act.kind === 'Partition') return { ...item, act: { ...item.act, groups } }
    return item.act.kind === 'Heal' ? { ...item, at: item.at + millis(seed) } : item
  })
  return { ...run, seed, script: script as Scenario['script'] }
}

test.for(range(byTestSize({ quick: 2, full: 50 })))(
  'with seed %i, playback follows the first follower that deletes, from its request on, as stepping does',
  { tags: 'sized' },
  (seed) => {
    const scenario = createMinorityRun(seed)
    const watched = watchRepairs(scenario)
    const events = watchEvents(scenario, (watched.at(-1)?.event ?? 0) + 1)
    const deletion = events.findIndex(({ before, after }) =>
      after.some((now, i) =>
        before[i]?.entries.some(({ index, term }) => findEntry(now, index)?.term !== term),
      ),
    )
    const { from: leader, to: server } = events[deletion]?.received ?? expect.unreachable()
    expect(watched[0]).toMatchObject({ stage: 'request', headline: { values: { leader } } })
    expect(watched.filter(({ stage }) => stage === 'delete')).toMatchObject([{ event: deletion }])
    for (const { stage, event, headline, moment } of watched) {
      expect(headline?.values.server).toBe(server)
      if (stage !== 'backUp') expect(moment.request?.message).toEqual(events[event]?.received)
    }
    const listHeadlines = (stages: typeof watched) => stages.map(({ headline }) => headline)
    expect(listHeadlines(watched)).toEqual(listHeadlines(watchRepairs(scenario, 'detail')))
  },
)
