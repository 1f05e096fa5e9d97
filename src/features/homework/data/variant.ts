import { PRACTICE_GENERATOR_VERSION, type PracticeKind } from '#analysis/practice/practice.ts'
import { Hasher } from '#core/base/hash.ts'
import { sanitizeDisplayName } from '#core/base/visible.ts'
import { getPracticeAnswerId } from '#services/compatibility/practice-answers.ts'
import type { Assignment } from './assignment.ts'

/** One practice question of a student's variant. */
export interface PracticeSlot {
  /** Identifies the question. It changes with the generator, so an old answer never meets a new question. */
  readonly name: string
  /** The key of its answer. */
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

/** A space next to a Chinese character. Rosters pad two-character names with one, and most people type none. */
const SPACE_IN_CHINESE_NAME = /(?<=\p{Script=Han}) | (?=\p{Script=Han})/gu
/** The dots that input methods offer for the middle dot in a name such as 买买提·艾力. */
const MIDDLE_DOTS = /[•‧∙・]/g

/**
 * Returns the form of a name that identifies a student. Case, full-width forms, spacing and invisible characters
 * are ignored.
 */
export function normalizeStudentName(name: string): string {
  const normalized = sanitizeDisplayName(name.replace(/\p{DI}/gu, '').normalize('NFKC')).toLowerCase()
  return normalized.replace(SPACE_IN_CHINESE_NAME, '').replace(MIDDLE_DOTS, '·')
}

/** Derives a student's variant. It depends only on the assignment's ID and the normalized name. */
export function getAssignmentVariant(assignment: Assignment, student: string): AssignmentVariant {
  const owner = normalizeStudentName(student)
  const seedFor = (purpose: string) =>
    new Hasher().string(assignment.id).string(owner).string(purpose).value()
  const practice = assignment.practice.flatMap(({ kind, count }) =>
    Array.from({ length: count }, (_, i) => {
      const name = `${kind}-${i + 1}-v${PRACTICE_GENERATOR_VERSION}`
      return { name, id: getPracticeAnswerId(kind, name), kind, seed: seedFor(name) }
    }),
  )
  return { shuffleSeed: seedFor('options'), practice }
}
