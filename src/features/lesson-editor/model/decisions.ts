import { findNextDecision } from '#analysis/decisions/next-decision.ts'
import { buildDecisionQuestion, moveStepToDecision } from '#content/decisions/decision-step.ts'
import { describeDecision } from '#content/practice/practice-lesson.ts'
import { type ServerId, serverId } from '#core/base/ids.ts'
import { countScenarioServers, type Scenario } from '#core/scenario/scenario.ts'
import type { DecisionQuestion, ScenarioStep } from '#core/scenario/step.ts'

/**
 * What a step needs in order to ask for a decision ("Be the server"): the question, and the moment and picture that go
 * with it.
 */
export type DecisionChoice = Pick<ScenarioStep, 'at' | 'skip' | 'targets' | 'shows'> & {
  readonly question: DecisionQuestion
}

/** The kinds of decision that the form offers, the most instructive first. */
const KINDS = ['vote', 'append', 'commit'] as const

/**
 * Lists each server's next vote, AppendEntries and commit after a step, by kind and then by time.
 * @param scene The scenario that the step shows. It is simulated to find the decisions.
 */
export function listDecisionChoices(scene: Scenario, step: ScenarioStep): DecisionChoice[] {
  const servers = Array.from({ length: countScenarioServers(scene) }, (_, i) => serverId(i + 1))
  return KINDS.flatMap((decision) =>
    servers
      .flatMap((server) => findDecisionChoice(scene, step, server, decision) ?? [])
      .sort((a, b) => a.question.until.at - b.question.until.at),
  )
}

/** Returns the question about a server's next decision of one kind, or `null` if there is none to ask. */
function findDecisionChoice(
  scene: Scenario,
  step: ScenarioStep,
  server: ServerId,
  decision: (typeof KINDS)[number],
): DecisionChoice | null {
  const query = { server, decision, sender: null }
  const next = findNextDecision(scene, step, query)
  if (next === null) return null
  // Only a leader decides to commit, on receiving a reply. A follower merely learns of the commit.
  if (decision === 'commit' && next.message.kind !== 'AppendEntriesReply') return null

  const [_situation, questionText] = describeDecision(next)
  const question = buildDecisionQuestion(scene, step, { ...query, text: questionText, reply: '' })
  // A string is the reason why the question cannot be asked.
  if (typeof question === 'string') return null

  // Clear the step's highlights and pictures, so that those of the decision replace them.
  const clearedStep = { ...step, targets: [], shows: [], question }
  const { at, skip, targets, shows } = moveStepToDecision(scene, clearedStep)
  return { at, skip, targets, shows, question }
}
