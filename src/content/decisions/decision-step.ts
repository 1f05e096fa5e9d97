import { isDecidedByBug } from '#analysis/decisions/decision.ts'
import {
  DECISION_SEARCH_MS,
  type DecisionQuery,
  findNextDecision,
} from '#analysis/decisions/next-decision.ts'
import { formatNodeName } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import type { DecisionQuestion, ScenarioStep } from '#core/scenario/step.ts'
import type { StoredPosition } from '#core/simulation/history/position.ts'
import type { SimulationConfig } from '#core/simulation/model/script.ts'

/**
 * Builds the "be the server" question about the first message after `start` that calls for a decision. The message and
 * correct Raft's answer come from simulating the scenario.
 * @returns The question, or an error message for the author if there is no such message, or if a bug in the scenario
 * would make the server decide wrongly.
 */
export function buildDecisionQuestion(
  setup: SimulationConfig,
  start: StoredPosition,
  { text, reply, ...query }: DecisionQuery & Pick<DecisionQuestion, 'text' | 'reply'>,
): DecisionQuestion | string {
  const { server, decision } = query
  const values = { server: formatNodeName(server), decision, limit: DECISION_SEARCH_MS }
  const upcoming = findNextDecision(setup, start, query)
  if (upcoming === null)
    return t(
      'No message that calls for the decision “{decision}” reaches {server} within {limit} ms of this step.',
      values,
    )
  if (isDecidedByBug(upcoming))
    return t(
      'This scenario breaks the rule that {server} needs here, so its decision would not be Raft’s.',
      values,
    )
  const { until, rightAnswer: right, message } = upcoming
  return { kind: 'decide', text, server, sender: message.from, decision, right, until, reply }
}

/**
 * Moves a step that asks for a decision to the position just before the message in question arrives. The step then
 * shows the logs, where the user answers. Unless it has highlights of its own, it highlights the message, its
 * sender and its receiver. Any other step is returned unchanged.
 */
export function moveStepToDecision(setup: SimulationConfig, step: ScenarioStep): ScenarioStep {
  const { question, shows, targets } = step
  const upcoming = question?.kind === 'decide' ? findNextDecision(setup, step, question) : null
  if (upcoming === null) return step
  const { to, from } = upcoming.message
  const defaultTargets: ScenarioStep['targets'] = [
    { kind: 'server', server: to },
    { kind: 'server', server: from },
    { kind: 'message', message: upcoming.messageId },
  ]
  return {
    ...step,
    ...upcoming.before,
    shows: shows.includes('logs') ? shows : [...shows, 'logs'],
    targets: targets.length > 0 ? targets : defaultTargets,
  }
}
