import type { StoreApi } from 'zustand/vanilla'
import type { Micros } from '../../../core/base/ids.ts'
import type { Frame, LogWindow, Position } from '../../protocol/protocol.ts'
import type { Engine } from './engine.ts'
import { isPageHidden, onAnimationFrame, requestRedraw } from './frame-loop.ts'
import type { Mirror } from './records.ts'
import { report } from './report.ts'
import type { RunState } from './state.ts'

/**
 * Draws one animation frame. `now` is the displayed time in µs and may be fractional; `elapsedMs` is the real time since
 * the previous frame. While paused it runs only after `requestRedraw`. Returning `'done'` unsubscribes.
 */
export type OnTick = (now: number, frame: Frame, elapsedMs: number) => unknown

/** On the way to a moment, at so many µs a real millisecond. */
interface Trip {
  readonly position: Position & { readonly kind: 'time' }
  readonly speed: number
  readonly resolve: () => void
}

/** Another run's clock, where two are shown side by side: it decides which moment is on the screen. */
export interface Guide {
  moment(): { readonly now: number; readonly skip: number | null }
  /** The viewer wants to see another moment. */
  show(position: Position): Promise<void>
}

const WATCHDOG_INTERVAL_MS = 500

/**
 * Turns real time into simulated time, and pulls frames from the worker: at most one question is open, and of several
 * wishes only the last counts. All that moves in a run is drawn from the one loop here.
 */
export class Player {
  /** The time on display, in µs; between two events it moves on by itself. */
  now = 0
  /** The moment that was asked for last; `null` once it is on the screen. */
  goal: Position | null = null
  private guide: Guide | null = null
  private companion: Player | null = null
  /** What the guide has had it ask for last. */
  private guidedTo = ''
  private readonly state: StoreApi<RunState>
  private readonly records: Mirror
  private engine: Engine | null = null
  private epoch = 0
  private busy = false
  /** The present moment has to be asked for again: with other logs in view, or for the records still missing. */
  private stale = false
  /** The moment that was asked for last because play goes on. */
  private played: Position | null = null
  private trip: Trip | null = null
  private window: LogWindow = { first: 'head', columns: 10 }
  /** The request in flight belongs to a seek that was cancelled. */
  private isCancelled = false
  private stopLoop: (() => void) | null = null
  private readonly listeners = new Set<OnTick>()
  private arrived: (() => void)[] = []

  constructor(state: StoreApi<RunState>, records: Mirror) {
    this.state = state
    this.records = records
    state.subscribe(({ playing }, before) => {
      if (before.playing && !playing && this.played !== null) this.dropPlayed()
      requestRedraw()
    })
  }

  /** Connects a worker that has been given a scenario of this epoch. */
  connect(engine: Engine, epoch: number): void {
    // A question that is still open in the same worker gets its answer; one put to another never does.
    if (engine !== this.engine) this.busy = false
    this.engine = engine
    this.epoch = epoch
  }

  /** Joins the frame loop and starts the worker watchdog. */
  start(): void {
    this.stopLoop?.()
    const unsubscribe = onAnimationFrame((elapsedMs) => this.tick(elapsedMs))
    // Counting intervals instead of reading a clock leaves out the time in which the machine was asleep.
    const watchdog = setInterval(() => {
      if (!isPageHidden()) this.engine?.passTime(WATCHDOG_INTERVAL_MS)
    }, WATCHDOG_INTERVAL_MS)
    this.stopLoop = () => {
      unsubscribe()
      clearInterval(watchdog)
    }
  }

  stop(): void {
    this.stopLoop?.()
    this.endTrip()
  }

  /** Registers a drawer; returns how to take it off again. It is called at once if there is something to draw. */
  onTick(listener: OnTick): () => void {
    this.listeners.add(listener)
    const { frame } = this.state.getState()
    if (frame !== null) this.draw(listener, frame, 0)
    requestRedraw()
    return () => this.listeners.delete(listener)
  }

