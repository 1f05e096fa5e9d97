import { APPEND_ANSWERS, acceptAndErase, type DecisionAnswer } from '#analysis/decisions/answers.ts'
import type { Decision } from '#analysis/decisions/decision.ts'
import { formatDecisionAnswer } from '#content/decisions/answer-text.ts'
import { t, tInContext } from '#core/i18n/translate.ts'
import type { StaticEntry } from '../logs/static-scene.ts'

/** How the user answers one kind of decision. */
export interface AnswerForm {
  readonly formatAnswer: (answer: DecisionAnswer) => string
  /** It is `null` if the buttons are the only way to answer. */
  readonly entryPicker: EntryPicker | null
}

/** Answering by selecting an entry of one's own log. */
interface EntryPicker {
  readonly hint: string
  /** Returns the answer that selecting an entry gives, or `null` if it cannot be selected. */
  readonly getAnswer: (entry: StaticEntry) => DecisionAnswer | null
  /** The answer once the entry is deselected. */
  readonly deselectedAnswer: DecisionAnswer
}

/** @param isPlain Whether the step is for beginners, and leaves out the paper's names. */
export function getAnswerForm(decision: Decision, isPlain: boolean): AnswerForm {
  const { kind, server } = decision
  if (kind === 'commit') return getCommitForm(server.commitIndex)
  if (kind === 'append') return offersErasing(decision, isPlain) ? ERASING_FORM : CONSISTENCY_CHECK_FORM
  return { formatAnswer: (answer) => formatDecisionAnswer(kind, answer), entryPicker: null }
}

const getCommitForm = (commitIndex: number): AnswerForm => ({
  formatAnswer: (index) =>
    index === commitIndex
      ? t('Leave commitIndex at {index}', { index })
      : t('Commit up to index {index}', { index }),
  entryPicker: {
    hint: t('To commit entries, select the last of them in your log.'),
    getAnswer: ({ index }) => index,
    deselectedAnswer: commitIndex,
  },
})

/** Only entries after prevLogIndex can be erased. Without any, the question is just the consistency check. */
const offersErasing = ({ message, server }: Decision, isPlain: boolean): boolean =>
  message.kind === 'AppendEntries' &&
  server.log.length > Math.max(server.log.base, message.prevLogIndex) &&
  // Erasing for a request without entries is a classic bug, but it would only distract a beginner.
  !(isPlain && message.entries.length === 0)

const ERASING_FORM: AnswerForm = {
  formatAnswer: (answer) => formatDecisionAnswer('append', answer),
  entryPicker: {
    hint: t('To erase entries, select the first of them in your log.'),
    getAnswer: ({ index, isSnapshot }) => (isSnapshot ? null : acceptAndErase(index)),
    deselectedAnswer: APPEND_ANSWERS.accept,
  },
}

const CONSISTENCY_CHECK_FORM: AnswerForm = {
  formatAnswer: (answer) =>
    answer === APPEND_ANSWERS.accept
      ? tInContext('an AppendEntries request', 'Accept')
      : formatDecisionAnswer('append', answer),
  entryPicker: null,
}
