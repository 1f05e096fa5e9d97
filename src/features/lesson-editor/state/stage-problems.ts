import { least } from 'd3-array'
import { LOOK_AHEAD_EVENTS } from '#analysis/story/look-ahead.ts'
import type { LessonStep } from '#content/lessons/lesson.ts'
import type { LessonProblem } from '#content/lessons/markdown/check-lesson.ts'
import { getStageName } from '#content/lessons/markdown/stage.ts'
import { timeSyntax } from '#content/lessons/markdown/values.ts'
import { micros, millis } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import { NULL_CHECKER, SimulationHistory } from '#core/simulation/history/history.ts'
import { toRunPosition } from '#core/simulation/history/position.ts'
import { PlaybackSchedule } from '#engine/client/schedule/schedule.ts'
import { findStageRest, getRestStage } from '#engine/client/schedule/stage-rests.ts'

/** A step that lies further into its run is not checked, because that would block the page. */
const MAX_EVENTS = 20_000
/** How far past a step to look for the stage that its author may have meant. */
const LOOKAHEAD = millis(500)

/** Reports a step whose stage does not occur at its position, and names the nearest time at which it does. */
export function findStageProblems(step: LessonStep): LessonProblem[] {
  const { id: stepId, scene, at, stage } = step
  if (scene === null || stage === undefined) return []
  const history = new SimulationHistory(scene, () => NULL_CHECKER)
  const isTooLong = () => history.world.eventCount > MAX_EVENTS
  if (!history.goTo(toRunPosition(step), isTooLong)) return []
  const { eventCount } = history.world
  history.goTo({ kind: 'time', at: micros(at + LOOKAHEAD) }, isTooLong)
  history.record(eventCount)
  history.recordAhead(eventCount + LOOK_AHEAD_EVENTS)
  const { facts, messages } = history.recording

  const times: number[] = []
  for (const selected of [null, ...history.world.ids()]) {
    const schedule = new PlaybackSchedule(scene.settings, { level: 'detail', unit: 'stage', selected })
    schedule.extend({ facts, messages, knownEventCount: Infinity })
    if (findStageRest(schedule, { at, eventCount }, stage) !== null) return []
    for (const beat of schedule.beats) if (getRestStage(beat) === stage) times.push(beat.rest.at)
  }
  const nearest = least(times, (time) => Math.abs(time - at))
  const name = getStageName(stage)
  const sentence =
    nearest === undefined
      ? t(
          /* id: stageNotFound */ 'The stage “{name}” does not occur at this moment. Move the slide, or remove “stage”.',
          { name },
        )
      : t(
          /* id: stageIsElsewhere */ 'The stage “{name}” does not occur at this moment. The nearest one is at {time}.',
          { name, time: String(timeSyntax.write(micros(nearest))) },
        )
  return [{ stepId, field: 'stage', sentence }]
}
