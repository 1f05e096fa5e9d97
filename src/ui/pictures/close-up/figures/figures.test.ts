// @module-tag long/rests

import { cross, range } from 'd3-array'
import { beforeAll, describe, expect, test } from 'vitest'
import { cursorAt } from '#analysis/story/cursor.ts'
import { millis, serverId } from '#core/base/ids.ts'
import { byTestSize, splitByTestSize } from '#core/base/testing/test-size.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import type { FigureId } from '#core/scenario/step.ts'
import {
  buildPutCommand,
  clientRequest,
  crashServer,
  expireElectionTimer,
  membershipChange,
  partitionNetwork,
} from '#core/simulation/model/script-builders.ts'
import type { PlaybackMoment } from '#engine/client/playback/moment.ts'
import { HeadlessPlayback, playMoments } from '#engine/client/schedule/testing/play-moments.ts'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'
import { type Box, boxesOverlap, centerOf, inflate, rightOf } from '../../common/geometry.ts'
import { createEditedScenario, createRandomScenario, stepThrough } from '../../ring/testing/ring-runs.ts'
import { buildEventfulRun, buildRun, JOINT_CHANGE } from '../testing/figure-runs.ts'
import { buildFigure } from './build-figure.ts'
import type { FigureOptions, FigureScene } from './figure.ts'
import type { FigureShape } from './figure-shapes.ts'

const SIZES = {
  slide: { width: 1200, height: 480, minFontSize: 20 },
  'low slide': { width: 1200, height: 390, minFontSize: 20 },
  laptop: { width: 930, height: 540, minFontSize: 11 },
  phone: { width: 390, height: 340, minFontSize: 11 },
}
const FIGURES: FigureId[][] = [
  ['state-machines'],
  ['roles'],
  ['terms'],
  ['roles', 'terms'],
  ['joint-consensus'],
]
const WINDOW = { first: 'head', columns: 64 } as const
const EVENTFUL = buildEventfulRun(3)

const draw = (ids: FigureId[], moment: PlaybackMoment, options: Partial<FigureOptions> = {}) =>
  buildFigure(ids, {
    ...SIZES.slide,
    moment,
    subject: { servers: [], entries: [] },
    omitted: [],
    isStill: true,
    ...options,
  })

function momentAt(scenario: Scenario, ms: number): PlaybackMoment {
  const playback = new HeadlessPlayback(scenario, { window: WINDOW, unit: 'event' })
  playback.frameAt({ kind: 'time', at: millis(ms + 500) })
  return playback.momentAt(playback.schedule.viewingTimeOf(cursorAt(millis(ms))))
}

const listShapes = <Kind extends FigureShape['kind']>({ shapes }: FigureScene, kind: Kind) =>
  shapes.filter(
    (shape): shape is Extract<FigureShape, { kind: Kind }> => shape.kind === kind && shape.opacity > 0,
  )
const listTexts = (scene: FigureScene) => listShapes(scene, 'text').map(({ text }) => text)
const holdsCenter = (outer: Box, inner: Box) =>
  boxesOverlap(outer, { ...centerOf(inner), width: 0.1, height: 0.1 })
const findDisc = (scene: FigureScene, id: number) =>
  listShapes(scene, 'server').find(({ disc }) => disc.id === id) ?? expect.unreachable()

