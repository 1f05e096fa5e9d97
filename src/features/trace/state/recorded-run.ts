import type { Micros } from '../../../core/base/ids.ts'
import { DEFAULT_SCENARIO } from '../../../core/scenario/fresh.ts'
import { PLAYBACK_SLOWDOWNS } from '../../../core/scenario/scenario.ts'
import { Run } from '../../../engine/client/run/run.ts'
import type { FrameSourcePort } from '../../../engine/client/workers/simulation-worker.ts'
import { pausePlayback, seekToEvent } from '../../../services/actions/navigate.ts'
import type { TraceCheckResult, TraceMetadata } from '../worker/trace-messages.ts'

/** So long a message is mostly on its way on the screen, in real µs. */
const MIN_VISIBLE_LATENCY_MICROS = 250_000

/** The run that a trace shows. It is played like any other. */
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
  // Behind the last line nothing is known.
  run.state.subscribe(({ frame, playing }) => {
    if (playing && frame !== null && frame.events >= events) pausePlayback(run)
  })
  run.start(() => engine)
  return run
}

/** The viewer may be elsewhere already. */
export function seekToFirstProblem(run: Run, { problems }: TraceCheckResult): void {
  const [first] = problems
  // What happens first in a trace happens at time 0.
  const isAtStart = !run.state.getState().playing && run.player.now === 0
  if (first !== undefined && isAtStart) seekToEvent(run, first.events)
}
