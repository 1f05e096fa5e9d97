import { strFromU8, unzipSync } from 'fflate'
import { expect, test } from 'vitest'
import { resolveAssignment } from './assignment.ts'
import { buildClassReport } from './class-report.ts'
import { gradeSubmission } from './grading.ts'
import { writeGradesAsXlsx } from './spreadsheet.ts'
import { buildPerfectSubmission } from './testing/submissions.ts'

test('IDs and names are text, scores are numbers, and an unknown score is empty', async () => {
  const practice = [{ kind: 'vote', count: 2 }] as const
  const link = resolveAssignment({ title: 'Quiz', lessons: [], practice, challenges: [] })
  const files = Object.entries({ '=1+1': '00123', Bo: '007', Cy: '7', Di: '1e5' }).map(([name, id]) => {
    const submission = buildPerfectSubmission(link, name, id)
    const grade = gradeSubmission(link, submission)
    return { fileName: 'a.json', submission, link: name === 'Di' ? null : link, statedScore: 2, grade }
  })
  const parts = unzipSync(await (await writeGradesAsXlsx(buildClassReport(files))).bytes())
  const read = (name: string) => strFromU8(parts[`xl/${name}.xml`] ?? expect.unreachable())
  const strings = [...read('sharedStrings').matchAll(/<t>(.*?)<\/t>/g)].map(([, text]) => text)
  const sheet = read('worksheets/sheet1')
  const readCell = (address: string) => {
    const [, attributes, value] = new RegExp(`<c r="${address}"([^>]*)><v>(.*?)</v>`).exec(sheet) ?? []
    return attributes?.includes('t="s"') ? strings[Number(value)] : value && Number(value)
  }
  expect([2, 3, 4, 5].map((row) => ['A', 'B', 'C'].map((column) => readCell(column + row)))).toEqual([
    ['=1+1', '00123', 2],
    ['Bo', '007', 2],
    ['Cy', '7', 2],
    ['Di', '1e5', undefined],
  ])
  expect(sheet).not.toContain('<f>')
})
