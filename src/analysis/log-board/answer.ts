import type { Board } from './board.ts'
import { type Fate, fatesOf } from './committed.ts'
import { type Candidate, candidatesOf } from './electable.ts'
import { fewerSteps } from './fewer-steps.ts'
import { type Impossibility, whyImpossible } from './impossible.ts'
import { findPast } from './past.ts'
import { type Played, playPast } from './play.ts'
import type { Past } from './reign.ts'
import { shortened } from './shorten.ts'

/** All that the log board says about some logs. `src/content/narration/board.ts` puts it into words. */
export type BoardAnswer = Possible | ImpossibleLogs | Undecided

/** A correct cluster can come to these logs. */
export interface Possible extends WhoAndWhat {
  readonly kind: 'possible'
  readonly past: Past
  /** A simulated run from empty logs to these logs. */
  readonly played: Played
}

export interface ImpossibleLogs {
  readonly kind: 'impossible'
  readonly why: Impossibility
}

/** No past was found, but there may be one: with more than five servers the search is not exact. */
export interface Undecided extends WhoAndWhat {
  readonly kind: 'undecided'
}

interface WhoAndWhat {
  readonly candidates: readonly Candidate[]
  /** For each entry of each log whether it is committed; `null` if that is not decided. */
  readonly fates: readonly (readonly (Fate | null)[])[]
}

export function answerBoard(board: Board): BoardAnswer {
  const candidates = candidatesOf(board)
  const found = findPast(board)
  const past = found === null ? null : shortened(board, found)
  const played = past === null ? null : playPast(board, past)
  if (past !== null && played !== null)
    return {
      kind: 'possible',
      past,
      played: fewerSteps(board, played),
      candidates,
      fates: fatesOf(board),
    }
  const why = found === null ? whyImpossible(board) : null
  if (why !== null) return { kind: 'impossible', why }
  return { kind: 'undecided', candidates, fates: board.map(({ log }) => log.map(() => null)) }
}
