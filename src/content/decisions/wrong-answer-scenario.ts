// Shows a learner what a wrong answer leads to, by running the lesson's own cluster with the matching bug.
// The bug's usual demonstration names RPCs, fields and safety properties that a beginner has not met yet.

import type { DecisionInRun } from '#analysis/decisions/next-decision.ts'
import { WatchedRun } from '#analysis/goals/watched-run.ts'
import { formatNodeName, logIndex } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import { formatEntryPayload } from '#core/raft/model/format-command.ts'
import { entryAt } from '#core/raft/model/log.ts'
import type { Bug } from '#core/scenario/bugs/bug.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { highlightEntry, type ScenarioStep } from '#core/scenario/step.ts'

/**
 * Replays a decision in its scene with a bug. Returns `null` unless the harm is plain to see right afterward:
 * the server and the sender have committed different commands at one index.
 */
export function buildWrongAnswerScenario(
  scene: Scenario,
  decision: DecisionInRun,
  { unsafeSettings }: Bug,
): Scenario | null {
  const scenario = { ...scene, settings: { ...scene.settings, ...unsafeSettings } }
  const conflict = findCommittedConflict(scenario, decision)
  if (conflict === null) return null
  const { to, from } = decision.message
  const values = { ...conflict, server: formatNodeName(to) }
  const step: Omit<ScenarioStep, 'at' | 'skip' | 'text'> = {
    targets: highlightEntry(conflict.index, to, from),
    shows: ['logs'],
    question: null,
    notes: '',
  }
  const text = t('Suppose that {server} answers as you did. Press Next, and watch its entry {index}.', values)
  const harm = t(
    /* id: wrongAnswerConflict */ '{server} now treats its {ownCommand} as committed, but {command} was already committed at that index. **The servers disagree about a committed entry.**',
    values,
  )
  return {
    ...scenario,
    name: t('Your answer'),
    steps: [
      { ...step, ...decision.before, text },
      { ...step, ...decision.until, text: harm },
    ],
  }
}

/**
 * Runs a scenario until just after a decision, and compares the receiver's and the sender's commands at the
 * highest index that both have committed. Returns `null` if they agree, or if there is no such entry in both logs.
 */
function findCommittedConflict(scenario: Scenario, { message, until }: DecisionInRun) {
  const { world } = new WatchedRun(scenario).advanceTo(until)
  const own = world.hostOf(message.to)?.server
  const other = world.hostOf(message.from)?.server
  if (own === undefined || other === undefined) return null
  const index = logIndex(Math.min(own.commitIndex, other.commitIndex))
  if (index <= Math.max(own.log.base, other.log.base)) return null
  const ownCommand = formatEntryPayload(entryAt(own.log, index).command)
  const command = formatEntryPayload(entryAt(other.log, index).command)
  return ownCommand === command ? null : { index, ownCommand, command }
}
