// Reads the caption below the ring to users of screen readers. Three subscriptions choose what is announced: one each
// for playback, the cluster's status, and pauses. Each `announce…` function starts one of them, and returns
// a function that ends it.

import { useEffect, useState } from 'react'
import { joinSentences } from '#core/i18n/join.ts'
import type { Stage } from '#core/scenario/stages.ts'
import type { Run } from '#engine/client/run/run.ts'
import { getThrottledRunStores } from '#engine/client/run/throttled-stores.ts'
import type { CaptionText } from '#narrator/caption-text.ts'
import { getLessonStore, isAtStep } from '#services/lesson-player/lesson-state.ts'
import { useRun } from '../components/hooks/run-context.ts'
import { SelectionAnnouncer } from './SelectionAnnouncer.tsx'
import { getCaptionStore } from './use-caption.ts'
import { listWaysOn } from './WaysOn.tsx'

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
  useEffect(() => announceWhilePaused(run, setText), [run])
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

    // A step is announced once it rests. Pauses and the status have their own subscriptions.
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

/**
 * Announces the caption at which playback rests after a pause, a seek or a step. At a lesson's step, the step's text
 * takes the caption's place, and announces itself.
 */
function announceWhilePaused(run: Run, announce: (text: string) => void): () => void {
  const captions = getCaptionStore(run)
  const { throttled } = getThrottledRunStores(run)
  const update = () => {
    const { text } = captions.getState()
    if (run.state.getState().playing || text === null) return
    const lesson = getLessonStore(run).getState()
    const showsStep = lesson.isSeeking || lesson.isPlayingToStep || isAtStep(run, lesson)
    const waysOn = text.isPlanRest ? listWaysOn(run).map(([sentence]) => sentence) : []
    if (!showsStep) announce(joinSentences(formatCaption(text), ...waysOn))
  }
  const unsubscribes = [captions.subscribe(update), throttled.subscribe(update)]
  return () => {
    for (const unsubscribe of unsubscribes) unsubscribe()
  }
}

const formatCaption = ({ headline, detail }: CaptionText): string =>
  joinSentences(...[headline, detail].filter(Boolean))
