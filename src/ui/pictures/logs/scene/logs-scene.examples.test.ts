import { expect, test } from 'vitest'
import { logIndex, serverId } from '#core/base/ids.ts'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import type { SimulationConfig } from '#core/simulation/model/script.ts'
import {
  type Act,
  change,
  crash,
  cut,
  disk,
  ELECT_S1,
  pause,
  put,
  type Step,
  shortRun,
  timeOut,
} from '#core/simulation/testing/short-scripts.ts'
import { playTo } from '#engine/client/schedule/testing/play-moments.ts'
import { getStepSubject } from '../../common/subject.ts'
import { buildLogsScene } from './logs-scene.ts'
import { describeErasure } from './lost-entries.ts'
import { estimateLogLength, type LogsSceneOptions } from './options.ts'
import { type Shape, textBeside } from './shapes.ts'

type Options = Partial<LogsSceneOptions>
const draw = (ms: number, setup: SimulationConfig, options: Options = {}) =>
  buildLogsScene(playTo(ms, setup), { width: 1200, height: 420, reducedMotion: true, ...options })
const readText = (shapes: readonly Shape[]) =>
  shapes.flatMap((shape) => ('text' in shape ? shape.text : [])).join('|')

/** S1 appends x←1 at 60 ms, the others store it at 70 ms, and S1 commits it at 80 ms. */
const write = (...steps: Step[]) => shortRun({}, ELECT_S1, [50, put()], ...steps)

/** The options of a lesson's step about one server's entry. */
function aboutEntry(server: number, index: number): Options {
  const target = { kind: 'entry', server: serverId(server), index: logIndex(index) } as const
  return { subject: getStepSubject({ targets: [target], question: null }) }
}

test('an entry is hollow until it is on disk, and solid where it is known to be committed', () => {
  const { rows } = draw(81, write([51, disk(3, 100)]), aboutEntry(2, 1))
  expect(rows.flatMap(({ cells }) => cells)).toMatchObject([
    { look: 'committed', status: 'committed', isWritten: true, outline: null },
    { look: 'stored', status: 'open', isWritten: true, outline: 'highlighted' },
    { look: 'unwritten', status: 'open', isWritten: false, outline: null },
  ])
})

test.for<[string, Act[], number]>([
  ['both followers', [], 2],
  ['no follower behind a cut', [cut(1, 3)], 1],
  ['no paused follower', [pause(3)], 1],
  ['no server in a later term', [timeOut(3)], 1],
])('an entry in flight is expected by %s', ([, acts, count]) => {
  const { marks } = draw(63, write([59, ...acts]))
  expect(marks.filter(({ kind }) => kind === 'entry')).toHaveLength(count)
})

test('an entry in flight is not expected after a last entry that conflicts', () => {
  const setup = shortRun({ servers: 4, logs: ['2', '2', '1', '1'], settings: { noOp: true } }, ELECT_S1)
  const { marks, rows } = draw(25, setup)
  const expected = marks.filter((shape) => shape.kind === 'entry')
  expect(expected.map(({ box }) => box.y)).toEqual([rows[1]?.nameBox.y])
})

const inherited = () => shortRun({ logs: ['1', '1', '1'] }, ELECT_S1)

test.for<[string, number, SimulationConfig, Options, string[]]>([
  ['counts only acknowledged copies', 75, write(), {}, ['waiting 1']],
  ['leaves out the leader’s unwritten copy', 75, write([51, disk(1, 100)]), {}, ['waiting 0']],
  ['shows a bare majority', 80, write([51, crash(3)]), {}, ['committed 2']],
  ['follows a step about a follower’s copy', 75, write(), aboutEntry(2, 1), ['waiting 1']],
  ['is left out of a step about another entry', 75, write(), aboutEntry(1, 2), []],
  ['does not answer a question', 75, write(), { ...aboutEntry(1, 1), hasOpenQuestion: true }, []],
  [
    'does not answer it in a comparison',
    75,
    write(),
    { comparison: { differences: [], longest: 1 }, hasOpenQuestion: true },
    [],
  ],
  ['ignores an old entry short of a majority', 35, inherited(), aboutEntry(1, 1), []],
  ['holds an old entry on a majority (§5.4.2)', 45, inherited(), aboutEntry(1, 1), ['held 3']],
  ['holds no entry that was committed', 130, write([81, crash(1), timeOut(2)]), {}, []],
  ['holds no such entry in a step either', 130, write([81, crash(1), timeOut(2)]), aboutEntry(2, 1), []],
])('a tally %s', ([, ms, setup, options, expected]) => {
  const counts = draw(ms, setup, options).tallies
  expect(counts.map(({ status, tallies }) => `${status} ${tallies[0]?.granted}`)).toEqual(expected)
})

