import { serverId } from '#core/base/ids.ts'
import { tInContext } from '#core/i18n/translate.ts'
import type { Question } from '#core/scenario/step.ts'
import { NO_SERVER_ANSWER } from '#core/scenario/step.ts'
import { formatDecisionAnswer } from '../decisions/answer-text.ts'
import { formatNodeList } from '../narration/sentence.ts'
/** The label of `NO_SERVER_ANSWER`. */
export const NO_SERVER_LABEL = tInContext('no server', 'None')

/** Words an answer to a question: an option's index, a decision, a number or server IDs. */
export function formatAnswer(question: Question, answer: readonly number[]): string {
  const [first = 0] = answer
  if (question.kind === 'choice') return question.options[first]?.text ?? ''
  if (question.kind === 'decide') return formatDecisionAnswer(question.decision, first)
  if (question.kind === 'number') return `${first}`
  return answer.includes(NO_SERVER_ANSWER) ? NO_SERVER_LABEL : formatNodeList(answer.map(serverId))
}

/** Returns the author's explanation of a question. A multiple-choice question has one for each option. */
export const getReply = (question: Question, option = 0): string =>
  question.kind === 'choice' ? (question.options[option]?.reply ?? '') : question.reply
