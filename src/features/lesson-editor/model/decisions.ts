import { findNextDecision } from '#analysis/decisions/next-decision.ts'
import { buildDecisionQuestion, moveStepToDecision } from '#content/decisions/decision-step.ts'
import { describeDecision } from '#content/practice/practice-lesson.ts'
import { serverId } from '#core/base/ids.ts'
import { countScenarioServers, type Scenario } from '#core/scenario/scenario.ts'
import type { DecisionQuestion, ScenarioStep } from '#core/scenario/step.ts'

/** What a step needs in order to ask for a decision: the question, and the moment and picture that go with it. */
export type DecisionChoice = Pick<ScenarioStep, 'at' | 'skip' | 'targets' | 'shows'> & {
  readonly question: DecisionQuestion
}

/** The kinds of decision that the form offers, the most instructive first. */
const KINDS = ['vote', 'append', 'commit'] as const

/** Lists each server's next vote, AppendEntries and commit after a step, by kind and then by time. */
export function listDecisionChoices(scene: Scenario, step: ScenarioStep): DecisionChoice[] {
  const servers = Array.from({ length: countScenarioServers(scene) }, (_, i) => serverId(i + 1))
  return KINDS.flatMap((decision) =>
    servers
      .flatMap((server) => {
        const found = findNextDecision(scene, step, { server, decision, sender: null })
        // A follower only learns of a commit.
        if (found === null || (decision === 'commit' && found.message.kind !== 'AppendEntriesReply'))
          return []
        const [, text] = describeDecision(found)
        const question = buildDecisionQuestion(scene, step, {
          server,
          decision,
          sender: null,
          text,
          reply: '',
        })
        if (typeof question === 'string') return []
        const { at, skip, targets, shows } = moveStepToDecision(scene, {
          ...step,
          targets: [],
          shows: [],
          question,
        })
        return [{ at, skip, targets, shows, question }]
      })
      .sort((a, b) => a.question.until.at - b.question.until.at),
  )
}
