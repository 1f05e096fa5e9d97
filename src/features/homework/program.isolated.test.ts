import { beforeEach, expect, test, vi } from 'vitest'
import { COURSE_LESSONS } from '#content/lessons/course/course.ts'
import { sourceText } from '#dev/testing/source-text.ts'
import type { ProgramVerdict } from '#tools/build-raft/model/stages/check-program.ts'
import { checkProgramInWorker } from '#tools/build-raft/state/program-workers.ts'
import { listEarlierPrograms, loadProgram, saveProgram } from '#tools/build-raft/state/saved-programs.ts'
import { decodeAssignmentLink, encodeAssignmentLink, resolveAssignment } from './data/assignment.ts'
import { buildClassReport } from './data/class-report.ts'
import { type GradedFile, gradeFile, readResultFile } from './data/grading.ts'
import { createProgramChecker, type SubmittedProgram } from './data/program.ts'
import { describeIrregularities, describeProgramCheck, formatGradesAsCsv } from './data/report-text.ts'
import { serializeResultFile } from './data/result-file.ts'
import { getProgramId, importSubmission, loadSubmission, saveCheckedProgram } from './state/storage.ts'

vi.spyOn(await import('#tools/build-raft/state/program-workers.ts'), 'checkProgramInWorker')

const choices = { title: 'Lab', lessons: [], practice: [], challenges: [] }
const assignment = resolveAssignment({ ...choices, lastStage: 5 })
const ADA = { name: 'Ada', id: 'a1' }
const id = getProgramId(assignment, ADA)
const worker = vi.mocked(checkProgramInWorker)
const saved = () => loadSubmission(assignment, ADA).program
const failsAt = (stage: number, rule = 'exception'): ProgramVerdict => ({
  passed: false,
  stage,
  test: null,
  finding: { sentence: 'Oops.', section: null, line: 7, rule },
})

function toFile(program: SubmittedProgram) {
  const text = serializeResultFile(
    assignment,
    { student: ADA, answers: {}, scripts: {}, program },
    program.passedStage,
  )
  return new File([text], 'a.json')
}

async function grade(...programs: SubmittedProgram[]) {
  const check = createProgramChecker(assignment)
  return buildClassReport(
    await Promise.all(programs.map((program) => gradeFile(assignment, toFile(program), check))),
  )
}

beforeEach(() => {
  localStorage.clear()
  // A source is the number of stages that it passes.
  worker
    .mockReset()
    .mockImplementation(async (source) => ({ verdict: failsAt(Number(source) + 1), counterexample: null }))
})

test.each([0, 1])('a link with %i lessons holds the last stage', async (count) => {
  const definition = { ...choices, lessons: COURSE_LESSONS.slice(0, count).map(({ id }) => id), lastStage: 8 }
  expect(await decodeAssignmentLink(await encodeAssignmentLink(definition))).toEqual(
    resolveAssignment(definition),
  )
})

test('stages change the ID only if there are any', () => {
  expect(resolveAssignment({ ...choices, lastStage: 0 }).id).toBe(resolveAssignment(choices).id)
  expect(resolveAssignment({ ...choices, lastStage: 4 }).id).not.toBe(assignment.id)
})

test.each([
  [1, ''],
  [2, ''],
  [5, sourceText('stageMismatch', { stage: 5 })],
])('code earns what it passes when its file states stage %i', async (passedStage, note) => {
  const { students } = await grade({ source: '2', passedStage })
  expect(students[0]?.grade).toMatchObject({ score: 2, total: 5 })
  expect(students.map(describeIrregularities)).toEqual([note])
})

test('the best of several files counts, and identical code is checked once', async () => {
  const report = await grade(...['1', '3', '1'].map((source) => ({ source, passedStage: 1 })))
  expect(worker).toHaveBeenCalledTimes(2)
  expect(report.duplicates).toHaveLength(1)
  expect(formatGradesAsCsv(report)).toMatch(/Ada,a1,3,5,3,3,/)
  expect(report.students.map(describeProgramCheck)).toEqual([
    sourceText('codeFinding', { stage: 4, line: 7, finding: 'Oops.' }),
  ])
})

test('a worker that fails gives no score until the file is added again', async () => {
  const program = { source: '0', passedStage: 2 }
  worker.mockRejectedValueOnce(new Error('offline')).mockRejectedValueOnce(new Error('offline'))
  const report = await grade(program)
  expect(formatGradesAsCsv(report)).toContain(`\nAda,a1,,5,0,,"${sourceText('codeNotChecked')}",`)
  expect(report.students.map(describeIrregularities)).toEqual([sourceText('codeNotChecked')])
  expect((await grade(program, program)).students).toMatchObject([{ hasUncheckedCode: false }])
})

test.each([{ source: 1 }, { passedStage: -1 }, { draft: null }])(
  'code with %j is damaged',
  async (change) => {
    const { rejected } = await grade({ source: '1', passedStage: 1, ...(change as object) })
    expect(rejected).toMatchObject([{ problem: 'damaged' }])
  },
)

test('the best version keeps its points unless it fails a check itself', () => {
  saveProgram(id, 'edit')
  expect(saved()).toEqual({ source: 'edit', passedStage: 0 })
  saveCheckedProgram(id, 'best', failsAt(4))
  saveCheckedProgram(id, 'edit', failsAt(1))
  saveCheckedProgram(id, 'best', { passed: true, stage: 1, finding: null, runs: { scripted: 1, random: 0 } })
  saveCheckedProgram(id, 'best', failsAt(1, 'tooSlow'))
  expect(saved()).toEqual({ source: 'best', passedStage: 3, draft: 'edit' })
  saveCheckedProgram(id, 'best', failsAt(3))
  expect(saved()?.passedStage).toBe(2)
  expect(loadSubmission(assignment, { ...ADA, id: 'a2' }).program).toBeUndefined()
})

test.each([
  [1, 'local', 'file'],
  [2, 'file', 'local'],
])('loading a file at stage %i opens the %s code and keeps the rest', async (passedStage, opened, other) => {
  saveCheckedProgram(id, 'local', failsAt(3))
  saveProgram(id, 'local edit')
  const file = await readResultFile(assignment, toFile({ source: 'file', passedStage, draft: 'file edit' }))
  importSubmission(assignment, file as GradedFile)
  expect(saved()).toMatchObject({ source: opened, passedStage: 2 })
  expect(loadProgram(id)).toBe(`${opened} edit`)
  expect(listEarlierPrograms(id).map(({ source }) => source)).toEqual([`${other} edit`, other])
})
