import { afterEach, describe, expect, test } from 'vitest'
import { messages } from '#content/locales/zh-CN.po'
import { byTestSize, FUZZ_SEED, splitByTestSize } from '#core/base/testing/test-size.ts'
import { activateCatalog, SOURCE_CATALOG } from '#core/i18n/translate.ts'
import { HeadlessPlayback } from '#engine/client/schedule/testing/play-moments.ts'
import { type Box, boxesOverlap } from '../../scene/geometry.ts'
import {
  ALL_LIBRARY_IDS,
  buildRunScene,
  libraryRun,
  PAGE_LOG_WINDOW,
  playRun,
  randomRun,
  TYPICAL_LIBRARY_IDS,
} from '../testing/logs-runs.ts'
import { type LogsScene, listShapeGroups } from './logs-scene.ts'
import { inflate, type Shape } from './shapes.ts'

const PANES = {
  laptop: { width: 745, height: 420 },
  phone: { width: 390, height: 230 },
  zoomed: { width: 376, height: 181 },
  zoomedWide: { width: 528, height: 327 },
  debugger: { width: 480, height: 260, hasIndexMarkers: true },
  presentation: { width: 590, height: 520, minFontSize: 20 },
}
const LIBRARY_RUNS = byTestSize({ quick: TYPICAL_LIBRARY_IDS, full: ALL_LIBRARY_IDS }).map(libraryRun)
const RANDOM_RUNS = Array.from({ length: byTestSize({ quick: 2, full: 12, long: 60 }) }, (_, i) =>
  randomRun(2000 * FUZZ_SEED + i, 3 + 2 * (i % 4)),
)

afterEach(() => activateCatalog(SOURCE_CATALOG))

describe('nothing is clipped, and what stands still does not overlap', () => {
  test.for([...LIBRARY_RUNS, ...RANDOM_RUNS])('$name', { tags: 'sized' }, (run) => {
    const problems = new Set<string>()
    let count = 0
    for (const moment of playRun(run, byTestSize({ quick: 3700, full: 1900, long: 700 }))) {
      activateCatalog(count++ % 2 === 0 ? SOURCE_CATALOG : { locale: 'zh-CN', messages })
      for (const [pane, options] of Object.entries(PANES)) {
        const scene = buildRunScene(run, moment, options)
        const found = [
          ...findClipped(scene),
          ...findCovered(scene),
          ...(moment.transition === 1 ? findOverlaps(scene) : []),
        ]
        for (const problem of found) problems.add(`${pane}, event ${moment.frame.events}: ${problem}`)
      }
    }
    expect([...problems].slice(0, 5)).toEqual([])
  })
})

interface NamedBox {
  readonly name: string
  readonly box: Box
}

const nameBoxes = (shapes: readonly Shape[]): NamedBox[] =>
  shapes.flatMap((shape) => {
    if (shape.kind === 'path' || shape.kind === 'rect' || shape.opacity < 0.5) return []
    return [
      {
        name: 'text' in shape ? `“${shape.text}”` : 'look' in shape ? shape.look : shape.kind,
        box: shape.box,
      },
    ]
  })

function findClipped(scene: LogsScene): string[] {
  const shapes = listShapeGroups(scene).flatMap((group) => group.shapes)
  const isOutside = ({ x, y, width, height }: Box) =>
    !(x >= 0 && y >= 0 && x + width <= scene.width && y + height <= scene.height)
  return [
    ...[...nameBoxes(shapes), ...listRowBoxes(scene)]
      .filter(({ box }) => isOutside(box))
      .map(({ name }) => `${name} is clipped`),
    ...shapes.flatMap((shape) =>
      'text' in shape && shape.text !== '' && shape.fontSize < scene.minFontSize - 0.01
        ? [`“${shape.text}” is small`]
        : [],
    ),
  ]
}

const listRowBoxes = ({ rows }: LogsScene): NamedBox[] =>
  rows.flatMap(({ server: { id }, nameBox, cells, machine }) => [
    { name: `the name of S${id}`, box: nameBox },
    ...cells
      .filter(({ opacity }) => opacity === 1)
      .map(({ entry, box }) => ({ name: `S${id}[${entry.index}]`, box })),
    ...(machine === null ? [] : [{ name: `the state machine of S${id}`, box: machine.box }]),
  ])

