import { useMemo } from 'react'
import { useStore } from 'zustand'
import { createStore } from 'zustand/vanilla'
import { listRuleEntries } from '#content/algorithm/rule-highlights.ts'
import { findHighlightTargetsForFact } from '#content/narration/fact-highlights.ts'
import type { ServerId } from '#core/base/ids.ts'
import { type HighlightTarget, highlightServers } from '#core/scenario/tour-step.ts'
import { useRun, useRunState } from '../../hooks/run-context.ts'
import { useIsAtTourStep, useTour } from '../../hooks/use-tour.ts'
import { useDecidingRule } from '../selectors/deciding-rule.ts'
import { findCaptionFact } from './caption-subject.ts'

const NO_TARGETS: readonly HighlightTarget[] = []

/** Holds the server whose name the user is pointing at in a step's text. It replaces all other highlights. */
export const pointedServerStore = createStore<{ readonly server: ServerId | null }>(() => ({ server: null }))

/**
 * Returns the servers, links, messages and entries to highlight: the targets of the current tour step, or
 * else those involved in the event at which playback is paused and in its deciding rule. Empty during playback.
 */
export function useHighlightTargets(): readonly HighlightTarget[] {
  const run = useRun()
  const targets = useTour(({ index, entries, attempt }) =>
    attempt !== null && attempt.phase !== 'ready' ? NO_TARGETS : (entries[index]?.step.targets ?? NO_TARGETS),
  )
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
  const { server } = useStore(pointedServerStore)
  const pointedTargets = useMemo(() => (server === null ? null : highlightServers(server)), [server])
  return pointedTargets ?? stepTargets ?? eventTargets
}
