import { ENGINE_VERSION, type Scenario } from '../../core/scenario/scenario.ts'
import type { Run } from '../../engine/client/run/run.ts'

/**
 * Returns a warning if a link's state hash differs from the locally replayed one, or `null` if they match. If
 * either hash is unknown (`null`), warns only if the engine versions differ.
 */
export function describeReplayMismatch(
  { engine, view }: Scenario,
  expectedHash: number | null,
  actualHash: number | null,
): string | null {
  const known = expectedHash !== null && actualHash !== null
  if (known ? expectedHash === actualHash : engine === ENGINE_VERSION) return null
  const at = `${view.at / 1000} ms`
  const older = `the link was made with an older engine (${engine}; this is ${ENGINE_VERSION})`
  if (!known) return `This scenario may replay differently here: ${older}.`
  const differs = `This scenario replays differently here: by ${at} its history is not the one the link was made from`
  return engine < ENGINE_VERSION ? `${differs}, since ${older}.` : `${differs}.`
}

/** Shows the warning that a link replayed differently than for its author; null dismisses it. */
export function setReplayMismatchWarning(run: Run, strayed: string | null): void {
  run.state.setState({ strayed })
}
