// Shows what a wrong answer to a "be the server" question leads to, by running the lesson's own scenario with the
// deliberate bug that makes the same mistake.
//
// Every bug also has a demonstration of its own, but that names RPCs, fields and safety properties that a beginner has
// not met yet.

import type { DecisionInRun } from '#analysis/decisions/next-decision.ts'
import { WatchedRun } from '#analysis/goals/watched-run.ts'
import { formatNodeName, logIndex } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import { formatEntryPayload } from '#core/raft/model/format-command.ts'
import { entryAt } from '#core/raft/model/log.ts'
import type { Bug } from '#core/scenario/bugs/bug.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { highlightEntry, type ScenarioStep } from '#core/scenario/step.ts'
import type { StoredPosition } from '#core/simulation/history/position.ts'

/**
 * Returns the lesson's scenario with the bug switched on, and with a step before and after the decision. Returns `null`
 * unless the harm is visible right afterward, in that the message's receiver and sender have committed different
 * commands at one index.
 */
export function buildWrongAnswerScenario(
  lessonScenario: Scenario,
  decision: DecisionInRun,
  { unsafeSettings }: Bug,
): Scenario | null {
  const scenario = { ...lessonScenario, settings: { ...lessonScenario.settings, ...unsafeSettings } }
  const conflict = findCommittedConflict(scenario, decision)
  if (conflict === null) return null
  const { to, from } = decision.message
  const values = { ...conflict, server: formatNodeName(to) }
  const sharedFields: Omit<ScenarioStep, keyof StoredPosition | 'text'> = {
    targets: highlightEntry(conflict.index, to, from),
    shows: ['logs'],
    question: null,
    notes: '',
  }
  const introductionText = t(
    'Suppose that {server} answers as you did. Press Next, and watch its entry {index}.',
    values,
  )
  const harmText = t(
    /* id: wrongAnswerConflict */ '{server} now treats its {ownCommand} as committed, but {command} was already committed at that index. **The servers disagree about a committed entry.**',
    values,
  )
  return {
    ...scenario,
    name: t('Your answer'),
    steps: [
      { ...sharedFields, ...decision.before, text: introductionText },
      { ...sharedFields, ...decision.until, text: harmText },
    ],
  }
}

/**
 * Runs a scenario until just after a decision, and compares the receiver's and the sender's commands at the
 * highest index that both have committed. Returns `null` if they agree, or if there is no such entry in both logs.
 */
function findCommittedConflict(scenario: Scenario, { message, until }: DecisionInRun) {
  const { world } = new WatchedRun(scenario).advanceTo(until)
  const receiver = world.hostOf(message.to)?.server
  const sender = world.hostOf(message.from)?.server
  if (receiver === undefined || sender === undefined) return null
  const index = logIndex(Math.min(receiver.commitIndex, sender.commitIndex))
  if (index <= Math.max(receiver.log.lastCompactedIndex, sender.log.lastCompactedIndex)) return null
  const ownCommand = formatEntryPayload(entryAt(receiver.log, index).command)
  const command = formatEntryPayload(entryAt(sender.log, index).command)
  return ownCommand === command ? null : { index, ownCommand, command }
}
