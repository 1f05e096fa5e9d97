import { type FailedRun, playStageTest, shrinkFailedRun, toPlayableSetup } from '../model/failed-run.ts'
import type { ProgramFailure } from '../model/program-run.ts'
import { ProgramSandbox } from '../model/sandbox/sandbox.ts'
import { checkStages, type Watchdog } from '../model/stages/check-program.ts'
import { describeFailure } from '../model/stages/findings.ts'
import { findHint } from '../model/stages/hints.ts'
import { TESTS_BY_STAGE } from '../model/stages/stage-tests.ts'
import type { ProgramJob, ProgramJobReport } from './protocol.ts'

/** How often a busy check reports that it is still alive. The page terminates a worker that stays silent. */
const ALIVE_INTERVAL_MS = 1000

type Report = (report: ProgramJobReport) => void

/** Checks or traces a program, and then reports `done`. If the program hangs, the page has to terminate the worker. */
export async function runProgramJob(
  job: Exclude<ProgramJob, { kind: 'play' }>,
  report: Report,
): Promise<void> {
  await (job.kind === 'check' ? check(job, report) : trace(job, report))
  report({ kind: 'done' })
}

/** Runs the tests. If asked to, it then shrinks a failing run. */
async function check(
  { source, lastStage, shouldShrink }: ProgramJob & { kind: 'check' },
  report: Report,
): Promise<void> {
  // A watchdog normally stops a test that hangs. Here the page does that, so this one only says which test is running.
  const announceAndRun: Watchdog = (runTest, test) => {
    report({ kind: 'testStarted', test })
    return runTest()
  }
  const reportCounterexample = (failed: FailedRun) => {
    const { failure, position } = failed
    const server = findServerAtFault(failure)
    const text = { finding: describeFailure(failure), hint: findHint(failed) }
    report({
      kind: 'counterexample',
      counterexample: { ...text, server, setup: toPlayableSetup(failed), eventCount: position.eventCount },
    })
  }
  let lastAliveReportMs = performance.now()
  // Replaced when a run fails. Until then, there is nothing to shrink.
  let reportShrunkRun = () => {}
  const verdict = await checkStages(source, announceAndRun, {
    lastStage,
    // Runs before each call of one of the program's handlers.
    onCall() {
      if (performance.now() - lastAliveReportMs < ALIVE_INTERVAL_MS) return
      lastAliveReportMs = performance.now()
      report({ kind: 'alive' })
    },
    onFailedRun(failed, sandbox) {
      reportCounterexample(failed)
      reportShrunkRun = () => reportCounterexample(shrinkFailedRun(failed, sandbox))
    },
  })
  // Report the verdict before shrinking the failed run, because the program may hang in one of the shrinker's runs.
  report({ kind: 'verdict', verdict })
  if (shouldShrink) reportShrunkRun()
}

function findServerAtFault(failure: ProgramFailure): number | undefined {
  // This `trace` is not the job. It means that a handler call broke a rule of the trace checker.
  if (failure.kind === 'trace') return failure.call.server
  return 'server' in failure ? failure.server : undefined
}

/** Keeps a loop from flooding the page with messages. */
const MAX_LINE_REPORTS = 50_000

async function trace(
  { source, test: { stage, index } }: ProgramJob & { kind: 'trace' },
  report: Report,
): Promise<void> {
  const sandbox = await ProgramSandbox.load(source)
  let reportCount = 0
  sandbox.traceLines((line) => {
    if (Number.isInteger(line) && reportCount++ < MAX_LINE_REPORTS) report({ kind: 'line', line })
  })
  const test = TESTS_BY_STAGE[stage - 1]?.[index]
  if (test !== undefined) playStageTest(sandbox, stage, test)
}
