// Every position at which a built-in lesson or scenario comes to rest, with what its picture is about.

import { findSolutionEnd, withGoalMoves } from '#analysis/goals/attempt.ts'
import { READY_LECTURES } from '#content/lectures/ready-lectures.ts'
import { READY_TOPICS } from '#content/lectures/ready-topics.ts'
import { COURSE_LESSONS } from '#content/lessons/course/course.ts'
import type { Lesson, LessonStep } from '#content/lessons/lesson.ts'
import { toLesson } from '#content/lessons/scenario-lesson.ts'
import { SCENARIO_LIBRARY } from '#content/library/library.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import type { Stage } from '#core/scenario/stages.ts'
import { type StoredPosition, toRunPosition } from '#core/simulation/history/position.ts'
import { createPlaybackMoment, type PlaybackMoment } from '#engine/client/playback/moment.ts'
import { toSeekPosition } from '#engine/client/schedule/frame-position.ts'
import { findStageRest } from '#engine/client/schedule/stage-rests.ts'
import { HeadlessPlayback } from '#engine/client/schedule/testing/play-moments.ts'
import { findCaptionSubject } from '#narrator/subject/caption-subject.ts'
import { getPlayedRun } from '#narrator/testing/played-runs.ts'
import {
  getOutcomeSubject,
  getStepSubject,
  NO_SUBJECT,
  type PictureSubject,
  toRestCaption,
} from '../common/subject.ts'

/** A step as it is first shown, or after its answer or solution has played. */
export interface RestingPicture {
  readonly name: string
  readonly scenario: Scenario
  readonly step: LessonStep
  readonly isAnswered: boolean
  readonly moment: PlaybackMoment
  readonly subject: PictureSubject
}

/** The built-in lessons, lectures and scenarios. */
export const BUILT_IN_LESSONS: readonly Lesson[] = [
  ...COURSE_LESSONS,
  // The other lectures take their steps from the longest.
  ...READY_LECTURES.slice(-1),
  ...READY_TOPICS,
  ...SCENARIO_LIBRARY.map(({ id, scenario }) => ({ ...toLesson(scenario), id: `scenario ${id}` })),
]

/** Lists the pictures on which some steps rest, in order. */
export function listRestingPictures(steps: readonly LessonStep[]): RestingPicture[] {
  return steps.flatMap((step, i) => {
    const scenario = step.scene
    if (scenario === null) return []
    const { question } = step
    const subject = getStepSubject(step, step.assertions.happened)
    const asked = {
      scenario,
      step,
      name: `step ${i + 1}`,
      isAnswered: false,
      ...(step.stage ? restAtStage(scenario, step, step.stage) : { subject, moment: restAt(scenario, step) }),
    }
    const answered = {
      ...asked,
      name: `step ${i + 1}, answered`,
      isAnswered: true,
      subject: getOutcomeSubject(step) ?? asked.subject,
    }
    if (question?.kind === 'decide') return [asked, { ...answered, moment: restAt(scenario, question.until) }]
    if (question?.kind !== 'goal' || question.solution.length === 0) return [asked]
    const solved = withGoalMoves(scenario, step, question.solution)
    const moment = restAt(solved, findSolutionEnd(scenario, step, question))
    return [asked, { ...answered, scenario: solved, moment }]
  })
}

/** Yields the first `count` pictures at which the step buttons rest in a scenario, each with its caption's subject. */
export function* stepToRests(scenario: Scenario, count: number) {
  const { playback, beats } = getPlayedRun(scenario, 'detail')
  const { records, schedule } = playback
  for (const { rest } of beats.slice(0, count)) {
    const frame = playback.frameAt(toSeekPosition(rest))
    const viewingMs = schedule.viewingTimeOf(rest)
    const moment = createPlaybackMoment({
      frame,
      now: rest.at,
      viewingMs,
      records,
      schedule,
      stepping: 'beat',
    })
    const caption = findCaptionSubject(moment)
    if (caption === null) continue
    yield {
      moment,
      caption,
      subject: { ...NO_SUBJECT, caption: toRestCaption(caption, moment) },
    }
  }
}

function restAtStage(scenario: Scenario, step: LessonStep, stage: Stage) {
  const playback = new HeadlessPlayback(scenario, {
    window: { first: 'head', columns: 64 },
    level: 'detail',
  })
  const { schedule } = playback
  const { eventCount } = playback.frameAt(toRunPosition(step))
  const rest = findStageRest(schedule, { at: step.at, eventCount }, stage)
  if (rest === null) throw new Error(`the step ${step.id} is not at the stage ${stage}`)
  const moment = playback.momentAt(schedule.viewingTimeOf(rest))
  const caption = findCaptionSubject(moment)
  const subject = step.targets.length === 0 ? NO_SUBJECT : getStepSubject(step, step.assertions.happened)
  return {
    moment,
    subject: { ...subject, caption: caption && toRestCaption(caption, moment) },
  }
}

function restAt(scenario: Scenario, { at, skip }: StoredPosition): PlaybackMoment {
  const playback = new HeadlessPlayback(scenario, {
    window: { first: 'head', columns: 64 },
    unit: 'event',
  })
  const frame = playback.frameAt(toRunPosition({ at, skip }))
  const { records, schedule } = playback
  const now = frame.end?.at ?? at
  const viewingMs = schedule.viewingTimeOf({ at: now, eventCount: frame.eventCount })
  return createPlaybackMoment({ frame, now, viewingMs, records, schedule })
}
