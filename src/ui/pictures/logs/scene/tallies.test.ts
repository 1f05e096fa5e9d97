import { expect, test } from 'vitest'
import { cursorAt } from '#analysis/story/cursor.ts'
import type { OmittableDetail } from '#content/lessons/lesson.ts'
import { millis, serverId } from '#core/base/ids.ts'
import { byTestSize } from '#core/base/testing/test-size.ts'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import { crash, ELECT_S1, put, shortRun } from '#core/simulation/testing/short-scripts.ts'
import { HeadlessPlayback } from '#engine/client/schedule/testing/play-moments.ts'
import { buildRunScene, libraryRun, listMoments, playRun, watchScenes } from '../testing/logs-runs.ts'
import { buildLogsScene, listShapeGroups } from './logs-scene.ts'

test('a joint configuration names the servers of each of its two majorities (§6)', { tags: 'slow' }, () => {
  const names = watchScenes(libraryRun('replace-two-joint'), ({ tallies }) => {
    const joint = tallies.find((count) => count.tallies.length === 2)
    return joint?.shapes.flatMap((shape) => (shape.kind === 'text' ? [shape.text] : [])).slice(-2) ?? null
  })
  expect(names).toEqual([['old S1–3', 'new S1,4,5']])
})

test('a tally fades before it gives way to that of the next entry', { tags: 'slow' }, () => {
  const run = libraryRun('minority-leader')
  const opacities: number[] = []
  let before: { index: number; opacity: number } | undefined
  for (const moment of playRun(run, 25)) {
    const count = buildRunScene(run, moment).tallies.find(({ leader }) => leader === 1)
    if (count?.index !== before?.index) opacities.push(before?.opacity ?? 0, count?.opacity ?? 0)
    if (count?.index === 2) break
    before = count
  }
  expect(opacities.length).toBeGreaterThanOrEqual(4)
  expect(Math.max(...opacities)).toBeLessThan(0.25)
})

test.for([
  { scrollOffset: null, pointer: (index: number) => `« Entry ${index}` },
  { scrollOffset: 0, pointer: (index: number) => `Entry ${index} »` },
])(
  'a tally points to an entry that is out of view (scrolled to $scrollOffset)',
  { tags: 'slow' },
  ({ scrollOffset, pointer }) => {
    const settings = { ...DEFAULT_SCENARIO.settings, clientRate: 1000, pipeline: 16 }
    const playback = new HeadlessPlayback({ ...DEFAULT_SCENARIO, settings })
    playback.frameAt({ kind: 'time', at: millis(700) })
    let hidden = 0
    for (let ms = 500; ms < 600; ms += 7) {
      const moment = playback.momentAt(playback.schedule.viewingTimeOf(cursorAt(millis(ms))))
      for (const width of [390, 745]) {
        const { tallies, columns } = buildLogsScene(moment, { width, height: 420, scrollOffset })
        for (const { index, shapes } of tallies) {
          const isHidden = index < columns.firstVisibleIndex || index > columns.lastVisibleIndex
          expect(shapes.some((shape) => shape.kind === 'text' && shape.text.includes(pointer(index)))).toBe(
            isHidden,
          )
          if (isHidden) hidden++
        }
      }
    }
    expect(hidden).toBeGreaterThan(0)
  },
)

test('side by side on a phone, each tally follows the name of its entry', { tags: 'slow' }, () => {
  const run = libraryRun('minority-leader')
  const labels = new Set<string>()
  for (const moment of listMoments(run)) {
    const { tallies } = buildRunScene(run, moment, { width: 390, height: 230 })
    if (tallies.length < 2) continue
    for (const { shapes } of tallies) {
      const label = shapes.find((shape) => shape.kind === 'text')
      const tally = shapes.find((shape) => shape.kind === 'tally')
      expect(label?.box.x).toBeLessThan(tally?.box.x ?? 0)
      labels.add(label?.text ?? '')
    }
  }
  expect(labels.size).toBeGreaterThan(1)
  expect([...labels].filter((label) => !/←|Entry \d/.test(label))).toEqual([])
})

test('a lesson can leave out commitment and the names of Figure 2', { tags: 'sized' }, () => {
  const run = libraryRun('minority-leader')
  const countMentions = (omitted: readonly OmittableDetail[]) => {
    const counts = { commitment: 0, names: 0 }
    for (const moment of playRun(run, byTestSize({ quick: 1500, full: 300 })))
      for (const { shapes } of listShapeGroups(
        buildRunScene(run, moment, { omitted, hasIndexMarkers: true }),
      ))
        for (const { text } of shapes.filter((shape) => shape.kind === 'text')) {
          counts.commitment += Number(text.includes('committed'))
          counts.names += Number(text.includes('nextIndex'))
        }
    return counts
  }
  expect(Math.min(...Object.values(countMentions([])))).toBeGreaterThan(0)
  expect(countMentions(['commitment', 'names'])).toEqual({ commitment: 0, names: 0 })
})

