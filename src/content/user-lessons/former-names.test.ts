import { assert, expect, test } from 'vitest'
import { decodeScenarioLink } from '#core/scenario/link.ts'
import { upgradeScenario } from '#core/scenario/upgrade.ts'
import { sourceText } from '#dev/testing/source-text.ts'
import { assertionsSyntax } from '../lessons/markdown/conditions.ts'
import { formatLesson } from '../lessons/markdown/format-lesson.ts'
import { findLessonProblems } from '../lessons/markdown/testing/lesson-problems.ts'
import { formatYamlLine, parseYaml } from '../lessons/markdown/yaml.ts'
import { parseLessonFile } from './lesson-file.ts'
import FILE from './testing/former-names.md?raw'

test('a lesson from version 0.1 opens, its claims still hold, and a copy of it reads the same', () => {
  const parsed = parseLessonFile(FILE)
  assert(parsed.ok)
  const { lesson } = parsed
  expect(lesson.steps).toMatchObject([
    { at: 10_000, skip: 0, shows: ['logs'] },
    { id: 'claims' },
    { question: { kind: 'majorities', subject: 'entry' } },
    { text: 'S1 leads.\n\nCrash the leader.', question: null },
    { question: { goal: { leaders: { atLeast: [2] }, terms: { atLeast: 2 } } } },
  ])
  expect(findLessonProblems(lesson)).toEqual([])
  expect(parseLessonFile(formatLesson(lesson))).toMatchObject({ lesson })
})

test.for([
  ['leader: S1', 'leader: S2'],
  ['leaders: [S1]', 'leaders: [S2]'],
  ['leadersAtOnce: 1', 'leadersAtOnce: 2'],
  ['termAtLeast: 1', 'termAtLeast: 2'],
  ['committedAtLeast: 1', 'committedAtLeast: 3'],
  ['entriesAheadOfLeader: 0', 'entriesAheadOfLeader: 1'],
  ['members: [S1, S2, S3]', 'members: [S1, S2]'],
  ['allRunning: true', 'allRunning: false'],
  ['splitVote: false', 'splitVote: true'],
  ['logsEqual: true', 'logsEqual: false'],
  ['serversCrashed: 1', 'serversCrashed: 2'],
  ['writesAcknowledged: 1', 'writesAcknowledged: 2'],
  ['allAnswered: 2', 'allAnswered: 3'],
  ['readReturned: 1', 'readReturned: none'],
  ['{committed: 2}', '{committed: 1}'],
] as const)('that lesson has a false claim if %s becomes %s', ([from, to]) => {
  const parsed = parseLessonFile(FILE.replace(from, to))
  assert(parsed.ok)
  expect(findLessonProblems({ ...parsed.lesson, steps: parsed.lesson.steps.slice(1, 2) })).not.toEqual([])
})

test.for([
  ['{leader: S1, violation: LogMatching}', '{leaders: [S1, ...], violations: [LogMatching, ...]}'],
  ['{leadersAtOnce: 2, committedAtLeast: 3}', '{leaders: 2+, committed: 3+}'],
  ['{logsConflict: true, acknowledgedWriteLost: true}', '{now: [logs-conflict, write-lost]}'],
  [
    '{writesAcknowledged: 2, serversCrashed: 3}',
    '{happened: [write-acknowledged 2 times, crashed on 3 servers]}',
  ],
  ['{afterWhatIf: {any: [{termAtLeast: 2}]}}', '{afterWhatIf: {any: [{terms: 2+}]}}'],
] as const)('%s is now written %s', ([former, current]) => {
  const claims = assertionsSyntax.read(parseYaml(former, 1))
  expect(formatYamlLine(assertionsSyntax.write(claims))).toBe(current)
  expect(assertionsSyntax.read(parseYaml(current, 1))).toEqual(claims)
})

test.for([
  ['leader: S1', 'termsAheadOfLeader: 2', 26, 'termsAheadOfLeader'],
  ['leader: S1', 'any: [{untouchedLeaderDeposed: true}]', 26, 'untouchedLeaderDeposed'],
  ['leader: S1', 'happened: [commit-held S1]', 26, 'commit-held'],
  ['> at: 10 ms\n', '', 16, 'skip'],
] as const)('what has no replacement is named at its line: %s → %s', ([from, to, line, name]) =>
  expect(parseLessonFile(FILE.replace(from, to))).toEqual({
    ok: false,
    line,
    sentence: sourceText('removedLessonName', { name }),
  }),
)

test('a link with a tour opens, and a task that lessons cannot set becomes text', async () => {
  const decoded = await decodeScenarioLink(
    '#w1.nwFwJI19ZczBCoJAFIXhO5qh7QIXLYIus44BXbqTcCe0mCeY8oaCNuBcV-K7-KihEgRtf853ROBdAMD3QwAQh10sTjrBxqF52IGRLXLTEdqBFXjgwbyHSCfYkqmcAhDB8dYbVyPXtEbqVbgVnXjzHpbXOCpaejLqVJ1Hua1kll4lU9_lXJJxLLN0Ej6AgGIx_xJH-bYss3FVLq_JVPdX-T2bfvUH',
  )
  assert(decoded.ok)
  expect(decoded.scenario.steps).toMatchObject([
    { shows: ['logs'] },
    { text: 'S1 leads.\n\nCrash the leader.', question: null },
    { question: { goal: { leaders: { atLeast: [2] }, terms: { atLeast: 2 } } } },
    // Its goal has `termsAheadOfLeader`.
    { text: 'Elect S2.', question: null },
  ])
  expect(upgradeScenario(decoded.scenario)).toBe(decoded.scenario)
})
