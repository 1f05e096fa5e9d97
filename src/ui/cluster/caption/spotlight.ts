import { useMemo } from 'react'
import { findHighlightTargets } from '../../../content/narration/fact-highlights.ts'
import type { HighlightTarget } from '../../../core/scenario/stops.ts'
import { useRun, useRunState } from '../../hooks/run-context.ts'
import { useIsAtStop, useTour } from '../../hooks/use-tour.ts'
import { findCaptionFact } from './caption-at.ts'

const NO_TARGETS: readonly HighlightTarget[] = []

/**
 * What the words on the page speak of just now: those of a lesson's stop, or of the event that the viewer has paused at.
 * Nothing while time runs, since everything moves then.
 */
export function useHighlightTargets(): readonly HighlightTarget[] {
  const run = useRun()
  const targets = useTour(({ index, entries }) => entries[index]?.step.targets ?? NO_TARGETS)
  const stepTargets = useIsAtStop() ? targets : null
  const record = useRunState(({ frame, playing }) => {
    if (playing || frame === null || stepTargets !== null) return null
    const found = findCaptionFact(run.records, frame.events)
    return found?.event === frame.events - 1 ? found : null
  })
  const eventTargets = useMemo(
    () => (record === null ? NO_TARGETS : findHighlightTargets(record.fact)),
    [record],
  )
  return stepTargets ?? eventTargets
}

/** The servers among them, as text: it changes only if they do. */
export const serializeHighlightedServers = (targets: readonly HighlightTarget[]): string =>
  targets.map((target) => (target.kind === 'server' ? target.server : '')).join(' ')

/** The indexes of the entries among them that one server has, as text. */
export const serializeHighlightedEntries = (targets: readonly HighlightTarget[], server: number): string =>
  targets
    .map((target) => (target.kind === 'entry' && (target.server ?? server) === server ? target.index : ''))
    .join(' ')
    .trim()
