import { PRACTICE_GENERATOR_VERSION, type PracticeKind } from '#analysis/practice/practice.ts'
import { Hasher } from '#core/base/hash.ts'
import { sanitizeDisplayName } from '#core/base/visible.ts'
import { getPracticeAnswerId } from '#services/compatibility/practice-answers.ts'
import type { Assignment } from './assignment.ts'

/** One practice question of a student's variant, given as the kind and seed from which to generate it. */
export interface PracticeSlot {
  /**
   * Identifies the question. It includes the generator's version, so that an answer that was saved for an earlier
   * generator is never graded against a different question.
   */
  readonly name: string
  /** The key under which the answer is saved. It differs from `name` if the form of the answer has changed. */
  readonly id: string
  readonly kind: PracticeKind
  readonly seed: number
}

/** The parts of an assignment that differ from student to student. */
interface AssignmentVariant {
  /** Determines the order of the options in lessons. */
  readonly shuffleSeed: number
  readonly practice: readonly PracticeSlot[]
}

/** A space next to a Chinese character. Class rosters pad two-character names with a space, but few people type it. */
const SPACE_IN_CHINESE_NAME = /(?<=\p{Script=Han}) | (?=\p{Script=Han})/gu
/** The dots that input methods offer for the middle dot in a name such as 买买提·艾力. */
const MIDDLE_DOTS = /[•‧∙・]/g
/** Unicode's default-ignorable code points, such as the zero-width space. */
const INVISIBLE_CHARACTERS = /\p{DI}/gu

/**
 * Returns the form of a name that identifies a student. Case, full-width forms, spacing and invisible characters
 * are ignored.
 */
export function normalizeStudentName(name: string): string {
  const normalized = sanitizeDisplayName(
    name.replace(INVISIBLE_CHARACTERS, '').normalize('NFKC'),
  ).toLowerCase()
  return normalized.replace(SPACE_IN_CHINESE_NAME, '').replace(MIDDLE_DOTS, '·')
}

/**
 * Derives a student's variant. It depends only on the assignment's ID and the normalized name, so grading can reproduce
 * it.
 */
export function getAssignmentVariant(assignment: Assignment, student: string): AssignmentVariant {
  const normalizedName = normalizeStudentName(student)
  const seedFor = (purpose: string) =>
    new Hasher().string(assignment.id).string(normalizedName).string(purpose).value()
  const practice = assignment.practice.flatMap(({ kind, count }) =>
    Array.from({ length: count }, (_, i) => {
      const name = `${kind}-${i + 1}-v${PRACTICE_GENERATOR_VERSION}`
      return { name, id: getPracticeAnswerId(kind, name), kind, seed: seedFor(name) }
    }),
  )
  return { shuffleSeed: seedFor('options'), practice }
}
