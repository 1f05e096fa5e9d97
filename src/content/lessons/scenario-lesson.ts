import type { Scenario } from '#core/scenario/scenario.ts'
import type { PictureId } from '#core/scenario/step.ts'
import { translateStepText, translateStoredName } from '#core/scenario/stored-text.ts'
import { BLANK_LESSON, BLANK_STEP, type Lesson } from './lesson.ts'

/** Returns the steps that explain a scenario, such as a counterexample, as a lesson in the active language. */
export function toLesson(scene: Scenario): Lesson {
  const choosesPictures = scene.steps.some(({ shows }) => shows.length > 0)
  const defaults: readonly PictureId[] = hasOnlyElections(scene) ? [] : ['ring', 'logs']
  return {
    ...BLANK_LESSON,
    title: translateStoredName(scene.name),
    steps: scene.steps.map((step, i) => ({
      ...BLANK_STEP,
      ...step,
      id: `step-${i + 1}`,
      text: translateStepText(step.text),
      shows: choosesPictures ? step.shows : defaults,
      scene,
    })),
  }
}

/** Whether a lesson only explains the open scenario, and so has no page or run of its own. */
export const explainsScenario = ({ id }: Lesson): boolean => id === ''

/** Whether nothing in a scenario gives the logs anything to show. If that is wrong, the ring still has their ends. */
const hasOnlyElections = ({ initial, settings, script }: Scenario): boolean =>
  initial === null &&
  settings.clientRate === 0 &&
  !settings.noOp &&
  !script.some(({ act }) => act.kind === 'Command' || act.kind === 'ChangeMembers')
