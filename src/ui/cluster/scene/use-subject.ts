import { useMemo } from 'react'
import { useStore } from 'zustand'
import { useShallow } from 'zustand/react/shallow'
import { createStore } from 'zustand/vanilla'
import { listRuleEntries } from '#content/algorithm/rule-highlights.ts'
import { findHighlightTargetsForFact } from '#content/narration/fact-highlights.ts'
import type { ServerId } from '#core/base/ids.ts'
import { highlightServers } from '#core/scenario/step.ts'
import { isStageCurrent } from '#engine/client/run/moment.ts'
import { getCurrentStep } from '#services/lesson-player/lesson-state.ts'
import { useRun, useRunState } from '../../hooks/run-context.ts'
import { useCurrentStep, useIsAtStep, useLessonState } from '../../hooks/use-lesson-state.ts'
import { findCaptionFact, findCaptionSubject, listDescribedFacts } from '../caption/caption-subject.ts'
import { useDecidingRule } from '../selectors/deciding-rule.ts'
import {
  getOutcomeSubject,
  getStepSubject,
  NO_SUBJECT,
  type PictureSubject,
  type RestCaption,
  toRestCaption,
  toSubject,
} from './subject.ts'

/** Holds the server whose name the user is pointing at in a step's text. */
export const pointedServerStore = createStore<{ readonly server: ServerId | null }>(() => ({ server: null }))

/** Returns that server as a subject, or `null`. Only the ring follows it, since the rows of the logs would move. */
export function usePointedSubject(): PictureSubject | null {
  const { server } = useStore(pointedServerStore)
  return useMemo(() => (server === null ? null : toSubject(highlightServers(server))), [server])
}

/**
 * Returns what the picture of the current run is about: the subject of a lesson's step, what the caption of a step
 * button's step tells, or else the event at which playback is paused, with the entries that its deciding rule compares.
 */
export function useSubject(): PictureSubject {
  const run = useRun()
  const step = useCurrentStep()
  const evidence = useLessonState((state) => getCurrentStep(state)?.claims.happened)
  const stage = useLessonState(({ attempt, isAnswerRevealed }) => {
    if (attempt?.phase === 'trying' || attempt?.phase === 'showing') return 'attempt'
    return isAnswerRevealed ? 'outcome' : 'question'
  })
  const isAtStep = useIsAtStep()
  // A stage has marks of its own, and those of its whole event would show too much.
  const isAtStage = useRunState(
    ({ playing, stage }) =>
      !playing && (stage !== undefined || run.player.getMoment()?.stages.some(isStageCurrent) === true),
  )
  const record = useRunState(({ frame, playing, stepping }) => {
    if (playing || stepping !== null || frame === null || isAtStep || isAtStage) return null
    const found = findCaptionFact(run.records.facts, run.records.factsUpTo(frame.eventCount))
    return found?.event === frame.eventCount - 1 ? found : null
  })
  const caption = useRestCaption()
  const rule = useDecidingRule()
  // The rule is that of the last event, so its entries would mislead if the caption told any other.
  const isRuleTold = useRunState(
    ({ frame }) => caption?.told.every(({ event }) => event + 1 === frame?.eventCount) ?? true,
  )
  const deciding = isRuleTold && !isAtStage ? rule : null
  return useMemo(() => {
    if (isAtStep && step !== undefined) {
      if (stage === 'attempt') return NO_SUBJECT
      return (stage === 'outcome' && getOutcomeSubject(step)) || getStepSubject(step, evidence)
    }
    const targets = [
      ...(record === null ? [] : findHighlightTargetsForFact(record.fact)),
      ...(deciding === null ? [] : listRuleEntries(deciding)),
    ]
    return { ...toSubject(targets), caption }
  }, [isAtStep, step, evidence, stage, record, deciding, caption])
}

/** Returns what the caption tells while the user is stepping, also on the way, so that a rest keeps the picture that played. */
function useRestCaption(): RestCaption | null {
  const { player } = useRun()
  const told = useRunState(
    useShallow(({ playing, stepping }) => {
      const moment = stepping !== null && stepping !== 'heartbeats' ? player.getMoment() : null
      const subject =
        moment &&
        findCaptionSubject(moment, { schedule: player.currentSchedule, isPaused: !playing, stepping })
      return subject === null ? [] : listDescribedFacts(subject)
    }),
  )
  return useMemo(() => toRestCaption(told, player.currentSchedule), [told, player])
}

/** Whether playback has come to rest after a step button's step, at a lesson's step, or in an attempt at its goal. */
export function useIsAtRest(): boolean {
  const isPaused = useRunState(({ playing }) => !playing)
  const isStepping = useRunState(({ stepping }) => stepping !== null)
  return (useIsAtStep() || isStepping) && isPaused
}
