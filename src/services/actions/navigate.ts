import { formatNodeName, type LogIndex, type Micros, type ServerId } from '../../core/base/ids.ts'
import { PLAYBACK_SLOWDOWNS } from '../../core/scenario/scenario.ts'
import type { Run } from '../../engine/client/run/run.ts'
import type { Landmark } from '../../engine/protocol/protocol.ts'
import { say } from '../ui-state/page.ts'
import { inTurn, leap } from './steps.ts'

export function play(run: Run): void {
  if (run.state.getState().frame?.end === null || run.player.outlasts()) run.state.setState({ playing: true })
}

export function pause(run: Run): void {
  run.state.setState({ playing: false })
}

/** Unlike `play`, this ignores the current frame, so it also works while a scenario is loading. */
export function setPlaying(run: Run, playing: boolean): void {
  run.state.setState({ playing })
}

export function togglePlay(run: Run): void {
  if (run.state.getState().playing) pause(run)
  else play(run)
}

export function setSlowdown(run: Run, slowdown: number): void {
  run.state.setState({ slowdown })
}

/** One step slower (+1) or faster (−1). */
export function changeSpeed(run: Run, by: 1 | -1): void {
  const { slowdown } = run.state.getState()
  const at = PLAYBACK_SLOWDOWNS.findIndex((step) => step >= slowdown)
  const next = PLAYBACK_SLOWDOWNS[Math.max(0, Math.min(PLAYBACK_SLOWDOWNS.length - 1, at + by))]
  if (next !== undefined) setSlowdown(run, next)
}

/** Gives up the way to a far moment, and rests where the simulation has come to. */
export function stopSimulating(run: Run): void {
  run.player.stay()
  pause(run)
}

/** Shows the state at a time, in µs. */
export function goToTime(run: Run, at: number): void {
  leap(run)
  showTime(run, at)
}

const showTime = (run: Run, at: number): void =>
  void run.player.show({ kind: 'time', at: Math.max(0, Math.floor(at)) as Micros, skip: null })

/** Shows the state behind so many events. */
export function goToEvents(run: Run, events: number): void {
  leap(run)
  pause(run)
  void run.player.show({ kind: 'events', events: Math.max(0, events) })
}

/** One event on or back. */
export function stepEvent(run: Run, by: 1 | -1): void {
  pause(run)
  void inTurn(run, (events) => void run.player.show({ kind: 'events', events: Math.max(0, events + by) }))
}

/** So many µs on, or back where negative. */
export function stepTime(run: Run, by: number): void {
  void inTurn(run, async (_, isVoid) => {
    await run.player.settled()
    if (!isVoid()) showTime(run, run.player.now + by)
  })
}

const NAMES: Readonly<Record<Landmark, string>> = {
  beat: 'event worth a stop',
  election: 'election',
  commit: 'commit',
  act: 'intervention',
}

/** To the next or previous election, commit, intervention, or event worth a stop; or to one of `others`, if it is nearer. */
export function jump(
  run: Run,
  what: Landmark,
  direction: 1 | -1,
  others: readonly number[] = [],
): Promise<void> {
  pause(run)
  return inTurn(run, async (from, isVoid) => {
    const answer = await run.ask({ kind: 'find', what, from, direction }).catch(() => null)
    if (answer === undefined || answer === null || isVoid()) return
    const { searchedTo } = answer
    const ahead = others.filter((other) => (other - from) * direction > 0)
    const found = answer.events === null ? ahead : [answer.events, ...ahead]
    const events = found.length === 0 ? null : direction * Math.min(...found.map((one) => one * direction))
    if (events !== null) void run.player.show({ kind: 'events', events })
    else if (direction === -1) say(`There is no earlier ${NAMES[what]}.`)
    else say(`No further ${NAMES[what]} up to ${(searchedTo / 1000).toFixed(0)} ms.`)
  })
}

/** To the moment at which a server got what it now has at an index of its log. */
export function goToOrigin(run: Run, server: ServerId, index: LogIndex, what: string): Promise<void> {
  pause(run)
  return inTurn(run, async (events, isVoid) => {
    const answer = await run.ask({ kind: 'origin', events, server, index })
    if (answer === null || isVoid()) return
    void run.player.show({ kind: 'events', events: answer.event + 1 })
    if (answer.event < 0) say(`${formatNodeName(server)} had ${what} on its disk from the start.`)
  })
}

export function goToStart(run: Run): void {
  goToEvents(run, 0)
}

/** As far as the history is known. */
export function goToEnd(run: Run, knownTo: number): void {
  pause(run)
  goToTime(run, knownTo)
}
