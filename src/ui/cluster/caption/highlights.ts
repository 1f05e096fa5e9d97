import { useMemo } from 'react'
import { listRuleEntries } from '#content/algorithm/rule-highlights.ts'
import { findHighlightTargetsForFact } from '#content/narration/fact-highlights.ts'
import type { HighlightTarget } from '#core/scenario/tour-step.ts'
import { useRun, useRunState } from '../../hooks/run-context.ts'
import { useIsAtTourStep, useTour } from '../../hooks/use-tour.ts'
import { useDecidingRule } from '../selectors/deciding-rule.ts'
import { findCaptionFact } from './caption-subject.ts'

const NO_TARGETS: readonly HighlightTarget[] = []

/**
 * Returns the servers, links, messages and entries to highlight: the targets of the current tour step, or
 * else those involved in the event at which playback is paused and in its deciding rule. Empty during playback.
 */
export function useHighlightTargets(): readonly HighlightTarget[] {
  const run = useRun()
  const targets = useTour(({ index, entries }) => entries[index]?.step.targets ?? NO_TARGETS)
  const stepTargets = useIsAtTourStep() ? targets : null
  const record = useRunState(({ frame, playing }) => {
    if (playing || frame === null || stepTargets !== null) return null
    const found = findCaptionFact(run.records, frame.events)
    return found?.event === frame.events - 1 ? found : null
  })
  const deciding = useDecidingRule()
  const eventTargets = useMemo(() => {
    const all = [
      ...(record === null ? [] : findHighlightTargetsForFact(record.fact)),
      ...(deciding === null ? [] : listRuleEntries(deciding)),
    ]
    return all.length === 0 ? NO_TARGETS : all
  }, [record, deciding])
  return stepTargets ?? eventTargets
}
