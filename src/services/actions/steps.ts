import { memoizePerRun, type Run } from '../../engine/client/run/run.ts'

/** Whether a seek or an edit has superseded a queued step. */
type IsCancelled = () => boolean

/** The tail of a run's queue of relative steps, and a count of absolute seeks. */
const getStepQueue = memoizePerRun(() => ({ last: Promise.resolve(), seekCount: 0 }))

export function cancelQueuedSteps(run: Run): void {
  getStepQueue(run).seekCount++
}

/**
 * Queues a relative move, so that rapid key presses add up even before their frames arrive. `step` receives
 * the event count at the target of the previous move.
 */
export function enqueueStep(
  run: Run,
  step: (events: number, isCancelled: IsCancelled) => unknown,
): Promise<void> {
  const queue = getStepQueue(run)
  const initialSeekCount = queue.seekCount
  const { scenario } = run.state.getState()
  const isCancelled = () => queue.seekCount !== initialSeekCount || run.state.getState().scenario !== scenario
  queue.last = queue.last.then(async () => {
    const events = isCancelled() ? null : await getTargetEventCount(run)
    if (events !== null && !isCancelled()) await step(events, isCancelled)
  })
  return queue.last
}

async function getTargetEventCount({ player, state }: Run): Promise<number | null> {
  if (player.seekTarget?.kind === 'events') return player.seekTarget.events
  await player.settled()
  return state.getState().frame?.events ?? null
}
