import { DEFAULT_SETTINGS, type Settings } from '../../core/simulation/settings.ts'
import type { SearchRandom } from './draws.ts'
import { SEARCH_STRATEGIES, type SearchFocus, type SearchStrategy } from './guidance.ts'
import type { SearchMoveKind } from './moves.ts'

/** What a search is after. */
export interface SearchTarget {
  readonly focus: SearchFocus
  /** Settings that a run takes mostly, where they are not chosen already. */
  readonly preferredSettings: readonly Partial<Settings>[]
  /** Moves outside Raft's assumptions that it may make. */
  readonly extraFaults: readonly SearchMoveKind[]
}

/** What one run of a search does, drawn before it begins. */
export interface SearchRunPlan {
  readonly seed: number
  readonly servers: number
  readonly settings: Settings
  /** What to draw the moves from, each as often as it is to come. */
  readonly moves: readonly SearchMoveKind[]
  /** The most events between two moves. */
  readonly maxGap: number
  readonly events: number
}

/** What makes up for a fault has to be there with it. */
const RECOVERY_BY_FAULT: Readonly<Partial<Record<SearchMoveKind, SearchMoveKind>>> = {
  Crash: 'Restart',
  Pause: 'Resume',
  Isolate: 'Heal',
  Partition: 'Heal',
  Cut: 'Mend',
}
const RECOVERY_MOVES = new Set(Object.values(RECOVERY_BY_FAULT))
/** How often moves are made without which nothing can be found. */
const EXTRA_FAULT_WEIGHT = 7
const NO_SETTINGS: readonly Partial<Settings>[] = []
const MAX_GAPS = [3, 6, 10, 10, 16]

/** By swarm: which faults a run uses is drawn anew each time, and how hard, so that no fault drowns another for good. */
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

/** The viewer's own choices stay, even if they make a find less likely. */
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
