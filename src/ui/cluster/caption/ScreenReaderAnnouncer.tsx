import { useEffect, useState } from 'react'
import { describeFact } from '#content/narration/facts/describe-fact.ts'
import { formatEventSentenceAsText } from '#content/narration/sentence.ts'
import { joinSentences } from '#core/i18n/join.ts'
import type { Run } from '#engine/client/run/run.ts'
import { getThrottledRunStores } from '#engine/client/run/throttled-stores.ts'
import type { Stage } from '#engine/client/schedule/stages.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { useRun } from '../../hooks/run-context.ts'
import { SelectionAnnouncer } from './SelectionAnnouncer.tsx'
import { getCaptionStore } from './use-caption.ts'

/** Roughly the time that a screen reader needs for one sentence. Auto speed leaves more between its captions. */
const MIN_INTERVAL_MS = 1500

/**
 * ARIA live regions that announce the selection, each manual step and, during playback, each group of key events and what
 * they leave unsettled, once.
 */
export function ScreenReaderAnnouncer() {
  const run = useRun()
  const [text, setText] = useState('')
  useEffect(() => announceCaptions(run, setText), [run])
  useEffect(() => announceUnsettled(run, setText), [run])
  useEffect(() => announceEvents(run, setText), [run])
  useEffect(() => announceRests(run, setText), [run])
  return (
    <>
      <p className="visually-hidden" aria-live="polite" aria-atomic="true">
        {text}
      </p>
      <SelectionAnnouncer />
    </>
  )
}

/**
 * At higher speeds, it skips the captions that come while the last is being read. It never skips the first one after an
 * edit, which does not wait for its turn and answers what the user did. Returns a function that stops.
 */
function announceCaptions(run: Run, announce: (text: string) => void): () => void {
  const captions = getCaptionStore(run)
  let seen: {
    firstEvent: number | null
    stage?: Stage | undefined
    event?: number | undefined
    epoch?: number | undefined
  } = {
    firstEvent: null,
  }
  let spokenAt = -Infinity
  const update = () => {
    const { firstEvent, stage, record, text } = captions.getState()
    // The sentences are still loading.
    if (record !== null && text === null) return
    const { playing, stepping, frame } = run.state.getState()
    const followsEdit = frame?.epoch !== seen.epoch && record?.event !== seen.event
    if (firstEvent === seen.firstEvent && stage === seen.stage && !followsEdit) return
    seen = { firstEvent, stage, event: record?.event, epoch: frame?.epoch }
    const now = performance.now()
    if (
      !playing ||
      stepping !== null ||
      text === null ||
      text.isStatus ||
      (!followsEdit && now - spokenAt < MIN_INTERVAL_MS)
    )
      return
    spokenAt = now
    announce(joinSentences(...[text.headline, text.detail].filter(Boolean)))
  }
  update()
  return captions.subscribe(update)
}

/** Announces each caption about what is unsettled once, however often they take turns. Returns a function that stops. */
function announceUnsettled(run: Run, announce: (text: string) => void): () => void {
  const spoken = new Set<string>()
  return getCaptionStore(run).subscribe(({ text }) => {
    if (!text?.isStatus) spoken.clear()
    if (!text?.isStatus || text.isIdle || !run.state.getState().playing) return
    const sentences = joinSentences(text.headline, text.detail)
    if (!spoken.has(sentences)) announce(sentences)
    spoken.add(sentences)
  })
}

/** Announces the whole caption of a step once it has come to rest. Returns a function that stops. */
function announceRests(run: Run, announce: (text: string) => void): () => void {
  const captions = getCaptionStore(run)
  return getThrottledRunStores(run).live.subscribe(({ playing, stepping }) => {
    const { text } = captions.getState()
    if (!playing && stepping !== null && text !== null)
      announce(joinSentences(...[text.headline, text.detail].filter(Boolean)))
  })
}

/** Announces the single event that a seek arrives at while paused. Returns a function that stops. */
function announceEvents(run: Run, announce: (text: string) => void): () => void {
  const { throttled } = getThrottledRunStores(run)
  let spokenEvents = -1
  const update = () => {
    const { frame, playing, stepping } = throttled.getState()
    if (frame === null || frame.eventCount === spokenEvents) return
    spokenEvents = frame.eventCount
    const text = playing || stepping !== null ? '' : describeLastEvent(frame)
    if (text !== '') announce(text)
  }
  update()
  return throttled.subscribe(update)
}

function describeLastEvent({ lastEvent }: Frame): string {
  const sentences = (lastEvent?.facts ?? []).map(describeFact)
  const notable = sentences.filter(({ importance }) => importance === 'notable')
  return joinSentences(
    ...(notable.length > 0 ? notable : sentences.slice(0, 1)).map(formatEventSentenceAsText),
  )
}
