import { DEFAULT_SETTINGS, type Settings } from '../../core/simulation/settings.ts'
import type { SearchRandom } from './draws.ts'
import { SEARCH_STRATEGIES, type SearchFocus, type SearchStrategy } from './guidance.ts'
import type { SearchMoveKind } from './moves.ts'

/** The part of the protocol that a search run stresses, and the settings and faults that it adds. */
export interface SearchTarget {
  readonly focus: SearchFocus
  /** Settings that most runs use, unless the user has changed them. */
  readonly preferredSettings: readonly Partial<Settings>[]
  /** Faults outside Raft's failure model that the run may inject. */
  readonly extraFaults: readonly SearchMoveKind[]
}

/** The randomly chosen parameters of one run of the counterexample search. */
export interface SearchRunPlan {
  readonly seed: number
  readonly servers: number
  readonly settings: Settings
  /** The pool from which moves are picked. Each move is repeated according to its weight. */
  readonly moves: readonly SearchMoveKind[]
  /** The maximum number of events between two moves. */
  readonly maxGap: number
  readonly events: number
}

/** A run that uses a fault also gets the move that recovers from it. */
const RECOVERY_BY_FAULT: Readonly<Partial<Record<SearchMoveKind, SearchMoveKind>>> = {
  Crash: 'Restart',
  Pause: 'Resume',
  Isolate: 'Heal',
  Partition: 'Heal',
  Cut: 'Mend',
}
const RECOVERY_MOVES = new Set(Object.values(RECOVERY_BY_FAULT))
const EXTRA_FAULT_WEIGHT = 7
const NO_SETTINGS: readonly Partial<Settings>[] = []
const MAX_GAPS = [3, 6, 10, 10, 16]

/**
 * Chooses random parameters for one search run. Each run enables a different subset of faults, so that no
 * fault always masks another (Groce et al. 2012, "Swarm Testing").
 */
export function planSearchRun(
  random: SearchRandom,
  settings: Settings,
  targets: readonly SearchTarget[],
): SearchRunPlan {
  const seed = random.uint32()
  const { focus, preferredSettings, extraFaults } = random.pick(targets)
  const strategy = SEARCH_STRATEGIES[focus]
  const { servers, events } = strategy
  return {
    seed,
    servers: random.pick(servers),
    settings: randomizeSettings(
      random,
      settings,
      random.chance(75) ? preferredSettings : NO_SETTINGS,
      strategy,
    ),
    moves: chooseMoves(random, strategy, extraFaults),
    maxGap: random.pick(MAX_GAPS),
    events: (events >> 1) + random.below(events >> 1),
  }
}

function randomizeSettings(
  random: SearchRandom,
  settings: Settings,
  preferredSettings: readonly Partial<Settings>[],
  { optionalSettings }: SearchStrategy,
): Settings {
  const taken = { ...settings }
  for (const preferred of preferredSettings)
    if (!isSetByUser(preferred, settings)) Object.assign(taken, preferred)
  for (const optional of optionalSettings) if (random.chance(25)) Object.assign(taken, optional)
  return taken
}

/** The user's settings take precedence, even if they make a counterexample less likely. */
const isSetByUser = (preferred: Partial<Settings>, settings: Settings): boolean =>
  (Object.keys(preferred) as (keyof Settings)[]).some((key) => settings[key] !== DEFAULT_SETTINGS[key])

function chooseMoves(
  random: SearchRandom,
  { moves, always }: SearchStrategy,
  extraFaults: readonly SearchMoveKind[],
): SearchMoveKind[] {
  const drawn: SearchMoveKind[] = []
  const add = (kind: SearchMoveKind, times: number) => {
    for (let i = 0; i < times; i++) drawn.push(kind)
  }
  for (const kind in moves) {
    const move = kind as SearchMoveKind
    const times = moves[move] ?? 0
    if (RECOVERY_MOVES.has(move)) continue
    if (!always.includes(move) && random.chance(45)) continue
    add(move, times)
    const undo = RECOVERY_BY_FAULT[move]
    if (undo !== undefined) add(undo, moves[undo] ?? times)
  }
  for (const kind of extraFaults) add(kind, EXTRA_FAULT_WEIGHT)
  return drawn
}
