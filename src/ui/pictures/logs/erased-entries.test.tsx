// @module-tag long/logs

// Plays repairs and disk failures in clusters and panes of every size, and checks that what they erase can be read.

import { pairs, range } from 'd3-array'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test } from 'vitest'
import { serverId } from '#core/base/ids.ts'
import { byTestSize } from '#core/base/testing/test-size.ts'
import { buildScenario } from '#core/scenario/build-scenario.ts'
import {
  buildPutCommand,
  expireElectionTimer,
  initialDiskState,
  scriptItemAtMs,
} from '#core/simulation/model/script-builders.ts'
import { EntryGlyph } from '../common/EntryGlyph.tsx'
import { stepToRests } from '../testing/resting-pictures.ts'
import { type LogsScene, listShapeGroups } from './scene/logs-scene.ts'
import { type EntryShape, formatEntryLabel, type Shape } from './scene/shapes.ts'
import { buildRunScene, listStageNotes, type NamedRun, playRun, watchScenes } from './testing/logs-runs.ts'
import { findClipped, findOverlaps } from './testing/scene-problems.ts'

const PANES = {
  'lesson on a phone': { width: 390, height: 130, plannedLength: 3 },
  'low phone': { width: 390, height: 180 },
  phone: { width: 390, height: 270 },
  laptop: { width: 745, height: 420 },
  slide: { width: 1216, height: 490, minFontSize: 20, plannedLength: 3, omitted: ['ring'] },
} as const

/** The server in the middle becomes the leader. Every second follower has two entries to erase. */
function createRepairRun(servers: number): NamedRun {
  const leader = Math.ceil(servers / 2)
  const initial = range(1, servers + 1).map((id) => {
    const disk = initialDiskState(2, null, (id - leader) % 2 === 0 ? '12' : '111')
    const log = disk.log.map((entry) => ({ ...entry, command: buildPutCommand('x', `${entry.term}`) }))
    return { ...disk, log }
  })
  const script = [scriptItemAtMs(1, expireElectionTimer(leader))]
  return { name: '', scenario: buildScenario({ name: '', seed: 1, servers, initial, script }) }
}

/** Every second server loses its disk, and with it two entries. */
function createLossRun(servers: number): NamedRun {
  const { scenario } = createRepairRun(servers)
  const script = range(2, servers + 1, 2).map((id) =>
    scriptItemAtMs(id, { kind: 'RestartWithout', server: serverId(id), loses: 'disk' }),
  )
  return { name: '', scenario: { ...scenario, script } }
}

/** Counts the texts that are drawn in an entry: 1 for its term, and 2 with its command. */
function countTexts({ box, term, label }: Pick<EntryShape, 'box' | 'term' | 'label'>, minFontSize: number) {
  const glyph = <EntryGlyph look="stored" {...{ ...box, term, label, minFontSize }} />
  return renderToStaticMarkup(glyph).split('<text').length - 1
}

const listErased = (scene: LogsScene) =>
  listShapeGroups(scene).flatMap(({ shapes }) =>
    shapes.filter(
      (shape): shape is EntryShape => shape.kind === 'entry' && shape.look === 'erased' && shape.opacity > 0,
    ),
  )

function* findUnreadable(scene: LogsScene): Generator<string> {
  const { rows, minFontSize, losses } = scene
  const erased = listErased(scene)
  for (const [upper, lower] of pairs(rows, (a, b) => [a.nameBox, b.nameBox] as const))
    if (upper.y + upper.height >= lower.y) yield 'two rows touch'
  if (erased.length === 0) return
  const inLogs = rows.flatMap(({ cells }) =>
    cells
      .slice(0, 1)
      .map(({ box, entry: { term, command }, hasLabel }) =>
        countTexts({ box, term, label: formatEntryLabel(command, hasLabel) }, minFontSize),
      ),
  )
  if (erased.some((entry) => countTexts(entry, minFontSize) < Math.max(1, ...inLogs)))
    yield 'an erased entry shows less than one in a log'
  for (const { server, shapes } of losses) {
    if (!shapes.some((shape) => shape.kind === 'text' && /lost/.test(shape.text)))
      yield `S${server} gives no reason`
    if (rows.some((row) => row.server.id === server && !row.hasText)) yield `S${server} has no name`
  }
}

