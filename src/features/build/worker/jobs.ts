import { type FailedLabRun, playLabTest, shrinkFailedLabRun, toPlayableSetup } from '../model/failed-run.ts'
import { ProgramSandbox } from '../model/sandbox/sandbox.ts'
import { checkLabProgram, type Watchdog } from '../model/stages/check-program.ts'
import { describeLabFailure } from '../model/stages/findings.ts'
import { findLabHint } from '../model/stages/hints.ts'
import { LAB_STAGE_TESTS } from '../model/stages/stage-tests.ts'
import type { LabJob, LabJobReport } from './protocol.ts'

const ALIVE_INTERVAL_MS = 1000

type Report = (report: LabJobReport) => void

/** Checks or traces a program. The page is the watchdog, since nothing in a worker can interrupt it. */
export async function runLabJob(job: Exclude<LabJob, { kind: 'play' }>, report: Report): Promise<void> {
  await (job.kind === 'check' ? check(job, report) : trace(job, report))
  report({ kind: 'done' })
}

async function check(
  { source, lastStage, shrinks }: LabJob & { kind: 'check' },
  report: Report,
): Promise<void> {
  const announce: Watchdog = (runTest, test) => {
    report({ kind: 'testStarted', test })
    return runTest()
  }
  const reportRun = (failed: FailedLabRun) => {
    const { failure, position } = failed
    const server =
      failure.kind === 'trace' ? failure.step.server : 'server' in failure ? failure.server : undefined
    const text = { finding: describeLabFailure(failure), hint: findLabHint(failed) }
    report({
      kind: 'counterexample',
      counterexample: { ...text, server, setup: toPlayableSetup(failed), events: position.events },
    })
  }
  let aliveAt = performance.now()
  let shrink = () => {}
  const verdict = await checkLabProgram(source, announce, {
    lastStage,
    onCall() {
      if (performance.now() - aliveAt < ALIVE_INTERVAL_MS) return
      aliveAt = performance.now()
      report({ kind: 'alive' })
    },
    onFailedRun(failed, sandbox) {
      reportRun(failed)
      shrink = () => reportRun(shrinkFailedLabRun(failed, sandbox))
    },
  })
  // The program may hang in a run that only shrinking tries, so the verdict goes first.
  report({ kind: 'verdict', verdict })
  if (shrinks) shrink()
}

/** Keeps a loop from flooding the page with messages. */
const MAX_LINE_REPORTS = 50_000

async function trace(
  { source, test: { stage, index } }: LabJob & { kind: 'trace' },
  report: Report,
): Promise<void> {
  const sandbox = await ProgramSandbox.load(source)
  let reports = 0
  sandbox.traceLines((line) => {
    if (Number.isInteger(line) && reports++ < MAX_LINE_REPORTS) report({ kind: 'line', line })
  })
  const test = LAB_STAGE_TESTS[stage - 1]?.[index]
  if (test !== undefined) playLabTest(sandbox, stage, test)
}
