import type { ServerId } from '../../core/base/ids.ts'
import type { Moment, Played } from './future.ts'

/** A future in which one server starts an election, to be watched. */
export interface ElectionAnswer {
  readonly kind: 'election'
  readonly wins: boolean
  readonly future: Played
}

export function electionOf(moment: Moment, server: ServerId): ElectionAnswer {
  const future = moment.begin()
  const wins = future.elect(server)
  return { kind: 'election', wins, future: future.played() }
}
