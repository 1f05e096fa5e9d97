import { useMemo } from 'react'
import { useStore } from 'zustand'
import { createStore } from 'zustand/vanilla'
import { listRuleEntries } from '#content/algorithm/rule-highlights.ts'
import { findHighlightTargetsForFact } from '#content/narration/fact-highlights.ts'
import type { ServerId } from '#core/base/ids.ts'
import { highlightServers } from '#core/scenario/step.ts'
import { getCurrentStep } from '#services/lesson-player/lesson-state.ts'
import { useRun, useRunState } from '../../hooks/run-context.ts'
import { useCurrentStep, useIsAtStep, useLessonState } from '../../hooks/use-lesson-state.ts'
import { findCaptionFact } from '../caption/caption-subject.ts'
import { useDecidingRule } from '../selectors/deciding-rule.ts'
import { getOutcomeSubject, getStepSubject, NO_SUBJECT, type Subject, toSubject } from './subject.ts'

/** Holds the server whose name the user is pointing at in a step's text. */
export const pointedServerStore = createStore<{ readonly server: ServerId | null }>(() => ({ server: null }))

/** Returns that server as a subject, or `null`. Only the ring follows it, since the rows of the logs would move. */
export function usePointedSubject(): Subject | null {
  const { server } = useStore(pointedServerStore)
  return useMemo(() => (server === null ? null : toSubject(highlightServers(server))), [server])
}

/**
 * Returns what the picture of the current run is about: the subject of the current step, or else the event at
 * which playback is paused, with the entries that its deciding rule compares.
 */
export function useSubject(): Subject {
  const run = useRun()
  const step = useCurrentStep()
  const evidence = useLessonState((state) => getCurrentStep(state)?.claims.happened)
  const stage = useLessonState(({ attempt, isAnswerRevealed }) => {
    if (attempt?.phase === 'trying' || attempt?.phase === 'showing') return 'attempt'
    return isAnswerRevealed ? 'outcome' : 'question'
  })
  const isAtStep = useIsAtStep()
  const record = useRunState(({ frame, playing, stepping }) => {
    // A step is about a whole group of events, and keeps the picture in which it played.
    if (playing || stepping !== null || frame === null || isAtStep) return null
    const found = findCaptionFact(run.records.facts, run.records.factsUpTo(frame.eventCount))
    return found?.event === frame.eventCount - 1 ? found : null
  })
  const deciding = useDecidingRule()
  return useMemo(() => {
    if (isAtStep && step !== undefined) {
      if (stage === 'attempt') return NO_SUBJECT
      return (stage === 'outcome' && getOutcomeSubject(step)) || getStepSubject(step, evidence)
    }
    return toSubject([
      ...(record === null ? [] : findHighlightTargetsForFact(record.fact)),
      ...(deciding === null ? [] : listRuleEntries(deciding)),
    ])
  }, [isAtStep, step, evidence, stage, record, deciding])
}

/** Whether playback has come to rest after a step button's step, at a lesson's step, or in an attempt at its goal. */
export function useIsAtRest(): boolean {
  const isPaused = useRunState(({ playing }) => !playing)
  const isStepping = useRunState(({ stepping }) => stepping !== null)
  return (useIsAtStep() || isStepping) && isPaused
}
