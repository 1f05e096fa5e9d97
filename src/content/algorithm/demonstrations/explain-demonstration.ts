import { unreachable } from '#core/base/assert.ts'
import { millis } from '#core/base/ids.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { Bug } from '#core/scenario/bugs/bug.ts'
import type { DemonstrationOutcome, ProgressFactKind } from '#core/scenario/bugs/demonstration.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import type { ScenarioStep } from '#core/scenario/step.ts'
import { afterEventsAt } from '#core/simulation/history/position.ts'
import { SAFETY_PROPERTY_TEXT } from '../../narration/safety/safety.ts'
import { buildDemonstrationScenario } from './demonstrations.ts'

/** Builds a bug's demonstration with one step, which says what the bug has led to. Captions tell the way there. */
export function explainDemonstration(bug: Bug): Scenario {
  const { outcome } = bug.demonstration
  const { withBug, withoutBug } = describeOutcome(outcome)
  return {
    ...buildDemonstrationScenario(bug),
    steps: [buildStep(outcome.atMs, joinSentences(bug.about, `**${withBug}**`, withoutBug))],
  }
}

/** Builds a bug's demonstration for a lesson's detour. A lesson has no captions, so a first step names the bug. */
export function explainDemonstrationInLesson(bug: Bug): Scenario {
  const { label, requirement } = bug
  const scenario = explainDemonstration(bug)
  const text = t('**The bug: {label}.** It breaks the rule “{requirement}”.', { label, requirement })
  const steps = [buildStep(0, text), ...scenario.steps]
  return { ...scenario, steps: steps.map((step) => ({ ...step, shows: ['logs'] })) }
}

const buildStep = (ms: number, text: string): ScenarioStep => ({
  ...afterEventsAt(millis(ms)),
  text,
  targets: [],
  shows: [],
  question: null,
  notes: '',
})

/**
 * Says what happens with the bug, and what happens in the same run without it. `withoutBug` is empty if the bug does no
 * harm. The sentences must say no more than demonstrations.test.ts checks. They name times instead of saying "now",
 * because a lesson already shows a step's text while playback moves toward the step.
 */
function describeOutcome(outcome: DemonstrationOutcome): { withBug: string; withoutBug: string } {
  const to = outcome.atMs
  switch (outcome.kind) {
    case 'violation':
      return {
        withBug: t(/* id: demonstratedViolation */ 'By {to} ms, this run violates {property}.', {
          to,
          property: SAFETY_PROPERTY_TEXT[outcome.property].name,
        }),
        withoutBug: t('With the rule enforced, the same script is safe.'),
      }
    case 'stall':
      return {
        withBug: describeStall(outcome.missing, outcome.fromMs, to),
        withoutBug: t('With the rule enforced, the cluster makes progress in that time.'),
      }
    case 'disruption':
      return {
        withBug: t('Between {from} and {to} ms, a needless election starts.', { from: outcome.fromMs, to }),
        withoutBug: t('With the rule enforced, there is none in that time.'),
      }
    case 'harmless':
      return {
        withBug: t('By {to} ms, a command is answered all the same, and no safety property is violated.', {
          to,
        }),
        withoutBug: '',
      }
    default:
      return unreachable(outcome)
  }
}

/** Says which kind of progress does not happen between two times, in ms. */
function describeStall(missing: ProgressFactKind, from: number, to: number): string {
  switch (missing) {
    case 'BecameLeader':
      return t('From {from} to {to} ms, no server wins an election.', { from, to })
    case 'Committed':
      return t('From {from} to {to} ms, no leader commits an entry.', { from, to })
    default:
      return unreachable(missing)
  }
}