function findOverlaps(scene: LogsScene): string[] {
  const texts = (shapes: readonly Shape[]) => shapes.filter(({ kind }) => kind === 'text')
  const boxes = [
    ...listRowBoxes(scene),
    ...nameBoxes([
      ...scene.indexes.map(({ label }) => label),
      ...scene.titles,
      ...(scene.forgottenCommit?.shapes ?? []),
      ...texts([...scene.marks, ...scene.client]),
      ...[...scene.tallies, ...scene.erasures].flatMap(({ shapes }) => shapes),
      ...(scene.check?.shapes.filter((shape) => !('look' in shape) || shape.look === 'probe') ?? []),
    ]),
  ]
  // A label's box includes its padding, and the space above and below its letters.
  return boxes.flatMap((a, i) =>
    boxes
      .slice(i + 1)
      .flatMap((b) =>
        boxesOverlap(inflate(a.box, -1), inflate(b.box, -1)) ? [`${a.name} overlaps ${b.name}`] : [],
      ),
  )
}

/** Finds what a message covers. A repair's request is exempt, because it crosses rows on its way to its lane. */
function findCovered({ messages, rows, check, followed }: LogsScene): string[] {
  const flying = messages
    .filter(({ flight }) => flight.message.to !== followed)
    .flatMap(({ shapes }) => nameBoxes(shapes.filter(({ kind }) => kind === 'capsule' || kind === 'label')))
  const standing = [
    ...rows.flatMap(({ opacity, cells }) =>
      opacity < 1 ? [] : cells.map(({ box }) => ({ name: 'an entry', box })),
    ),
    ...nameBoxes(check?.shapes.filter((shape) => !('look' in shape) || shape.look === 'probe') ?? []),
  ]
  return flying.flatMap((a, i) =>
    [...flying.slice(i + 1), ...standing]
      .filter((b) => boxesOverlap(a.box, b.box))
      .map((b) => `${a.name} covers ${b.name}`),
  )
}

describe('between two frames, no entry jumps or vanishes', () => {
  /** In CSS pixels at 40 frames per second. It is less than a column, but allows for a quick scroll. */
  const MAX_STEP = 40
  const ids = [
    'unwritten',
    'figure-7',
    'figure-8',
    'minority-leader',
    'figure-8-overwritten',
    'old-tail',
    'long-absent',
    'long-absent-snapshot',
  ]
  test.for(splitByTestSize(ids, ids.length).map(libraryRun))('$name', { tags: 'sized' }, (run) => {
    const problems: string[] = []
    let before: ReturnType<typeof locateEntries> = new Map()
    for (const moment of playRun(run, 25)) {
      const scene = buildRunScene(run, moment)
      const after = locateEntries(scene)
      for (const [name, { box, index, server, opacity }] of before) {
        const next = after.get(name)?.box
        const isCompacted = index <= (scene.rows[server - 1]?.server.snapshot?.lastCompactedIndex ?? 0)
        const isAtEdge = index <= scene.columns.first || index >= scene.columns.last
        if (
          next === undefined
            ? opacity > 0.2 && !isCompacted && !isAtEdge
            : Math.hypot(next.x - box.x, next.y - box.y) > MAX_STEP
        )
          problems.push(`${name} ${next ? 'jumps' : 'vanishes'} at event ${moment.frame.events}`)
      }
      before = after
    }
    expect(problems.slice(0, 5)).toEqual([])
  })
})

/** Finds each server's entries, whether they are in its log or have been erased from it. */
function locateEntries({ rows, erasures }: LogsScene) {
  const all = [
    ...erasures.flatMap(({ server, shapes }) =>
      shapes.flatMap((shape) =>
        shape.kind === 'entry' && shape.look === 'erased' ? [{ ...shape, server }] : [],
      ),
    ),
    ...rows.flatMap(({ server, cells }) =>
      cells.map((cell) => ({ ...cell, ...cell.entry, server: server.id })),
    ),
  ]
  return new Map(all.map((one) => [`S${one.server}[${one.index}] of term ${one.term}`, one]))
}

test.for(['figure-7', 'figure-8', 'minority-leader'].map(libraryRun))(
  'scrubbing back through $name equals playing it',
  (run) => {
    const stepMs = 1730
    const played = [...mapLazily(playRun(run, stepMs), (moment) => describeScene(buildRunScene(run, moment)))]
    const playback = new HeadlessPlayback(run.scenario, PAGE_LOG_WINDOW)
    for (let step = played.length - 1; step >= 0; step--)
      expect(describeScene(buildRunScene(run, playback.momentAt(step * stepMs)))).toEqual(played[step])
  },
)

/** A moment refers to records that later moments change, so use each before asking for the next. */
function* mapLazily<T, U>(items: Iterable<T>, convert: (item: T) => U): Generator<U> {
  for (const item of items) yield convert(item)
}

const describeScene = (scene: LogsScene) => JSON.stringify([scene.rows, listShapeGroups(scene)])
