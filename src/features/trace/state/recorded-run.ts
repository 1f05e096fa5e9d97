import type { Micros } from '../../../core/base/ids.ts'
import { DEFAULT_SCENARIO, PLAYBACK_SLOWDOWNS } from '../../../core/scenario/scenario.ts'
import { Run } from '../../../engine/client/run/run.ts'
import type { FrameSourcePort } from '../../../engine/client/workers/simulation-worker.ts'
import { pausePlayback, seekToEvent } from '../../../services/actions/navigate.ts'
import type { TraceCheckResult, TraceMetadata } from '../worker/trace-messages.ts'

/** The playback speed is chosen so that a typical message is visible for at least this much wall-clock time. */
const MIN_VISIBLE_LATENCY_MICROS = 250_000

/** Creates a paused run that plays back a trace from `engine`. */
export function createRecordedRun(
  name: string,
  { names, events, latencyMicros }: TraceMetadata,
  engine: FrameSourcePort,
): Run {
  const slowdown =
    PLAYBACK_SLOWDOWNS.find((one) => one * Math.max(1, latencyMicros) >= MIN_VISIBLE_LATENCY_MICROS) ?? 1000
  const view = { at: 0 as Micros, skip: null, selection: null, slowdown: latencyMicros === 0 ? 10 : slowdown }
  const run = new Run({ ...DEFAULT_SCENARIO, name, servers: names.length, view }, true)
  pausePlayback(run)
  // Pause at the end of the trace.
  run.state.subscribe(({ frame, playing }) => {
    if (playing && frame !== null && frame.events >= events) pausePlayback(run)
  })
  run.start(() => engine)
  return run
}

/** Seeks to the first problem, unless the user has already started playback or moved the playhead. */
export function seekToFirstProblem(run: Run, { problems }: TraceCheckResult): void {
  const [first] = problems
  // Trace times are normalized so that the first event is at 0.
  const isAtStart = !run.state.getState().playing && run.player.now === 0
  if (first !== undefined && isAtStart) seekToEvent(run, first.events)
}
