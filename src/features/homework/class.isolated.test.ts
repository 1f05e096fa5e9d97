// @module-tag long/content

// Random classes do homework on shared computers, and the report must agree with a model that knows who is who.

import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { byTestSize, FUZZ_SEED } from '#core/base/testing/test-size.ts'
import { type Assignment, countEverything, resolveAssignment } from './data/assignment.ts'
import { buildClassReport } from './data/class-report.ts'
import { gradeFile } from './data/grading.ts'
import { listQuestionIds, serializeResultFile } from './data/result-file.ts'
import { buildPerfectSubmission } from './data/testing/submissions.ts'
import { loadSubmission, saveFirstAnswer } from './state/storage.ts'

const NAMES = ['Wei Zhang', 'Wei Zhang', 'Zhang, Wei', 'Wei Zhäng', '张伟', '张伟']
/** Ways to type one name or ID. */
const TYPINGS = [(text: string) => text, (text: string) => ` ${text.toUpperCase()} `]
/** Questions 0 to 2 are a lesson's, and 3 and 4 are generated. The teacher has not kept the last link. */
const COUNTED_BY_LINK = [
  [0, 1, 2, 3, 4],
  [0, 2, 3, 4],
  [1, 3, 4],
  [0, 1, 3, 4],
]
const LOST_LINK = 3
/** Stands for the link of a reworded lesson, which is another assignment. */
const REWORDED = 4

const pick = (count: number) => fc.nat(count - 1)
/** A student sits down at a computer, answers some questions, and saves a file. */
const VISIT = fc.record({
  student: pick(NAMES.length),
  computer: pick(2),
  link: pick(REWORDED + 1),
  typing: fc.constantFrom(...TYPINGS),
  answers: fc.array(fc.record({ question: pick(5), isCorrect: fc.boolean() }), { maxLength: 5 }),
})
type Visit = typeof VISIT extends fc.Arbitrary<infer Value> ? Value : never

function createLinks(): { links: Assignment[]; questionIds: readonly string[] } {
  const steps = [1, 2, 3].map((answer) => `## Q${answer}\n> focus: text\n> answer: ${answer}\n\nHow many?\n`)
  const text = `---\ntitle: Quiz\n---\n${steps.join('\n')}`
  const practice = [{ kind: 'vote', count: 2 }] as const
  const definition = { title: 'Quiz', lessons: [], challenges: [], practice, ownLessons: [text] }
  const questionIds = listQuestionIds(resolveAssignment(definition))
  const links = COUNTED_BY_LINK.map((counted) => {
    const ids = questionIds.slice(0, 3).filter((_, i) => counted.includes(i))
    return resolveAssignment({ ...definition, counted: [{ lesson: 'own-1', ids }] })
  })
  const reworded = resolveAssignment({ ...definition, ownLessons: [text.replace('many', 'much')] })
  return { links: [...links, reworded], questionIds }
}

/** Returns the file of each visit. */
function doHomework(
  visits: readonly Visit[],
  { links, questionIds }: ReturnType<typeof createLinks>,
): string[] {
  const computers: Record<string, string>[] = [{}, {}]
  return visits.map((visit) => {
    localStorage.clear()
    Object.assign(localStorage, computers[visit.computer])
    const link = links[visit.link] as Assignment
    const student = { name: visit.typing(NAMES[visit.student] ?? ''), id: visit.typing(`s${visit.student}`) }
    const solutions = buildPerfectSubmission(countEverything(link), student.name).answers
    for (const { question, isCorrect } of visit.answers) {
      const id = questionIds[question] ?? ''
      saveFirstAnswer(link, student, id, isCorrect ? (solutions[id] ?? []) : [99])
    }
    computers[visit.computer] = { ...localStorage }
    return serializeResultFile(link, loadSubmission(link, student), 0)
  })
}

/** Returns one student's score as “2/5”, or `null` if they used no link that the teacher has. */
function modelScore(visits: readonly Visit[]): string | null {
  const graded = visits.filter(({ link }) => link !== LOST_LINK)
  // A file has the first answer on its computer, if there is one by then, whatever its link counts.
  const listVerdicts = (question: number) =>
    graded.flatMap((visit) => {
      const soFar = visits.slice(0, visits.indexOf(visit) + 1).filter((it) => it.computer === visit.computer)
      return (
        soFar.flatMap(({ answers }) => answers).find((answer) => answer.question === question)?.isCorrect ??
        []
      )
    })
  const earnsPoint = (question: number) =>
    listVerdicts(question).includes(true) && !listVerdicts(question).includes(false)
  const [best] = graded
    .map(({ link }) => COUNTED_BY_LINK[link] ?? [])
    .map((counted) => ({ score: counted.filter(earnsPoint).length, total: counted.length }))
    .sort((a, b) => b.score / b.total - a.score / a.total || b.total - a.total)
  return best === undefined ? null : `${best.score}/${best.total}`
}

test('each student’s score is that of the model, whichever link the teacher opens', {
  tags: 'sized',
}, async () => {
  const setup = createLinks()
  const saved = setup.links.slice(0, LOST_LINK)
  const classes = fc.array(VISIT, { minLength: 6, maxLength: 16 })
  await fc.assert(
    fc.property(classes, pick(saved.length), async (visits, opened) => {
      const files = await Promise.all(
        doHomework(visits, setup).map((text) => {
          const file = new File([text], 'a.json')
          return gradeFile(saved[opened] as Assignment, file, undefined, saved)
        }),
      )
      const { students, rejected } = buildClassReport(files)
      const scores = students.map(({ student, link, grade }) => [
        student.id?.toLowerCase(),
        link && `${grade.score}/${grade.total}`,
      ])
      const expected = NAMES.flatMap((_, student) => {
        const own = visits.filter((visit) => visit.student === student && visit.link !== REWORDED)
        return own.length === 0 ? [] : [[`s${student}`, modelScore(own)]]
      })
      expect(scores.sort()).toEqual(expected)
      expect(rejected).toHaveLength(visits.filter(({ link }) => link === REWORDED).length)
    }),
    { seed: FUZZ_SEED, numRuns: byTestSize({ quick: 12, full: 30, long: 100 }) },
  )
})