describe('Figure 1', () => {
  const at = (ms: number, options?: Partial<FigureOptions>) =>
    draw(['state-machines'], momentAt(EVENTFUL, ms), options)
  const readRow = (scene: FigureScene, id: number) => {
    const row = { ...findDisc(scene, id).box, width: Infinity }
    const isInRow = ({ box }: { box: Box }) => holdsCenter(row, box)
    return [
      ...listShapes(scene, 'entry')
        .filter(isInRow)
        .map(({ label }) => label),
      ...listShapes(scene, 'text')
        .filter(isInRow)
        .map(({ text }) => text),
    ]
  }

  test('no text has a subscript, so a key such as C_x keeps its underscore', () => {
    expect(listShapes(at(290), 'text').filter(({ hasSubscript }) => hasSubscript)).toEqual([])
  })

  test('a row has its server’s log and state, and says what is wrong with it', () => {
    expect(readRow(at(440), 1)).toEqual(['x←1', 'y←2', 'x←3', 'x = 3, y = 2'])
    expect(readRow(at(440), 3)).toEqual(['x←1', 'y←2', 'crashed'])
    expect(readRow(at(690), 2)).toEqual(['x←1', 'y←2', 'x←3', 'z←4', 'cut off', 'x = 3, y = 2'])
    expect(readRow(at(690), 1)).not.toContain('cut off')
  })

  test.for([
    [[1], [2]],
    [[1, 3], [2]],
    [
      [1, 4],
      [2, 3, 5],
    ],
    [
      [1, 3, 5, 7, 9],
      [2, 4, 6, 8],
    ],
  ] as const)('the sides %j and %j each have a labeled card, with one wall between them', (sides) => {
    const moment = momentAt(buildRun(sides.flat().length, [[10, partitionNetwork(...sides)]]), 20)
    for (const size of [SIZES.slide, SIZES.laptop, SIZES.phone]) {
      const scene = draw(['state-machines'], moment, size)
      const cards = listShapes(scene, 'panel').flatMap(({ style, box }) => (style === 'side' ? box : []))
      const listOn = (card: Box) =>
        listShapes(scene, 'server').flatMap(({ disc, box }) => (boxesOverlap(card, box) ? disc.id : []))
      expect(cards.map(listOn)).toEqual(sides)
      expect(
        listShapes(scene, 'side-label').map(({ box }) => cards.filter((card) => boxesOverlap(card, box))),
      ).toEqual(cards.map((card) => [card]))
      const [upper, lower] = cards as [Box, Box]
      const walls = listShapes(scene, 'line').filter(({ style }) => style === 'wall')
      expect(
        walls.map(({ points }) => points.every(({ y }) => y > upper.y + upper.height && y < lower.y)),
      ).toEqual([true])
    }
  })

  test('a redirect stays visible until the next command', () => {
    expect(listTexts(at(290))).toEqual(expect.arrayContaining(['ask S2', 'y←2: done']))
    expect(listTexts(at(440))).not.toContain('ask S2')
  })

  test('the client of a single crashed server gets no reply', () => {
    const run = buildRun(1, [
      [10, crashServer(1)],
      [20, clientRequest(1, buildPutCommand('x', '1'))],
    ])
    expect(draw(['state-machines'], momentAt(run, 60)).description).toEqual([
      'Client, x←1: no reply',
      'S1, crashed, empty log',
    ])
  })

  test('omitted terms and roles cannot be told from the picture, and omitted commitment is not mentioned', () => {
    const scene = at(1050, { omitted: ['terms', 'crown', 'commitment'] })
    const entries = listShapes(scene, 'entry').map(({ term, hasTerm }) => [term, hasTerm].join())
    const discs = listShapes(scene, 'server').map(({ disc, crown }) => [disc.role, disc.term, crown].join())
    expect([new Set(entries).size, new Set(discs).size]).toEqual([1, 1])
    expect([...listTexts(scene), ...scene.description].join()).not.toMatch(/term|commit|leader/)
  })

  test('a state machine changes only once the entry has reached it', { tags: 'slow' }, () => {
    let arrivals = 0
    for (const moment of playMoments(EVENTFUL, { stepMs: 50, until: millis(190), window: WINDOW })) {
      const scene = draw(['state-machines'], moment, { isStill: false })
      const row = readRow(scene, 2)
      const copies = listShapes(scene, 'entry').filter(
        ({ look, opacity }) => look === 'committed' && opacity === 1,
      )
      // The followers learn of the commit later, so these are the leader's entry and the copy that it applies.
      if (copies.length !== 2 || moment.frame.servers[0]?.commitIndex !== 0) continue
      arrivals++
      expect(row).not.toContain('x = 1')
    }
    expect(arrivals).toBeGreaterThan(3)
  })
})

