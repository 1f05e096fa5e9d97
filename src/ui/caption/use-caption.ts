// Keeps the caption below the ring up to date with playback, in one store per run. The code for the wording is
// downloaded separately.

import { dequal } from 'dequal'
import { useStore } from 'zustand'
import { currentLeader } from '#analysis/queries/cluster.ts'
import type { ServerId } from '#core/base/ids.ts'
import type { Stage } from '#core/scenario/stages.ts'
import { memoizePerRun, type Run } from '#engine/client/run/run.ts'
import { createErrorIsolatingStore } from '#engine/client/run/safe-store.ts'
import { hasInterventionsAhead } from '#engine/client/run/state.ts'
import { getThrottledRunStores, onThrottledTick } from '#engine/client/run/throttled-stores.ts'
import type { CaptionText, RunSource } from '#narrator/caption-text.ts'
import { type CaptionSubject, findCaptionSubject } from '#narrator/subject/caption-subject.ts'
import { findPlanRest } from '#services/actions/plan-state.ts'
import { isScriptedTimeout } from '#services/lesson-player/current-step.ts'
import { getLessonStore } from '#services/lesson-player/lesson-state.ts'
import { notifyChunkLoadError } from '#services/ui-state/ui-store.ts'
import { useRun } from '../components/hooks/run-context.ts'

/** What the caption describes, and its text. Both are `null` until something worth a caption happens. */
interface Caption {
  /** What the caption's headline describes. */
  readonly record: CaptionSubject['record'] | null
  /** The index of the first of the events that share the caption. */
  readonly firstEvent: number | null
  /** The stage that is being shown, if the event has stages. */
  readonly stage?: Stage | undefined
  /** Who leads while there is nothing to describe. It is of the same moment, so a victory cannot show here first. */
  readonly openingLeader?: ServerId | undefined
  /** Also `null` until `loadCaptionSentences` has finished. */
  readonly text: CaptionText | null
  /** Whether the facts up to the displayed position are still arriving. Until then, there is no caption. */
  readonly isLoading: boolean
}

const LOADING_CAPTION: Caption = { record: null, firstEvent: null, text: null, isLoading: true }

/** The module that words captions, once it has been downloaded. */
let wordingModule: typeof import('#narrator/caption-text.ts') | undefined

/**
 * Downloads the sentences that describe events, which are too many for the main script. Creating the first
 * caption store calls this function, but a page can call it earlier. A failure is shown in a toast.
 */
export async function loadCaptionSentences(): Promise<void> {
  wordingModule ??= await import('#narrator/caption-text.ts').catch(() => void notifyChunkLoadError())
}

/** Returns the current run's caption, and renders the component again when it changes. */
export const useCaption = (): Caption => useStore(getCaptionStore(useRun()))

/** Returns the store that holds a run's current caption, creating it on first use. */
export const getCaptionStore = memoizePerRun((run) => {
  const caption = createErrorIsolatingStore(LOADING_CAPTION)
  const update = (): void => {
    const moment = run.player.getMoment()
    if (moment === null) return
    if (run.isCurrentFrame(moment.frame) && run.records.lacksFactsUpTo(moment.frame.eventCount)) {
      if (!caption.getState().isLoading) caption.setState(LOADING_CAPTION)
      return
    }
    const subject = findCaptionSubject(moment)
    const { record = null, firstEvent = null, stage } = subject ?? {}
    const told =
      subject && wordingModule
        ? wordingModule.buildCaptionText(subject, moment, getRunSource(run, subject))
        : null
    const rest = findPlanRest(run)
    const text = told && rest ? { ...rest, event: told.event, rule: told.rule, isPlanRest: true } : told
    const before = caption.getState()
    const openingLeader = subject === null ? currentLeader(moment.frame.servers)?.id : undefined
    const isSame = record === before.record && firstEvent === before.firstEvent && dequal(text, before.text)
    if (!isSame || before.isLoading || openingLeader !== before.openingLeader)
      caption.setState({ record, firstEvent, stage, openingLeader, text, isLoading: false })
  }
  if (wordingModule === undefined) void loadCaptionSentences().then(update)
  onThrottledTick(run, update)
  // While paused, update without waiting for the next tick, so that the caption changes with the picture.
  getThrottledRunStores(run).live.subscribe(({ playing }) => {
    if (!playing) update()
  })
  return caption
})

/** Returns what limits the caption about a subject in this run. */
export function getRunSource(run: Run, { record, neighbors }: CaptionSubject): RunSource {
  const lesson = getLessonStore(run).getState()
  const state = run.state.getState()
  return {
    capabilities: run.capabilities,
    isScripted: [record, ...neighbors].some((item) => 'fact' in item && isScriptedTimeout(lesson, item)),
    omitsAdvice: hasInterventionsAhead(state),
    suggestsDrag: state.isEdited && !state.hasDraggedNetwork,
  }
}
