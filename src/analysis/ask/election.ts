import type { ServerId } from '../../core/base/ids.ts'
import type { ForkPoint, FutureScript } from './future.ts'

/** Whether a server would win an election started now, with a script that plays the election. */
export interface ElectionAnswer {
  readonly kind: 'election'
  readonly wins: boolean
  readonly future: FutureScript
}

export function simulateElection(fork: ForkPoint, server: ServerId): ElectionAnswer {
  const future = fork.createFuture()
  const wins = future.elect(server)
  return { kind: 'election', wins, future: future.toScript() }
}