const CASES = byTestSize({ full: [2, 3, 5, 9], long: range(2, 10) }).flatMap(
  (servers) =>
    [
      { servers, cause: 'a repair', unit: 'event', createRun: createRepairRun },
      { servers, cause: 'a repair', unit: 'stage', createRun: createRepairRun },
      { servers, cause: 'a lost disk', unit: 'event', createRun: createLossRun },
    ] as const,
)

test.for(CASES)(
  'what $cause erases on $servers servers can be read, paced by $unit',
  { tags: 'slow' },
  ({ servers, unit, createRun }) => {
    const run = createRun(servers)
    const problems = new Set<string>()
    const panesWithErased = new Set<string>()
    for (const moment of playRun(run, 700, unit))
      for (const [pane, options] of Object.entries(PANES)) {
        // Entries cross each other during a transition, so look at its end.
        const scene = buildRunScene(run, moment, { ...options, isAtRest: moment.transition < 1 })
        if (listErased(scene).length > 0) panesWithErased.add(pane)
        for (const problem of [...findUnreadable(scene), ...findOverlaps(scene), ...findClipped(scene)])
          problems.add(`${pane}: ${problem}`)
      }
    expect([...problems]).toEqual([])
    expect(panesWithErased).toEqual(new Set(Object.keys(PANES)))
  },
)

test.for([
  { height: 240, shown: 2 },
  { height: 130, shown: 1 },
])(
  'a phone’s pane of $height px shows $shown of two losses at once',
  { tags: 'slow' },
  ({ height, shown }) => {
    const options = { width: 390, height, isAtRest: true }
    const counts = watchScenes(createLossRun(5), ({ losses }) => losses.length, options)
    expect(Math.max(...counts)).toBe(shown)
  },
)

const listTexts = (shapes: readonly Shape[]) => shapes.flatMap((shape) => ('text' in shape ? shape.text : []))

test.for([
  { servers: 5, texts: ['lost by S4', 'also from S2'] },
  { servers: 9, texts: ['lost by S8', '+S2, S4, S6'] },
])(
  'a low pane names those of $servers servers whose lost entries have no room',
  { tags: 'slow' },
  ({ servers, texts }) => {
    const read = ({ losses }: LogsScene) => losses.flatMap(({ shapes }) => listTexts(shapes))
    const seen = watchScenes(createLossRun(servers), read, { width: 390, height: 130, isAtRest: true })
    expect(seen).toContainEqual(texts)
  },
)

test('on a phone, one note below the rows names all the servers whose entries were replaced', () => {
  const notes = watchScenes(createRepairRun(5), listStageNotes, { ...PANES.phone, isAtRest: true })
  expect(notes).toContainEqual(['S2, S4: x←1 and x←1 replaced by S3’s'])
})

test.for([
  { pane: 'laptop', text: 'x←1 and x←1 replaced by S3’s' },
  // The row has no room for the words, so they go below the rows and name the server.
  { pane: 'phone', text: 'S2: x←1 and x←1 replaced by S3’s' },
] as const)(
  'on a $pane, a repair that is summed up in one step names the commands that it replaced',
  ({ pane, text }) => {
    const run = createRepairRun(5)
    const { moment, subject } =
      [...stepToRests(run.scenario, 20)].find(({ caption }) => caption.stage === 'otherRepair') ??
      expect.unreachable()
    const scene = buildRunScene(run, moment, { ...PANES[pane], subject, isAtRest: true })
    expect(listTexts(scene.stageMarks)).toEqual([text])
    expect([...findOverlaps(scene), ...findClipped(scene)]).toEqual([])
  },
)
