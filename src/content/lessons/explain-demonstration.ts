import { unreachable } from '#core/base/assert.ts'
import { millis } from '#core/base/ids.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { Bug } from '#core/scenario/bugs/bug.ts'
import { BUGS } from '#core/scenario/bugs/catalog.ts'
import type { DemonstrationOutcome, ProgressFactKind } from '#core/scenario/bugs/demonstration.ts'
import type { ScenarioStep } from '#core/scenario/step.ts'
import { afterEventsAt } from '#core/simulation/history/position.ts'
import { buildDemonstrationScenario } from '../algorithm/demonstrations/demonstrations.ts'
import { SAFETY_PROPERTY_TEXT } from '../narration/safety/safety.ts'
import { getDemonstrationId, type Lesson } from './lesson.ts'
import { toLesson } from './scenario-lesson.ts'

/** Builds a bug's demonstration as a lesson. One step names the bug, and one says what it has led to. */
export function explainDemonstration(bug: Bug): Lesson {
  const { name, label, requirement, about, demonstration } = bug
  const { withBug, withoutBug } = describeOutcome(demonstration.outcome)
  const steps = [
    buildStep(0, t('**The bug: {label}.** It breaks the rule “{requirement}”.', { label, requirement })),
    buildStep(demonstration.outcome.atMs, joinSentences(about, `**${withBug}**`, withoutBug)),
  ]
  return { ...toLesson({ ...buildDemonstrationScenario(bug), steps }), id: getDemonstrationId(name) }
}

/** Returns the demonstration that has a lesson's ID, if there is one. */
export function findDemonstration(id: string): Lesson | undefined {
  const bug = BUGS.find(({ name }) => getDemonstrationId(name) === id)
  return bug && explainDemonstration(bug)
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
 * harm. The sentences must say no more than demonstrations.test.ts checks.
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
