// Opens and closes the list behind the "Why?" button, which shows the earlier events that caused an event.

import { createStore } from 'zustand/vanilla'
import type { StoredPosition } from '#core/simulation/history/position.ts'
import { memoizePerRun, type Run } from '#engine/client/run/run.ts'
import type { CauseTopic } from '#engine/protocol/protocol.ts'
import { pausePlayback } from './playback.ts'

/** What an open list of causes explains. */
export interface OpenCauseList {
  /** The index of the event to explain, or `null` until the view has filled in the event that the caption describes. */
  readonly event: number | null
  /** Whether to explain the event itself, a safety violation in it, or why a quorum is missing. */
  readonly topic: CauseTopic
  /** Where the playhead was when the list opened. */
  readonly position: StoredPosition
}

/** Returns the store that holds a run's open list of causes. Playing or editing the run closes the list. */
export const getCauseListStore = memoizePerRun((run) => {
  const store = createStore<{ readonly list: OpenCauseList | null }>(() => ({ list: null }))
  run.state.subscribe(({ playing, frame }, before) => {
    const wasEdited = frame?.epoch !== before.frame?.epoch
    if (store.getState().list !== null && (playing || wasEdited)) store.setState({ list: null })
  })
  return store
})

/** Closes the list of causes if it is open, and otherwise acts like `openCauseList`. */
export function toggleCauseList(run: Run, event: number | null = null, topic?: CauseTopic): void {
  const store = getCauseListStore(run)
  if (store.getState().list === null) openCauseList(run, event, topic)
  else store.setState({ list: null })
}

/**
 * Pauses and opens the list of causes.
 * @param event The index of the event to explain. `null` means the event that the caption describes.
 */
export function openCauseList(run: Run, event: number | null, topic: CauseTopic = 'event'): void {
  pausePlayback(run)
  const { frame } = run.state.getState()
  if (frame === null) return
  const position = run.player.currentPosition(frame)
  getCauseListStore(run).setState({ list: { event, topic, position } })
}
