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

/** Returns the assignment's encoded link, a complete result file for each student, and the score that each should get. */
export async function buildHomework(studentCount: number) {
  const assignment = resolveAssignment(DEFINITION)
  const fullScore = listQuestionIds(assignment).length + assignment.challenges.length
  const files = Array.from({ length: studentCount }, (_, i) => ({
    name: `${i}.result.json`,
    buffer: Buffer.from(
      serializeResultFile(assignment, buildPerfectSubmission(assignment, `Student ${i}`), fullScore),
    ),
  }))
  return { link: await encodeAssignmentLink(DEFINITION), files, fullScore }
}
