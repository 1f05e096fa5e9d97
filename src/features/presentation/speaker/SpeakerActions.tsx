import type { Scenario } from '#core/scenario/scenario.ts'
import { ActionBar } from '#ui/cluster/actions/ActionBar.tsx'
import { useCurrentStep } from '#ui/hooks/use-lesson-state.ts'
import { HarmButton } from '#ui/lesson/DecisionFeedback.tsx'
import { GoalBar } from '#ui/lesson/goal/GoalBar.tsx'
import { RemoteGoalClockContext } from '#ui/lesson/goal/goal-clock.ts'
import { MajorityPicker } from '#ui/lesson/MajorityPicker.tsx'
import type { PresentationStatus, PresenterCommand } from './channel.ts'
import '#ui/lesson/step-content.css'

interface Props extends Pick<PresentationStatus, 'goalClock'> {
  readonly send: (command: PresenterCommand) => void
}

/** The bar below the speaker's picture. It has the controls that the audience sees for the current step. */
export function SpeakerActions({ goalClock, send }: Props) {
  const question = useCurrentStep()?.question
  const showDetour = (scenario: Scenario) => send({ kind: 'detour', scenario })
  if (question?.kind === 'decide')
    return (
      <div className="speaker-question">
        <HarmButton onSelect={showDetour} />
      </div>
    )
  if (question?.kind === 'majorities')
    return (
      <div className="speaker-question">
        <MajorityPicker question={question} onFollow={showDetour} />
      </div>
    )
  if (goalClock === null) return <ActionBar hasDetails={false} />
  return (
    <RemoteGoalClockContext
      value={{ ...goalClock, execute: (command) => send({ kind: 'goalClock', command }) }}
    >
      <GoalBar />
    </RemoteGoalClockContext>
  )
}
