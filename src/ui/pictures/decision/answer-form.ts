import { APPEND_ANSWERS, acceptAndErase, type DecisionAnswer } from '#analysis/decisions/answers.ts'
import type { Decision } from '#analysis/decisions/decision.ts'
import { formatDecisionAnswer } from '#content/decisions/answer-text.ts'
import { t, tInContext } from '#core/i18n/translate.ts'
import type { StaticEntry } from '../logs/static-scene.ts'

/**
 * How the user answers one kind of decision: how the buttons are labeled, and whether selecting a log entry is also an
 * answer.
 */
export interface AnswerForm {
  readonly formatAnswer: (answer: DecisionAnswer) => string
  /** `null` if the buttons are the only way to answer. */
  readonly entryPicker: EntryPicker | null
}

/** Lets the user answer by selecting an entry of their own log. */
interface EntryPicker {
  readonly hint: string
  /** Returns the answer that selecting an entry gives, or `null` if it cannot be selected. */
  readonly getAnswer: (entry: StaticEntry) => DecisionAnswer | null
  /** The answer once the entry is deselected. */
  readonly deselectedAnswer: DecisionAnswer
}

/**
 * Returns the form for answering a decision.
 * @param isPlain Whether the lesson step is for beginners, and leaves out the paper's names.
 */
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

/**
 * Whether the user may choose to erase entries. Only those after both prevLogIndex and the snapshot can be
 * erased. If there are none, the question is just the consistency check.
 */
function offersErasing({ message, server: { log } }: Decision, isPlain: boolean): boolean {
  if (message.kind !== 'AppendEntries') return false
  // Erasing on a heartbeat is a classic bug, but offering it would only distract a beginner.
  if (isPlain && message.entries.length === 0) return false
  return log.length > Math.max(log.lastCompactedIndex, message.prevLogIndex)
}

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
