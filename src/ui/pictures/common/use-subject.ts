import { dequal } from 'dequal'
import { useMemo, useRef } from 'react'
import { useStore } from 'zustand'
import { createStore } from 'zustand/vanilla'
import { listRuleEntries } from '#content/algorithm/rule-highlights.ts'
import { findHighlightTargetsForFact } from '#content/narration/fact-highlights.ts'
import type { ServerId } from '#core/base/ids.ts'
import { highlightServers } from '#core/scenario/step.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import { isStageCurrent } from '#engine/client/playback/moment.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { findCaptionFact, findCaptionSubject, toCaptionSubject } from '#narrator/subject/caption-subject.ts'
import { getWhyStore } from '#services/actions/why.ts'
import { getCurrentStep } from '#services/lesson-player/lesson-state.ts'
import { useRun, useRunState } from '../../components/hooks/run-context.ts'
import { useDecidingRule } from '../../components/hooks/use-deciding-rule.ts'
import { useCurrentStep, useIsAtStep, useLessonState } from '../../components/hooks/use-lesson-state.ts'
import { findBeatInView, listNamedBallots } from './ballots.ts'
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
 * Returns the server that the user is pointing at as a subject, or `null`. Only the ring uses it, since a new subject
 * would move the rows of the logs.
 */
export function usePointedSubject(): PictureSubject | null {
  const { server } = useStore(pointedServerStore)
  return useMemo(() => (server === null ? null : toSubject(highlightServers(server))), [server])
}

/**
 * Returns the subject of the current run's pictures:
 * - At a lesson's step, it is what the step highlights, or the outcome of its question.
 * - While the user is stepping, it is what the caption describes. The same goes for a step that stops at a stage and
 *   highlights nothing.
 * - After an ordinary pause, it is the last event.
 *
 * The last two also include any log entries that Raft compared in the last event, as in a consistency check. While
 * "Why?" shows an argument, its servers and entries replace the subject's.
 */
export function useSubject(): PictureSubject {
  const subject = usePlaybackSubject()
  const highlights = useStore(getWhyStore(useRun()), (state) => state.highlights)
  return useMemo(() => {
    const { servers, entries } = toSubject(highlights)
    return highlights.length === 0 ? subject : { ...subject, servers, entries }
  }, [subject, highlights])
}

function usePlaybackSubject(): PictureSubject {
  const lessonStep = useCurrentStep()
  // What the lesson asserts to have happened by this step, such as a refused vote. The pictures point that out.
  const evidence = useLessonState((state) => getCurrentStep(state)?.assertions.happened)
  const questionPhase = useQuestionPhase()
  const isAtLessonStep = useIsAtStep()
  const isPausedAtStage = useIsPausedAtStage()
  const pausedAtFact = usePausedAtFact({ isEnabled: !isAtLessonStep && !isPausedAtStage })
  const caption = useRestCaption()
  // The rule of Raft that decided the last event. Its entries would mislead beside a caption about another event.
  const lastEventRule = useDecidingRule()
  const isCaptionAboutLastEvent = useRunState(
    ({ frame }) => caption === null || caption.facts.every((fact) => isFromLastEvent(fact, frame)),
  )
  const shownRule = isCaptionAboutLastEvent && !isPausedAtStage ? lastEventRule : null

  return useMemo(() => {
    const leavesSubjectToStage =
      lessonStep?.stage !== undefined && lessonStep.targets.length === 0 && caption !== null
    if (isAtLessonStep && lessonStep !== undefined && !leavesSubjectToStage) {
      if (questionPhase === 'pursuing-goal') return NO_SUBJECT
      const outcome = questionPhase === 'answered' ? getOutcomeSubject(lessonStep) : null
      return (
        outcome ?? { ...getStepSubject(lessonStep, evidence), caption: lessonStep.stage ? caption : null }
      )
    }
    const targets = [
      ...(pausedAtFact === null ? [] : findHighlightTargetsForFact(pausedAtFact.fact)),
      ...(shownRule === null ? [] : listRuleEntries(shownRule)),
    ]
    return { ...toSubject(targets), caption }
  }, [isAtLessonStep, lessonStep, evidence, questionPhase, pausedAtFact, shownRule, caption])
}

/** Returns how far the user is with the step's question or goal. */
function useQuestionPhase(): 'unanswered' | 'pursuing-goal' | 'answered' {
  return useLessonState(({ attempt, isAnswerRevealed }) => {
    const isUserActing = attempt?.phase === 'trying'
    const isSolutionPlaying = attempt?.phase === 'showing'
    if (isUserActing || isSolutionPlaying) return 'pursuing-goal'
    return isAnswerRevealed ? 'answered' : 'unanswered'
  })
}

/** Whether playback is paused at a stage or a vote. Highlighting the last event would then show something else. */
function useIsPausedAtStage(): boolean {
  const { player } = useRun()
  return useRunState(({ playing, stage }) => {
    if (playing) return false
    const isEventPartlyShown = stage !== undefined
    if (isEventPartlyShown) return true
    // Even if the event has been shown in full, the caption of one of its stages may still be on screen.
    const moment = player.getMoment()
    if (moment === null) return false
    const isAtVote =
      moment.schedule.telling.unit === 'stage' && listNamedBallots(findBeatInView(moment)).length > 0
    return isAtVote || moment.stages.some(isStageCurrent)
  })
}

/**
 * After an ordinary pause, returns the fact that the caption describes. Returns `null` at other times, or if that fact
 * is older than the last event.
 */
function usePausedAtFact({ isEnabled }: { readonly isEnabled: boolean }): FactRecord | null {
  const run = useRun()
  return useRunState(({ frame, playing, stepping }) => {
    if (!isEnabled || playing || stepping !== null || frame === null) return null
    const captionFact = findCaptionFact(run.records.facts, run.records.factsUpTo(frame.eventCount))
    return captionFact?.event === frame.eventCount - 1 ? captionFact : null
  })
}

const isFromLastEvent = ({ event }: FactRecord, frame: Frame | null): boolean =>
  frame !== null && event === frame.eventCount - 1

/**
 * Returns what the caption describes while the user is stepping. The result is already set on the way to a rest, so
 * that the picture does not change on arrival. Returns `null` if the user is not stepping, or if the rest shows only
 * heartbeats.
 */
function useRestCaption(): RestCaption | null {
  const { player } = useRun()
  const latest = useRef<RestCaption | null>(null)
  return useRunState((state) => {
    const moment = state.stepping === null || state.stepping === 'heartbeats' ? null : player.getMoment()
    if (moment === null) return null
    const [beat] = moment.beatsInView
    const subject = beat && beat !== moment.beat ? toCaptionSubject(beat, moment) : findCaptionSubject(moment)
    const caption = subject && toRestCaption(subject, moment)
    if (!dequal(caption, latest.current)) latest.current = caption
    return latest.current
  })
}

/**
 * Whether playback is paused at a rest or at a lesson's step. `useIsAtStep` stays true while the user pursues the
 * step's goal, so any pause during that counts too.
 */
export function useIsAtRest(): boolean {
  const isPaused = useRunState(({ playing }) => !playing)
  const isStepping = useRunState(({ stepping }) => stepping !== null)
  return (useIsAtStep() || isStepping) && isPaused
}
