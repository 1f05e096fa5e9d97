import { toLesson } from '#content/lessons/scenario-lesson.ts'
import { startDetour } from '#services/lesson-player/detour.ts'
import { FeatureSlot } from '../../components/extensions/registry.ts'
import { useRun } from '../../components/hooks/run-context.ts'
import {
  isButtonActivationKey,
  isKeyEventInsideElement,
} from '../../components/keyboard/use-keyboard-commands.ts'

/** Shows an experiment in place of the cluster. A run that the user picks is played as a detour of the lesson. */
export function ExperimentStep({ source }: { source: string }) {
  const run = useRun()
  return (
    <FeatureSlot
      key={source}
      name="experimentView"
      source={source}
      onWatch={(scenario) => startDetour(run, toLesson(scenario))}
    />
  )
}

/** Whether a key press is left to the focused control of an experiment's plot or form, and runs no shortcut. */
export function experimentControlOwnsKey(event: KeyboardEvent): boolean {
  if (isButtonActivationKey(event)) return true
  // A presenter's remote sends Page Up and Page Down, which must always move through the lesson.
  if (event.key.startsWith('Page')) return false
  if (isKeyEventInsideElement(event, 'select, input:not([type=range], [type=radio])')) return true
  // Sliders and radio buttons need only the keys that change their value.
  return /^(Arrow|Home|End)/.test(event.key) && isKeyEventInsideElement(event, 'input, [role=slider]')
}
