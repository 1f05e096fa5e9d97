// Hooks that find the current *subject*: the servers, log entries and messages that the pictures emphasize.
//
// A *step* is a page of a lesson. *Stepping* is moving through a run with the ‹ and › buttons, and a *rest*
// is a position at which that stops. A *fact* is the simulator's record of something that happened.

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

/**
 * Returns the server that the user is pointing at as a subject, or `null`. Only the diagram of the cluster
 * uses it, since a new subject would move the rows of the logs.
 */
export function usePointedSubject(): PictureSubject | null {
  const { server } = useStore(pointedServerStore)
  return useMemo(() => (server === null ? null : toSubject(highlightServers(server))), [server])
}

/**
 * Returns the subject of the current run's pictures. At a lesson's step, it is the step's subject. While the
 * user is stepping, it is what the caption describes. Otherwise, it is the event at which playback is paused.
 * Outside a step, it also has the log entries compared by the rule of Raft that decided the last event.
 */
export function useSubject(): PictureSubject {
  const run = useRun()
  const step = useCurrentStep()
  // What the lesson asserts to have happened by this step.
  const evidence = useLessonState((state) => getCurrentStep(state)?.claims.happened)
  const questionPhase = useLessonState(({ attempt, isAnswerRevealed }) => {
    if (attempt?.phase === 'trying' || attempt?.phase === 'showing') return 'attempt'
    return isAnswerRevealed ? 'outcome' : 'question'
  })
  const isAtStep = useIsAtStep()

  // A *stage* is one part of a command or log repair, such as the deletion, and one event can have several.
  // When paused at a stage, do not highlight the whole event, which would show more than that part.
  const isAtStage = useRunState(
    ({ playing, stage }) =>
      !playing && (stage !== undefined || run.player.getMoment()?.stages.some(isStageCurrent) === true),
  )
  // After an ordinary pause, this is the fact that the caption describes, if it belongs to the last event.
  const pausedAtFact = useRunState(({ frame, playing, stepping }) => {
    if (playing || stepping !== null || frame === null || isAtStep || isAtStage) return null
    const captionFact = findCaptionFact(run.records.facts, run.records.factsUpTo(frame.eventCount))
    return captionFact?.event === frame.eventCount - 1 ? captionFact : null
  })

  const caption = useRestCaption()
  const rule = useDecidingRule()
  // The rule belongs to the last event, so its entries would mislead if the caption described any other
  // event.
  const isCaptionAboutLastEvent = useRunState(
    ({ frame }) => caption?.facts.every(({ event }) => event + 1 === frame?.eventCount) ?? true,
  )
  const shownRule = isCaptionAboutLastEvent && !isAtStage ? rule : null

  return useMemo(() => {
    if (isAtStep && step !== undefined) {
      if (questionPhase === 'attempt') return NO_SUBJECT
      const outcome = questionPhase === 'outcome' ? getOutcomeSubject(step) : null
      return outcome ?? getStepSubject(step, evidence)
    }
    const targets = [
      ...(pausedAtFact === null ? [] : findHighlightTargetsForFact(pausedAtFact.fact)),
      ...(shownRule === null ? [] : listRuleEntries(shownRule)),
    ]
    return { ...toSubject(targets), caption }
  }, [isAtStep, step, evidence, questionPhase, pausedAtFact, shownRule, caption])
}

/**
 * Returns what the caption describes while the user is stepping. It is already set while playback moves toward
 * the rest, so that the picture does not change on arrival. Returns `null` if the user is not stepping, or if
 * the rest shows only heartbeats.
 */
function useRestCaption(): RestCaption | null {
  const { player } = useRun()
  const describedFacts = useRunState(
    useShallow(({ playing, stepping }) => {
      if (stepping === null || stepping === 'heartbeats') return []
      const moment = player.getMoment()
      if (moment === null) return []
      const subject = findCaptionSubject(moment, {
        schedule: player.currentSchedule,
        isPaused: !playing,
        stepping,
      })
      return subject === null ? [] : listDescribedFacts(subject)
    }),
  )
  return useMemo(() => toRestCaption(describedFacts, player.currentSchedule), [describedFacts, player])
}

/** Whether playback is paused after stepping, at a lesson's step, or in an attempt at that step's goal. */
export function useIsAtRest(): boolean {
  const isPaused = useRunState(({ playing }) => !playing)
  const isStepping = useRunState(({ stepping }) => stepping !== null)
  return (useIsAtStep() || isStepping) && isPaused
}
