import { ActionBar } from '#ui/cluster/actions/ActionBar.tsx'
import { useLessonState } from '#ui/hooks/use-lesson-state.ts'
import { QuestionActions } from '../control/QuestionActions.tsx'
import { showsCluster } from '../slides/PresentedSlide.tsx'
import type { PresenterCommand } from './channel.ts'
import '#ui/lesson/question/step-content.css'

/** The bars below the speaker's slide. They have the controls of the audience window's footer. */
export function SpeakerActions({ send }: { readonly send: (command: PresenterCommand) => void }) {
  if (!useLessonState(showsCluster)) return null
  return (
    <div>
      <div className="speaker-question">
        <QuestionActions onDetour={(scenario) => send({ kind: 'detour', scenario })} />
      </div>
      <ActionBar hasDetails={false} />
    </div>
  )
}
