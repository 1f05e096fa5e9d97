import { useEffect } from 'react'
import { lessonUrlFragment } from '../../services/routing/routes.ts'
import { Vignette } from '../../ui/course/Vignette.tsx'
import { ReloadButton } from '../../ui/errors/ReloadButton.tsx'
import type { Invitation } from './invitation.ts'
import { useInvitation } from './use-invitation.ts'
import './join-page.css'

const FIRST_LESSON = lessonUrlFragment('raft-in-three-minutes')

/** Landing page for a scanned QR code. Summarizes the content at the URL fragment `to` and links to it. */
export function JoinPage({ to }: { to: string }) {
  const invitation = useInvitation(to)
  const title = typeof invitation === 'string' ? 'This address does not work' : invitation?.title
  useEffect(() => {
    if (title !== undefined) document.title = `${title} — Whitewater`
  }, [title])
  return (
    <main className="join-page" aria-busy={invitation === null}>
      {typeof invitation === 'string' ? (
        <>
          <h1>{title}</h1>
          <p>{invitation}</p>
          <ReloadButton />
          <p>Scan the code once more, or see first what this is about.</p>
          <a className="button primary" href={FIRST_LESSON}>
            Raft in three minutes
          </a>
        </>
      ) : (
        invitation !== null && <Invited invitation={invitation} to={to} />
      )}
    </main>
  )
}

function Invited({ invitation: { title, about, picture, step, start }, to }: InvitedProps) {
  const isLater = step !== null && step.at > 1
  return (
    <>
      <Vignette picture={picture} />
      <h1>{title}</h1>
      {about.map((words) => (
        <p key={words}>{words}</p>
      ))}
      <a className="button primary" href={to}>
        {isLater ? `Join at step ${step.at} of ${step.of}` : 'Start'}
      </a>
      {isLater && start !== null && (
        <a className="join-start" href={start}>
          Or start at the beginning
        </a>
      )}
    </>
  )
}

interface InvitedProps {
  readonly invitation: Invitation
  readonly to: string
}