  /** What one drawer does wrong is no other's concern. */
  private draw(listener: OnTick, frame: Frame, elapsedMs: number): void {
    try {
      if (listener(this.now, frame, elapsedMs) === 'done') this.listeners.delete(listener)
    } catch (error) {
      report(error)
    }
  }

  /** Hands this player's clock to `guide`, which from now on sets the time and receives all seeks. */
  follow(guide: Guide): void {
    this.guide = guide
    this.now = guide.moment().now
  }

  /** Lets playback continue past the end of this run until `companion` ends too. Returns a function that undoes this. */
  playUntilEndOf(companion: Player): () => void {
    this.companion = companion
    return () => {
      this.companion = null
    }
  }

  /** Whether playback may continue past the end of this run. See `playUntilEndOf`. */
  outlasts(): boolean {
    return this.companion !== null && this.companion.state.getState().frame?.end == null
  }

  /** Shows another moment. Resolves when it, or a later wish, is on the screen. */
  show(position: Position): Promise<void> {
    this.endTrip()
    return this.guide?.show(position) ?? this.want(position)
  }

  /** Shows the first moment of what has just been loaded. */
  begin(position: Position): Promise<void> {
    this.endTrip()
    return this.want(position)
  }

  /**
   * Plays up to a later moment in about so many real milliseconds, and rests there. Resolves when it does, or when the
   * viewer goes elsewhere.
   */
  playTo(position: Position & { kind: 'time' }, ms: number): Promise<void> {
    const speed = (position.at - this.now) / ms
    if (!(speed > 0 && speed < Infinity)) return this.show(position)
    this.endTrip()
    return new Promise((resolve) => {
      this.trip = { position, speed, resolve }
      this.state.setState({ playing: true })
    })
  }

  private endTrip(): void {
    const { trip } = this
    this.trip = null
    trip?.resolve()
  }

  private want(position: Position): Promise<void> {
    this.goal = position
    this.pump()
    return this.settled()
  }

  /** Cancels the current seek, including the request in flight, and stays at the displayed time. */
  stay(): void {
    this.isCancelled = this.state.getState().frame !== null
    this.endTrip()
    this.goal = null
    this.arrive()
    // It was only on the way to another moment, and has no records around it yet.
    this.stale = true
    this.pump()
  }

  /** Whoever pauses means what is on the screen, not what play has asked for since. */
  private dropPlayed(): void {
    if (this.goal === this.played) {
      this.goal = null
      this.arrive()
    }
  }

  /** Resolves when the moment that was asked for last is on the screen, or never will be since the worker failed. */
  settled(): Promise<void> {
    if (this.goal === null || this.state.getState().status.kind === 'failed') return Promise.resolve()
    return new Promise((resolve) => this.arrived.push(resolve))
  }

  /** The part of the logs that the page has room for. */
  setWindow(window: LogWindow): void {
    if (window.first === this.window.first && window.columns === this.window.columns) return
    this.window = window
    this.stale = true
    this.pump()
  }

  /** The present moment as a position. */
  here(frame: Frame): Extract<Position, { kind: 'time' }> {
    const at = Math.floor(this.now) as Micros
    return { kind: 'time', at, skip: frame.at === at ? frame.eventsNow : null }
  }

  private tick(elapsed: number): void {
    const { playing, slowdown, frame } = this.state.getState()
    if (frame === null) return
    if (playing && this.guide === null) requestRedraw()
    if (this.guide !== null) this.keepUp(frame, this.guide)
    else if (playing && frame.epoch === this.epoch && this.goal === null) {
      if (this.trip === null) this.move(frame, (elapsed * 1000) / slowdown)
      else this.travel(frame, elapsed, this.trip)
    }
    for (const listener of this.listeners) this.draw(listener, this.state.getState().frame ?? frame, elapsed)
  }

  private keepUp({ epoch, at, until, end }: Frame, guide: Guide): void {
    const { now, skip } = guide.moment()
    const time = Math.floor(now) as Micros
    const wish = `${this.epoch} ${time} ${skip}`
    const isThere = at < time && (time < until || end !== null)
    if (epoch === this.epoch && this.goal === null && (isThere || wish === this.guidedTo)) this.now = now
    else if (wish !== this.guidedTo) {
      this.guidedTo = wish
      void this.want({ kind: 'time', at: time, skip })
    }
  }

