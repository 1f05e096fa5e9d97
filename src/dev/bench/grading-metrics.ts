import type { Page } from '@playwright/test'
import { PRACTICE_KINDS } from '#analysis/practice/practice.ts'
import { COURSE_CHALLENGES } from '#content/challenges/challenges.ts'
import { COURSE_LESSONS } from '#content/lessons/course/course.ts'
import {
  type AssignmentDefinition,
  encodeAssignmentLink,
  resolveAssignment,
} from '#features/homework/data/assignment.ts'
import { listQuestionIds, serializeResultFile } from '#features/homework/data/result-file.ts'
import { buildPerfectSubmission } from '#features/homework/data/testing/submissions.ts'

/** A large assignment: ten lessons, twenty practice questions and every challenge. */
const DEFINITION: AssignmentDefinition = {
  title: 'Benchmark',
  lessons: COURSE_LESSONS.slice(0, 10).map(({ id }) => id),
  practice: PRACTICE_KINDS.map((kind) => ({ kind, count: 5 })),
  challenges: COURSE_CHALLENGES.map(({ id }) => id),
}

/**
 * Adds one complete result file per student to the grading page, and returns the seconds until the table appears.
 * @throws Error unless every student gets the full score.
 */
export async function gradeClassOnPage(page: Page, url: string, studentCount: number): Promise<number> {
  const assignment = resolveAssignment(DEFINITION)
  const fullScore = listQuestionIds(assignment).length + assignment.challenges.length
  const files = Array.from({ length: studentCount }, (_, i) => ({
    name: `${i}.result.json`,
    mimeType: 'application/json',
    buffer: Buffer.from(
      serializeResultFile(assignment, buildPerfectSubmission(assignment, `Student ${i}`), fullScore),
    ),
  }))
  await page.goto(`${url}#/grade/${await encodeAssignmentLink(DEFINITION)}`)
  await page.getByRole('button', { name: 'Add files' }).waitFor()
  const start = performance.now()
  await page.locator('input[type=file]').setInputFiles(files)
  await page.locator('table').first().waitFor({ timeout: 300_000 })
  const seconds = (performance.now() - start) / 1000
  const fullScoreCount = await page.getByText(`${fullScore} / ${fullScore}`, { exact: true }).count()
  if (fullScoreCount !== studentCount)
    throw new Error(`Only ${fullScoreCount} of ${studentCount} students got the full score.`)
  return seconds
}
