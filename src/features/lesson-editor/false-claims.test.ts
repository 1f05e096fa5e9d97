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
