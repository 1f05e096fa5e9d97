import { describe, expect, it } from 'vitest'
import { SCENARIO_LIBRARY } from '#content/library/library.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { isLectureFile } from './earlier-work.ts'
import type { Lecture } from './lecture-format.ts'
import { decodeLectureLink, parseLectureFile } from './lecture-format.ts'
import { encodeLectureLink } from './testing/lecture-link.ts'
import { LECTURE } from './testing/saved-work.ts'

const figure8 = SCENARIO_LIBRARY.find(({ id }) => id === 'figure-8')?.scenario as Scenario
const lecture: Lecture = {
  name: 'Raft, week 5',
  about: 'How servers agree.\nAnd what goes wrong.',
  parts: [
    { kind: 'lesson', id: 'raft-in-three-minutes', notes: 'Ask who has heard of Raft.' },
    { kind: 'library', id: 'split-vote', notes: '' },
    { kind: 'own', scenario: figure8, notes: 'Wait for questions.' },
    { kind: 'experiment', source: 'e1.AbC-_9', title: 'Our timeouts', notes: 'Ask for a guess.' },
  ],
}
const withoutNotes: Lecture = { ...lecture, parts: lecture.parts.map((part) => ({ ...part, notes: '' })) }

describe('a lecture link', () => {
  it('round-trips without the speaker notes', async () => {
    expect(await decodeLectureLink(await encodeLectureLink(lecture))).toEqual({
      ok: true,
      lecture: withoutNotes,
    })
  })

  it('detects truncation at any length', async () => {
    const link = await encodeLectureLink(lecture)
    for (let length = 1; length < link.length; length += 7)
      expect(await decodeLectureLink(link.slice(0, length))).toMatchObject({
        sentence: expect.stringContaining('is incomplete'),
      })
  })

  it.each(['w1.abc', 'l1.!!', 'l9.AAAA', '', 'hello'])(
    'is rejected with a readable message: %s',
    async (text) => {
      expect(await decodeLectureLink(text)).toMatchObject({
        ok: false,
        sentence: expect.stringMatching(/^This link .*\.$/),
      })
    },
  )
})

describe('a lecture file', () => {
  it.each([
    ['{', 'This file is not a lecture: it is not valid JSON.'],
    ['[]', 'This file is not a lecture.'],
    ['{"whitewaterLecture":4}', 'newer version'],
    ['{"whitewaterLecture":3,"parts":[{"kind":"markdown","text":7}]}', 'Part 1: text'],
    ['{"whitewaterLecture":1,"parts":7}', 'parts must be a list.'],
    [
      '{"whitewaterLecture":1,"parts":[{"kind":"lesson","id":"<b>"}]}',
      'Part 1: id must be the ID of a lesson or scenario.',
    ],
    ['{"whitewaterLecture":1,"parts":[{"kind":"own"}]}', 'Part 1: scenario'],
    ['{"whitewaterLecture":2,"parts":[{"kind":"experiment","source":"a/b","title":""}]}', 'Part 1: source'],
    ['{"whitewaterLecture":1,"parts":[null]}', 'Part 1 must be an object.'],
    ['{"whitewaterLecture":1,"parts":[],"name":{"toString":1}}', 'name must be a string'],
  ])('rejects %s: %s', (text, sentence) => {
    expect(parseLectureFile(text)).toMatchObject({ ok: false, sentence: expect.stringContaining(sentence) })
  })

  it('is distinguished from a scenario file', () => {
    expect(isLectureFile(LECTURE.file)).toBe(true)
    expect(isLectureFile('{"whitewater": 1, "seed": 1}')).toBe(false)
  })
})

it('a deeply nested scenario is rejected without overflowing the stack', () => {
  const nested = '['.repeat(200_000) + ']'.repeat(200_000)
  expect(parseLectureFile(`{"whitewaterLecture":1,"parts":[{"kind":"own","scenario":${nested}}]}`).ok).toBe(
    false,
  )
})
