// A run's records and its schedule grow in place, outside its store. What the seek bar needs of them is published in a
// store of its own, as often as the page's text is updated.

import { useStore } from 'zustand'
import { useShallow } from 'zustand/react/shallow'
import { createStore } from 'zustand/vanilla'
import { shallow } from 'zustand/vanilla/shallow'
import type { Episode } from '#analysis/episodes/episode.ts'
import type { ServerStatusChange } from '#core/simulation/history/records.ts'
import { memoizePerRun, type Run } from '#engine/client/run/run.ts'
import { getThrottledRunStores } from '#engine/client/run/throttled-stores.ts'
import type { PlaybackSchedule } from '#engine/client/schedule/schedule.ts'
import { listEpisodes } from '#services/actions/replay.ts'
import { useRun } from '../../components/hooks/run-context.ts'
import { listTermStarts } from './seek-bar-layout.ts'

interface SeekBarState {
  readonly episodes: readonly Episode[]
  readonly termStarts: readonly ServerStatusChange[]
  /** The schedule of Auto speed. Its times can change until the worker has simulated further, so do not cache them. */
  readonly schedule: PlaybackSchedule
  /** The playhead, in that schedule's viewing time. */
  readonly viewingMs: number
}

const getSeekBarStore = memoizePerRun((run) => {
  const store = createStore(() => readState(run))
  getThrottledRunStores(run).throttled.subscribe(() => store.setState((before) => readState(run, before)))
  return store
})

function readState(run: Run, before?: SeekBarState): SeekBarState {
  const { player, records } = run
  const termStarts = listTermStarts(records.statusChanges)
  return {
    episodes: listEpisodes(run, getThrottledRunStores(run).isCrowded()),
    termStarts: before && shallow(before.termStarts, termStarts) ? before.termStarts : termStarts,
    schedule: player.schedule,
    viewingMs: player.getViewingTime(),
  }
}

/** Selects a value from what the seek bar shows of the current run, and re-renders when it changes. */
export function useSeekBarState<T>(selector: (state: SeekBarState) => T): T {
  return useStore(getSeekBarStore(useRun()), selector)
}

/** Returns the viewing time of each item at Auto speed, in milliseconds. */
export function useViewingTimes<Item>(
  items: readonly Item[],
  findMs: (schedule: PlaybackSchedule, item: Item) => number,
): number[] {
  return useSeekBarState(useShallow(({ schedule }) => items.map((item) => findMs(schedule, item))))
}
