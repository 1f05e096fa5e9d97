import { millis } from '#core/base/ids.ts'
import { DEFAULT_SCENARIO, type Scenario } from '#core/scenario/scenario.ts'
import type { RunPosition } from '#core/simulation/history/position.ts'
import type { SimulationConfig } from '#core/simulation/model/script.ts'
import type { Frame, LogWindow } from '../../../protocol/protocol.ts'
import { SimulationWorkerSession } from '../../../worker/session.ts'
import { createPlaybackMoment, type PlaybackMoment } from '../../playback/moment.ts'
import { RunRecordsCache } from '../../playback/record-cache.ts'
import { isFrameAt, toSeekPosition } from '../frame-position.ts'
import { PlaybackSchedule } from '../schedule.ts'
import { AUTO_TELLING, type Telling } from '../telling.ts'

/** Shows a scenario at any viewing time, as playback at Auto speed would, without a browser or a worker. */
export class HeadlessPlayback {
  readonly schedule: PlaybackSchedule
  readonly records = new RunRecordsCache()
  private readonly session: SimulationWorkerSession
  private readonly window: LogWindow
  private frame: Frame

  constructor(
    scenario: Scenario,
    {
      window = { first: 'head', columns: 12 },
      session = new SimulationWorkerSession(() => 0),
      ...telling
    }: HeadlessOptions = {},
  ) {
    this.session = session
    this.window = window
    this.schedule = new PlaybackSchedule(scenario.settings, { ...AUTO_TELLING, ...telling })
    this.session.load({ scenario, epoch: 1 })
    this.frame = this.frameAt({ kind: 'events', eventCount: 0 })
  }

  /** Returns the moment at a viewing time, in milliseconds. Past the end of the run, it is the last one. */
  momentAt(viewingMs: number): PlaybackMoment {
    const { records, schedule } = this
    while (!isFrameAt(this.frame, schedule.positionAt(viewingMs)))
      this.frame = this.frameAt(toSeekPosition(schedule.positionAt(viewingMs)))
    const { frame } = this
    const now = schedule.positionAt(viewingMs).at
    return createPlaybackMoment({
      frame,
      now: frame.end?.at ?? now,
      viewingMs,
      records,
      schedule,
    })
  }

  /** Simulates up to a position, so that the schedule covers it, and returns its frame. */
  frameAt(position: RunPosition): Frame {
    for (;;) {
      const frame = this.session.frame({
        position,
        window: this.window,
        lastDelta: this.records.lastDeltaNumber(),
      })
      this.records.applyDelta(frame.recordDelta)
      this.schedule.extend(this.records.storySource)
      if (frame.isSeekDone && !frame.recordDelta.unfinished) return frame
    }
  }
}

interface HeadlessOptions extends Partial<Telling> {
  readonly window?: LogWindow
  /** Defaults to one with the built-in Raft. */
  readonly session?: SimulationWorkerSession
}

interface PlayMomentsOptions extends HeadlessOptions {
  /** The viewing time between two moments, in milliseconds. */
  readonly stepMs: number
  /** The simulated time at which to stop, in µs. Playback also stops after the last transition of a run that ends. */
  readonly until: number
}

/** Yields the moments that playing a scenario from its start at Auto speed shows. */
export function* playMoments(scenario: Scenario, options: PlayMomentsOptions): Generator<PlaybackMoment> {
  const playback = new HeadlessPlayback(scenario, options)
  for (let step = 0; ; step++) {
    const moment = playback.momentAt(step * options.stepMs)
    if (moment.now > options.until) return
    yield moment
    if (moment.frame.end !== null && moment.transition === 1 && moment.position.stage === undefined) return
  }
}

/** Returns the moment of a run at the simulated time `ms`, at a lesson's pace. */
export function playTo(ms: number, setup: SimulationConfig): PlaybackMoment {
  const playback = new HeadlessPlayback({ ...DEFAULT_SCENARIO, ...setup }, { unit: 'event' })
  const { eventCount } = playback.frameAt({ kind: 'time', at: millis(ms) })
  return playback.momentAt(playback.schedule.viewingTimeOf({ at: millis(ms), eventCount }))
}
