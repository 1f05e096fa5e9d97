import { useStore } from 'zustand'
import { shallow } from 'zustand/shallow'
import { memoizePerRun } from '#engine/client/run/run.ts'
import { createErrorIsolatingStore } from '#engine/client/run/safe-store.ts'
import { getThrottledRunStores, onThrottledTick } from '#engine/client/run/throttled-stores.ts'
import type { Stage } from '#engine/client/schedule/stages.ts'
import { isScriptedTimeout } from '#services/lesson-player/current-step.ts'
import { getLessonStore } from '#services/lesson-player/lesson-state.ts'
import { notifyChunkLoadError } from '#services/ui-state/ui-store.ts'
import { useRun } from '../../hooks/run-context.ts'
import { type CaptionSubject, findCaptionSubject } from './caption-subject.ts'
import type { CaptionText } from './caption-text.ts'

/** What the caption below the cluster diagram describes, and its text. All are `null` before the first key event. */
interface Caption {
  readonly record: CaptionSubject['record'] | null
  /** Stays the same while similar events share the caption. */
  readonly firstEvent: number | null
  /** Tells the captions of one event apart. */
  readonly stage?: Stage | undefined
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

/** Returns the current run's caption. It depends only on the position. */
export const useCaption = (): Caption => useStore(getCaptionStore(useRun()))

/** Returns the store that holds a run's current caption, creating it on first use. */
export const getCaptionStore = memoizePerRun((run) => {
  const caption = createErrorIsolatingStore(LOADING_CAPTION)

  const update = (): void => {
    const moment = run.player.getMoment()
    // After an edit, the caption stands still with the picture until the new frame arrives.
    if (moment === null || !run.isCurrentFrame(moment.frame)) return
    if (run.records.lacksFactsUpTo(moment.frame.eventCount)) {
      if (!caption.getState().isLoading) caption.setState(LOADING_CAPTION)
      return
    }
    const { playing, stepping } = run.state.getState()
    const subject = findCaptionSubject(moment, {
      schedule: run.player.currentSchedule,
      isPaused: !playing,
      stepping,
    })
    const { record = null, firstEvent = null, stage } = subject ?? {}
    const isScripted = [record ?? [], subject?.neighbors ?? []]
      .flat()
      .some((one) => 'fact' in one && isScriptedTimeout(getLessonStore(run).getState(), one))
    const source = { isTrace: run.isRecorded, hasProgram: run.hasProgram, isScripted }
    const text = subject && (sentences?.buildCaptionText(subject, moment, source) ?? null)
    const before = caption.getState()
    const isSame = record === before.record && firstEvent === before.firstEvent && shallow(text, before.text)
    if (!isSame || before.isLoading) caption.setState({ record, firstEvent, stage, text, isLoading: false })
  }
  if (sentences === undefined) void loadCaptionSentences().then(update)
  onThrottledTick(run, update)
  // A step or a seek gets its caption together with its frame.
  getThrottledRunStores(run).live.subscribe(({ playing }) => playing || update())
  return caption
})
