import { expect, test } from 'vitest'
import { COURSE_LESSONS } from '#content/lessons/course/course.ts'
import { formatLessonCopy, parseLessonFile } from '#content/lessons/markdown/lesson-file.ts'
import { sourcePattern } from '#tooling/testing/source-text.ts'
import { listFalseClaims } from './false-claims.ts'
import { LESSON_TEMPLATE } from './template.ts'

function listMistakes(text: string) {
  const parsed = parseLessonFile(text)
  return parsed.ok ? listFalseClaims(parsed.lesson, parsed.lines) : [parsed]
}

test.for(COURSE_LESSONS)('a copy of $id is checked in full, and has no mistakes', (lesson) =>
  expect(listMistakes(formatLessonCopy(lesson))).toEqual([]),
)

test.for([
  ['a late step', LESSON_TEMPLATE.replace('at: 200 ms', 'at: 3000 s')],
  ['a long wait', `${LESSON_TEMPLATE.replace('[crash S1]', '[wait 3000 s, crash S1]')}\n## Next\nText.`],
])('a lesson with %s is reported as not checked', ([, text = '']) =>
  expect(listMistakes(text)).toMatchObject([
    { sentence: expect.stringMatching(sourcePattern('lessonSimulatesTooMuch')) },
  ]),
)

test.for([
  ['a field without its quote', 'Text.\nat: 500 ms'],
  ['an insecure link', 'Text.\nSee [the lab](http://example.org/lab).'],
  ['a link to a script', 'Text.\nSee [this](javascript:alert).'],
  [
    'a solution with an unknown server',
    '> goal: {down: [S1]}\n> solution: [crash S9]\n> allow: [crash]\n\n### Go.',
  ],
])('%s is reported on its own line', ([, body]) =>
  expect(listMistakes(`---\ntitle: A\n---\n\n## Step\n${body}\n`)).toMatchObject([{ line: 7 }]),
)
