import { createSearchJob, type SearchJob, type ShrinkAttempts } from './search-job.ts'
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
  private job: SearchJob | null = null
  /** Exclusive upper bound on the scenario indexes to search. It is set when another worker finds a counterexample. */
  private endIndex = Number.POSITIVE_INFINITY
  /** The shrinking in progress, or `null` if there is none. */
  private shrinking: ShrinkAttempts | null = null
  private isSearchDone = false
  private shouldStopShrinking = false

  constructor(
    post: (report: ViolationSearchWorkerMessage) => void,
    clock: () => number = () => performance.now(),
  ) {
    this.post = post
    this.clock = clock
  }

  handleRequest(request: ViolationSearchRequest): void {
    if (request.kind === 'search') this.startSearch(request)
    else if (request.kind === 'upTo') this.endIndex = request.scenario
    else if (request.kind === 'stopShrinking') this.shouldStopShrinking = true
    else this.beginShrinking()
  }

  /** Searches or shrinks for about `SLICE_MS`. Returns whether there is more work to do. */
  runSlice(): boolean {
    if (this.shrinking !== null) return this.shrinkSlice(this.shrinking)
    const { job, task, isSearchDone } = this
    if (job === null || task === null || isSearchDone) return false
    const hasMoreWork = this.searchSlice(job, task)
    this.isSearchDone = !hasMoreWork
    return hasMoreWork
  }

  private startSearch(task: Task): void {
    this.task = task
    this.job = createSearchJob(task)
    this.post({ kind: 'started', targets: this.job.targets })
  }

  /** Tries scenarios for one time slice and reports the progress. Returns whether the search must continue. */
  private searchSlice({ search }: SearchJob, { first, stride }: Task): boolean {
    const deadline = this.clock() + SLICE_MS
    // This worker's share is the number of indexes `first`, `first + stride`, … that lie below `endIndex`.
    const share = Math.ceil((this.endIndex - first) / stride)
    const remaining = () => Math.max(0, share - search.progress().scenarioCount)
    do search.step(Math.min(SCENARIOS_PER_CLOCK_CHECK, remaining()))
    while (search.progress().found === null && remaining() > 0 && this.clock() < deadline)
    const { scenarioCount, eventCount, found } = search.progress()
    this.post({ kind: 'progress', scenarioCount, eventCount })
    if (found !== null) {
      // The search stops at a counterexample, so that is the last scenario tried.
      const scenario = first + (scenarioCount - 1) * stride
      this.post({ kind: 'found', scenario, size: found.setup.script.length })
    } else if (remaining() === 0) {
      this.post({ kind: 'done' })
    }
    return found === null && remaining() > 0
  }

  private beginShrinking(): void {
    this.shrinking = this.job?.shrink() ?? null
  }

  /** Shrinks for one time slice and reports the progress, or the result. Returns whether shrinking must continue. */
  private shrinkSlice(attempts: ShrinkAttempts): boolean {
    const deadline = this.clock() + SLICE_MS
    let attempt = attempts.next()
    const canContinue = () => attempt.done !== true && !this.shouldStopShrinking
    while (canContinue() && this.clock() < deadline) attempt = attempts.next()
    const { size, publish } = attempt.value
    this.post({ kind: 'shrinking', size })
    if (canContinue()) return true
    this.shrinking = null
    this.job = null
    void publish().then((result) => this.post({ kind: 'shrunk', size, ...result }))
    return false
  }
}
