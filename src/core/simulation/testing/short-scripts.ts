// Builders for short scripted runs. Every message takes 10 ms, so a server that times out at 1 ms leads from 21 ms.
// A command sent at t is appended at t + 10 and committed at t + 30.

import { millis } from '../../base/ids.ts'
import type { Unbranded } from '../../raft/testing/server-test-bench.ts'
import { HOLD_DELAY } from '../cluster/message-progress.ts'
import type { Intervention, SimulationConfig } from '../model/script.ts'
import { createTestSimulationConfig, scriptItemAt } from './observed-run.ts'

export type Act = Unbranded<Intervention>
export type Step = readonly [ms: number, ...acts: Act[]]
type Options = NonNullable<Parameters<typeof createTestSimulationConfig>[0]>

/** Three servers with basic Raft, unless `options` say otherwise. */
export function shortRun(options: Options, ...steps: readonly Step[]): SimulationConfig {
  const script = steps.flatMap(([ms, ...acts]) => acts.map((act) => scriptItemAt(ms, act)))
  const settings = { latencyMin: millis(10), latencyMax: millis(10), ...options.settings }
  return createTestSimulationConfig({ ...options, settings, script })
}

export const timeOut = (server: number): Act => ({ kind: 'TimeOut', server })
export const crash = (server: number): Act => ({ kind: 'Crash', server })
export const restart = (server: number): Act => ({ kind: 'Restart', server })
export const pause = (server: number): Act => ({ kind: 'Pause', server })
export const resume = (server: number): Act => ({ kind: 'Resume', server })
export const heartbeat = (server: number): Act => ({ kind: 'Heartbeat', server })
export const retry = (server: number, peer: number): Act => ({ kind: 'Retry', server, peer })
export const loseTail = (server: number): Act => ({ kind: 'RestartWithoutTail', server, count: 1 })
export const disk = (server: number, ms: number): Act => ({ kind: 'SetDisk', server, latency: millis(ms) })
export const cut = (from: number, to: number): Act => ({ kind: 'Cut', from, to })
export const restore = (from: number, to: number): Act => ({ kind: 'Mend', from, to })
export const put = (server = 1): Act => ({
  kind: 'Command',
  server,
  command: { kind: 'Put', key: 'x', value: '1' },
})
export const get = (server = 1): Act => ({ kind: 'Command', server, command: { kind: 'Get', key: 'x' } })
export const change = (add: number[], remove: number[] = []): Act => ({ kind: 'ChangeMembers', add, remove })
export const promote = (server: number): Act => ({ kind: 'PromoteLearner', server })
export const transfer = (server: number, to: number): Act => ({ kind: 'Transfer', server, to })
/** Drops the `n`th message on a link. */
export const drop = (from: number, to: number, n: number): Act => ({
  kind: 'Drop',
  message: { from, to, n, copy: 0 },
})
export const delay = (from: number, to: number, n: number, ms: number): Act => ({
  kind: 'Delay',
  message: { from, to, n, copy: 0 },
  by: millis(ms),
})
export const hold = (from: number, to: number, n: number): Act => delay(from, to, n, HOLD_DELAY / 1000)
export const duplicate = (from: number, to: number, n: number): Act => ({
  kind: 'Duplicate',
  message: { from, to, n, copy: 0 },
})
/** Duplicates the `n`th message on a link, and delays the copy. */
export const replay = (from: number, to: number, n: number, ms: number): Act[] => [
  duplicate(from, to, n),
  { kind: 'Delay', message: { from, to, n, copy: 1 }, by: millis(ms) },
]
export function slowLink(from: number, to: number, ms: number): Act {
  const settings = { latencyMin: millis(ms), latencyMax: millis(ms), loss: 0, duplicate: 0, reorder: 0 }
  return { kind: 'SetLink', from, to, settings }
}

export const ELECT_S1: Step = [1, timeOut(1)]
