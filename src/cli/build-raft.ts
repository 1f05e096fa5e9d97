// `whitewater build-raft`: checks learners' solutions to Build Raft. For each file, the command prints either that all
// stages passed, or which stage failed and why.

import { runInNewContext } from 'node:vm'
import { escapeControlChars } from '#core/base/visible.ts'
import { MAX_PROGRAM_LENGTH } from '#tools/build-raft/model/sandbox/program-error.ts'
import {
  checkStages,
  type ProgramVerdict,
  type Watchdog,
} from '#tools/build-raft/model/stages/check-program.ts'
import { describePassedRuns } from '#tools/build-raft/model/stages/passed-runs.ts'
import { BUILD_RAFT_STAGES } from '#tools/build-raft/model/stages/stages.ts'
import { messageOf, parseArguments, printOutput, runCliCommand, UsageError } from './command.ts'
import { readTextFile } from './read-text-file.ts'

const USAGE = `Usage: build-raft FILE... [--json]
  FILE    a JavaScript program that declares "class Raft extends Server" (docs/build-raft.md)
  --json  print one JSON object for each file
The exit code is 1 if any program fails or cannot be read, and otherwise 0.`

// For a correct program, one test takes a fraction of a second, and all tests together about ten seconds.
const TEST_TIMEOUT_MS = 15_000
const PROGRAM_TIMEOUT_MS = 90_000

async function main(): Promise<void> {
  const { values, positionals } = parseArguments(USAGE, {
    allowPositionals: true,
    options: { json: { type: 'boolean' } },
  })
  if (positionals.length === 0) throw new UsageError(USAGE)
  for (const file of positionals) {
    const verdict = await checkFile(file)
    // Escape line breaks too. Otherwise, a program's error message could fake the verdict line of another file.
    printOutput(values.json ? JSON.stringify(verdict) : escapeControlChars(formatVerdict(file, verdict)))
    if (!verdict.passed) process.exitCode = 1
  }
}

/** Runs the stages' tests on the program in `file`. A file that cannot be read fails the first stage. */
async function checkFile(file: string): Promise<ProgramVerdict> {
  let source: string
  try {
    source = readTextFile(file, { maxLength: MAX_PROGRAM_LENGTH })
  } catch (error) {
    return {
      passed: false,
      stage: 1,
      finding: { sentence: messageOf(error), section: null, line: 1, rule: 'unreadable' },
      test: null,
    }
  }
  return checkStages(source, createWatchdog(performance.now() + PROGRAM_TIMEOUT_MS))
}

/**
 * Creates a watchdog that aborts a test after `TEST_TIMEOUT_MS`, and starts none after `deadline`, a time on the
 * clock of `performance.now()`. It uses `node:vm` only for its timeout, which can interrupt even WebAssembly. That
 * is no security boundary: the learner's program is isolated by the interpreter that runs it.
 */
const createWatchdog =
  (deadline: number): Watchdog =>
  (runTest) => {
    if (performance.now() > deadline) return 'timedOut'
    try {
      return runInNewContext('runTest()', { runTest }, { timeout: TEST_TIMEOUT_MS })
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'ERR_SCRIPT_EXECUTION_TIMEOUT') return 'timedOut'
      throw error
    }
  }

/** Returns a verdict as one line. A failure starts with `FILE:LINE:`, like a compiler's error. */
function formatVerdict(file: string, verdict: ProgramVerdict): string {
  if (verdict.passed)
    return `${file}: All ${verdict.stage} stages passed. ${describePassedRuns(verdict.runs)}`
  const { stage, test, finding } = verdict
  const stageTitle = BUILD_RAFT_STAGES[stage - 1]?.title
  const inTest = test === null ? '' : ` in “${test}”`
  const summary = `Stage ${stage} (${stageTitle}) failed${inTest}.`
  return `${file}:${finding.line}: ${summary} ${finding.sentence} ${finding.section ?? ''}`.trimEnd()
}

runCliCommand(USAGE, main)