  private travel(frame: Frame, elapsed: number, { position, speed, resolve }: Trip): void {
    const by = elapsed * speed
    if (this.now + by < position.at && (frame.end === null || this.outlasts())) return this.move(frame, by)
    this.trip = null
    this.state.setState({ playing: false })
    void this.want(position).then(resolve)
  }

  private move(frame: Frame, by: number): void {
    const goal = this.now + by
    if (frame.end !== null && !this.outlasts()) {
      this.state.setState({ playing: false })
    } else if (goal < frame.until) {
      this.now = goal
    } else {
      this.now = Math.max(this.now, frame.until - 1)
      this.played = { kind: 'time', at: Math.floor(goal) as Micros, skip: null }
      void this.want(this.played)
    }
  }

  private pump(): void {
    const { engine, goal, stale, busy, window } = this
    const { frame } = this.state.getState()
    const position = goal ?? (stale && frame !== null ? this.here(frame) : null)
    if (engine === null || position === null || busy) return
    this.busy = true
    this.isCancelled = false
    this.stale = false
    const onAnswer = (answer: Frame) => {
      if (this.engine !== engine) return
      if (!(answer.time >= 0)) throw new Error('it has no time')
      this.busy = false
      // Records are told once, so they are taken even where the moment is no longer wanted.
      this.records.take(answer.more)
      requestRedraw()
      if (answer.epoch === this.epoch && !this.isCancelled) this.take(answer, goal)
      if (this.goal === null) this.arrive()
      this.pump()
    }
    const onFailure = () => {
      // The run tells the viewer about the failed worker.
      if (this.engine === engine) this.arrive()
    }
    engine
      .ask({ kind: 'frame', position, window, have: this.records.have() })
      .then(onAnswer, onFailure)
      .catch((error) => {
        // A moment that makes no sense: the next would hardly be better, and none would be asked for.
        engine.fail(`a moment cannot be shown (${error})`)
        this.arrive()
      })
  }

  /** Takes what was asked for: the moment `wish`, or the present one once more. */
  private take(frame: Frame, wish: Position | null): void {
    // After a cancelled seek, the worker may need several replies to return to the displayed time.
    if (wish === null && !frame.reached) {
      this.stale = true
      return
    }
    // The way to where the guide is already is not worth a look.
    if (this.guide !== null && !frame.reached) return
    if (wish !== null && wish === this.played && wish !== this.goal) return
    const stop = wish === this.played && wish === this.goal && wish !== null ? this.brokenBefore(frame) : null
    if (stop !== null) {
      this.played = null
      this.state.setState({ playing: false })
      if (stop < frame.events || frame.time > frame.at) {
        this.goal = { kind: 'events', events: stop }
        return
      }
    }
    // Time may have gone on since the present was asked for, though not past its next event.
    if (wish !== null) this.now = stop === null ? this.timeAt(frame, wish) : frame.at
    this.state.setState({ frame, status: { kind: 'ready' } })
    // A far moment takes more than one answer, and so do many records: what is there is shown meanwhile.
    if (wish === this.goal && (frame.reached || stop !== null)) this.goal = null
    if (frame.more.unfinished) this.stale = true
  }

  /** When a run has ended, the moment on the screen is that of its end, unless the clock goes on. */
  private timeAt({ time, end }: Frame, wish: Position): number {
    return end !== null && wish.kind === 'time' && this.outlasts() ? Math.max(time, wish.at) : time
  }

  /** Behind which event play has to stop, since a promise is first broken there. */
  private brokenBefore({ events, safety }: Frame): number | null {
    // Where a trip leads is decided already.
    if (this.trip !== null) return null
    const from = this.state.getState().frame?.events ?? events
    const first = safety.stops.find((event) => event >= from && event < events)
    return first === undefined ? null : first + 1
  }

  private arrive(): void {
    const waiting = this.arrived
    this.arrived = []
    for (const resolve of waiting) resolve()
  }
}