test.for<[string, Options, boolean]>([
  ['say what is committed', {}, true],
  ['do not answer a question', { hasOpenQuestion: true }, false],
  ['do not mention commitment before the lesson does', { omitted: ['commitment'] }, false],
])('the notes about a crash %s', ([, options, mentionsCommit]) => {
  const { marks } = draw(82, write([81, crash(3)]), options)
  expect(readText(marks)).toMatch(mentionsCommit ? /on disk.*committed/ : /on disk$/)
  expect(draw(82, write([81, crash(1)]), options).forgottenCommit !== null).toBe(mentionsCommit)
})

test('a crashed server’s entry is not called committed too early, or in a run with a bug', () => {
  const withBug = shortRun(
    { settings: { voteWithoutComparing: true } },
    ELECT_S1,
    [50, put()],
    [81, crash(3)],
  )
  expect(readText(draw(82, withBug).marks)).toMatch(/on disk$/)
  expect(readText(draw(76, write([75, crash(3)])).marks)).toMatch(/on disk$/)
})

test('an unwritten entry is shown as lost in a crash', () => {
  const { losses } = draw(76, write([51, disk(3, 100)], [75, crash(3)]))
  expect(losses.map(({ shapes }) => readText(shapes))).toEqual([expect.stringMatching(/^lost.*S3’s disk/)])
})

test('a conflict is found, dooms the entries from there on, and erases them (§5.3)', () => {
  const setup = shortRun({ logs: ['13', '13', '122'] }, ELECT_S1)
  expect(draw(32, setup).followed).toBe(3)
  expect(readText(draw(32, setup).stageMarks)).toBe('S1 has term 3 at index 2, not 2')
  expect(draw(45, setup).rows[2]?.cells.map(({ status }) => status)).toEqual(['open', 'doomed', 'doomed'])
  // The new entry covers the first of the two that are erased.
  const { stageMarks, losses } = draw(52, setup)
  expect(stageMarks.filter(({ kind }) => kind === 'entry')).toMatchObject([{ index: 3, look: 'erased' }])
  expect(readText(stageMarks)).toMatch(/ and .* replaced by S1’s$/)
  expect(losses).toEqual([])
  expect(draw(32, setup, aboutEntry(2, 1)).followed).toBeNull()
  expect(draw(32, setup, aboutEntry(3, 2)).followed).toBe(3)
})

test('backing up is shown only once a lesson has introduced nextIndex', () => {
  const setup = shortRun({ logs: ['13', '13', '122'] }, ELECT_S1)
  expect(readText(draw(45, setup).stageMarks)).toMatch(/^nextIndex back/)
  expect(readText(draw(45, setup, { omitted: ['names'] }).stageMarks)).not.toMatch(/nextIndex/)
})

test.for<[number | null, RegExp]>([
  [3, /term 3 at index 5, not 2/],
  [2, /S4$/],
  [null, /S4$/],
])('an erasure of term 2 cites a conflict only with another term (%s)', ([leaderTerm, expected]) => {
  const fact = { kind: 'EntriesErased', leader: 1, first: 5, ownTerm: 2, leaderTerm }
  expect(describeErasure(4, { fact } as unknown as FactRecord)[0]).toMatch(expected)
})

test('the planned length counts initial entries, commands, configurations and no-ops', () => {
  const estimate = (settings: { noOp?: boolean; clientRate?: number }) => {
    const setup = shortRun({ logs: ['1', '111', ''], settings }, ELECT_S1, [
      50,
      put(),
      change([4]),
      timeOut(2),
    ])
    return estimateLogLength({ ...DEFAULT_SCENARIO, ...setup })
  }
  expect([{}, { noOp: true }, { clientRate: 1 }].map(estimate)).toEqual([6, 8, undefined])
})

test('a conflict’s label is shortened rather than put beside the entries that match', () => {
  const place = (x: number) =>
    textBeside(
      ['the longer of two wordings', 'short'],
      { x, y: 0, width: 50, height: 20 },
      { width: 390 },
      { fontSize: 12, style: 'warning', opacity: 1 },
    ).map(({ text, box }) => [text, box.x > x ? 'right' : 'left'])
  expect(place(260)).toEqual([['short', 'right']])
  expect(place(340)).toEqual([['the longer of two wordings', 'left']])
})
