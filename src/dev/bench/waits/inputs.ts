// The inputs that the waits of both the page and the command line use.

import { millis } from '#core/base/ids.ts'
import { type Checkout, encodeLinkFor } from '../common/checkouts.ts'
import { buildScenarioWithFaults, GAP_MS, STEADY } from '../common/scenarios.ts'
import { runCommand } from './time-command.ts'

/** Returns a link to a run under steady load, after so many simulated seconds. */
export const linkToRun = (checkout: Checkout, seconds: number): Promise<string> =>
  encodeLinkFor(checkout, STEADY, millis(1000 * seconds))

/** Returns the trace of that run, which has about 500 lines for each second. */
export const traceRun = async (checkout: Checkout, seconds: number): Promise<Buffer> =>
  runCommand(checkout, ['sim', await linkToRun(checkout, seconds), '--trace']).output

/** Returns a link to the end of a run with so many writes and faults. */
export const linkToFaults = (checkout: Checkout, interventionCount: number): Promise<string> =>
  encodeLinkFor(
    checkout,
    buildScenarioWithFaults(interventionCount),
    millis((interventionCount + 1) * GAP_MS),
  )

/** Returns the terms of five logs that share their first half, and then diverge. The longest has `length` entries. */
export const listLogs = (length: number): number[][] =>
  [1, 1, 0.8, 0.7, 0.6].map((share, server) =>
    Array.from({ length: Math.round(share * length) }, (_, i) =>
      i < length / 2 || server < 3 ? 1 + Math.floor(i / 3) : length + server,
    ),
  )
