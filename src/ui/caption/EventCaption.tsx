// The caption below the ring, which narrates the run: a bold headline, a detail sentence, an optional technical line
// and the "Why?" button. Before anything has happened, it shows an opening.

import { findRunningVoterShortage } from '#analysis/queries/cluster.ts'
import { t } from '#core/i18n/translate.ts'
import type { Advice, CaptionText } from '#narrator/caption-text.ts'
import { chooseOpening, formatOpening } from '#narrator/opening.ts'
import type { CaptionLessonId } from '#narrator/status/problem.ts'
import { addInterventions } from '#services/actions/edit.ts'
import { requestQuickAction } from '#services/actions/quick-actions.ts'
import { lessonUrlFragment } from '#services/routing/routes.ts'
import { buttonProps } from '../components/button-props.ts'
import { FeatureSlot } from '../components/extensions/registry.ts'
import { useIsDebuggerOpen } from '../components/hooks/debugger-context.ts'
import { useCanActFreely } from '../components/hooks/free-play.ts'
import { useRun, useRunState } from '../components/hooks/run-context.ts'
import { lazyComponent } from '../components/lazy/lazy-component.tsx'
import { estimateTextWidthEm } from '../components/text-width.ts'
import { useCaption } from './use-caption.ts'
import { WhyButton } from './WhyButton.tsx'
import './caption.css'

/** Only the debugger's line has a citation, so the first screen does without the sections' titles. */
const PaperSectionLink = lazyComponent(() =>
  import('../components/rich-text.tsx').then((module) => module.PaperSectionLink),
)

const WaysOn = lazyComponent(() => import('./WaysOn.tsx').then((module) => module.WaysOn))

const LESSON_LINK_LABELS: Readonly<Record<CaptionLessonId, string>> = {
  'carried-out-twice': t('Learn about sessions'),
  'partial-connectivity': t('Learn about partial connectivity'),
  'timeout-too-short': t('Learn about timeouts'),
  'two-ask-at-once': t('Learn about split votes'),
}
/** The average width of a letter, for estimating a caption's width without measuring it. */
const LETTER_WIDTH_EM = 0.5
/** A longer caption may not fit on a phone at the usual size. */
const LONG_CAPTION_EM = 52

interface Props {
  /** Whether to add the technical line, in the paper's vocabulary. By default, only if the debugger is open. */
  readonly isDetailed?: boolean
  /**
   * Whether the view has controls for acting on the cluster. If so, the caption of an idle cluster suggests
   * an action, and a caption may link to a lesson.
   */
  readonly invitesAction?: boolean
  /** False if the view shows the headline elsewhere, by using `useEventHeadline`. */
  readonly hasHeadline?: boolean
}

/**
 * Describes the latest important event and offers the reason for it. While too few servers are running for
 * a quorum, it also shows the buttons that features offer for recovering from that.
 */
export function EventCaption({ isDetailed, ...props }: Props) {
  const hasLostQuorum = useRunState(({ frame }) => frame !== null && findRunningVoterShortage(frame) !== null)
  const isDebuggerOpen = useIsDebuggerOpen()
  return (
    <>
      <CaptionLines isDetailed={isDetailed ?? isDebuggerOpen} {...props} />
      {/* `data-grouped` keeps the buttons together. `presenter-only` hides them while a presenter is idle. */}
      <span className="caption-actions presenter-only" data-grouped={hasLostQuorum}>
        {hasLostQuorum && <FeatureSlot name="quorumLossActions" />}
        <WhyButton />
      </span>
    </>
  )
}

/** Returns the bold first sentence of `EventCaption`. It is empty while that is loading. */
export const useEventHeadline = (): string => useCaptionOrOpening()?.headline ?? ''

function CaptionLines({ isDetailed, invitesAction = false, hasHeadline = true }: Props) {
  const text = useCaptionOrOpening()
  if (text === null) return <div className="live-caption-text" aria-busy="true" />
  const { headline, event: technicalLine, rule: paperSection } = text
  const detail = invitesAction && text.idleDetail ? text.idleDetail : text.detail
  return (
    <div
      className="live-caption-text"
      data-long={text.isPlanRest || estimateTextWidthEm(headline + detail, LETTER_WIDTH_EM) > LONG_CAPTION_EM}
    >
      <p>
        {hasHeadline && <b>{headline}</b>} <Detail text={detail} advice={text.advice} />
        {text.isPlanRest && <WaysOn />}
        {text.lesson !== undefined && invitesAction && (
          <>
            {' '}
            <a href={lessonUrlFragment(text.lesson)}>{LESSON_LINK_LABELS[text.lesson]}</a>
          </>
        )}
      </p>
      {isDetailed && technicalLine !== null && (
        <p className="live-caption-technical">
          <span>{technicalLine}</span>
          {paperSection !== null && (
            <span>
              {' '}
              <PaperSectionLink rule={paperSection} />
            </span>
          )}
        </p>
      )}
    </div>
  )
}

/** The sentences after the headline. A click on one that gives advice follows it, whatever the action bar shows. */
function Detail(props: { readonly text: string; readonly advice: readonly Advice[] | undefined }) {
  const { text, advice: [advice, ...laterAdvice] = [] } = props
  const run = useRun()
  const canActFreely = useCanActFreely()
  if (advice === undefined || !canActFreely) return <span>{text}</span>
  const follow = () => {
    addInterventions(run, advice.interventions)
    // The command waits for the repairs to give the cluster a working leader.
    if (advice.needsCommand) requestQuickAction(run, 'sendToMajority')
  }
  const [before, after = ''] = text.split(advice.sentence)
  return (
    <span>
      {before}
      {/* A `button` element could not wrap with the text around it. */}
      <span className="caption-advice" {...buttonProps(follow)}>
        {advice.sentence}
      </span>
      <Detail text={after} advice={laterAdvice} />
    </span>
  )
}

/** Like `CaptionText`, but an opening has no technical line. */
type CaptionOrOpening = Omit<CaptionText, 'event'> & { readonly event: string | null }

/** Returns the caption's text or, before anything has happened, the opening. Returns `null` while loading. */
function useCaptionOrOpening(): CaptionOrOpening | null {
  const { record: captionedEvent, text, openingLeader, isLoading } = useCaption()
  const { isStateKnown } = useRun().capabilities
  const isAtStart = useRunState(({ frame, scenario }) => (frame?.time ?? scenario.view.at) === 0)
  const serverCount = useRunState(({ scenario }) => scenario.servers)
  // Past the start, a caption that is still loading probably has an event, so the opening must not flash up.
  const mayHaveEvent = captionedEvent !== null || (!isAtStart && isLoading)
  if (mayHaveEvent) return text
  const headline = isStateKnown
    ? formatOpening(chooseOpening(serverCount, openingLeader))
    : t('Play or step through your trace.')
  return { headline, detail: '', event: null, rule: null }
}
