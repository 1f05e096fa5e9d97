import { useShallow } from 'zustand/react/shallow'
import type { PlaybackSchedule } from '#engine/client/schedule/schedule.ts'
import { useRun, useThrottledRunState } from '../../hooks/run-context.ts'

/**
 * Returns the viewing time of each item at Auto speed, in milliseconds. An event's viewing time changes until its look
 * ahead has arrived, so it must not be memoized with the event.
 */
export function useViewingTimes<Item>(
  items: readonly Item[],
  findMs: (schedule: PlaybackSchedule, item: Item) => number,
): number[] {
  const { player } = useRun()
  return useThrottledRunState(
    useShallow(() => {
      const { schedule } = player
      return items.map((item) => findMs(schedule, item))
    }),
  )
}