test.for([
  ['minority-leader', false],
  ['figure-7', true],
] as const)('in %s, whether the first commit includes earlier entries is %s', ([id, commitsEarlier]) => {
  const [first] = watchScenes(
    libraryRun(id),
    ({ tallies }) => tallies.find(({ status }) => status === 'committed')?.commitsEarlier ?? null,
  )
  expect(first).toBe(commitsEarlier)
})

test.for([false, true])(
  'a note says that a crashed leader’s pale entry is committed, unless there is a bug (%s)',
  (voteTwice) => {
    const command = { kind: 'Put', key: 'k', value: '2' } as const
    const acts = [
      [1, { kind: 'TimeOut', server: serverId(3) }],
      [70, { kind: 'Command', server: serverId(3), command }],
      [200, { kind: 'Crash', server: serverId(3) }],
    ] as const
    const script = acts.map(([ms, act]) => ({ at: millis(ms), skip: 0, act }))
    const settings = { ...DEFAULT_SCENARIO.settings, noOp: false, voteTwice }
    const playback = new HeadlessPlayback({ ...DEFAULT_SCENARIO, servers: 3, settings, script })
    playback.frameAt({ kind: 'time', at: millis(900) })
    const moment = playback.momentAt(playback.schedule.viewingTimeOf(cursorAt(millis(900))))
    const read = (hasOpenQuestion: boolean) =>
      listShapeGroups(buildLogsScene(moment, { width: 745, height: 420, hasOpenQuestion }))
        .flatMap(({ shapes }) => shapes.flatMap((shape) => (shape.kind === 'text' ? shape.text : [])))
        .filter((text) => /on disk/.test(text))
    expect(read(false)).toEqual([voteTwice ? 'still on disk' : 'Still on disk. k←2 is committed.'])
    expect(read(true)).toEqual(['still on disk'])
  },
)

test('the notes name an entry whose commit only the crashed leader has seen', () => {
  const setup = shortRun(
    {},
    ELECT_S1,
    [40, put()],
    [200, { kind: 'Command', server: 1, command: { kind: 'Put', key: 'x', value: '2' } }],
    [231, crash(1), crash(2)],
  )
  const playback = new HeadlessPlayback({ ...DEFAULT_SCENARIO, ...setup })
  const { servers } = playback.frameAt({ kind: 'time', at: millis(260) })
  expect(servers.map(({ commitIndex }) => commitIndex)).toEqual([0, 0, 1])
  const moment = playback.momentAt(playback.schedule.viewingTimeOf(cursorAt(millis(260))))
  const shapes = listShapeGroups(buildLogsScene(moment, { width: 745, height: 420 })).flatMap(
    ({ shapes }) => shapes,
  )
  const notes = shapes.flatMap((shape) =>
    shape.kind === 'text' && /on disk/.test(shape.text) ? shape.text : [],
  )
  expect(notes).toEqual(Array(2).fill('Still on disk. x←2 is committed.'))
})

test('the note beside a crashed server’s uncommitted entry does not speak of an earlier one', () => {
  const setup = shortRun({}, ELECT_S1, [40, put()], [200, put()], [215, crash(1), crash(2)])
  const playback = new HeadlessPlayback({ ...DEFAULT_SCENARIO, ...setup })
  const { servers } = playback.frameAt({ kind: 'time', at: millis(260) })
  expect(servers.map(({ lastIndex }) => lastIndex)).toEqual([2, 1, 2])
  const moment = playback.momentAt(playback.schedule.viewingTimeOf(cursorAt(millis(260))))
  const notes = listShapeGroups(buildLogsScene(moment, { width: 745, height: 420 }))
    .flatMap(({ shapes }) => shapes.flatMap((shape) => (shape.kind === 'text' ? shape.text : [])))
    .filter((text) => /on disk/.test(text))
  expect(notes).toEqual(['still on disk', 'Still on disk. x←1 is committed.'])
})

test('a deposed leader’s tally says so once another entry is committed at its index', () => {
  const run = libraryRun('minority-leader')
  let tooLate = 0
  for (const moment of listMoments(run)) {
    const count = buildRunScene(run, moment, { width: 1400 }).tallies.find(({ leader }) => leader === 1)
    if (count?.status !== 'waiting') continue
    const termAt = ({ entries }: (typeof moment.frame.servers)[number]) =>
      entries.find(({ index }) => index === count.index)?.term
    const [own, ...others] = moment.frame.servers
    const isTaken = others.some(
      (other) => other.commitIndex >= count.index && termAt(other) !== termAt(own ?? other),
    )
    expect(count.shapes.some((shape) => shape.kind === 'text' && shape.text.includes('too late'))).toBe(
      isTaken,
    )
    tooLate += Number(isTaken)
  }
  expect(tooLate).toBeGreaterThan(0)
})

test('no tally says how many copies an entry from an earlier term needs (§5.4.2)', { tags: 'slow' }, () => {
  const run = libraryRun('figure-8-overwritten')
  const statuses = new Set<string>()
  for (const moment of listMoments(run))
    for (const { leader, tallies, status } of buildRunScene(run, moment).tallies)
      if (tallies[0]?.term !== moment.frame.servers[leader - 1]?.currentTerm) statuses.add(status)
  expect([...statuses]).toEqual(['held'])
})
