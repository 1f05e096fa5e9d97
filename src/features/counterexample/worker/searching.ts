import {
  expectedViolationKinds,
  listActiveBugs,
  type SearchableBug,
} from '../../../analysis/search/breakages.ts'
import type { Counterexample, SearchFindingKind } from '../../../analysis/search/finding.ts'
import { CounterexampleSearch } from '../../../analysis/search/search.ts'
import { shrinkIncrementally } from '../../../analysis/search/shrink.ts'
import {
  buildCounterexampleScenario,
  encodeCounterexampleLink,
} from '../../../content/counterexample/counterexample-scenario.ts'
import type { SearchJob, SearchReport } from './search-messages.ts'

type Task = Extract<SearchJob, { kind: 'search' }>

/** Wall-clock time to work before yielding to incoming messages. */
const SLICE = 120
const STEP = 10

/**
 * Searches one worker's share of the scenarios and shrinks the counterexample that it finds. Runs in time
 * slices, so that it can receive messages in between.
 */
export class Searching {
  private readonly post: (report: SearchReport) => void
  private readonly clock: () => number
  private task: Task | null = null
  private search: CounterexampleSearch | null = null
  private breakages: readonly SearchableBug[] = []
  /** Exclusive upper bound on the scenario indexes to search. */
  private end = Number.POSITIVE_INFINITY
  private shrinking: Generator<Counterexample, Counterexample> | null = null
  private isOver = false
  private isEnough = false

  constructor(post: (report: SearchReport) => void, clock: () => number = () => performance.now()) {
    this.post = post
    this.clock = clock
  }

  tell(job: SearchJob): void {
    if (job.kind === 'search') this.begin(job)
    else if (job.kind === 'upTo') this.end = job.scenario
    else if (job.kind === 'enough') this.isEnough = true
    else this.beginShrinking()
  }

  /** Runs one time slice. Returns false if there is nothing left to do until the next request. */
  slice(): boolean {
    if (this.shrinking !== null) return this.shrinkFor(this.shrinking)
    const { search, task, isOver } = this
    if (search === null || task === null || isOver) return false
    this.isOver = !this.searchFor(search, task)
    return !this.isOver
  }

  private begin(task: Task): void {
    const { settings, clocks, seed, first, stride } = task
    this.task = task
    this.breakages = listActiveBugs(settings, clocks)
    const wanted = this.wantedOf(task)
    const beyond = this.breakages.flatMap((one) => one.extraFaults)
    this.search = new CounterexampleSearch({ settings, wanted, seed, first, stride, beyond })
    this.post({ kind: 'begun', looksFor: wanted })
  }

  private wantedOf({ wanted }: Task): readonly SearchFindingKind[] | null {
    if (wanted === 'any') return null
    return wanted === 'best' ? expectedViolationKinds(this.breakages) : [wanted]
  }

  private searchFor(search: CounterexampleSearch, { first, stride }: Task): boolean {
    const deadline = this.clock() + SLICE
    const left = () => Math.max(0, Math.ceil((this.end - first) / stride) - search.progress().scenarios)
    do search.step(Math.min(STEP, left()))
    while (search.progress().found === null && left() > 0 && this.clock() < deadline)
    const { scenarios, events, found } = search.progress()
    this.post({ kind: 'tried', scenarios, events })
    if (found !== null) {
      const scenario = first + (scenarios - 1) * stride
      this.post({ kind: 'found', scenario, size: found.setup.script.length })
    } else if (left() === 0) {
      this.post({ kind: 'done' })
    }
    return found === null && left() > 0
  }

  private beginShrinking(): void {
    const found = this.search?.progress().found ?? null
    if (found === null || this.task === null) return
    this.shrinking = shrinkIncrementally(found, { settings: this.task.settings })
  }

  private shrinkFor(steps: Generator<Counterexample, Counterexample>): boolean {
    const deadline = this.clock() + SLICE
    let step = steps.next()
    while (step.done !== true && !this.isEnough && this.clock() < deadline) step = steps.next()
    const size = step.value.setup.script.length
    this.post({ kind: 'shrinking', size })
    if (step.done !== true && !this.isEnough) return true
    this.shrinking = null
    this.search = null
    void this.tellOf(step.value)
    return false
  }

  private async tellOf(small: Counterexample): Promise<void> {
    const [only, ...others] = this.breakages
    const found = buildCounterexampleScenario(
      small,
      only === undefined || others.length > 0 ? '' : only.title,
    )
    const link = await encodeCounterexampleLink(small, found).catch(() => null)
    this.post({ kind: 'shrunk', found, size: small.setup.script.length, link })
  }
}
