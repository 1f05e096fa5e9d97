import type { Scenario } from '#core/scenario/scenario.ts'
import type { PictureId } from '#core/scenario/step.ts'
import { translateStepText, translateStoredName } from '#core/scenario/stored-text.ts'
import { BLANK_LESSON, BLANK_STEP, type Lesson } from './lesson.ts'

/**
 * Returns the steps that explain a scenario, such as a counterexample, as a lesson in the active language, so that the
 * lesson player can show them.
 */
export function toLesson(scene: Scenario): Lesson {
  const hasOwnPictures = scene.steps.some(({ shows }) => shows.length > 0)
  const defaultPictures = chooseDefaultPictures(scene)
  return {
    ...BLANK_LESSON,
    title: translateStoredName(scene.name),
    steps: scene.steps.map((step, i) => ({
      ...BLANK_STEP,
      ...step,
      id: `step-${i + 1}`,
      text: translateStepText(step.text),
      shows: hasOwnPictures ? step.shows : defaultPictures,
      scene,
    })),
  }
}

/** Like `toLesson`, for a lesson that opens its own run. The title and the steps then belong to it, not to the scene. */
export function toStandaloneLesson(id: string, scenario: Scenario): Lesson {
  const lesson = toLesson(scenario)
  const scene = { ...scenario, name: '', steps: [] }
  return { ...lesson, id, steps: lesson.steps.map((step) => ({ ...step, scene })) }
}

/** Returns the pictures for a step that asks for none. An empty list shows only the ring. */
export const chooseDefaultPictures = (scene: Scenario): readonly PictureId[] =>
  hasOnlyElections(scene) ? [] : ['ring', 'logs']

/** Whether a lesson comes from `toLesson`. It has an empty ID, because it has no page or run of its own. */
export const explainsScenario = ({ id }: Lesson): boolean => id === ''

/**
 * Whether a scenario seems to add no log entries, so that the logs are not worth showing. A wrong guess does little
 * harm, because the ring still shows the end of each log.
 */
const hasOnlyElections = ({ initial, settings, script }: Scenario): boolean =>
  initial === null &&
  settings.clientRate === 0 &&
  !settings.noOp &&
  !script.some(({ act }) => act.kind === 'Command' || act.kind === 'ChangeMembers')
