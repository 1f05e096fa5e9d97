// Starts the workers that play or check a learner's program. A check that hangs is terminated here, since its worker
// cannot interrupt it.

import { connectFrameSource, type FrameSourcePort } from '#engine/client/workers/simulation-client.ts'
import { openWorkerPort, type WorkerPort } from '#engine/client/workers/worker-port.ts'
import type { ProgramVerdict, StageTestId } from '../model/stages/check-program.ts'
import { describeProgramFault } from '../model/stages/faults.ts'
import type { ProgramCounterexample, ProgramJob, ProgramJobReport } from '../worker/protocol.ts'

/** How long a worker may take to download and to compile the program. */
const START_LIMIT_SECONDS = 120

const createWorker = () =>
  new Worker(new URL('../worker/build-raft-worker.ts', import.meta.url), { type: 'module' })

/** Starts a simulation worker whose servers run a program. */
export function startProgramWorker(source: string): FrameSourcePort {
  const port = connectFrameSource(createWorker)
  port.firstResponseTimeoutMs = START_LIMIT_SECONDS * 1000
  // The port's type allows only a simulation worker's requests, but this worker expects its job first.
  const jobPort: Pick<WorkerPort<unknown, never>, 'postMessage'> = port
  jobPort.postMessage({ kind: 'play', source } satisfies ProgramJob)
  return port
}

/** A verdict, and for most failures a run that shows it. */
export interface ProgramCheck {
  readonly verdict: ProgramVerdict
  readonly counterexample: ProgramCounterexample | null
}

interface CheckOptions {
  /** The tests of stages 1 to `lastStage` are run. */
  readonly lastStage: number
  /** Whether to spend a few more seconds on shortening the counterexample. */
  readonly shouldShrink?: boolean
  readonly signal?: AbortSignal
  readonly onTestStarted?: (test: StageTestId) => void
  /** Called before the counterexample is shortened. */
  readonly onVerdict?: (verdict: ProgramVerdict) => void
}

/** How long a job may go without a report, and how long it may take in all. Both are in seconds. */
interface JobLimits {
  readonly silent: number
  readonly total: number
}

/** A checking worker is silent only while one handler call runs. A correct program takes about 10 s for all stages. */
const CHECK_LIMITS: JobLimits = { silent: 15, total: 300 }
/** A trace repeats a test that hung, and reports each line that it runs, to find out where the program hangs. */
const TRACE_LIMITS: JobLimits = { silent: 3, total: 10 }

/** What the workers have reported last. If a hang cannot be located, it is blamed on the first test and on line 1. */
interface LatestReports {
  test: StageTestId
  line: number
  verdict: ProgramVerdict | null
  counterexample: ProgramCounterexample | null
}

const FIRST_TEST: StageTestId = { stage: 1, index: 0 }

/**
 * Checks an untrusted program up to a stage. A program that hangs fails as too slow.
 * Rejects if the worker cannot be started or `signal` aborts, neither of which says anything about the program.
 */
export async function checkProgramInWorker(source: string, options: CheckOptions): Promise<ProgramCheck> {
  const { lastStage, shouldShrink = false, signal, onTestStarted, onVerdict } = options
  const latest: LatestReports = { test: FIRST_TEST, line: 1, verdict: null, counterexample: null }
  const onReport = (report: ProgramJobReport) => {
    if (report.kind === 'testStarted') {
      latest.test = report.test
      onTestStarted?.(report.test)
    } else if (report.kind === 'verdict') {
      latest.verdict = report.verdict
      onVerdict?.(report.verdict)
    } else if (report.kind === 'counterexample') {
      latest.counterexample = report.counterexample
    } else if (report.kind === 'line') {
      latest.line = report.line
    }
  }
  await runJob({ kind: 'check', source, lastStage, shouldShrink }, CHECK_LIMITS, onReport, signal)
  const { verdict, counterexample, test } = latest
  if (verdict !== null) return { verdict, counterexample }
  // The program hung. A terminated worker cannot be asked where, so repeat the test in one that reports every line.
  await runJob({ kind: 'trace', source, test }, TRACE_LIMITS, onReport, signal)
  const sentence = describeProgramFault({ kind: 'tooSlow' })
  // A hang cites no section of the paper. The verdict's `test` is the name of a test, and only the ID is known here.
  const finding = { sentence, section: null, line: latest.line, rule: 'tooSlow' }
  return { verdict: { passed: false, stage: test.stage, finding, test: null }, counterexample: null }
}

/**
 * Runs a job in a new worker. Resolves when the job is done, or has exceeded one of `limits` since its first report.
 * Rejects if the worker fails or does not start, or if `signal` aborts.
 */
function runJob(
  job: ProgramJob,
  limits: JobLimits,
  onReport: (report: ProgramJobReport) => void,
  signal?: AbortSignal,
) {
  return new Promise<void>((resolve, reject) => {
    signal?.throwIfAborted()
    const port = openWorkerPort<ProgramJob, ProgramJobReport>(createWorker)
    const seconds = { silent: 0, total: 0 }
    let hasStarted = false
    const end = (error?: unknown) => {
      clearInterval(timer)
      signal?.removeEventListener('abort', abort)
      port.terminate()
      if (error === undefined) resolve()
      else reject(error)
    }
    const abort = () => end(signal?.reason)
    // Counting intervals instead of reading a clock leaves out the time in which the machine was asleep.
    const timer = setInterval(() => {
      seconds.silent++
      if (hasStarted) seconds.total++
      const exceedsLimits = seconds.total > limits.total || seconds.silent > limits.silent
      if (hasStarted && exceedsLimits) end()
      else if (seconds.silent > START_LIMIT_SECONDS) end(new Error('the worker did not start'))
    }, 1000)
    signal?.addEventListener('abort', abort)
    port.onerror = ({ message }) => end(new Error(message))
    port.onmessage = ({ data }) => {
      hasStarted = true
      seconds.silent = 0
      if (data.kind === 'done') end()
      else onReport(data)
    }
    port.postMessage(job)
  })
}
