import { serverId } from '#core/base/ids.ts'
import { tInContext } from '#core/i18n/translate.ts'
import type { Question } from '#core/scenario/step.ts'
import { NO_SERVER_ANSWER } from '#core/scenario/step.ts'
import { formatDecisionAnswer } from '../decisions/answer-text.ts'
import { formatNodeList } from '../narration/node-list.ts'

/** The label of the answer that picks no server at all, `NO_SERVER_ANSWER`. */
export const NO_SERVER_LABEL = tInContext('no server', 'None')

/**
 * Formats an answer for display.
 * @param answer Depending on the kind of question: the index of an option, the code of a decision that the learner
 * made in place of a server, a number, or any number of server IDs.
 */
export function formatAnswer(question: Question, answer: readonly number[]): string {
  const [first = 0] = answer
  if (question.kind === 'choice') return question.options[first]?.text ?? ''
  if (question.kind === 'decide') return formatDecisionAnswer(question.decision, first)
  if (question.kind === 'number') return `${first}`
  return answer.includes(NO_SERVER_ANSWER) ? NO_SERVER_LABEL : formatNodeList(answer.map(serverId))
}

/**
 * Returns a question's reply, which is the explanation that its author wrote to be shown with the answer.
 * @param optionIndex Picks the reply of a multiple-choice question, which has one for each option.
 */
export const getReply = (question: Question, optionIndex = 0): string =>
  question.kind === 'choice' ? (question.options[optionIndex]?.reply ?? '') : question.reply
