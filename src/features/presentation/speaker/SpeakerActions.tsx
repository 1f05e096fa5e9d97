import type { Scenario } from '#core/scenario/scenario.ts'
import { ActionBar } from '#ui/cluster/actions/ActionBar.tsx'
import { useTour } from '#ui/hooks/use-tour.ts'
import { HarmButton } from '#ui/tour/DecisionFeedback.tsx'
import { GoalBar } from '#ui/tour/goal/GoalBar.tsx'
import { RemoteGoalClockContext } from '#ui/tour/goal/goal-clock.ts'
import { MajorityPicker } from '#ui/tour/MajorityPicker.tsx'
import type { PresentationStatus, PresenterCommand } from './channel.ts'
import '#ui/tour/tour-step.css'

interface Props extends Pick<PresentationStatus, 'goalClock'> {
  readonly send: (command: PresenterCommand) => void
}

/** The bar below the speaker's picture. It has the controls that the audience sees for the current step. */
export function SpeakerActions({ goalClock, send }: Props) {
  const question = useTour(({ entries, index }) => entries[index]?.step.question)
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