describe('Figure 4', () => {
  /** Reads from the picture which box a server is in. */
  function readRole(scene: FigureScene, id: number): string {
    const box = listShapes(scene, 'panel').find(({ box }) => holdsCenter(box, findDisc(scene, id).box))?.box
    const title = box && listShapes(scene, 'text').find((words) => holdsCenter(box, words.box))
    return title?.text.toLowerCase() ?? 'outside'
  }

  /** Works out from a server's state before and after an event what the figure must say. */
  function describeChange(before: ServerViewModel, after: ServerViewModel): string | null {
    const [from, to] = [before, after].map(({ state, role }) => (state === 'down' ? 'down' : role))
    const isNewTerm = after.currentTerm !== before.currentTerm
    const arrows: Record<string, string | undefined> = {
      'down follower': 'starts up, currentTerm, votedFor and log read from disk',
      'follower candidate': 'times out',
      'follower pre-candidate': 'times out',
      'pre-candidate candidate': 'times out',
      'candidate candidate': isNewTerm ? 'times out again' : undefined,
      'candidate leader': 'wins a majority',
      'follower leader': 'times out, wins a majority',
      'candidate follower': 'sees a leader or a higher term',
      'leader follower': isNewTerm ? 'sees a higher term' : 'steps down',
    }
    const arrow = arrows[`${from} ${to}`]
    if (arrow === undefined) return null
    const vote = after.votedFor === null ? 'votedFor cleared' : `votedFor ← S${after.votedFor}`
    return [
      `S${after.id}: ${arrow}`,
      ...(isNewTerm && from !== 'down'
        ? [`currentTerm ${before.currentTerm} → ${after.currentTerm}`, vote]
        : []),
      ...(after.electionDue !== before.electionDue && after.electionDue < Infinity
        ? ['election timer reset']
        : []),
      ...(to === 'leader' ? ['nextIndex and matchIndex initialized', 'election timer stopped'] : []),
    ].join(', ')
  }

  test('in random runs, servers are in their roles’ boxes, and a transition lists what it changed', {
    tags: 'slow',
  }, () => {
    const seen = new Set<string>()
    const runs = [
      EVENTFUL,
      buildEventfulRun(5),
      JOINT_CHANGE,
      ...[1, 2, 3, 4, 5, 6, 7, 8].map((seed) => createRandomScenario(seed)),
    ]
    for (const run of runs) {
      let earlier: readonly ServerViewModel[] = []
      for (const moment of stepThrough(run, 400)) {
        for (const server of moment.frame.servers) {
          const before = earlier[server.id - 1]
          const expected = before && describeChange(before, server)
          if (!expected && server.state === before?.state) continue
          const scene = draw(['roles'], moment, { subject: { servers: [server.id], entries: [] } })
          expect(readRole(scene, server.id)).toBe(
            server.state === 'down' ? 'outside' : server.role.replace('pre-', ''),
          )
          if (!expected) continue
          expect(scene.description.at(-1)).toBe(expected)
          seen.add(expected.slice(4).split(',')[0] ?? '')
        }
        earlier = moment.frame.servers
      }
    }
    expect(seen.size).toBe(7)
  })

  test('the arrow that a highlighted server took stays emphasized while others move', () => {
    const listFired = (servers: number[]) => {
      const scene = draw(['roles'], momentAt(EVENTFUL, 710), {
        subject: { servers: servers.map(serverId), entries: [] },
      })
      return listShapes(scene, 'text').flatMap(({ text, term }) => (term === undefined ? [] : text))
    }
    expect(listFired([])).toEqual(['times out', 'S3: currentTerm 1 → 2, votedFor ← S3, election timer reset'])
    expect(listFired([2])).toEqual([
      'wins a majority',
      'S2: nextIndex and matchIndex initialized, election timer stopped',
    ])
  })

  test('omitted names and terms are not mentioned', () => {
    const at = (omitted: FigureOptions['omitted']) => draw(['roles'], momentAt(EVENTFUL, 710), { omitted })
    expect([...listTexts(at(['names'])), ...at(['names']).description].join()).not.toMatch(
      /currentTerm|votedFor/,
    )
    const scene = at(['terms'])
    const discs = listShapes(scene, 'server').map(({ disc }) => disc)
    expect(
      [
        ...listTexts(scene),
        ...scene.description,
        ...discs.flatMap(({ lines }) => lines.map(({ text }) => text)),
      ].join(),
    ).not.toMatch(/term|T\d/i)
    expect(new Set(discs.map(({ term }) => term)).size).toBe(1)
  })

  test('no server jumps', { tags: 'slow' }, () => {
    let earlier: Box[] = []
    let longest = 0
    for (const moment of playMoments(buildEventfulRun(5), { stepMs: 20, until: millis(1400) })) {
      const boxes = listShapes(draw(['roles'], moment, { isStill: false }), 'server').map(({ box }) => box)
      for (const [i, { x, y }] of earlier.entries())
        longest = Math.max(longest, Math.hypot(x - (boxes[i]?.x ?? 0), y - (boxes[i]?.y ?? 0)))
      earlier = boxes
    }
    expect(longest).toBeGreaterThan(10)
    expect(longest).toBeLessThan(80)
  })
})

