import {
  APPEND_ANSWERS,
  type DecisionAnswer,
  getFirstErasedIndex,
  OTHER_LOG_ANSWER,
  REPLY_ANSWERS,
  SNAPSHOT_ANSWERS,
  VOTE_ANSWERS,
} from '#analysis/decisions/answers.ts'
import { t, tInContext } from '#core/i18n/translate.ts'
import type { DecisionKind } from '#core/scenario/step.ts'

/**
 * The answers to a "be the server" question that are offered as buttons, in display order. For `commit`, the learner
 * picks a log entry instead.
 */
export const DECISION_OPTIONS: Readonly<Record<DecisionKind, readonly DecisionAnswer[]>> = {
  vote: [VOTE_ANSWERS.grant, VOTE_ANSWERS.refuse],
  append: [APPEND_ANSWERS.accept, APPEND_ANSWERS.reject],
  commit: [],
  reply: [REPLY_ANSWERS.use, REPLY_ANSWERS.ignore, REPLY_ANSWERS.stepDown],
  snapshot: [SNAPSHOT_ANSWERS.keep, SNAPSHOT_ANSWERS.discard],
}

/** Words an answer as an action, such as "Grant the vote". */
export function formatDecisionAnswer(kind: DecisionKind, answer: DecisionAnswer): string {
  switch (kind) {
    case 'vote':
      return answer === VOTE_ANSWERS.grant ? t('Grant the vote') : t('Refuse the vote')
    case 'append': {
      if (answer === OTHER_LOG_ANSWER) return t('A different log')
      const index = getFirstErasedIndex(answer)
      if (index !== null) return t('Accept, and erase from index {index}', { index })
      return answer === APPEND_ANSWERS.accept
        ? t('Accept, and erase nothing')
        : tInContext('an AppendEntries request', 'Reject')
    }
    case 'commit':
      return `commitIndex = ${answer}`
    case 'reply':
      if (answer === REPLY_ANSWERS.stepDown) return t('Step down')
      return answer === REPLY_ANSWERS.use ? t('Use the reply') : t('Ignore the reply')
    case 'snapshot':
      return answer === SNAPSHOT_ANSWERS.keep ? t('Keep the later entries') : t('Discard the whole log')
  }
}
