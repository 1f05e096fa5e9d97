import { useStore } from 'zustand'
import { shallow } from 'zustand/shallow'
import { mustBeNarrated, shouldInterruptNarration } from '#content/narration/fact-highlights.ts'
import type { FactRecord } from '#core/simulation/records.ts'
import { memoizePerRun } from '#engine/client/run/run.ts'
import { createErrorIsolatingStore } from '#engine/client/run/safe-store.ts'
import { getThrottledRunStores } from '#engine/client/run/throttled-stores.ts'
import { useRun } from '../../hooks/run-context.ts'
import { buildEventCaptionText, type CaptionText, findCaptionFact } from './describe-caption.ts'

/**
 * Minimum wall-clock time that a caption stays up during playback. Elections, erased entries and broken rules
 * replace a less important one sooner.
 */
const MIN_DISPLAY_MS = 700

/**
 * What the caption below the cluster diagram describes, and its text. Both are `null` before the first
 * notable event.
 */
interface Caption {
  readonly record: FactRecord | null
  readonly text: CaptionText | null
}

/** Returns the current run's caption, throttled during playback so that it stays readable. */
export const useCaption = (): Caption => useStore(getCaptionStore(useRun()))

/** Returns the store that holds a run's current caption, creating it on first use. */
export const getCaptionStore = memoizePerRun((run) => {
  const { live } = getThrottledRunStores(run)
  const caption = createErrorIsolatingStore<Caption>({ record: null, text: null })
  let [epoch, events, shownAt] = [-1, 0, 0]
  let timer: ReturnType<typeof setTimeout> | undefined

  const show = (record: FactRecord | null): void => {
    const { frame } = live.getState()
    const text = record && frame && buildEventCaptionText(record, frame)
    const shown = caption.getState()
    if (record !== shown.record || !shallow(text, shown.text)) caption.setState({ record, text })
  }

  const update = (): void => {
    clearTimeout(timer)
    const { frame, playing } = live.getState()
    const isContinuous = playing && frame !== null && frame.epoch === epoch && frame.events >= events
    const record = frame && findCaptionFact(run.records, frame.events, isContinuous ? events : frame.events)
    epoch = frame?.epoch ?? -1
    events = frame?.events ?? 0
    const before = caption.getState().record
    if (record === before) return show(before)
    const remainingMs = shownAt + MIN_DISPLAY_MS - performance.now()
    if (
      isContinuous &&
      remainingMs > 0 &&
      before !== null &&
      record !== null &&
      !shouldInterruptNarration(record.fact, before.fact)
    ) {
      // The next search starts at this event again, so that later facts do not hide it.
      if (mustBeNarrated(record.fact)) events = record.event
      timer = setTimeout(update, Math.ceil(remainingMs))
      return show(before)
    }
    shownAt = performance.now()
    show(record)
  }
  update()
  live.subscribe(update)
  return caption
})
