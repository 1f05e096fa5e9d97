import type { ReactNode } from 'react'
import { currentLeader, findRunningVoterShortage } from '#analysis/queries/cluster.ts'
import { t } from '#core/i18n/translate.ts'
import { lessonUrlFragment } from '#services/routing/routes.ts'
import { PaperSectionLink } from '../../components/rich-text.tsx'
import { estimateTextWidthEm } from '../../components/text-width.ts'
import { FeatureSlot } from '../../extensions/registry.ts'
import { useIsDebuggerOpen } from '../../hooks/debugger-context.ts'
import { useRun, useRunState } from '../../hooks/run-context.ts'
import type { CaptionText } from './caption-text.ts'
import { chooseOpening, formatOpening } from './opening.ts'
import type { CaptionLessonId } from './status/problem.ts'
import { useCaption } from './use-caption.ts'
import { WhyButton } from './WhyButton.tsx'
import './caption.css'

const LESSON_LINK_LABELS: Readonly<Record<CaptionLessonId, string>> = {
  'carried-out-twice': t('Learn about sessions'),
  'partial-connectivity': t('Learn about partial connectivity'),
  'timeout-too-short': t('Learn about timeouts'),
  'two-ask-at-once': t('Learn about split votes'),
}
const LETTER_WIDTH_EM = 0.5
/** A longer caption may not fit on a phone at the usual size. */
const LONG_CAPTION_EM = 52

interface Props {
  /** Replaces the button that lists the causes in a popup. */
  readonly whyButton?: ReactNode
  /** Whether to add the technical line. By default, it comes with the workbench's debugger. */
  readonly isDetailed?: boolean
  /** Whether the view has the controls to act on a cluster in which nothing is happening, and may link to a lesson. */
  readonly invitesAction?: boolean
  /** False if the view shows `useEventHeadline` elsewhere. */
  readonly hasHeadline?: boolean
}

/** The caption below the ring. Describes the latest key event and offers a list of its causes. */
export function EventCaption({ whyButton = <WhyButton />, isDetailed, ...props }: Props) {
  const hasLostQuorum = useRunState(({ frame }) => frame !== null && findRunningVoterShortage(frame) !== null)
  const isDebuggerOpen = useIsDebuggerOpen()
  return (
    <>
      <CaptionLines isDetailed={isDetailed ?? isDebuggerOpen} {...props} />
      <span className="caption-actions presenter-only" data-grouped={hasLostQuorum}>
        {hasLostQuorum && <FeatureSlot name="quorumLossActions" />}
        {whyButton}
      </span>
    </>
  )
}

/** Returns the bold first sentence of `EventCaption`. It is empty while that is loading. */
export const useEventHeadline = (): string => useCaptionOrOpening()?.headline ?? ''

function CaptionLines({ isDetailed, invitesAction = false, hasHeadline = true }: Props) {
  const text = useCaptionOrOpening()
  if (text === null) return <div className="live-caption-text" aria-busy="true" />
  const { headline, event, rule } = text
  const detail = (invitesAction && text.invitation) || text.detail
  return (
    <div
      className="live-caption-text"
      data-long={estimateTextWidthEm(headline + detail, LETTER_WIDTH_EM) > LONG_CAPTION_EM}
    >
      <p>
        {hasHeadline && <b>{headline}</b>} <span>{detail}</span>
        {text.lesson !== undefined && invitesAction && (
          <>
            {' '}
            <a href={lessonUrlFragment(text.lesson)}>{LESSON_LINK_LABELS[text.lesson]}</a>
          </>
        )}
      </p>
      {isDetailed && event !== null && (
        <p className="live-caption-technical">
          <span>{event}</span>
          {rule !== null && (
            <span>
              {' '}
              <PaperSectionLink rule={rule} />
            </span>
          )}
        </p>
      )}
    </div>
  )
}

/** Returns the caption's text or, before anything has happened, an opening without an event. `null` while loading. */
function useCaptionOrOpening(): (Omit<CaptionText, 'event'> & { readonly event: string | null }) | null {
  const { record, text, isLoading } = useCaption()
  const { isRecorded } = useRun()
  const isAtStart = useRunState(({ frame, scenario }) => (frame?.time ?? scenario.view.at) === 0)
  const servers = useRunState(({ scenario }) => scenario.servers)
  const leader = useRunState(({ frame }) => currentLeader(frame?.servers ?? [])?.id)
  if (record !== null || (!isAtStart && isLoading)) return text
  const headline = isRecorded
    ? t('Play or step through your trace.')
    : formatOpening(chooseOpening(servers, leader))
  return { headline, detail: '', event: null, rule: null }
}
