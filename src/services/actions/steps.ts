import { perRun, type Run } from '../../engine/client/run/run.ts'

/** Tells a step that it came too late: the viewer has gone elsewhere since. */
type IsVoid = () => boolean

/** The steps of a run that wait for their turn, and how often the viewer went elsewhere. */
const queueOf = perRun(() => ({ last: Promise.resolve(), leaps: 0 }))

/** The viewer goes to some moment, wherever they are: steps that still wait for their turn are void. */
export function leap(run: Run): void {
  queueOf(run).leaps++
}

/**
 * Makes a step from where the viewer has asked to be, which need not be on the screen yet: each waits for those before
 * it. `step` is given how many events are over there.
 */
export function inTurn(run: Run, step: (events: number, isVoid: IsVoid) => unknown): Promise<void> {
  const queue = queueOf(run)
  const leapsThen = queue.leaps
  const { scenario } = run.state.getState()
  const isVoid = () => queue.leaps !== leapsThen || run.state.getState().scenario !== scenario
  queue.last = queue.last.then(async () => {
    const events = isVoid() ? null : await eventsThere(run)
    if (events !== null && !isVoid()) await step(events, isVoid)
  })
  return queue.last
}

async function eventsThere({ player, state }: Run): Promise<number | null> {
  if (player.goal?.kind === 'events') return player.goal.events
  await player.settled()
  return state.getState().frame?.events ?? null
}