describe('Figure 5', () => {
  test('a split vote is a term without a leader', () => {
    for (const ids of [['terms'], ['roles', 'terms']] as FigureId[][]) {
      expect(draw(ids, momentAt(EVENTFUL, 710)).description.slice(-2)).toEqual([
        'term 1: S2 leads',
        'term 2: election',
      ])
      expect(draw(ids, momentAt(EVENTFUL, 1500)).description.slice(-3)).toEqual([
        'term 1: S2 leads',
        'term 2: no leader',
        'term 3: S3 leads',
      ])
    }
  })

  test('a short election stays visible beside a long term', () => {
    const moment = momentAt(buildRun(3, [[10, expireElectionTimer(1)]]), 5000)
    const election = listShapes(draw(['roles', 'terms'], moment), 'panel').find(
      ({ style }) => style === 'tinted',
    )
    expect(election?.box.width).toBeGreaterThanOrEqual(20)
  })

  test('in random runs, a term names the server that has led it', { tags: 'slow' }, () => {
    for (const seed of [1, 2, 3, 4]) {
      const leaders = new Map<number, number>()
      for (const moment of stepThrough(createRandomScenario(seed), 300)) {
        const { servers } = moment.frame
        for (const { id, role, currentTerm } of servers) if (role === 'leader') leaders.set(currentTerm, id)
        const highest = Math.max(...servers.map(({ currentTerm }) => currentTerm))
        if (highest === 0) continue
        const outcome = leaders.has(highest) ? `S${leaders.get(highest)} leads` : 'election'
        expect(draw(['terms'], moment).description.at(-1)).toBe(`term ${highest}: ${outcome}`)
      }
    }
  })
})

describe('Figure 11', () => {
  const at = (ms: number, run = JOINT_CHANGE) => draw(['joint-consensus'], momentAt(run, ms))
  const listPeriods = (scene: FigureScene) =>
    listShapes(scene, 'panel').flatMap(({ style, box }) => (style === 'band' ? box : []))
  const listDashes = (scene: FigureScene) =>
    listShapes(scene, 'line').flatMap(({ hasHead, isDashed }) => (hasHead ? [] : isDashed))

  test('it follows a change through joint consensus', () => {
    expect(at(150).description).toEqual(['C_old: 2 of 3 needed, S1, S2 and S3, 3 copies of entry 2'])
    expect(listDashes(at(150))).toEqual([false])
    expect(at(255).description).toEqual([
      'C_old,new is not committed yet',
      'C_old: 2 of 3 needed, S1, S2 and S3, 1 copy of entry 3',
      'C_new: 2 of 3 needed, S3, S4 and S5, 0 copies of entry 3',
    ])
    expect(listDashes(at(255))).toEqual([false, true])
    expect(at(400).description).toEqual([
      'C_old,new is committed',
      'C_new is committed',
      'S1 steps down',
      'C_old: no longer needed, S1, S2 and S3',
      'C_new: 2 of 3 needed, S3, S4 and S5, 3 copies of entry 4',
    ])
    expect(listDashes(at(400))).toEqual([false, true, false, true, false])
  })

  test('the times in which either configuration decides alone overlap only in a single-server change', () => {
    const overlap = (scene: FigureScene) => boxesOverlap(...(listPeriods(scene) as [Box, Box]))
    const single = buildRun(
      3,
      [
        [10, expireElectionTimer(1)],
        [200, membershipChange([4], [])],
      ],
      { noOp: true },
    )
    expect([overlap(at(400)), overlap(at(400, single))]).toEqual([false, true])
  })

  test('an entry is committed only after every tally has crossed its line', () => {
    let earlier: FigureScene | undefined
    let committed = 0
    for (const moment of stepThrough(JOINT_CHANGE, 200)) {
      if (moment.frame.highestCommitIndex > committed && committed > 0 && earlier !== undefined)
        expect(listShapes(earlier, 'tally').map(({ tally }) => tally.granted >= tally.needed)).toEqual(
          committed === 2 ? [true, true] : [true],
        )
      committed = moment.frame.highestCommitIndex
      earlier = draw(['joint-consensus'], moment)
    }
    expect(committed).toBeGreaterThanOrEqual(4)
  })
})

