import { createStore } from 'zustand/vanilla'
import type { StoredPosition } from '#core/simulation/history/position.ts'
import { memoizePerRun, type Run } from '#engine/client/run/run.ts'
import type { CauseTopic } from '#engine/protocol/protocol.ts'
import { pausePlayback } from './playback.ts'

/** The open list of causes behind "Why?". */
export interface OpenCauseList {
  /** The index of the event to explain, or `null` until the view has chosen the one in its caption. */
  readonly event: number | null
  readonly topic: CauseTopic
  /** Where the playhead was when the list opened. */
  readonly position: StoredPosition
}

/** Returns the store that holds a run's open list of causes. Playing or editing the run closes the list. */
export const getCauseListStore = memoizePerRun((run) => {
  const store = createStore<{ readonly list: OpenCauseList | null }>(() => ({ list: null }))
  run.state.subscribe(({ playing, frame }, before) => {
    if (store.getState().list !== null && (playing || frame?.epoch !== before.frame?.epoch))
      store.setState({ list: null })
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
 * @param event The index of the event to explain. Defaults to the one in the caption after pausing.
 */
export function openCauseList(run: Run, event: number | null, topic: CauseTopic = 'event'): void {
  pausePlayback(run)
  const { frame } = run.state.getState()
  if (frame === null) return
  const position = run.player.currentPosition(frame)
  getCauseListStore(run).setState({ list: { event, topic, position } })
}
