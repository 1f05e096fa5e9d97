import { useEffect } from 'react'
import { t } from '#core/i18n/translate.ts'
import { lessonUrlFragment } from '#services/routing/routes.ts'
import { ClusterThumbnail } from '#ui/course/ClusterThumbnail.tsx'
import { ReloadButton } from '#ui/errors/FatalErrorScreen.tsx'
import type { LinkPreview } from './link-preview.ts'
import { useLinkPreview } from './link-preview.ts'
import './join-page.css'

const FIRST_LESSON = lessonUrlFragment('raft-in-ten-minutes')

/** The page that opens when a QR code is scanned. Summarizes the shared content and links to it. */
export function QrCodeLandingPage({ to }: { to: string }) {
  const preview = useLinkPreview(to)
  const title = typeof preview === 'string' ? t('This link does not work') : preview?.title
  useEffect(() => {
    if (title !== undefined) document.title = `${title} — Whitewater`
  }, [title])
  return (
    <main className="join-page" aria-busy={preview === null}>
      {typeof preview === 'string' ? (
        <>
          <h1>{title}</h1>
          <p>{preview}</p>
          <ReloadButton />
          <p>{t('Scan the code again, or start with a short introduction.')}</p>
          <a className="button primary" href={FIRST_LESSON}>
            {t('Raft in ten minutes')}
          </a>
        </>
      ) : (
        preview !== null && <PreviewCard preview={preview} to={to} />
      )}
    </main>
  )
}

function PreviewCard({ preview: { title, paragraphs, thumbnail, step, start }, to }: PreviewCardProps) {
  const isLater = step !== null && step.at > 1
  return (
    <>
      <ClusterThumbnail notation={thumbnail} />
      <h1>{title}</h1>
      {paragraphs.map((paragraph) => (
        <p key={paragraph}>{paragraph}</p>
      ))}
      <a className="button primary" href={to}>
        {isLater ? t('Join at step {number} of {total}', { number: step.at, total: step.of }) : t('Start')}
      </a>
      {isLater && start !== null && (
        <a className="join-start" href={start}>
          {t('Or start at the beginning')}
        </a>
      )}
    </>
  )
}

interface PreviewCardProps {
  readonly preview: LinkPreview
  readonly to: string
}
