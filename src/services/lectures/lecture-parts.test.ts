import { assert, expect, test } from 'vitest'
import {
  decodeLectureLink,
  encodeLectureLink,
  type Lecture,
  parseLectureFile,
  serializeLecture,
} from '#core/scenario/lecture.ts'
import { loadLesson } from '../lessons/lesson-parts.ts'
import { describeMissingLectureParts, resolveLectureParts } from './lecture-parts.ts'

const TEXT = '---\ntitle: Mine\nid: two-leaders\n---\n\n## One\n> at: 90 ms\n\nText.\n\n<!-- Secret. -->\n'
const BUILT_IN = { kind: 'library', id: 'split-vote', notes: '' } as const
const withLesson = (text: string): Lecture => ({
  name: '',
  about: '',
  parts: [{ kind: 'markdown', text, notes: 'Private.' }, BUILT_IN],
})

function resolve(read: ReturnType<typeof parseLectureFile>) {
  assert(read.ok)
  return resolveLectureParts(read.lecture)
}

test('a lecture file plays its own lesson with the speaker notes', () =>
  expect(resolve(parseLectureFile(serializeLecture(withLesson(TEXT))))[0]).toMatchObject({
    title: 'Mine',
    notes: 'Private.',
    scenes: [{ stops: [{ at: 90_000, text: 'Text.', notes: 'Secret.' }] }],
  }))

test('a lecture link plays its own lesson without the speaker notes', async () => {
  const read = await decodeLectureLink(await encodeLectureLink(withLesson(TEXT)))
  expect(JSON.stringify(read)).not.toMatch(/Secret|Private/)
  expect(resolve(read)[0]).toMatchObject({ title: 'Mine', scenes: [{ stops: [{ text: 'Text.' }] }] })
})

test('an own lesson is not taken for the course lesson with the same ID', async () => {
  const [part] = resolveLectureParts(withLesson(TEXT))
  expect(part?.fragment).toBeNull()
  expect(await loadLesson(part?.lesson?.id ?? '')).toMatchObject({ title: 'Mine' })
  expect(await loadLesson('two-leaders')).not.toMatchObject({ title: 'Mine' })
})

test('only a lecture with an own lesson needs the newer file format', () => {
  const versionOf = (lecture: Lecture) => JSON.parse(serializeLecture(lecture)).whitewaterLecture
  expect([withLesson(TEXT), { name: '', about: '', parts: [BUILT_IN] }].map(versionOf)).toEqual([3, 1])
})

test.for([
  ['no text', ''],
  ['a script', `${TEXT}<script>alert(1)</script>`],
  ['deep quotes', `${TEXT}${'>'.repeat(20_000)} a`],
])('a lesson with %s is skipped and reported', ([, text = '']) => {
  const lecture = withLesson(text)
  expect(resolve(parseLectureFile(serializeLecture(lecture)))).toMatchObject([
    { fragment: '#/scenario/split-vote' },
  ])
  expect(describeMissingLectureParts(lecture)).toMatch(/^1 /)
})
