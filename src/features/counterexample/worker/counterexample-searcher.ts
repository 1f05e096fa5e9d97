import {
  type InjectableRaftBug,
  listActiveBugs,
  listViolationKindsExpectedFromBugs,
} from '#analysis/search/bugs.ts'
import type { Counterexample, SearchableViolationKind } from '#analysis/search/counterexample.ts'
import { CounterexampleSearch } from '#analysis/search/search.ts'
import { shrinkCounterexampleStepwise } from '#analysis/search/shrink.ts'
import {
  buildCounterexampleScenario,
  encodeCounterexampleLink,
} from '#content/counterexample/counterexample-scenario.ts'
import type { ViolationSearchRequest, ViolationSearchWorkerMessage } from './search-messages.ts'

type Task = Extract<ViolationSearchRequest, { kind: 'search' }>

/** Wall-clock time to work before yielding to incoming messages. */
const SLICE_MS = 120
const SCENARIOS_PER_CLOCK_CHECK = 10

/**
 * Searches one worker's share of the scenarios and shrinks the counterexample that it finds. Runs in time
 * slices, so that it can receive messages in between.
 */
export class CounterexampleSearcher {
  private readonly post: (report: ViolationSearchWorkerMessage) => void
  private readonly clock: () => number
  private task: Task | null = null
  private search: CounterexampleSearch | null = null
  private activeBugs: readonly InjectableRaftBug[] = []
  /** Exclusive upper bound on the scenario indexes to search. */
  private end = Number.POSITIVE_INFINITY
  private shrinking: Generator<Counterexample, Counterexample> | null = null
  private isSearchDone = false
  private shouldStopShrinking = false

  constructor(
    post: (report: ViolationSearchWorkerMessage) => void,
    clock: () => number = () => performance.now(),
  ) {
    this.post = post
    this.clock = clock
  }

  handleRequest(job: ViolationSearchRequest): void {
    if (job.kind === 'search') this.startSearch(job)
    else if (job.kind === 'upTo') this.end = job.scenario
    else if (job.kind === 'stopShrinking') this.shouldStopShrinking = true
    else this.beginShrinking()
  }

  /** Searches or shrinks for about `SLICE_MS`. Returns whether there is more work to do. */
  runSlice(): boolean {
    if (this.shrinking !== null) return this.shrinkSlice(this.shrinking)
    const { search, task, isSearchDone } = this
    if (search === null || task === null || isSearchDone) return false
    this.isSearchDone = !this.searchSlice(search, task)
    return !this.isSearchDone
  }

  private startSearch(task: Task): void {
    const { settings, clocks, seed, first, stride } = task
    this.task = task
    this.activeBugs = listActiveBugs(settings, clocks)
    const wanted = this.resolveTargets(task)
    const extraFaults = this.activeBugs.flatMap((rule) => rule.extraFaults)
    this.search = new CounterexampleSearch({ settings, wanted, seed, first, stride, extraFaults })
    this.post({ kind: 'started', targets: wanted })
  }

  private resolveTargets({ wanted }: Task): readonly SearchableViolationKind[] | null {
    if (wanted === 'any') return null
    return wanted === 'best' ? listViolationKindsExpectedFromBugs(this.activeBugs) : [wanted]
  }

  private searchSlice(search: CounterexampleSearch, { first, stride }: Task): boolean {
    const deadline = this.clock() + SLICE_MS
    const remaining = () => Math.max(0, Math.ceil((this.end - first) / stride) - search.progress().scenarios)
    do search.step(Math.min(SCENARIOS_PER_CLOCK_CHECK, remaining()))
    while (search.progress().found === null && remaining() > 0 && this.clock() < deadline)
    const { scenarios, events, found } = search.progress()
    this.post({ kind: 'progress', scenarios, events })
    if (found !== null) {
      const scenario = first + (scenarios - 1) * stride
      this.post({ kind: 'found', scenario, size: found.setup.script.length })
    } else if (remaining() === 0) {
      this.post({ kind: 'done' })
    }
    return found === null && remaining() > 0
  }

  private beginShrinking(): void {
    const found = this.search?.progress().found ?? null
    if (found === null || this.task === null) return
    this.shrinking = shrinkCounterexampleStepwise(found, { settings: this.task.settings })
  }

  private shrinkSlice(steps: Generator<Counterexample, Counterexample>): boolean {
    const deadline = this.clock() + SLICE_MS
    let step = steps.next()
    while (step.done !== true && !this.shouldStopShrinking && this.clock() < deadline) step = steps.next()
    const size = step.value.setup.script.length
    this.post({ kind: 'shrinking', size })
    if (step.done !== true && !this.shouldStopShrinking) return true
    this.shrinking = null
    this.search = null
    void this.reportResult(step.value)
    return false
  }

  private async reportResult(shrunk: Counterexample): Promise<void> {
    const [only, ...others] = this.activeBugs
    const found = buildCounterexampleScenario(
      shrunk,
      only === undefined || others.length > 0 ? '' : only.title,
    )
    const link = await encodeCounterexampleLink(shrunk, found).catch(() => null)
    this.post({ kind: 'shrunk', found, size: shrunk.setup.script.length, link })
  }
}
