// Varies clean lessons, logs and commands in the ways that people type and save them. Each variant must give the clean
// result, or a message that names the cause.

import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { foldLessonSyntax } from '#content/lessons/markdown/fold-lesson.ts'
import { parseLessonFile } from '#content/user-lessons/lesson-file.ts'
import { parseClientCommand, parseTypedCommand } from '#core/scenario/parse-command.ts'
import { sourceText } from '#dev/testing/source-text.ts'
import { listProblems } from '#features/lesson-editor/state/problems.ts'
import { parseClusterLogs } from '#tools/log-board/model/notation/board-text.ts'

const RUNS = { seed: 131, numRuns: 150 }

const CHINESE_KEYS: Record<string, string> = { '>': '》', '<': '《', '[': '【', ']': '】', ',': '、' }

/** The ways to type one ASCII character. */
function listForms(char: string): string[] {
  if (char === ' ') return [' ', '\u00a0', '\u3000', '\u202f']
  const wide = String.fromCharCode(char.charCodeAt(0) + 0xfee0)
  return [char, char, wide, CHINESE_KEYS[char] ?? wide]
}

/** Types each character in any of its forms. Text between `«` and `»` is the user's own, and stays as it is. */
const varyCharacters = (text: string): fc.Arbitrary<string> =>
  fc
    .tuple(
      ...(text.match(/«.*?»|./g) ?? []).map((part) =>
        part.length > 1 ? fc.constant(toClean(part)) : fc.constantFrom(...listForms(part)),
      ),
    )
    .map((parts) => parts.join(''))

const toClean = (text: string): string => text.replace(/[«»]/g, '')
const lineEnd = fc.constantFrom('\n', '\r\n', '\r')
const blankLines = fc.array(fc.constantFrom('', ' ', '\u00a0', '\u3000'), { maxLength: 2 })

/** Varies the characters of each line, and adds blank lines around the text and where it has one. */
const varyLines = (text: string): fc.Arbitrary<string[]> =>
  fc
    .tuple(
      blankLines,
      ...text
        .split('\n')
        .map((line) => (line === '' ? blankLines.map((more) => ['', ...more]) : varyCharacters(line))),
      blankLines,
    )
    .map((lines) => lines.flat())

const LESSON = `---
title: «第３周：选举　(Week 3: elections)»
---

\`\`\`scenario
servers: 3
name: «甲，乙»
settings: {preVote: false, loss: 0%}
script:
  - 10 ms: time-out S1
  - 60 ms: put «ｎ» «３» to S1
  - 100 ms: crash S1
\`\`\`

## «谁当选？» {#first}
> at: 90 ms
> highlight: [S1, S2]
> expect: {leaders: [S1]}

«《Raft》说：Ｓ１\u00a0won。»

«》 is what the key types.»

\`\`\`text
«》 at： ３»
«＃＃code»
\`\`\`

### «Can the others elect a leader？»

- [x] «【是】»
- [ ] «No»

<!-- «备注：１» -->

## «A new leader»
> at: 600 ms

«They did.»`

function readLesson(text: string) {
  const parsed = parseLessonFile(text)
  return parsed.ok ? parsed.lesson : parsed
}
const openLesson = (text: string) => readLesson(foldLessonSyntax(text.replace(/\r\n?/g, '\n')))

test('folding leaves the prose, code, names and values of a clean lesson alone', () => {
  expect(foldLessonSyntax(toClean(LESSON))).toBe(toClean(LESSON))
})

test('a lesson reads the same however its syntax is typed, and a title above it is named', async () => {
  const clean = readLesson(toClean(LESSON))
  expect(clean).toMatchObject({
    title: '第３周：选举　(Week 3: elections)',
    steps: [{ at: 90_000 }, { at: 600_000 }],
  })
  const spacing = fc.constantFrom(
    LESSON,
    LESSON.replace(/^(#{2,3}|>) /gm, '$1'),
    LESSON.replace(/(at|servers): /g, '$1:'),
  )
  await fc.assert(
    fc.property(spacing.chain(varyLines), lineEnd, (lines, end) => {
      expect(openLesson(lines.join(end))).toEqual(clean)
    }),
    { ...RUNS, numRuns: 60 },
  )
  expect(await listProblems(`Week 3\n\n${toClean(LESSON)}`)).toContainEqual({
    line: 1,
    sentence: sourceText('lessonLacksTitle'),
  })
})

test.for([
  ['\u3000## Two', ' ## Two'],
  ['\u3000《！-- A note. --》', ' <!-- A note. -->'],
  ['-\u00a0a\n-\u00a0b', '- a\n- b'],
  ['## Two\n》At：600 ms', '## Two\n>At: 600 ms'],
  ['## Two\n》 at 600 ms', '## Two\n> at 600 ms'],
])('%j in a lesson is read as %j', ([typed, clean]) => {
  const start = '---\ntitle: A\n---\n\n## One\n\nText.\n\n'
  expect(foldLessonSyntax(start + typed)).toBe(start + clean)
})

test('a lesson from a link is not folded', () => {
  expect(readLesson('---\ntitle: A\n---\n\n## One\n》 at: 600 ms\n\n##Two')).toMatchObject({
    steps: [{ at: 0, text: '》 at: 600 ms\n\n##Two' }],
  })
})

const LOGS = [
  'S1: 1 1 2\n\nS2: 1 1',
  '1 1 2\n1 1\n-',
  'S1 [1, 1, 2] leader term 3\nS2 [1, 1] down',
  'index 10 11\nA: 1:x=3 2:y=4\nB: 1:x=3',
  'leader for term 8: 1 1 4 down\n(a) 1 1\n(b) 1',
  '[{0 <nil>} {2 11}]\n[{0 <nil>} {2 11} {3 13}]',
]
const TITLES = [
  'Week 3',
  '第3题',
  '第 3 题',
  '# Lab 2',
  'Quiz',
  'Week 3: elections',
  'Homework 2:',
  'Figure 7',
]

test('logs read the same however they are typed, and a title gets a question whose answer removes it', async () => {
  const logs = fc.constantFrom(...LOGS).chain((text) => fc.tuple(fc.constant(text), varyLines(text)))
  await fc.assert(
    fc.property(logs, lineEnd, fc.constantFrom(...TITLES), ([text, lines], end, title) => {
      const clean = parseClusterLogs(text)
      expect(clean.ok).toBe(true)
      expect(parseClusterLogs(lines.join(end))).toEqual(clean)
      const titled = parseClusterLogs([title, ...lines].join(end))
      expect(titled).toMatchObject({ ok: false, sentence: expect.stringContaining(`“${title}”`) })
      const [asTitle] = (titled.ok ? undefined : titled.choices) ?? []
      expect(parseClusterLogs(asTitle?.text ?? '')).toMatchObject({ board: clean.ok && clean.board })
    }),
    RUNS,
  )
})

const COMMANDS = [
  'put n 3',
  'put x = 3',
  'x:=3',
  'x <- 3',
  'increment n',
  'cas x 3 5',
  'get x',
  'put x «你好，世界！»',
]

test('a typed command reads the same however it is typed', async () => {
  const commands = fc.constantFrom(...COMMANDS).chain((text) => fc.tuple(fc.constant(text), varyLines(text)))
  await fc.assert(
    fc.property(commands, lineEnd, ([text, lines], end) => {
      const clean = parseClientCommand(toClean(text))
      expect(clean.ok).toBe(true)
      expect(parseTypedCommand(lines.join(end))).toEqual(clean)
    }),
    RUNS,
  )
})
