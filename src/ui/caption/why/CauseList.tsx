import { useState } from 'react'
import type { CaptionedEvent } from '#content/counterexample/captions.ts'
import { toSentences } from '#content/counterexample/captions.ts'
import { t } from '#core/i18n/translate.ts'
import type { Bookmark } from '#core/scenario/bookmark.ts'
import type { CauseSubject } from '#services/actions/why.ts'
import { useRun, useThrottledRunState } from '../../components/hooks/run-context.ts'
import { CausalChainItem, useCausalChain } from './CausalChainList.tsx'
import './causal-chain.css'
import './why.css'

/** How many causes are shown at each end of a long chain until it is expanded. */
const CAUSES_AT_EACH_END = 3

/**
 * Lists a subject and the chain of events that caused it, latest first. Selecting one moves playback there. The middle
 * of a long chain is folded into one button.
 */
export function CauseList({ event, topic, caption, from }: CauseSubject & { readonly from: Bookmark }) {
  const run = useRun()
  const causes = useCausalChain(event, topic)
  const eventCount = useThrottledRunState(({ frame }) => frame?.eventCount ?? 0)
  const [showAll, setShowAll] = useState(false)
  if (causes === null) return <p>{t('Looking for the causes…')}</p>
  const chain = caption ? startWithCaption(causes, caption) : causes
  const hiddenCount = showAll ? 0 : chain.length - 2 * CAUSES_AT_EACH_END
  const latestReached = Math.max(...chain.map((link) => link.event).filter((index) => index < eventCount))
  const current = chain.findIndex((link) => link.event === latestReached)
  const items = chain.map((link, i) => (
    <CausalChainItem
      key={i}
      link={link}
      isAtPlayhead={i === current}
      // The caption may be about only the first stage of its event.
      onSelect={i === 0 && caption ? () => void run.player.seek(from) : undefined}
    />
  ))
  // A complete chain ends at an origin: an intervention, a setting or the initial state.
  const isCutShort = chain.at(-1)?.origin === undefined
  // A single cause is not folded, since the button would take its row anyway.
  if (hiddenCount > 1)
    items.splice(
      CAUSES_AT_EACH_END,
      hiddenCount,
      <li key="hidden">
        <button type="button" className="why-more" onClick={() => setShowAll(true)}>
          {t('Show {count} more causes', { count: hiddenCount })}
        </button>
      </li>,
    )
  return (
    <>
      <ol className="causal-chain" aria-label={t('The event and its causes, latest first')}>
        {items}
      </ol>
      {isCutShort && <p className="why-event">{t('Earlier causes, if any, are not listed.')}</p>}
    </>
  )
}

/** An event's own row may tell a later stage, or another of its facts, so the caption's headline replaces it. */
function startWithCaption(
  causes: readonly CaptionedEvent[],
  { headline, event, at, isStatus }: NonNullable<CauseSubject['caption']>,
): CaptionedEvent[] {
  const row = { event, at, skip: 0, isMilestone: true, targets: [] }
  const [first, ...earlier] = causes
  const isOwnRow = !isStatus && first?.event === event
  return [{ ...(isOwnRow ? first : row), sentences: toSentences(headline) }, ...(isOwnRow ? earlier : causes)]
}
