import { type FailedRun, playStageTest, shrinkFailedRun, toPlayableSetup } from '../model/failed-run.ts'
import { ProgramSandbox } from '../model/sandbox/sandbox.ts'
import { checkStages, type Watchdog } from '../model/stages/check-program.ts'
import { describeFailure } from '../model/stages/findings.ts'
import { findHint } from '../model/stages/hints.ts'
import { TESTS_BY_STAGE } from '../model/stages/stage-tests.ts'
import type { ProgramJob, ProgramJobReport } from './protocol.ts'

const ALIVE_INTERVAL_MS = 1000

type Report = (report: ProgramJobReport) => void

/** Checks or traces a program. The page is the watchdog, since nothing in a worker can interrupt it. */
export async function runProgramJob(
  job: Exclude<ProgramJob, { kind: 'play' }>,
  report: Report,
): Promise<void> {
  await (job.kind === 'check' ? check(job, report) : trace(job, report))
  report({ kind: 'done' })
}

async function check(
  { source, lastStage, shrinks }: ProgramJob & { kind: 'check' },
  report: Report,
): Promise<void> {
  const announce: Watchdog = (runTest, test) => {
    report({ kind: 'testStarted', test })
    return runTest()
  }
  const reportRun = (failed: FailedRun) => {
    const { failure, position } = failed
    const server =
      failure.kind === 'trace' ? failure.step.server : 'server' in failure ? failure.server : undefined
    const text = { finding: describeFailure(failure), hint: findHint(failed) }
    report({
      kind: 'counterexample',
      counterexample: { ...text, server, setup: toPlayableSetup(failed), eventCount: position.eventCount },
    })
  }
  let aliveAt = performance.now()
  let shrink = () => {}
  const verdict = await checkStages(source, announce, {
    lastStage,
    onCall() {
      if (performance.now() - aliveAt < ALIVE_INTERVAL_MS) return
      aliveAt = performance.now()
      report({ kind: 'alive' })
    },
    onFailedRun(failed, sandbox) {
      reportRun(failed)
      shrink = () => reportRun(shrinkFailedRun(failed, sandbox))
    },
  })
  // The program may hang in a run that only shrinking tries, so the verdict goes first.
  report({ kind: 'verdict', verdict })
  if (shrinks) shrink()
}

/** Keeps a loop from flooding the page with messages. */
const MAX_LINE_REPORTS = 50_000

async function trace(
  { source, test: { stage, index } }: ProgramJob & { kind: 'trace' },
  report: Report,
): Promise<void> {
  const sandbox = await ProgramSandbox.load(source)
  let reports = 0
  sandbox.traceLines((line) => {
    if (Number.isInteger(line) && reports++ < MAX_LINE_REPORTS) report({ kind: 'line', line })
  })
  const test = TESTS_BY_STAGE[stage - 1]?.[index]
  if (test !== undefined) playStageTest(sandbox, stage, test)
}