test('every figure can draw random and edited runs in motion, also in a tiny box', { tags: 'slow' }, () => {
  const runs = [
    JOINT_CHANGE,
    ...byTestSize({ full: [1], long: [1, 2, 3] }).flatMap((seed) => [
      createRandomScenario(seed),
      createEditedScenario(seed),
    ]),
  ]
  const isBroken = (value: unknown): boolean =>
    typeof value === 'number'
      ? !Number.isFinite(value)
      : typeof value === 'object' && value !== null && Object.values(value).some(isBroken)
  for (const run of runs)
    for (const moment of playMoments(run, { stepMs: 450, until: millis(1000), window: WINDOW }))
      for (const ids of FIGURES)
        for (const size of [SIZES.slide, { width: 60, height: 40, minFontSize: 11 }])
          expect(draw(ids, moment, { ...size, isStill: false }).shapes.filter(isBroken)).toEqual([])
})

let restingMoments: PlaybackMoment[]
beforeAll(() => {
  restingMoments = [
    ...[3, 5, 9].flatMap((servers) =>
      [0, 14, 290, 440, 470, 710, 1250, 1500].map((ms) => momentAt(buildEventfulRun(servers), ms)),
    ),
    ...[215, 255, 275, 400, 900].map((ms) => momentAt(JOINT_CHANGE, ms)),
  ]
})

/** Lists what is outside a figure, faded, too small or overlapping. */
function findProblems(ids: FigureId[], moment: PlaybackMoment, size: typeof SIZES.slide): string[] {
  const scene = draw(ids, moment, size)
  const words = listShapes(scene, 'text')
  const parts = [
    ...words.map(({ text, box }) => ({ name: text, box })),
    ...listShapes(scene, 'side-label').map(({ kind, box }) => ({ name: kind, box })),
    ...listShapes(scene, 'server').map(({ disc, box }) => ({ name: `disc ${disc.id}`, box })),
  ]
  const rows = ids.includes('state-machines')
    ? listShapes(scene, 'panel').filter(({ style }) => style === 'band')
    : []
  const isOutside = ({ box }: { box: Box }) =>
    box.x < 0 || box.y < 0 || rightOf(box) > scene.width || box.y + box.height > scene.height
  return [
    ...scene.shapes.flatMap((shape) =>
      'box' in shape && isOutside(shape) ? `a ${shape.kind} is outside` : [],
    ),
    ...scene.shapes.flatMap(({ kind, opacity }) =>
      opacity > 0 && opacity < 1 && kind !== 'line' ? `a ${kind} is faded` : [],
    ),
    ...words.flatMap(({ text, fontSize }) => (fontSize < size.minFontSize ? `“${text}” is too small` : [])),
    ...rows.flatMap((a, i) =>
      rows.slice(0, i).some((b) => boxesOverlap(a.box, b.box)) ? 'two rows overlap' : [],
    ),
    ...parts.flatMap((a, i) =>
      parts
        .slice(0, i)
        .flatMap((b) => (boxesOverlap(inflate(a.box, -0.5), b.box) ? `${a.name} overlaps ${b.name}` : [])),
    ),
  ].map(
    (problem) =>
      `${moment.frame.servers.length} servers at ${moment.now / 1000} ms in ${Object.values(size)}: ${problem}`,
  )
}

describe.each(FIGURES.map((ids) => [ids.join(), ids] as const))('%s', (_, ids) => {
  test.each(splitByTestSize(Object.entries(SIZES), 3))(
    'rests on a finished picture that fits a %s, with legible text',
    { tags: 'sized' },
    (_, size) => {
      expect(restingMoments.flatMap((moment) => findProblems(ids, moment, size))).toEqual([])
      for (const moment of restingMoments)
        expect(draw(ids, moment, size)).toMatchObject({ width: size.width, height: size.height })
    },
  )

  test('does not overlap itself in any pane, with any number of servers', { tags: 'slow' }, () => {
    const crashes = range(1, 10).flatMap((count) => {
      const run = buildRun(
        count,
        range(1, count + 1).map((id) => [10 * id, crashServer(id)]),
      )
      return [5, 35, 95].map((ms) => momentAt(run, ms))
    })
    const panes = cross([200, 320, 390, 520, 680, 1200], [60, 130, 170, 220, 300, 480], (width, height) =>
      [11, 20].map((minFontSize) => ({ width, height, minFontSize })),
    ).flat()
    const problems = cross([...restingMoments, ...crashes], panes, (moment, pane) =>
      findProblems(ids, moment, pane),
    )
    expect(problems.flat()).toEqual([])
  })
})
