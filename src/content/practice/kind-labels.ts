import type { PracticeKind } from '#analysis/practice/practice.ts'
import { t, tInContext } from '#core/i18n/translate.ts'

/** The short display name of each kind of practice question. */
export const PRACTICE_KIND_LABELS: Readonly<Record<PracticeKind, string>> = {
  vote: tInContext('practice topic', 'Votes'),
  append: 'AppendEntries',
  commit: t('Commitment'),
  winners: t('Elections'),
}
