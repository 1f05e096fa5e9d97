import { Undo2 } from 'lucide-react'
import { t } from '#core/i18n/translate.ts'
import { endDetour, getCurrentStep, startDetour } from '#services/lesson-player/lesson-state.ts'
import { Button } from '../../components/Button.tsx'
import { FeatureSlot } from '../../components/extensions/registry.ts'
import { useRun } from '../../components/hooks/run-context.ts'
import { useLessonState } from '../../components/hooks/use-lesson-state.ts'
import {
  isButtonActivationKey,
  isKeyEventInsideElement,
} from '../../components/keyboard/use-keyboard-commands.ts'

/**
 * Returns the label of the buttons that end a lesson's detour, or `null` if there is no detour. An experiment's run or
 * the feedback on a question can start one.
 */
export const useDetourEndLabel = (): string | null =>
  useLessonState(({ detourFrom }) => {
    if (detourFrom === null) return null
    return getCurrentStep(detourFrom)?.experiment === undefined
      ? t('Back to the lesson')
      : t('Back to the experiment')
  })

/** Shows an experiment in place of the cluster. A run that the user picks is played as a detour of the lesson. */
export function ExperimentStep({ source }: { source: string }) {
  const run = useRun()
  return (
    <FeatureSlot
      key={source}
      name="experimentView"
      source={source}
      onWatch={(scenario) => startDetour(run, scenario)}
    />
  )
}

/** Returns from a detour, such as from one of an experiment's runs to its plot. Renders nothing at other times. */
export function BackToExperimentButton() {
  const run = useRun()
  const label = useDetourEndLabel()
  if (label === null) return null
  return (
    <Button variant="quiet" label={label} onClick={() => endDetour(run)}>
      <Undo2 aria-hidden="true" />
    </Button>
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
