import { X } from 'lucide-react'
import { useStore } from 'zustand'
import { standstill } from '../../content/narration/standstill.ts'
import { ChallengeBar } from '../../features/course/ChallengeBar.tsx'
import { attemptOf } from '../../features/course/state/challenge.ts'
import { goToEvents } from '../../services/actions/navigate.ts'
import { dismissWelcome, progress } from '../../services/persistence/progress.ts'
import { navigate } from '../../services/routing/navigation.ts'
import { lessonAddress } from '../../services/routing/routes.ts'
import { isPresenting, usePage } from '../../services/ui-state/page.ts'
import { useCaption } from '../../ui/cluster/caption/use-caption.ts'
import { Button } from '../../ui/components/Button.tsx'
import { Section } from '../../ui/components/Section.tsx'
import { useBrisk, useRun, useRunState } from '../../ui/hooks/run-context.ts'
import { useWayBack } from './use-way-back.ts'
import './now.css'

/** What has just happened, in plain words first, always in view below the stage. */
export function NowBar() {
  const back = useWayBack()
  const isTrying = useStore(attemptOf(useRun()), (attempt) => attempt.challenge !== null)
  return (
    <section className="now" aria-label="Now">
      <Now />
      {isTrying ? (
        <ChallengeBar />
      ) : back === null ? (
        <Welcome />
      ) : (
        <Button look="primary" onClick={back.go}>
          {back.label}
        </Button>
      )}
    </section>
  )
}

/** The current sentence. */
export function Now() {
  const run = useRun()
  const { record, text } = useCaption()
  const presenting = usePage(isPresenting)
  const playing = useRunState((state) => state.playing)
  const halted = useBrisk(({ frame }) => (frame === null ? null : standstill(frame)))
  const servers = useRunState(({ scenario }) => scenario.servers)
  if (record === null || text === null) {
    return (
      <div className="now-words">
        <p>
          <b>{servers === 5 ? 'Five' : 'The'} servers keep the same list, even when some crash.</b>
        </p>
        <p className="now-terms">They wait for a leader. The first whose time runs out asks for votes.</p>
      </div>
    )
  }
  const { headline, detail, event, rule } = text
  return (
    <>
      <div className="now-words">
        <p>
          <b>{headline}</b> <span>{halted ?? detail}</span>
        </p>
        <p className="now-terms">
          <span>{event}</span>
          {rule !== null && (
            <span>
              {' · '}
              <Section rule={rule} />
            </span>
          )}
        </p>
      </div>
      {/* Before an audience nothing comes and goes beside a sentence that is being read. */}
      {record.cause >= 0 && !(presenting && playing) && (
        <Button
          title="Go to the event that led to this one"
          onClick={() => goToEvents(run, record.cause + 1)}
        >
          Why?
        </Button>
      )}
    </>
  )
}

/** One line for those who are new to Raft; never again once it was answered. */
function Welcome() {
  const isWelcomed = useStore(progress, (state) => state.isWelcomed)
  if (isWelcomed) return null
  const begin = () => {
    dismissWelcome()
    navigate(lessonAddress('raft-in-three-minutes'))
  }
  return (
    <aside className="now-welcome" aria-label="New to Raft?">
      <p>
        <b>New to Raft?</b> <span>See how servers agree on one list.</span>
      </p>
      <Button look="primary" onClick={begin}>
        Show me, 3 min
      </Button>
      <Button look="quiet" small label="Not now" onClick={dismissWelcome}>
        <X aria-hidden="true" />
      </Button>
    </aside>
  )
}
