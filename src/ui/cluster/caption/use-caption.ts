import { useStore } from 'zustand'
import { shallow } from 'zustand/shallow'
import type { FactRecord } from '#core/simulation/history/records.ts'
import { memoizePerRun } from '#engine/client/run/run.ts'
import { createErrorIsolatingStore } from '#engine/client/run/safe-store.ts'
import { getThrottledRunStores, onThrottledTick } from '#engine/client/run/throttled-stores.ts'
import { notifyChunkLoadError } from '#services/ui-state/ui-store.ts'
import { useRun } from '../../hooks/run-context.ts'
import { type CaptionSubject, findCaptionSubject } from './caption-subject.ts'
import type { CaptionText } from './caption-text.ts'

/** A fixed speed does not wait for key events, so there a caption stays for at least this much real time. */
const MIN_FIXED_SPEED_DISPLAY_MS = 700

/** What the caption below the cluster diagram describes, and its text. All are `null` before the first key event. */
interface Caption {
  readonly record: FactRecord | null
  /** Stays the same while similar events share the caption. */
  readonly firstEvent: number | null
  /** Also `null` until `loadCaptionSentences` has finished. */
  readonly text: CaptionText | null
  /** Whether the facts up to the displayed position are still arriving. Until then, there is no caption. */
  readonly isLoading: boolean
}

const LOADING_CAPTION: Caption = { record: null, firstEvent: null, text: null, isLoading: true }

let sentences: typeof import('./caption-text.ts') | undefined

/**
 * Downloads the sentences that describe events, which are too many for the main script. The first caption calls it,
 * but a page can do so earlier. A failure is shown in a toast.
 */
export async function loadCaptionSentences(): Promise<void> {
  sentences ??= await import('./caption-text.ts').catch(() => void notifyChunkLoadError())
}

/** Returns the current run's caption. Except at a fixed speed, it depends only on the position. */
export const useCaption = (): Caption => useStore(getCaptionStore(useRun()))

/** Returns the store that holds a run's current caption, creating it on first use. */
export const getCaptionStore = memoizePerRun((run) => {
  const caption = createErrorIsolatingStore(LOADING_CAPTION)
  let shown: { subject: CaptionSubject | null; epoch: number; since: number } = {
    subject: null,
    epoch: -1,
    since: 0,
  }

  const update = (): void => {
    const moment = run.player.getMoment()
    // After an edit, the caption stands still with the picture until the new frame arrives.
    if (moment === null || !run.isCurrentFrame(moment.frame)) return
    if (run.records.lacksFactsUpTo(moment.frame.events)) {
      if (!caption.getState().isLoading) caption.setState(LOADING_CAPTION)
      return
    }
    const { playing, slowdown } = run.state.getState()
    const { epoch, events } = moment.frame
    const next = findCaptionSubject(moment, {
      schedule: run.player.schedule,
      isPaused: !playing,
      isFixedSpeed: slowdown !== 'auto',
    })
    const isNew = next?.firstEvent !== shown.subject?.firstEvent
    const isBehind = shown.epoch === epoch && (shown.subject?.record.event ?? Infinity) < events
    const mustStay =
      playing &&
      slowdown !== 'auto' &&
      isBehind &&
      performance.now() - shown.since < MIN_FIXED_SPEED_DISPLAY_MS
    if (!(isNew && mustStay)) shown = { subject: next, epoch, since: isNew ? performance.now() : shown.since }
    const { subject } = shown
    const { record = null, firstEvent = null } = subject ?? {}
    const text =
      subject && (sentences?.buildCaptionText(subject, moment, { isTrace: run.isRecorded }) ?? null)
    const before = caption.getState()
    const isSame = record === before.record && firstEvent === before.firstEvent && shallow(text, before.text)
    if (!isSame || before.isLoading) caption.setState({ record, firstEvent, text, isLoading: false })
  }
  if (sentences === undefined) void loadCaptionSentences().then(update)
  onThrottledTick(run, update)
  // A step or a seek gets its caption together with its frame.
  getThrottledRunStores(run).live.subscribe(({ playing }) => playing || update())
  return caption
})
