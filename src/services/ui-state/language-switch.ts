// Switching languages reloads the page. This file tracks "volatile work", which exists only in memory and
// would be lost in a reload, and asks the user before a switch would discard any.

import { activeCatalog, t } from '#core/i18n/translate.ts'
import { switchLanguage } from './language.ts'
import { showToast } from './ui-store.ts'

/**
 * The kinds of volatile work: a learner's Raft program or homework answers that the browser could not store,
 * the result files that a teacher is grading, and an open trace file.
 */
type VolatileWork = 'program' | 'answers' | 'grades' | 'trace'

/** The warning for each kind of work. Only the first that applies is shown, so the most serious comes first. */
const WARNINGS: readonly (readonly [kind: VolatileWork, warning: string])[] = [
  ['program', t('Switching languages reloads the page and discards your code. Save it to a file first.')],
  [
    'answers',
    t('Switching languages reloads the page and discards your answers. Save your result file first.'),
  ],
  ['grades', t('Switching languages reloads the page, so you will need to add the result files again.')],
  ['trace', t('Switching languages reloads the page, so you will need to open the trace again.')],
]

const volatileWork = new Set<VolatileWork>()

/** Records whether the page holds work of a kind that a reload would discard. */
export function setHasVolatileWork(kind: VolatileWork, hasWork: boolean): void {
  if (hasWork) volatileWork.add(kind)
  else volatileWork.delete(kind)
}

/** Whether a reload would discard work. */
export const hasVolatileWork = (): boolean => volatileWork.size > 0

/** Switches to a language. Asks first if the reload that this takes would discard work. */
export function requestLanguageSwitch(locale: string): void {
  const [, warning] = WARNINGS.find(([kind]) => volatileWork.has(kind)) ?? []
  if (warning === undefined || locale === activeCatalog().locale) switchLanguage(locale)
  else showToast(warning, 'bad', { label: t('Switch anyway'), run: () => switchLanguage(locale) })
}
