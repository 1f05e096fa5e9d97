import { MessageSquareText, RotateCcw, X } from 'lucide-react'
import { useStore } from 'zustand'
import { t } from '#core/i18n/translate.ts'
import { differsFromOriginal } from '#engine/client/run/edit-history.ts'
import { showLinkIntroduction } from '#services/sharing/link-introduction.ts'
import { getLinkIntroductionStore } from '#services/sharing/link-state.ts'
import { replayLeadIn } from '#services/sharing/link-walkthrough.ts'
import { Button } from '../components/Button.tsx'
import { useIsSmallScreen } from '../components/hooks/browser.ts'
import { useRun, useRunState } from '../components/hooks/run-context.ts'
import './link-note.css'

/**
 * A strip with the title and note that the sender of a shared link wrote, as plain text. Renders nothing if the link
 * has neither. If the link has a lead-in, the strip offers to replay it.
 */
export function LinkNote({ hasButtons = true }: { readonly hasButtons?: boolean }) {
  const run = useRun()
  const introduction = useStore(getLinkIntroductionStore(run), (state) => state.introduction)
  const isEdited = useRunState(differsFromOriginal)
  // On a small screen a long note scrolls, so it must be focusable for the keyboard to scroll it.
  const canScroll = useIsSmallScreen()
  if (introduction === null) return null
  const { title, note, leadIn } = introduction
  return (
    <section className="link-note" aria-label={t('Note from the sender')}>
      <span className="link-note-icon" title={t('Note from the sender')}>
        <MessageSquareText aria-hidden="true" />
      </span>
      <p dir="auto" tabIndex={canScroll ? 0 : undefined}>
        <b>{title}</b> <span>{note}</span>
      </p>
      {hasButtons && leadIn !== null && (
        <Button
          variant="quiet"
          label={t('Watch again')}
          disabledReason={isEdited ? t('You changed this scenario after you opened the link.') : null}
          onClick={() => void replayLeadIn(run, leadIn)}
        >
          <RotateCcw aria-hidden="true" />
        </Button>
      )}
      {hasButtons && (
        <Button variant="quiet" label={t('Hide the note')} onClick={() => showLinkIntroduction(run, null)}>
          <X aria-hidden="true" />
        </Button>
      )}
    </section>
  )
}
