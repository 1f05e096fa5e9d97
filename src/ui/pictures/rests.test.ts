// @module-tag long/rests

// Checks that wherever the step buttons rest, the picture is about what the caption is about.

import { range } from 'd3-array'
import { describe, expect, test } from 'vitest'
import { byTestSize } from '#core/base/testing/test-size.ts'
import { FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import { isRepairStage } from '#core/scenario/stages.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import { crash, ELECT_S1, restart, shortRun } from '#core/simulation/testing/short-scripts.ts'
import { type CaptionSubject, listDescribedFacts } from '#narrator/subject/caption-subject.ts'
import { createDeposedLeaderRun } from '#narrator/testing/deposed-leader.ts'
import { createRandomRun } from '#narrator/testing/fault-runs.ts'
import { NO_SUBJECT } from './common/subject.ts'
import type { LogsScene } from './logs/scene/logs-scene.ts'
import { ALL_LIBRARY_IDS, buildRunScene, libraryRun, type NamedRun } from './logs/testing/logs-runs.ts'
import { findProblemsAtRest } from './logs/testing/scene-problems.ts'
import { listCards, listFollowingCards, listStageCards } from './ring/scene/decision-cards.ts'
import { buildRingScene } from './ring/scene/ring-scene.ts'
import type { RingScene } from './ring/scene/shapes.ts'
import { stepToRests } from './testing/resting-pictures.ts'

const RESTS = 40
const RING = { width: 900, height: 700 }

const write = (key: string) =>
  ({ kind: 'Command', server: 1, command: { kind: 'Put', key, value: '1' } }) as const
const OVERLAPPING_WRITES = shortRun(
  { servers: 5 },
  ELECT_S1,
  [100, crash(2)],
  [120, write('a')],
  [133, write('b')],
  [146, write('c')],
  [159, write('d')],
  [300, restart(2)],
)

const LOST_DISK = shortRun(
  {},
  ELECT_S1,
  [50, write('a')],
  [200, crash(2)],
  [210, { kind: 'RestartWithout', server: 2, loses: 'disk' }],
)

const RUNS: readonly NamedRun[] = [
  { name: 'overlapping writes', scenario: { ...FRESH_SCENARIO, ...OVERLAPPING_WRITES } },
  { name: 'a rejection after a lost disk', scenario: { ...FRESH_SCENARIO, ...LOST_DISK } },
  ...byTestSize<readonly string[]>({
    quick: ['split-vote', 'figure-7', 'minority-leader'],
    full: ALL_LIBRARY_IDS,
  }).map(libraryRun),
  // In run 146, the ring is so crowded that a card has to lie on a reply's track.
  ...byTestSize({ quick: [146], full: range(10), long: range(300) }).map((seed) => ({
    name: `random run ${seed}`,
    scenario: { ...FRESH_SCENARIO, ...createRandomRun(seed) },
  })),
]

test.for(RUNS)('the rests of $name show what their captions tell', { tags: 'sized' }, (run) => {
  for (const { moment, caption, subject } of stepToRests(run.scenario, RESTS)) {
    const { record } = caption
    if (!('fact' in record)) continue
    const where = `${record.fact.kind} in event ${record.event}`
    const told = listDescribedFacts(caption)
    const logs = buildRunScene(run, moment, { subject, isAtRest: true })
    checkCards(
      buildRingScene(moment, { ...RING, subject, isAtRest: true }),
      record,
      told,
      where,
      caption.stage,
    )
    checkTally(logs, record, told, where)
    checkRepair(logs, record, told, where)
    expect.soft(findProblemsAtRest(logs, subject), where).toEqual([])
  }
})

describe.for([3, 5, 9])('the stages of a repair among %i servers', (servers) => {
  const run = { name: 'a deposed leader', scenario: createDeposedLeaderRun(servers) }
  const listRests = () =>
    [...stepToRests(run.scenario, 60)].filter(({ caption: { stage } }) => stage && isRepairStage(stage))

  test('each have one mark, and keep the rows in place on any screen', () => {
    const rests = listRests()
    for (const pane of [
      { width: 745, height: 420 },
      { width: 390, height: 250 },
      { width: 676, height: 490, minFontSize: 20 },
    ]) {
      const scenes = rests.map(({ moment, subject }) =>
        buildRunScene(run, moment, { ...pane, subject, isAtRest: true }),
      )
      expect(scenes.flatMap((scene) => findProblemsAtRest(scene, NO_SUBJECT))).toEqual([])
      expect(scenes.flatMap(({ tallies }) => tallies)).toEqual([])
      const places = scenes.map(({ rows }) => rows.map(({ nameBox }) => nameBox))
      expect(places).toEqual(places.map(() => places[0]))
      expect(scenes.map(listMarks)).toEqual([
        [],
        [],
        ['mismatch', 'mismatch'],
        ['next'],
        ['match', 'match'],
        ['erased', 'erased'],
        ['highlighted', 'highlighted'],
        [],
      ])
    }
  })

  test('label no message on the ring but their own', () => {
    const rings = listRests().map(({ moment, subject }) =>
      buildRingScene(moment, { ...RING, subject, isAtRest: true }),
    )
    const senders = rings.map(({ request, messages }) =>
      [request, ...messages].flatMap((message) => (message?.label ? message.flight.message.from : [])),
    )
    expect(senders).toEqual([[3], [3], [3, 1], [3], [3], [3], [3], [3]])
  })
})

/** Lists the outlines, struck entries and nextIndex markers in a picture. */
function listMarks({ stageMarks, rows }: LogsScene): string[] {
  const styles = stageMarks.flatMap((shape) =>
    'look' in shape ? shape.look : 'style' in shape ? (shape.style ?? []) : [],
  )
  const outlines = rows.flatMap(({ cells }) => cells.flatMap(({ outline }) => outline ?? []))
  return [...styles.filter((style) => ['mismatch', 'match', 'next', 'erased'].includes(style)), ...outlines]
}

test('the messages that a caption is about get their labels first', () => {
  const { moment, caption, subject } =
    [...stepToRests(libraryRun('split-vote').scenario, 5)].findLast(
      ({ moment }) => moment.beat?.topic === 'voteGranted',
    ) ?? expect.unreachable()
  const [first] = buildRingScene(moment, { ...RING, subject, isAtRest: true }).messages
  expect(first?.flight).toMatchObject({ sentIn: caption.record.event, message: { voteGranted: true } })
})

test('a caption about something else shows neither the votes that won nor an earlier erasure', () => {
  const run = libraryRun('figure-7')
  const findRest = (kind: string) =>
    [...stepToRests(run.scenario, RESTS)].find(
      ({ subject }) => subject.caption?.facts[0]?.fact.kind === kind,
    ) ?? expect.unreachable()
  const refused = findRest('AppendRefused')
  const [leader] = buildRingScene(refused.moment, {
    ...RING,
    subject: refused.subject,
    isAtRest: true,
  }).servers
  expect(leader?.status?.label.rows.flat()).toMatchObject([{ text: 'Leader' }])
  const { moment, subject } = findRest('Committed')
  expect(buildRunScene(run, moment, { subject, isAtRest: true })).toMatchObject({
    losses: [],
    stageMarks: [],
  })
})

/** Every card is of a decision that is told, and a headline about a decision has a card. */
function checkCards(
  { decisions }: RingScene,
  { fact }: FactRecord,
  told: readonly FactRecord[],
  where: string,
  stage: CaptionSubject['stage'],
) {
  for (const { server, label } of decisions) {
    const own = told.filter(({ fact }) => 'server' in fact && fact.server === server)
    expect
      .soft(
        own.flatMap(({ fact }) =>
          fact.kind === 'TermAdopted' && fact.role !== 'leader'
            ? listFollowingCards(fact)
            : [...listCards(fact), ...listStageCards(stage, fact)],
        ),
        where,
      )
      .toContainEqual(label)
  }
  // A comparison is drawn in the logs instead.
  if (listCards(fact).length > 0 && stage !== 'compare') expect.soft(decisions, where).not.toEqual([])
}

/** A headline about a leader's entries has the tally of one of them. */
function checkTally(
  { tallies }: LogsScene,
  { fact }: FactRecord,
  told: readonly FactRecord[],
  where: string,
) {
  if (fact.kind !== 'CommandAppended' && fact.kind !== 'Committed') return
  const indexes = told.flatMap(({ fact }) =>
    fact.kind === 'Committed' ? fact.last : fact.kind === 'CommandAppended' ? fact.index : [],
  )
  const tally = tallies.find(({ leader }) => leader === fact.server)
  if (tally !== undefined || fact.kind === 'CommandAppended')
    expect.soft(indexes, where).toContain(tally?.index)
}

/** A headline about a follower's log is not shown with the repair of another. */
function checkRepair(
  { followed, stageMarks }: LogsScene,
  { fact }: FactRecord,
  told: readonly FactRecord[],
  where: string,
) {
  const isRefusal = fact.kind === 'AppendRefused' && fact.why.kind === 'TermDiffers'
  if (fact.kind === 'CommitHeld' || fact.kind === 'Committed') expect.soft(stageMarks, where).toEqual([])
  if (!isRefusal && fact.kind !== 'EntriesErased' && fact.kind !== 'EntriesAppended') return
  const servers = told.flatMap(({ fact }) => ('server' in fact ? fact.server : []))
  if (followed !== null) expect.soft(servers, where).toContain(followed)
}
