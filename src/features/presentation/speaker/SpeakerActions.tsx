import { ActionBar } from '#ui/cluster/actions/ActionBar.tsx'
import { useCurrentStep } from '#ui/hooks/use-lesson-state.ts'
import { MajorityLegend } from '#ui/lesson/MajorityPicker.tsx'
import { QuestionActions } from '../control/QuestionActions.tsx'
import type { PresenterCommand } from './channel.ts'
import '#ui/lesson/step-content.css'

/** The bars below the speaker's picture. They have the controls of the audience window's footer. */
export function SpeakerActions({ send }: { readonly send: (command: PresenterCommand) => void }) {
  const question = useCurrentStep()?.question
  return (
    <div>
      <div className="speaker-question">
        {question?.kind === 'majorities' && <MajorityLegend question={question} />}
        <QuestionActions onDetour={(scenario) => send({ kind: 'detour', scenario })} />
      </div>
      <ActionBar hasDetails={false} />
    </div>
  )
}
