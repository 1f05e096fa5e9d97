import type { Settings } from '../../core/simulation/settings.ts'
import { bugsEnabledBy, NO_SESSIONS_VARIANT_ID, SEARCHABLE_BUGS, type SearchableBug } from './breakages.ts'
import { SearchRandom } from './draws.ts'
import type { Counterexample, SearchFindingKind, ViolationFilter } from './finding.ts'
import { SEARCH_FINDING_KINDS } from './finding.ts'
import { ALL_SEARCH_FOCUSES, SEARCH_FOCUSES_BY_VIOLATION } from './guidance.ts'
import type { SearchMoveKind } from './moves.ts'
import { planSearchRun, type SearchTarget } from './plan.ts'
import { executePlan } from './trial.ts'

export interface CounterexampleSearchOptions {
  /** The cluster's, broken rules among them. A run may take other settings beside, all of them safe. */
  readonly settings: Settings
  /** What to look for; `null` for anything that the cluster promises. */
  readonly wanted: readonly SearchFindingKind[] | null
  /** The same seed tries the same scenarios. */
  readonly seed: number
  /** Which of them to begin with, and how many to go on by, so that several searches can share the work. */
  readonly first?: number
  readonly stride?: number
  /** Moves outside of what Raft promises to survive. */
  readonly beyond?: readonly SearchMoveKind[]
}

export interface CounterexampleSearchProgress {
  readonly scenarios: number
  readonly events: number
  readonly found: Counterexample | null
}

/** Tries scenarios one after the other until one breaks a promise. */
export class CounterexampleSearch {
  private readonly options: CounterexampleSearchOptions
  private readonly filter: ViolationFilter
  private readonly targets: readonly SearchTarget[]
  private scenarios = 0
  private events = 0
  private found: Counterexample | null = null

  constructor(options: CounterexampleSearchOptions) {
    this.options = options
    this.filter = createFilter(options)
    this.targets = targetsOf(options)
  }

  /** Tries so many more, fewer if one of them breaks a promise. What was tried is all that there is to it: it can stop any time. */
  step(maxScenarios: number): CounterexampleSearchProgress {
    const { seed, settings, first = 0, stride = 1 } = this.options
    for (let i = 0; i < maxScenarios && this.found === null; i++) {
      const random = new SearchRandom(seed, first + this.scenarios * stride)
      const plan = planSearchRun(random, settings, this.targets)
      const { events, counterexample } = executePlan(plan, random, this.filter)
      this.scenarios++
      this.events += events
      this.found = counterexample
    }
    return this.progress()
  }

  progress(): CounterexampleSearchProgress {
    const { scenarios, events, found } = this
    return { scenarios, events, found }
  }
}

/** What Raft does not promise without sessions: then a command that is sent again looks like a new one (§8). */
const REQUIRES_SESSIONS: readonly SearchFindingKind[] = ['ExactlyOnce', 'Linearizability']

function createFilter(options: CounterexampleSearchOptions): ViolationFilter {
  const { wanted, settings } = options
  if (wanted !== null)
    return { kinds: new Set(wanted), continueAfterDuplicate: !duplicatesWouldMislead(options, wanted) }
  const guaranteed = SEARCH_FINDING_KINDS.filter((kind) => !REQUIRES_SESSIONS.includes(kind))
  return { kinds: settings.sessions ? null : new Set(guaranteed), continueAfterDuplicate: true }
}

/** Whether a command that is applied twice would be taken for what broken rules bring about. */
const duplicatesWouldMislead = (
  options: CounterexampleSearchOptions,
  wanted: readonly SearchFindingKind[],
): boolean =>
  wanted.includes('Linearizability') && !wanted.includes('ExactlyOnce') && suspectedBugs(options).length > 0

/** Where rules are broken, there; else where what is looked for would come from. */
function targetsOf(options: CounterexampleSearchOptions): SearchTarget[] {
  const { wanted, beyond = [] } = options
  const bugs = suspectedBugs(options)
  if (bugs.length > 0)
    return bugs.map(({ focus, preferredSettings }) => ({ aim: focus, helps: preferredSettings, beyond }))
  const focuses =
    wanted === null
      ? ALL_SEARCH_FOCUSES
      : wanted.flatMap((kind) => SEARCH_FOCUSES_BY_VIOLATION[kind] ?? ALL_SEARCH_FOCUSES)
  return [...new Set(focuses)].map((aim) => ({ aim, helps: [], beyond }))
}

/** What can be to blame for what is looked for. */
function suspectedBugs({ settings, wanted, beyond = [] }: CounterexampleSearchOptions): SearchableBug[] {
  const counts = ({ name }: SearchableBug) =>
    name !== NO_SESSIONS_VARIANT_ID || wanted?.includes('ExactlyOnce') === true
  return [
    ...bugsEnabledBy(settings).filter(counts),
    ...SEARCHABLE_BUGS.filter((one) => isEnabledByFaults(one, beyond)),
  ]
}

const isEnabledByFaults = (bug: SearchableBug, allowed: readonly SearchMoveKind[]): boolean =>
  bug.extraFaults.some((move) => allowed.includes(move))
