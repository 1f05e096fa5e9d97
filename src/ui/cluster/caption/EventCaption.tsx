import type { ReactNode } from 'react'
import { findRunningVoterShortage } from '#analysis/queries/cluster.ts'
import { formatNoQuorumWarning } from '#content/narration/quorum.ts'
import { t } from '#core/i18n/translate.ts'
import { PaperSectionLink } from '../../components/rich-text.tsx'
import { FeatureSlot } from '../../extensions/registry.ts'
import { useRun, useRunState } from '../../hooks/run-context.ts'
import { useCaption } from './use-caption.ts'
import { WhyButton } from './WhyButton.tsx'
import './caption.css'

/**
 * The caption below the stage. Describes the latest notable event and offers a list of its causes.
 * @param whyButton Replaces the button that lists the causes in a popup.
 */
export function EventCaption({ whyButton = <WhyButton /> }: { whyButton?: ReactNode }) {
  const hasLostQuorum = useRunState(({ frame }) => frame !== null && findRunningVoterShortage(frame) !== null)
  return (
    <>
      <CaptionText />
      <span className="caption-actions" data-grouped={hasLostQuorum}>
        {hasLostQuorum && <FeatureSlot name="quorumLossActions" />}
        {whyButton}
      </span>
    </>
  )
}

function CaptionText() {
  const run = useRun()
  const { record, text } = useCaption()
  const quorumLoss = useRunState(({ frame }) => (frame === null ? null : formatNoQuorumWarning(frame)))
  const servers = useRunState(({ scenario }) => scenario.servers)
  if (record === null || text === null) {
    if (run.isRecorded)
      return (
        <div className="live-caption-text">
          <p>
            <b>{t('Play or step through your trace.')}</b>
          </p>
        </div>
      )
    return (
      <div className="live-caption-text">
        <p>
          <b>
            {servers === 5
              ? t('Five servers keep the same log, even when some crash.')
              : t('The servers keep the same log, even when some crash.')}
          </b>
        </p>
        <p className="live-caption-technical">
          {t('The servers are waiting for a leader. The first to time out will request votes.')}
        </p>
      </div>
    )
  }
  const { headline, detail, event, rule } = text
  return (
    <div className="live-caption-text">
      <p>
        <b>{headline}</b> <span>{quorumLoss ?? detail}</span>
      </p>
      <p className="live-caption-technical">
        <span>{event}</span>
        {rule !== null && (
          <span>
            {' '}
            <PaperSectionLink rule={rule} />
          </span>
        )}
      </p>
    </div>
  )
}
