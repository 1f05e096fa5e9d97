import { faq } from '#compiled/faq'
import { tInContext } from '#core/i18n/translate.ts'

/** A frequently asked question about Raft, and the lesson step that answers it. */
export interface FaqEntry {
  readonly text: string
  /** The ID of the lesson. */
  readonly lesson: string
  /** The 1-based number of the step. */
  readonly step: number
}

/** Lists the common questions in the language that is active during the call. */
export const translateFaq = (): FaqEntry[] =>
  faq.map((entry) => ({ ...entry, text: tInContext('faq', entry.text) }))

/** Common questions from courses, exams and forums, each linked to a lesson step. They are written in faq.md. */
export const RAFT_FAQ: readonly FaqEntry[] = translateFaq()
