import { createSearchJob, type SearchJob, type ShrinkSteps } from './search-job.ts'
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
  /** Exclusive upper bound on the scenario indexes to search. */
  private end = Number.POSITIVE_INFINITY
  private shrinking: ShrinkSteps | null = null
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
    else if (request.kind === 'upTo') this.end = request.scenario
    else if (request.kind === 'stopShrinking') this.shouldStopShrinking = true
    else this.beginShrinking()
  }

  /** Searches or shrinks for about `SLICE_MS`. Returns whether there is more work to do. */
  runSlice(): boolean {
    if (this.shrinking !== null) return this.shrinkSlice(this.shrinking)
    const { job, task, isSearchDone } = this
    if (job === null || task === null || isSearchDone) return false
    this.isSearchDone = !this.searchSlice(job, task)
    return !this.isSearchDone
  }

  private startSearch(task: Task): void {
    this.task = task
    this.job = createSearchJob(task)
    this.post({ kind: 'started', targets: this.job.targets })
  }

  private searchSlice({ search }: SearchJob, { first, stride }: Task): boolean {
    const deadline = this.clock() + SLICE_MS
    const remaining = () =>
      Math.max(0, Math.ceil((this.end - first) / stride) - search.progress().scenarioCount)
    do search.step(Math.min(SCENARIOS_PER_CLOCK_CHECK, remaining()))
    while (search.progress().found === null && remaining() > 0 && this.clock() < deadline)
    const { scenarioCount, eventCount, found } = search.progress()
    this.post({ kind: 'progress', scenarioCount, eventCount })
    if (found !== null) {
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

  private shrinkSlice(steps: ShrinkSteps): boolean {
    const deadline = this.clock() + SLICE_MS
    let step = steps.next()
    while (step.done !== true && !this.shouldStopShrinking && this.clock() < deadline) step = steps.next()
    const { size, publish } = step.value
    this.post({ kind: 'shrinking', size })
    if (step.done !== true && !this.shouldStopShrinking) return true
    this.shrinking = null
    this.job = null
    void publish().then((result) => this.post({ kind: 'shrunk', size, ...result }))
    return false
  }
}
