import { createStore } from 'zustand/vanilla'
import { perRun, type Run } from './run.ts'
import type { RunState } from './state.ts'

/** How far apart frames come to the panels of words while time runs: people do not read faster. */
const CALM_MS = 100
/** As far apart they come when there is more to tell than anybody reads: not so far that the clock runs away from them. */
const CROWDED_MS = 500
/** How far apart they come on the way to a far moment. Each replaces all cells and lines, and the browser frees them late. */
const ON_WAY_MS = 2000
/** How far apart they come to what is looked at beside the stage. */
const BRISK_MS = 50
/** So many new facts in a second of real time are more than anybody reads. */
const CROWDED = 8
/** Among more messages than this, the eye cannot tell which one has changed a server. */
const SWARM = 100
/** Nor can it with more new facts than this in a second: two in each frame of the screen. */
const BLUR = 120
/** Two frames of the screen: one part of the page is rendered and then painted before the next follows. */
const APART_MS = 34
/** No part gives way to others for longer. Two runs side by side have more parts than there are such turns. */
const YIELDS_MS = 2 * APART_MS

/** When a frame was last followed, by whichever part of the page. */
let lastTurnAt = -APART_MS

/** Whether a part of the page has just followed, and is yet to be painted. What can wait a frame does so. */
export const isFrameTaken = (): boolean => performance.now() - lastTurnAt < APART_MS / 2

/** A run's state, but with new frames only now and then; everything else comes at once. */
class Follower {
  readonly store
  private readonly state: Run['state']
  private readonly every: () => number
  private readonly onTurn: (elapsed: number) => void
  private lastAt = -ON_WAY_MS
  private behindSince = 0
  private waiting: ReturnType<typeof setTimeout> | null = null

  /** `every` tells how far apart frames are followed, in ms; `onTurn` is told how far apart they were. */
  constructor(state: Run['state'], every: () => number, onTurn: (elapsed: number) => void = () => undefined) {
    this.state = state
    // React may take over a part of the first picture only now, and that was drawn before.
    this.store = createStore<RunState>()(() => state.getInitialState())
    this.store.setState(state.getState(), true)
    this.every = every
    this.onTurn = onTurn
    state.subscribe((now, before) => {
      const hasArrived = isOnWay(before) && !isOnWay(now)
      if (every() === 0 || hasArrived || !differsOnlyInFrame(now, before)) return this.follow()
      if (this.waiting !== null) return
      this.behindSince = performance.now()
      this.waiting = this.await()
    })
  }

  private await(): ReturnType<typeof setTimeout> | null {
    const now = performance.now()
    const due = Math.max(this.lastAt + this.every(), this.behindSince)
    const apart = this.state.getState().playing ? lastTurnAt + APART_MS : 0
    const wait = Math.max(due, Math.min(apart, due + YIELDS_MS)) - now
    // A timer drops fractions: it would come too early, again and again.
    if (wait > 0) return setTimeout(this.takeTurn, Math.ceil(wait))
    this.turn(now)
    return null
  }

  /** Another caller may have been first. */
  private readonly takeTurn = (): void => {
    // First of all: if this turn fails, there will be a next.
    this.waiting = null
    this.waiting = this.await()
  }

  private turn(now: number): void {
    this.onTurn(now - this.lastAt)
    this.lastAt = now
    lastTurnAt = now
    this.follow()
  }

  private follow(): void {
    if (this.waiting !== null) clearTimeout(this.waiting)
    this.waiting = null
    this.store.setState(this.state.getState(), true)
  }
}

/** Whether the viewer waits for a far moment. During play, a late frame only means a slow simulation. */
const isOnWay = ({ frame, playing }: RunState): boolean => frame?.reached === false && !playing

/** The player sets the status anew with each frame, so it counts only if its kind changed. */
function differsOnlyInFrame(a: RunState, b: RunState): boolean {
  if (a.status.kind !== b.status.kind || (a.frame === null) !== (b.frame === null)) return false
  for (const key of Object.keys(a) as (keyof RunState)[]) {
    if (key !== 'frame' && key !== 'status' && a[key] !== b[key]) return false
  }
  return true
}

/** A run's state, at the pace that each part of the page needs. */
class Paced {
  /** Every frame, unless the eye cannot follow. Messages and timers are always painted from every frame. */
  readonly prompt: Follower['store']
  /** New frames at most ten times a second, or less often where much happens. */
  readonly calm: Follower['store']
  readonly brisk: Follower['store']
  private readonly run: Run
  private factsThen = 0
  private factsPerSecond = 0

  constructor(run: Run) {
    this.run = run
    const isPlaying = () => run.state.getState().playing
    const isFar = () => isOnWay(run.state.getState())
    const isSwarm = () => (run.state.getState().frame?.flightCount ?? 0) > SWARM || this.factsPerSecond > BLUR
    this.prompt = new Follower(run.state, () => (isPlaying() && isSwarm() ? CALM_MS : 0)).store
    const readers = new Follower(
      run.state,
      () => (isFar() ? ON_WAY_MS : this.isCrowded() ? CROWDED_MS : CALM_MS),
      (elapsed) => this.count(elapsed),
    )
    this.calm = readers.store
    this.brisk = new Follower(run.state, () => {
      if (isFar()) return ON_WAY_MS
      if (this.isCrowded()) return this.factsPerSecond > BLUR ? 2 * CALM_MS : CALM_MS
      return isPlaying() ? BRISK_MS : 0
    }).store
  }

  /** Whether time runs too fast to read all that happens. */
  isCrowded(): boolean {
    return this.factsPerSecond > CROWDED && this.run.state.getState().playing
  }

  private count(elapsed: number): void {
    const { records, state } = this.run
    const facts = records.forgotten.facts + records.factsUpTo(state.getState().frame?.events ?? 0)
    this.factsPerSecond = ((facts - this.factsThen) * 1000) / elapsed
    this.factsThen = facts
  }
}

export const pacedOf = perRun((run) => new Paced(run))
