import { slowdownFor } from '../../content/counterexample/found-scenario.ts'
import { tellReign } from '../../content/narration/board.ts'
import { micros, type ServerId, serverId } from '../../core/base/ids.ts'
import { fresh } from '../../core/scenario/fresh.ts'
import { ENGINE, type Scenario } from '../../core/scenario/scenario.ts'
import type { Stop } from '../../core/scenario/stops.ts'
import type { Board } from './board.ts'
import { type Fate, fatesOf } from './committed.ts'
import { type Candidate, candidatesOf } from './electable.ts'
import { fewerSteps } from './fewer-steps.ts'
import { type Impossibility, whyImpossible } from './impossible.ts'
import { findPast } from './past.ts'
import { type Played, playPast } from './play.ts'
import type { Past, Reign } from './reign.ts'
import { shortened } from './shorten.ts'

/** All that the log board says about some logs. `src/content/narration/board.ts` puts it into words. */
export type BoardAnswer = Possible | ImpossibleLogs | Undecided

/** A correct cluster can come to these logs. */
export interface Possible extends WhoAndWhat {
  readonly kind: 'possible'
  readonly past: Past
  /** A run from empty logs, which is at these logs when it opens. It has a stop for each leader. */
  readonly run: Scenario
  /** A cluster that begins with these logs. */
  readonly start: Scenario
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
      ...scenariosOf(board, fewerSteps(board, played)),
      candidates,
      fates: fatesOf(board),
    }
  const why = found === null ? whyImpossible(board) : null
  if (why !== null) return { kind: 'impossible', why }
  return { kind: 'undecided', candidates, fates: board.map(({ log }) => log.map(() => null)) }
}

const scenariosOf = (board: Board, played: Played) => ({ run: runOf(played), start: startOf(board, played) })

function runOf({ setup, end, chapters }: Played): Scenario {
  const view = { at: end, skip: null, selection: null, slowdown: slowdownFor(end) }
  const stops = chapters.map(({ at, reign }) => stopAt(at, reign))
  return { ...setup, engine: ENGINE, name: 'How these logs came about', view, stops }
}

const stopAt = (at: Stop['at'], reign: Reign): Stop => ({
  at,
  skip: null,
  text: tellReign(reign),
  targets: [reign.leader, ...reign.takers.map(({ server }) => server)].map(ringed),
  shows: ['logs'],
  question: null,
  notes: '',
})

const ringed = (server: ServerId) => ({ kind: 'server', server }) as const

function startOf(board: Board, { disks }: Played): Scenario {
  const script = board.flatMap(({ up }, s) =>
    up ? [] : [{ at: micros(0), skip: 0, act: { kind: 'Crash', server: serverId(s + 1) } as const }],
  )
  return { ...fresh, name: 'From these logs on', servers: board.length, initial: disks, script }
}
