import { findHarmlessFaults } from '#analysis/causes/harmless-faults.ts'
import { findViolationCause } from '#analysis/causes/violation-causes.ts'
import { summarizeSafetyChecks } from '#analysis/queries/safety.ts'
import { describeFact } from '#content/narration/facts/describe-fact.ts'
import { describeViolationCause, describeViolationWithCause } from '#content/narration/safety/causes.ts'
import { describeHaltReason, formatSimulationHaltTitle } from '#content/narration/safety/status.ts'
import { formatEventSentenceAsText } from '#content/narration/sentence.ts'
import type { Micros } from '#core/base/ids.ts'
import type { SafetyCheckedSimulationHistory } from '#core/check/checked-history.ts'
import { type NonFatalCheckerFinding, violatesRaftGuarantee } from '#core/check/properties.ts'
import { joinSentences } from '#core/i18n/join.ts'
import type { FactKind } from '#core/simulation/model/facts.ts'

/** What `sim` reports about a run's safety. */
export interface RunVerdict {
  /** `undecided` if nothing was violated, but the run reached a limit or a key could not be checked. */
  readonly verdict: 'safe' | 'violated' | 'undecided'
  /** The violations, the keys that could not be checked and the halt, in event order. */
  readonly findings: readonly Finding[]
}

interface Finding {
  readonly kind: NonFatalCheckerFinding['kind'] | FactKind
  readonly at: Micros
  readonly event: number
  /** Whether this breaks a guarantee of Raft. A command without a session that is applied twice does not. */
  readonly breaksGuarantee: boolean
  readonly sentence: string
}

/** Reports what the page's Safety panel shows at the history's current position. Leaves the position as it is. */
export function buildRunVerdict(history: SafetyCheckedSimulationHistory): RunVerdict {
  const { notes } = summarizeSafetyChecks(history)
  const { setup, eventCount: position } = history.world
  const factsUpTo = (event: number) => {
    // A long run keeps the facts of only a part of it.
    history.record(event + 1)
    return history.recording.facts
  }
  const findings = notes.map((note): Finding => {
    const { kind, at, event } = note
    if (note.kind === 'UndecidedKey') {
      const sentence = `Linearizability is undecided for ${note.key}: it was incremented, or had too many concurrent commands.`
      return { kind, at, event, breaksGuarantee: false, sentence }
    }
    const breaksGuarantee = violatesRaftGuarantee(note)
    const sentence = joinSentences(
      describeViolationWithCause(
        note,
        factsUpTo(event),
        notes,
        findHarmlessFaults(setup, { at, event, violation: note }),
      ),
      breaksGuarantee ? '' : 'This property is not guaranteed with these settings.',
    )
    return { kind, at, event, breaksGuarantee, sentence }
  })
  const { end } = history
  if (history.hasEnded() && end?.fact) {
    const { at, event, fact } = end
    const breaksGuarantee = fact.kind === 'Impossible'
    const cause = breaksGuarantee
      ? findViolationCause(
          factsUpTo(event),
          null,
          notes,
          findHarmlessFaults(setup, { at, event, violation: null }),
        )
      : null
    const sentence = joinSentences(
      `${formatSimulationHaltTitle(fact)}.`,
      breaksGuarantee
        ? formatEventSentenceAsText({ ...describeFact(fact), rule: null })
        : describeHaltReason(fact),
      cause === null ? '' : describeViolationCause(cause),
    )
    findings.push({ kind: fact.kind, at, event, breaksGuarantee, sentence })
  }
  history.seek(position)
  if (findings.some(({ breaksGuarantee }) => breaksGuarantee)) return { verdict: 'violated', findings }
  return { verdict: findings.every(({ kind }) => kind === 'ExactlyOnce') ? 'safe' : 'undecided', findings }
}
