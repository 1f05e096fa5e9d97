import { memoizePerRun, type Run } from '../../engine/client/run/run.ts'

/** Tells a step that it came too late: the viewer has gone elsewhere since. */
type IsCancelled = () => boolean

/** The steps of a run that wait for their turn, and how often the viewer went elsewhere. */
const getStepQueue = memoizePerRun(() => ({ last: Promise.resolve(), leaps: 0 }))

/** The viewer goes to some moment, wherever they are: steps that still wait for their turn are void. */
export function cancelQueuedSteps(run: Run): void {
  getStepQueue(run).leaps++
}

/**
 * Makes a step from where the viewer has asked to be, which need not be on the screen yet: each waits for those before
 * it. `step` is given how many events are over there.
 */
export function enqueueStep(
  run: Run,
  step: (events: number, isCancelled: IsCancelled) => unknown,
): Promise<void> {
  const queue = getStepQueue(run)
  const initialSeekCount = queue.leaps
  const { scenario } = run.state.getState()
  const isCancelled = () => queue.leaps !== initialSeekCount || run.state.getState().scenario !== scenario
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
