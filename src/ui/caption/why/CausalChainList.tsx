import { useEffect, useRef, useState } from 'react'
import type { CaptionedEvent } from '#content/counterexample/captions.ts'
import { emphasizeLeadingName } from '#content/narration/sentence.ts'
import { t } from '#core/i18n/translate.ts'
import type { CauseTopic } from '#engine/protocol/protocol.ts'
import { seekToEvent } from '#services/actions/playback.ts'
import { requestCauses } from '#services/actions/request-causes.ts'
import { Button } from '../../components/Button.tsx'
import { formatMillisWithoutUnit } from '../../components/format.ts'
import { useRun } from '../../components/hooks/run-context.ts'
import { NarrationSentenceText } from '../../components/rich-text.tsx'
import './causal-chain.css'

type CausalChain = readonly CaptionedEvent[]

interface Props {
  /** The index of the event at which the violation was detected. */
  readonly event: number
  /** The number of events that have run at the current playback position. */
  readonly eventCount: number
}

/**
 * Lists the events that led to a violation, oldest first, each as a *link* of the chain that the user can jump to. The
 * list starts with only the *milestones*, the interventions and turning points, and has a button that shows the rest.
 * Renders nothing while loading.
 */
export function CausalChainList({ event, eventCount }: Props) {
  const allLinks = useCausalChain(event, 'violation') ?? []
  const [showAll, setShowAll] = useState(false)
  const milestones = allLinks.filter(({ isMilestone }) => isMilestone)
  const listedLinks = showAll ? allLinks : milestones
  if (listedLinks.length === 0) return null
  const currentLink = listedLinks[currentLinkIndex(listedLinks, eventCount)]
  return (
    <>
      <h4 className="safety-chain-heading">
        {t('How it happened')}
        <ChainNavigation links={listedLinks} eventCount={eventCount} />
      </h4>
      <ol className="causal-chain" aria-label={t('How it happened')}>
        {listedLinks.map((link) => (
          <CausalChainItem key={link.event} link={link} isAtPlayhead={link.event === currentLink?.event} />
        ))}
      </ol>
      {allLinks.length > milestones.length && (
        <Button small onClick={() => setShowAll(!showAll)}>
          {showAll ? t('Show only the main steps') : t('Show all {count} steps', { count: allLinks.length })}
        </Button>
      )}
    </>
  )
}

/**
 * Asks the simulation worker for the causes of the event with index `event`, or of the violation or missing
 * quorum at that event, as `topic` says. Returns `null` until the worker answers.
 */
export function useCausalChain(event: number, topic: CauseTopic): CausalChain | null {
  const run = useRun()
  const [links, setLinks] = useState<CausalChain | null>(null)
  useEffect(() => {
    let isCurrent = true
    void requestCauses(run, event, topic).then((causes) => {
      if (isCurrent) setLinks(causes ?? [])
    })
    return () => {
      isCurrent = false
    }
  }, [event, topic, run])
  return links
}

/** Returns the index of the last event in a causal chain that playback has reached, or −1 if none. */
const currentLinkIndex = (links: CausalChain, eventCount: number): number =>
  links.findLastIndex(({ event }) => event < eventCount)

/** The buttons that move playback to the previous and the next link. */
function ChainNavigation({ links, eventCount }: { links: CausalChain; eventCount: number }) {
  const run = useRun()
  const index = currentLinkIndex(links, eventCount)
  const isExactlyAtLink = links[index]?.event === eventCount - 1
  // If playback is between two links, "Earlier" returns to the one just passed.
  const earlier = links[isExactlyAtLink ? index - 1 : index]
  const later = links[index + 1]
  const seekHandler = (link: CausalChain[number] | undefined) => () => {
    if (link !== undefined) seekToEvent(run, link.event + 1)
  }
  return (
    <span className="safety-walk">
      <Button small onClick={seekHandler(earlier)} disabled={earlier === undefined}>
        {t('Earlier')}
      </Button>
      <Button small onClick={seekHandler(later)} disabled={later === undefined}>
        {t('Later')}
      </Button>
    </span>
  )
}

/** The badges for a root cause: an intervention, a setting, or the state at the start. */
const ORIGIN_LABELS = { intervention: t('Intervention'), setting: t('Setting'), start: t('Initial state') }

/** One event in a chain of causes. By default, clicking it seeks to just after that event. */
export function CausalChainItem({
  link: { event, at, sentences, origin },
  isAtPlayhead,
  onSelect,
}: {
  link: CausalChain[number]
  isAtPlayhead: boolean
  onSelect?: (() => void) | undefined
}) {
  const run = useRun()
  const item = useRef<HTMLLIElement>(null)
  const wasAtPlayhead = useRef(isAtPlayhead)
  useEffect(() => {
    // Do not scroll on mount: the user should see the explanation above the list first.
    if (isAtPlayhead && !wasAtPlayhead.current) item.current?.scrollIntoView({ block: 'nearest' })
    wasAtPlayhead.current = isAtPlayhead
  }, [isAtPlayhead])
  return (
    <li ref={item}>
      <button
        type="button"
        aria-current={isAtPlayhead ? 'step' : undefined}
        onClick={onSelect ?? (() => seekToEvent(run, event + 1))}
      >
        <time>{formatMillisWithoutUnit(at)} ms</time>{' '}
        {sentences.map((sentence, i) => (
          <span key={i}>
            <NarrationSentenceText parts={emphasizeLeadingName(sentence)} />{' '}
          </span>
        ))}
        {origin !== undefined && <span className="causal-chain-origin">{ORIGIN_LABELS[origin]}</span>}
      </button>
    </li>
  )
}
