// Reads the caption below the ring to users of screen readers. Four subscriptions choose what is announced: one each
// for playback, the cluster's status, seeking, and stepping. Each `announce…` function starts one of them, and returns
// a function that ends it.

import { useEffect, useState } from 'react'
import { describeFact } from '#content/narration/facts/describe-fact.ts'
import { formatEventSentenceAsText } from '#content/narration/sentence.ts'
import { joinSentences } from '#core/i18n/join.ts'
import type { Stage } from '#core/scenario/stages.ts'
import type { Run } from '#engine/client/run/run.ts'
import { getThrottledRunStores } from '#engine/client/run/throttled-stores.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import type { CaptionText } from '#narrator/caption-text.ts'
import { useRun } from '../components/hooks/run-context.ts'
import { SelectionAnnouncer } from './SelectionAnnouncer.tsx'
import { getCaptionStore } from './use-caption.ts'

/**
 * Roughly the time that a screen reader needs for one sentence. At the default playback speed, captions are
 * further apart than this.
 */
const MIN_INTERVAL_MS = 1500

/** Renders the ARIA live regions for the run's events and for the selection. */
export function ScreenReaderAnnouncer() {
  const run = useRun()
  const [text, setText] = useState('')
  useEffect(() => announceDuringPlayback(run, setText), [run])
  useEffect(() => announceClusterStatus(run, setText), [run])
  useEffect(() => announceAfterSeeking(run, setText), [run])
  useEffect(() => announceAfterStepping(run, setText), [run])
  return (
    <>
      <p className="visually-hidden" aria-live="polite" aria-atomic="true">
        {text}
      </p>
      <SelectionAnnouncer />
    </>
  )
}

/** What distinguishes one caption from the next. */
interface CaptionIdentity {
  /** The index of the first of the events that share the caption. */
  readonly firstEvent: number | null
  /** Each stage of an event has its own caption. */
  readonly stage?: Stage | undefined
  /** The index of the event in the headline. */
  readonly event?: number | undefined
  /** The revision of the scenario. */
  readonly epoch?: number | undefined
}

/**
 * Announces each caption about an event once. At higher speeds, it skips the captions that come while the
 * last is being read. It never skips the first caption after an edit, which describes what the user did.
 */
function announceDuringPlayback(run: Run, announce: (text: string) => void): () => void {
  const captions = getCaptionStore(run)
  let seen: CaptionIdentity = { firstEvent: null }
  let spokenAt = -Infinity
  const update = () => {
    const { firstEvent, stage, record, text } = captions.getState()
    // A caption has no text until the code that writes captions is downloaded.
    const isTextLoading = record !== null && text === null
    if (isTextLoading) return
    const { playing, stepping, frame } = run.state.getState()
    const wasScenarioEdited = frame?.epoch !== seen.epoch
    const hasNewHeadlineEvent = record?.event !== seen.event
    const isNewCaptionAfterEdit = wasScenarioEdited && hasNewHeadlineEvent
    if (firstEvent === seen.firstEvent && stage === seen.stage && !isNewCaptionAfterEdit) return
    seen = { firstEvent, stage, event: record?.event, epoch: frame?.epoch }

    // Seeking, stepping and the status have their own subscriptions.
    if (!playing || stepping !== null || text === null || text.isStatus) return
    const now = performance.now()
    const isStillSpeaking = now - spokenAt < MIN_INTERVAL_MS
    if (isStillSpeaking && !isNewCaptionAfterEdit) return
    spokenAt = now
    announce(formatCaption(text))
  }
  update()
  return captions.subscribe(update)
}

/**
 * When nothing new happens, captions about the cluster's problems take turns. Announces each of them once,
 * however often it comes around. The caption of an idle, healthy cluster is not announced.
 */
function announceClusterStatus(run: Run, announce: (text: string) => void): () => void {
  const spoken = new Set<string>()
  return getCaptionStore(run).subscribe(({ text }) => {
    if (!text?.isStatus) spoken.clear()
    if (!text?.isStatus || text.isIdle || !run.state.getState().playing) return
    const sentences = joinSentences(text.headline, text.detail)
    if (!spoken.has(sentences)) announce(sentences)
    spoken.add(sentences)
  })
}

/** Announces the caption at which playback stops after the user presses ‹ or ›. */
function announceAfterStepping(run: Run, announce: (text: string) => void): () => void {
  const captions = getCaptionStore(run)
  return getThrottledRunStores(run).live.subscribe(({ playing, stepping }) => {
    const { text } = captions.getState()
    if (!playing && stepping !== null && text !== null) announce(formatCaption(text))
  })
}

const formatCaption = ({ headline, detail }: CaptionText): string =>
  joinSentences(...[headline, detail].filter(Boolean))

/** Announces the single event that a seek arrives at while paused. */
function announceAfterSeeking(run: Run, announce: (text: string) => void): () => void {
  const { throttled } = getThrottledRunStores(run)
  let seenEventCount: number | null = null
  const update = () => {
    const { frame, playing, stepping } = throttled.getState()
    if (frame === null || frame.eventCount === seenEventCount) return
    seenEventCount = frame.eventCount
    const text = playing || stepping !== null ? '' : describeLastEvent(frame)
    if (text !== '') announce(text)
  }
  update()
  return throttled.subscribe(update)
}

/** Describes the notable things that happened in the last event, or else the first thing. May be empty. */
function describeLastEvent({ lastEvent }: Frame): string {
  const sentences = (lastEvent?.facts ?? []).map(describeFact)
  const notable = sentences.filter(({ importance }) => importance === 'notable')
  return joinSentences(
    ...(notable.length > 0 ? notable : sentences.slice(0, 1)).map(formatEventSentenceAsText),
  )
}
