import { formatNodeName, type LogIndex, type Micros, type ServerId } from '../../core/base/ids.ts'
import { PLAYBACK_SLOWDOWNS } from '../../core/scenario/scenario.ts'
import type { Run } from '../../engine/client/run/run.ts'
import type { Landmark } from '../../engine/protocol/protocol.ts'
import { showToast } from '../ui-state/page.ts'
import { cancelQueuedSteps, enqueueStep } from './steps.ts'

export function startPlayback(run: Run): void {
  if (run.state.getState().frame?.end === null || run.player.canPlayPastEnd())
    run.state.setState({ playing: true })
}

export function pausePlayback(run: Run): void {
  run.state.setState({ playing: false })
}

/** Unlike `play`, this ignores the current frame, so it also works while a scenario is loading. */
export function setPlaying(run: Run, playing: boolean): void {
  run.state.setState({ playing })
}

export function togglePlayback(run: Run): void {
  if (run.state.getState().playing) pausePlayback(run)
  else startPlayback(run)
}

export function setSlowdown(run: Run, slowdown: number): void {
  run.state.setState({ slowdown })
}

/** One step slower (+1) or faster (−1). */
export function stepPlaybackSpeed(run: Run, by: 1 | -1): void {
  const { slowdown } = run.state.getState()
  const at = PLAYBACK_SLOWDOWNS.findIndex((step) => step >= slowdown)
  const next = PLAYBACK_SLOWDOWNS[Math.max(0, Math.min(PLAYBACK_SLOWDOWNS.length - 1, at + by))]
  if (next !== undefined) setSlowdown(run, next)
}

/** Gives up the way to a far moment, and rests where the simulation has come to. */
export function cancelSeekAndPause(run: Run): void {
  run.player.cancelSeek()
  pausePlayback(run)
}

/** Shows the state at a time, in µs. */
export function seekToTime(run: Run, at: number): void {
  cancelQueuedSteps(run)
  showTime(run, at)
}

const showTime = (run: Run, at: number): void =>
  void run.player.seek({ kind: 'time', at: Math.max(0, Math.floor(at)) as Micros, skip: null })

/** Shows the state behind so many events. */
export function seekToEvent(run: Run, events: number): void {
  cancelQueuedSteps(run)
  pausePlayback(run)
  void run.player.seek({ kind: 'events', events: Math.max(0, events) })
}

/** One event on or back. */
export function stepByEvent(run: Run, by: 1 | -1): void {
  pausePlayback(run)
  void enqueueStep(
    run,
    (events) => void run.player.seek({ kind: 'events', events: Math.max(0, events + by) }),
  )
}

/** So many µs on, or back where negative. */
export function stepByTime(run: Run, by: number): void {
  void enqueueStep(run, async (_, isCancelled) => {
    await run.player.settled()
    if (!isCancelled()) showTime(run, run.player.now + by)
  })
}

const LANDMARK_NAMES: Readonly<Record<Landmark, string>> = {
  beat: 'event worth a stop',
  election: 'election',
  commit: 'commit',
  act: 'intervention',
}

/** To the next or previous election, commit, intervention, or event worth a stop; or to one of `others`, if it is nearer. */
export function seekToLandmark(
  run: Run,
  what: Landmark,
  direction: 1 | -1,
  others: readonly number[] = [],
): Promise<void> {
  pausePlayback(run)
  return enqueueStep(run, async (from, isCancelled) => {
    const response = await run.request({ kind: 'find', what, from, direction }).catch(() => null)
    if (response === undefined || response === null || isCancelled()) return
    const { searchedTo } = response
    const ahead = others.filter((other) => (other - from) * direction > 0)
    const found = response.events === null ? ahead : [response.events, ...ahead]
    const events = found.length === 0 ? null : direction * Math.min(...found.map((one) => one * direction))
    if (events !== null) void run.player.seek({ kind: 'events', events })
    else if (direction === -1) showToast(`There is no earlier ${LANDMARK_NAMES[what]}.`)
    else showToast(`No further ${LANDMARK_NAMES[what]} up to ${(searchedTo / 1000).toFixed(0)} ms.`)
  })
}

/** To the moment at which a server got what it now has at an index of its log. */
export function seekToEntryOrigin(run: Run, server: ServerId, index: LogIndex, what: string): Promise<void> {
  pausePlayback(run)
  return enqueueStep(run, async (events, isCancelled) => {
    const response = await run.request({ kind: 'origin', events, server, index })
    if (response === null || isCancelled()) return
    void run.player.seek({ kind: 'events', events: response.event + 1 })
    if (response.event < 0) showToast(`${formatNodeName(server)} had ${what} on its disk from the start.`)
  })
}

export function seekToStart(run: Run): void {
  seekToEvent(run, 0)
}

/** As far as the history is known. */
export function seekToEnd(run: Run, knownTo: number): void {
  pausePlayback(run)
  seekToTime(run, knownTo)
}
